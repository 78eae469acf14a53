companies-merge-counts = Elles ne feront plus qu’une entreprise, appelée { $name }. Leurs paiements, e-mails et lettres compteront ensemble, y compris ceux à venir.
companies-merge-requests = Vos demandes à { $name } partiront par Allod vers la relation « { $peer } », avec ce qu’elles contiennent, par exemple une nouvelle adresse. Ne dites oui que si vous savez que c’est bien cette entreprise.
companies-merge-letters = Vos lettres à { $name } iront à { $to }.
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
payments-counted = { $count ->
        [0] {""}
        [one] un paiement
       *[other] { $count } paiements
    }{ $refunds ->
        [0] {""}
       *[other] { payments-and }{ payments-refunds }
    }
payments-and = { $count ->
        [0] {""}
       *[other] {" "}et{" "}
    }
payments-refunds = { $refunds ->
        [one] un remboursement
       *[other] { $refunds } remboursements
    }
## How far the statements go.

statements-as-of = au { $day }
statements-end = Vos relevés s’arrêtent au { $day }
statements-ends = Fin de vos relevés : { $days }
statements-none = Sans relevé, Allod ne voit pas ce que vous avez payé
duplicates-shared = { $one } et { $other } semblent avoir { $count ->
    [one] un paiement en commun :
   *[other] { $count } paiements en commun, par exemple
 } { $payee }, { $amount } le { $day }.

## The letter.

terms-letter-subject = Mes conditions pour l’utilisation de mes données personnelles
terms-letter-greeting = Madame, Monsieur,
terms-letter-opening = Je vous propose les conditions suivantes pour les données personnelles que je vous ai confiées ou vous confierai :
terms-letter-answer = Je vous remercie de m’indiquer par écrit si vous les acceptez, les refusez ou en proposez d’autres. Elles ne formeront un accord entre nous que si vous les acceptez expressément. Votre silence ne vaudra pas acceptation.
terms-letter-rights = Quelle que soit votre réponse, je conserve tous les droits que la loi me reconnaît.
terms-letter-closing = Je vous prie d’agréer, Madame, Monsieur, mes salutations distinguées.
