## Le lieu « Acheter ».

page-place-buy = Acheter
wishes-page-title = { $count ->
        [0] Dites ce que vous voulez, et comparez les offres chez vous
        [one] Vous avez une demande de devis
       *[other] Vous avez { $count } demandes de devis
    }
wishes-page-lead = Les offres viennent à vous et sont comparées sur cet ordinateur, d’après vos propres données. Vous décidez qui voit chaque demande de devis.
wishes-page-new = Nouvelle demande de devis
wishes-page-private = Allod n’a envoyé cette demande de devis à personne.
wishes-page-asked = Vous avez demandé une offre à { $peers }.
wishes-page-public = Tout le monde peut lire cette demande de devis sur { $markets }.
wishes-page-back = Retour aux offres
wishes-page-close = Clore la demande de devis
wishes-page-close-title = Clore cette demande de devis ?
wishes-page-close-what = Elle ne recevra plus d’offre, et vous ne pourrez plus en choisir.
wishes-page-close-told = Ceux qui ont reçu la demande de devis apprennent qu’elle a pris fin, sans savoir pourquoi.
wishes-page-close-choice = Le choix encore en attente est annulé, et rien n’est prêté.

## Un nouveau souhait.

wishes-page-compare-offers = Comparer les offres
wishes-page-new-title = Que voulez-vous acheter ?
wishes-page-new-lead = La demande de devis reste sur cet ordinateur tant que vous ne l’envoyez nulle part.
wishes-page-new-markets = Si vous utilisez un marché, Allod y lit les offres de cette catégorie et de ce pays. Le marché le voit, ainsi que votre adresse IP.
wishes-page-guessed = Ce qui est déjà rempli est deviné d’après vos paiements. Corrigez ce qui est faux.
wishes-page-exists = Vous avez déjà une demande de devis dans cette catégorie. Vous pouvez en créer une autre dans Acheter.
wishes-page-less-than = Payer moins que chez { $from }
wishes-page-text = Avec vos mots
wishes-page-text-hint = Personne d’autre ne le voit.
wishes-page-text-wrong = Écrivez quelques mots, pour retrouver cette demande de devis.
wishes-page-category = Catégorie
wishes-page-category-none = À choisir
wishes-page-category-wrong = Choisissez une catégorie.
wishes-page-area = Pays
wishes-page-area-hint = Par exemple France ou FR. Pour vous en tenir à votre département, ajoutez le début du code postal : FR-69.
wishes-page-area-wrong = Indiquez un pays, comme France ou FR, ou une zone comme FR-69.
wishes-page-paid-now = L’entreprise que vous payez aujourd’hui
wishes-page-paid-now-hint = S’il y en a une. Elle n’en saura rien.
wishes-page-more = Prix maximal, date de fin et conditions
wishes-page-max = Le maximum que vous voulez payer la première année
wishes-page-max-hint = Personne d’autre ne le voit.
wishes-page-currency = Devise
wishes-page-currency-wrong = Écrivez la devise en trois lettres, comme EUR.
wishes-page-amount-wrong = Écrivez un montant comme 12,50, avec deux décimales au plus.
wishes-page-until = Date de fin
wishes-page-until-hint = Une demande de devis dure 30 jours, sauf si vous indiquez une date plus proche.
wishes-page-until-wrong = Choisissez une date dans les 30 prochains jours.
wishes-page-terms = Vos conditions
wishes-page-terms-usual = Vos conditions habituelles
wishes-page-keep = Enregistrer la demande
wishes-page-kept = Votre demande de devis est enregistrée.

## Saisir une offre.

wishes-page-current-title = Que payez-vous aujourd’hui ?
wishes-page-type-title = Saisir une offre
wishes-page-type-lead = Recopiez les prix TTC d’une facture ou d’une grille tarifaire, et laissez vide ce qui ne s’applique pas. Ils restent sur cet ordinateur.
wishes-page-from = Entreprise
wishes-page-from-wrong = Indiquez l’entreprise.
wishes-page-name = Nom de l’offre
wishes-page-name-hint = Si elle en a un.
wishes-page-monthly = Abonnement par mois
wishes-page-monthly-hint = Sans ce qui dépend de votre consommation.
wishes-page-kwh = Prix du kWh d’électricité
wishes-page-kwh-hint = Par exemple 0,2016, et non en centimes.
wishes-page-kwh-wrong = Écrivez le prix du kWh, comme 0,2016.
wishes-page-has-off-peak = Il y a des heures creuses
wishes-page-off-peak = Prix du kWh en heures creuses
wishes-page-hours = Heures creuses
wishes-page-hours-hint = Par exemple 22h-6h. Laissez vide si ce sont celles de votre compteur.
wishes-page-hours-wrong = Écrivez les heures comme 22h-6h, avec une virgule entre plusieurs plages.
wishes-page-zone = Fuseau de ces heures
wishes-page-zone-wrong = Écrivez un fuseau horaire comme Europe/Paris.
wishes-page-once = À payer une seule fois
wishes-page-once-hint = Le prix d’un achat, ou des frais de mise en service.
wishes-page-price-wrong = Indiquez au moins un prix.
wishes-page-is-current = C’est mon contrat actuel
wishes-page-is-current-hint = Les autres offres disent alors ce qu’elles font économiser.
wishes-page-compare = Comparer
wishes-page-change = Modifier
wishes-page-remove = Retirer
wishes-page-meter-hours = Les heures creuses de votre compteur
wishes-page-meter-hours-hint = Elles figurent sur votre facture, par exemple 22h-6h ou 1h30-7h30, 12h30-14h30. Elles restent sur cet ordinateur.
wishes-page-meter-needed = Une offre a besoin de vos heures creuses
wishes-page-meter-known = Vos heures creuses : { $hours }
wishes-page-yearly-needed = Combien d’électricité consommez-vous ?
wishes-page-yearly-known = Votre consommation annuelle : { $kwh }
wishes-page-yearly = Consommation annuelle en kWh
wishes-page-yearly-hint = Elle figure sur votre facture ou votre bilan annuel. Allod s’en sert sur cet ordinateur pour calculer les prix.
wishes-page-yearly-wrong = Indiquez votre consommation annuelle en kWh, sans décimales, par exemple 3 500.
wishes-page-yearly-import = Importer plutôt des relevés

## Les offres côte à côte.

wishes-page-count = { $count ->
        [0] Aucune offre à comparer
        [one] Une offre
       *[other] { $count } offres
    }
wishes-page-saves = { $peer } vous ferait économiser { $saves } la première année
wishes-page-saves-about = { $peer } vous ferait économiser environ { $saves } la première année
wishes-page-chosen = Vous avez choisi { $peer }
wishes-page-waiting = En attente : { $peer }
wishes-page-cancel = Annuler ce choix et garder la demande de devis
wishes-page-your-choice = Votre choix
wishes-page-see-lent = Voir vos données chez { $peer }, ou les reprendre
wishes-page-outside = Le contrat et le paiement se font en dehors d’Allod. Choisir ici ne conclut aucun achat, et ne résilie aucun de vos contrats.
wishes-page-about = environ
wishes-page-lowest = Le prix le plus bas
wishes-page-first-year = TTC, la première année
wishes-page-no-price = Pas encore de prix
wishes-page-not-eligible = Vous ne pouvez pas la choisir : un de ses critères n’est pas rempli.
wishes-page-against-terms = Elle n’accepte pas vos conditions : vous ne pouvez pas la choisir telle quelle.
wishes-page-row-price = Détail du prix
wishes-page-row-other = Autres indications
wishes-page-row-criteria = Ses critères
wishes-page-row-learns = Ce que vous prêteriez
wishes-page-row-terms = Vos conditions
wishes-page-row-origin = Provenance
wishes-page-terms-refused = Non acceptées
wishes-page-by-market = D’après un marché.
wishes-page-unchecked = Un marché indique de quel site vient chacune de ses offres. Allod ne le vérifie que lorsque vous en choisissez une.
wishes-page-unstated = non précisé
wishes-page-no-criteria = aucun
wishes-page-percent = { $number } %
wishes-page-met = Rempli
wishes-page-not-met = Non rempli.
wishes-page-answer-own = Pour vous : { $value }.
wishes-page-answer-missing = Allod manque de données pour le savoir.
wishes-page-answer-unknown = Allod ne sait pas le vérifier.
wishes-page-learns-nothing = Aucune de vos informations
wishes-page-keeps = Pendant { $count } { $unit ->
        [years] { $count ->
            [one] an
           *[other] ans
        }
       *[days] { $count ->
            [one] jour
           *[other] jours
        }
    }
wishes-page-choose = Choisir
wishes-page-see-terms = Voir ses conditions
wishes-page-usage = Les prix au kWh viennent de vos propres relevés, qui restent sur cet ordinateur : { $kwh } en { $days ->
        [one] un jour
       *[other] { $days } jours
    }, entre { $from } et { $to }. Votre consommation à venir peut être différente.
wishes-page-reads = Quand vous ouvrez cette demande de devis, Allod lit les offres sur { $markets }. Un marché voit votre adresse IP, la catégorie et le pays.
wishes-page-chart = Ce que cela aurait coûté, mois par mois
wishes-page-chart-which = Offre du graphique
wishes-page-chart-sides = Pour chaque mois, <b>{ $left }</b> est à gauche et <b>{ $right }</b> à droite.
wishes-page-chart-note = Ce qui se paie une seule fois n’y figure pas.
wishes-page-chart-partial = Certains mois n’ont de relevés que pour une partie de leurs jours.
wishes-page-part-of = { $month } (en partie)
wishes-page-ways = Obtenir d’autres offres
wishes-page-way-current = Saisir ce que vous payez aujourd’hui
wishes-page-way-current-how = Chaque offre dit alors ce qu’elle fait économiser.
wishes-page-way-type = Saisir une offre
wishes-page-way-type-how = D’après un prospectus, un site web ou une lettre. Personne n’en sait rien.
wishes-page-way-ask = Demander à une entreprise
wishes-page-way-ask-how = En votre nom : par Allod si elle vous est reliée, sinon par lettre.
wishes-page-way-follow = Voir les offres permanentes de vos entreprises
wishes-page-way-follow-how = L’entreprise apprend que cette catégorie vous intéresse, jusqu’à ce que vous cessiez de la suivre.
wishes-page-way-publish = Demander à des entreprises que vous ne connaissez pas
wishes-page-way-publish-how = La demande de devis part sur un marché, sans votre nom. Vous voyez d’abord ce qui part.

## Demander et publier.

wishes-page-ask-title = À quelle entreprise voulez-vous demander ?
wishes-page-ask-title-lead = Elle apprend que la demande de devis vient de vous, avec sa catégorie, sa zone ({ $area }) et sa date de fin. Rien ne part avant l’écran suivant.
wishes-page-publish-title = Demander à des entreprises que vous ne connaissez pas
wishes-page-publish-title-lead = Tout le monde peut lire une demande de devis publiée : sa catégorie, sa zone ({ $area }), sa date de fin, et ce que vous y ajoutez. Rien ne part avant l’écran suivant.
wishes-page-who = Une de vos entreprises
wishes-page-who-none = À choisir
wishes-page-who-connected = { $peer }, par Allod
wishes-page-who-letter = { $peer }, par lettre
wishes-page-who-other = Ou le nom d’une autre
wishes-page-who-other-hint = Allod l’ajoute à vos entreprises et écrit une lettre, que vous envoyez vous-même.
wishes-page-tell = Que voulez-vous joindre ?
wishes-page-tell-how = Seulement ce qui est <mark>surligné</mark>, et { $count } réponses au plus. Les données derrière une réponse restent chez vous.
wishes-page-tell-none = Allod a trop peu de données pour une réponse arrondie, comme votre consommation annuelle d’électricité. Vous pouvez demander sans.
wishes-page-tell-wrong = Trop de réponses sont cochées.
wishes-page-say = Ajouter un court message
wishes-page-say-hint = Facultatif. Il est envoyé tel que vous l’écrivez.
wishes-page-look = Voir ce qui partirait
wishes-page-leaves-allod = Demander une offre à { $peer } ?
wishes-page-leaves-market = Publier cette demande de devis ?
wishes-page-leaves-letter = Votre lettre à { $peer }
wishes-page-letter-lead = Allod ne l’envoie pas : c’est vous qui le faites, par e-mail ou par la poste. Quand la réponse arrive, saisissez ses prix.
wishes-page-stays-read = Vous pouvez clore la demande de devis à tout moment. Ceux qui l’ont lue peuvent s’en souvenir.
wishes-page-send = Envoyer ce qui est surligné
wishes-page-publish = Publier ce qui est surligné
wishes-page-sent = { $peer } a reçu votre demande de devis. Si l’entreprise fait une offre, vous la verrez ici.
wishes-page-sent-later = { $peer } n’a pas encore reçu votre demande de devis. Elle partira dès que possible.
wishes-page-no-market = Il faut pour cela un marché que vous puissiez utiliser, et vous n’en avez pas.

## Choisir.

wishes-page-choose-title = Choisir { $peer } ?
wishes-page-choose-yes = Choisir { $peer }
wishes-page-goes = Ceci part chez { $peer }, jusqu’au { $day }
wishes-page-asks = { $peer } demande { $things }
wishes-page-take-back = Vous pouvez tout reprendre à tout moment. Dès lors, { $peer } ne reçoit plus rien de nouveau.
wishes-page-may-remember = { $peer } peut se souvenir de ce qui a été lu, même si vous reprenez tout.
wishes-page-missing = Il lui faut aussi { $things }
wishes-page-missing-how = Vous pourrez choisir l’offre une fois ceci rempli. Enregistrer ne prête rien.
wishes-page-delicate = Cette offre exige { $things }, une information sensible. Cochez pour prêter cette information, ou choisissez une autre offre.
wishes-page-reveals = Apprendre à { $from } que ceci est vrai pour vous : { $criterion }. C’est une information sensible. Ce n’est pas un prêt, et vous ne pourrez pas la reprendre.
wishes-page-delicate-income = Cette offre exige vos revenus, une information sensible. Cochez pour les prêter, ou choisissez une autre offre.
wishes-page-their-terms = Ses conditions, pas les vôtres
wishes-page-their-terms-how = { $peer } n’accepte pas vos conditions. En choisissant cette offre, vous prêtez aux conditions suivantes.
wishes-page-choice-closes = Choisir met fin à la demande de devis. Allod dit seulement aux autres entreprises qu’elle a pris fin.
wishes-switch-title = Les prochaines étapes
wishes-switch-confirm = Faites confirmer l’offre par { $peer }
wishes-switch-confirmed = { $peer } vous a donné sa confirmation
wishes-switch-is-confirmed = J’ai reçu la confirmation
wishes-switch-drop = Cela ne se fera pas
wishes-switch-dropped = Ce choix est resté sans suite
wishes-switch-undo = Revenir en arrière
wishes-switch-end-old = Assurez-vous que l’ancien contrat prend fin
wishes-switch-old = Cette offre remplace votre contrat chez { $contract }.
wishes-switch-old-guessed = D’après vos paiements, cette offre remplace sans doute votre contrat chez { $contract }.
wishes-switch-correct = Ce n’est pas le bon contrat ?
wishes-switch-pick = Cette offre remplace-t-elle un de vos contrats ?
wishes-switch-which = Contrat remplacé
wishes-switch-none = Aucun
wishes-switch-wait = Ne résiliez pas l’ancien contrat avant la confirmation du nouveau.
wishes-switch-ends-energy = En général, votre nouveau fournisseur d’énergie résilie pour vous. Résilier vous-même peut entraîner une coupure : ne le faites qu’à sa demande, ou si vous déménagez.
wishes-switch-ends-phone = Si vous gardez votre numéro, le nouvel opérateur résilie en général pour vous, et le faire vous-même pourrait vous le faire perdre. Sinon, demandez-lui si vous devez résilier.
wishes-switch-ends-insurance = Demandez à votre nouvel assureur s’il résilie pour vous. Sinon, faites-le vous-même, sans interrompre votre couverture.
wishes-switch-ends-same = Vous semblez rester dans la même entreprise. Demandez-lui de passer à la nouvelle offre, pour ne pas avoir à résilier.
wishes-switch-ends-other = En général, c’est à vous de résilier l’ancien contrat.
wishes-switch-cancel = Résilier moi-même
wishes-switch-is-done = C’est réglé
wishes-switch-cancellation = Voir votre résiliation
wishes-switch-done = Plus rien à faire ici
wishes-switch-see = Voir les étapes
wishes-switch-see-choice = Voir l’offre choisie
wishes-switch-news-end = Assurez-vous que votre contrat chez { $peer } prend fin
wishes-switch-news-guessed = L’offre que vous avez choisie le remplace sans doute.

## D’où viennent les offres.

wishes-page-sources = D’où viennent les offres
wishes-page-markets = Les marchés
wishes-page-markets-see = Voir ou ajouter vos marchés
wishes-page-market-how = { markets-what } Tout le monde peut en tenir un : demandez une adresse à une association ou à un proche de confiance. Sans marché, vous pouvez quand même saisir des offres et demander vous-même aux entreprises.
wishes-page-market-add = Ajouter un marché
wishes-page-followed = Les entreprises dont vous suivez les offres
wishes-page-followed-none = Aucune. Vous pouvez commencer sur l’écran d’une entreprise reliée, ou sur celui d’une demande de devis.
wishes-page-follow = Suivre { $peer }
wishes-page-unfollow = Ne plus suivre
wishes-page-follow-begin = Suivre ses offres
wishes-page-follow-change = Changer les offres suivies
wishes-page-follow-which = { $peer } apprend ce que vous cochez. Ne cochez rien pour arrêter.
wishes-page-following = Vous suivez ses offres permanentes : { $categories }. { $count ->
        [0] Aucune n’est arrivée.
        [one] Une est arrivée ; vous la voyez dans une demande de devis de sa catégorie.
       *[other] { $count } sont arrivées ; vous les voyez dans une demande de devis de leur catégorie.
    }
wishes-page-block = Bloquer ce site
wishes-page-block-title = Bloquer { $peer } ?
wishes-page-block-what = Vous ne verrez plus les offres de ce site web, ni de ses sous-domaines. Il n’en saura rien, et vous pourrez revenir dessus.
wishes-page-blocked = Sites web bloqués
wishes-page-unblock = Débloquer

## Aujourd’hui.

wishes-page-news = { $count ->
        [one] Une offre
       *[other] { $count } offres
    } pour « { $text } »
wishes-page-news-from = Provenance : { $peers }. Rien n’est prêté tant que vous ne choisissez pas.
wishes-page-news-failed = Votre choix pour « { $text } » n’a pas abouti
wishes-page-notice = Vous avez une offre.
wishes-page-notice-failed = Votre choix d’une offre n’a pas abouti.
wishes-page-notice-line = Rien n’est prêté. Ouvrez Allod pour comparer.
