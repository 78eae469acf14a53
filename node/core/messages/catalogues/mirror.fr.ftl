## Errors.

mirror-none = Il n’y a pas de miroir.
    .try = allod admin mirror set --url-file FICHIER
node-mirror-bad-url = { $fault ->
    [options] L’URL contient une option qu’Allod ne connaît pas, ou dont la valeur est incorrecte.
    [sslmode] Dans l’URL, sslmode doit valoir disable, allow, prefer, require, verify-ca ou verify-full.
    [roots] Dans l’URL, sslrootcert doit être le chemin complet d’un fichier, ou « system ». Avec verify-ca, il faut un fichier.
   *[shape] Le fichier ne contient pas une URL PostgreSQL sur une seule ligne.
 }
    .try = écrivez-la comme postgresql://UTILISATEUR:MOTDEPASSE@HOTE:5432/BASE?sslrootcert=/etc/ssl/base.pem, en codant les signes du mot de passe (%40 pour @)
node-mirror-failed = Le miroir n’a pas été mis en place. { mirror-why }
    .try = { mirror-why.try }
node-mirror-not-emptied = Rien n’a changé, car la base actuelle du miroir n’a pas pu être vidée. { mirror-why }
    .try = recommencez quand elle fonctionnera ; ou retirez-en vous-même les copies, et ajoutez --yes pour déclarer qu’elles n’existent plus
mirror-url-first = Rien n’a été modifié. Allod ne peut pas vider la base du miroir, car il n’a plus son URL depuis la restauration.
    .try = donnez-la d’abord, avec le même hôte et le même utilisateur : allod admin mirror set --url-file FICHIER ; ou supprimez vous-même les copies, et ajoutez --yes pour déclarer qu’elles ont disparu

mirror-why = { $fault ->
    [lost] La base est injoignable.
    [silent] La base n’a pas répondu à temps.
    [unencrypted] La base ne propose pas de TLS qu’Allod puisse utiliser.
    [certificate] Le certificat de la base est celui d’un autre hôte, a expiré, n’a pas de racine de confiance ou n’a pas de subjectAltName.
    [roots] Les certificats racines n’ont pas pu être lus.
    [encoding] L’encodage de la base n’est pas UTF8.
    [login] La base refuse cet utilisateur.
    [unknown] Le serveur n’a pas de base de ce nom.
    [rights] Cet utilisateur n’a pas le droit de créer ou de modifier le schéma allod.
    [readonly] La base est en lecture seule.
    [fenced] Les tables ne sont plus comme Allod les a laissées, par exemple après une restauration.
    [replaced] Une autre copie de cet Allod écrit désormais dans la base.
    [unreplicated] Une modification a été interrompue avant d’atteindre la réplique de la base.
    [locks] Un autre programme verrouille les tables, ou beaucoup de leurs lignes.
   *[refused] La base a répondu par le code d’erreur { $sqlstate }.
 }
    .try = { $fault ->
        [lost] vérifiez l’hôte et le port de l’URL, et que le serveur tourne et accepte les écritures
        [unencrypted] activez ssl sur le serveur ; sur un réseau de confiance seulement, ajoutez sslmode=disable à l’URL
        [certificate] utilisez le nom d’hôte du certificat, et indiquez sa racine dans l’URL : sslrootcert=/CHEMIN/racine.pem ; si votre racine l’a signé sans subjectAltName, signez-le de nouveau : echo subjectAltName=DNS:HOTE | openssl x509 -req -in server.csr -CA root.crt -CAkey root.key -days 365 -extfile /dev/stdin -out server.crt
        [roots] vérifiez que sslrootcert désigne un fichier PEM que l’Allod en marche peut lire
        [encoding] créez une base en UTF8 : createdb --encoding UTF8 --template template0 boutique
        [login] vérifiez l’utilisateur et le mot de passe de l’URL, et le fichier pg_hba.conf du serveur
        [unknown] créez la base, ou corrigez son nom dans l’URL
        [rights] rendez l’utilisateur de l’URL propriétaire de la base, ou du schéma allod et de son contenu
        [readonly] indiquez le serveur primaire dans l’URL
        [fenced] laissez à Allod le temps de les remplir de nouveau, puis : allod admin mirror
        [replaced] arrêtez l’une des deux, puis sur l’autre : allod admin mirror set --url-file FICHIER
        [locks] cherchez les transactions longues dans pg_stat_activity
       *[other] consultez le journal du serveur
     }
