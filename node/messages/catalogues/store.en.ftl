## Errors of the database.

node-database-file = { $path } could not be read: { $detail }.
    .try = check the file's name and who may read it; a home names its two files in config.toml, under [store.postgres]
node-database-url-typed = Allod takes the name of a file that holds the URL, so that no password shows among a command's arguments.
    .try = write the URL into a file that only you can read, and name that file
node-database-bad-url = { node-mirror-bad-url }
    .try = { node-mirror-bad-url.try }
node-database-bad-secret = { $fault ->
    [long] The secret's file has more than { $most } bytes, so it is probably another file.
   *[short] The secret must have at least { $least } random bytes.
 }
    .try = name the file that your company already uses; or, for a new store, make one: { SYSTEM() ->
    [windows] -join ((New-Guid), (New-Guid), (New-Guid)) | Set-Content store.secret
   *[unix] (umask 077; head -c 32 /dev/urandom | base64 > store.secret)
 }
node-database-failed = { $fault ->
    [rights] The database's user may not create or change the schema allod_store.
    [fenced] The schema allod_store lacks some of its tables.
   *[other] { mirror-why }
 }
    .try = { $fault ->
        [rights] make the URL's user the owner of the database, or of the schema allod_store and all in it
        [fenced] restore the whole schema from the database's backup, then: allod store restored
        [unreplicated] bring the database's replica back, and repeat this
       *[other] { mirror-why.try }
     }
node-database-empty = This database holds no store of Allod's.
    .try = check the database's name in the URL; a company's first home gets there by: allod store move --url-file FILE --secret-file FILE
node-database-version = The store in this database has version { $found }, and this Allod knows only version { $wanted }. Nothing was changed.
    .try = use the same release of Allod as the company's other machines
node-database-wrong-secret = The store in this database was made with another secret. Nothing was changed.
    .try = name the secret's file that was given to allod store move, or check that the URL names the right database
node-database-damaged = What the database holds as "{ $column }" is damaged, or somebody has changed it.
    .try = restore the database from its backup, then: allod store restored
node-database-has-vault = This home keeps its keys in PostgreSQL, where the secret's file protects them. It has no passphrase, and it can't be locked.
    .try = keep the secret's file safe; to take the keys out of memory: allod stop
node-shard-unknown = The database has no shard with this number.
    .try = check the number; to add a shard: allod store join --url-file FILE --secret-file FILE --shard new
node-shard-filling = Shard { $shard } is not complete, because the command that began it has not finished.
    .try = { $shard ->
        [0] in the home that was being moved, repeat: allod store move --url-file FILE --secret-file FILE
       *[other] in a new home: allod store join --url-file FILE --secret-file FILE --shard { $shard }
     }
node-shard-fenced = Another Allod has taken over this shard, so this one has stopped.
    .try = to let it wait for its turn: allod run --standby
node-shard-went-back = The database went back in time: it lacks changes that it had confirmed. Allod talks to none of this shard's customers until you decide.
    .try = if a newer copy of the database exists, put that in its place; otherwise accept the loss: allod store restored
node-shard-given-up = Allod stopped while the database did not answer. Its last change may have been saved or not.
    .try = when the database is back: allod run
node-database-file-passing = Allod reads { $path } again at each start, so it must be an ordinary file that stays.
    .try = a file that only you can read, outside the home's folder "store"
node-database-broke-off = The database stopped answering, or refused a change, so this command is not finished. Nothing is lost.
    .try = look at the server's log and its free space, then repeat the command
node-shard-of-another = Shard { $shard } of this database belongs to another home, which calls itself "{ $name }". Nothing was changed.
    .try = check the URL, since each company needs a database of its own; to work for that one, in a new home: allod store join --url-file FILE --secret-file FILE --shard { $shard }
node-shard-lost = The database has no shard { $shard }. If it went back to a time before that shard was added, it has none of that shard's customers.
    .try = check the URL and look for a newer copy of the database; otherwise they must connect again, and a new home takes this one's place: allod store join --url-file FILE --secret-file FILE --shard new
node-shard-served = An Allod is serving shard { $shard } right now. Nothing was changed.
    .try = only if the database was put back to an earlier state: stop every Allod of this shard, then repeat this
node-shard-not-behind = Nothing shows that shard { $shard } went back in time, but a new home could not tell. Nothing was changed.
    .try = only if the database was put back to an earlier state, since it pauses all that customers lend for 72 hours: allod store restored --yes
node-shard-too-many = This company has 256 shards, which is the most that it can have.
    .try = allod store join --url-file FILE --secret-file FILE --shard NUMBER
node-shard-contested = Another command has changed this shard meanwhile, so this one has stopped.
    .try = let the other one finish, then: allod doctor
node-move-person = Only a company can keep its store in PostgreSQL. Your own data needs no database.
    .try = to take your data to another computer: allod backup FILE
node-move-from-copy = This database already holds this company's store, which came from another copy of this home. Nothing was changed.
    .try = do not run this copy beside it; to use the database's store, in a new home: allod store join --url-file FILE --secret-file FILE --shard 0
node-move-elsewhere = This home already names a store in PostgreSQL, and these files do not lead to it in the same way. Nothing was changed.
    .try = use the files that stand under [store.postgres] in { $path }, and PostgreSQL's own tools to change servers; only if the move never finished and that database is gone, remove that table
node-move-differs = The database did not give back what was copied into it. This home keeps its own store.
    .try = check that nothing else writes to the schema allod_store, then repeat the command
node-move-none = This home keeps its store itself, not in PostgreSQL.
    .try = to go back to a backup, in a new home: allod restore FILE

## Output.

store-file-open = Others on this computer can read this file: { HIDE($bare-path) }
store-moved = The store is in PostgreSQL now, as shard 0, with { $rows } encrypted { $rows ->
    [one] row
   *[other] rows
 }. This home holds only settings.
store-moved-passphrase = The secret has replaced your passphrase, which Allod no longer asks for.
store-moved-secret = Keep a copy of { $secret }, apart from the database's backups. Whoever has both can read everything. Without the secret, not even your 24 words open the database.
store-moved-next = Next: allod run --standby
store-joined = { $home } is a home for shard { $shard } of { $name }. It holds only settings.
store-joined-standby = Give all homes of this shard the same "announce" in config.toml, with the addresses of each, and set this one's [gateway]. Then: allod run --standby
store-joined-new = The shard is new, and has no customers yet. It can serve once shard 0 has run on this database. Set "announce" and [gateway] in its config.toml. Then: allod run --standby
store-restored-ask = Nothing shows that shard { $shard } went back in time. Going on pauses all that its customers lend for 72 hours. Was the database put back to an earlier state?
store-restored = Shard { $shard } goes on from what the database holds now. Later changes are lost.
store-restored-pause = You can't read what its customers lend until they send it again. Each one's Allod waits 72 hours from its next contact with you, unless the customer ends the pause. What they took back stays taken back.
store-restored-lost = Customers whom the database no longer knows must connect again. Open invitations have ended, and what you lend or give is paused until: allod resume CUSTOMER
store-restored-systems = The feed begins again, and the mirror is filled again. Keys, systems and counter codes are as they were then, so remove again what you had removed: allod keys
store-restored-others = Other shards went back with the same database: { $shards }. Before you start them, repeat this command in one home of each.
store-restored-next = Next: allod run --standby
store-backup = It holds shard { $shard } only, with its own customers. Restoring it makes an ordinary home without a database, which must never run while this shard does.

## Doctor.

check-postgres = PostgreSQL
check-shard = this shard
check-shards = all shards
check-replicas = replicas
doctor-file-open = Other users of this computer can read { $path }.
    .try = { HIDE($bare-path) }
doctor-postgres-ok = it answers, the secret opens its store, and the version fits
doctor-shard-sampled = only { $count } customers were checked, because checking all would hold up this shard for minutes
doctor-shard-ok = shard { $shard } is complete, and not older than this home has seen it
doctor-shards-ok = { $count ->
    [one] the only one is served
   *[other] all { $count } are served
 }
doctor-shards-unserved = Nobody serves { $count ->
    [one] shard { $shards }, so its
   *[other] the shards { $shards }, so their
 } customers wait.
    .try = in a home of that shard: allod run; if it has none: allod store join --url-file FILE --secret-file FILE --shard NUMBER
doctor-shards-went-back = The database went back in time for { $count ->
    [one] shard
   *[other] the shards
 } { $shards }.
    .try = if no newer copy of the database exists, in one home of each: allod store restored
doctor-replicas-ok = a change counts only when a replica has it too
doctor-replicas-none = take care: PostgreSQL shows no replica. Unless your provider copies its disk, losing that server means a restore, and a pause of 72 hours with every customer
doctor-replicas-unknown = PostgreSQL is set to wait for a replica, but this user may not see whether it does; the role pg_monitor would show it
doctor-replicas-behind = The database confirms changes before any replica has them. A fail-over can then lose some, which stops the sharing with the customers concerned.
    .try = make a replica synchronous: synchronous_mode and synchronous_mode_strict in Patroni, or synchronous_standby_names in PostgreSQL
doctor-replicas-missing = The database waits for a replica, and none follows it. Nothing can be saved.
    .try = start a replica
doctor-replicas-no-fsync = The database confirms changes before they are on its disk, so a power cut can lose or damage them.
    .try = set fsync = on in postgresql.conf
doctor-shard-stopped = Allod is not running here, so the stored rows, the history and the network were not checked.
    .try = allod run, or allod run --standby
doctor-standby = it stands by, and takes over if this shard's writer stops
doctor-writer-waits = The database has confirmed nothing for some seconds, so Allod serves nobody until it does.
    .try = look at the database and its replicas; Allod goes on by itself

## Help.

help-store = Keeps a company's store in PostgreSQL, for standbys and shards
help-store-move = Moves this stopped home's store and keys into PostgreSQL; it can be interrupted and repeated
help-store-move-url-file = The file that holds the database's URL
help-store-move-secret-file = A file with at least 32 random bytes, which protects the keys in place of a passphrase
help-store-join = Makes a home that holds only settings, for a standby or for a new shard
help-store-join-url-file = The file that holds the database's URL
help-store-join-secret-file = The file with the secret that the store was moved with
help-store-join-shard = The number of a shard, or "new" to add one
help-store-restored = Accepts that the database went back in time; this shard's customers pause for 72 hours
help-store-restored-yes = Declare it although no home has noticed it
