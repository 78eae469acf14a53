# Ce que dit le programme, en français. Un message par identifiant ; ce qu’on peut essayer est son attribut `.try`.
#
# Un fait nommé N vient avec `has-N`, qui vaut `yes` ou `no`. Dans `.try`, les noms et les chemins sont mis entre guillemets pour un shell
# quand il le faut. Les espaces insécables devant : ; ! ? et dans « » sont mises par le programme. Le catalogue anglais a les mêmes
# identifiants avec les mêmes faits : un test les compare.

## Refus du moteur.

ambiguous-id = Plusieurs identifiants commencent par « { $beginning } » : { $fits }.
    .try = taper un caractère de plus
unknown-purpose = Allod ne connaît pas la finalité « { $word } ». Les plus proches : { $nearest }.
    .try = --purpose avec l’une d’elles
text-too-long = { $what ->
    [reason] La raison dépasse la longueur permise
    [benefit] L’avantage dépasse la longueur permise
    [name] Le nom dépasse la longueur permise
   *[other] Le texte dépasse la longueur permise
 } : { $most } octets au plus.
    .try = moins de mots
no-such-case = Rien ici ne porte l’identifiant { $id }.
    .try = allod { $verb }
case-is-over = { $id } a déjà pris fin.
    .try = allod { $verb }
other-sides-step = Seule l’autre partie peut faire cela avec { $id }.
    .try = allod { $verb }
too-many-cases = Vous en avez déjà { $most } en cours avec { $peer } : c’est le maximum.
    .try = allod { $verb }
too-much-to-say = C’est trop pour un seul envoi. Rien n’a été fait.
    .try = moins à la fois
disk-full = Le disque est plein. Ce changement n’a pas été enregistré.
    .try = libérer de la place, puis recommencer
store-failed = Allod n’a pas pu écrire dans sa base de données et s’arrête. Ce changement n’a pas été enregistré.
    .try = allod doctor
damaged = La base de données est endommagée.
    .try = allod backup restore FICHIER avec un autre --home ; à défaut, repartir d’une ancienne copie de ce dossier et vous relier de nouveau
locked = Allod est verrouillé.
    .try = allod unlock
busy = Allod est trop occupé pour le moment.
    .try = de nouveau dans un instant

## Refus du programme autour du moteur.

node-no-home = Allod n’a pas encore de données dans { $home }.
    .try = allod init
node-home-exists = Allod a déjà des données dans { $home }.
    .try = la même commande avec un autre --home ; pour changer de nom, y modifier config.toml puis relancer Allod
node-home-not-empty = { $home } contient déjà d’autres fichiers.
    .try = la même commande avec un autre --home
node-home-half-made = L’installation dans { $home } a été interrompue.
    .try = relancer ce qui a été interrompu : allod init, allod backup restore FICHIER ou allod admin store join
node-home-open-to-others = D’autres utilisateurs de cet ordinateur ont accès à { $path } ({ SYSTEM() ->
    [windows] { $mode }
   *[unix] mode { $mode }
 }).
    .try = { HIDE($bare-path) }
node-home-of-another = { $home } appartient à un autre utilisateur ({ $owner }). Allod y créerait des fichiers que son propriétaire ne pourrait pas utiliser.
    .try = la même commande, lancée par cet utilisateur{ SYSTEM() ->
    [windows] {""}
   *[unix] , sans sudo
 }
node-caller-unknown = Ce système ne dit pas à Allod quel utilisateur se connecte à sa page : elle reste donc fermée.
    .try = { SYSTEM() ->
    [linux] monter /proc, ou utiliser les commandes, qui se passent de la page : allod --help
   *[other] utiliser les commandes, qui se passent de la page : allod --help
 }
node-home-newer = Ces données viennent d’une version plus récente d’Allod (format { $version }). Elles n’ont pas été modifiées.
    .try = une version plus récente d’Allod
node-home-older = Ces données viennent d’une ancienne version d’Allod, et celle-ci ne peut pas les lire. Elles n’ont pas été modifiées.
    .try = lancez allod export avec la version qui les a enregistrées, puis importez ce fichier dans un nouveau dossier avec cette version
node-home-io = { $path } n’a pas pu être lu ou écrit : { $detail }.
    .try = allod doctor
node-home-moved = { $home } a été déplacé, remplacé ou retiré en cours d’utilisation. Allod s’est arrêté.
    .try = le remettre à sa place, puis allod start
node-too-few-files = Ce processus ne peut avoir que { $allowed } fichiers ouverts à la fois ; il en faut { $least } à Allod.
    .try = une limite plus haute (ulimit -n), puis recommencer
node-already-running = Allod est déjà en marche avec ces données (processus { $process }).
    .try = allod status, ou allod stop pour l’arrêter
node-bad-settings = { $path } est illisible : { $why }.
    .try = corriger le fichier ; allod --home AUTRE init en écrit un exemple
node-settings-gone = { $path } a disparu. Vos clés sont toujours là.
    .try = recopier ce fichier depuis un autre dossier d’Allod, en remettant l’ancien store.engine
node-socket-path-too-long = Le chemin { $path } est trop long pour un socket. Le maximum est de { $most } octets.
    .try = allod --home avec un chemin plus court
node-secrets-would-be-logged = SSLKEYLOGFILE est défini : les clés de toutes les connexions seraient écrites dans ce fichier.
    .try = env -u SSLKEYLOGFILE allod start
node-bad-listen = « { $address } » n’est pas une adresse d’écoute.
    .try = la forme /ip4/0.0.0.0/tcp/PORT ou /ip4/0.0.0.0/udp/PORT/quic-v1, avec votre port habituel ; un nom se met dans --announce
node-bad-announce = « { $address } » n’est pas une adresse à laquelle d’autres peuvent se connecter.
    .try = la forme /dns/NOM/tcp/PORT ou /ip4/ADRESSE/udp/PORT/quic-v1, avec le nom ou l’adresse et le port vus de l’extérieur
node-too-many-announced = Allod peut annoncer { $most } adresses au plus.
    .try = moins de --announce ; un seul nom peut désigner plusieurs adresses
node-own-port-taken = Un autre programme de cet ordinateur écoute déjà sur le port { $port }. Une entreprise garde son port, car c’est là que ses clients la joignent.
    .try = arrêter ce programme ; ss -tulpn sport = :{ $port } donne son nom
node-network-failed = Le réseau n’a pas pu démarrer : { $why }.
    .try = dans --listen ou config.toml, garder le port et mettre 0.0.0.0 comme adresse ; une adresse extérieure se met dans --announce
node-port-taken = Un autre programme de cet ordinateur écoute déjà sur le port { $port }.
    .try = allod start --listen { $listen }
node-no-vault = Le fichier de vos clés (vault) manque dans { $home }.
    .try = allod backup restore FICHIER avec un autre --home ; à défaut, repartir d’une ancienne copie de ce dossier et vous relier de nouveau
node-vault-damaged = Le fichier de vos clés est endommagé et n’a pas été ouvert.
    .try = allod backup restore FICHIER avec un autre --home ; à défaut, repartir d’une ancienne copie de ce dossier et vous relier de nouveau
node-vault-newer = Le fichier de vos clés a été écrit par une version plus récente d’Allod (format { $version }). Il n’a pas été modifié.
    .try = une version plus récente d’Allod
node-wrong-passphrase = Ce n’est pas la bonne phrase de passe.
    .try = de nouveau, ou allod passphrase --from-phrase avec vos 24 mots
node-wrong-phrase = Ces 24 mots n’ouvrent pas vos données.
    .try = les 24 mots notés à la création de ces données
node-bad-phrase = { $fault ->
    [word-count] Il faut 24 mots, et vous en avez donné { $number }.
    [unknown-word] Le mot { $number } est inconnu. Vérifiez son orthographe.
    [checksum] Un de ces 24 mots est faux, ou deux sont inversés.
   *[too-long] Ce texte est trop long pour être vos 24 mots.
 }
    .try = les 24 mots montrés par allod init, dans le même ordre
node-no-passphrase = Allod est verrouillé, et ne peut pas demander votre phrase de passe sans terminal.
    .try = allod start --passphrase-file FICHIER
node-passphrase-file = Le fichier de phrase de passe { $path } est illisible : { $detail }.
    .try = --passphrase-file avec un fichier en UTF-8 que vous pouvez lire
node-too-little-memory = Il n’y a pas assez de mémoire pour vérifier votre phrase de passe. Il faut { $kib } Kio.
    .try = arrêter un autre programme, puis recommencer
node-bad-name = Le nom est vide.
    .try = --name avec votre nom, ou celui de votre entreprise
node-bad-passphrase = { $fault ->
    [empty] La phrase de passe est vide.
    [long] La phrase de passe est trop longue : { $most } octets au plus.
   *[lines] Une phrase de passe tient sur une seule ligne.
 }
    .try = une phrase dont vous vous souviendrez
node-weak-passphrase = Cette phrase de passe est trop facile à deviner. Il faut au moins dix caractères, de préférence plusieurs mots, et pas un mot de passe courant.
    .try = une phrase à vous, ou ces mots tirés au hasard : { $suggestion }
node-no-passphrase-set = Vous n’avez pas de phrase de passe.
    .try = allod passphrase
node-clock-before-1970 = L’horloge de cet ordinateur indique une date d’avant 1970 ; Allod ne peut pas fonctionner ainsi.
    .try = mettre l’horloge à l’heure, puis recommencer
node-other-store = { $path } indique « { $wanted } », mais ces données utilisent « { $found } ».
    .try = engine = "{ $found }" dans ce fichier
node-store-damaged = La base de données est endommagée et n’a pas été ouverte : { $detail }.
    .try = allod backup restore FICHIER avec un autre --home ; à défaut, repartir d’une ancienne copie de ce dossier et vous relier de nouveau
node-store-io = La base de données n’a pas pu être lue ou écrite : { $detail }.
    .try = allod doctor
node-outcome-unknown = { $cause ->
    [full] Le disque est plein, et Allod s’arrête.
    [shard] Allod ne sert plus sa partition, et s’arrête.
   *[other] Allod n’a pas pu écrire sur le disque et s’arrête.
    } Il ne sait pas si ce changement a été enregistré.
    .try = { $cause ->
        [shard] sur la machine qui sert désormais la partition, regarder si le changement est là (allod loans, allod log)
       *[other] allod doctor ; puis relancer Allod, et regarder si le changement est là (allod loans, allod log)
     }
node-no-room-to-start = Allod ne peut pas démarrer, car le disque est plein.
    .try = arrêter tout programme qui remplit le disque, libérer de la place, puis allod start
node-stopped-full = Allod s’est arrêté, car le disque est plein.
    .try = arrêter tout programme qui remplit le disque, libérer de la place, puis allod start
node-import-cut-short = Le disque s’est rempli pendant l’import, qui est peut-être incomplet.
    .try = libérer de la place, puis refaire le même import ; rien n’est importé deux fois
node-stopping = Allod est en train de s’arrêter.
    .try = allod start
node-standby = Cet Allod est en réserve pour la partition { $shard }, et ne répond qu’après avoir pris le relais.
    .try = la même commande sur la machine qui sert la partition ; pour voir ce que fait celle-ci : allod status
node-standby-without-shard = Seul un dossier dont le stockage est dans PostgreSQL peut être mis en réserve.
    .try = allod run ; ou créer un dossier de réserve : allod admin store join --url-file FICHIER --secret-file FICHIER --shard 0
node-shard-written = Un autre Allod sert la partition { $shard } en ce moment.
    .try = pour prendre le relais quand il s’arrête ou tombe en panne : allod run --standby
node-database-awaited = La base de données n’a rien confirmé depuis { $seconds } secondes. En attendant, Allod ne répond à personne, car un autre Allod a pu prendre le relais.
    .try = recommencer dans quelques secondes ; si cela dure, vérifier la base et sa réplique
node-shard-left = Cet Allod ne sert plus la partition { $shard }, et s’arrête.
    .try = la même commande sur la machine qui sert désormais la partition
node-engine-fault = Allod s’est arrêté à cause d’un problème interne : { $detail }.
    .try = allod doctor
node-no-route = L’interface de commande n’a rien à { $path }.
    .try = /v1/openapi.json
node-no-method = { $path } existe, mais pas avec cette méthode.
    .try = /v1/openapi.json
node-bad-body = Le corps n’est pas le JSON attendu ici : { $why }.
    .try = /v1/openapi.json
node-bad-parameter = Le paramètre « { $name } » { $why }.
    .try = /v1/openapi.json
node-body-too-large = La requête dépasse { $most } octets.
    .try = plusieurs requêtes plus petites
node-too-slow = La requête n’est pas arrivée en { $seconds } { $seconds ->
    [one] seconde
   *[other] secondes
 }.
    .try = de nouveau
node-too-many-watchers = { $most } programmes suivent déjà les événements d’Allod. C’est le maximum.
    .try = en arrêter un
node-other-user = Seul l’utilisateur qui a lancé Allod peut s’en servir.
    .try = la même commande sous cet utilisateur
node-bad-time = « { $text } » n’est pas une date.
    .try = RFC 3339, par exemple 2026-12-31T18:00:00Z
node-internal = Allod a rencontré un problème interne : { $what }.
    .try = allod doctor

## Refus de la ligne de commande elle-même.

cli-not-running = Allod n’est pas en marche pour { $home }.
    .try = allod start
cli-no-node-here = Allod n’a pas encore de données dans { $home }.
    .try = allod init
cli-not-yours = Les données dans { $home } appartiennent à un autre utilisateur.
    .try = la même commande sous cet utilisateur
cli-socket-failed = Le socket de commande dans { $home } est inutilisable : { $why }.
    .try = allod doctor
cli-node-silent = Allod ({ $home }) n’a pas répondu en { $seconds } { $seconds ->
    [one] seconde
   *[other] secondes
 }.
    .try = patienter s’il fait un long travail ; sinon allod stop, qui arrête aussi un Allod figé, puis allod start
cli-node-broke-off = La connexion à Allod ({ $home }) a été coupée : { $why }.
    .try = allod doctor
cli-node-stopped = Allod s’est arrêté.
    .try = allod start
cli-fault = Cette commande a rencontré un problème interne : { $why }.
    .try = de nouveau, et signaler le problème s’il revient
cli-output-failed = Le résultat n’a pas pu être écrit : { $why }. La commande a peut-être abouti malgré tout.
    .try = libérer de la place, puis allod log
cli-question-unseen = Allod ne vous a pas posé sa question : la sortie est fermée, et vous ne pouviez pas voir de quoi il s’agit.
    .try = la même commande, avec sa sortie à l’écran
cli-no-home-directory = Allod ne trouve pas votre dossier personnel.
    .try = allod --home DOSSIER
cli-no-such-file = Il n’y a pas de fichier { $path }.
    .try = un autre chemin
cli-no-such-directory = Il n’y a pas de dossier { $path } ; rien n’a été écrit.
    .try = mkdir { $path }, ou un autre chemin
cli-file-exists = { $path } existe déjà et n’a pas été remplacé.
    .try = un autre nom
cli-file-is-ours = Allod garde vos données dans { $path }. Ce fichier n’a pas été remplacé.
    .try = un fichier dans un autre dossier
cli-no-space = Le disque est plein ; { $path } n’a pas été écrit.
    .try = libérer de la place, puis recommencer
letter-font-lacks = Le PDF ne peut pas afficher { $letters } et met un code entre crochets à la place. L’e-mail et le texte brut sont exacts.
cli-file-failed = { $path } n’a pas pu être lu ou écrit : { $why }.
    .try = un autre chemin
cli-needs-yes = Cette commande a besoin de votre accord, et ne peut pas le demander sans terminal.
    .try = la même commande avec --yes
cli-not-confirmed = Rien n’a été fait.
    .try = de nouveau, si vous changez d’avis
cli-no-terminal = Allod est verrouillé, et ne peut pas demander votre phrase de passe sans terminal.
    .try = la même commande avec --passphrase-file FICHIER
cli-no-new-passphrase = Il faut une nouvelle phrase de passe, et il n’y a pas de terminal pour la demander.
    .try = la même commande avec { $option } FICHIER, ou avec --no-passphrase
cli-passphrases-differ = Les deux phrases de passe ne sont pas identiques.
    .try = de nouveau
cli-bad-time = « { $text } » n’est pas une date pour { $option }.
    .try = 30d, 31/12/2030 ou 2030-12-31T18:00:00Z
cli-bad-duration = « { $text } » n’est pas une durée pour { $option }.
    .try = 10s, 10m, 24h, 30d ou 1y
cli-bad-cursor = « { $cursor } » n’est pas un repère de cette liste.
    .try = la même commande sans --after

## Ce que dit le système.

system-not-there = il n’existe pas
system-not-allowed = vous n’avez pas le droit de l’ouvrir
system-is-folder = c’est un dossier
system-no-folder = une partie de son chemin n’est pas un dossier
system-read-only = rien ne peut être écrit sur ce disque
system-full = le disque est plein
system-port-taken = un autre programme occupe ce port
system-no-address = cet ordinateur n’a pas cette adresse
system-hung-up = la connexion a été fermée
system-cut-short = il est incomplet

## Mauvais usage.

cli-no-verb = Il manque une commande.
    .try = { $help }
cli-unknown-verb = Il n’y a pas de commande « { $verb } ».
    .try = { $help }
cli-unknown-verb-near = Il n’y a pas de commande « { $verb } ». Vouliez-vous dire { $nearest } ?
    .try = { $help }
cli-unknown-option = « { $option } » n’est pas attendu ici.
    .try = { $help }
cli-unknown-option-near = « { $option } » n’est pas attendu ici. Vouliez-vous dire { $nearest } ?
    .try = { $help }
cli-missing = { $command } attend { $what ->
    [path] un chemin
    [peer] un nom
    [path-peer] un chemin ou un nom
    [grant-peer] un nom, ou l’identifiant d’un prêt
    [selector] un chemin
    [ask] l’identifiant d’une demande d’informations
    [grant] l’identifiant d’un prêt
    [purpose] une finalité
    [file] un fichier
    [old] un nom
    [new] un nouveau nom
   *[other] { $option }
 }.
    .try = { $example }
cli-option-needs-value = { $option } demande une valeur.
    .try = { $help }
cli-bad-option-value = « { $value } » n’est pas une valeur possible pour { $option }.
    .try = { $help }
cli-bad-option-word = « { $value } » n’est pas une valeur possible pour { $option }. Au choix : { $valid }.
    .try = { $help }
cli-option-twice = { $option } est donné deux fois.
    .try = { $help }
cli-options-conflict = { $option } et { $other } ne vont pas ensemble.
    .try = { $help }
cli-too-many-values = Il y a trop de valeurs pour { $option }.
    .try = { $help }
cli-not-utf8 = Un argument n’est pas en UTF-8.
    .try = { $help }
cli-wrong-usage = Cette commande ne s’utilise pas ainsi.
    .try = { $help }

## Cadres.

label-try = essayez :{" "}
label-colon = { "" } :{" "}
interrupted = Arrêté.
more-follow = Il y en a d’autres : --after { $cursor }
ask-yes-no = [o/N]
ask-again = Répondez par o ou n.
ask-value = Valeur pour { $path } :{" "}
ask-passphrase = Phrase de passe de vos données dans { $home } :{" "}
ask-new-passphrase = Nouvelle phrase de passe :{" "}
ask-passphrase-again = Retapez-la :{" "}
ask-phrase = Vos 24 mots :{" "}
passphrase-file-open = D’autres utilisateurs de cet ordinateur peuvent lire la phrase de passe : { HIDE($bare-path) }

## Nommer les informations.

own-thing = votre { $field }
things-and = { $things } et { $last }

## Qui est prévenu.

delivery-delivered = { delivery-word-delivered } à { $peers }.
delivery-word-queued = Pas encore envoyé
delivery-word-relayed = En attente au relais
delivery-word-delivered = Remis
delivery-word-confirmed = Confirmé
delivery-keep-open = { delivery-word-queued }. Laissez Allod ouvert.
delivery-kept = { delivery-word-relayed }. { $peers } { $count ->
    [one] ne l’a
   *[other] ne l’ont
 } pas encore reçu.
delivery-offline = { delivery-keep-open } L’envoi à { $peers } se fera dès que la liaison reprendra.
delivery-unanswered = { delivery-keep-open } { $peers } { $count ->
    [one] était en ligne à l’instant, mais aucune réponse n’est arrivée.
   *[other] étaient en ligne à l’instant, mais aucune réponse n’est arrivée.
 }
delivery-suspended = { $peer } ne le recevra pas : ce que vous lui prêtez est en pause depuis que vos données ont été restaurées.
    .try = allod peer resume { $peer }
delivery-older-copy = { $peer } ne le recevra pas : vos données sont plus anciennes que la dernière version vue de son côté, et plus rien n’est partagé.
    .try = allod peer forget { $peer }, et demander à l’autre partie d’en faire autant ; puis vous relier de nouveau
delivery-forked = { $peer } ne le recevra pas : vos historiques divergent, et plus rien n’est partagé.
    .try = allod peer forget { $peer }, et demander à l’autre partie d’en faire autant ; puis vous relier de nouveau
no-end = sans date de fin

## Colonnes.

column-about = Concerne
column-addresses = Adresses
column-agreement = Conditions
column-ask = Demande
column-at = Quand
column-benefit = Avantage
column-calls-itself = Se nomme
column-declined-because = Motif du refus
column-direction = Sens
column-ended = Terminé
column-expires = Valable jusqu’au
column-fields = Informations
column-from = Depuis
column-grant = Prêt
column-kind = Type
column-last-delivery = Dernier envoi
column-last-problem = Dernier problème
column-last-use = Dernière utilisation
column-lease = Peut lire sans nouvelles de vous jusqu’au
column-log-mine = Entrées envoyées
column-log-theirs = Entrées reçues
column-mode = Mode
column-path = Chemin
column-peer = Qui
column-amount = Montant
column-total = Total
column-left-to-pay = Reste à payer
column-former-price = Ancien prix
column-year-before = Un an plus tôt
column-change = Écart
column-purge = La copie
column-purpose = Finalité
column-queued = En attente
column-readable = Vous pouvez lire jusqu’au
column-reason = Raison
column-record = Fiche
column-seen = Dernier contact
column-selector = Au titre de
column-selectors = Informations
column-seq = Numéro
column-since = Depuis
column-source = Source
column-state = État
column-taken-back = Repris
column-type = Type
column-until = Jusqu’au
column-uses = Utilisations
column-detail = À votre sujet
column-value = Valeur
column-version = Version
column-way = Sens
column-what = Quoi

## Finalités.

purpose-RequestedServiceProvision = Fourniture du service demandé
purpose-DeliveryOfGoods = Livraison
purpose-PaymentManagement = Paiement
purpose-CustomerCare = Service client
purpose-CustomerOrderManagement = Suivi de la commande
purpose-CustomerClaimsManagement = Traitement des réclamations
purpose-IdentityVerification = Vérification d’identité
purpose-AgeVerification = Vérification de l’âge
purpose-FraudPreventionAndDetection = Prévention de la fraude
purpose-LegalCompliance = Respect de la loi
purpose-ServicePersonalisation = Personnalisation du service
purpose-PersonalisedBenefits = Avantages personnels
purpose-ProvideProductRecommendations = Recommandation de produits
purpose-ServiceUsageAnalytics = Mesure de l’usage du service
purpose-DirectMarketing = Prospection directe
purpose-TargetedAdvertising = Publicité ciblée
purpose-SellDataToThirdParties = Vente des données à d’autres
purpose-ResearchAndDevelopment = Recherche et développement
purpose-DataAltruism = Bien commun
purpose-VendorSelectionAssessment = Comparaison d’offres
purpose-RightsFulfilment = Exercice de vos droits

## Aide.

help-heading-usage = Utilisation :
help-heading-commands = Commandes
help-heading-options = Options
help-heading-arguments = Arguments
help-group-start = Démarrer et arrêter
help-group-data = Gérer vos données
help-group-connect = Traiter avec les entreprises
help-group-lend = Prêter et reprendre
help-group-safe = Sauvegarder et rester joignable
help-group-tools = Assistants et shell
help-group-company = Pour les entreprises
help-value-command = COMMANDE
help-subcommands = La plupart des noms ont des sous-commandes. Pour les voir, tapez par exemple : allod backup --help
help-first-steps = Pour essayer Allod : allod demo. Pour l’utiliser dans votre navigateur : allod open. Dans un terminal, commencez par allod init, allod start et allod pair.
help-json = Avec --json : { $keys }
    Une clé suivie d’un point d’interrogation peut manquer ou valoir null.
help-stable = Cette commande est stable. Les versions suivantes garderont ses options et ne feront qu’ajouter des clés à son JSON. Les textes peuvent changer.
help-unstable = Cette commande n’est pas stable. Une version ultérieure peut changer son nom, ses options et son JSON.
help-exit-codes = Codes de sortie : 0 fait (ou en attente d’un destinataire hors ligne), 1 échec, 2 mauvais usage, 3 Allod est arrêté, 4 introuvable, 5 refusé, 6 verrouillé ou mauvaise phrase de passe, 7 données endommagées ou historiques divergents, 8 pas de réponse, 130 Ctrl-C. Un code inconnu est un échec.

help-any-help = Afficher cette aide ; --help en dit plus que -h
help-any-version = Afficher la version
help-any-home = Le dossier de vos données [par défaut : ALLOD_HOME, ou le dossier de données du système]
help-any-json = Répondre en JSON ; les échecs vont sur stderr
help-any-lang = La langue : en ou fr [par défaut : celle du système]
help-any-limit = Afficher au plus N éléments
help-any-after = Continuer une liste à partir du `next` de la page précédente
help-any-yes = Répondre oui à toutes les questions
help-any-passphrase-file = Lire la phrase de passe dans ce fichier
help-any-peer = Une entreprise ou une personne, sous son nom dans allod peer list
help-any-from = Consulter ce que cette entreprise ou cette personne vous prête
help-any-purpose = La finalité : livraison, paiement, support, identité, marketing… ou un terme du W3C DPV
help-any-until = Jusqu’à quand : une durée (30d), une date (fin de ce jour) ou RFC 3339
help-any-mode = follow (versions suivantes aussi), once (cette version), reference (redemandé à chaque lecture) [par défaut : follow]
help-any-terms = Les conditions du prêt, par leur nom dans allod terms list [sinon celles par défaut]
help-any-name = Le nom que vous voulez lui donner
help-any-ask = L’identifiant d’une demande d’informations, ou son début
help-any-grant = L’identifiant d’un prêt, ou son début
help-any-path = Une information comme contact/me/email, ou une fiche entière comme contact/me
help-any-paths = Une information comme contact/me/email, ou une fiche entière comme contact/me
help-any-selectors = Une information comme contact/me/email ; transaction/*/amount désigne tous les montants
help-any-kind = Seulement les fiches de cette catégorie
help-any-reason = La raison, avec vos propres mots

help-allod = Garder vos données sur votre ordinateur, en prêter une partie aux entreprises, puis la reprendre

help-completions = Fournir un script de complétion pour votre shell
help-completions-shell = bash, zsh, fish, elvish ou powershell
help-man = Afficher le manuel
help-man-verb = Seulement la page de cette commande
help-man-to = Écrire toutes les pages dans ce dossier
