## Errors.

node-checkout-none = Vous n’avez pas configuré la commande en ligne.
    .try = allod checkout set https://boutique.example/commande/
node-checkout-bad-page = Indiquez l’adresse complète de votre page de commande, telle que votre navigateur l’affiche. Elle doit commencer par https:// et ne pas contenir de #.
    .try = allod checkout set https://boutique.example/commande/
node-checkout-other-site = La page de commande est sur { $host }, mais votre site vérifié est { $site }. Vos clients ne sont renvoyés que vers votre site vérifié.
    .try = une page de { $site }, ou allod admin domain prove { $host }
node-checkout-too-long = Une commande peut vous prêter une adresse pendant { $days } jours au plus.
    .try = la même commande avec --for 60d
node-checkout-needs-app = La commande en ligne a besoin de l’adresse de l’application que son bouton ouvre.
    .try = allod admin app https://app.example
node-checkout-needs-relay = La commande en ligne a besoin d’un relais, car c’est par lui que les téléphones vous joignent.
    .try = allod relay add relais.example
node-checkout-outdated = La commande en ligne ne fonctionne plus depuis que vous avez retiré son relais ou votre site vérifié. Configurez-la de nouveau.
    .try = allod checkout set { $page }

## The check of the published files.

check-checkout = commande en ligne
checkout-published = { $site } a les fichiers actuels de votre commande en ligne, et les téléphones peuvent les lire.
checkout-file-unanswered = { $url } n’a pas répondu en HTTPS à une adresse publique. Allod n’a donc pas pu le vérifier.
    .try = ouvrir cette adresse dans un navigateur, puis allod checkout
checkout-file-missing = { $url } est absent. Vos clients ne peuvent donc pas encore commander avec Allod.
    .try = allod checkout --to DIR ou allod checkout --wordpress ZIP, puis déposer le résultat
checkout-file-redirected = { $url } redirige vers une autre adresse. Votre site doit servir le fichier à cette adresse exacte.
    .try = supprimer la redirection de /.well-known/, puis allod checkout
checkout-file-differs = { $url } n’est pas le fichier actuel, et les commandes avec Allod peuvent échouer. Déposez le fichier actuel, et videz le cache de votre site.
    .try = allod checkout --to DIR ou allod checkout --wordpress ZIP, puis déposer le résultat
checkout-file-no-cors = Les téléphones ne peuvent pas lire { $url }. Votre serveur web doit l’envoyer avec l’en-tête « Access-Control-Allow-Origin: * », une seule fois.
    .try = pour Apache, déposer aussi .htaccess ; pour nginx, add_header Access-Control-Allow-Origin *;

## Output.

checkout-summary = Vos clients reviennent sur { $page } avec un code colis. Chaque commande vous prête un nom et une adresse pendant { $days ->
    [one] { $days } jour.
   *[other] { $days } jours.
    }
checkout-carriers = Vous pouvez les transmettre à : { $names }.
checkout-no-carrier = Vous n’avez indiqué aucun transporteur. Faites-le avant la première commande : allod admin recipient add DPD --site dpd.example --purpose delivery --gets contact/me/name contact/me/address
checkout-with-invoices = Vous pouvez les faire figurer sur la facture de la commande.
checkout-wrote-files = allod.json, allod.js et .htaccess sont enregistrés dans { $folder }. Leur place est dans le dossier /.well-known/ de votre site.
checkout-wrote-plugin = { $file } est enregistré. Dans WordPress, téléversez-le sous Extensions, puis activez l’extension. Si vous aviez déposé allod.json à la main, supprimez cette copie.
checkout-tag = Cette balise va sur cette page, et sur chaque page qui demande une adresse de livraison :
checkout-write-again = Pour obtenir les fichiers actuels : allod checkout --to DIR, ou allod checkout --wordpress ZIP
checkout-check-later = Après le dépôt, vérifiez de nouveau : allod checkout
checkout-remove-ask = Vos clients ne pourront plus commander avec Allod. Les commandes en cours ne changent pas. Retirer la commande en ligne ?
checkout-removed = La commande en ligne est retirée. Enlevez son bouton de votre site, mais laissez-y allod.json : vos codes de comptoir en ont besoin.
checkout-upload-again = La commande en ligne a de nouveaux fichiers, et ne fonctionnera qu’après leur dépôt : allod checkout --to DIR, ou allod checkout --wordpress ZIP
checkout-code-asks = commande en ligne

## The page.

page-checkout = Commande en ligne
page-checkout-lead = Vos clients commandent avec Allod, et votre site ne reçoit ni leur nom ni leur rue.
page-checkout-page = Page
page-checkout-page-how = Votre page de commande, comme https://boutique.example/commande/
page-checkout-lasts = Durée de chaque prêt
page-checkout-carriers = Transporteurs
page-checkout-add-carrier = Indiquer votre transporteur
page-checkout-add-relay = Ajouter un relais
page-checkout-invoices = Factures
page-checkout-invoices-how = Mes factures doivent porter le nom et l’adresse du client
page-checkout-invoices-named = Avec nom et adresse
page-checkout-invoices-unnamed = Sans nom ni adresse
page-checkout-change = Modifier ces réglages
page-checkout-saved = C’est enregistré, pour les prochaines commandes.
page-checkout-saved-upload = C’est enregistré. Déposez maintenant les fichiers ou l’extension.
page-checkout-put = Déposez ces deux fichiers dans ce dossier
page-checkout-put-how = Votre serveur web a aussi besoin des réglages ci-dessous.
page-checkout-tag = Ajoutez cette balise à vos pages de commande
page-checkout-check = Vérifiez votre site
page-checkout-in-place = Fichiers en place
page-checkout-headers = Réglages de votre serveur web
page-checkout-headers-how = Les téléphones ont besoin de l’en-tête « Access-Control-Allow-Origin: * » sur allod.json. Avec Apache, ajoutez ces lignes au fichier .htaccess du même dossier.
page-checkout-wordpress = Avec WordPress
page-checkout-wordpress-how = À la place des étapes 1 et 2, téléversez ceci sous Extensions, puis activez l’extension. Si vous aviez déposé allod.json à la main, supprimez cette copie.
page-checkout-remove = Retirer la commande en ligne
page-checkout-remove-what = Vos clients ne pourront plus commander avec Allod. Les commandes en cours ne changent pas.
page-checkout-upload = Déposez les fichiers de la commande en ligne
page-checkout-upload-why = Allod n’a pas encore vu les fichiers actuels sur votre site. Déposez-les, puis vérifiez.
page-checkout-broken = Vos clients ne pourront commander avec Allod qu’après une nouvelle configuration.
page-checkout-has-file = Ce fichier fait partie de votre commande en ligne, dont les fichiers se déposent ensemble.
audit-operation-set-checkout = la commande en ligne
audit-operation-remove-checkout = le retrait de la commande en ligne

## Help.

help-checkout = Permettre de commander sur votre site sans lui donner d’adresse
help-checkout-set = Configurer ou modifier la commande en ligne, et enregistrer les fichiers de votre site
help-checkout-set-page = La page de commande où vos clients reviennent, comme https://boutique.example/commande/
help-checkout-set-lasts = Durée pendant laquelle chaque commande vous prête l’adresse (par défaut : 30d)
help-checkout-set-invoices = Demander aussi de faire figurer le nom et l’adresse sur la facture
help-checkout-remove = Ne plus prendre de commandes avec Allod ; celles en cours ne changent pas
help-checkout-folder = Enregistrer dans ce dossier les fichiers du /.well-known/ de votre site (par défaut pour set : well-known)
help-checkout-wordpress = Enregistrer une extension WordPress qui sert les fichiers et ajoute le bouton
