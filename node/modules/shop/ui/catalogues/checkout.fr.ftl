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
