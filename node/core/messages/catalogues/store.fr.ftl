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
    .try = indiquez le fichier que votre entreprise utilise déjà ; ou, pour un nouveau stockage, créez-en un : { SYSTEM() ->
    [windows] -join ((New-Guid), (New-Guid), (New-Guid)) | Set-Content store.secret
   *[unix] (umask 077; head -c 32 /dev/urandom | base64 > store.secret)
 }
node-database-failed = { $fault ->
    [rights] L’utilisateur de la base n’a pas le droit de créer ou de modifier le schéma allod_store.
    [fenced] Il manque des tables au schéma allod_store.
   *[other] { mirror-why }
 }
    .try = { $fault ->
        [rights] rendez l’utilisateur de l’URL propriétaire de la base, ou du schéma allod_store et de son contenu
        [fenced] restaurez tout le schéma depuis la sauvegarde de la base, puis : allod admin store restored
        [unreplicated] remettez la réplique de la base en marche, puis recommencez
       *[other] { mirror-why.try }
     }
node-database-empty = Cette base ne contient aucun stockage d’Allod.
    .try = vérifiez le nom de la base dans l’URL ; le premier dossier d’une entreprise y entre par : allod admin store move --url-file FICHIER --secret-file FICHIER
node-database-version = Le stockage de cette base est en version { $found }, et cet Allod ne connaît que la version { $wanted }. Rien n’a changé.
    .try = utilisez la même version d’Allod que sur les autres machines de l’entreprise
node-database-older = Le stockage de cette base vient d’un ancien Allod. Il sera mis à niveau quand plus aucun Allod ne l’utilisera. Rien n’a changé.
    .try = allod stop dans chaque dossier, en commençant par les Allod en réserve ; mettez-les tous à jour ; puis allod run
node-database-wrong-secret = Le stockage de cette base est protégé par un autre secret. Rien n’a changé.
    .try = utilisez le fichier du secret actuel, donc le nouveau après allod admin store secret, ou vérifiez que l’URL désigne la bonne base
node-database-damaged = Ce que la base contient sous « { $column } » est illisible : écrit par une version plus récente d’Allod, abîmé, ou modifié par quelqu’un.
    .try = lancez d’abord la dernière version d’Allod ; seulement si elle dit la même chose, restaurez la base depuis sa sauvegarde, puis : allod admin store restored
node-database-has-vault = Ce dossier garde ses clés dans PostgreSQL, sous la protection du fichier du secret. Il n’a pas de phrase de passe et ne se verrouille pas.
    .try = gardez le fichier du secret en lieu sûr ; pour retirer les clés de la mémoire : allod stop
node-shard-unknown = La base n’a pas de partition portant ce numéro.
    .try = allod admin store join --url-file FICHIER --secret-file FICHIER
node-shard-filling = La partition { $shard } est incomplète, car la commande qui l’a commencée n’est pas allée au bout.
    .try = { $shard ->
        [0] dans le dossier en cours de transfert, relancez : allod admin store move --url-file FICHIER --secret-file FICHIER
       *[other] elle n’a aucun client, utilisez donc la partition 0 : allod admin store join --url-file FICHIER --secret-file FICHIER
     }
node-shard-fenced = Un autre Allod a repris cette partition : celui-ci s’est arrêté.
    .try = pour qu’il attende son tour : allod run --standby
node-shard-went-back = La base est revenue en arrière : il lui manque des modifications qu’elle avait confirmées. Allod ne parle à aucun client de cette partition avant votre décision.
    .try = s’il existe une copie plus récente de la base, mettez-la à sa place ; sinon, acceptez la perte : allod admin store restored
node-shard-given-up = Allod s’est arrêté alors que la base ne répondait pas. Sa dernière modification a pu être enregistrée ou non.
    .try = au retour de la base : allod run
node-database-file-passing = Allod relit { $path } à chaque démarrage : ce doit être un fichier ordinaire, qui reste en place.
    .try = un fichier que personne d’autre ne peut lire, hors du sous-dossier « store »
node-database-broke-off = La base a cessé de répondre ou a refusé une modification : la commande n’est pas terminée. Rien n’est perdu.
    .try = consultez le journal du serveur et son espace libre, puis relancez la commande
node-shard-of-another = La partition { $shard } de cette base appartient à un autre dossier, qui se présente comme « { $name } ». Rien n’a changé.
    .try = vérifiez l’URL, car chaque entreprise a besoin de sa propre base ; pour servir celle-ci, dans un nouveau dossier : allod admin store join --url-file FICHIER --secret-file FICHIER --shard { $shard }
node-shard-lost = La base n’a pas de partition { $shard }. Si elle est revenue à une date antérieure à son ajout, elle n’en connaît aucun client.
    .try = vérifiez l’URL et cherchez une copie plus récente de la base ; sinon, ces clients devront se relier de nouveau, à la partition 0 : allod admin store join --url-file FICHIER --secret-file FICHIER
node-shard-served = Un Allod sert la partition { $shard } en ce moment. Rien n’a changé.
    .try = seulement si la base a été ramenée à un état antérieur : arrêtez tous les Allod de cette partition, puis recommencez
node-shard-not-behind = Rien n’indique que la partition { $shard } soit revenue en arrière, mais un dossier neuf ne peut pas le savoir. Rien n’a changé.
    .try = seulement si la base a été ramenée à un état antérieur, car vos clients ne prêteront plus rien avant que votre site ou eux-mêmes le confirment : allod admin store restored --yes
node-shard-contested = Une autre commande a modifié cette partition entre-temps : celle-ci s’est arrêtée.
    .try = laissez l’autre se terminer, puis : allod doctor
node-move-person = Seule une entreprise peut placer son stockage dans PostgreSQL. Vos propres données n’ont pas besoin d’une base.
    .try = pour emporter vos données sur un autre ordinateur : allod device move out
node-move-from-copy = Cette base contient déjà le stockage de cette entreprise, venu d’une autre copie de ce dossier. Rien n’a changé.
    .try = ne lancez pas cette copie en même temps ; pour utiliser le stockage de la base, dans un nouveau dossier : allod admin store join --url-file FICHIER --secret-file FICHIER --shard 0
node-move-elsewhere = Ce dossier désigne déjà un stockage dans PostgreSQL, et ces fichiers n’y mènent pas de la même façon. Rien n’a changé.
    .try = utilisez les fichiers indiqués sous [store.postgres] dans { $path }, et les outils de PostgreSQL pour changer de serveur ; ne retirez cette section que si le transfert n’a jamais abouti et que cette base a disparu
node-move-differs = La base n’a pas rendu ce qui y a été copié. Ce dossier garde son propre stockage.
    .try = vérifiez que rien d’autre n’écrit dans le schéma allod_store, puis relancez la commande
node-move-none = Ce dossier garde lui-même son stockage, hors de PostgreSQL.
    .try = pour revenir à une sauvegarde, dans un nouveau dossier : allod backup restore FICHIER

## Output.

store-file-open = D’autres personnes sur cet ordinateur peuvent lire ce fichier : { HIDE($bare-path) }
store-moved = Le stockage est maintenant dans PostgreSQL, comme partition 0, avec { $rows } { $rows ->
    [one] ligne chiffrée
   *[other] lignes chiffrées
 }. Ce dossier ne contient plus que des réglages.
store-moved-passphrase = Le secret remplace votre phrase de passe, qu’Allod ne demande plus.
store-moved-secret = Gardez une copie du fichier { $secret }, à l’écart des sauvegardes de la base. Qui détient les deux peut tout lire. Sans le secret, même vos 24 mots n’ouvrent pas la base.
store-moved-next = Ensuite : allod run --standby
store-joined = { $home } est un dossier pour la partition { $shard } de l’entreprise { $name }. Il ne contient que des réglages.
store-joined-standby = Donnez à tous les dossiers de cette partition le même « announce » dans config.toml, avec les adresses de chacun, et réglez la section [gateway] de celui-ci. Ensuite : allod run --standby
store-restored-ask = Rien n’indique que la partition { $shard } soit revenue en arrière. Si vous continuez, ses clients ne prêteront plus rien avant que votre site ou eux-mêmes le confirment. La base a-t-elle été ramenée à un état antérieur ?
store-restored = La partition { $shard } repart de ce que la base contient maintenant. Les modifications ultérieures sont perdues.
store-restored-pause = Vous ne pouvez plus lire ce que prêtent ses clients tant qu’ils ne l’ont pas renvoyé. Ils le font dès que votre site vérifié a la nouvelle clé (allod admin domain), ou que chacun le confirme. Ce qu’ils ont repris reste repris.
store-restored-lost = Les clients que la base ne connaît plus doivent se relier de nouveau. Les invitations ouvertes ont pris fin, et ce que vous prêtez ou donnez est suspendu jusqu’à : allod peer resume CLIENT
store-restored-systems = Le flux reprend au début, et le miroir est rempli de nouveau. Les clés, les systèmes et les codes de comptoir sont ceux de l’époque ; retirez de nouveau ce que vous aviez retiré : allod admin key list
store-restored-others = D’autres partitions sont revenues en arrière avec la même base : { $shards }. Avant de les démarrer, relancez cette commande dans un dossier de chacune.
store-restored-next = Ensuite : allod run --standby
store-secret-replaced = L’ancien secret n’ouvre plus la base. Il en ouvre encore les sauvegardes antérieures : supprimez-les dès que possible.
store-secret-next = Sur chaque machine, copiez { $new } à la place de l’ancien fichier du secret (ici, { $old }). Redémarrez ensuite chaque Allod.
node-database-same-secret = Ce fichier contient le secret que la base utilise déjà.
    .try = un nouveau fichier d’au moins 32 octets aléatoires
node-database-in-use = Un Allod utilise encore la base : le secret n’a pas été changé.
    .try = allod stop dans chaque dossier, en commençant par les Allod en réserve
store-backup = Elle ne contient que la partition { $shard }, avec ses propres clients. Sa restauration donne un dossier ordinaire, sans base, qui ne doit jamais tourner en même temps que cette partition.

## Doctor.

check-postgres = PostgreSQL
check-shard = cette partition
check-shards = toutes les partitions
check-replicas = répliques
doctor-file-open = D’autres utilisateurs de cet ordinateur peuvent lire { $path }.
    .try = { HIDE($bare-path) }
doctor-postgres-ok = la base répond, le secret ouvre son stockage et la version convient
doctor-shard-sampled = seuls { $count } clients ont été vérifiés, car tout vérifier bloquerait cette partition pendant des minutes
doctor-shard-ok = la partition { $shard } est complète, et pas plus ancienne que ce dossier ne l’a vue
doctor-shards-ok = { $count ->
    [one] la seule qui existe est servie
   *[other] les { $count } sont servies, chacune par son propre Allod, que vos programmes doivent appeler séparément
 }
doctor-shards-unserved = Personne ne sert { $count ->
    [one] la partition { $shards } : ses
   *[other] les partitions { $shards } : leurs
 } clients attendent.
    .try = dans un dossier de cette partition : allod run ; si elle n’en a pas : allod admin store join --url-file FICHIER --secret-file FICHIER --shard NUMÉRO
doctor-shards-went-back = La base est revenue en arrière pour { $count ->
    [one] la partition
   *[other] les partitions
 } { $shards }.
    .try = s’il n’existe pas de copie plus récente de la base, dans un dossier de chacune : allod admin store restored
doctor-replicas-ok = une modification ne compte que lorsqu’une réplique l’a aussi
doctor-replicas-none = attention : PostgreSQL n’indique aucune réplique. Si votre hébergeur ne copie pas son disque, perdre ce serveur impose une restauration, que votre site ou chaque client devra confirmer
doctor-replicas-unknown = PostgreSQL est réglé pour attendre une réplique, mais cet utilisateur n’a pas le droit de voir s’il le fait ; le rôle pg_monitor le permettrait
doctor-replicas-behind = La base confirme les modifications avant qu’une réplique ne les ait. Une bascule peut alors en perdre, ce qui arrête les échanges avec les clients concernés.
    .try = rendez une réplique synchrone : synchronous_mode et synchronous_mode_strict dans Patroni, ou synchronous_standby_names dans PostgreSQL
doctor-replicas-missing = La base attend une réplique, et aucune ne la suit. Rien ne peut être enregistré.
    .try = démarrez une réplique
doctor-replicas-no-fsync = La base confirme les modifications avant de les avoir écrites sur son disque : une coupure de courant peut les perdre ou les abîmer.
    .try = mettez fsync = on dans postgresql.conf
doctor-shard-stopped = Allod est arrêté ici : les lignes enregistrées, l’historique et le réseau n’ont pas été vérifiés.
    .try = allod run, ou allod run --standby
doctor-standby = il est en réserve, et prend le relais si l’Allod qui sert cette partition s’arrête
doctor-writer-waits = La base n’a rien confirmé depuis quelques secondes : Allod ne sert personne en attendant.
    .try = examinez la base et ses répliques ; Allod reprendra de lui-même

## Help.

help-admin-store = Placer le stockage d’une entreprise dans PostgreSQL, pour avoir des Allod en réserve
help-admin-store-move = Transférer dans PostgreSQL le stockage et les clés de ce dossier à l’arrêt ; vous pouvez interrompre et relancer le transfert
help-admin-store-move-url-file = Le fichier qui contient l’URL de la base
help-admin-store-move-secret-file = Un fichier d’au moins 32 octets aléatoires, qui protège les clés à la place d’une phrase de passe
help-admin-store-join = Créer un dossier qui ne contient que des réglages, pour un Allod en réserve ou une nouvelle machine
help-admin-store-join-url-file = Le fichier qui contient l’URL de la base
help-admin-store-join-secret-file = Le fichier du secret actuel du stockage
help-admin-store-join-shard = La partition à servir, si le stockage en a plusieurs [par défaut : 0]
help-admin-store-restored = Accepter que la base soit revenue en arrière ; votre site ou les clients de cette partition devront le confirmer
help-admin-store-restored-yes = Le déclarer bien qu’aucun dossier ne l’ait remarqué
help-admin-store-secret = Remplacer le secret qui protège la base ; arrêtez d’abord chaque Allod
help-admin-store-secret-new-file = Un fichier d’au moins 32 nouveaux octets aléatoires
