insights-so-far = { $when }, jusqu’ici
insights-when-in = en { $name }
insights-when-on = le { $day }
insights-when-between = du { $since } au { $until }
insights-when-since = depuis le { $day }
insights-when-until = jusqu’au { $day }
insights-when-ever = en tout
insights-price = { $amount } { $months ->
        [1] par mois
        [12] par an
       *[other] tous les { $months } mois
    }
insights-price-weeks = { $amount } { $weeks ->
        [1] par semaine
       *[other] toutes les { $weeks } semaines
    }
insights-price-paused = { $amount } par mois ({ $count } fois par an)
insights-debit-late = { $name } a prélevé { $amount } le { $day }, après la fin du contrat
insights-debit-since = { $name } a prélevé { $amount } le { $day }, après votre résiliation
insights-found = Allod a trouvé { $count ->
        [one] un paiement régulier
       *[other] { $count } paiements réguliers
    }, environ { $amount } par mois
