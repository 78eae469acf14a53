## Contracts

contracts-place = Contrats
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
contracts-by-price = Contrat à { $amount }
contracts-renews = Renouvellement
contracts-next = Vers le { $day }
contracts-missed = Était attendu le { $day }
contracts-estimated = Estimé d’après vos paiements. Vérifiez le préavis dans chaque contrat.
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
contracts-named = Ce contrat s’appelle désormais { $name }.

## A company’s page

company-page-has = Ce qu’elle sait de vous
company-page-income = Voir ce qu’elle vous a versé
company-page-paid = Payé
company-page-asked = Devis demandé
company-page-offered = { $count ->
    [one] Une offre
   *[other] { $count } offres
 }
company-page-chosen = Vous avez choisi son offre
