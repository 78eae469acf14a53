## La liste des demandes de devis.

page-place-buy = Devis
wishes-page-new = Nouvelle demande de devis
wishes-page-none = Comparez des offres d’énergie, d’assurance ou autres.
wishes-page-state-failed = Échec du choix
wishes-page-state-sent = Envoyée
wishes-page-nobody = Personne
wishes-page-public = Tout le monde sur { $relays }
wishes-page-close = Clore la demande
wishes-page-close-title = Clore cette demande de devis ?
wishes-page-close-what = Vous ne recevrez plus d’offres, et ne pourrez plus en choisir.
wishes-page-close-told = Les entreprises apprennent qu’elle a pris fin, sans savoir pourquoi.
wishes-page-close-choice = Le choix encore en attente est annulé, et rien n’est prêté.

## Un nouveau souhait.

wishes-page-compare-offers = Comparer les offres
wishes-page-new-lead = Elle reste sur cet ordinateur tant que vous ne l’envoyez pas.
wishes-page-new-relays = Si vous utilisez un marché, il voit la catégorie, le pays et votre adresse IP quand Allod y cherche des offres.
wishes-page-exists = Vous avez déjà une demande de devis dans cette catégorie.
wishes-page-less-than = Payer moins que chez { $from }
wishes-page-text = Que cherchez-vous ?
wishes-page-text-wrong = Écrivez quelques mots, pour retrouver cette demande de devis.
wishes-page-category-none = À choisir
wishes-page-category-wrong = Choisissez une catégorie.
wishes-page-area-hint = (par exemple France ou FR-69)
wishes-page-area-wrong = Indiquez un pays, comme France ou FR, ou une zone comme FR-69.
wishes-page-paid-now = Fournisseur actuel (facultatif)
wishes-page-more = Prix maximal, date de fin et conditions
wishes-page-max = Maximum la première année
wishes-page-currency-wrong = Écrivez la devise en trois lettres, comme EUR.
wishes-page-amount-wrong = Écrivez un montant comme 12,50, avec deux décimales au plus.
wishes-page-until-hint = (sous 30 jours)
wishes-page-until-wrong = Choisissez une date dans les 30 prochains jours.
wishes-page-terms-usual = Vos conditions habituelles

## Saisir une offre.

wishes-page-type-title = Saisir une offre
wishes-page-type-lead = Prix TTC. Ils restent sur cet ordinateur.
wishes-page-from-wrong = Indiquez l’entreprise.
wishes-page-name = Nom de l’offre (facultatif)
wishes-page-monthly = Prix fixe par mois
wishes-page-kwh-hint = (par exemple 0,2016)
wishes-page-kwh-wrong = Écrivez le prix du kWh, comme 0,2016.
wishes-page-hours = Heures creuses
wishes-page-hours-hint = (22h-6h, ou vide pour celles du compteur)
wishes-page-hours-example = (par exemple 22h-6h)
wishes-page-hours-wrong = Écrivez les heures comme 22h-6h, avec une virgule entre plusieurs plages.
wishes-page-zone = Fuseau horaire
wishes-page-zone-wrong = Écrivez un fuseau horaire comme Europe/Paris.
wishes-page-price-wrong = Indiquez au moins un prix.
wishes-page-is-current = C’est mon contrat actuel
wishes-page-meter-needed = Quelles sont vos heures creuses ?
wishes-page-on-your-bill = Voyez votre facture. Cela reste sur votre ordinateur.
wishes-page-meter-known = Vos heures creuses : { $hours }
wishes-page-yearly-needed = Combien d’électricité consommez-vous ?
wishes-page-yearly-known = Votre consommation annuelle : { $kwh }
wishes-page-yearly = Consommation annuelle en kWh
wishes-page-yearly-wrong = Indiquez votre consommation annuelle en kWh, sans décimales, par exemple 3 500.
wishes-page-yearly-import = Importer des relevés

## Les offres côte à côte.

wishes-page-saves = { $amount } de moins
wishes-page-dearer = { $amount } de plus
wishes-page-same = Même prix
wishes-page-chosen = Vous avez choisi { $peer }
wishes-page-no-offers = Pas encore d’offre.
wishes-page-cancel = Annuler ce choix
wishes-page-your-choice = Votre choix
wishes-page-previous = Ancien contrat
wishes-page-see-lent = Ce que vous prêtez
wishes-page-outside = Choisir clôt votre demande de devis, sans signer ni résilier de contrat.
wishes-page-lowest = Le prix le plus bas
wishes-page-first-year = Première année, TTC
wishes-page-no-price = Pas encore de prix
wishes-page-not-eligible = Non éligible
wishes-page-row-price = Détail du prix
wishes-page-row-other = Autres
wishes-page-row-criteria = Ses critères
wishes-page-row-learns = Vous prêteriez
wishes-page-row-origin = Provenance
wishes-page-terms-refused = Non acceptées
wishes-page-terms-accepted = Acceptées
wishes-page-by-relay = { $site }, d’après un marché
wishes-page-typed = Saisie par vous
wishes-page-verified = Site vérifié
wishes-page-unconfirmed = Aucun site ne confirme ce nom.
wishes-page-percent = { $number } %
wishes-page-met = Rempli
wishes-page-not-met = Non rempli (vous : { $value })
wishes-page-answer-missing = Données insuffisantes
wishes-page-answer-unknown = Invérifiable
wishes-page-see-terms = Voir ses conditions
wishes-page-usage = { $days ->
        [one] { $kwh } en un jour
       *[other] { $kwh } en { $days } jours
    }
wishes-page-readings = Vos relevés
wishes-page-estimates = Pourquoi « environ » ?
wishes-page-reads = Ils voient votre adresse IP, la catégorie et le pays
wishes-page-chart = Coût par mois
wishes-page-chart-which = Offre du graphique
wishes-page-chart-sides = À gauche : <b>{ $left }</b>. À droite : <b>{ $right }</b>.
wishes-page-chart-note = Pour les jours avec relevés, hors frais uniques.
wishes-page-part-of = { $month } (en partie)
wishes-page-ways = D’autres offres
wishes-page-way-current = Saisir votre prix actuel
wishes-page-way-follow = Suivre les offres d’une entreprise
wishes-page-way-follow-how = Elle verra que cette catégorie vous intéresse.

## Demander et publier.

wishes-page-ask-title = Demander à une entreprise
wishes-page-in-your-name = En votre nom
wishes-page-publish-title = Publier sur un marché
wishes-page-without-name = En public, sans votre nom
wishes-page-who-connected = { $peer }, par Allod
wishes-page-who-letter = { $peer }, par lettre
wishes-page-who-other = Ou une autre entreprise, par lettre
wishes-page-tell = Joindre jusqu’à { $count } réponses (facultatif)
wishes-page-tell-wrong = Trop de réponses sont cochées.
wishes-page-look = Vous verrez tout avant l’envoi.
wishes-page-readers = Tout le monde pourra la lire sur { $relays }.
wishes-page-leaves-letter = Votre lettre à { $peer }
wishes-page-letter-lead = Envoyez-la vous-même, puis saisissez les prix de la réponse.
wishes-page-stays-read = La clore plus tard n’efface pas ce qui a été lu.
wishes-page-publish = Publier
wishes-page-published = Publiée sur { $relays }. Une offre peut mettre une heure à paraître dans Aujourd’hui.
wishes-page-sent = { $peer } a reçu votre demande de devis.
wishes-page-sent-later = { $peer } n’a pas encore reçu votre demande de devis. Elle partira dès que possible.
wishes-page-no-relay = Un marché est un site où les entreprises lisent les demandes de devis. Vous n’en avez aucun d’utilisable.

## Choisir.

wishes-page-choose-title = Choisir { $peer } ?
wishes-page-goes = { $peer } recevrait
wishes-page-lent-until = Prêté jusqu’au
wishes-page-gets-changes = Vos changements lui sont transmis
wishes-page-introduced = Votre nom dans Allod
wishes-page-learns-met = Que vous êtes éligible
wishes-page-asks-site = Allod vérifie d’abord l’offre auprès de { $site }, qui voit votre adresse IP.
wishes-page-asks-relays = Votre choix et les échanges suivants passent, scellés, par { $relays }, qui voit votre adresse IP.
wishes-page-connects = Allod vous relie à { $peer }, qui peut voir votre adresse IP.
wishes-page-may-remember = { $peer } peut se souvenir de vos informations après leur reprise.
wishes-page-missing = Cette offre demande
wishes-page-missing-how = Enregistrer ne prête rien. Vous choisirez ensuite.
wishes-page-delicate = Sensible, et nécessaire pour cette offre
wishes-page-reveals = Sensible. Choisir le révèle, et vous ne pourrez pas le reprendre.
wishes-page-their-terms = { $peer } n’accepte pas vos conditions. Vous prêteriez à celles-ci :
wishes-page-choice-closes = Choisir met fin à la demande de devis. Allod dit seulement aux autres entreprises qu’elle a pris fin.
wishes-switch-title = Étapes suivantes
wishes-switch-confirm = Faites confirmer l’offre par { $peer }
wishes-switch-confirmed = Confirmé par { $peer }
wishes-switch-is-confirmed = C’est confirmé
wishes-switch-drop = Cela ne se fera pas
wishes-switch-dropped = Ce choix est resté sans suite
wishes-switch-undo = Revenir en arrière
wishes-switch-end-old = Assurez-vous que l’ancien contrat prend fin
wishes-switch-old = Remplace votre contrat chez { $contract }.
wishes-switch-old-guessed = Remplace sans doute votre contrat chez { $contract }.
wishes-switch-pick = Quel contrat remplace-t-elle ?
wishes-switch-which = Contrat remplacé
wishes-switch-none = Aucun
wishes-switch-wait = Ne résiliez pas avant la confirmation du nouveau.
wishes-switch-ends-energy = Le nouveau fournisseur s’en charge en général. Résilier vous-même risque une coupure : ne le faites qu’à sa demande, ou si vous déménagez.
wishes-switch-ends-phone = Si vous gardez votre numéro, le nouvel opérateur résilie en général pour vous, et le faire vous-même pourrait vous le faire perdre. Sinon, demandez-lui si vous devez résilier.
wishes-switch-ends-insurance = Demandez à votre nouvel assureur s’il résilie pour vous. Sinon, faites-le vous-même, sans interrompre votre couverture.
wishes-switch-ends-same = Vous semblez rester dans la même entreprise. Demandez-lui de passer à la nouvelle offre, pour ne pas avoir à résilier.
wishes-switch-ends-other = En général, c’est à vous de résilier l’ancien contrat.
wishes-switch-cancel = Résilier moi-même
wishes-switch-is-done = C’est réglé
wishes-switch-cancellation = Voir la résiliation
wishes-switch-done = Tout est fait
wishes-switch-news-confirm = Faites confirmer l’offre choisie
wishes-switch-news-wait = Faites confirmer l’offre avant de résilier l’ancien contrat
wishes-switch-news-end = Assurez-vous que ce contrat prend fin
wishes-switch-news-guessed = Assurez-vous que ce contrat prend fin, si l’offre le remplace

## D’où viennent les offres.

wishes-page-sources = D’où viennent les offres
wishes-page-followed = Entreprises suivies
wishes-page-followed-none = Aucune. Commencez sur la page d’une entreprise reliée.
wishes-page-follow = Suivre { $peer }
wishes-page-unfollow = Ne plus suivre
wishes-page-follow-begin = Suivre ses offres
wishes-page-follow-which = { $peer } verra ce que vous cochez.
wishes-page-following = Offres suivies
wishes-page-block = Bloquer le site
wishes-page-block-what = Les offres de ce site et de ses sous-domaines seront masquées. Il n’en saura rien.
wishes-page-blocked = Sites web bloqués
wishes-page-unblock = Débloquer

## Aujourd’hui.

wishes-page-news = { $count ->
        [one] Une offre de { $sellers }
       *[other] { $count } offres de { $sellers }
    }
wishes-page-news-until = Jusqu’au { $day }
wishes-page-news-failed = Votre choix n’a pas abouti, et rien n’a été prêté
wishes-page-news-waiting = Vous avez choisi son offre. Rien n’est encore prêté
wishes-page-notice = Vous avez une offre.
wishes-page-notice-failed = Votre choix d’une offre n’a pas abouti.
wishes-page-notice-line = Rien n’est prêté. Ouvrez Allod pour comparer.
wishes-page-yearly-source = Consommation annuelle
