## La liste des demandes de devis.

page-place-buy = Devis
quote-requests-page-new = Nouvelle demande de devis
quote-requests-page-none = Comparez des offres d’énergie, d’assurance ou autres.
quote-requests-page-state-failed = Échec du choix
quote-requests-page-state-sent = Envoyée
quote-requests-page-nobody = Personne
quote-requests-page-public = Tout le monde sur { $relays }
quote-requests-page-close = Clore la demande
quote-requests-page-close-title = Clore cette demande de devis ?
quote-requests-page-close-what = Vous ne recevrez plus d’offres, et ne pourrez plus en choisir.
quote-requests-page-close-told = Les entreprises apprennent qu’elle a pris fin, sans savoir pourquoi.
quote-requests-page-close-choice = Le choix encore en attente est annulé, et rien n’est prêté.

## Un nouveau souhait.

quote-requests-page-compare-offers = Comparer les offres
quote-requests-page-new-lead = Elle reste sur cet ordinateur tant que vous ne l’envoyez pas.
quote-requests-page-new-relays = Si vous utilisez un marché, il voit la catégorie, le pays et votre adresse IP quand Allod y cherche des offres.
quote-requests-page-exists = Vous avez déjà une demande de devis dans cette catégorie.
quote-requests-page-less-than = Payer moins que chez { $from }
quote-requests-page-text = Que cherchez-vous ?
quote-requests-page-text-wrong = Écrivez quelques mots, pour retrouver cette demande de devis.
quote-requests-page-category-none = À choisir
quote-requests-page-category-wrong = Choisissez une catégorie.
quote-requests-page-area-hint = (par exemple France ou FR-69)
quote-requests-page-area-wrong = Indiquez un pays, comme France ou FR, ou une zone comme FR-69.
quote-requests-page-paid-now = Fournisseur actuel (facultatif)
quote-requests-page-more = Prix maximal, date de fin et conditions
quote-requests-page-max = Maximum la première année
quote-requests-page-currency-wrong = Écrivez la devise en trois lettres, comme EUR.
quote-requests-page-amount-wrong = Écrivez un montant comme 12,50, avec deux décimales au plus.
quote-requests-page-until-hint = (sous 30 jours)
quote-requests-page-until-wrong = Choisissez une date dans les 30 prochains jours.
quote-requests-page-terms-usual = Vos conditions habituelles

## Saisir une offre.

quote-requests-page-type-title = Saisir une offre
quote-requests-page-type-lead = Prix TTC. Ils restent sur cet ordinateur.
quote-requests-page-from-wrong = Indiquez l’entreprise.
quote-requests-page-name = Nom de l’offre (facultatif)
quote-requests-page-monthly = Prix fixe par mois
quote-requests-page-kwh-hint = (par exemple 0,2016)
quote-requests-page-kwh-wrong = Écrivez le prix du kWh, comme 0,2016.
quote-requests-page-hours = Heures creuses
quote-requests-page-hours-hint = (22h-6h, ou vide pour celles du compteur)
quote-requests-page-hours-example = (par exemple 22h-6h)
quote-requests-page-hours-wrong = Écrivez les heures comme 22h-6h, avec une virgule entre plusieurs plages.
quote-requests-page-zone = Fuseau horaire
quote-requests-page-zone-wrong = Écrivez un fuseau horaire comme Europe/Paris.
quote-requests-page-price-wrong = Indiquez au moins un prix.
quote-requests-page-is-current = C’est mon contrat actuel
quote-requests-page-meter-needed = Quelles sont vos heures creuses ?
quote-requests-page-on-your-bill = Voyez votre facture. Cela reste sur votre ordinateur.
quote-requests-page-meter-known = Vos heures creuses : { $hours }
quote-requests-page-yearly-needed = Combien d’électricité consommez-vous ?
quote-requests-page-yearly-known = Votre consommation annuelle : { $kwh }
quote-requests-page-yearly = Consommation annuelle en kWh
quote-requests-page-yearly-wrong = Indiquez votre consommation annuelle en kWh, sans décimales, par exemple 3 500.
quote-requests-page-yearly-import = Importer des relevés

## Les offres côte à côte.

quote-requests-page-saves = { $amount } de moins
quote-requests-page-dearer = { $amount } de plus
quote-requests-page-same = Même prix
quote-requests-page-chosen = Vous avez choisi { $peer }
quote-requests-page-no-offers = Pas encore d’offre.
quote-requests-page-cancel = Annuler ce choix
quote-requests-page-your-choice = Votre choix
quote-requests-page-previous = Ancien contrat
quote-requests-page-see-lent = Ce que vous prêtez
quote-requests-page-outside = Choisir clôt votre demande de devis, sans signer ni résilier de contrat.
quote-requests-page-lowest = Le prix le plus bas
quote-requests-page-first-year = Première année, TTC
quote-requests-page-no-price = Pas encore de prix
quote-requests-page-not-eligible = Non éligible
quote-requests-page-row-price = Détail du prix
quote-requests-page-row-other = Autres
quote-requests-page-row-criteria = Ses critères
quote-requests-page-row-learns = Vous prêteriez
quote-requests-page-row-origin = Provenance
quote-requests-page-terms-refused = Non acceptées
quote-requests-page-terms-accepted = Acceptées
quote-requests-page-by-relay = { $site }, d’après un marché
quote-requests-page-typed = Saisie par vous
quote-requests-page-verified = Site vérifié
quote-requests-page-unconfirmed = Aucun site ne confirme ce nom.
quote-requests-page-percent = { $number } %
quote-requests-page-met = Rempli
quote-requests-page-not-met = Non rempli (vous : { $value })
quote-requests-page-answer-missing = Données insuffisantes
quote-requests-page-answer-unknown = Invérifiable
quote-requests-page-see-terms = Voir ses conditions
quote-requests-page-usage = { $days ->
        [one] { $kwh } en un jour
       *[other] { $kwh } en { $days } jours
    }
quote-requests-page-readings = Vos relevés
quote-requests-page-estimates = Pourquoi « environ » ?
quote-requests-page-reads = Ils voient votre adresse IP, la catégorie et le pays
quote-requests-page-chart = Coût par mois
quote-requests-page-chart-which = Offre du graphique
quote-requests-page-chart-sides = À gauche : <b>{ $left }</b>. À droite : <b>{ $right }</b>.
quote-requests-page-chart-note = Pour les jours avec relevés, hors frais uniques.
quote-requests-page-part-of = { $month } (en partie)
quote-requests-page-ways = D’autres offres
quote-requests-page-way-current = Saisir votre prix actuel
quote-requests-page-way-follow = Suivre les offres d’une entreprise
quote-requests-page-way-follow-how = Elle verra que cette catégorie vous intéresse.

## Demander et publier.

quote-requests-page-ask-title = Demander à une entreprise
quote-requests-page-in-your-name = En votre nom
quote-requests-page-publish-title = Publier sur un marché
quote-requests-page-without-name = En public, sans votre nom
quote-requests-page-who-connected = { $peer }, par Allod
quote-requests-page-who-letter = { $peer }, par lettre
quote-requests-page-who-other = Ou une autre entreprise, par lettre
quote-requests-page-tell = Joindre jusqu’à { $count } réponses (facultatif)
quote-requests-page-tell-wrong = Trop de réponses sont cochées.
quote-requests-page-look = Vous verrez tout avant l’envoi.
quote-requests-page-readers = Tout le monde pourra la lire sur { $relays }.
quote-requests-page-leaves-letter = Votre lettre à { $peer }
quote-requests-page-letter-lead = Envoyez-la vous-même, puis saisissez les prix de la réponse.
quote-requests-page-stays-read = La clore plus tard n’efface pas ce qui a été lu.
quote-requests-page-publish = Publier
quote-requests-page-published = Publiée sur { $relays }. Une offre peut mettre une heure à paraître dans Aujourd’hui.
quote-requests-page-sent = { $peer } a reçu votre demande de devis.
quote-requests-page-sent-later = { $peer } n’a pas encore reçu votre demande de devis. Elle partira dès que possible.
quote-requests-page-no-relay = Les entreprises lisent les demandes de devis sur un marché. Vous n’avez aucun relais utilisable qui en héberge un.

## Choisir.

quote-requests-page-choose-title = Choisir { $peer } ?
quote-requests-page-goes = { $peer } recevrait
quote-requests-page-lent-until = Prêté jusqu’au
quote-requests-page-gets-changes = Vos changements lui sont transmis
quote-requests-page-introduced = Votre nom dans Allod
quote-requests-page-learns-met = Que vous êtes éligible
quote-requests-page-asks-site = Allod vérifie d’abord l’offre auprès de { $site }, qui voit votre adresse IP.
quote-requests-page-asks-relays = Votre choix et les échanges suivants passent, scellés, par { $relays }, qui voit votre adresse IP.
quote-requests-page-connects = Allod vous relie à { $peer }, qui peut voir votre adresse IP.
quote-requests-page-may-remember = { $peer } peut se souvenir de vos informations après leur reprise.
quote-requests-page-missing = Cette offre demande
quote-requests-page-missing-how = Enregistrer ne prête rien. Vous choisirez ensuite.
quote-requests-page-delicate = Sensible, et nécessaire pour cette offre
quote-requests-page-reveals = Sensible. Choisir le révèle, et vous ne pourrez pas le reprendre.
quote-requests-page-their-terms = { $peer } n’accepte pas vos conditions. Vous prêteriez à celles-ci :
quote-requests-page-choice-closes = Choisir met fin à la demande de devis. Allod dit seulement aux autres entreprises qu’elle a pris fin.
quote-requests-switch-title = Étapes suivantes
quote-requests-switch-confirm = Faites confirmer l’offre par { $peer }
quote-requests-switch-confirmed = Confirmé par { $peer }
quote-requests-switch-is-confirmed = C’est confirmé
quote-requests-switch-drop = Cela ne se fera pas
quote-requests-switch-dropped = Ce choix est resté sans suite
quote-requests-switch-undo = Revenir en arrière
quote-requests-switch-end-old = Assurez-vous que l’ancien contrat prend fin
quote-requests-switch-old = Remplace votre contrat chez { $contract }.
quote-requests-switch-old-guessed = Remplace sans doute votre contrat chez { $contract }.
quote-requests-switch-pick = Quel contrat remplace-t-elle ?
quote-requests-switch-which = Contrat remplacé
quote-requests-switch-none = Aucun
quote-requests-switch-wait = Ne résiliez pas avant la confirmation du nouveau.
quote-requests-switch-ends-energy = Le nouveau fournisseur s’en charge en général. Résilier vous-même risque une coupure : ne le faites qu’à sa demande, ou si vous déménagez.
quote-requests-switch-ends-phone = Si vous gardez votre numéro, le nouvel opérateur résilie en général pour vous, et le faire vous-même pourrait vous le faire perdre. Sinon, demandez-lui si vous devez résilier.
quote-requests-switch-ends-insurance = Demandez à votre nouvel assureur s’il résilie pour vous. Sinon, faites-le vous-même, sans interrompre votre couverture.
quote-requests-switch-ends-same = Vous semblez rester dans la même entreprise. Demandez-lui de passer à la nouvelle offre, pour ne pas avoir à résilier.
quote-requests-switch-ends-other = En général, c’est à vous de résilier l’ancien contrat.
quote-requests-switch-cancel = Résilier moi-même
quote-requests-switch-is-done = C’est réglé
quote-requests-switch-cancellation = Voir la résiliation
quote-requests-switch-done = Tout est fait
quote-requests-switch-news-confirm = Faites confirmer l’offre choisie
quote-requests-switch-news-wait = Faites confirmer l’offre avant de résilier l’ancien contrat
quote-requests-switch-news-end = Assurez-vous que ce contrat prend fin
quote-requests-switch-news-guessed = Assurez-vous que ce contrat prend fin, si l’offre le remplace

## D’où viennent les offres.

quote-requests-page-sources = D’où viennent les offres
quote-requests-page-followed = Entreprises suivies
quote-requests-page-followed-none = Aucune. Commencez sur la page d’une entreprise reliée.
quote-requests-page-follow = Suivre { $peer }
quote-requests-page-unfollow = Ne plus suivre
quote-requests-page-follow-begin = Suivre ses offres
quote-requests-page-follow-which = { $peer } verra ce que vous cochez.
quote-requests-page-following = Offres suivies
quote-requests-page-block = Bloquer le site
quote-requests-page-block-what = Les offres de ce site et de ses sous-domaines seront masquées. Il n’en saura rien.
quote-requests-page-blocked = Sites web bloqués
quote-requests-page-unblock = Débloquer

## Aujourd’hui.

quote-requests-page-news = { $count ->
        [one] Une offre de { $sellers }
       *[other] { $count } offres de { $sellers }
    }
quote-requests-page-news-until = Jusqu’au { $day }
quote-requests-page-news-failed = Votre choix n’a pas abouti, et rien n’a été prêté
quote-requests-page-news-waiting = Vous avez choisi son offre. Rien n’est encore prêté
quote-requests-page-notice = Vous avez une offre.
quote-requests-page-notice-failed = Votre choix d’une offre n’a pas abouti.
quote-requests-page-notice-line = Rien n’est prêté. Ouvrez Allod pour comparer.
quote-requests-page-yearly-source = Consommation annuelle
