## Erreurs.

node-no-relay-backup = { $relay } dit n’avoir aucune sauvegarde pour ces 24 mots.
    .try = l’adresse exacte du relais où vous gardiez votre sauvegarde, et les 24 mots de cet appareil
node-relay-keeps-no-backups = { $relay } ne garde pas de sauvegardes.
    .try = un autre relais, ou allod backup schedule DOSSIER
node-relay-backup-too-large = Vos données sont trop volumineuses pour { $relay }. Un relais garde jusqu’à { $mib } Mio.
    .try = allod backup schedule DOSSIER
node-relay-backup-of-company = Une entreprise ne peut pas confier sa sauvegarde à un relais, car elle contient des fiches sur ses clients.
    .try = allod backup schedule DOSSIER

## Sorties et page.

relay-backup-risk = Quiconque a vos 24 mots peut lire cette sauvegarde, sans votre phrase de passe. Le relais ne peut pas la lire, mais peut la perdre ou garder d’anciennes versions. Il voit votre adresse IP.
relay-backup-unchecked = Propriétaire non vérifié.
relay-backup-question = Sauvegarder sur un relais ?
relay-backup-lead = Mise à jour après chaque changement, aussi sur vos propres relais.
relay-backup-which = Deux relais valent mieux qu’un
relay-backup-who = Il est géré par qui contrôle { $host }. Allod n’a pas vérifié de qui il s’agit.
relay-backup-named-by = Choisi par { $peers }, qui le gère peut-être.
relay-backup-other = Adresse d’un relais que vous connaissez
relay-backup-words = Vos 24 mots suffisent à ouvrir cette sauvegarde : quiconque les a peut la récupérer et tout lire, sans votre appareil ni votre phrase de passe. Le relais ne peut pas la lire. Il voit votre adresse IP, la taille de la sauvegarde et quand elle change, et il pourrait la perdre ou garder d’anciennes versions.
relay-backup-ask = Y garder une sauvegarde ?
relay-backup-none-chosen = Choisissez un relais ou saisissez son adresse.
relay-backup-restore-how = Votre sauvegarde est enregistrée. Notez { $relay } à côté de vos 24 mots. Il vous faudra les deux pour la restaurer.
relay-backup-off = Vous ne gardez pas de sauvegarde sur un relais.
relay-backup-current = Votre sauvegarde sur { $relay } est à jour.
relay-backup-checking = Allod vérifie que { $relay } a toujours votre sauvegarde.
relay-backup-also = Une sauvegarde à jour se trouve sur { $relay }.
relay-backup-shortened = Faute de place, elle omet une partie des envois de { $peers }. Vos propres données et tous vos prêts y sont.
relay-backup-superseded = Un autre appareil a fait une sauvegarde plus récente sur { $relay } ; celui-ci n’en fait plus. Pour la remplacer par ses données, choisissez de nouveau ce relais.
relay-backup-behind = Allod met à jour votre sauvegarde sur { $relay }.
relay-backup-failing = { $relay } est injoignable ou refuse votre dernière sauvegarde. Celle qui s’y trouve peut être incomplète et contenir ce que vous avez retiré depuis. Allod va réessayer.
relay-backup-without-files = Faute de place, elle omet ces fichiers d’origine : { $files }.
relay-backup-too-large = Vos données sont maintenant trop volumineuses pour { $relay }. Enregistrez plutôt une sauvegarde dans un fichier.
relay-backup-stays = La sauvegarde du { $day } y reste, avec ce que vous avez retiré depuis.
relay-backup-restored = Votre sauvegarde sur { $relay } n’est plus mise à jour depuis la restauration de vos données. Choisissez de nouveau un relais, ou retirez cette sauvegarde.
relay-backup-thief = Si votre ancien appareil a été volé, la personne qui l’a connaît peut-être aussi ces 24 mots et pourrait lire toute nouvelle sauvegarde sur un relais. Dans ce cas, reprenez vos prêts et réinstallez Allod avec de nouveaux mots.
relay-backup-deleting = { $relay } n’a pas confirmé le retrait de votre ancienne sauvegarde. Allod va le redemander.
relay-backup-stop = Supprimer la sauvegarde
relay-backup-stopped = Le relais dit ne plus avoir de sauvegarde de cet appareil.
relay-backup-replaced = Allod remplacera votre sauvegarde sur { $relay } dès qu’il pourra joindre ce relais.
relay-backup-holds = Votre ancienne sauvegarde sur { $relay } le contiendra tant que vous ne l’aurez pas remplacée ou retirée.
relay-backup-news = Votre sauvegarde
relay-backup-news-deleting = Un relais n’a pas confirmé la suppression d’une ancienne
relay-backup-news-too-large = Trop volumineuse pour le relais, et pas à jour
relay-backup-news-outgrown = Trop volumineuse pour le relais. Celle qui s’y trouve date du { $day }.
relay-backup-news-superseded = Un autre appareil en a fait une plus récente
relay-backup-news-behind = Pas à jour, peut contenir ce que vous avez retiré
relay-backup-file = Enregistrer une sauvegarde dans un fichier
doctor-backup-relay = { $relay } en garde une, qu’Allod remplace après chaque modification
doctor-backup-pending = Allod vérifie ou met à jour celle qui est sur { $relay }

## Aide.

help-backup-schedule-relay = Garder plutôt une sauvegarde de 4 Mio au plus sur ce relais, et la remplacer après chaque modification ; pas pour les entreprises
help-backup-stop-relay = Arrêter plutôt la sauvegarde sur un relais, et la retirer
help-backup-restore-relay = Récupérer la sauvegarde sur ce relais plutôt que dans un fichier
relay-backup-risk-phone = Vous recevrez ensuite une fiche de secours, qui seule ouvre cette sauvegarde. Le relais ne peut pas la lire, mais peut la perdre ou garder d’anciennes versions.
