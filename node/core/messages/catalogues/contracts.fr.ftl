## Contracts

contracts-place = Contrats
contracts-by-price = Contrat à { $amount }
contracts-price-unknown = Pas encore connu
contracts-source-payments = D’après vos paiements
contracts-source-bill = D’après une facture
contracts-source-notice = Tarif annoncé
contracts-source-offer = D’après l’offre choisie
contracts-source-former = Estimé d’après l’ancien contrat
contracts-source-you = Saisi par vous
contracts-days = { $count ->
        [one] { $count } jour
       *[other] { $count } jours
    }
contracts-weeks = { $count ->
        [one] { $count } semaine
       *[other] { $count } semaines
    }
contracts-months = { $count } mois

## A company’s page

company-page-has = Ce qu’elle sait de vous
