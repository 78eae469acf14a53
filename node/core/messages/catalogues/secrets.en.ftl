## The passwords and other outside secrets that no backup holds.

secret-missing-lead = A backup holds no passwords. Start Allod, then enter these again:
secret-missing-mirror = The mirror needs its database’s URL again. Until then it keeps what customers take back, and they aren’t told that their data has been removed.
    .try = if the old Allod has stopped for good: allod admin mirror set --url-file FILE
secret-missing-proxy = The proxy for { $name } needs its user name and password again. Until then Allod doesn’t contact that relay, so nothing can be taken back through it.
    .try = allod relay login { $name }
secret-missing-mail = { $name } needs its password again. Until then Allod reads and sends no email there.
    .try = allod mail add { $name }
secret-missing-webhook = The webhook of { $name } needs its address again, and then gets a new secret. Until then that system isn’t notified when a customer takes something back.
    .try = allod admin system webhook { $name } --url URL
secret-missing-other = { $name } needs a password again.
    .try = allod doctor

## The page.

secret-needed = Enter again
