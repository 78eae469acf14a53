# The key that a company publishes after a restore.

restore-key-init = Si vous devez un jour restaurer une sauvegarde, vos clients mettront leurs prêts en pause pendant 72 heures. Avec un site vérifié à l’avance, vous pourrez mettre fin à cette pause en quelques minutes : allod domain prove --help
restore-key-setup = Vérifiez ensuite votre site dans les réglages. Sans cela, restaurer une sauvegarde suspend les prêts de vos clients pendant 72 heures.
restore-key-why = Restaurer une sauvegarde suspend les prêts de vos clients pendant 72 heures. Un site vérifié au préalable y met fin en quelques minutes.
restore-key-missing = Ce fichier contient une nouvelle clé qui confirme votre restauration, et Allod ne l’a pas encore vue sur votre site. Publiez-le à la place de l’ancien pour mettre fin à la pause de vos clients, puis vérifiez : allod domain
restore-key-upload = La restauration a changé ce fichier. Déposez-le à nouveau pour mettre fin à la pause de vos clients.
restore-key-old-file = { $site } présente encore le fichier d’avant votre restauration. Publiez le nouveau. Si vous venez de le faire, votre hébergeur peut avoir besoin de quelques minutes.
restore-key-published = Votre site confirme votre restauration. Les clients en ligne mettent fin à leur pause dans les dix minutes, et les autres à leur retour. Elle dure toujours 72 heures pour ceux qui n’avaient pas vérifié ce site auparavant, ou qui utilisent un Allod plus ancien.
