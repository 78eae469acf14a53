## Errors.

mirror-none = There is no mirror.
    .try = allod admin mirror set --url-file FILE
node-mirror-bad-url = { $fault ->
    [options] The URL has an option that Allod doesn’t recognise, or one with an incorrect value.
    [sslmode] The URL’s sslmode must be disable, allow, prefer, require, verify-ca or verify-full.
    [roots] The URL’s sslrootcert must be the full path of a file, or "system". With verify-ca it must be a file.
   *[shape] The file doesn’t contain a PostgreSQL URL on one line.
 }
    .try = use the format postgresql://USER:PASSWORD@HOST:5432/DATABASE?sslrootcert=/etc/ssl/database.pem, encoding special characters in the password (%40 for @)
node-mirror-failed = The mirror wasn’t set up. { mirror-why }
    .try = { mirror-why.try }
node-mirror-not-emptied = Nothing was changed, because the mirror’s current database couldn’t be emptied. { mirror-why }
    .try = again when it’s working; or remove the copies there yourself, and add --yes to declare them gone
mirror-url-first = Nothing was changed. Allod can’t empty the mirror’s database, because it hasn’t had its URL since the restore.
    .try = give it first, with the same host and user: allod admin mirror set --url-file FILE; or remove the copies there yourself, and add --yes to declare them gone

mirror-why = { $fault ->
    [lost] The database can’t be reached.
    [silent] The database didn’t respond in time.
    [unencrypted] The database doesn’t offer TLS that Allod can use.
    [certificate] The database’s certificate is for another host, has expired, has no trusted root, or lacks a subjectAltName.
    [roots] The root certificates couldn’t be read.
    [encoding] The database’s encoding isn’t UTF8.
    [login] The database refused this user’s login.
    [unknown] The server has no database with that name.
    [rights] This user isn’t allowed to create or change the allod schema.
    [readonly] The database is read-only.
    [fenced] The tables aren’t as Allod left them, for example after a restore.
    [replaced] Another copy of this Allod is now writing to the database.
    [unreplicated] A change was cancelled before the database’s replica received it.
    [locks] Another program is holding locks on the tables or on many of their rows.
   *[refused] The database returned the error code { $sqlstate }.
 }
    .try = { $fault ->
        [lost] check the URL’s host and port, and that the server is running and accepts writes
        [unencrypted] turn on ssl on the server; or, only on a network you trust, add sslmode=disable to the URL
        [certificate] use the host name on the certificate, and give its root in the URL: sslrootcert=/PATH/root.pem; if your root signed it without a subjectAltName, sign it again: echo subjectAltName=DNS:HOST | openssl x509 -req -in server.csr -CA root.crt -CAkey root.key -days 365 -extfile /dev/stdin -out server.crt
        [roots] check that sslrootcert points to a PEM file that the running Allod can read
        [encoding] create a UTF8 database: createdb --encoding UTF8 --template template0 shop
        [login] check the URL’s user and password, and the server’s pg_hba.conf
        [unknown] create the database, or correct its name in the URL
        [rights] make the URL’s user the owner of the database, or of the allod schema and everything in it
        [readonly] use the primary server in the URL
        [fenced] wait a moment while Allod refills them, then: allod admin mirror
        [replaced] stop one of the two, and on the other: allod admin mirror set --url-file FILE
        [locks] look for long transactions in pg_stat_activity
       *[other] check the server’s log
     }
