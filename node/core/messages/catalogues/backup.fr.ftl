## Erreurs.

node-backup-under-way = Une autre sauvegarde est en cours.
    .try = de nouveau quand elle sera terminée
node-backup-no-room = La place manque dans { $home }, où la sauvegarde est préparée.
    .try = libérer de la place, puis recommencer
node-no-backup = { $path } n’est pas une sauvegarde de vos données.
    .try = un fichier écrit par allod backup create
node-backup-newer = { $path } a été écrit par un Allod plus récent (format { $version }).
    .try = un Allod plus récent
node-backup-older = { $path } vient d’une ancienne version d’Allod, et celle-ci ne peut pas le lire. Rien n’a été restauré.
    .try = restaurez-le avec la version qui l’a créé, lancez-y allod export, puis importez ce fichier ici
node-backup-damaged = { $path } est incomplet ou a été modifié. Rien n’a été restauré.
    .try = une autre sauvegarde
node-backup-wrong-phrase = Ces 24 mots n’ouvrent pas { $path }.
    .try = les 24 mots notés à la création de ces données
node-backup-unread = { $path } n’a pas pu être lu : { $detail }.
    .try = une autre copie du fichier
cli-backup-needs-file = La sauvegarde s’enregistre dans un fichier, pas sur la sortie standard.
    .try = allod backup create FICHIER
cli-backup-no-room = Il n’y a pas assez de place pour { $file }.
    .try = un fichier sur un autre disque

## Affichage.

backup-done = { $file } : { $records } { $records ->
    [one] fiche
   *[other] fiches
 }, { $kib } Kio, en date du { $at }.
backup-words = Il vous faudra vos 24 mots pour ouvrir cette sauvegarde. Sans eux, personne ne le peut.
restore-done = { $name } est de retour dans { $home } : { $records } { $records ->
    [one] fiche
   *[other] fiches
 } et { $peers } { $peers ->
    [one] relation
   *[other] relations
 }, en date du { $at }.
restore-removed = Les changements faits depuis sont perdus, et ce que vous aviez retiré depuis est revenu.
restore-suspended = Vos prêts sont en pause. Les plus récents n’y figurent pas, et un prêt repris depuis peut y figurer encore.
    Pour chaque entreprise qui doit les retrouver, tapez : allod peer resume ENTREPRISE
restore-no-loans = Cette sauvegarde ne contient aucun prêt à relancer. Avant de prêter de nouveau à une entreprise, tapez : allod peer resume ENTREPRISE
restore-old-node = Ne lancez plus Allod sur l’ancien ordinateur : le partage pourrait s’arrêter pour les deux ordinateurs. Ce qu’on vous prête revient en général au bout de trois jours.
passphrase-changed = Votre phrase de passe a été modifiée.
passphrase-removed = Vous n’avez plus de phrase de passe. Toute personne ayant accès au dossier d’Allod peut lire vos données.

## Aide.

help-backup = Créer, programmer, lister ou restaurer des sauvegardes
help-backup-create = Enregistrer une sauvegarde chiffrée de vos données, à ouvrir avec vos 24 mots
help-backup-create-file = Le fichier à créer, que personne d’autre ne pourra lire
help-backup-create-force = Remplacer le fichier s’il existe
help-backup-create-more = Allod s’interrompt le temps de la sauvegarde, environ une seconde pour 100 000 fiches. Ce que vous retirez ensuite reste dans la sauvegarde.
help-backup-restore = Restaurer une sauvegarde de vos données dans un nouveau dossier
help-backup-restore-file = Un fichier enregistré par allod backup create
help-backup-restore-phrase-file = Lire vos 24 mots dans ce fichier [par défaut : au clavier ou sur l’entrée standard]
help-backup-restore-passphrase-file = Lire la nouvelle phrase de passe dans ce fichier
help-backup-restore-no-passphrase = Se passer de phrase de passe : l’accès au dossier suffira pour lire vos données
help-backup-restore-engine = La base de données à utiliser : sled ou redb [par défaut : sled]
help-backup-restore-more = Une restauration met vos prêts en pause. Si votre ancien ordinateur fonctionne encore, utilisez plutôt allod device move. Allod demande une nouvelle phrase de passe. Sans terminal, indiquez --passphrase-file ou --no-passphrase (sinon, code 6). Les réglages du réseau sont aussi restaurés. Le code de sortie est 7 si le fichier est incomplet ou a été modifié.
help-passphrase = Changer ou retirer votre phrase de passe
help-passphrase-from-phrase = Utiliser vos 24 mots au lieu de l’ancienne phrase de passe, même si Allod est arrêté
help-passphrase-new-passphrase-file = Lire la nouvelle phrase de passe dans ce fichier
help-passphrase-no-passphrase = Retirer la phrase de passe
