## Errors.

staff-refused = The name or the password is wrong, or this login no longer works.
    .try = allod admin staff list
staff-unknown = No one called { $name } has a login.
    .try = allod admin staff list
staff-exists = { $name } already has a login. For a new password or another role, remove it and add it again.
    .try = allod admin staff remove { $name }
staff-owner-labels = Only the owner can change a customer’s name or number.
    .try = ask the owner
staff-owner-names-accounts = Only the owner can name a bank account other than the company’s own.
    .try = ask the owner
staff-owner-sends-invoice = Only the owner can send a credit note, a correction or a file.
    .try = ask the owner
staff-bad-name = A login needs a name or an email address of up to { $most } bytes that starts with a letter or a digit.
    .try = allod admin staff add Lea --role serve
staff-too-many = You already have { $most } logins. That’s the limit.
    .try = allod admin staff remove NAME
node-staff-bad-address = { $address } won’t work. Give one address of this computer and a port. Behind a proxy, the address must be 127.0.0.1.
    .try = allod admin staff open --address 192.168.1.20:8443
node-staff-port = The page can’t be opened at { $address }: { $why }.
    .try = another address or port, such as: allod admin staff open --address 192.168.1.20:8444
audit-bad-cursor = That isn’t a place in this list.
    .try = allod admin audit
