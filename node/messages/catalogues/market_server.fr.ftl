## Errors.

market-server-bad-round = Un tour dure d’une seconde à une heure.
    .try = ajoutez --round 10m
market-server-bad-country = « { $name } » n’est pas un code de pays.
    .try = écrivez ses deux lettres, comme dans --country FR,BE
market-server-bad-category = « { $name } » n’est pas une catégorie.
    .try = choisissez energy, phone, insurance, bank, home, moving, vehicles, travel, shopping ou other
market-server-bad-gossip = « { $name } » n’est pas une adresse où écouter les autres marchés.
    .try = ajoutez --gossip /ip4/0.0.0.0/tcp/4100
market-server-bad-ban = « { $name } » n’est ni un domaine, ni une demande de devis, ni l’adresse d’un marché.
    .try = écrivez par exemple shop.example, i-4k7m2p9x ou https://market.example
market-server-bad-key = « { $name } » n’est pas la clé d’une entreprise.
    .try = demandez à l’entreprise la clé qu’affiche allod markets chez elle
market-server-needs-customers = Un quota demande un nombre de clients.
    .try = ajoutez --customers 100000
market-server-no-such-allowance = Cette clé n’a pas de quota ici.
    .try = allod market allow
market-server-running = Un marché tourne déjà dans { $home }.
    .try = arrêtez-le d’abord, ou donnez à celui-ci son propre dossier avec --home
market-server-other-home = { $home } est l’Allod d’une personne ou d’une entreprise. Un marché a besoin de son propre dossier.
    .try = indiquez un autre dossier avec --home
market-server-no-home = Aucun marché n’a tourné dans { $home }.
    .try = ajoutez le --home que vous avez donné à allod market serve
market-server-other-url = { $home } appartient au marché { $name }, et ses demandes de devis portent cette adresse.
    .try = donnez cette adresse à --url, ou ouvrez un nouveau marché dans un autre dossier avec --home
market-server-other-format = Le marché dans { $home } a été enregistré par une autre version d’Allod, et celle-ci ne peut pas le lire.
    .try = utilisez la version qui l’a enregistré, ou démarrez le marché dans un dossier vide
market-server-database = La base du marché, dans { $home }, est inutilisable : { $why }.
    .try = vérifiez le disque ; si le fichier est abîmé, déplacez le dossier et relancez, et chacun redéposera ce qui a été perdu
market-server-port-taken = Un autre programme écoute déjà sur { $name }.
    .try = arrêtez ce programme, ou choisissez un autre port
market-server-not-listening = Le marché ne peut pas écouter sur { $name } : { $why }.
    .try = prenez une adresse de cet ordinateur, et un port au-dessus de 1023
market-server-itself = C’est l’adresse de ce marché lui-même.
    .try = indiquez un autre marché
market-server-too-many-links = Un marché est relié à { $most } autres au plus.
    .try = allod market link
market-server-no-such-link = Vous n’avez pas désigné le marché { $name }.
    .try = allod market link
market-server-no-such-wish = Aucune demande de devis affichée ne commence par { $name }, ou bien il y en a plusieurs.
    .try = donnez l’identifiant entier de la demande de devis
market-server-no-such-ban = Aucune exclusion ne vise { $name } ici.
    .try = allod market ban

## Results.

market-server-ready = Le marché { $name } est ouvert. Il écoute sur { $address }.
market-server-banned = Ce marché exclut désormais { $name }. { $count ->
    [0] Il n’y avait rien à retirer.
    [one] Un message a été retiré.
   *[other] { $count } messages ont été retirés.
 }
market-server-lifted = L’exclusion visant { $name } est levée. Ce qui a été retiré reviendra une fois déposé ou transmis de nouveau.
market-server-allowed = Cette entreprise a maintenant un quota pour { $count ->
    [one] un client
   *[other] { $count } clients
 } sur ce marché.
market-server-allowance = { $name } : { $count ->
    [one] un client
   *[other] { $count } clients
 }
market-server-disallowed = Cette entreprise a maintenant les mêmes limites que tout le monde. Ses clients restent connectés.
market-server-no-allowances = Aucune entreprise n’a de quota ici.
market-server-no-bans = Rien n’est exclu ici.
market-server-restored = Les entreprises qui utilisent ce marché sauront qu’il a pu perdre des messages de leurs clients.
market-server-moved = Le marché considérera ce dossier comme complet, et ne signalera aucune perte à son démarrage.
market-server-no-links = Ce marché n’est relié à aucun autre.
market-server-link = { $state ->
    [linked] { $name } est relié. Les deux marchés partagent leurs tableaux.
    [one_sided] { $name } ne laisse pas entrer ce marché. Rien n’est partagé tant que son exploitant n’a pas désigné le vôtre.
    [idle] { $name } est désigné, mais rien n’est partagé tant que votre marché ne tourne pas avec --gossip.
   *[unreachable] { $name } ne répond pas, ou tourne sans --gossip. Votre marché continue d’essayer.
 }

## Help.

help-market-serve = Fait tourner un marché, avec votre certificat ou derrière votre propre proxy HTTPS
help-market-serve-url = L’adresse à laquelle on le joint, par exemple https://market.example
help-market-serve-listen = Où il écoute, par exemple [::]:443, ou 127.0.0.1:8400 pour un proxy
help-market-serve-tls-cert = Son certificat et sa chaîne, en PEM. Sans certificat, il lui faut un proxy pour HTTPS
help-market-serve-tls-key = La clé privée de ce certificat, en PEM
help-market-serve-round = Les nouvelles demandes de devis paraissent ensemble, à cet intervalle ; 10m par défaut, 1h au plus
help-market-serve-size = Il n’accepte plus rien de nouveau au-delà de ce nombre de Mio ; 16384 par défaut
help-market-serve-gossip = Où il écoute les marchés reliés, par exemple /ip4/0.0.0.0/tcp/4100
help-market-serve-metrics = Où il publie /metrics, sans clé, par exemple 127.0.0.1:9400
help-market-serve-country = Ne tenir que les tableaux de ces pays
help-market-serve-category = Ne tenir que les tableaux de ces catégories
help-market-allow = Relève les limites de votre marché pour une grande entreprise
help-market-allow-key = La clé qu’affiche allod markets chez l’entreprise ; sans elle, liste les quotas
help-market-allow-customers = Le nombre de ses clients qui peuvent passer par ce marché
help-market-allow-undo = Mettre fin à ce quota
help-market-ban = Exclut de votre marché un domaine, une demande de devis ou un autre marché
help-market-ban-what = Un domaine avec ses sous-domaines, l’identifiant d’une demande de devis, ou l’adresse https:// d’un marché ; sans rien, liste les exclusions
help-market-ban-undo = Lever cette exclusion
help-market-link = Partage les tableaux de votre marché avec un autre, dès que son exploitant désigne aussi le vôtre
help-market-link-url = L’adresse de l’autre marché ; sans elle, liste les liens
help-market-unlink = Cesse de partager les tableaux avec un autre marché
help-market-unlink-url = Une adresse que montre allod market link
help-market-restored = Après la restauration d’une ancienne copie de votre marché : signale que des messages ont pu se perdre
help-market-moved = Après le déplacement de votre marché arrêté, avant de le relancer : confirme que rien n’est perdu
market-server-bad-push-service = { $name } n’est pas l’adresse d’un service de notifications. Utilisez https, sans chemin.
    .try = la même commande avec --push-service https://push.example
help-market-serve-push-service = Ne notifier les téléphones que par ces services, par exemple https://*.push.example ; par défaut, ceux d’Apple, Google, Microsoft et Mozilla
help-market-serve-no-push = N’envoyer aucune notification aux téléphones
