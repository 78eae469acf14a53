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
## Les offres d’une entreprise.

offers-place-standing = Pour tous
offers-place-quote-requests = Demandes de devis
offers-place-all = Toutes
offers-write = Nouvelle offre
offers-empty = Pas encore d’offre. Chacun les compare dans son propre Allod.
offers-reach = Votre audience
offers-reach-followers = Clients qui suivent vos offres
offers-reach-domain = Faites vérifier votre site pour y vendre
offers-for-customer = Réponse à { $peer }
offers-for-stranger = Réponse sur un marché
offers-customer-chose = { $count ->
    [one] Offre choisie
   *[other] Offres choisies
 }
offers-chosen-next = Choisir n’est pas acheter : à vous d’envoyer le contrat ou de confirmer la commande.
offers-who-may = Qui peut la choisir
offers-no-criteria = Tout le monde
offers-only-requester = Seulement la personne qui l’a demandée
offers-you-get = Vous demandez
offers-kept-for = { $purpose }, pendant { $span }
offers-terms-none = Aucune acceptée
offers-terms-theirs = Les siennes, signées si l’offre est choisie
offers-change = Modifier l’offre
offers-change-how = Elle remplace l’offre actuelle. Ceux qui l’ont choisie restent vos clients.
offers-publish-how = Elle part vers les clients qui vous suivent et vers vos marchés, où tout le monde peut la lire et voir votre site.
offers-withdraw-title = Retirer « { $name } » ?
offers-withdraw-how = Une fois prévenus, les gens ne pourront plus la choisir. Ceux qui l’ont choisie restent vos clients.
offers-withdrawn-said = L’offre est retirée.

## Le formulaire.

offers-which-category = Que proposez-vous ?
offers-not-stated = non précisé
offers-form-rest = Certaines parties de cette offre viennent d’un fichier. Elles ne figurent pas ici, et ne changent pas.
offers-form-areas = Où
offers-form-areas-how = (par exemple FR, ou FR-69, FR-38)
offers-form-price = Prix TTC
offers-form-price-once = Prix payé une fois
offers-form-price-kwh = Prix du kWh
offers-form-kwh-how = (0 si la consommation est comprise)
offers-form-price-rates = Prix du kWh en heures creuses
offers-form-asks-how = Prévoyez de quoi joindre la personne.
offers-form-keeps = Durée
offers-form-facts = Engagement et détails
offers-form-requires = Limiter qui peut la choisir
offers-form-requires-how = Ces critères sont visibles. Les réponses sont arrondies et non prouvées.
offers-form-adult = Seulement les personnes de 18 ans ou plus
offers-form-min = Au moins
offers-form-max = Au plus
offers-unit-age-band = Début de la tranche : 0, 18, 26, 35, 50 ou 65
offers-unit-monthly = Par mois, dans la devise de votre prix
offers-unit-energy-yearly = kWh par an
offers-unit-energy-night-share = Pourcentage consommé de 22 h à 6 h
offers-wrong-name = Donnez un nom court à l’offre.
offers-wrong-taken = Vous avez déjà une offre de ce nom. Modifiez-la, ou choisissez un autre nom.
offers-wrong-areas = Dites où l’offre est proposée, par exemple FR ou FR-69. Ne citez chaque zone qu’une fois.
offers-wrong-valid = Choisissez une date de fin dans l’année qui vient.
offers-wrong-requires = Un critère s’écrit en chiffres, et son « au moins » ne peut pas dépasser son « au plus ».
offers-wrong-missing = Avec des heures creuses, il faut les deux prix du kWh.
offers-wrong-number = Écrivez le montant en chiffres, sans signe, par exemple 15,50.
offers-wrong-integer = Écrivez un nombre entier, par exemple 12.
offers-wrong-other = Un élément de cette offre est trop long, ou illisible.

## Les souhaits.

offers-filter-area = Zone, par exemple FR-69
offers-filter-any = Toutes
offers-quote-requests-none = Aucune demande de devis ouverte.
offers-from-customers = Vos clients
offers-from-markets = Marchés
offers-quote-request-title = { $category }, zone { $area }
offers-quote-request-of-stranger = Quelqu’un sur un marché
offers-quote-request-answered = Répondu
offers-quote-request-unanswered = Sans réponse
offers-quote-request-gone = Cette demande de devis n’est plus ouverte.
offers-quote-request-full = Vous avez fait trois offres : c’est le maximum.
offers-quote-request-unproven = Non prouvé
offers-quote-request-terms = Conditions des clients
offers-quote-request-terms-accepted = Ses conditions, que vous acceptez
offers-quote-request-terms-open = Ses conditions, que vous n’avez pas acceptées
offers-take-terms = Signer les conditions de ce client si l’offre est choisie
offers-reuse-title = Offre existante
offers-answer = Envoyer l’offre
offers-answer-how = Seul ce client la reçoit.
offers-answer-relay-how = Seule cette personne peut la lire. Ses marchés voient votre site et votre adresse IP. Si elle la choisit, Allod vous relie.

## Aujourd’hui.

offers-today-quote-requests = { $count ->
        [one] Une demande attend votre offre
       *[other] { $count } demandes attendent votre offre
    }
offers-today-relays = Demandes de devis sur vos marchés
offers-today-chosen = A choisi « { $offer } » : envoyez le contrat
offers-today-chosen-many = { $count ->
        [1000] Choisie par au moins { $count } clients
       *[other] Choisie par { $count } clients
    }
offers-today-customer = Voir sa fiche
offers-notice-chosen = Un client a choisi une de vos offres.
offers-notice-chosen-how = Ouvrez Allod pour voir de qui il s’agit.
