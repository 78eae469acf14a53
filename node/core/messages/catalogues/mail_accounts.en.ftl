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
mail-account-file-open = Other users of this computer can read { $path }. Allod only needs it this once, so you can remove it afterwards.
node-mail-no-password = Backups hold no passwords, so Allod can’t use { $mail_account } until you re-enter it.
    .try = allod mail add { $mail_account }
