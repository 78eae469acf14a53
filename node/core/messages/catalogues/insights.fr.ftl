## Help

help-data-search = Chercher des mots dans vos informations, le meilleur résultat d’abord
help-data-search-text = Des mots, ou leurs premières lettres ; accents et majuscules ne comptent pas
help-data-search-from = Chercher dans ce que cette entreprise ou personne vous prête ; chaque valeur affichée compte comme une utilisation
help-data-search-purpose = Pourquoi vous le lisez ; nécessaire si c’est prêté pour plusieurs usages
help-data-search-limit = Afficher au plus N valeurs [par défaut : 50]
help-data-search-more = Une recherche trouve jusqu’à 2 000 de vos valeurs ; allod data query les trouve toutes. Ce qui vous est prêté par référence n’a pas de copie ici et n’est donc pas parcouru.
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

## Refusals, and empty answers

node-bad-query = SQLite ne peut pas exécuter cette requête : { $why }.
    .try = allod data query "SELECT sql FROM sqlite_schema"
node-query-only-reads = Une requête est un seul SELECT, et ne peut que lire.
    .try = allod data query "SELECT name, city FROM contact"
node-query-too-large = Cette requête demande trop de temps ou de mémoire : Allod l’a arrêtée.
    .try = demandez moins de lignes, avec WHERE ou LIMIT
node-never-paid = Aucun de vos paiements n’est allé à « { $name } ».
    .try = allod data search { $name }
search-nothing = Rien n’a été trouvé. Essayez avec moins de mots ou de lettres.
search-nothing-lent = Rien n’a été trouvé dans les copies que vous pouvez lire en ce moment.
insights-none = Il n’y a encore rien à additionner. Pour obtenir vos relevés ou vos données de santé en fichiers : allod import --how
insights-empty = Importez un relevé bancaire pour voir où va votre argent.

## Spending

insights-place = Dépenses
insights-energy = Énergie
insights-so-far = { $when }, jusqu’ici
insights-months = janv.|févr.|mars|avr.|mai|juin|juil.|août|sept.|oct.|nov.|déc.
insights-average = Mois moyen
insights-when-in = en { $name }
insights-when-on = le { $day }
insights-when-between = du { $since } au { $until }
insights-when-since = depuis le { $day }
insights-when-until = jusqu’au { $day }
insights-when-ever = en tout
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
page-kind-renewal = Notes sur vos contrats
insights-dearer = Passe de { $before } à { $price }
insights-notice = Du nouveau cette semaine
insights-found = Allod a trouvé { $count ->
        [one] un paiement régulier
       *[other] { $count } paiements réguliers
    }, environ { $amount } par mois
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
page-kind-steps = Pas
page-kind-sleep = Sommeil
page-label-steps-count = Nombre de pas
page-label-sleep-hours_asleep = Heures de sommeil
page-label-sleep-hours_in_bed = Heures au lit
page-label-health-device = Type d’appareil
insights-day-title = { $day } · { $group ->
        [sleep] { $amount } de sommeil
        [in_bed] { $amount } au lit
        [pulse] pouls moyen de { $amount }
       *[other] { $amount }
    }
insights-unit-steps = pas

## Columns and groups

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
search-unconfirmed = Non confirmé : { $sender }
