## Erreurs.

reference-on-phone = Cette entreprise veut consulter vos informations à chaque fois au lieu d’en garder une copie. Il faut pour cela un ordinateur qui reste allumé : vous ne pouvez donc pas les prêter depuis un téléphone.
    .try = Allod sur un ordinateur
node-relays-code-not-for-phones = Ce code ne fonctionne pas sur un téléphone, car il ne nomme aucun relais. Utilisez-le sur un ordinateur, ou demandez un nouveau code qui en a un.
    .try = Allod sur un ordinateur
node-company-on-phone = C’est la sauvegarde d’une entreprise. Elle ne peut être restaurée que sur un ordinateur.
    .try = allod backup restore FICHIER

## La page.

phone-welcome = Bienvenue dans Allod
phone-welcome-line = Rien n’est prêté sans votre accord.
phone-restore = Restaurer une sauvegarde
phone-trust = Fournit l’application, et pourrait donc tout y lire.
phone-shared-domain = Le site de cette application, { $host }, partage son domaine avec cette entreprise ou son relais, qui pourraient tout y lire. Prenez Allod sur un site indépendant.
phone-no-backup = Si vous perdez ce téléphone ou les données de son navigateur, vous ne pourrez pas les reprendre.
phone-no-backup-title = Prêts non sauvegardés
phone-checked = Votre historique avec chaque entreprise est intact
phone-restored-open = Sur un téléphone, Allod n’a pas de phrase de passe. Gardez le verrouillage de l’écran activé.
phone-own-code = Pour afficher un code, ce téléphone a besoin de son propre relais.
relays-reach-phone = Votre téléphone n’a besoin de son propre relais que pour montrer un code.

## Ce que dit l’application sans son moteur. `cargo xtask web` le met dans index.html, donc en simples lignes.

shell-starting = Allod démarre…
shell-no-script = Allod a besoin de JavaScript. Activez-le pour ce site.
shell-lacking = Ce navigateur ne peut pas lancer Allod. En mode Isolement de l’iPhone, autorisez ce site. Sinon, prenez un Safari, Chrome ou Firefox récent, hors onglet privé ou autre application.
shell-in-other-app = Une autre application a ouvert cette page dans son propre navigateur, qui pourrait perdre vos prêts. Ouvrez-la dans Safari, Chrome ou Firefox depuis le menu de cette application.
shell-shared-address = Allod ne démarre pas ici, car d’autres pages à cette adresse pourraient lire vos données. Qui le fournit doit lui donner sa propre adresse web.
shell-no-storage = Votre navigateur ne laisse pas Allod enregistrer ses données. Autorisez ce site à le faire, quittez la navigation privée ou libérez de l’espace.
shell-not-loaded = Allod n’a pas pu être téléchargé. Vérifiez votre connexion à internet.
shell-elsewhere = Allod est maintenant ouvert dans un autre onglet. Vous pouvez fermer celui-ci.
shell-not-saved = Allod n’a pas pu enregistrer sur ce téléphone et s’est arrêté. Libérez de l’espace s’il est plein. Rouvrez ensuite Allod et vérifiez si votre dernière action a été enregistrée.
shell-crashed = Allod s’est arrêté de façon inattendue. Rouvrez-le et vérifiez si votre dernière action a été enregistrée.
shell-unreadable = Allod ne peut pas ouvrir les données de ce téléphone et ne les a pas modifiées.
shell-back = Revenir saisir l’adresse
shell-again = Rouvrir Allod
phone-checking = Recherche de nouveaux messages…
phone-quiet = Allod n’a pas relevé vos messages, pour que vos entreprises ne sachent pas quand vous scannez un code.
phone-quiet-check = Relever maintenant
phone-not-checked = Allod n’a pas pu relever vos messages. Certains attendent peut-être.
phone-lend-line = Pour les reprendre, il faut ce navigateur ou une sauvegarde. Ce qui a été lu ou transmis le reste.
phone-lend-line-private = <b>Pas d’onglet privé :</b> reprendre exige ce navigateur ou une sauvegarde. Ce qui a été lu le reste.
phone-app-from = Application fournie par { $host }
phone-sent-through = Envoi scellé par { $relays }
phone-app-from-first = Application fournie par { $host }, qui pourrait lire vos informations.
phone-new-relays = { $count ->
    [one] Nouveau relais : { $relays }. Il voit votre adresse IP.
   *[other] Nouveaux relais : { $relays }. Ils voient votre adresse IP.
}
phone-about-relay = À quoi sert un relais
phone-sheet-loading = Allod se charge. Vous pouvez déjà écrire.
phone-sheet-opening = Allod se charge.
phone-sheet-more = La suite de la demande s’affiche dans un instant.
phone-welcome-lend = Prêtez { $details }.
phone-welcome-details = vos informations
phone-welcome-take-back = Reprenez-les.
phone-scan-there = Vous avez déjà Allod ? Scannez-y le code.
phone-language = Français
