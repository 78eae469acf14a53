## Erreurs.

node-offers-only-companies = Seule une entreprise répond aux demandes de devis et fait des offres. Cet Allod est celui d’un particulier.
    .try = allod quote list
node-offers-quote-request-over = La demande de devis { $id } n’est pas ouverte. Elle a pris fin, ou aucun de vos marchés ne l’affiche.
    .try = allod quote received
node-offers-other-category = Cette offre est dans la catégorie { $offer }, et la demande de devis dans la catégorie { $quote_request }.
    .try = retirez "category" du fichier de l’offre, ou répondez à une autre demande de devis

## Mots communs au terminal et à la page.

offers-price-once = { $amount } en une fois
offers-price-monthly = { $amount } par mois
offers-price-kwh = { $amount } le kWh
offers-price-hours = { $amount } de { $from } à { $to }
offers-price-meter = { $amount } en heures creuses
offers-price-days = { $amount } à certaines heures de certains jours
offers-price-free = gratuit
offers-plain-name = Notre offre
offers-state-sent = envoyée
offers-state-queued = en attente d’envoi
offers-state-unsent = non remise
offers-state-expired = expirée
offers-state-withdrawn = retirée
offers-state-replaced = remplacée
offers-state-leaving = terminée ; certains l’ignorent peut-être encore
offers-state-chosen = choisie
offers-state-closed = demande de devis close
offers-closed = Cette offre ne peut plus être choisie. Allod ne sait pas pourquoi une demande de devis prend fin.
offers-closed-at-relays = Vos marchés n’affichent plus cette demande de devis. Allod ne sait pas pourquoi.
offers-offer-sent = { $relay } l’a reçue.
offers-offer-queued = { $relay } ne l’a pas encore. Allod continue d’essayer.
offers-offer-unsent = Aucun marché ne la détient. La demande de devis a pris fin, ou ses marchés ont refusé cette offre.
offers-withdrawal-sent = { $relay } ne l’affiche plus.
offers-withdrawal-queued = { $relay } l’affiche peut-être encore. Allod continue d’essayer de le prévenir.
offers-withdrawal-unsent = La personne la voit peut-être encore, mais son choix serait refusé.
offers-customer-offer-sent = { $peer } l’a reçue.
offers-customer-offer-queued = { $peer } ne l’a peut-être pas encore. Elle partira à votre prochain contact.
offers-customer-withdrawal-sent = { $peer } ne la voit plus.
offers-customer-withdrawal-queued = { $peer } peut encore la voir jusqu’à votre prochain contact.
offers-followers = { $count ->
    [0] Aucun client ne suit encore vos offres de cette catégorie.
    [one] Un client suit vos offres de cette catégorie, et la reçoit dès qu’il est en contact avec vous.
   *[other] { $count } clients suivent vos offres de cette catégorie, et la reçoivent dès qu’ils sont en contact avec vous.
 }
offers-followers-later = Les clients qui l’ont reçue seront prévenus à votre prochain contact.
offers-at-no-relay = Elle n’est sur aucun marché. Il vous faut pour cela un site web vérifié, et un relais qui héberge un marché où vous vendez.
offers-behind = Les demandes de devis sur { $relay } ne sont peut-être pas à jour. Ce marché n’a pas répondu, ou Allod est encore en train de les lire.
offers-cut = Vos marchés ont plus de demandes de devis qu’Allod n’en garde : les plus anciennes manquent. Vendez dans moins de zones ou de catégories pour les voir toutes.

## Affichage.

offers-no-quote-requests = Aucune demande de devis ouverte n’a été trouvée. Vos clients vous envoient les leurs. Pour celles d’autres personnes : allod relay add URL --sell CATÉGORIE --area FR
offers-quote-requests-how = Pour répondre : allod offer make { $id } --price "620.00 EUR"
offers-none = Vous n’avez fait aucune offre. Pour en publier une : allod offer publish FICHIER
offers-published = « { $name } » fait maintenant partie de vos offres ({ $id }) : { $price }.
offers-made = Vous avez répondu par « { $name } » ({ $id }) : { $price }.
offers-withdrawn = « { $name } » ({ $id }, { $price }) a pris fin. Ceux qui l’ont choisie restent vos clients.
offers-no-terms = Elle ne cite pas de conditions que vous acceptez : qui prête à ses propres conditions ne pourra pas la choisir telle quelle. Voir : allod terms accept --help
offers-terms-accepted = Vous acceptez ces conditions du client :
offers-terms-open = Vous n’acceptez pas encore ces conditions. Pour les signer si votre offre est choisie, ajoutez --take-terms à allod offer make :
offers-stranger = une personne inconnue
offers-everybody = tout le monde
offers-column-quote-request = Demande de devis
offers-column-says = Message
offers-column-from = De
offers-column-tells = Réponses (sans preuve)
offers-column-quotes = Vos offres
offers-column-offer = Offre
offers-column-name = Nom
offers-column-for = Pour
offers-column-price = Prix
offers-column-chosen = Choisie par

## Aide.

help-quote-received = Lister les demandes de devis ouvertes des clients et des marchés de votre entreprise
help-quote-received-quote-request = Afficher cette seule demande de devis, avec les conditions du client : son identifiant, ou ses premières lettres
help-quote-received-category = Seulement cette catégorie, par exemple energy
help-quote-received-area = Seulement les demandes de devis de cette zone, par exemple FR ou FR-69
help-quote-received-from = Seulement celles des clients (customers), ou celles des marchés (markets)
help-quote-received-offline = N’interroger aucun marché, et lister ce qui a déjà été lu
help-offer-sent = Lister les offres de votre entreprise, et qui les a choisies
help-offer-publish = Publier une offre de votre entreprise pour ses abonnés et ses marchés, à la place de celle du même nom
help-offer-publish-file = L’offre, en JSON ; voir la page make-offers.md du guide
help-offer-withdraw = Retirer une offre de votre entreprise
help-offer-withdraw-offer = L’identifiant de l’offre, ou ses premières lettres
help-offer-make = Répondre à une demande de devis par une offre de votre entreprise, trois fois au plus
help-offer-make-quote-request = L’identifiant de la demande de devis dans allod quote received, ou ses premières lettres
help-offer-make-price = Un paiement unique, taxes comprises, par exemple "620.00 EUR"
help-offer-make-file = L’offre entière, en JSON
help-offer-make-name = Le nom de l’offre
help-offer-make-ask = Ce que la personne prête en la choisissant, comme contact/me/name ; peut se répéter
help-offer-make-valid = Combien de temps on peut la choisir : une durée ou une date [par défaut : 30d]
help-offer-make-take-terms = Signer les conditions de ce client si l’offre est choisie, même si vous ne les acceptez pas de tout le monde
