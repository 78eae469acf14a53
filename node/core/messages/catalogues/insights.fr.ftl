## Help

help-data-search = Chercher des mots dans vos informations, le meilleur résultat d’abord
help-data-search-text = Des mots, ou leurs premières lettres ; accents et majuscules ne comptent pas
help-data-search-from = Chercher dans ce que cette entreprise ou personne vous prête ; chaque valeur affichée compte comme une utilisation
help-data-search-purpose = Pourquoi vous le lisez ; nécessaire si c’est prêté pour plusieurs usages
help-data-search-limit = Afficher au plus N valeurs [par défaut : 50]
help-data-search-more = Une recherche trouve jusqu’à 2 000 de vos valeurs ; allod data query les trouve toutes. Ce qui vous est prêté par référence n’a pas de copie ici et n’est donc pas parcouru.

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
insights-months = janv.|févr.|mars|avr.|mai|juin|juil.|août|sept.|oct.|nov.|déc.
page-kind-renewal = Notes sur vos contrats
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
