## Erreurs.

node-no-market-backup = { $market } dit n’avoir aucune sauvegarde pour ces 24 mots.
    .try = l’adresse exacte du marché où vous gardiez votre sauvegarde, et les 24 mots de cet appareil
node-market-keeps-no-backups = { $market } ne garde pas de sauvegardes.
    .try = un autre marché, ou allod backups set DOSSIER
node-market-backup-too-large = Vos données sont trop volumineuses pour { $market }. Un marché garde jusqu’à { $mib } Mio.
    .try = allod backups set DOSSIER
node-market-backup-of-company = Une entreprise ne peut pas confier sa sauvegarde à un marché, car elle contient des fiches sur ses clients.
    .try = allod backups set DOSSIER

## Sorties et page.

market-backup-risk = Quiconque a vos 24 mots peut lire cette sauvegarde, sans votre phrase de passe. Le marché ne peut pas la lire, mais peut la perdre ou garder d’anciennes versions. Il voit votre adresse IP.
market-backup-unchecked = Propriétaire non vérifié.
market-backup-question = Sauvegarder sur un marché ?
market-backup-lead = Mise à jour après chaque changement, aussi sur vos propres marchés.
market-backup-which = Deux marchés valent mieux qu’un
market-backup-who = Il est géré par qui contrôle { $host }. Allod n’a pas vérifié de qui il s’agit.
market-backup-named-by = Choisi par { $peers }, qui le gère peut-être.
market-backup-other = Adresse d’un marché que vous connaissez
market-backup-words = Vos 24 mots suffisent à ouvrir cette sauvegarde : quiconque les a peut la récupérer et tout lire, sans votre appareil ni votre phrase de passe. Le marché ne peut pas la lire. Il voit votre adresse IP, la taille de la sauvegarde et quand elle change, et il pourrait la perdre ou garder d’anciennes versions.
market-backup-ask = Y garder une sauvegarde ?
market-backup-none-chosen = Choisissez un marché ou saisissez son adresse.
market-backup-restore-how = Votre sauvegarde est enregistrée. Notez { $market } à côté de vos 24 mots. Il vous faudra les deux pour la restaurer.
market-backup-off = Vous ne gardez pas de sauvegarde sur un marché.
market-backup-current = Votre sauvegarde sur { $market } est à jour.
market-backup-checking = Allod vérifie que { $market } a toujours votre sauvegarde.
market-backup-also = Une sauvegarde à jour se trouve sur { $market }.
market-backup-shortened = Faute de place, elle omet une partie des envois de { $peers }. Vos propres données et tous vos prêts y sont.
market-backup-superseded = Un autre appareil a fait une sauvegarde plus récente sur { $market } ; celui-ci n’en fait plus. Pour la remplacer par ses données, choisissez de nouveau ce marché.
market-backup-behind = Allod met à jour votre sauvegarde sur { $market }.
market-backup-failing = { $market } est injoignable ou refuse votre dernière sauvegarde. Celle qui s’y trouve peut être incomplète et contenir ce que vous avez retiré depuis. Allod va réessayer.
market-backup-too-large = Vos données sont maintenant trop volumineuses pour { $market }. Enregistrez plutôt une sauvegarde dans un fichier. { $kept ->
        [0] Ne comptez pas sur l’ancienne : Allod la retire dès que vous retirez ou reprenez quelque chose.
       *[other] L’ancienne y reste jusqu’à ce que vous retiriez ou repreniez quelque chose.
    }
market-backup-restored = Votre sauvegarde sur { $market } n’est plus mise à jour depuis la restauration de vos données. Choisissez de nouveau un marché, ou retirez cette sauvegarde.
market-backup-thief = Si votre ancien appareil a été volé, la personne qui l’a connaît peut-être aussi ces 24 mots et pourrait lire toute nouvelle sauvegarde sur un marché. Dans ce cas, reprenez vos prêts et réinstallez Allod avec de nouveaux mots.
market-backup-deleting = { $market } n’a pas confirmé le retrait de votre ancienne sauvegarde. Allod va le redemander.
market-backup-stop = Supprimer la sauvegarde
market-backup-stopped = Le marché dit ne plus avoir de sauvegarde de cet appareil.
market-backup-replaced = Allod remplacera votre sauvegarde sur { $market } dès qu’il pourra joindre ce marché.
market-backup-holds = Votre ancienne sauvegarde sur { $market } le contiendra tant que vous ne l’aurez pas remplacée ou retirée.
market-backup-news = Votre sauvegarde
market-backup-news-deleting = Un marché n’a pas confirmé la suppression d’une ancienne
market-backup-news-too-large = Trop volumineuse pour le marché, et pas à jour
market-backup-news-superseded = Un autre appareil en a fait une plus récente
market-backup-news-behind = Pas à jour, peut contenir ce que vous avez retiré
market-backup-file = Enregistrer une sauvegarde dans un fichier
doctor-backup-market = { $market } en garde une, qu’Allod remplace après chaque modification
doctor-backup-pending = Allod vérifie ou met à jour celle qui est sur { $market }

## Aide.

help-backups-set-market = Garder plutôt une sauvegarde de 4 Mio au plus sur ce marché, et la remplacer après chaque modification ; pas pour les entreprises
help-backups-stop-market = Arrêter plutôt la sauvegarde sur un marché, et la retirer
help-restore-market = Récupérer la sauvegarde sur ce marché plutôt que dans un fichier
market-backup-risk-phone = Vous recevrez ensuite une fiche de secours, qui seule ouvre cette sauvegarde. Le marché ne peut pas la lire, mais peut la perdre ou garder d’anciennes versions.
