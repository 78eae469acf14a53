## L’installation de l’application du téléphone, et ses notifications.

push-news = Il y a du nouveau. Ouvrez Allod pour le voir.
push-reminder = Ouvrez Allod pour que vos prêts continuent.
install-title = Notifications
install-deaf = Les messages n’arrivent que si vous ouvrez Allod.
install-offer-both = Installer et recevoir les notifications
install-icon = Allod sur votre écran d’accueil
install-do = Installer
install-by-menu = Dans le menu du navigateur, choisissez Installer ou Ajouter à l’écran d’accueil.
install-notify = Me prévenir
install-you = Vous voyez
install-you-see = Qu’il y a du nouveau, ou qu’un prêt va passer en sommeil. Jamais qui ni quoi.
install-maker = L’éditeur du navigateur apprend
install-maker-learns = Quels relais préviennent ce téléphone, et quand. Le relais propre à un commerce révèle ce commerce.
install-relays = Les relais apprennent
install-relays-learn = Qui édite votre navigateur, une adresse durable pour le joindre, et la date de votre rappel.
install-on = Activées
install-off = Désactivées
install-is-on = Les notifications sont activées.
install-is-off = Les notifications sont désactivées.
install-stop = Désactiver
install-done = Terminé
install-silent = Les notifications par { $relays } n’ont pas pu être mises en place. Allod réessaiera tant qu’il est ouvert.
install-unsupported = Ce navigateur ne peut pas vous prévenir. Ouvrez Allod pour recevoir vos messages.
install-blocked = Votre navigateur bloque les notifications d’Allod. Autorisez-les dans ses réglages pour ce site, puis revenez ici.
install-iphone-before = Safari vide Allod après une semaine sans visite, et l’application installée démarre vide. Vous y transférerez ensuite vos données.
