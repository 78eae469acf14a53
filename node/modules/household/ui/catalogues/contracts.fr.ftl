## Contracts

contracts-one = Contrat
contracts-count = { $count ->
        [one] 1 contrat
       *[other] { $count } contrats
    }
contracts-each-month = Chaque mois
contracts-a-month = par mois
contracts-a-year = par an
contracts-rises = Hausses de prix
contracts-rise = +{ $amount } par an
contracts-column-next = Prochain paiement
contracts-column-changes = Évolution
contracts-column-month = Par mois
contracts-column-end = Fin
contracts-price = Prix
contracts-before = Avant le { $day }
contracts-ended = Terminés
contracts-cancelled = Résilié
contracts-renews = Renouvellement
contracts-next = { $sure ->
        [1] Le { $day }
       *[other] Vers le { $day }
    }
contracts-not-covered = Pas encore de relevé pour le { $day }
contracts-missed = Était attendu le { $day }
contracts-estimated = Estimé d’après vos paiements, à défaut de facture, d’offre ou de saisie.
contracts-with-others = { $count ->
        [one] Avec 1 autre
       *[other] Avec { $count } autres
    }
contracts-compare = Comparer
contracts-see-choice = Voir votre choix
contracts-switched = Remplacé
contracts-final-bill = Une dernière facture peut suivre
contracts-ends = { $sure ->
        [1] Fin le { $day }
       *[other] Fin vers le { $day }
    }
contracts-notice-given = Résiliation du { $day }
contracts-charged-after = A prélevé { $amount } le { $day }, après votre résiliation
contracts-switched-short = remplacé
contracts-name-hint = par exemple « Voiture » ; visible par vous seulement
contracts-not-paid-yet = Pas encore de paiement
contracts-source = Origine
contracts-overruled = Trouvé par Allod
contracts-announced = Tarif annoncé
contracts-from = À partir du { $day }
contracts-announced-short = { $amount } dès le { $day }
contracts-notice = Préavis
contracts-notice-by = Dernier jour pour résilier
contracts-notice-by-short = Préavis : { $day }
contracts-notice-passed = C’était le { $day }
contracts-days-left = { $count ->
        [0] Dernier jour
        [one] Encore 1 jour
       *[other] Encore { $count } jours
    }
contracts-news-notice = Se renouvelle le { $renews }, sauf résiliation d’ici le { $day }
contracts-news-renews = Se renouvelle le { $day }
contracts-news-payment = { $sure ->
        [1] Prochain paiement de { $amount }
       *[other] Prochain paiement d’environ { $amount }
    }
contracts-news-was = au lieu de { $amount }
contracts-news-changed = Désormais { $price }, au lieu de { $before }
contracts-news-announced = { $price } à partir du { $day }, au lieu de { $before }
contracts-notification-notice = Vous avez jusqu’au { $day } pour résilier un contrat.
contracts-edit = Modifier le contrat
contracts-edit-line = Votre saisie prime sur les factures, jusqu’à ce que vous vidiez la case.
contracts-edit-found = laissez vide pour { $found }
contracts-edit-every = Périodicité
contracts-edit-automatic = Laisser Allod le déduire
contracts-edit-renews = Date d’échéance
contracts-edit-renews-hint = puis chaque année
contracts-edit-unit = Compté en
contracts-unit-days = jours
contracts-unit-weeks = semaines
contracts-unit-months = mois
contracts-wrong-amount = Indiquez le montant d’un paiement, par exemple 29,90.
contracts-wrong-renews = Indiquez le jour, le mois et l’année de l’échéance.
contracts-wrong-notice = Indiquez le préavis en nombre entier, d’un an au plus.
contracts-none-named = Aucun de vos contrats ne s’appelle « { $name } ».
    .try = allod contract list
contracts-which = Plusieurs contrats correspondent : { $contracts }.
    .try = allod contract show { $id }

## Help

help-contract = Lister ou corriger vos contrats et abonnements
help-contract-list = Lister vos contrats, avec leur prix et leur prochain paiement
help-contract-show = Afficher un contrat : son prix, son renouvellement et son préavis
help-contract-show-which = Son entreprise, son nom ou son identifiant
help-contract-correct = Corriger le nom, le prix, le renouvellement ou le préavis d’un contrat
help-contract-correct-more = Ce que vous indiquez l’emporte sur les paiements, les factures et les offres. Une valeur vide le retire.
help-contract-correct-which = Son entreprise, son nom ou son identifiant
help-contract-correct-name = Le nom que vous lui donnez
help-contract-correct-amount = Le montant d’un paiement
help-contract-correct-every = Le rythme des paiements : 1, 2 ou 4 weeks, ou 1, 2, 3, 6 ou 12 months
help-contract-correct-renews = Le jour de son échéance, puis chaque année
help-contract-correct-notice = Le préavis, par exemple 30 days ou 2 months

## A company’s page

company-page-income = Voir ce qu’elle vous a versé
company-page-paid = Payé
company-page-asked = Devis demandé
company-page-offered = { $count ->
    [one] Une offre
   *[other] { $count } offres
 }
company-page-chosen = Vous avez choisi son offre
