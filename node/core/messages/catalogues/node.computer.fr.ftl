## Erreurs.

cli-phrase-unseen = Vos 24 mots n’ont pas pu s’afficher : la sortie est pleine ou fermée. L’installation dans { $home } n’est pas terminée.
    .try = allod init, dans un terminal
cli-no-own-name = Allod a besoin de votre nom, et ne peut pas le demander sans terminal.
    .try = allod init --name NOM
cli-no-autostart = Ce système ne lance pas Allod pour vous : { $why }.
    .try = allod start
cli-service-silent = Allod a été démarré et ne répond pas.
    .try = journalctl --user -u { $unit }
cli-service-still-runs = Allod ne démarrera plus automatiquement, mais il est toujours en marche.
    .try = allod stop
start-already-elsewhere = Allod est déjà en marche, et ses adresses ne peuvent pas être changées.
    .try = { $stop }, puis de nouveau cette commande
cli-doctor-found = { $count } { $count ->
    [one] vérification demande
   *[other] vérifications demandent
 } votre attention.
    .try = les conseils donnés ci-dessus

## Affichage.

init-done = C’est prêt, { $name }. Vos données sont dans { $home }.
init-phrase = Ces 24 mots ouvrent vos données si vous oubliez la phrase de passe. Écrivez-les sur papier : ils ne seront plus montrés.
init-phrase-alone = Il vous faudra ces 24 mots pour ouvrir une sauvegarde de vos données. Écrivez-les sur papier : ils ne seront plus montrés.
init-backup = Ces mots seuls ne restaurent rien : si cet ordinateur est perdu, il vous faudra aussi une sauvegarde. Une fois Allod démarré, choisissez un dossier sur un autre disque : allod backup schedule DOSSIER
init-next = Et maintenant :
    {"  "}allod start      démarre Allod en arrière-plan.
    {"  "}allod data me    note votre nom, votre adresse et votre téléphone, que vous pourrez prêter.
    {"  "}allod pair       vous relie à une entreprise.
init-next-company = Et maintenant :
    {"  "}allod start     démarre Allod en arrière-plan.
    {"  "}allod pair      vous relie à un client.
init-ask-name = { $kind ->
    [company] Comment s’appelle votre entreprise ? Vos clients verront ce nom :
   *[person] Comment vous appelez-vous ? Les entreprises auxquelles vous vous reliez verront ce nom :
 }{" "}
init-ask-name-again = Saisissez un nom.
run-ready = prêt
run-announced = Les autres sont invités à appeler :
run-locked = Allod est verrouillé. Personne ne peut vous joindre tant que vous ne le déverrouillez pas : allod unlock
run-stands-by = Cet Allod est en réserve. Il prend le relais quand celui qui sert sa partition s’arrête ou tombe en panne.
run-awaits-writer = Cette partition n’a pas été rendue. Allod attend jusqu’à dix secondes, au cas où un autre Allod la servirait encore.
run-stays = Laissez cette fenêtre ouverte : Allod tourne tant qu’elle l’est. Pour le démarrer avec votre ordinateur : allod service install
start-done = Allod tourne en arrière-plan. Pour l’arrêter : { $stop }
start-already = Allod est déjà en marche. Pour l’arrêter : { $stop }
service-installed = Allod démarre à l’ouverture de votre session.
service-needs-desktop = systemd n’est pas disponible pour votre compte : Allod ne démarre qu’à l’ouverture d’une session de bureau.
service-absent = Allod ne démarre pas automatiquement.
service-runs = Il est en marche.
service-rests = Il est arrêté.
stop-done = Allod s’est arrêté.
unlock-done = Allod est déverrouillé.
status-up = { $name } : Allod est en marche depuis { $up } (version { $version }).
status-sealed = Allod est verrouillé. Pour le déverrouiller : allod unlock
status-shard = { $role ->
    [standby] Il est en réserve pour la partition { $shard }, et prend le relais quand l’Allod qui la sert s’arrête ou tombe en panne.
   *[writer] Il sert la partition { $shard }, conservée dans PostgreSQL.
 }
status-database-awaited = { $role ->
    [standby] Il est en réserve pour la partition { $shard }, et attend la base de données (dernière réponse : { $since }).
   *[writer] Il attend la base de données (dernière réponse : { $since }). D’ici son retour, il ne sert personne dans la partition { $shard }.
 }
status-disk-short = Le disque est presque plein : les autres ne peuvent presque plus rien vous envoyer. Voir : allod doctor
status-disk-full = Le disque est plein : Allod n’enregistre plus rien de nouveau. Voir : allod doctor
status-problem = Dernier problème : { $problem }
status-records = Fiches
status-announced = Annoncées
status-reach = Accès extérieur
status-reach-direct = à une adresse publique
status-reach-relay = par un relais
status-reach-none = personne ne peut vous joindre
status-records-value = { $records } avec { $fields } { $fields ->
    [one] information
   *[other] informations
 }
status-grants = Prêts
status-grants-value = { $given } de votre part, { $held } pour vous
status-peers = Relations
status-peers-value = { $paired }, dont { $online } en ligne
status-due-value = { $due } { $due ->
    [one] valeur
   *[other] valeurs
 } à envoyer
status-store-shards = Toutes partitions
status-store = Sur le disque
status-store-value = { $kib } Kio
status-index = Index de recherche
status-memory = Mémoire
doctor-home-ok = personne d’autre n’y a accès
check-proxy = proxy
doctor-proxy-ok = Allod n’accède à Internet que par { $via }
doctor-proxy-failed = { $cause ->
    [bad_proxy] L’adresse de votre proxy SOCKS n’est pas valable.
    [proxy_login] Votre proxy { $via } demande un identifiant et un mot de passe, qu’Allod n’enregistre pas.
   *[other] Votre proxy { $via } ne répond pas.
 } Allod ne le contourne pas : rien ne part sur Internet, pas même ce que vous reprenez.
    .try = { $cause ->
        [proxy_login] mettez IDENTIFIANT:MOTDEPASSE@ devant le nom du proxy dans ALL_PROXY, puis lancez allod doctor pour le transmettre
       *[other] démarrez le proxy, ou corrigez ALL_PROXY et lancez allod doctor pour le transmettre ; { connect-drop-socks }
    }
doctor-proxy-unsaved = Allod n’a pas pu enregistrer votre choix de proxy, et l’oubliera à son arrêt : { $detail }
    .try = faites de la place sur le disque, puis relancez allod doctor
doctor-home-synced = { $program } semble copier { $path }, où se trouvent vos données. Cela peut les abîmer, et si une deuxième copie démarre, tout partage s’arrête.
    .try = allod stop, puis sortez le dossier d’Allod de là, et indiquez son nouvel emplacement avec --home ; seules les sauvegardes ont leur place dans un dossier synchronisé
doctor-home-open = D’autres utilisateurs de cet ordinateur ont accès à { $path } ({ SYSTEM() ->
    [windows] { $mode }
   *[unix] mode { $mode }
 }).
    .try = { HIDE($bare-path) }
doctor-home-odd = Le dossier d’Allod a un problème : { $detail }
    .try = allod --home avec le bon dossier
doctor-home-closed = Allod ne peut pas écrire dans son dossier : { $detail }.
    .try = libérer de la place ; s’il en reste, vérifier le disque{ SYSTEM() ->
    [linux] {" "}(sudo dmesg)
   *[other] {""}
 }
doctor-not-running = Allod est arrêté : la base, l’historique et le réseau n’ont pas été vérifiés.
    .try = allod start
doctor-vault-ok = protégées par une phrase de passe
doctor-vault-unprotected = pas de phrase de passe : l’accès au dossier d’Allod suffit pour lire vos données
    .try = allod passphrase
doctor-vault-bad = Le fichier de vos clés est abîmé ({ $detail }).
    .try = allod backup restore FICHIER avec un autre --home ; à défaut, repartir d’une ancienne copie de ce dossier et vous relier de nouveau
doctor-vault-unread = Le fichier de vos clés n’a pas pu être vérifié ({ $detail }). Il est peut-être intact.
    .try = allod start, qui dit pourquoi
doctor-store-ok = { $engine }, { $bytes } octets
doctor-store-damaged = La base est abîmée : { $detail }
    .try = allod backup restore FICHIER avec un autre --home ; à défaut, repartir d’une ancienne copie de ce dossier et vous relier de nouveau
doctor-store-unreadable = La base est illisible : { $detail }
    .try = allod stop, puis allod start
doctor-disk-ok = { $free } Mio libres
doctor-disk-short = Il ne reste que { $free } Mio sur le disque. Les autres ne peuvent presque plus rien vous envoyer tant qu’il n’y a pas { $kept } Mio de libres.
    .try = libérer de la place ; vous pouvez toujours modifier et reprendre vos informations
doctor-disk-full = Le disque est plein : Allod n’enregistre plus rien de nouveau. Il garde { $reserve } Kio en réserve pour reprendre vos informations.
    .try = libérer de la place ; d’ici là vous pouvez lire vos informations, et les reprendre tant que dure la réserve
doctor-disk-used-up = Le disque est plein, et la réserve d’Allod est épuisée ou absente. Démarrer Allod et reprendre vos informations peut échouer.
    .try = libérer de la place ; 10 Mio suffisent pour reprendre vos informations
doctor-disk-no-reserve = Il reste { $free } Mio, mais Allod n’en garde pas en réserve. Sur un disque plein, vous ne pourriez rien reprendre.
    .try = allod start, qui crée la réserve ; si Allod est en marche, son disque ne sait pas réserver de place : gardez-en de libre
doctor-disk-unknown = espace libre inconnu
doctor-logs-locked = pas de vérification tant qu’Allod est verrouillé
    .try = allod unlock
doctor-logs-failed = vérification impossible ({ $detail })
    .try = allod log --verify
doctor-clock-ok = semble à l’heure
doctor-clock-early = L’horloge indique une date antérieure à ce programme.
    .try = mettre l’horloge à l’heure
doctor-clock-back = L’horloge a { $seconds } secondes de retard sur le fichier le plus récent d’Allod.
    .try = mettre l’horloge à l’heure
doctor-listen-public = Allod écoute à une adresse publique. Il n’a pas vérifié qu’un pare-feu laisse entrer les autres.
doctor-listen-relay = On vous joint par un relais quand on ne le peut pas directement. Aucun port n’est à ouvrir.
doctor-listen-named = Depuis un autre réseau, seules les relations dont l’invitation indiquait un relais peuvent vous joindre, par ce relais. Pour savoir lesquelles : allod relay list
doctor-relay-needed = { $peer } n’a pas d’adresse publique. Si vous êtes sur des réseaux différents et que vous n’en avez pas non plus, il vous faut un relais en commun.
    .try = des deux côtés : allod relay add URL ; puis demandez une invitation, pour : allod peer accept --moved { $peer }
doctor-relay-theirs = { $peer } est joignable par le relais { $relay }, que vous n’utilisez pas. Sauf liaison directe, rien ne lui parvient de vous, pas même ce que vous reprenez.
    .try = allod relay follow { $peer }
relays-lost-none = À la connaissance d’Allod, aucun message de client n’est perdu.
doctor-listen-nearby = Seuls les ordinateurs de votre réseau peuvent vous joindre, mais vous pouvez joindre les autres. Entre deux domiciles, il faut un relais.
doctor-listen-private = Seuls les ordinateurs de votre réseau peuvent vous joindre, car toutes vos adresses sont privées. Hors de ce réseau, vos clients ne peuvent ni se relier à vous, ni vous faire savoir qu’ils reprennent une information.
    .try = allod relay add URL ; ou allod admin reach router ; ou rediriger vous-même le port { $port } vers cet ordinateur, puis : allod admin reach address VOTRE-NOM
doctor-announce-public = Les autres sont invités à appeler { $addresses }. Allod n’a pas vérifié que cela mène à cet ordinateur.
doctor-announce-local = Les autres reçoivent une adresse extérieure, mais Allod n’écoute que pour cet ordinateur. Leurs appels n’arrivent que si un programme d’ici les transmet.
    .try = ajouter --listen /ip4/0.0.0.0/tcp/{ $port } à allod start
doctor-moved = { $count ->
    [one] { $count } client ne connaît qu’une de vos anciennes adresses
   *[other] { $count } clients ne connaissent qu’une de vos anciennes adresses
 }, par exemple { $address }. Si elle ne mène plus ici, il est impossible de vous y appeler pour reprendre une information.
    .try = écouter aussi à l’ancienne adresse (si elle est redirigée ici, la mettre dans --announce), et annoncer un nom pour le prochain déménagement ; ou mettre vos adresses dans le fichier de votre domaine prouvé, que donne allod admin domain ; ou envoyer une nouvelle invitation, que le client accepte avec allod peer accept --moved NOM
doctor-listen-local = Personne ne peut vous joindre depuis un autre ordinateur.
    .try = allod start --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-listen-here = Personne ne peut vous joindre depuis un autre ordinateur, mais vous pouvez joindre les autres. Pour qu’on puisse vous joindre : allod peer invite
doctor-listen-none = Personne ne peut vous joindre, pas même depuis cet ordinateur.
    .try = allod start --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-peers-ok = { $peers }, dont { $online } en ligne
doctor-peers-refused = Un ordinateur a répondu à l’adresse connue pour { $peers } sans vous reconnaître. Ce n’est peut-être pas le sien, son Allod est peut-être verrouillé, la relation a pu prendre fin, ou vos données ont été restaurées ailleurs.
    .try = l’autre ordinateur, s’il y en a un ; sinon, leur poser la question
doctor-peers-waiting = Impossible de joindre { $peers }
    .try = allod peer show NOM
doctor-peers-undelivered-relay = { doctor-peers-undelivered } { delivery-failing-relays }
    .try = { doctor-peers-undelivered.try }
doctor-peers-undelivered-login = { doctor-peers-undelivered } Le proxy du relais { $relay } a de nouveau besoin de son mot de passe.
    .try = allod relay login { $relay }
doctor-peers-older = Vos données sont plus anciennes que la version vue par { $peers }. Plus rien n’est partagé entre vous.
    .try = la version plus récente de vos données, si vous l’avez ; sinon allod peer forget NOM, et demander à l’autre partie d’en faire autant ; puis vous relier de nouveau
doctor-peers-frozen = Votre historique diffère de celui conservé par { $peers }.
    .try = allod peer forget NOM, et demander à l’autre partie d’en faire autant ; puis vous relier de nouveau
doctor-peers-restored = Vos données ont été restaurées : le partage avec { $peers } est en pause.
    .try = allod peer resume { $peer }
doctor-peers-suspended = Désormais, * ne donne à chaque client que ses propres fiches. Vos prêts avec * à { $peers } sont en pause jusqu’à votre vérification.
    .try = allod peer resume NOM
doctor-peers-locked = pas de vérification tant qu’Allod est verrouillé
    .try = allod unlock
doctor-memory-ok = les clés restent hors du fichier d’échange
doctor-memory-swappable = le système peut écrire des clés dans le fichier d’échange{ SYSTEM() ->
    [linux] {" "}(ulimit -l unlimited, avant allod start, les garde en mémoire)
   *[other] {""}
 }
doctor-defences-ok = la page sait quel utilisateur l’appelle, et les fichiers sont lus dans un processus coupé de tout le reste
doctor-gap-reads = Si un fichier malveillant prend le contrôle du processus qui le lit, ce système le laisse lire vos autres fichiers.
doctor-gap-writes = Si un fichier malveillant prend le contrôle du processus qui le lit, ce système le laisse modifier vos autres fichiers.
doctor-gap-connects = Si un fichier malveillant prend le contrôle du processus qui le lit, ce système le laisse utiliser le réseau.
doctor-gap-starts = Si un fichier malveillant prend le contrôle du processus qui le lit, ce système le laisse lancer des programmes.
doctor-gap-grows = Ce système ne limite pas la mémoire du processus qui lit les fichiers. Allod surveille ce processus, et l’arrête s’il en prend trop.
doctor-gap-memory = Ce système laisse un programme que vous lancez atteindre vos clés tant qu’Allod est déverrouillé.

## Aide.

help-init = Préparer Allod et afficher vos 24 mots
help-init-name = Votre nom, tel que les autres le verront
help-init-kind = person (une personne) ou company (une entreprise) [par défaut : person]
help-init-no-passphrase = Se passer de phrase de passe : l’accès au dossier suffira pour lire vos données
help-init-more = Allod demande une phrase de passe. Sans terminal, indiquez --passphrase-file ou --no-passphrase (sinon, code 6). Vos 24 mots ne s’affichent qu’une fois.
help-start = Démarrer Allod en arrière-plan, et rendre la main quand il est prêt
help-start-listen = Écouter à cette multiaddr ; peut être répété [par défaut : selon config.toml]
help-start-announce = Dire aux autres d’appeler plutôt cette multiaddr, comme /dns/NOM/tcp/PORT ; peut être répété [par défaut : selon config.toml]
help-start-locked = Démarrer verrouillé, et attendre allod unlock
help-start-more = Allod demande votre phrase de passe si vous en avez une. Sans terminal, indiquez --passphrase-file ou --locked (sinon, code 6). Son journal est log/node.log, dans le dossier de vos données.
help-run = Lancer Allod dans cette fenêtre, jusqu’à Ctrl-C
help-run-listen = Écouter à cette multiaddr ; peut être répété [par défaut : selon config.toml]
help-run-announce = Dire aux autres d’appeler plutôt cette multiaddr, comme /dns/NOM/tcp/PORT ; peut être répété [par défaut : selon config.toml]
help-run-first-visit = Commencer par la page d’accueil si Allod n’est pas encore prêt
help-run-check = Vérifier seulement que cette version comprend les options et vos données
help-run-standby = Avec un stockage dans PostgreSQL : attendre, et prendre le relais quand l’Allod qui sert cette partition s’arrête ou tombe en panne
help-run-locked = Démarrer verrouillé, et attendre allod unlock
help-service = Installer, vérifier ou retirer le service qui démarre Allod avec votre session
help-service-install = Démarrer Allod maintenant et à chaque ouverture de session
help-service-install-passphrase-file = Lire la phrase de passe dans ce fichier [par défaut : démarrer verrouillé]
help-service-remove = Arrêter Allod et désactiver son démarrage automatique
help-service-status = Indiquer si Allod démarre automatiquement et s’il est en marche
help-service-more = Sur un serveur, où personne n’ouvre de session : loginctl enable-linger
help-status = Indiquer si Allod est en marche, qui est en ligne et ce que vous gardez
help-stop = Arrêter Allod
help-lock = Verrouiller Allod et retirer vos clés de la mémoire
help-unlock = Déverrouiller Allod
help-unlock-from-phrase = Utiliser vos 24 mots, au clavier ou sur l’entrée standard
help-doctor = Chercher les problèmes et dire comment les régler
help-doctor-strict = Sortir avec le code 1 si quelque chose demande attention
help-doctor-more = Le code de sortie est 7 si vos données sont abîmées, ou si l’historique d’une relation diffère du vôtre.
