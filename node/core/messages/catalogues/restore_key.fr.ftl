# The key that a company publishes after a restore.

restore-key-init = Si vous devez un jour restaurer une sauvegarde, chaque client devra confirmer que c’est bien vous avant de vous prêter quoi que ce soit. Un site vérifié à l’avance le confirme pour tous : allod admin domain prove --help
restore-key-setup = Vérifiez ensuite votre site dans les réglages. Sans cela, après une restauration, chaque client devra confirmer que c’est vous.
restore-key-why = Après une restauration, chaque client doit confirmer que c’est vous. Un site vérifié au préalable le fait pour tous.
restore-key-missing = Ce fichier contient une nouvelle clé qui confirme votre restauration, et Allod ne l’a pas encore vue sur votre site. Publiez-le à la place de l’ancien pour retrouver vos clients, puis vérifiez : allod admin domain
restore-key-upload = La restauration a changé ce fichier. Déposez-le à nouveau pour retrouver vos clients.
restore-key-old-file = { $site } présente encore le fichier d’avant votre restauration. Publiez le nouveau. Si vous venez de le faire, votre hébergeur peut avoir besoin de quelques minutes.
restore-key-published = Votre site confirme votre restauration. Les clients en ligne reviennent dans les dix minutes, et les autres quand ils ouvrent Allod. Ceux qui n’avaient pas vérifié ce site auparavant doivent le confirmer eux-mêmes.
