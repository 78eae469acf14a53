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
offers-years = { $count ->
    [one] un an
   *[other] { $count } ans
 }
offers-days = { $count ->
    [one] un jour
   *[other] { $count } jours
 }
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
