help-data-query = Lire vos fiches avec SQL
help-data-query-sql = Un seul SELECT, tel que SQLite le comprend
help-data-query-more = Chaque sorte de fiche est une table et chaque information une colonne, id en premier. sum() est exact, sauf dans une requête avec OVER. Pour voir les tables : allod data query "SELECT sql FROM sqlite_schema"
help-spending = Afficher où va votre argent, et lister les paiements correspondants
help-spending-show = Afficher vos dépenses et consommations, comme allod spending
help-spending-what = spend (dépenses), income (revenus), left-out (hors dépenses), energy, steps (pas), sleep (sommeil), weight (poids), pulse (pouls), ou le nom d’une entreprise [par défaut : spend]
help-spending-show-what = { help-spending-what }
help-spending-since = La date de début, ou une durée écoulée (90d)
help-spending-show-since = { help-spending-since }
help-spending-until = La date de fin
help-spending-show-until = { help-spending-until }
help-spending-by = day (jour), month (mois) ou year (année) [par défaut : month ; year pour une entreprise]
help-spending-show-by = { help-spending-by }
help-spending-more = { insights-guessed } { insights-left-out-guessed } Chaque devise est additionnée à part.
insights-none = Il n’y a encore rien à additionner. Pour obtenir vos relevés ou vos données de santé en fichiers : allod import --how
insights-empty = Importez un relevé bancaire pour voir où va votre argent.
insights-energy = Énergie
insights-average = Mois moyen
insights-choose = Mois ou année
insights-income = Entrées d’argent
insights-guessed = Les catégories sont déduites des libellés de votre banque.
insights-card = « Carte sans détail » est ce que vous avez réglé pour une carte. Importez le relevé de cette carte pour voir vos achats.
insights-left-out = Hors dépenses
insights-future = { $count ->
        [one] Pas encore compté : un paiement de { $amount } daté dans le futur.
       *[other] Pas encore comptés : { $count } paiements datés dans le futur, { $amount } au total.
    }
insights-skipped = { $count ->
        [one] Une fiche n’entre
       *[other] { $count } fiches n’entrent
    } dans aucun de ces chiffres : il y a plus de compteurs, d’unités ou de devises qu’Allod n’en additionne.

## Contracts

insights-renews = Se renouvelle pour { $months ->
        [12] un an
       *[other] { $months } mois
    }, { $sure ->
        [1] { $amount }
       *[other] environ { $amount }
    }
insights-dearer = Passe de { $before } à { $price }
insights-notice = Du nouveau cette semaine
insights-found-guessed = Allod devine ces contrats d’après le rythme de vos paiements.
insights-found-waiting = Allod cherche encore vos contrats.

## Energy

insights-against = Par rapport à { $year }
insights-change = { $percent ->
        [0] Stable
       *[other] { $percent } % de { $less ->
            [1] moins
           *[0] plus
        }
    }
insights-before = contre { $amount }
insights-pairs = À gauche : { $before }. À droite : { $year }.
insights-sources = Sources
search-unconfirmed = Non confirmé : { $sender }
## Refusals, and empty answers

query-nothing = Aucune ligne ne correspond.
insights-none-then = Il n’y a rien pour cette période.
insights-none-renews = Il faut trois mois de paiements pour repérer un contrat mensuel, et deux ans pour un contrat annuel. Allod n’en a pas encore trouvé.
insights-no-readings = Téléchargez vos relevés de compteur sur le site de votre fournisseur.
insights-each-reading = Toutes les mesures : { $kind }

## Spending

insights-in-currency = En { $unit }
insights-without-currency = Sans devise
insights-left-over = { $count ->
        [one] Une ligne n’est pas comptée
       *[other] { $count } lignes ne sont pas comptées
    } : il y a trop de compteurs, d’unités ou de devises.
insights-whole-year = Toute l’année
insights-nothing-then = Vos relevés ne montrent rien { $when }.
insights-by-company = Entreprises
insights-no-currency = Le fichier de ces paiements n’indique pas de devise.
insights-by-month = Dépenses par mois
insights-by-category = Catégories
insights-spending-guessed = Allod devine les catégories, et ce qui ne compte pas comme dépense. Pour voir ce qui est exclu : allod spending left-out
insights-left-out-guessed = Allod devine les remboursements, les virements vers vos comptes et les règlements de carte d’après les libellés, votre nom et vos comptes. Il peut se tromper. Un remboursement est déduit le mois où il arrive.
insights-got-back = Récupéré, au total

## Contracts

insights-end-it = Résilier le contrat
insights-cancelled-short = résilié
insights-debit-check = C’est peut-être la dernière facture. Sinon, demandez un remboursement, ou demandez à votre banque de bloquer ces paiements.
insights-notice-debit = Un contrat résilié a encore été prélevé.
insights-next-renewal = Prochain renouvellement
insights-notice-renews = Un contrat se renouvelle le { $day }.
insights-notice-dearer = Le prix d’un contrat a augmenté.

## Energy

insights-compared-days = { $days ->
        [one] sur 1 jour comparé
       *[other] sur { $days } jours comparés
    }
insights-health-empty = Importez un export de l’app Santé d’Apple, et vous verrez ici chaque journée.
insights-health-periods = Périodes
insights-health-by-day = Par jour
insights-health-by-month = Par mois
insights-health-by-year = Par année
insights-health-average = en moyenne
insights-health-method = Mode de calcul
insights-health-means = Chaque chiffre est la moyenne des jours qui en ont un.
insights-in-bed-only = Le temps au lit n’apparaît que pour les nuits où aucun appareil n’a mesuré votre sommeil.
insights-how-steps = Quand plusieurs appareils ont compté les mêmes minutes dans l’app Santé, Allod ne les compte qu’une fois : d’abord la montre, puis le téléphone, puis les autres. Le résultat est proche de celui de l’app Santé, mais peut s’en écarter.
insights-how-sleep = Une nuit compte pour le jour du réveil : à partir de 18 h, le sommeil compte pour le lendemain. Les minutes mesurées par plusieurs appareils ne comptent qu’une fois. Le résultat est proche de celui de l’app Santé, mais peut s’en écarter.
insights-how-weight = Le poids d’un jour est la moyenne d’un seul appareil ou d’une seule app : la montre, sinon le téléphone, sinon le premier par ordre alphabétique. L’app Santé peut afficher un autre chiffre.
insights-how-pulse = Le pouls d’un jour est la moyenne de toutes les mesures d’un seul appareil, sport compris : la montre, sinon le téléphone, sinon le premier par ordre alphabétique. Ce n’est pas votre pouls au repos, et l’app Santé peut afficher un autre chiffre.

## Columns and groups

insights-column-twelve = 12 mois
insights-column-payer = Versé par
insights-column-day = Jour
insights-column-month = Mois
insights-column-year = Année
insights-column-spent = Dépensé
insights-column-category = Catégorie
insights-column-company = Payé à
insights-column-next = Prévu le
insights-column-rose = A augmenté
