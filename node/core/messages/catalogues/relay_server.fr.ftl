## Errors.

relay-server-bad-round = Un tour dure d’une seconde à une heure.
    .try = ajoutez --round 10m
relay-server-bad-country = « { $name } » n’est pas un code de pays.
    .try = écrivez ses deux lettres, comme dans --country FR,BE
relay-server-bad-category = « { $name } » n’est pas une catégorie.
    .try = choisissez energy, phone, insurance, bank, home, moving, vehicles, travel, shopping ou other
relay-server-bad-ban = « { $name } » n’est ni un domaine, ni une demande de devis.
    .try = écrivez par exemple shop.example ou i-4k7m2p9x
relay-server-bad-key = « { $name } » n’est pas la clé d’une entreprise.
    .try = demandez à l’entreprise la clé qu’affiche allod relay list chez elle
relay-server-needs-customers = Un quota demande un nombre de clients.
    .try = ajoutez --customers 100000
relay-server-no-such-allowance = Cette clé n’a pas de quota ici.
    .try = allod relay allow
relay-server-running = Un relais tourne déjà dans { $home }.
    .try = arrêtez-le d’abord, ou donnez à celui-ci son propre dossier avec --home
relay-server-other-home = { $home } est l’Allod d’une personne ou d’une entreprise. Un relais a besoin de son propre dossier.
    .try = indiquez un autre dossier avec --home
relay-server-no-home = Aucun relais n’a tourné dans { $home }.
    .try = ajoutez le --home que vous avez donné à allod relay serve
relay-server-other-url = { $home } appartient au relais { $name }, et l’adresse d’un relais ne peut pas changer.
    .try = donnez cette adresse à --url, ou ouvrez un nouveau relais dans un autre dossier avec --home
relay-server-other-format = Le relais dans { $home } a été enregistré par une autre version d’Allod, et celle-ci ne peut pas le lire.
    .try = utilisez la version qui l’a enregistré, ou démarrez le relais dans un dossier vide
relay-server-database = La base du relais, dans { $home }, est inutilisable : { $why }.
    .try = vérifiez le disque ; si le fichier est abîmé, déplacez le dossier et relancez, et chacun redéposera ce qui a été perdu
relay-server-port-taken = Un autre programme écoute déjà sur { $name }.
    .try = arrêtez ce programme, ou choisissez un autre port
relay-server-not-listening = Le relais ne peut pas écouter sur { $name } : { $why }.
    .try = prenez une adresse de cet ordinateur, et un port au-dessus de 1023
relay-server-no-such-quote-request = Aucune demande de devis affichée ne commence par { $name }, ou bien il y en a plusieurs.
    .try = donnez l’identifiant entier de la demande de devis
relay-server-no-such-ban = Aucune exclusion ne vise { $name } ici.
    .try = allod relay ban
relay-server-bad-url = « { $name } » ne peut pas être l’adresse d’un relais. Elle doit utiliser https, sans rien après le nom ou le port.
    .try = écrivez-la comme https://relay.example
relay-server-bad-acme = « { $name } » n’est pas l’adresse du répertoire ACME d’une autorité de certification.
    .try = omettez-la pour utiliser Let’s Encrypt, ou écrivez-la comme https://ca.example/directory
relay-install-bad-name = « { $name } » ne peut pas recevoir de certificat. Il faut un nom de domaine, sans port.
    .try = allod relay install relay.example
relay-install-no-service = Cette commande a besoin de systemd et du paquet Debian d’Allod.
    .try = installez d’abord le .deb, ou lancez le relais vous-même : allod relay serve --url https://relay.example --listen [::]:443 --acme
relay-install-not-root = Seul l’administrateur peut installer un service.
    .try = sudo allod relay install { $name }
relay-install-other = Cet ordinateur a déjà un relais sous un autre nom. Rien n’a été modifié.
    .try = utilisez le nom qui figure dans { $file }
relay-install-own-options = Ce relais n’obtient pas lui-même son certificat auprès d’une autorité. Rien n’a été modifié.
    .try = ajoutez --acme dans { $file }, puis relancez la même commande
relay-install-not-started = Le relais n’a pas démarré. Son message : { $why }
    .try = si un serveur web occupe le port 443, placez le relais derrière lui, comme l’explique « Use or run a relay » dans le manuel
relay-install-no-certificate = { $name } n’a pas obtenu de certificat : { $why }
    .try = vérifiez que { $name } mène à ce serveur et que le port 443 est ouvert, puis relancez la même commande
relay-install-too-slow = Le relais n’a pas obtenu de certificat en quatre minutes.
    .try = lisez journalctl -u allod-relay, puis relancez la même commande
relay-install-test-failed = Le relais tourne, mais cet ordinateur ne parvient pas à le joindre à l’adresse https://{ $name }.
    .try = depuis un autre ordinateur : curl https://{ $name }/v1/relay

## Results.

relay-install-ask = Un relais va démarrer à l’adresse https://{ $name }, maintenant et à chaque démarrage. Son certificat, émis par { $authority }, rend le nom public. Accepter les conditions de cette autorité et continuer ?
relay-install-waiting = Le relais a démarré et attend son certificat…
relay-install-done = Le relais fonctionne à l’adresse https://{ $name }. Tout le monde peut l’utiliser : allod relay add { $name }
relay-server-ready = Le relais { $name } est ouvert. Il écoute sur { $address }.
relay-server-awaits-certificate = Le relais { $name } écoute sur { $address }. Il ouvrira dès qu’il aura son certificat.
relay-server-banned = Ce relais exclut désormais { $name }. { $count ->
    [0] Il n’y avait rien à retirer.
    [one] Un message a été retiré.
   *[other] { $count } messages ont été retirés.
 }
relay-server-lifted = L’exclusion visant { $name } est levée. Ce qui a été retiré reviendra une fois déposé de nouveau.
relay-server-allowed = Cette entreprise a maintenant un quota pour { $count ->
    [one] un client
   *[other] { $count } clients
 } sur ce relais.
relay-server-allowance = { $name } : { $count ->
    [one] un client
   *[other] { $count } clients
 }
relay-server-disallowed = Cette entreprise a maintenant les mêmes limites que tout le monde. Ses clients restent connectés.
relay-server-no-allowances = Aucune entreprise n’a de quota ici.
relay-server-no-bans = Rien n’est exclu ici.
relay-server-restored = Les entreprises qui utilisent ce relais sauront qu’il a pu perdre des messages de leurs clients.
relay-server-moved = Le relais considérera ce dossier comme complet, et ne signalera aucune perte à son démarrage.

## Help.

help-relay-install = Installer un relais comme service sur ce serveur Debian, obtenir son certificat et le tester
help-relay-install-name = Le nom qui mène à ce serveur, par exemple relay.example
help-relay-install-acme = Le répertoire ACME d’une autre autorité ; sans URL, Let’s Encrypt
help-relay-serve = Faire tourner un relais, qui obtient son certificat, utilise le vôtre ou se place derrière votre proxy HTTPS
help-relay-serve-acme = Obtenir et renouveler un certificat de Let’s Encrypt ou de ce répertoire ACME, et accepter ses conditions
help-relay-serve-url = L’adresse à laquelle on le joint, par exemple https://relay.example
help-relay-serve-listen = Où il écoute, par exemple [::]:443, ou 127.0.0.1:8400 pour un proxy
help-relay-serve-tls-cert = Son certificat et sa chaîne, en PEM. Sans certificat, il lui faut un proxy pour HTTPS
help-relay-serve-tls-key = La clé privée de ce certificat, en PEM
help-relay-serve-round = Les nouvelles demandes de devis paraissent ensemble, à cet intervalle ; 10m par défaut, 1h au plus
help-relay-serve-size = Ne plus rien accepter de nouveau au-delà de ce nombre de Mio ; 16384 par défaut
help-relay-serve-metrics = Où il publie /metrics, sans clé, par exemple 127.0.0.1:9400
help-relay-serve-country = Ne tenir sur le marché que les tableaux de ces pays
help-relay-serve-category = Ne tenir sur le marché que les tableaux de ces catégories
help-relay-allow = Relever les limites de votre relais pour une grande entreprise
help-relay-allow-key = La clé qu’affiche allod relay list chez l’entreprise ; sans elle, lister les quotas
help-relay-allow-customers = Le nombre de ses clients qui peuvent passer par ce relais
help-relay-allow-undo = Mettre fin à ce quota
help-relay-ban = Exclure de votre relais un domaine ou une demande de devis
help-relay-ban-what = Un domaine avec ses sous-domaines, ou l’identifiant d’une demande de devis ; sans rien, lister les exclusions
help-relay-ban-undo = Lever cette exclusion
help-relay-restored = Signaler que des messages ont pu se perdre, après la restauration d’une ancienne copie de votre relais
help-relay-moved = Confirmer que rien n’est perdu, après avoir déplacé votre relais arrêté et avant de le relancer
relay-server-bad-push-service = { $name } n’est pas l’adresse d’un service de notifications. Utilisez https, sans chemin.
    .try = la même commande avec --push-service https://push.example
help-relay-serve-push-service = Ne notifier les téléphones que par ces services, par exemple https://*.push.example ; par défaut, ceux d’Apple, Google, Microsoft et Mozilla
help-relay-serve-no-push = N’envoyer aucune notification aux téléphones
