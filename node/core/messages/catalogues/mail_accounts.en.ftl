## Errors.

node-mail-bad-setting = { $what ->
    [address] That isn’t an email address. Enter one like ana@post.example.
    [imap] Enter the incoming server in the format imaps://imap.post.example:993.
    [smtp] Enter the outgoing server in the format smtps://smtp.post.example:465.
    [user] A username must be 1 to 254 characters, with no accents.
    [password] The password must be a single line and can’t be empty.
    [ca] The certificate must be in PEM format, no larger than 16 KiB and without its key.
   *[every] The time between checks must be from one second to 30 days.
 }
    .try = allod mail add --help
node-mail-no-mail-account = Allod isn’t reading the email account { $mail_account }.
    .try = allod mail list
node-mail-no-mail-accounts = No email account is connected.
    .try = allod mail add ADDRESS
node-mail-several = Several email accounts are connected. Choose the one to send from.
    .try = the same command with --from { $first }
node-mail-too-many = Allod already reads { $most } email accounts, and can’t add any more.
    .try = allod mail remove ADDRESS
node-mail-servers-unknown = Allod couldn’t find the servers for { $mail_account }. Is the address right? If so, your provider’s help pages list them under IMAP and SMTP.
    .try = allod mail add { $mail_account } --imap imaps://HOST --smtp smtps://HOST
node-mail-no-smtp = Allod has no outgoing server for { $mail_account }.
    .try = allod mail add { $mail_account } --smtp smtps://HOST
node-mail-login-refused = { $host } rejected the username or password for { $mail_account }, saying: “{ $said }”. Many providers need a separate app password, which you create in your account settings.
    .try = check for typos, then allod mail add { $mail_account } again
node-mail-login-failed = { $host } didn’t let Allod log in to { $mail_account }, saying: “{ $said }”.
    .try = if the answer says it’s busy, try again later; otherwise check the username and password
node-mail-busy = { $host } isn’t accepting logins right now, saying: “{ $said }”.
    .try = wait a while, and try again
node-mail-needs-oauth = { $mail_account } needs its provider’s sign-in (OAuth), which Allod doesn’t support. Allod can read your bills from the Thunderbird email app’s folder instead.
    .try = allod import folder add FOLDER, with the ImapMail folder in Thunderbird’s profile folder
node-mail-untrusted = The certificate for { $host } isn’t valid, so someone else may be posing as that server. Allod didn’t send it the password for { $mail_account }.
    .try = check this computer’s date, and use the server name on the certificate (127.0.0.1 for Proton Bridge); for your own server or a bridge, give its certificate or authority with --ca FILE
node-mail-no-tls = { $host } doesn’t offer an encrypted connection, so Allod didn’t send it the password for { $mail_account }.
    .try = imaps://HOST:993 and smtps://HOST:465, or the ports your provider lists
node-mail-unreachable = { $host } can’t be reached right now.
    .try = check the server name and your connection, or try again later
node-mail-misbehaved = { $host } isn’t responding like a mail server, so Allod disconnected.
    .try = check the server name and port
node-mail-rejected = { $host } refused, saying: “{ $said }”.
    .try = check that IMAP and SMTP are turned on in your provider’s settings; if the answer says it’s busy, try again later
node-mail-outcome-unknown = The connection to { $host } dropped after the letter was handed over. It may have been sent.
    .try = check your email account before you send it again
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
mail-account-file-open = Other users of this computer can read { $path }. Allod only needs it this once, so you can remove it afterwards.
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
node-mail-no-password = Backups hold no passwords, so Allod can’t use { $mail_account } until you re-enter it.
    .try = allod mail add { $mail_account }
mail-account-untrusted-why = The server for { $mail_account } couldn’t prove its identity, so Allod didn’t send it your password. This often happens on hotel or train Wi-Fi.
    .try = allod mail sync, on another network
mail-account-unreachable-why = Allod can’t reach the server for { $mail_account }, and will try again automatically.
    .try = allod mail sync

## The page.

page-mail-account-title = Your email account
page-mail-account-lead = Allod picks up bills and replies from companies.
page-mail-account-see = Manage
page-mail-account-add = Connect an email account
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
