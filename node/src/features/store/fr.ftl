## Errors of the database.

node-database-file = Impossible de lire { $path } : { $detail }.
    .try = vérifiez le nom du fichier et ses droits ; un dossier Allod nomme ses deux fichiers dans config.toml, sous [store.postgres]
node-database-url-typed = Allod attend le nom d’un fichier qui contient l’URL, pour qu’aucun mot de passe ne figure dans les arguments d’une commande.
    .try = écrivez l’URL dans un fichier que personne d’autre ne peut lire, et indiquez ce fichier
node-database-bad-url = { node-mirror-bad-url }
    .try = { node-mirror-bad-url.try }
node-database-bad-secret = { $fault ->
    [long] Le fichier du secret dépasse { $most } octets : ce n’est sans doute pas le bon.
   *[short] Le secret doit compter au moins { $least } octets aléatoires.
 }
    .try = indiquez le fichier que votre entreprise utilise déjà ; ou, pour un nouveau stockage, créez-en un : (umask 077; head -c 32 /dev/urandom | base64 > store.secret)
node-database-failed = { $fault ->
    [rights] L’utilisateur de la base n’a pas le droit de créer ou de modifier le schéma allod_store.
    [fenced] Il manque des tables au schéma allod_store.
   *[other] { mirror-why }
 }
    .try = { $fault ->
        [rights] rendez l’utilisateur de l’URL propriétaire de la base, ou du schéma allod_store et de son contenu
        [fenced] restaurez tout le schéma depuis la sauvegarde de la base, puis : allod store restored
        [unreplicated] remettez la réplique de la base en marche, puis recommencez
       *[other] { mirror-why.try }
     }
node-database-empty = Cette base ne contient aucun stockage d’Allod.
    .try = vérifiez le nom de la base dans l’URL ; le premier dossier d’une entreprise y entre par : allod store move --url-file FICHIER --secret-file FICHIER
node-database-version = Le stockage de cette base est en version { $found }, et cet Allod ne connaît que la version { $wanted }. Rien n’a changé.
    .try = utilisez la même version d’Allod que sur les autres machines de l’entreprise
node-database-wrong-secret = Le stockage de cette base a été créé avec un autre secret. Rien n’a changé.
    .try = indiquez le fichier du secret donné à allod store move, ou vérifiez que l’URL désigne la bonne base
node-database-damaged = Ce que la base contient sous « { $column } » est abîmé, ou quelqu’un l’a modifié.
    .try = restaurez la base depuis sa sauvegarde, puis : allod store restored
node-database-has-vault = Ce dossier garde ses clés dans PostgreSQL, sous la protection du fichier du secret. Il n’a pas de phrase de passe et ne se verrouille pas.
    .try = gardez le fichier du secret en lieu sûr ; pour retirer les clés de la mémoire : allod stop
node-shard-unknown = La base n’a pas de partition portant ce numéro.
    .try = vérifiez le numéro ; pour ajouter une partition : allod store join --url-file FICHIER --secret-file FICHIER --shard new
node-shard-filling = La partition { $shard } est incomplète, car la commande qui l’a commencée n’est pas allée au bout.
    .try = { $shard ->
        [0] dans le dossier en cours de transfert, relancez : allod store move --url-file FICHIER --secret-file FICHIER
       *[other] dans un nouveau dossier : allod store join --url-file FICHIER --secret-file FICHIER --shard { $shard }
     }
node-shard-fenced = Un autre Allod a repris cette partition : celui-ci s’est arrêté.
    .try = pour qu’il attende son tour : allod run --standby
node-shard-went-back = La base est revenue en arrière : il lui manque des modifications qu’elle avait confirmées. Allod ne parle à aucun client de cette partition avant votre décision.
    .try = s’il existe une copie plus récente de la base, mettez-la à sa place ; sinon, acceptez la perte : allod store restored
node-shard-given-up = Allod s’est arrêté alors que la base ne répondait pas. Sa dernière modification a pu être enregistrée ou non.
    .try = au retour de la base : allod run
