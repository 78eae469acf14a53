## Les offres d’une entreprise.

offers-place = Offres
offers-place-standing = Pour tous
offers-place-wishes = Demandes de devis
offers-place-all = Toutes vos offres
offers-title = { $count ->
    [0] Vous n’avez pas encore d’offre pour tous
    [one] Vous avez une offre pour tous
   *[other] Vous avez { $count } offres pour tous
 }
offers-lead = Chacun compare vos offres sur son propre ordinateur. Vous apprenez qui est une personne quand elle en choisit une.
offers-write = Rédiger une offre
offers-reach = Qui les voit
offers-reach-followers = { $count ->
    [0] Aucun client ne suit encore vos offres. Chacun en décide dans son propre Allod.
    [one] Un client suit vos offres.
    [10000] Au moins { $count } clients suivent vos offres.
   *[other] { $count } clients suivent vos offres.
 }
offers-reach-markets = Vous vendez sur { $markets }, où tout le monde peut trouver vos offres et publier une demande de devis.
offers-reach-needs = Ceux qui ne sont pas encore vos clients vous rencontrent sur un marché. Pour y vendre, il vous faut deux choses :
offers-reach-domain = Prouver que votre site web est bien le vôtre
offers-reach-market = Ajouter un marché dans les Réglages, avec ce que vous vendez et où
offers-all-title = Tout ce que vous avez proposé
offers-all-none = Vous n’avez rien proposé récemment
offers-all-how = Vos offres pour tous et vos réponses aux demandes de devis, les plus récentes d’abord. Une offre terminée reste ici au moins une semaine, ou un an si elle a été choisie.
offers-for-customer = Répond à une demande de devis envoyée par { $peer }.
offers-for-stranger = Répond à une demande de devis publiée sur un marché.
offers-chosen-count = { $count ->
    [one] Choisie par une personne
    [1000] Choisie par au moins { $count } personnes
   *[other] Choisie par { $count } personnes
 }
offers-chosen-how = La fiche d’un client montre ce qu’il vous prête.
offers-customer-chose = { $count ->
    [one] Offre choisie
   *[other] Offres choisies
 }
offers-chosen-next = Si ce n’est pas déjà fait, envoyez le contrat ou confirmez la commande, en dehors d’Allod. Choisir une offre n’engage pas un client à acheter.
offers-who-may = Qui peut la choisir
offers-no-criteria = Tout le monde
offers-only-wisher = Seulement la personne qui a fait cette demande de devis
offers-criterion = { $label } : { $bounds }
offers-bound-min = au moins { $value }
offers-bound-max = au plus { $value }
offers-bound-is = { $value }
offers-you-get = Vous demandez
offers-asks-nothing = Rien
offers-kept-for = { $purpose }, pendant { $span }
offers-years = { $count ->
    [one] un an
   *[other] { $count } ans
 }
offers-days = { $count ->
    [one] un jour
   *[other] { $count } jours
 }
offers-terms-none = Aucune. Dites lesquelles vous acceptez, pour vos prochaines offres
offers-terms-theirs = Vous signez les conditions de ce client si l’offre est choisie.
offers-change = Modifier cette offre
offers-change-how = Elle prend la place de l’offre actuelle. Ceux qui ont choisi celle-ci restent vos clients.
offers-publish = Publier l’offre
offers-publish-how = Elle part vers les clients qui suivent vos offres, et vers vos marchés. Là, tout le monde peut la lire, avec le nom de votre site web.
offers-saved = Votre offre est enregistrée.
offers-withdraw = Retirer cette offre
offers-withdraw-title = Retirer « { $name } » ?
offers-withdraw-how = Allod prévient tous ceux qui l’ont reçue, qui ne pourront alors plus la choisir. Ceux qui l’ont choisie restent vos clients.
offers-withdraw-quote-how = La personne pourra encore la voir, car Allod ne peut pas la reprendre dans sa boîte. Son choix sera refusé.
offers-withdrawn-said = L’offre est retirée.
offers-keep = La garder

## Le formulaire.

offers-which-category = Que proposez-vous ?
offers-go-on = Continuer
offers-not-stated = non précisé
offers-form-rest = Cette offre vient d’un fichier. Elle a des tarifs, des critères ou des demandes d’informations que ce formulaire ne montre pas, et qui restent tels quels.
offers-form-name = Nom de l’offre
offers-form-areas = Où
offers-form-areas-how = Des pays comme FR, ou des zones comme FR-69 pour les codes postaux qui commencent par 69. Séparez-les par des virgules.
offers-form-price = Prix
offers-form-price-how = Taxes comprises. Laissez vide ce qui ne s’applique pas. Chacun voit ce que lui coûterait la première année.
offers-form-price-once = En une fois
offers-form-price-monthly = Par mois
offers-form-price-currency = Devise
offers-form-price-kwh = Le kWh
offers-form-kwh-how = Sans prix du kWh, chacun lit que sa consommation n’est pas comptée, et ne voit aucune économie pour votre offre. Si votre prix comprend toute la consommation, écrivez 0.
offers-form-price-rates = Le kWh en heures creuses
offers-form-hours = Heures creuses
offers-form-hours-how = Par exemple 22:00-06:00. Sinon, ce sont celles du compteur de chaque client.
offers-form-price-zone = Fuseau de ces heures
offers-form-price-zone-how = Par exemple Europe/Paris.
offers-form-asks = Que devez-vous savoir ?
offers-form-asks-how = Chacun le voit à côté de votre prix, et ne le prête qu’en choisissant votre offre. Demandez de quoi joindre la personne.
offers-form-facts = Engagement et détails
offers-form-facts-how = Ils sont comparés côte à côte. Ce que vous laissez vide apparaît comme non précisé.
offers-form-requires = Limiter qui peut la choisir
offers-form-requires-how = Chacun lit ces critères, et son propre Allod les teste sur des chiffres arrondis. Rien n’est prouvé : vérifiez ce qui compte avant de signer un contrat.
offers-form-adult = Seulement les personnes de 18 ans ou plus
offers-form-min = Au moins
offers-form-max = Au plus
offers-unit-age-band = Le début de la tranche : 0, 18, 26, 35, 50 ou 65 ans.
offers-unit-spend-monthly = Par mois, dans la devise de votre prix.
offers-unit-income-monthly = Par mois, dans la devise de votre prix.
offers-unit-energy-yearly = En kWh par an.
offers-unit-energy-night-share = En pourcentage, de 22 h à 6 h.
offers-form-valid = Peut être choisie jusqu’au
offers-form-terms = L’offre indique les conditions de clients que vous avez acceptées dans les Réglages.
offers-wrong-name = Donnez un nom court à l’offre.
offers-wrong-taken = Vous avez déjà une offre de ce nom. Modifiez-la, ou choisissez un autre nom.
offers-wrong-areas = Dites où l’offre est proposée, par exemple FR ou FR-69. Ne citez chaque zone qu’une fois.
offers-wrong-price = Indiquez au moins un prix. Si c’est gratuit, écrivez 0.
offers-wrong-price-currency = Écrivez la devise en trois lettres, par exemple EUR.
offers-wrong-price-zone = Écrivez le fuseau ainsi : Europe/Paris.
offers-wrong-hours = Écrivez les heures creuses ainsi : 22:00-06:00.
offers-wrong-valid = Choisissez une date de fin dans l’année qui vient.
offers-wrong-requires = Un critère s’écrit en chiffres, et son « au moins » ne peut pas dépasser son « au plus ».
offers-wrong-missing = Avec des heures creuses, il faut les deux prix du kWh.
offers-wrong-number = Écrivez le montant en chiffres, sans signe, par exemple 15,50.
offers-wrong-integer = Écrivez un nombre entier, par exemple 12.
offers-wrong-other = Un élément de cette offre est trop long, ou illisible.

## Les souhaits.

offers-wishes-title = { $count ->
    [0] Aucune demande de devis ouverte
    [one] Une demande de devis ouverte
   *[other] { $count } demandes de devis ouvertes
 }
offers-wishes-found = { $count ->
    [0] Aucune demande de devis ouverte ne correspond
    [one] Une demande de devis ouverte correspond
   *[other] { $count } demandes de devis ouvertes correspondent
 }
offers-wishes-whence = D’où viennent les demandes de devis
offers-wishes-whence-how = Un client peut vous demander une offre depuis son propre Allod.
offers-filter-from = Origine
offers-filter-category = Catégorie
offers-filter-area = Zone, par exemple FR-69
offers-filter-any = Toutes
offers-from-customers = Vos clients
offers-from-markets = Les marchés
offers-wish-title = { $category }, zone { $area }
offers-wish-tells = Réponses calculées : { $answers }
offers-wish-of-customer = { $who }, de votre clientèle
offers-wish-of-stranger = Quelqu’un sur un marché, qui ne donne pas son nom
offers-wish-answered = Vous avez répondu
offers-wish-gone = Cette demande de devis n’est plus ouverte.
offers-wish-full = Vous avez fait trois offres pour cette demande de devis : c’est le maximum.
offers-wish-unproven = Ces réponses ont été calculées par l’Allod de la personne. Elles sont arrondies, et personne ne les a prouvées.
offers-wish-terms = Les conditions du client
offers-wish-terms-accepted = Vous acceptez ces conditions.
offers-wish-terms-open = Vous n’acceptez pas encore ces conditions. Le client voit si votre offre les accepte.
offers-take-terms = Signer les conditions de ce client si l’offre est choisie
offers-reuse-title = Répondre par une de vos offres
offers-reuse = Envoyer cette offre
offers-answer-title = Répondre par un prix
offers-answer = Envoyer l’offre
offers-answer-how = Seul ce client la reçoit.
offers-answer-market-how = Seule cette personne peut la lire. Allod la dépose sur les marchés indiqués dans la demande de devis, qui voient votre site web et votre adresse IP. Si l’offre est choisie, Allod vous relie automatiquement.

## Aujourd’hui.

offers-today-wishes = { $count ->
    [one] Une demande de devis d’un client attend une offre
   *[other] { $count } demandes de devis de clients attendent une offre
 }
offers-today-how = Répondez par un prix, ou par une de vos offres.
offers-today-markets = { $count ->
    [one] Une demande de devis est ouverte sur vos marchés
   *[other] { $count } demandes de devis sont ouvertes sur vos marchés
 }
offers-today-chosen = { $count ->
    [one] Un client a
    [1000] Au moins { $count } clients ont
   *[other] { $count } clients ont
 } choisi « { $offer } »
offers-today-customer = Voir sa fiche
offers-notice-chosen = Un client a choisi une de vos offres.
offers-notice-chosen-how = Ouvrez Allod pour voir de qui il s’agit.
