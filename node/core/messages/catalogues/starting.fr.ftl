node-passphrase-not-given = Les données dans { $home } sont protégées par une phrase de passe, et aucune n’a été fournie.
    .try = le même démarrage, avec la phrase de passe
node-phrase-not-kept = Allod n’a pas été installé, car les 24 mots n’ont pas pu être enregistrés : { $detail }.
    .try = le même démarrage, qui crée de nouveaux mots

## After an upgrade.

status-replaced = Une nouvelle version d’Allod est installée, mais l’ancienne est toujours en marche.
    .try = allod restart
status-other-version = L’Allod en marche est en version { $version }, mais cette commande est en version { $own }.
    .try = allod stop, puis allod start avec la plus récente des deux
node-program-unfit = L’Allod installé, { $program }, ne démarre pas avec vos données. Celui qui était en marche le reste.
    .try = réinstaller la dernière version d’Allod ; si vous avez modifié config.toml, annuler ce changement
restart-done = Allod a redémarré (version { $version }).
help-restart = Redémarrer Allod avec la version installée
help-restart-more = Après une mise à jour, Allod redémarre seul s’il peut se déverrouiller. Cette commande demande votre phrase de passe au besoin. Sans terminal, il reste verrouillé, sauf avec --passphrase-file.
upgrade-title = Nouvelle version d’Allod
upgrade-line = Elle est installée. Redémarrez Allod pour l’utiliser.
upgrade-restart = Redémarrer
upgrade-question = Redémarrer Allod ?
upgrade-means = Ensuite, rouvrez Allod et déverrouillez-le. D’ici là, personne ne peut vous joindre.
upgrade-restarting = Allod redémarre
upgrade-come-back = Fermez cet onglet. Rouvrez Allod depuis votre menu, ou tapez :

## A node that does not stop.

stop-waiting = Allod ne s’est pas encore arrêté. L’attente peut durer 30 secondes…
stop-killed = Allod ne répondait pas, et a été arrêté de force. Tout ce qu’il avait enregistré est toujours là.
cli-stop-stuck = Allod (processus { $process }) ne répond pas, et le système ne peut pas l’arrêter. Son disque est peut-être bloqué.
    .try = rebrancher ce disque, ou redémarrer l’ordinateur
cli-stop-unproved = Le programme qui utilise vos données (processus { $process }) ne répond pas. Il ne sert peut-être pas qu’à Allod, et n’a donc pas été arrêté de force.
    .try = vérifier de quel programme il s’agit, et l’arrêter dans le gestionnaire de tâches du système

## A read-only disk.

node-home-read-only = Le disque qui contient { $home } est en lecture seule, et Allod ne peut pas y fonctionner. C’est souvent le signe d’un disque défaillant.
    .try = sauvegarder vos données sur un autre disque avec allod backup create FICHIER ; puis réparer le disque et redémarrer l’ordinateur, ou utiliser allod backup restore FICHIER sur un autre
node-home-unusable-disk = Le disque qui contient { $home } ne peut pas garder un dossier privé avec un socket, comme FAT et exFAT. Allod ne pourrait pas y fonctionner.
    .try = choisissez un dossier sur le disque de votre ordinateur, avec --home
rescue-begins = Le disque qui contient vos données est en lecture seule : Allod lit une copie temporaire.
rescue-wrong-passphrase = Ce n’est pas la bonne phrase de passe.
    .try = de nouveau ; ou copier tout le dossier d’Allod sur un autre disque, ne plus utiliser que cette copie, et donner vos 24 mots à allod --home DOSSIER passphrase --from-phrase
node-rescue-failed = Vos données n’ont pas pu être copiées depuis leur disque en lecture seule : { $detail }.
    .try = copier tout le dossier d’Allod sur un autre disque, ne plus utiliser que cette copie, et la démarrer avec allod --home DOSSIER start
doctor-file-forbidden = Allod n’a pas le droit de modifier { $path }.
    .try = devenir propriétaire du dossier d’Allod et de tout son contenu, avec le droit d’écriture
help-backup-create-passphrase-file = Si le disque d’Allod est en lecture seule, lire la phrase de passe dans ce fichier
help-export-passphrase-file = Si le disque d’Allod est en lecture seule, lire la phrase de passe dans ce fichier

## A revocation that waits for the node to be unlocked.

status-revocation-waits = Vous avez repris quelque chose, et l’entreprise ne le sait pas encore. Allod ne peut la prévenir que s’il est en marche et déverrouillé.
    .try = allod unlock
cli-not-running-revocation-waits = Allod n’est pas en marche pour { $home }. Vous avez repris quelque chose, et l’entreprise ne le sait pas encore.
    .try = allod start
cli-read-only-revocation-waits = Le disque qui contient { $home } est en lecture seule, et Allod ne peut pas y fonctionner. Vous avez repris quelque chose, et l’entreprise ne le sait pas encore.
    .try = sauvegarder vos données sur un autre disque avec allod backup create FICHIER ; puis utiliser allod backup restore FICHIER sur un disque en bon état, et y démarrer Allod
page-locked-revocation-waits = Vous avez repris quelque chose, et l’entreprise ne le sait pas encore. Déverrouillez Allod pour la prévenir.
