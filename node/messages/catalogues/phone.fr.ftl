## Erreurs.

reference-on-phone = Cette entreprise veut consulter vos informations à chaque fois au lieu d’en garder une copie. Il faut pour cela un ordinateur qui reste allumé : vous ne pouvez donc pas les prêter depuis un téléphone.
    .try = Allod sur un ordinateur
node-markets-code-not-for-phones = Ce code ne fonctionne pas sur un téléphone, car il ne nomme aucun marché. Utilisez-le sur un ordinateur, ou demandez un nouveau code qui en a un.
    .try = Allod sur un ordinateur
node-company-on-phone = C’est la sauvegarde d’une entreprise. Elle ne peut être restaurée que sur un ordinateur.
    .try = allod restore FICHIER
node-passphrase-on-phone = Une phrase de passe ne protège pas les données que garde un navigateur. Vous ne pouvez donc pas en choisir sur un téléphone.
    .try = le verrouillage de votre téléphone

## La page.

phone-welcome = Bienvenue dans Allod
phone-trust = <b>Cette application vient de { $host }.</b> Qui gère ce site peut la modifier, et pourrait alors lire tout ce qu’elle contient. Un téléphone a aussi toujours besoin d’un marché : un site qui transmet vos messages scellés.
phone-shared-domain = <b>Cette application vient de { $host }, qui a le même domaine que cette entreprise ou son marché.</b> Ils pourraient la modifier et lire tout ce qu’elle contient. Prenez plutôt Allod sur un site indépendant.
phone-markets-lead = Ce code indique un marché. Si vous acceptez, Allod y contactera l’auteur du code, maintenant et par la suite.
phone-home-screen = Ajoutez d’abord Allod à votre écran d’accueil
phone-home-screen-how = Touchez Partager, puis Sur l’écran d’accueil. Ouvrez Allod depuis l’écran d’accueil et scannez de nouveau le code. Dans un onglet, votre iPhone retire vos données après sept jours sans visite.
phone-not-lasting = <b>Votre navigateur peut vider les données d’Allod.</b> Vous ne pourriez alors plus reprendre ce prêt ici : faites ensuite une sauvegarde.
phone-no-backup = Si vous perdez ce téléphone ou si votre navigateur vide ses données, il vous faudra une sauvegarde pour reprendre vos prêts.
phone-back-up = Sauvegarder
phone-open-by = <b>Rouvrez Allod d’ici le { $day }.</b> Ensuite, les entreprises ne pourront plus lire ce que vous tenez à jour pour elles avant votre prochaine visite.
phone-words-why = Il vous les faudra pour ouvrir une sauvegarde. Ils ne contiennent aucune de vos données.
phone-words-show = Les afficher
phone-check = Vérifier votre historique avec chaque entreprise
phone-checked = Votre historique avec chaque entreprise est intact
phone-lock-what = Allod demande votre phrase de passe à chaque démarrage, et après 30 minutes sans utilisation.
phone-passphrase-what = Elle verrouille les écrans de l’application, pas les données que garde votre navigateur. Seul le verrouillage du téléphone les protège.
phone-passphrase-remove = Retirer la phrase de passe
phone-passphrase-removed = Votre phrase de passe a été retirée.
phone-restored-open = Sur un téléphone, Allod n’a pas de phrase de passe. Gardez le verrouillage de l’écran activé.
phone-own-code = Pour afficher un code, ce téléphone a besoin de son propre marché.
markets-reach-phone = Un téléphone a toujours besoin d’un marché. Le code de chaque entreprise en nomme un : il ne vous faut le vôtre que pour afficher un code.

## Ce que dit l’application sans son moteur. `cargo xtask web` le met dans index.html, donc en simples lignes.

shell-starting = Allod démarre. Si rien ne se passe, activez JavaScript ou mettez votre navigateur à jour.
shell-lacking = Ce navigateur ne peut pas faire fonctionner Allod. Ouvrez le lien dans une version récente de Safari, Chrome ou Firefox, hors d’un onglet privé ou d’une autre application.
shell-shared-address = Allod ne démarre pas ici, car d’autres pages à cette adresse pourraient lire vos données. Qui le fournit doit lui donner sa propre adresse web.
shell-no-storage = Votre navigateur ne laisse pas Allod enregistrer ses données. Autorisez ce site à le faire, quittez la navigation privée ou libérez de l’espace.
shell-not-loaded = Allod n’a pas pu être téléchargé. Vérifiez votre connexion à internet.
shell-elsewhere = Allod est maintenant ouvert dans un autre onglet. Vous pouvez fermer celui-ci.
shell-not-saved = Allod n’a pas pu enregistrer sur ce téléphone et s’est arrêté. Libérez de l’espace s’il est plein. Rouvrez ensuite Allod et vérifiez si votre dernière action a été enregistrée.
shell-crashed = Allod s’est arrêté de façon inattendue. Rouvrez-le et vérifiez si votre dernière action a été enregistrée.
shell-unreadable = Allod ne peut pas ouvrir les données de ce téléphone et ne les a pas modifiées.
shell-again = Rouvrir Allod
