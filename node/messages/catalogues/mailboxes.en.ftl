## Errors.

node-mail-bad-setting = { $what ->
    [address] That is not an e-mail address. Write it like ana@post.example.
    [imap] Name the server for reading like imaps://imap.post.example:993.
    [smtp] Name the server for sending like smtps://smtp.post.example:465.
    [user] A user name has 1 to 254 characters, without accents.
    [password] The password must be one line, and not empty.
    [ca] That is not a certificate in PEM of at most 16 KiB, without its key.
   *[every] The pause between two checks must be between one second and 30 days.
 }
    .try = allod mail add --help
node-mail-no-mailbox = Allod does not read the mailbox { $mailbox }.
    .try = allod mail list
node-mail-no-mailboxes = No mailbox is connected.
    .try = allod mail add ADDRESS
node-mail-several = Several mailboxes are connected. Choose the one to send from.
    .try = the same with --from { $first }
node-mail-too-many = Allod already reads { $most } mailboxes, and can't take more.
    .try = allod mail remove ADDRESS
node-mail-servers-unknown = Allod could not find the servers of { $mailbox }. Is the address right? If so, your provider's help pages name them, under IMAP and SMTP.
    .try = allod mail add { $mailbox } --imap imaps://HOST --smtp smtps://HOST
node-mail-no-smtp = Allod knows no server for sending from { $mailbox }.
    .try = allod mail add { $mailbox } --smtp smtps://HOST
node-mail-login-refused = { $host } refused the user name or the password of { $mailbox }. Many providers want a separate password for programs, which you make in your account's settings.
    .try = check for a typing mistake, then allod mail add { $mailbox } again
node-mail-needs-oauth = The provider of { $mailbox } takes no password from programs, only its own sign-in (OAuth), which Allod lacks. Install the mail program Thunderbird, add your account there, and let Allod read its folder.
    .try = allod collect add FOLDER, with the folder ImapMail in Thunderbird's profile folder
node-mail-untrusted = The certificate of { $host } is not valid, so somebody else may be answering in its place. Allod did not send it the password of { $mailbox }.
    .try = check the server's name and this computer's date; for a server of your own, name its authority with --ca FILE
node-mail-no-tls = { $host } offers no encrypted connection, so Allod did not send it the password of { $mailbox }.
    .try = imaps://HOST:993 and smtps://HOST:465, or the ports that your provider names
node-mail-unreachable = { $host } can't be reached now.
    .try = check the server's name and your connection, or try again later
node-mail-misbehaved = { $host } does not answer as a mail server should, so Allod hung up.
    .try = check the server's name and port
node-mail-rejected = { $host } refused, and said: “{ $said }”.
    .try = try again later
node-mail-outcome-unknown = The connection to { $host } broke after the letter was handed over. It may have been sent.
    .try = look in your mailbox before you send it again
mailbox-no-password = There is no terminal to ask for the password of { $mailbox }.
    .try = the same with --password-file FILE

## Output.

mailbox-goes-to = Allod will log in as { $user } at { $imap }, to read your mail.
mailbox-sends-through = It will also log in at { $smtp }, to send the letters that you approve.
mailbox-only-read = It can't send letters from this mailbox, unless you add --smtp.
mailbox-promise = Allod marks nothing as read, moves nothing, and keeps nothing of mail from private persons, unless it seems to answer one of your letters. It keeps your password encrypted, and never exports or lends it.{ SYSTEM() ->
    [windows] {" "}Allod reads the PDFs that anybody mails you. On Windows, one that succeeds in attacking Allod could read your other files and pass them on.
   *[other] {""}
 }
mailbox-app-password = This provider does not take your usual password. Make an app password in the security settings of your account there, and use that one.
mailbox-confirm = Send your password there?
mailbox-ask-password = Password of { $mailbox }:
mailbox-file-open = Other users of this computer can read { $path }. Allod needs it only this once, so you can remove it afterwards.
mailbox-added = Allod now reads { $mailbox } while it is open. The first reading can take a few minutes.
mailbox-added-again = Allod reads { $mailbox } again, from where it had stopped.
mailbox-removed = Allod no longer reads { $mailbox }, and has forgotten its password. What came from there stays.
mailbox-none = Allod reads no mailbox. To connect one: allod mail add ADDRESS
mailbox-column-address = Mailbox
mailbox-column-state = State
mailbox-column-last = Last read
mailbox-column-mails = Mails
mailbox-ok = up to date
mailbox-reading = being read
mailbox-refused = password refused
mailbox-untrusted = certificate not valid
mailbox-unreachable = can't be reached
mailbox-refused-why = The provider refused the password of { $mailbox }. Allod stops trying until you give it again.
    .try = allod mail add { $mailbox }
mailbox-untrusted-why = The server of { $mailbox } could not prove who it is, so Allod did not send it your password. This often happens on a hotel's or a train's Wi-Fi.
    .try = allod mail sync, on another network
mailbox-unreachable-why = The server of { $mailbox } does not answer properly. Allod tries again by itself.
    .try = allod mail sync

## The page.

page-mailbox-title = Your mailbox
page-mailbox-lead = Connect it once, and your bills, the companies that write to you and their answers come in by themselves.
page-mailbox-lead-after = While Allod is open, your bills, the companies that write to you and their answers come in by themselves.
page-mailbox-connected = Connected: { $mailboxes }.
page-mailbox-see = See your mailboxes
page-mailbox-add = Connect a mailbox
page-mailbox-another = Connect another mailbox
page-mailbox-address = Your e-mail address
page-mailbox-looks-up = If Allod does not know your provider, it asks that provider for its servers, then Thunderbird’s public list. Both see only what follows the @.
page-mailbox-next = Continue
page-mailbox-connect-title = Connect { $mailbox }
page-mailbox-goes-to = Your password will go to { $hosts }, and nowhere else.
page-mailbox-is-right = Is the address right? Allod found no mail server for it.
page-mailbox-correct = Correct the address
page-mailbox-mistyped = Check for a typing mistake.
page-mailbox-thunderbird-folder = Thunderbird keeps your mail in ImapMail, inside its profile folder. To find that, choose Help, then Troubleshooting Information, in Thunderbird’s menu.
page-mailbox-unknown = If it is right, Allod needs the names of your provider’s servers. Its help pages list them, under IMAP and SMTP.
page-mailbox-password = The mailbox’s password
page-mailbox-app-password = The app password
page-mailbox-settings = Other settings
page-mailbox-imap = Server for reading (IMAP) <span class="hint">For example imap.post.example</span>
page-mailbox-smtp = Server for sending (SMTP) <span class="hint">Without it, Allod can’t send your letters</span>
page-mailbox-user = User name
page-mailbox-ca = Certificate authority, in PEM <span class="hint">Only for a server of your own. It is trusted for this mailbox alone.</span>
page-mailbox-do = Connect this mailbox
page-mailbox-no = Not now
page-mailbox-remove = Stop reading
page-mailbox-again = Connect again
page-mailbox-check = Check now
page-mailbox-checking = Allod is still checking { $mailbox }. You can go on meanwhile.
page-mailbox-when = { $day } at { $time }
page-mailbox-reading = Allod is reading it now.
page-mailbox-read = { $count ->
    [0] It held no mail to read.
    [one] One mail was read.
   *[other] { $count } mails were read.
 } Last check: { $when }.
page-mailbox-last = Last read: { $when }.
page-mailbox-fails = Allod can’t read { $mailbox }
page-mailbox-notice = Allod can’t read your mailbox.
page-mailbox-notice-line = No bill and no answer comes in from there for now.

## Help.

help-mail = Reads your mailbox for companies, bills and answers
help-mail-add = Connects a mailbox, or gives it a new password or new settings
help-mail-add-address = Your e-mail address
help-mail-add-imap = The server for reading: imaps://HOST:PORT, or imap:// for STARTTLS. Without it, Allod looks it up
help-mail-add-smtp = The server for sending: smtps://HOST:PORT, or smtp:// for STARTTLS
help-mail-add-user = The name to log in with, if it is not the address
help-mail-add-password-file = Reads the mailbox's password from this file
help-mail-add-ca = Trusts only the certificate authority in this PEM file, for this mailbox alone
help-mail-add-every = The pause between two checks; 15m unless you say otherwise
help-mail-add-yes = Sends the password to the servers without asking first
help-mail-list = Lists the mailboxes, and how each is doing
help-mail-remove = Stops reading a mailbox and forgets its password; what came from it stays
help-mail-remove-address = An address that allod mail list shows
