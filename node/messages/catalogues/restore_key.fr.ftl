# The key that a company publishes after a restore.

restore-key-init = Si vous devez un jour restaurer une sauvegarde, vos clients mettront leurs prêts en pause pendant 72 heures. Avec un site vérifié à l’avance, vous pourrez mettre fin à cette pause en quelques minutes : allod domain prove --help
restore-key-setup = Ensuite, faites vérifier votre site dans les Réglages. Sinon, si vous devez un jour restaurer une sauvegarde, vos clients mettront leurs prêts en pause pendant 72 heures.
restore-key-why = Si vous devez un jour restaurer une sauvegarde, vos clients mettront leurs prêts en pause pendant 72 heures. Avec un site vérifié à l’avance, vous pourrez mettre fin à cette pause en quelques minutes.
restore-key-missing = Ce fichier contient une nouvelle clé qui confirme votre restauration, et Allod ne l’a pas encore vue sur votre site. Publiez-le à la place de l’ancien pour mettre fin à la pause de vos clients, puis vérifiez : allod domain
restore-key-upload = Vous avez restauré une sauvegarde, et le fichier ci-dessous contient donc une nouvelle clé. Publiez-le à la place de l’ancien pour mettre fin à la pause de vos clients, puis vérifiez qu’il est en place.
restore-key-old-file = { $site } présente encore le fichier d’avant votre restauration. Publiez le nouveau. Si vous venez de le faire, votre hébergeur peut avoir besoin de quelques minutes.
restore-key-published = Votre site confirme votre restauration. Les clients en ligne mettent fin à leur pause dans les dix minutes, et les autres à leur retour. Elle dure toujours 72 heures pour ceux qui n’avaient pas vérifié ce site auparavant, ou qui utilisent un Allod plus ancien.
