## Help

help-search = Cherche des mots dans vos informations, le meilleur résultat d’abord
help-search-text = Des mots, ou leurs premières lettres ; accents et majuscules ne comptent pas
help-search-from = Chercher dans ce que cette entreprise ou personne vous prête ; chaque valeur affichée compte comme une utilisation
help-search-purpose = Pourquoi vous le lisez ; nécessaire si c’est prêté pour plusieurs usages
help-search-limit = Afficher au plus N valeurs [par défaut : 50]
help-search-more = Une recherche trouve jusqu’à 2 000 de vos valeurs ; allod query les trouve toutes. Ce qui vous est prêté par référence n’a pas de copie ici et n’est donc pas parcouru.
help-query = Lit vos fiches avec SQL
help-query-sql = Un seul SELECT, tel que SQLite le comprend
help-query-more = Chaque sorte de fiche est une table et chaque information une colonne, id en premier. sum() est exact, sauf dans une requête avec OVER. Pour voir les tables : allod query "SELECT sql FROM sqlite_schema"
help-insights = Montre vos dépenses, votre consommation et ce qui se renouvelle
help-insights-what = spend (dépenses), income (revenus), left-out (hors dépenses), renews (contrats), energy, steps (pas), sleep (sommeil), weight (poids), pulse (pouls), ou le nom d’une entreprise [par défaut : spend]
help-insights-since = La date de début, ou une durée écoulée (90d)
help-insights-until = La date de fin
help-insights-by = day (jour), month (mois) ou year (année) [par défaut : month ; year pour une entreprise]
help-insights-more = { insights-guessed } { insights-left-out-guessed } Chaque devise est additionnée à part.

## Refusals, and empty answers

node-bad-query = SQLite ne peut pas exécuter cette requête : { $why }.
    .try = allod query "SELECT sql FROM sqlite_schema"
node-query-only-reads = Une requête est un seul SELECT, et ne peut que lire.
    .try = allod query "SELECT name, city FROM contact"
node-query-too-large = Cette requête demande trop de temps ou de mémoire : Allod l’a arrêtée.
    .try = demandez moins de lignes, avec WHERE ou LIMIT
node-never-paid = Aucun de vos paiements n’est allé à « { $name } ».
    .try = allod search { $name }
insights-renews-no-period = La liste des contrats ne prend ni --since, ni --until, ni --by.
    .try = allod insights renews
search-nothing = Rien n’a été trouvé. Essayez avec moins de mots ou de lettres.
search-nothing-lent = Rien n’a été trouvé dans les copies que vous pouvez lire en ce moment.
query-nothing = Aucune ligne ne correspond.
insights-none = Il n’y a encore rien à additionner. Pour obtenir vos relevés ou vos données de santé en fichiers : allod import --how
insights-none-then = Il n’y a rien pour cette période.
insights-none-renews = Il faut trois mois de paiements pour repérer un contrat mensuel, et deux ans pour un contrat annuel. Allod n’en a pas encore trouvé.
insights-empty = Importez un fichier de votre banque ou de votre fournisseur d’électricité. Vous verrez où va votre argent, ce qui se renouvelle et ce qui a augmenté.
insights-no-readings = Il n’y a pas encore de relevés de compteur. Vous pouvez les télécharger sur le site de votre fournisseur.
insights-each-reading = Voir le détail des relevés ({ $kind })

## Spending

insights-place = En chiffres
insights-title = Votre année en chiffres
insights-lead = Calculé sur cet ordinateur à partir de vos fichiers, et de ce que vous avez demandé ou accepté. Personne d’autre ne le voit.
insights-missing = Il manque quelque chose ?
insights-as-table = Les mêmes chiffres en tableau
insights-months = janv.|févr.|mars|avr.|mai|juin|juil.|août|sept.|oct.|nov.|déc.
insights-spent = Vous avez dépensé { $amount } { $when }
insights-spent-so-far = Vous avez dépensé { $amount } jusqu’ici { $when }
insights-average = La ligne pointillée est la moyenne des mois précédents : { $amount }.
insights-average-all = La ligne pointillée est la moyenne de ces mois : { $amount }.
insights-when-in = en { $name }
insights-when-on = le { $day }
insights-when-between = du { $since } au { $until }
insights-when-since = depuis le { $day }
insights-when-until = jusqu’au { $day }
insights-when-ever = en tout
insights-choose = Mois ou année
insights-whole-year = Toute l’année
insights-nothing-then = Vos relevés ne montrent rien { $when }.
insights-came-in = Vous avez reçu { $amount } { $when }.
insights-income = Entrées d’argent
insights-by-company = Qui vous avez payé le plus
insights-by-payer = Qui vous a versé le plus
insights-all-companies = Voir toute la liste
insights-open-to-correct = Ouvrez-en une pour corriger ses paiements.
insights-no-currency = Le fichier de ces paiements n’indique pas de devise.
insights-by-month = Dépenses par mois
insights-by-category = Où est allé l’argent
insights-guessed = Les catégories sont déduites des libellés de votre banque.
insights-spending-guessed = Allod devine les catégories, et ce qui ne compte pas comme dépense. Pour voir ce qui est exclu : allod insights left-out
insights-card = « Carte sans détail » est ce que vous avez réglé pour une carte. Importez le relevé de cette carte pour voir vos achats.
insights-left-out = Hors dépenses
insights-left-out-guessed = Allod devine les remboursements, les virements vers vos comptes et les règlements de carte d’après les libellés, votre nom et vos comptes. Il peut se tromper. Un remboursement est déduit le mois où il arrive.
insights-future = { $count ->
        [one] Un paiement de { $amount } porte une date à venir. Il comptera à partir de ce jour-là.
       *[other] { $count } paiements, { $amount } en tout, portent une date à venir. Chacun comptera à partir de sa date.
    }
insights-skipped = { $count ->
        [one] Une fiche n’entre
       *[other] { $count } fiches n’entrent
    } dans aucun de ces chiffres : il y a plus de compteurs, d’unités ou de devises qu’Allod n’en additionne.
insights-got-back = Vos remboursements dépassent vos dépenses de { $amount } { $when }
insights-week-back = En sept jours, jusqu’au { $day }, vos remboursements dépassent vos dépenses de { $amount }
insights-week-refunds = Il a déduit { $amount }, qui semblent vous avoir été remboursés.
insights-week = Vous avez dépensé { $amount } en sept jours, jusqu’au { $day }
insights-week-count = { $count ->
        [0] Allod ne compte aucun paiement
        [one] Allod compte un paiement
       *[other] Allod compte { $count } paiements
    }.
insights-week-most = La plus grosse part est allée à { $name }.
insights-stale-title = Allod ne connaît aucune dépense après le { $day }
insights-stale = Importer un relevé récent

## Contracts

insights-contracts = { $count ->
        [0] Pas encore de paiement régulier
        [one] Vous avez un paiement régulier
       *[other] Vous avez { $count } paiements réguliers
    }
insights-renew-soon = { $count ->
        [one] Un contrat se renouvelle
       *[other] { $count } contrats se renouvellent
    } d’ici deux mois
insights-renews = { $name } se renouvelle pour { $months ->
        [12] un an
       *[other] { $months } mois
    }
insights-renews-on = environ { $amount } le <b>{ $day }</b>
insights-renews-why = Vous payez { $months ->
        [12] une fois par an
       *[other] tous les { $months } mois
    }, la dernière fois { $amount } le { $day }.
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
insights-end-it = Résilier le contrat
insights-cancelled = Vous avez résilié un contrat avec { $name }
insights-cancelled-short = résilié
insights-cancelled-when = Votre résiliation date du { $sent }.{ $has-last ->
        [yes] { " " }La date de fin est { $sure ->
            [1] le { $last }
           *[0] sans doute le { $last }
        }.
       *[no] { "" }
    }
insights-debit-late = { $name } a prélevé { $amount } le { $day }, après la fin du contrat
insights-debit-since = { $name } a prélevé { $amount } le { $day }, après votre résiliation
insights-debit-check = C’est peut-être la dernière facture. Sinon, demandez un remboursement, ou demandez à votre banque de bloquer ces paiements.
insights-notice-debit = Un contrat résilié a encore été prélevé.
insights-keep = Je le garde
insights-renews-guessed = Les renouvellements sont estimés d’après vos paiements. Vérifiez le préavis dans votre contrat.
insights-coming = Paiements réguliers
insights-coming-week = Environ <b>{ $amount }</b> à prévoir sous 7 jours : { $names }.
insights-next-renewal = Prochain renouvellement
page-kind-renewal = Notes sur vos contrats
insights-dearer = { $name } : le prix a augmenté
insights-dearer-by = <b>{ $amount } de plus</b> par an
insights-dearer-why = Le prix est passé de { $before } à { $price } le { $day }.
insights-dearer-title = Ce qui a augmenté
insights-all-cost = { $count ->
        [one] Votre contrat vous coûte
       *[other] Vos { $count } contrats vous coûtent
    } environ { $amount } par mois.
insights-notice = Du nouveau cette semaine
insights-notice-renews = Un contrat se renouvelle le { $day }.
insights-notice-dearer = Le prix d’un contrat a augmenté.
insights-found = Allod a trouvé { $count ->
        [one] un paiement régulier
       *[other] { $count } paiements réguliers
    }, environ { $amount } par mois
insights-found-dearest = Ce qui coûte le plus
insights-found-others = { $count ->
        [one] Il y en a un autre.
       *[other] Il y en a { $count } autres.
    }
insights-found-guessed = Allod devine ces contrats d’après le rythme de vos paiements.
insights-found-see = Tout voir, avec les prochaines échéances
insights-found-waiting = Allod cherche encore vos contrats.

## One company

insights-charged = Vous avez payé { $amount } à { $name } depuis { $year }
insights-among-others = Sur ces { $all } paiements, Allod en estime { $regular } réguliers. Les totaux les comptent tous.
insights-total-by-year = Ce que vous avez payé à { $name } chaque année

## Energy

insights-used = { $group ->
        [electricity] Vous avez consommé { $amount } d’électricité
        [steps] Vous avez fait { $amount }
       *[other] { $what } : { $amount }
    } en { $month }
insights-used-so-far = { $group ->
        [electricity] Vous avez consommé { $amount } d’électricité
        [steps] Vous avez fait { $amount }
       *[other] { $what } : { $amount }
    } jusqu’ici { $when }
insights-used-by-month = { $what } par mois
insights-beside = Comparer avec l’année précédente
insights-way = { $percent } % de { $way ->
        [less] moins
       *[more] plus
    }
insights-against = { $percent ->
        [0] { $what } : à peu près autant
       *[other] { insights-differs }
    } qu’en { $year }
insights-differs = { $group ->
        [electricity] En électricité, vous avez consommé { insights-way }
       *[other] { $what } : { insights-way }
    }
insights-against-line = { $amount } en { $year } contre { $before } un an plus tôt, sur { $days ->
        [one] le seul jour relevé
       *[other] les { $days } jours relevés
    } les deux années.
insights-one-year = Importez les relevés de l’année précédente : Allod comparera les deux.
insights-pairs = Pour chaque mois : { $before } à gauche, { $year } à droite.
insights-sources = D’où viennent ces chiffres
page-kind-steps = Pas
page-kind-sleep = Sommeil
page-label-steps-count = Nombre de pas
page-label-sleep-hours_asleep = Heures de sommeil
page-label-sleep-hours_in_bed = Heures au lit
page-label-health-device = Type d’appareil
insights-health-title = Vos pas, votre sommeil, votre poids et votre pouls
insights-health-see = Voir vos pas, votre sommeil, votre poids et votre pouls
insights-health-lead = Tout cela est sensible : chaque information n’est prêtée qu’avec un accord distinct de votre part. Vous pouvez prêter le chiffre d’un jour sans les mesures dont il provient.
insights-health-empty = Importez un export de l’app Santé d’Apple, et vous verrez ici chaque journée.
insights-health-periods = Périodes
insights-health-by-day = Par jour
insights-health-by-month = Par mois
insights-health-by-year = Par année
insights-health-figure = { $group ->
        [steps] Vous avez fait { $amount }
        [sleep] Vous avez dormi { $amount }{ insights-health-nightly }
        [in_bed] Vous avez passé { $amount } au lit{ insights-health-nightly }
        [weight] Vous pesiez { $amount }{ insights-health-average }
       *[other] Votre pouls moyen était de { $amount }
    } { $when }
insights-day-title = { $day } · { $group ->
        [sleep] { $amount } de sommeil
        [in_bed] { $amount } au lit
        [pulse] pouls moyen de { $amount }
       *[other] { $amount }
    }
insights-health-nightly = { $by ->
        [day] {""}
       *[other] {" "}par nuit, en moyenne,
    }
insights-health-average = { $by ->
        [day] {""}
       *[other] {" "}en moyenne
    }
insights-health-means = Chaque chiffre est la moyenne des jours qui en ont un.
insights-in-bed-only = Le temps au lit n’apparaît que pour les nuits où aucun appareil n’a mesuré votre sommeil.
insights-how-steps = Quand plusieurs appareils ont compté les mêmes minutes dans l’app Santé, Allod ne les compte qu’une fois : d’abord la montre, puis le téléphone, puis les autres. Le résultat est proche de celui de l’app Santé, mais peut s’en écarter.
insights-how-sleep = Une nuit compte pour le jour du réveil : à partir de 18 h, le sommeil compte pour le lendemain. Les minutes mesurées par plusieurs appareils ne comptent qu’une fois. Le résultat est proche de celui de l’app Santé, mais peut s’en écarter.
insights-how-weight = Le poids d’un jour est la moyenne d’un seul appareil ou d’une seule app : la montre, sinon le téléphone, sinon le premier par ordre alphabétique. L’app Santé peut afficher un autre chiffre.
insights-how-pulse = Le pouls d’un jour est la moyenne de toutes les mesures d’un seul appareil, sport compris : la montre, sinon le téléphone, sinon le premier par ordre alphabétique. Ce n’est pas votre pouls au repos, et l’app Santé peut afficher un autre chiffre.
insights-unit-steps = pas

## Columns and groups

insights-column-twelve = 12 mois
insights-column-payer = Versé par
insights-column-day = Jour
insights-column-month = Mois
insights-column-year = Année
insights-column-spent = Dépensé
insights-column-amount = Quantité
insights-column-why = Nature supposée
insights-column-sum = Montant
insights-column-category = Catégorie
insights-column-company = Payé à
insights-column-next = Prévu le
insights-column-payments = Paiements
insights-column-rose = A augmenté
insights-group-cash = Espèces
insights-group-taxes = Impôts
insights-group-insurance = Assurances
insights-group-home = Logement
insights-group-energy = Énergie et eau
insights-group-phone = Téléphone et internet
insights-group-restaurants = Restaurants
insights-group-groceries = Courses
insights-group-transport = Transports
insights-group-travel = Voyages
insights-group-health = Santé
insights-group-leisure = Loisirs
insights-group-shopping = Achats
insights-group-bank = Frais bancaires
insights-group-care = Coiffure et beauté
insights-group-education = École et garde d’enfants
insights-group-giving = Dons
insights-group-loans = Crédits
insights-group-services = Services
insights-group-transfers = Virements
insights-group-card = Carte sans détail
insights-group-income = Revenus
insights-group-refunds = Remboursements, déduits
insights-group-own = Virements vers vos comptes
insights-group-repaid = Règlements d’une carte dont les achats sont comptés
insights-group-future = Paiements à une date à venir
insights-group-other = Autres
insights-group-electricity = Électricité
insights-group-gas = Gaz
insights-group-water = Eau
insights-group-fed-in = Électricité injectée
insights-group-generated = Électricité produite
insights-group-net = Électricité nette
insights-group-sleep = Sommeil
insights-group-in-bed = Temps au lit
insights-group-weight = Poids
insights-group-pulse = Pouls
insights-group-steps = Pas
