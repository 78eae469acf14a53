## Errors.

staff-refused = The name or the password is wrong, or this login no longer works.
    .try = allod staff
staff-unknown = No one called { $name } has a login.
    .try = allod staff
staff-exists = { $name } already has a login. For a new password or another role, remove it and add it again.
    .try = allod staff remove { $name }
staff-owner-labels = Only the owner can change a customer’s name or number.
    .try = ask the owner
staff-owner-names-accounts = Only the owner can name a bank account other than the company’s own.
    .try = ask the owner
staff-owner-sends-invoice = Only the owner can send a credit note, a correction or a file.
    .try = ask the owner
staff-bad-name = A login needs a name or an email address of up to { $most } bytes that starts with a letter or a digit.
    .try = allod staff add Lea --role serve
staff-too-many = You already have { $most } logins. That’s the limit.
    .try = allod staff remove NAME
node-staff-bad-address = { $address } won’t work. Give one address of this computer and a port. Behind a proxy, the address must be 127.0.0.1.
    .try = allod staff open --address 192.168.1.20:8443
node-staff-port = The page can’t be opened at { $address }: { $why }.
    .try = another address or port, such as: allod staff open --address 192.168.1.20:8444
audit-bad-cursor = That isn’t a place in this list.
    .try = allod audit

## Logins.

staff-title = Employees
staff-setting-how = Let your employees use this page from a tablet or another computer in your shop, each with their own login.
staff-logins = Logins
staff-none = No one has a login yet.
staff-name = Name
staff-password = Password
staff-role = Role
staff-role-view = Only looks
staff-role-view-how = Sees customers, what they lend, and your offers. Changes nothing.
staff-role-serve = Serves customers
staff-role-serve-how = Also connects customers, asks them for details, writes to them, checks their age, gives them invoices and hands details to a carrier.
staff-role-owner = Owner
staff-role-owner-how = Also links customer numbers, downloads and exports, replies to requests about data, changes settings and sees who looked.
staff-off = Turned off since the restore
staff-add = Add a login
staff-added = { $name } can now sign in with this password. It’s only shown once:
staff-once = Write this down now
staff-remove = Remove
staff-removed = { $name } is signed out and can no longer sign in.

## The page for employees.

staff-page-title = The page in your network
staff-page-closed = This page only opens on this computer. If you open it to your network, anyone there can reach the sign-in screen, and nothing else without a login.
staff-page-open = Open the page to employees
staff-page-opened = The page is open to employees.
staff-page-close = Close the page to employees
staff-page-other = Use another address or a proxy
staff-page-address = Address and port
staff-page-address-how = For example 192.168.1.20:8443. Leave it empty to let Allod choose.
staff-page-proxy = A proxy on this computer provides HTTPS
staff-page-proxy-how = Allod then only listens on this computer, without a certificate.
staff-page-sso = Our proxy signs employees in
staff-page-sso-how = For single sign-on. Each employee still needs a login here.
staff-closed = The page is closed to employees.
    .try = allod staff open
staff-failing = Employees can’t reach { $url }. This computer may have a new address, or another program may be using the port.
    .try = allod staff open
staff-open = Employees sign in at { $url }
staff-open-proxy = Your proxy reaches the page at { $url }
staff-certificate = Each device must first install the certificate from { $url }/allod.crt, which lasts until { $until }. Check that its SHA-256 fingerprint is:
staff-certificate-download = Download the certificate
staff-owner-links = The owner can link them to a customer number.
staff-invoice-total = Including VAT.
staff-account = Your bank account
staff-account-iban = IBAN
staff-account-how = It goes on your invoices. Only an owner can name another account to a customer.
staff-account-wrong = That isn’t an IBAN, so nothing was changed. Check it for a typo.
staff-proxy-secret = Your proxy must send the login’s name in the header Allod-User, and this secret in Allod-Proxy-Secret. It’s only shown once:

## Signing in.

staff-sign-in = Sign in
staff-sign-in-lead = Use the name and the password that you were given.
staff-wrong = The name or the password is wrong.
staff-wait = There have been too many attempts. Wait a few minutes, then try again.
staff-ended = Your login no longer works. Ask the owner for a new one.
staff-proxy-refused = Your company’s sign-in wasn’t accepted. Ask the owner whether you have a login.
staff-forbidden = Your login can’t do this
staff-forbidden-lead = Nothing was changed. Ask the owner. A few settings can only be changed on the computer that runs Allod.
staff-foreign = This form is out of date
staff-foreign-lead = Nothing was changed. Open the screen again, and send the form from there.
staff-locked = Allod is locked
staff-locked-lead = The owner has to unlock it on the computer that runs it.
staff-away = Allod isn’t responding
staff-away-lead = Try again in a moment.

## Who looked.

audit-title = Who looked
audit-lead = Who saw customers’ details in the last year, and what your employees changed. Customers don’t see these names.
audit-none = Nothing has been recorded.
audit-by = Employee or key
audit-computer = This computer
audit-key = Key { $name }
audit-times = { $count } times. Last: { $last }.
audit-deed-opened = opened their screen
audit-deed-read = read
audit-deed-downloaded = downloaded
audit-deed-passed = handed over
audit-deed-wrote = sent a message
audit-deed-numbered = changed their customer number
audit-deed-searched = searched what customers lend
audit-deed-checked = checked their age
audit-deed-answered = replied to a request
audit-deed-exported = made an export or a backup
audit-deed-viewed = looked at your own records
audit-deed-gave = sent an invoice or another record
audit-deed-renamed = renamed them
audit-deed-asked = asked for details
audit-deed-connected = made or answered an invitation
audit-deed-disconnected = disconnected them
audit-deed-changed = made another change
audit-column-when = When
audit-column-who = Who
audit-column-deed = Action
audit-column-customer = Customer
audit-column-count = Times

## Help.

help-staff = Lists your employees’ logins, and says where they sign in
help-staff-add = Adds a login, and shows its password once
help-staff-add-name = The employee’s name, or the name that your single sign-on uses
help-staff-add-role = “view” only looks, “serve” also serves customers, and “owner” also exports and changes settings
help-staff-remove = Ends a login at once
help-staff-remove-name = The login’s name
help-staff-open = Opens the page to employees in your network
help-staff-open-address = Where to listen; by default, port 8443 of this computer’s address in your network
help-staff-open-behind-proxy = Listens on this computer only, without TLS, for a proxy that provides it
help-staff-open-single-sign-on = Lets your proxy name a login, and shows the secret that it must send
help-staff-close = Closes the page to employees
help-audit = Lists who saw customers’ details, and what employees changed
help-audit-customer = Only this customer
help-audit-by = Only this employee or key, or “computer” for this computer
