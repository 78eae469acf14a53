# The key that a company publishes after a restore.

restore-key-init = Si vous devez un jour restaurer une sauvegarde, chaque client devra confirmer que c’est bien vous avant de vous prêter quoi que ce soit. Un site vérifié à l’avance le confirme pour tous : allod admin domain prove --help
restore-key-setup = Vérifiez ensuite votre site dans les réglages. Sans cela, après une restauration, chaque client devra confirmer que c’est vous.
