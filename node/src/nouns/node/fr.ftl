## Erreurs.

cli-phrase-unseen = La phrase de secours n’a pas pu être montrée : cette sortie est pleine, ou personne ne la lit. Le nœud dans { $home } n’est pas terminé.
    .try = allod init, là où vous lisez ce qu’il dit
cli-no-own-name = Comment vous appelez-vous ? Il n’y a pas de terminal où le demander.
    .try = allod init --name NOM
cli-no-autostart = Ce système ne lance pas Allod pour vous : { $why }.
    .try = allod run
cli-service-silent = Allod a été démarré et ne répond pas.
    .try = journalctl --user -u { $unit }
cli-doctor-found = { $count } { $count ->
    [one] vérification demande
   *[other] vérifications demandent
 } votre attention.
    .try = ce qui est sous chacune d’elles

## Affichage.

init-done = C’est prêt, { $name }. Vos données sont dans { $home }.
init-phrase = Ces 24 mots les ouvrent si vous oubliez la phrase de passe. Écrivez-les sur papier : ils ne seront plus montrés.
init-next = Et maintenant :
    {"  "}allod run       démarre Allod. Laissez cette fenêtre ouverte et ouvrez-en une autre pour la suite.
    {"  "}allod me        note votre nom, votre adresse et votre téléphone, que vous pourrez prêter.
    {"  "}allod invite    vous relie à une entreprise.
init-next-vendor = Et maintenant :
    {"  "}allod run       démarre Allod. Laissez cette fenêtre ouverte et ouvrez-en une autre pour la suite.
    {"  "}allod invite    vous relie à un client.
init-ask-name = { $kind ->
    [vendor] Comment s’appelle votre entreprise ? Vos clients verront ce nom :
   *[person] Comment vous appelez-vous ? Les entreprises auxquelles vous vous reliez verront ce nom :
 }{" "}
init-ask-name-again = Tapez un nom, d’une ligne au plus.
run-ready = prêt
run-locked = Allod est verrouillé. Personne ne peut vous joindre tant que vous ne l’ouvrez pas : allod unlock
run-stays = Laissez cette fenêtre ouverte : Allod tourne tant qu’elle l’est. Pour le démarrer avec votre ordinateur : allod service install
service-installed = Allod démarre à l’ouverture de votre session.
service-needs-desktop = Il n’y a pas de systemd pour vous ici : Allod ne démarre qu’à l’ouverture d’une session de bureau.
service-absent = Allod ne démarre pas tout seul.
service-runs = Il tourne en ce moment.
service-rests = Il ne tourne pas en ce moment.
stop-done = Le nœud s’est arrêté.
lock-done = Le coffre est fermé : les clés ont quitté la mémoire jusqu’à allod unlock.
unlock-done = Le coffre est ouvert.
status-up = { $name } est en marche depuis { $up } (Allod { $version }).
status-sealed = Le coffre est fermé. Pour l’ouvrir : allod unlock
status-disk-short = Le disque est presque plein : les autres ne peuvent presque plus rien vous envoyer. Voir : allod doctor
status-problem = Dernier problème : { $problem }
status-records = Fiches
status-records-value = { $records } avec { $fields } { $fields ->
    [one] champ
   *[other] champs
 }
status-grants = Prêts
status-grants-value = { $given } donnés, { $held } reçus
status-peers = Relations
status-peers-value = { $paired }, dont { $online } en ligne
status-due = En attente
status-due-value = { $due } { $due ->
    [one] valeur
   *[other] valeurs
 } pour des relations qui ne les ont pas encore
status-store = Base
status-store-value = { $kib } Kio
status-memory = Mémoire
check-ok = ok : { $name } : { $detail }
check-not-ok = à voir : { $name } : { $detail }
check-home = répertoire
check-vault = coffre
check-store = base
check-disk = disque
check-logs = journaux
check-clock = horloge
check-reachability = accessibilité
check-peers = relations
check-node = nœud
check-memory = mémoire
doctor-home-ok = à vous seul
doctor-home-open = D’autres utilisateurs de cette machine peuvent entrer dans { $path } (mode { $mode }).
    .try = chmod go-rwx { $path }
doctor-home-odd = Le répertoire n’est pas comme il doit être : { $detail }
    .try = allod --home avec le bon répertoire
doctor-home-closed = Rien ne peut être écrit dans ce dossier : { $detail }.
    .try = de la place sur ce disque ; s’il en a, le disque lui-même (sudo dmesg)
doctor-not-running = Le nœud ne tourne pas : base, journaux et réseau n’ont pas été regardés.
    .try = allod run
doctor-vault-ok = protégé par une phrase de passe
doctor-vault-unprotected = sans phrase de passe : qui lit les fichiers de ce répertoire lit tout
    .try = allod passphrase
doctor-vault-bad = Le coffre ne se lit pas ({ $detail }).
    .try = allod restore FICHIER avec un autre --home ; sans sauvegarde, une copie antérieure de ce dossier, et de nouveaux appairages
doctor-vault-unread = Le coffre n’a pas pu être regardé, et peut être intact ({ $detail }).
    .try = allod run, qui dit pourquoi
doctor-store-ok = { $engine }, { $bytes } octets
doctor-store-damaged = La base est abîmée : { $detail }
    .try = allod restore FICHIER avec un autre --home ; sans sauvegarde, une copie antérieure de ce dossier, et de nouveaux appairages
doctor-store-unreadable = La base ne se lit pas : { $detail }
    .try = allod stop, puis allod run
doctor-disk-ok = { $free } Mio libres
doctor-disk-short = Il ne reste que { $free } Mio sur le disque. Les autres ne peuvent presque plus rien vous envoyer tant qu’il n’y a pas { $kept } Mio de libres.
    .try = libérez de la place sur ce disque ; ce que vous écrivez et reprenez vous-même fonctionne toujours
doctor-disk-unknown = le système ne dit pas combien de place il reste
doctor-logs-ok = { $entries ->
    [one] { $entries } entrée intacte
   *[other] { $entries } entrées intactes et dans l’ordre
 }
doctor-logs-gaps = { $gaps } { $gaps ->
    [one] trou
   *[other] trous
 } dans { $entries } entrées
    .try = allod log --verify
doctor-logs-locked = pas regardés : le coffre est fermé
    .try = allod unlock
doctor-logs-failed = n’ont pas pu être regardés ({ $detail })
    .try = allod log --verify
doctor-clock-ok = plausible
doctor-clock-early = L’horloge montre un moment d’avant ce programme.
    .try = mettre l’horloge à l’heure
doctor-clock-back = L’horloge a { $seconds } secondes de retard sur le fichier le plus récent de ce répertoire.
    .try = mettre l’horloge à l’heure
doctor-listen-ok = à l’écoute à { $addresses } { $addresses ->
    [one] adresse
   *[other] adresses
 }
doctor-listen-local = Personne ne peut vous joindre depuis un autre ordinateur.
    .try = allod run --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-listen-here = Personne ne peut vous joindre depuis un autre ordinateur, et vous pouvez joindre les autres. Pour vous laisser joindre : allod invite
doctor-listen-none = Personne ne peut vous joindre, pas même depuis cet ordinateur.
    .try = allod run --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-peers-ok = { $peers }, dont { $online } en ligne
doctor-peers-refused = { $peers } a répondu sans connaître cette relation : ce nœud a été rétabli ailleurs, ou le leur est fermé, ou ils y ont mis fin.
    .try = le nœud le plus récent, s’il y en a un ; sinon, leur demander
doctor-peers-waiting = Pas atteints : { $peers }
    .try = allod peers show NOM
doctor-peers-older = Vos données sont une copie plus ancienne que celle que d’autres connaissent : { $peers }. Plus rien n’est partagé avec eux.
    .try = la copie plus récente de vos données, si vous l’avez ; sinon allod forget NOM sur les deux ordinateurs, puis vous relier de nouveau
doctor-peers-frozen = Ce nœud et d’autres connaissent deux histoires différentes : { $peers }.
    .try = allod forget NOM des deux côtés, puis un nouvel appairage
doctor-peers-restored = Ce nœud a été rétabli d’une sauvegarde ; ce que vous prêtez est suspendu pour { $peers }.
    .try = allod resume NOM
doctor-peers-suspended = Avec *, un prêt ne donne plus à chaque client que ses propres fiches. Ce que vous prêtiez ainsi s’est arrêté jusqu’à ce que vous l’ayez vu, pour { $peers }.
    .try = allod resume NOM
doctor-peers-locked = pas regardés : le coffre est fermé
    .try = allod unlock
doctor-memory-ok = les clés restent hors du fichier d’échange
doctor-memory-swappable = le système peut écrire des clés dans le fichier d’échange (ulimit -l unlimited, avant allod run, les garde en mémoire)
demo-start = Un nœud est créé et démarré pour { $name }, dans { $home }.
demo-runs = Il tourne : processus { $process }.
demo-import = Ana importe un fichier de contact : { $file }.
demo-imported = { $record } est là ; sa ville est { $city }.
demo-pair = Ana montre une invitation sous forme d’image QR ; la boutique lit l’image, et tous deux comparent six mots.
demo-words = Les deux écrans montrent : { $words }
demo-refused = { $name } essaie, et c’est refusé : { $what }
demo-ask = La boutique demande la ville et l’adresse électronique, et si possible le téléphone, pour livrer.
demo-lend = Ana prête deux des trois champs.
demo-reads = { $name } lit { $path } : { $value }
demo-change = Ana change la ville ; la copie de la boutique suit.
demo-revoke = Ana reprend les deux champs, puis change encore la ville.
demo-purged = { $name } a abandonné ses clés et ses copies, et l’a dit.
demo-limits = La boutique ne peut plus rien lire de nouveau. Ce qu’elle a lu avant, elle peut s’en souvenir : aucun programme ne peut le reprendre.
demo-log = Tout ce qui est passé, tel que { $name } le garde ; la chaîne et les signatures du journal tiennent.
demo-done = { $steps } étapes, chacune vérifiée, en { $seconds } s.
demo-kept = Les deux nœuds continuent. Pour poursuivre à la main :
demo-kept-page = La page d’Ana, pour une visite dans la minute : { $link }
demo-kept-node = allod --home { SHELL($home) } status
demo-failed = La démonstration s’est arrêtée à « { $step } » : { $why }
    .try = allod demo --keep, puis regarder dans les répertoires log

## Aide.

help-init = Crée un nœud : son répertoire, ses clés et sa phrase de secours
help-init-name = Comment le nœud se nomme ; vos relations le voient
help-init-kind = person ou vendor : une étiquette, rien de plus [sinon person]
help-init-no-passphrase = Pas de phrase de passe : qui lit les fichiers lit tout
help-init-more = Sans --passphrase-file ni --no-passphrase, la phrase de passe est demandée ; sans terminal c’est refusé (6). Les 24 mots ne sont montrés qu’une fois.
help-run = Fait tourner le nœud, au premier plan, jusqu’à Ctrl-C ou SIGTERM
help-run-listen = Écouter à cette multiaddr ; peut être répété [sinon selon config.toml]
help-run-passphrase-file = La phrase de passe est dans ce fichier, seule
help-run-first-visit = Sans données ici, commencer par la page qui en crée
help-run-locked = Démarrer verrouillé, et attendre allod unlock
help-service = Démarre Allod avec votre ordinateur, ou dit s’il le fait
help-service-install = Le démarre à l’ouverture de votre session, et maintenant s’il ne tourne pas
help-service-install-passphrase-file = La phrase de passe est dans ce fichier, seule [sinon il démarre verrouillé]
help-service-remove = L’arrête, et ne le démarre plus
help-service-status = Démarre-t-il tout seul, et tourne-t-il
help-service-more = Sur un serveur, où personne n’ouvre de session : loginctl enable-linger
help-status = Est-il en marche, qui est là, que contient-il
help-stop = Arrête le nœud proprement
help-lock = Efface les clés de la mémoire du nœud jusqu’à sa réouverture
help-unlock = Rouvre le coffre
help-unlock-from-phrase = L’ouvrir avec les 24 mots, demandés ou sur l’entrée standard
help-demo = Montre l’essentiel sur deux nœuds à soi
help-demo-keep = Garder ensuite les répertoires des deux nœuds
help-doctor = Vérifie répertoire, base, journaux, horloge et réseau, et dit quoi faire
help-doctor-strict = Code de sortie 1 si quelque chose demande attention
help-doctor-more = Code de sortie 7 si des données sont abîmées ou si une relation connaît une autre histoire.
