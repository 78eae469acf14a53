## Output.

backups-none = Les sauvegardes automatiques sont désactivées. Pour les activer, tapez : allod backup schedule DOSSIER
backups-daily = Allod enregistre une sauvegarde dans { $folder } peu après chaque modification, et garde la première et la dernière de chaque jour jusqu’à { $days ->
        [one] un jour
       *[other] { $days } jours
    }. La plus récente reste toujours.
backups-same-disk = Ce dossier est sur le même disque que vos données. Si le disque tombe en panne, les sauvegardes sont perdues aussi.
backups-stopped = Les sauvegardes automatiques sont arrêtées. Celles du dossier restent jusqu’à ce que vous les retiriez.
backups-hold = Vos sauvegardes quotidiennes peuvent encore contenir cela jusqu’au { $day }. Allod les retire ensuite, dès qu’il en a enregistré une plus récente.
backups-restored = Depuis la restauration ou le transfert de vos données, les sauvegardes automatiques sont désactivées. Choisissez de nouveau un dossier. Les anciennes sauvegardes dans { $folder } restent jusqu’à ce que vous les retiriez.
backups-lent = Une sauvegarde ne contient pas ce que vos clients vous prêtent. Elle garde vos propres fiches sur eux, même une fois retirées : ne la conservez que quelques jours.
backups-column-file = Fichier
backups-column-at = Enregistrée
backups-column-until = Gardée jusqu’au

doctor-backup-old = Dernière sauvegarde : { $at }. Si cet ordinateur est perdu, tout ce qui a suivi le sera aussi.
    .try = allod backup schedule DOSSIER
doctor-backup-recent = la dernière : { $at }

## The page.

backups-first-why = Sans sauvegarde, vos 24 mots ne peuvent pas restaurer vos données.
backups-today-none = Aucune sauvegarde n’a été faite sur cet ordinateur. Vos 24 mots seuls ne restaurent pas vos données.
backups-today-old = Dernière sauvegarde : { $day }.
backups-page-offer = Allod enregistre ici une sauvegarde peu après chaque modification, et garde la première et la dernière de chaque jour jusqu’à { $days } jours.
backups-page-choose = Choisir le dossier
backups-page-which = Où enregistrer les sauvegardes ?
backups-page-do = Sauvegarder ici
backups-today-restored = Arrêtées depuis la restauration ou le transfert de vos données
backups-page-earlier = Celles de l’ancien dossier y restent.
backups-page-where = Une clé USB ou un autre disque, de préférence.
backups-page-title = Sauvegardes automatiques
backups-page-stop = Arrêter les sauvegardes
backups-page-saved = La première sauvegarde est enregistrée.
backups-page-failing = Non enregistrées

## Help.

help-backup-list = Afficher vos sauvegardes quotidiennes et celle déposée sur un relais
help-backup-schedule = Enregistrer une sauvegarde dans ce dossier maintenant, puis peu après chaque modification et au moins une fois par jour ; celles d’un ancien dossier y restent
help-backup-schedule-folder = Un dossier qui existe, de préférence sur un autre disque
help-backup-schedule-keep = Combien de jours une sauvegarde est gardée, de 1 à 90 [par défaut : 7]
help-backup-stop = Arrêter les sauvegardes quotidiennes ; celles du dossier restent
