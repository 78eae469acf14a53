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
    .try = name the file that your company already uses; or, for a new store, make one: (umask 077; head -c 32 /dev/urandom | base64 > store.secret)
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
