## Errors.

mirror-none = There is no mirror.
    .try = allod mirror set --url-file FILE
node-mirror-bad-url = { $fault ->
    [options] The URL has an option that Allod does not know, or one with a wrong value.
    [sslmode] The URL's sslmode is none of disable, allow, prefer, require, verify-ca and verify-full.
    [roots] The URL's sslrootcert must be the full path of a file, or "system". With verify-ca it must be a file.
   *[shape] The file does not hold a PostgreSQL URL on one line.
 }
    .try = write it like postgresql://USER:PASSWORD@HOST:5432/DATABASE?sslrootcert=/etc/ssl/database.pem, with signs such as @ in a password as %40
node-mirror-failed = The mirror was not set. { mirror-why }
    .try = { mirror-why.try }
node-mirror-not-emptied = Nothing was changed, because the mirror's present database could not be emptied. { mirror-why }
    .try = repeat this when it works again; or remove the copies there yourself, and add --yes to declare them gone

mirror-why = { $fault ->
    [lost] The database can't be reached.
    [silent] The database did not answer in time.
    [unencrypted] The database offers no TLS that Allod can use.
    [certificate] The database's certificate is for another host, has run out, or has no trusted root.
    [roots] The root certificates could not be read.
    [encoding] The database's encoding is not UTF8.
    [login] The database does not let this user in.
    [unknown] The server has no database of that name.
    [rights] This user may not create or change the schema allod.
    [readonly] The database can only be read.
    [fenced] The tables are not as Allod left them, as after a restore.
    [replaced] Another copy of this Allod now writes to the database.
    [unreplicated] A change was cancelled before the database's replica had it.
    [locks] Another program keeps the tables, or many of their rows, locked.
   *[refused] The database answered with the error code { $sqlstate }.
 }
    .try = { $fault ->
        [lost] check the URL's host and port, and that the server runs and takes changes
        [unencrypted] turn on ssl in the server; only on a network that you trust, add sslmode=disable to the URL
        [certificate] use the host name that the certificate has, and name its root in the URL: sslrootcert=/PATH/root.pem
        [roots] check that sslrootcert names a PEM file that the running Allod may read
        [encoding] make a database in UTF8: createdb --encoding UTF8 --template template0 shop
        [login] check the URL's user and password, and the server's pg_hba.conf
        [unknown] create the database, or correct its name in the URL
        [rights] make the URL's user the owner of the database, or of the schema allod and all in it
        [readonly] name the primary server in the URL
        [fenced] wait a moment while Allod fills them again, then: allod mirror
        [replaced] stop one of the two, and on the other: allod mirror set --url-file FILE
        [locks] look for long transactions in pg_stat_activity
       *[other] look at the server's log
     }

## Output.

mirror-place = The mirror is the schema allod in { $database }.
mirror-state-filling = It is being filled.
mirror-state-current = It is up to date.
mirror-state-behind = It is behind.
mirror-down = The mirror is down, so no customer hears that their copies were dropped. { mirror-why }
    .try = { mirror-why.try }
mirror-due = { $count ->
    [one] One customer's rows wait
   *[other] The rows of { $count } customers wait
 } to be brought up to date.
mirror-locked = The database does not let Allod change the rows of { $count ->
    [one] one customer
   *[other] { $count } customers
 }. Allod keeps trying.
    .try = look for long transactions in pg_stat_activity, and for your own keys that refer to the schema allod
mirror-answers = no fault has been seen
mirror-removed = There is no mirror any more.
mirror-emptied = Its tables no longer hold your customers' rows. The database's logs and backups may still hold them.
mirror-waiting = { $count ->
    [one] Shard { $shards } may still have
   *[other] The shards { $shards } may still have
 } rows in its tables. A shard removes them once it runs and reaches that database. Until then its customers don't hear that their copies were dropped.
    .try = on that shard: allod mirror
mirror-left = The former database could not be emptied. You have declared that its copies are gone, and customers will be told so.
mirror-file-open = Others on this computer can read the URL: { HIDE($bare-path) }
check-mirror = mirror

## Help.

help-mirror = Keeps what customers lend in your PostgreSQL database
help-mirror-set = Creates the schema allod in a database and fills it; a former database is emptied first
help-mirror-set-url-file = The file that holds the database's URL
help-mirror-set-yes = If the former database can't be emptied, declare that its copies are gone
help-mirror-remove = Empties the mirror's tables, and stops filling them
help-mirror-remove-yes = If the database can't be emptied, declare that its copies are gone
