## Quote requests.

quote-requests-state-private = privée
quote-requests-state-queued = en attente d’un marché
quote-requests-state-published = publiée
quote-requests-state-sent = envoyée en votre nom
quote-requests-state-chosen = offre choisie
quote-requests-state-closed = close
quote-requests-column-quote-request = Demande de devis
quote-requests-column-sent = Envoyée à
quote-requests-column-offers = Offres
quote-requests-column-site = Site web
quote-requests-column-unsent = Pas encore sur
quote-requests-column-choice = Choix
quote-requests-column-offer = Offre
quote-requests-column-company = Entreprise
quote-requests-column-name = Nom
quote-requests-column-price = Première année
quote-requests-column-saving = Économie
quote-requests-column-asks = Demande
quote-requests-column-terms = Accepte vos conditions
quote-requests-column-notes = Remarques
quote-requests-cell-pending = { $from } (en attente)
quote-requests-cell-failed = { $from } (échec)
quote-requests-cell-cancelled = { $from } (annulé)
quote-requests-cell-about = environ { $price }
quote-requests-cell-current = votre contrat actuel
quote-requests-cell-over-max = au-dessus de votre maximum
quote-requests-cell-omits-kwh = consommation non comprise
quote-requests-cell-other-currency = autre devise
quote-requests-cell-unverified = entreprise non vérifiée
quote-requests-cell-unmet = critère non rempli : { $criterion }
quote-requests-cell-unchecked = critère invérifiable : { $criterion }
quote-requests-criterion = « { $label } » ({ $wanted })
quote-requests-last-day = Date de fin
quote-requests-sentence = Votre message
quote-requests-added = Votre demande de devis { $id } est ouverte jusqu’au { $day }. Elle reste sur cet ordinateur.
quote-requests-next-type = Pour saisir une offre : allod offer add { $id } --from NOM --price MONTANT
quote-requests-next-choose = Pour voir une offre en détail, puis la choisir : allod offer accept OFFRE
quote-requests-none = Vous n’avez pas encore de demande de devis. Pour en créer une : allod quote add "Électricité moins chère" --category energy
quote-requests-closed = La demande de devis est close.
quote-requests-closing = { $relays } affiche peut-être encore votre demande de devis. Allod continue de demander son retrait.
quote-requests-leaves-relay = Ceci part vers { $relays }, où tout le monde peut le lire :
quote-requests-stays-relay = Votre nom, le titre de votre demande de devis, votre prix maximal, vos conditions et vos relevés restent sur cet ordinateur.
quote-requests-relay-sees = Le marché voit votre adresse IP. Une demande de devis inhabituelle, un marché peu fréquenté ou la même demande envoyée en votre nom peuvent révéler qui vous êtes.
quote-requests-ask-publish = Publier cette demande de devis ?
quote-requests-now-at = Votre demande de devis est publiée sur { $relays }.
quote-requests-queued = Aucun marché n’a encore votre demande de devis. Allod réessaie tant qu’il est en marche.
quote-requests-relay-partly = Seule une partie des offres sur { $relay } a pu être lue.
quote-requests-leaves-peer = Ceci part vers { $peer }, en votre nom :
quote-requests-under = À ces conditions :
quote-requests-stays-peer = Le titre de votre demande de devis, votre prix maximal et vos relevés restent sur cet ordinateur.
quote-requests-also-published = Cette demande de devis est aussi publiée sur { $relays }. { $peer } peut faire le rapprochement, et savoir ainsi que la demande publiée est la vôtre.
quote-requests-ask-send = Demander une offre à { $peer } ?
quote-requests-letter-written = Voici une lettre à envoyer vous-même à { $peer } : { $files }. Vérifiez d’abord l’adresse. À réception de la réponse : allod offer add { $id } --from NOM --price MONTANT

## Offers.

quote-requests-typed = L’offre faite par { $from } est enregistrée sous { $offer }.
quote-requests-typed-current = Votre contrat actuel chez { $from } est enregistré sous { $offer }. Les autres offres lui seront comparées.
quote-requests-removed = L’offre est retirée.
quote-requests-offers-none = Il n’y a pas encore d’offre pour cette demande de devis.
quote-requests-left-out = { $count ->
        [one] Une offre permanente d’un site que vous avez bloqué est écartée.
       *[other] { $count } offres permanentes de sites que vous avez bloqués sont écartées.
    }
quote-requests-unpriced-no-readings = Il faut vos relevés d’électricité (allod import FICHIER) ou votre consommation annuelle, par exemple : allod set preference/energy/yearly_kwh=3500
quote-requests-unpriced-no-off-peak = Il faut les heures creuses de votre compteur, par exemple : allod set preference/energy/off_peak=22:00-06:00
quote-requests-unpriced-unknown-zone = Ses horaires sont dans un fuseau qu’Allod ne connaît pas.
quote-requests-unpriced-two-clocks = Elle mêle les heures de votre compteur et celles d’un autre fuseau que le vôtre, donc Allod ne la chiffre pas.
quote-requests-unpriced-out-of-range = Ses chiffres, ou vos relevés, sont trop grands pour être vrais.
quote-requests-estimated-few-days = Le coût de l’énergie est une estimation : vos relevés couvrent moins d’un an, et ont été extrapolés.
quote-requests-estimated-coarse-readings = Pour estimer le coût, les relevés journaliers ont été répartis également sur les heures.
quote-requests-estimated-cut-readings = Le coût est une estimation : un tarif commence ou finit au milieu de certains de vos relevés.
quote-requests-estimated-typed-usage = Le coût de l’énergie est une estimation, d’après votre consommation annuelle, répartie également sur toutes les heures.
quote-requests-price-once = { $price } une fois
quote-requests-price-monthly = { $price } par mois
quote-requests-price-kwh = { $price } le kWh
quote-requests-price-rate = { $price } le kWh ({ $when })
quote-requests-price-meter = heures creuses
quote-requests-price-zone = non pas à votre heure mais à celle de
quote-requests-weekdays = lun.|mar.|mer.|jeu.|ven.|sam.|dim.
quote-requests-needs-min = au moins { $number }
quote-requests-needs-max = au plus { $number }
quote-requests-quoted = « { $text } »
quote-requests-offer-adds = L’entreprise ajoute : « { $name } » : { $value }
quote-requests-offer-typed = C’est vous qui l’avez saisie.
quote-requests-offer-of-peer = Elle est proposée par { $peer }, une de vos relations, dont votre Allod a vérifié le site web.
quote-requests-offer-unchecked = Elle est proposée par { $peer }, une de vos relations. Aucun site web ne confirme ce nom.
quote-requests-offer-by-relay = Un marché affirme qu’elle vient de ce site web. Votre Allod ne le vérifie que si vous la choisissez.
quote-requests-offer-by-me = Trouvée sur un marché, elle est signée par une entreprise dont votre Allod a vérifié le site web.
quote-requests-follows = Vous demandez à { $peer } de vous montrer ses offres permanentes : { $categories }.
quote-requests-unfollowed = Vous ne verrez plus les offres permanentes envoyées par { $peer } à ses clients.
quote-requests-follows-none = Vous ne suivez les offres d’aucune entreprise. Pour commencer : allod offer follow QUI
quote-requests-blocked = Vous ne verrez plus d’offre du site { $domain }, ni de ses sous-domaines. Ce site n’en est pas informé.
quote-requests-unblocked = Vous voyez de nouveau les offres du site { $domain }.
quote-requests-blocked-none = Vous n’avez bloqué aucun site web.

## Choosing.

quote-requests-lends = Vous prêtez ceci à { $from } jusqu’au { $day } ({ $purpose }) :
quote-requests-lends-changes = Jusqu’à la fin du prêt, { $from } reçoit aussi les changements que vous ferez plus tard.
quote-requests-lends-once = Une réponse calculée est prêtée une seule fois, sans les changements à venir.
quote-requests-lends-nothing = { $from } apprend que vous avez choisi son offre, et ne demande aucune de vos informations.
quote-requests-lends-none-named = { $from } apprend que vous avez choisi son offre. Vous n’avez nommé aucune des informations demandées, donc aucune n’est prêtée.
quote-requests-introduced = Allod vous reliera à { $from }, qui apprendra que votre Allod vous appelle « { $name } » et pourra voir votre adresse IP.
quote-requests-learns-met = { $from } apprend aussi que vous remplissez ses critères.
quote-requests-reveals = En choisissant, vous apprenez à { $from } que votre réponse à « { $label } » est { $wanted }. C’est une information sensible. Ce n’est pas un prêt, et vous ne pourrez pas la reprendre.
quote-requests-asks-site = Allod demande d’abord au site { $site } si cette offre est bien la sienne. Ce site voit votre adresse IP.
quote-requests-asks-relays = Votre choix est scellé, puis déposé pour l’entreprise chez { $relays }, qui voit votre adresse IP. La nouvelle connexion continuera de passer par là.
quote-requests-watched = Votre choix doit passer par { $relay }, qui dépend d’un site appartenant à { $peer }. { $peer } vous connaît, et pourrait apprendre que vous choisissez une autre entreprise, et laquelle.
quote-requests-waits = Si l’entreprise est hors ligne, Allod réessaie pendant trois jours au plus. Vous pouvez annuler tant que rien n’est prêté.
quote-requests-cancelled = Il n’y a plus de choix en attente pour cette demande de devis. Ses offres sont conservées.
quote-requests-ask-choose = Choisir l’offre faite par { $from } ?
quote-requests-typed-untold = Allod ne fait que noter votre choix. Rien n’est prêté, et c’est à vous de contacter { $from }.
quote-requests-next-contact = Contactez { $peer } pour accepter son offre, et demandez une confirmation écrite.
quote-requests-next-await = { $peer } doit maintenant vous envoyer un contrat ou confirmer votre commande. Sans nouvelles d’ici quelques jours, prenez contact.
quote-requests-chose-noted = Allod a noté votre choix, sans en informer { $from }.
quote-requests-chose-lent = Vous avez choisi « { $name } » chez { $from }, et prêté ce que cette offre demande.
quote-requests-chose-queued = Vous avez choisi « { $name } » chez { $from }.
quote-requests-chose-failed = Votre choix de « { $name } » chez { $from } n’a pas abouti, et rien n’a été prêté.
quote-requests-choice-unposted = Rien n’est encore prêté, et aucun marché n’a pris votre choix. Allod réessaie tant qu’il est en marche, jusqu’à trois jours après votre choix ou jusqu’à la fin de l’offre.
quote-requests-choice-seller = Rien n’est encore prêté, car { $from } n’a pas répondu. Laissez Allod en marche : il continue seul, jusqu’à trois jours après votre choix ou jusqu’à la fin de l’offre.
quote-requests-choice-terms = { $from } doit d’abord signer vos conditions : rien n’est prêté d’ici là. Allod attend jusqu’à trois jours après votre choix ou jusqu’à la fin de l’offre.
quote-requests-choice-away = { $from } est injoignable, et recevra votre choix et ce que vous prêtez une fois de nouveau joignable.
quote-requests-choice-cancelled = Vous avez annulé votre choix de « { $name } ». Rien n’a été prêté.
quote-requests-choice-late = { $from } n’a pas répondu à temps, et Allod a cessé d’attendre.
quote-requests-choice-unproven = Une fois en relation avec vous, { $from } a cessé de prouver que ce site web est le sien. La relation demeure tant que vous n’y mettez pas fin.
quote-requests-choice-ended = L’offre a pris fin entre-temps.
quote-requests-choice-declined = { $from } a refusé vos conditions.
quote-requests-choice-gone = Vous n’êtes plus en relation avec { $from }.
quote-requests-choice-impossible = Une information à prêter n’existe plus, ou vos conditions ont changé ou n’ont pas pu être signées.
quote-requests-reveals-unnamed = Ce choix apprendrait à { $from } que votre réponse à « { $label } » est { $wanted }. Cette information est sensible : il faut la nommer, ainsi que chacune de celles que vous prêtez. L’entreprise n’en sait rien.
    .try = { $example }

## Help.

help-quote = Ajouter, publier ou envoyer une demande de devis ; pour une entreprise, voir celles reçues
help-quote-more = Une demande de devis reste sur cet ordinateur tant que vous ne la publiez ni ne l’envoyez. Son titre et votre prix maximal ne partent jamais.
help-quote-add = Enregistrer une nouvelle demande de devis sur cet ordinateur
help-quote-add-text = Ce que vous voulez, avec vos mots. Ils ne partent jamais
help-quote-add-category = energy, phone, insurance, bank, home, moving, vehicles, travel, shopping ou other
help-quote-add-area = Un pays comme FR, ou une zone comme FR-69 [par défaut : votre pays]
help-quote-add-max = Le plus que vous paieriez la première année, comme "620,00 EUR". Ce montant ne part jamais
help-quote-add-until = La fin de la demande de devis, dans les 30 jours [par défaut : 30d]
help-quote-add-terms = Les conditions qu’une entreprise doit accepter [par défaut : vos conditions habituelles]
help-quote-list = Montrer vos demandes de devis
help-quote-publish = Déposer une demande de devis sur vos marchés, après avoir montré ce qui part
help-quote-send = Demander une offre à une entreprise en votre nom, par Allod ou par lettre
help-quote-send-who = L’entreprise
help-quote-send-to = Le fichier ou le dossier de la lettre, si l’entreprise n’a pas Allod
help-quote-close = Mettre fin à une demande de devis, y compris sur ses marchés
help-offer = Comparer, choisir, suivre ou bloquer des offres ; pour une entreprise, en publier
help-offer-more = Les offres sont comparées sur cet ordinateur. Quand votre Allod lit les offres d’un marché, celui-ci voit votre adresse IP, la catégorie et le pays.
help-offer-list = Comparer les offres d’une demande de devis : d’abord celles qui vous sont ouvertes, puis les moins chères
help-offer-list-offline = Ne contacter aucun marché
help-offer-add = Saisir une offre, ou votre contrat actuel
help-offer-add-from = Le nom de l’entreprise
help-offer-add-price = Un prix payé en une fois, comme "620,00 EUR"
help-offer-add-file = Le fichier d’une offre, pour un prix au mois ou au kWh
help-offer-add-current = C’est votre contrat actuel
help-offer-remove = Retirer une offre que vous avez saisie
help-offer-remove-offer = L’identifiant de l’offre, ou ses premières lettres
help-offer-accept = Choisir une offre, après avoir montré ce qui part
help-offer-accept-offer = L’identifiant de l’offre, ou ses premières lettres
help-offer-accept-only = Ne prêter que ceci parmi ce que l’offre demande ; une information sensible doit être nommée
help-offer-accept-terms = D’autres conditions que celles de la demande de devis
help-offer-accept-quote-request = La demande de devis, si l’offre convient à plusieurs
help-offer-cancel = Annuler un choix en attente, et garder la demande de devis avec ses offres
help-offer-follow = Demander à une entreprise reliée de vous montrer ses offres permanentes
help-offer-follow-who = L’entreprise
help-offer-follow-category = Seulement cette catégorie, que l’entreprise apprend [par défaut : toutes]
help-offer-unfollow = Cesser de suivre les offres d’une entreprise
help-offer-unfollow-who = L’entreprise
help-offer-followed = Montrer de qui vous suivez les offres
help-offer-block = Masquer toutes les offres d’un site web, et annuler un choix qui l’attend
help-offer-block-domain = Son nom, comme shop.example
help-offer-unblock = Montrer de nouveau les offres d’un site web
help-offer-unblock-domain = Son nom, comme shop.example
help-offer-blocked = Montrer les sites web que vous avez bloqués
quote-requests-yearly-on-bill = Les prix partent des { $kwh } kWh par an de votre facture { $document }. Pour corriger : allod set preference/energy/yearly_kwh=KWH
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
