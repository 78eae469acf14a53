## The check of the published files.

check-checkout = commande en ligne
checkout-published = { $site } a les fichiers actuels de votre commande en ligne, et les téléphones peuvent les lire.
checkout-file-unanswered = { $url } n’a pas répondu en HTTPS à une adresse publique. Allod n’a donc pas pu le vérifier.
    .try = ouvrir cette adresse dans un navigateur, puis allod checkout
checkout-file-missing = { $url } est absent. Vos clients ne peuvent donc pas encore commander avec Allod.
    .try = allod checkout --to DIR ou allod checkout --wordpress ZIP, puis déposer le résultat
checkout-file-redirected = { $url } redirige vers une autre adresse. Votre site doit servir le fichier à cette adresse exacte.
    .try = supprimer la redirection de /.well-known/, puis allod checkout
checkout-file-differs = { $url } n’est pas le fichier actuel, et les commandes avec Allod peuvent échouer. Déposez le fichier actuel, et videz le cache de votre site.
    .try = allod checkout --to DIR ou allod checkout --wordpress ZIP, puis déposer le résultat
checkout-file-no-cors = Les téléphones ne peuvent pas lire { $url }. Votre serveur web doit l’envoyer avec l’en-tête « Access-Control-Allow-Origin: * », une seule fois.
    .try = pour Apache, déposer aussi .htaccess ; pour nginx, add_header Access-Control-Allow-Origin *;
customers-column-id = Identifiant
customers-column-name = Client
customers-column-self-named = Nom non vérifié
customers-column-number = Numéro de client
customers-column-since = Depuis
customers-column-connected = Relié
customers-column-lends = Prête
customers-column-rest = Autres informations
customers-as-of = en date du
customers-file-stem = clients

customers-column-address = Adresse postale
domain-own-stops-codes = Vos codes de comptoir sont refusés, ou vous affichent comme « Non vérifié », tant que le fichier de { $site } ne contient pas leur clé actuelle.
    .try = allod admin domain > allod.json, puis publier ce fichier à l’adresse /.well-known/allod.json
domain-own-redirected = { $site } redirige vers un autre nom, et Allod ne suit pas cette redirection. Faites plutôt vérifier ce nom, ou envoyez le fichier sans redirection.
    .try = allod admin domain prove NOM, avec le nom auquel un navigateur aboutit
domain-own-hidden = Les téléphones ne peuvent pas lire le fichier sur { $site }, et vous affichent comme « Non vérifié ». Servez-le sans redirection, avec un seul en-tête « Access-Control-Allow-Origin: * ».
    .try = pour Apache, Header set Access-Control-Allow-Origin "*" ; pour nginx, add_header Access-Control-Allow-Origin *;
mirror-down = Le miroir est en panne : aucun client n’apprend que ses copies ont été retirées. { mirror-why }
    .try = { mirror-why.try }
mirror-locked = La base ne laisse pas Allod modifier les lignes { $count ->
    [one] d’un client
   *[other] de { $count } clients
 }. Allod continue d’essayer.
    .try = cherchez les transactions longues dans pg_stat_activity, et vos propres clés qui renvoient au schéma allod
mirror-answers = aucune panne constatée
check-mirror = miroir
doctor-mailboxes-lost = Le relais { $relay } a perdu des messages ou ne répond plus. Ces clients ont peut-être repris leurs données sans que vous le sachiez : { $peers }.
    .try = n’utilisez pas leurs données avant leur retour ; allod relay lost les affiche tous
doctor-relay-single = Vos clients passent par un seul relais, { $relay }. S’il tombe en panne ou perd ses messages, vous ne saurez pas qu’ils ont repris leurs données.
    .try = allod relay add URL, avec un second relais
doctor-codes-unfiled = Un de vos relais n’accepte pas vos codes de comptoir : vos clients risquent de ne pas pouvoir s’en servir.
    .try = vérifiez la date et l’heure de cet ordinateur, puis allod relay list
doctor-codes-dead = { $count ->
    [one] Un code imprimé n’indique
   *[other] { $count } codes imprimés n’indiquent
 } que des relais que vous avez quittés : les téléphones ne peuvent plus s’en servir.
    .try = allod code list, puis imprimez-en un nouveau
doctor-certificate-refused = La passerelle a refusé son nouveau certificat, et utilise encore l’ancien.
    .try = lisez la raison dans le journal d’Allod, corrigez les fichiers, puis rechargez Allod
doctor-certificate-ending = Le certificat de la passerelle a expiré, ou expire dans moins de { $days } jours.
    .try = renouvelez-le, puis rechargez Allod
review-waits = La restauration attend votre vérification. D’ici là, des clés, des codes de comptoir, les factures ou des confirmations de suppression sont suspendus.
    .try = allod admin review
review-old-codes = Le relais { $relay } n’a pas encore désactivé vos anciennes affiches. En attendant, un client peut en utiliser une, et son prêt ne vous parvient jamais. Allod continue d’essayer.
    .try = allod relay list ; si le relais répond, demandez à son responsable de le mettre à jour, et retirez vos anciennes affiches
