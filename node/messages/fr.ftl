# Ce que dit le programme, en français. Un message par identifiant ; ce qu’on peut essayer est son attribut `.try`.
#
# Un fait nommé N vient avec `has-N`, qui vaut `yes` ou `no`. Dans `.try`, les noms et les chemins sont mis entre guillemets pour un shell
# quand il le faut. Les espaces insécables devant : ; ! ? et dans « » sont mises par le programme. Le catalogue anglais a les mêmes
# identifiants avec les mêmes faits : un test les compare.

## Refus du moteur.

ambiguous-id = « { $beginning } » convient à plusieurs : { $fits }.
    .try = taper un caractère de plus
unknown-purpose = « { $word } » n’est pas une finalité que ce nœud connaît. Proches : { $nearest }.
    .try = --purpose avec l’une d’elles
text-too-long = { $what ->
    [reason] La raison dépasse la longueur permise
    [benefit] L’avantage dépasse la longueur permise
    [name] Le nom dépasse la longueur permise
   *[other] Le texte dépasse la longueur permise
 } : { $most } octets au plus.
    .try = moins de mots
too-much-to-say = C’est plus que n’en contient une entrée de journal, et rien n’en a été fait.
    .try = moins à la fois
disk-full = Le disque est plein ; rien de ce changement n’a été gardé.
    .try = libérer de la place, puis recommencer
store-failed = La base n’a pas pu être écrite, et le nœud s’arrête ; rien de ce changement n’a été gardé.
    .try = allod doctor
damaged = La base est abîmée.
    .try = allod restore FICHIER avec un autre --home ; sans sauvegarde, une copie antérieure de ce dossier, et de nouveaux appairages
locked = Le coffre est fermé.
    .try = allod unlock
busy = Le nœud a trop à faire pour une requête de plus.
    .try = la même chose dans un instant

## Refus du programme autour du moteur.

node-no-home = Il n’y a pas encore de nœud dans { $home }.
    .try = allod init
node-home-exists = Il y a déjà un nœud dans { $home }.
    .try = la même commande avec un autre --home
node-home-not-empty = { $home } contient autre chose, et pas de nœud.
    .try = la même commande avec un autre --home
node-home-half-made = La création du nœud dans { $home } a été interrompue.
    .try = allod init, ou allod restore FICHIER, depuis le début
node-home-open-to-others = D’autres utilisateurs de cette machine peuvent entrer dans { $path } (mode { $mode }).
    .try = chmod go-rwx { $path }
node-home-of-another = { $home } appartient à un autre utilisateur (numéro { $owner }). Un nœud y laisserait des fichiers que son propriétaire ne pourrait pas utiliser.
    .try = la même commande, lancée par cet utilisateur, sans sudo
node-home-newer = Ce répertoire a été écrit par un Allod plus récent (format { $version }). Il n’a pas été touché.
    .try = un Allod plus récent
node-home-io = { $path } n’a pas pu être lu ou écrit : { $detail }.
    .try = allod doctor
node-home-moved = { $home } a été déplacé, remplacé ou retiré pendant que son nœud tournait ; le nœud s’est arrêté.
    .try = le remettre à sa place, puis allod run
node-too-few-files = Ce processus ne peut avoir que { $allowed } fichiers ouverts à la fois ; il en faut { $least } à un nœud.
    .try = une limite plus haute (ulimit -n), puis recommencer
node-already-running = Ce répertoire est utilisé par un autre nœud en marche (processus { $process }).
    .try = allod status
node-bad-settings = { $path } ne se lit pas : { $why }.
    .try = la corriger ; le config.toml d’un nouveau nœud (allod --home AUTRE init) montre comment
node-settings-gone = { $path } a disparu, alors que le coffre à côté est là.
    .try = ce fichier, d’une copie de ce dossier ou d’un autre nœud, avec le store.engine de celui-ci
node-socket-path-too-long = Le chemin de la prise de commande, { $path }, dépasse les { $most } octets permis.
    .try = allod --home avec un répertoire plus court
node-secrets-would-be-logged = SSLKEYLOGFILE est défini : les clés de toutes les connexions seraient écrites dans ce fichier.
    .try = env -u SSLKEYLOGFILE allod run
node-bad-listen = « { $address } » n’est pas une adresse où écouter.
    .try = allod run --listen /ip4/0.0.0.0/tcp/0, ou --listen /ip4/0.0.0.0/udp/0/quic-v1
node-network-failed = Le réseau n’a pas pu démarrer : { $why }.
    .try = allod run --listen /ip4/0.0.0.0/tcp/0
node-port-taken = Un autre programme de cet ordinateur écoute déjà sur le port { $port }.
    .try = allod run --listen { $listen }
node-no-vault = { $home } ne contient pas de coffre.
    .try = allod restore FICHIER avec un autre --home ; sans sauvegarde, une copie antérieure de ce dossier, et de nouveaux appairages
node-vault-damaged = Le coffre est abîmé et n’a pas été ouvert.
    .try = allod restore FICHIER avec un autre --home ; sans sauvegarde, une copie antérieure de ce dossier, et de nouveaux appairages
node-vault-newer = Le coffre a été écrit par un Allod plus récent (format { $version }). Il n’a pas été touché.
    .try = un Allod plus récent
node-wrong-passphrase = Cette phrase de passe n’ouvre pas ce coffre.
    .try = de nouveau, ou allod passphrase --from-phrase avec les 24 mots
node-wrong-phrase = Cette phrase de secours n’ouvre pas ce coffre.
    .try = de nouveau, ou la phrase montrée à la création de ce répertoire
node-bad-phrase = { $fault ->
    [word-count] Une phrase de secours a 24 mots, et celle-ci en a { $number }.
    [unknown-word] Le mot { $number } n’est pas de ceux dont les phrases de secours sont faites.
    [checksum] Les 24 mots existent tous, mais ne vont pas ensemble : l’un est un autre mot, ou deux sont échangés.
   *[too-long] Ceci est plus long qu’aucune phrase de secours.
 }
    .try = les 24 mots montrés par allod init, dans leur ordre
node-no-passphrase = Le coffre est fermé, et il n’y a pas de terminal pour demander sa phrase de passe.
    .try = allod run --passphrase-file FICHIER
node-passphrase-file = Le fichier de phrase de passe { $path } ne se lit pas : { $detail }.
    .try = --passphrase-file avec un fichier que vous pouvez lire
node-too-little-memory = Vérifier une phrase de passe demande { $kib } Kio de mémoire, qui ne sont pas là.
    .try = arrêter un autre programme, puis recommencer
node-bad-name = Les autres ne pourraient pas vous appeler ainsi : un nom a 1 à { $most } octets, pas de barre oblique, et ne commence pas comme un id (a-, g-).
    .try = --name avec un nom court
node-bad-passphrase = { $fault ->
    [empty] La phrase de passe est vide.
    [long] La phrase de passe est trop longue : { $most } octets au plus.
   *[lines] Une phrase de passe tient sur une seule ligne.
 }
    .try = une phrase dont vous vous souviendrez
node-no-passphrase-set = Ce répertoire n’a pas de phrase de passe.
    .try = allod passphrase
node-clock-before-1970 = L’horloge de cet ordinateur indique une date d’avant 1970 ; un nœud ne peut pas fonctionner ainsi.
    .try = mettre l’horloge à l’heure, puis recommencer
node-other-store = { $path } dit « { $wanted } », mais ces données sont en « { $found } ».
    .try = engine = "{ $found }" dans ce fichier
node-store-damaged = La base est abîmée et n’a pas été ouverte : { $detail }.
    .try = allod restore FICHIER avec un autre --home ; sans sauvegarde, une copie antérieure de ce dossier, et de nouveaux appairages
node-store-io = La base n’a pas pu être lue ou écrite : { $detail }.
    .try = allod doctor
node-stopping = Le nœud est en train de s’arrêter.
    .try = allod run
node-engine-fault = Le nœud a trouvé quelque chose d’impossible, et s’est arrêté : { $detail }.
    .try = allod doctor
node-no-route = L’interface de commande n’a rien à { $path }.
    .try = /v1/openapi.json
node-no-method = L’interface de commande connaît { $path }, mais pas avec cette méthode.
    .try = /v1/openapi.json
node-bad-body = Le corps n’est pas le JSON attendu ici : { $why }.
    .try = /v1/openapi.json
node-bad-parameter = Le paramètre « { $name } » { $why }.
    .try = /v1/openapi.json
node-body-too-large = La requête dépasse { $most } octets.
    .try = plusieurs plus petites
node-too-slow = La requête n’est pas arrivée en { $seconds } { $seconds ->
    [one] seconde
   *[other] secondes
 }.
    .try = la même chose de nouveau
node-too-many-watchers = { $most } programmes observent déjà ce nœud, le maximum.
    .try = en arrêter un
node-other-user = Seul l’utilisateur qui fait tourner ce nœud peut le commander.
    .try = la même chose sous cet utilisateur
node-bad-time = « { $text } » n’est pas un moment.
    .try = RFC 3339, par exemple 2026-12-31T18:00:00Z
node-internal = Une faute dans le nœud : { $what }.
    .try = allod doctor

## Refus de la ligne de commande elle-même.

cli-not-running = Aucun nœud n’est en marche pour { $home }.
    .try = allod run
cli-no-node-here = { $home } ne contient pas de nœud.
    .try = allod init
cli-not-yours = Le nœud dans { $home } appartient à un autre utilisateur.
    .try = la même chose sous cet utilisateur
cli-socket-failed = La prise de commande dans { $home } est inutilisable : { $why }.
    .try = allod doctor
cli-node-silent = Le nœud dans { $home } n’a pas répondu en { $seconds } { $seconds ->
    [one] seconde
   *[other] secondes
 }.
    .try = allod doctor
cli-node-broke-off = Le nœud dans { $home } s’est interrompu : { $why }.
    .try = allod doctor
cli-node-stopped = Le nœud s’est arrêté.
    .try = allod run
cli-fault = Une faute dans cette commande : { $why }.
    .try = la même chose de nouveau, et le dire aux auteurs si cela revient
cli-output-failed = La réponse n’a pas pu être écrite : { $why }. Ce qui était demandé a pu être fait.
    .try = libérer de la place, puis allod log
cli-no-home-directory = On ne sait pas où est votre répertoire personnel.
    .try = allod --home RÉPERTOIRE
cli-no-such-file = Il n’y a pas de fichier { $path }.
    .try = un autre chemin
cli-no-such-directory = Il n’y a pas de dossier { $path } ; rien n’a été écrit.
    .try = mkdir { $path }, ou un autre chemin
cli-file-exists = { $path } existe déjà, et n’est pas écrasé.
    .try = un autre nom
cli-no-space = Le disque est plein ; { $path } n’a pas été écrit.
    .try = libérer de la place, puis recommencer
cli-file-failed = { $path } n’a pas pu être lu ou écrit : { $why }.
    .try = un autre chemin
cli-needs-yes = Cette commande demande un oui, et il n’y a pas de terminal où le demander.
    .try = la même chose avec --yes
cli-not-confirmed = Rien n’a été fait.
    .try = la même chose de nouveau, si vous changez d’avis
cli-no-terminal = Le coffre est fermé, et il n’y a pas de terminal pour demander sa phrase de passe.
    .try = la même chose avec --passphrase-file FICHIER
cli-no-new-passphrase = Il faut une nouvelle phrase de passe, et il n’y a pas de terminal pour la demander.
    .try = la même chose avec { $option } FICHIER, ou avec --no-passphrase
cli-passphrases-differ = Les deux phrases de passe diffèrent.
    .try = la même chose de nouveau
cli-bad-time = « { $text } » n’est pas un moment pour { $option }.
    .try = 30d, 31/12/2026 ou 2026-12-31T18:00:00Z
cli-bad-duration = « { $text } » n’est pas une durée pour { $option }.
    .try = 10s, 10m, 24h, 30d ou 1y
cli-no-terms = Cette version ne connaît pas d’autres conditions que les siennes, qui accompagnent tout ce qui est prêté.
    .try = la même chose sans --terms
cli-bad-cursor = « { $cursor } » n’est pas un endroit de cette liste.
    .try = sans --after

## Ce que dit le système.

system-not-there = il n’existe pas
system-not-allowed = vous n’avez pas le droit de l’ouvrir
system-is-folder = c’est un dossier
system-no-folder = une partie de son chemin n’est pas un dossier
system-read-only = rien ne peut être écrit sur ce disque
system-full = le disque est plein
system-port-taken = un autre programme occupe ce port
system-no-address = cet ordinateur n’a pas cette adresse
system-hung-up = l’autre côté a raccroché
system-cut-short = il finit trop tôt

## Mauvais usage.

cli-no-verb = Il manque une commande.
    .try = allod --help
cli-unknown-verb = Il n’y a pas de commande « { $verb } ».
    .try = { $help }
cli-unknown-verb-near = Il n’y a pas de commande « { $verb } ». Proche : { $nearest }.
    .try = { $help }
cli-unknown-option = « { $option } » n’est pas attendu ici.
    .try = { $help }
cli-unknown-option-near = « { $option } » n’est pas attendu ici. Proche : { $nearest }.
    .try = { $help }
cli-missing = { $command } attend { $what ->
    [path] un champ
    [peer] un nom
    [path-peer] un champ ou un nom
    [grant-peer] un nom, ou l’id d’un prêt
    [selector] un champ
    [ask] l’id d’une demande
    [grant] l’id d’un prêt
    [purpose] une finalité
    [file] un fichier
    [old] un nom
    [new] un nouveau nom
   *[other] quelque chose de plus
 }.
    .try = { $example }
cli-option-needs-value = { $option } demande une valeur.
    .try = { $help }
cli-bad-option-value = « { $value } » n’est pas une valeur pour { $option }.
    .try = { $help }
cli-bad-option-word = « { $value } » n’est pas une valeur pour { $option }. Il y a : { $valid }.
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
ask-passphrase = Phrase de passe du coffre dans { $home } :{" "}
ask-new-passphrase = Nouvelle phrase de passe du coffre :{" "}
ask-passphrase-again = La même de nouveau :{" "}
ask-phrase = Phrase de secours (24 mots) :{" "}
passphrase-weak = Qui a vos fichiers la devinera vite. Une phrase de plusieurs mots est plus sûre : allod passphrase
passphrase-file-open = D’autres utilisateurs de cet ordinateur peuvent lire la phrase de passe : chmod go-rwx { SHELL($path) }

## Appairage.

own-thing = votre { $field }
things-and = { $things } et { $last }

## Prêts.

told-delivered = { $peers } { $count ->
    [one] l’a reçu
   *[other] l’ont reçu
 }.
told-offline = { $peers } { $count ->
    [one] est hors ligne et recevra ceci à son retour
   *[other] sont hors ligne et recevront ceci à leur retour
 }.
told-unanswered = { $peers } { $count ->
    [one] est en ligne, mais n’a pas encore dit l’avoir reçu
   *[other] sont en ligne, mais n’ont pas encore dit l’avoir reçu
 }.
told-suspended = { $peer } ne reçoit pas ceci : ce que vous lui prêtez est en pause depuis que vos données ont été rétablies.
    .try = allod resume { $peer }
told-older-copy = { $peer } ne reçoit pas ceci : vos données sont une copie plus ancienne que celle qu’il connaît, et plus rien n’est partagé.
    .try = allod forget { $peer } sur les deux ordinateurs, puis vous relier de nouveau
told-forked = { $peer } ne reçoit pas ceci : il a donné deux récits différents de vos échanges, et ne reçoit plus rien.
    .try = allod forget { $peer } sur les deux ordinateurs, puis vous relier de nouveau
no-end = sans fin

## Colonnes.

column-about = Concerne
column-addresses = Adresses
column-agreement = Accord
column-ask = Demande
column-at = Quand
column-benefit = Avantage
column-calls-itself = Se nomme
column-changed = Changements
column-declined-because = Motif du refus
column-direction = Sens
column-ended = Terminé
column-expires = Valable jusqu’au
column-fields = Champs
column-files = Fichiers
column-from = Depuis
column-grant = Prêt
column-import = Import
column-kind = Genre
column-last-delivery = Dernière remise
column-last-problem = Dernier problème
column-last-use = Dernier usage
column-lease = Peut lire sans nouvelles de vous jusqu’au
column-log-mine = Notre journal
column-log-theirs = Leur journal
column-mode = Mode
column-new = Ajouts
column-now = Maintenant
column-path = Chemin
column-peer = Relation
column-purge = La copie
column-purpose = Finalité
column-queued = En attente
column-readable = Vous pouvez lire jusqu’au
column-reason = Raison
column-record = Fiche
column-seen = Vu
column-selector = Par
column-selectors = Sélecteurs
column-seq = Numéro
column-since = Depuis
column-source = Source
column-state = État
column-taken-back = Repris
column-then = Ensuite
column-type = Type
column-undone = Annulé
column-until = Jusqu’au
column-uses = Combien de fois
column-detail = Sur vous
column-value = Valeur
column-version = Version
column-way = Voie
column-what = Quoi
column-where = Où
column-why = Pourquoi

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
purpose-RightsFulfilment = Réponse à l’un de vos droits

## Aide.

help-heading-usage = Usage :
help-heading-commands = Commandes
help-heading-options = Options
help-heading-arguments = Arguments
help-value-command = COMMANDE
help-first-steps = Pour commencer : allod open montre Allod dans votre navigateur. Sans navigateur : allod init, puis allod run ; ensuite, dans une autre fenêtre, allod me et allod invite. Pour tout voir d’un coup : allod demo
help-json = Avec --json : { $keys }
    Le texte pour les personnes peut changer d’une version à l’autre. Le JSON, non : des clés ne font que s’ajouter.
help-exit-codes = Codes de sortie : 0 fait (aussi quand c’est gardé pour une relation absente), 1 échec, 2 mauvais usage, 3 pas de nœud en marche, 4 introuvable, 5 refusé, 6 fermé ou mauvaise phrase de passe, 7 abîmé ou histoires divergentes, 8 pas de réponse en direct, 130 Ctrl-C. Un code inconnu est un échec.

help-any-help = Montre ceci ; --help en montre plus que -h
help-any-version = Montre la version
help-any-home = Le répertoire du nœud [sinon ALLOD_HOME, sinon le répertoire de données du système]
help-any-json = JSON sur la sortie standard, erreurs en JSON sur la sortie d’erreur
help-any-lang = Langue du texte : en ou fr [sinon celle du système]
help-any-limit = Au plus tant d’éléments
help-any-after = Les éléments après ce repère : `next` de la page précédente
help-any-yes = Oui à chaque question, pour les scripts
help-any-passphrase-file = La phrase de passe est dans ce fichier, seule
help-any-peer = Le nom d’une relation ici
help-any-from = Parmi ce que prête cette relation
help-any-purpose = La finalité : un terme du W3C DPV ou un mot court (livraison, paiement, support, identité, marketing…)
help-any-until = Jusqu’à quand : une durée (30d), une date (fin de ce jour) ou RFC 3339
help-any-mode = follow (versions suivantes aussi), once (cette version), reference (chaque lecture interroge) [sinon follow]
help-any-terms = Les conditions du prêt, par leur référence
help-any-name = Comment l’autre côté s’appelle ici
help-any-ask = L’id d’une demande, ou son début
help-any-grant = L’id d’un prêt, ou son début
help-any-path = genre/id/champ, ou genre/id pour toute une fiche
help-any-paths = genre/id/champ, ou genre/id pour toute une fiche
help-any-selectors = genre/id/champ, ou genre/*/champ pour ce champ dans chaque fiche
help-any-kind = Les fiches de ce genre seulement
help-any-reason = Avec vos propres mots

help-allod = Des fiches sur vous, prêtées champ par champ, jusqu’à ce que vous disiez stop

help-completions = Un script qui complète les commandes dans un shell
help-completions-shell = bash, zsh, fish, elvish ou powershell
help-man = La page de manuel
help-man-verb = De cette commande
help-man-to = Écrire toutes les pages dans ce répertoire
