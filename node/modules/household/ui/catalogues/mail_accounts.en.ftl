mail-account-no-password = Allod can’t ask for the password for { $mail_account } without a terminal.
    .try = the same command with --password-file FILE

## Output.

mail-account-goes-to = Allod will log in to { $imap } as { $user } to read your emails.
mail-account-sends-through = It will also log in to { $smtp } to send letters you approve.
mail-account-only-read = It can’t send letters from this email account unless you add --smtp.
mail-account-promise = Allod never moves or marks emails. From private individuals it keeps only likely replies to your letters, and bills you accept. Your password is encrypted, never exported or lent.{ SYSTEM() ->
    [windows] {" "}Allod reads PDFs that anyone emails you. On Windows, a malicious PDF that managed to break into Allod could read your other files and pass them on.
   *[other] {""}
 }
mail-account-app-password = This provider doesn’t accept your usual password. Create an app password in your account’s security settings and use that instead.
mail-account-confirm = Send your password there?
mail-account-ask-password = Password for { $mail_account }:
mail-account-added = From now on, while Allod is open, it will read { $mail_account }. The first check can take a few minutes.
mail-account-added-again = Allod is reading { $mail_account } again, from where it left off.
mail-account-removed = Allod no longer reads { $mail_account }, and has forgotten its password. Anything already imported is kept.
mail-account-none = Allod isn’t reading any email accounts. To connect one: allod mail add ADDRESS
mail-account-column-address = Email account
mail-account-column-state = Status
mail-account-column-last = Last read
mail-account-column-mails = Emails
mail-account-ok = working
mail-account-reading = being read
mail-account-refused = password rejected
mail-account-untrusted = certificate not valid
mail-account-unreachable = can’t be reached
mail-account-refused-why = The provider rejected the password for { $mail_account }. Allod won’t try again until you re-enter it.
    .try = allod mail add { $mail_account }
mail-account-needs-password = password needed
mail-account-untrusted-why = The server for { $mail_account } couldn’t prove its identity, so Allod didn’t send it your password. This often happens on hotel or train Wi-Fi.
    .try = allod mail sync, on another network
mail-account-unreachable-why = Allod can’t reach the server for { $mail_account }, and will try again automatically.
    .try = allod mail sync

## The page.

page-mail-account-title = Your email account
page-mail-account-lead = Allod picks up bills and replies from companies.
page-mail-account-see = Manage
page-mail-account-address = Your email address
page-mail-account-looks-up = To find its servers, Allod may ask your provider and Thunderbird’s list. They only see what follows the @.
page-mail-account-connect-title = Connect { $mail_account }
page-mail-account-goes-to = Your password will go to { $hosts }, and nowhere else.
page-mail-account-is-right = Is the address right? No server was found. Your provider’s help pages list them.
page-mail-account-mistyped = Check for typos.
page-mail-account-thunderbird-folder = Add your account to Thunderbird. It keeps your emails in ImapMail, inside its profile folder. To find that, open its menu and choose Help, then Troubleshooting Information.
page-mail-account-password = Email account password
page-mail-account-app-password = App password
page-mail-account-settings = Other settings
page-mail-account-imap = Incoming server (IMAP) <span class="hint">For example imap.post.example</span>
page-mail-account-smtp = Outgoing server (SMTP) <span class="hint">Without it, Allod can’t send your letters</span>
page-mail-account-user = Username
page-mail-account-ca = Certificate authority, in PEM format <span class="hint">Only for your own server. It’s trusted for this email account only.</span>
page-mail-account-again = Reconnect
page-mail-account-check = Check now
page-mail-account-checking = Allod is still checking { $mail_account }. You can continue in the meantime.
page-mail-account-reading = Reading
page-mail-account-failing = Not working
page-mail-account-read = { $count ->
    [one] 1 email
   *[other] { $count } emails
 } read · { $when }
page-mail-account-last = No mail read since { $day }
page-mail-account-notice = Allod can’t read your email account.
page-mail-account-notice-line = No bills or replies are being imported from it for now.

## Help.

help-mail = Connect your email account, to find companies, bills and replies
help-mail-add = Connect an email account, or give it a new password or new settings
help-mail-add-address = Your email address
help-mail-add-imap = The incoming server: imaps://HOST:PORT, or imap:// for STARTTLS. Without it, Allod looks it up
help-mail-add-smtp = The outgoing server: smtps://HOST:PORT, or smtp:// for STARTTLS
help-mail-add-user = The username, if it isn’t the address
help-mail-add-password-file = Read the email account’s password from this file
help-mail-add-ca = Trust only the certificate authority in this PEM file, for this email account only
help-mail-add-every = The time between checks [default: 15m]
help-mail-add-yes = Send the password to the servers without asking first
help-mail-list = List your email accounts and their status
help-mail-remove = Stop reading an email account and forget its password; anything already imported is kept
help-mail-remove-address = An address shown by allod mail list
