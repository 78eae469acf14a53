## Errors of the database.

node-database-file = { $path } couldn’t be read: { $detail }.
    .try = check the file’s name and permissions; a data folder lists its two files in config.toml, under [store.postgres]
node-database-url-typed = Allod takes the name of a file containing the URL, so that the password doesn’t appear in the command’s arguments.
    .try = save the URL in a file that only you can read, and pass that file’s name
node-database-bad-url = { node-mirror-bad-url }
    .try = { node-mirror-bad-url.try }
node-database-bad-secret = { $fault ->
    [long] The secret file is larger than { $most } bytes, so it’s probably the wrong file.
   *[short] The secret must have at least { $least } random bytes.
 }
    .try = pass the file your company already uses; or, for a new store, create one: { SYSTEM() ->
    [windows] -join ((New-Guid), (New-Guid), (New-Guid)) | Set-Content store.secret
   *[unix] (umask 077; head -c 32 /dev/urandom | base64 > store.secret)
 }
node-database-failed = { $fault ->
    [rights] The database user isn’t allowed to create or change the allod_store schema.
    [fenced] The allod_store schema is missing some of its tables.
   *[other] { mirror-why }
 }
    .try = { $fault ->
        [rights] make the URL’s user the owner of the database, or of the allod_store schema and everything in it
        [fenced] restore the whole schema from the database’s backup, then: allod admin store restored
        [unreplicated] bring the database’s replica back online, then try again
       *[other] { mirror-why.try }
     }
node-database-empty = This database doesn’t contain an Allod store.
    .try = check the database’s name in the URL; to move a company’s first data folder into it: allod admin store move --url-file FILE --secret-file FILE
node-database-version = The store in this database is version { $found }, but this Allod only supports version { $wanted }. Nothing was changed.
    .try = use the same release of Allod as the company’s other machines
node-database-older = The store in this database is from an earlier Allod. It’s upgraded once no Allod uses it. Nothing was changed.
    .try = allod stop in every data folder, standbys first; update them all; then allod run
node-database-wrong-secret = The store in this database is protected by a different secret. Nothing was changed.
    .try = use the current secret file, which is the new one after allod admin store secret; or check that the URL points to the right database
node-database-damaged = The data stored as "{ $column }" in the database can’t be read. A newer version of Allod wrote it, or it’s damaged, or someone has changed it.
    .try = start the newest version of Allod first; only if it says the same, restore the database from its backup, then: allod admin store restored
node-database-has-vault = This data folder keeps its keys in PostgreSQL, where the secret file protects them. It has no passphrase and can’t be locked.
    .try = keep the secret file safe; to take the keys out of memory: allod stop
node-shard-unknown = The database has no shard with this number.
    .try = allod admin store join --url-file FILE --secret-file FILE
node-shard-filling = Shard { $shard } is incomplete because the command creating it hasn’t finished.
    .try = { $shard ->
        [0] in the data folder that was being moved, repeat: allod admin store move --url-file FILE --secret-file FILE
       *[other] it has no customers, so use shard 0: allod admin store join --url-file FILE --secret-file FILE
     }
node-shard-fenced = Another Allod has taken over this shard, so this one has stopped.
    .try = to run it as a standby: allod run --standby
node-shard-went-back = The database has been rolled back and is missing changes it had confirmed. Allod won’t communicate with this shard’s customers until you decide what to do.
    .try = if a newer copy of the database exists, use that instead; otherwise accept the loss: allod admin store restored
node-shard-given-up = Allod stopped while the database wasn’t responding. Its last change may or may not have been saved.
    .try = when the database is back: allod run
node-database-file-passing = Allod reads { $path } every time it starts, so it must be a regular, permanent file.
    .try = a file that only you can read, outside the data folder’s "store" folder
node-database-broke-off = The database stopped responding or refused a change, so this command didn’t finish. Nothing was lost.
    .try = check the server’s log and free space, then repeat the command
node-shard-of-another = Shard { $shard } of this database belongs to another data folder, which calls itself "{ $name }". Nothing was changed.
    .try = check the URL, since each company needs a database of its own; to serve that company, in a new data folder: allod admin store join --url-file FILE --secret-file FILE --shard { $shard }
node-shard-lost = The database has no shard { $shard }. If it was rolled back to before that shard was added, it has none of that shard’s customers.
    .try = check the URL and look for a newer copy of the database; otherwise they must connect again, to shard 0: allod admin store join --url-file FILE --secret-file FILE
node-shard-served = An Allod is serving shard { $shard } right now. Nothing was changed.
    .try = only if the database was restored to an earlier state: stop every Allod for this shard, then try again
node-shard-not-behind = There’s no sign that shard { $shard } was rolled back, but a new data folder wouldn’t be able to tell. Nothing was changed.
    .try = only if the database was restored to an earlier state, because customers then lend nothing until your website or they confirm it: allod admin store restored --yes
node-shard-contested = Another command has changed this shard in the meantime, so this one has stopped.
    .try = let the other one finish, then: allod doctor
node-move-person = Only a company can keep its store in PostgreSQL. Your own data doesn’t need a database.
    .try = to take your data to another computer: allod device move out
node-move-from-copy = This database already holds this company’s store, which came from another copy of this data folder. Nothing was changed.
    .try = don’t run this copy alongside it; to use the database’s store, in a new data folder: allod admin store join --url-file FILE --secret-file FILE --shard 0
node-move-elsewhere = This data folder already points to a store in PostgreSQL, and these files don’t point to it in the same way. Nothing was changed.
    .try = use the files listed under [store.postgres] in { $path }, and PostgreSQL’s own tools to change servers; only if the move never finished and that database is gone, remove that table
node-move-differs = The database didn’t return what was copied into it. This data folder keeps its own store.
    .try = check that nothing else is writing to the allod_store schema, then repeat the command
node-move-none = This data folder keeps its store locally, not in PostgreSQL.
    .try = to go back to a backup, in a new data folder: allod backup restore FILE

## Output.

store-file-open = Other users of this computer can read this file: { HIDE($bare-path) }
store-moved = The store is now in PostgreSQL as shard 0, with { $rows } encrypted { $rows ->
    [one] row
   *[other] rows
 }. This data folder only holds settings.
store-moved-passphrase = The secret has replaced your passphrase, which Allod no longer asks for.
store-moved-secret = Keep a copy of { $secret }, separate from the database’s backups. Anyone who has both can read everything. Without the secret, not even your 24 words can open the database.
store-moved-next = Next: allod run --standby
store-joined = { $home } is a data folder for shard { $shard } of { $name }. It only holds settings.
store-joined-standby = Give every data folder for this shard the same "announce" in config.toml, listing all their addresses, and set this one’s [gateway]. Then: allod run --standby
store-restored-ask = There’s no sign that shard { $shard } was rolled back. If you continue, its customers lend nothing until your website or they confirm it. Was the database restored to an earlier state?
store-restored = Shard { $shard } will continue from what the database holds now. Later changes are lost.
store-restored-pause = You can’t read what its customers lend until they send it again. They do once your verified website has the new key (allod admin domain), or once each confirms it. What they took back stays taken back.
store-restored-lost = Customers who are no longer in the database must connect again. Open invitations have ended, and what you lend or give is paused until you run: allod peer resume CUSTOMER
store-restored-systems = The feed restarts and the mirror is refilled. Keys, systems and counter codes are back to how they were, so you’ll need to repeat any removals: allod admin key list
store-restored-others = Other shards were rolled back with the same database: { $shards }. Before you start them, repeat this command in one data folder for each.
store-restored-next = Next: allod run --standby
store-secret-replaced = The old secret no longer opens the database. It still opens older backups of it, so delete those when you can.
store-secret-next = On every machine, copy { $new } over the old secret file ({ $old } here). Then start each Allod again.
node-database-same-secret = That file contains the secret that the database already uses.
    .try = a new file with at least 32 random bytes
node-database-in-use = An Allod is still using the database, so the secret wasn’t changed.
    .try = allod stop in every data folder, standbys first
store-backup = It only contains shard { $shard } and its customers. Restoring it creates an ordinary data folder without a database, which must never run at the same time as this shard.

## Doctor.

check-postgres = PostgreSQL
check-shard = this shard
check-shards = all shards
check-replicas = replicas
doctor-file-open = Other users of this computer can read { $path }.
    .try = { HIDE($bare-path) }
doctor-postgres-ok = it’s responding, the secret opens its store, and the version matches
doctor-shard-sampled = only { $count } customers were checked, because checking all of them would block this shard for minutes
doctor-shard-ok = shard { $shard } is complete and no older than when this data folder last saw it
doctor-shards-ok = { $count ->
    [one] the only shard is being served
   *[other] all { $count } are being served, each by an Allod of its own, which your programs must call separately
 }
doctor-shards-unserved = No Allod is serving { $count ->
    [one] shard { $shards }, so its
   *[other] shards { $shards }, so their
 } customers have to wait.
    .try = in a data folder for that shard: allod run; if it has none: allod admin store join --url-file FILE --secret-file FILE --shard NUMBER
doctor-shards-went-back = The database was rolled back for { $count ->
    [one] shard
   *[other] shards
 } { $shards }.
    .try = if no newer copy of the database exists, in one data folder for each: allod admin store restored
doctor-replicas-ok = a change is only confirmed once a replica has it too
doctor-replicas-none = warning: PostgreSQL shows no replica. Unless your provider copies its disk, losing that server means a restore, which your website or every customer has to confirm
doctor-replicas-unknown = PostgreSQL is set to wait for a replica, but this user isn’t allowed to see whether it does; the pg_monitor role would allow this
doctor-replicas-behind = The database confirms changes before any replica has them. A failover could lose some of them, which would stop sharing with the customers affected.
    .try = make a replica synchronous: synchronous_mode and synchronous_mode_strict in Patroni, or synchronous_standby_names in PostgreSQL
doctor-replicas-missing = The database is waiting for a replica, but none is connected. Nothing can be saved.
    .try = start a replica
doctor-replicas-no-fsync = The database confirms changes before writing them to disk, so a power cut can lose or damage them.
    .try = set fsync = on in postgresql.conf
doctor-shard-stopped = Allod isn’t running here, so the stored rows, history and network weren’t checked.
    .try = allod run, or allod run --standby
doctor-standby = on standby, and will take over if this shard’s writer stops
doctor-writer-waits = The database hasn’t confirmed anything for several seconds, so Allod can’t serve anyone until it does.
    .try = check the database and its replicas; Allod will resume automatically

## Help.

help-admin-store = Keep a company’s store in PostgreSQL, so that it can have standbys
help-admin-store-move = Move the store and keys from this data folder into PostgreSQL while Allod is stopped; you can interrupt and repeat this
help-admin-store-move-url-file = The file containing the database’s URL
help-admin-store-move-secret-file = A file with at least 32 random bytes, which protects the keys in place of a passphrase
help-admin-store-join = Create a data folder that only holds settings, for a standby or a new machine
help-admin-store-join-url-file = The file containing the database’s URL
help-admin-store-join-secret-file = The file with the store’s current secret
help-admin-store-join-shard = The shard to serve, in a store that has several [default: 0]
help-admin-store-restored = Accept that the database was rolled back; your website or this shard’s customers then have to confirm it
help-admin-store-restored-yes = Declare a rollback even though no data folder has detected one
help-admin-store-secret = Replace the secret that protects the database; stop every Allod first
help-admin-store-secret-new-file = A file with at least 32 new random bytes
