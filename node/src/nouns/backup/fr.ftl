## Erreurs.

node-backup-under-way = Une autre sauvegarde est en train d’être faite ou lue.
    .try = la même chose quand elle sera finie
node-backup-no-room = Il n’y a pas de place pour la sauvegarde, qui est d’abord assemblée dans { $home }.
    .try = libérer de la place, puis recommencer
node-no-backup = { $path } n’est pas une sauvegarde.
    .try = un fichier écrit par allod backup
node-backup-newer = { $path } a été écrit par un Allod plus récent (format { $version }).
    .try = un Allod plus récent
node-backup-damaged = { $path } a été coupé ou modifié depuis qu’il a été écrit ; rien n’en a été repris.
    .try = une autre copie, ou une autre sauvegarde
node-backup-wrong-phrase = Ces 24 mots n’ouvrent pas { $path }.
    .try = les mots montrés par allod init pour le répertoire sauvegardé
node-backup-unread = { $path } n’a pas pu être lu : { $detail }.
    .try = une autre copie
cli-backup-needs-file = Une sauvegarde va dans un fichier à elle, et pas sur la sortie standard.
    .try = allod backup FICHIER
cli-backup-no-room = Il n’y a pas assez de place pour { $file }.
    .try = un fichier sur un autre disque

## Affichage.

backup-done = { $file } : { $records } { $records ->
    [one] fiche
   *[other] fiches
 }, { $kib } Kio, en date du { $at }.
backup-words = Les 24 mots de ce répertoire l’ouvrent ; sans eux personne ne le peut, pas même vous.
restore-done = { $name } est de retour dans { $home } : { $records } { $records ->
    [one] fiche
   *[other] fiches
 } et { $peers } { $peers ->
    [one] relation
   *[other] relations
 }, en date du { $at }.
restore-removed = Ce qui a été retiré après cette date est de retour aussi ; ce qui a été écrit après ne l’est pas.
restore-suspended = Vos prêts sont en pause. Quand une entreprise est en ligne, tapez : allod resume ENTREPRISE
restore-old-node = Ne lancez plus Allod sur l’ancien ordinateur : plus rien ne serait partagé avec aucun des deux. Ce qu’on vous prête revient au bout de trois jours.
passphrase-changed = Le coffre a une nouvelle phrase de passe.
passphrase-removed = Le coffre n’a plus de phrase de passe : qui lit les fichiers de ce répertoire lit tout ce qu’il contient.

## Aide.

help-backup = Tout, scellé, dans un fichier que les 24 mots ouvrent
help-backup-file = Le nouveau fichier, lisible par vous seul
help-backup-force = À la place d’un fichier qui existe
help-backup-more = Elle montre un seul instant. Pendant qu’elle est assemblée, le nœud ne répond à personne : environ une seconde pour 100 000 fiches. Ce qui est retiré plus tard y reste.
help-restore = Refait un nœud d’une sauvegarde et des 24 mots, là où il n’y en a pas
help-restore-file = Ce que allod backup a écrit
help-restore-phrase-file = Les 24 mots sont dans ce fichier, seuls [sinon demandés, ou sur l’entrée standard]
help-restore-passphrase-file = La nouvelle phrase de passe est dans ce fichier, seule
help-restore-no-passphrase = Pas de phrase de passe : qui lit les fichiers lit tout
help-restore-engine = Ce qui tient la base : sled ou redb [sinon sled]
help-restore-more = Sans --passphrase-file ni --no-passphrase, une nouvelle phrase de passe est demandée ; sans terminal c’est refusé (6). Le nœud écoute là où il écoutait. Code de sortie 7 si le fichier a été coupé ou modifié.
help-passphrase = Donne au coffre une autre phrase de passe, ou aucune
help-passphrase-from-phrase = Ouvrir le coffre avec les 24 mots, demandés ou sur l’entrée standard ; sans nœud en marche
help-passphrase-new-passphrase-file = La nouvelle phrase de passe est dans ce fichier, seule
help-passphrase-no-passphrase = Plus de phrase de passe
