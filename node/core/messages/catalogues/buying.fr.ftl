## Quote requests.

quote-requests-state-private = privée
quote-requests-state-queued = en attente d’un marché
quote-requests-state-published = publiée
quote-requests-state-sent = envoyée en votre nom
quote-requests-state-chosen = offre choisie
quote-requests-state-closed = close
quote-requests-column-quote-request = Demande de devis
quote-requests-column-category = Catégorie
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

## The letter.

quote-requests-letter-subject = Demande de devis : { $category }
quote-requests-letter-opening = Je compare des offres et souhaite recevoir la vôtre. Voici ce que je recherche :
quote-requests-letter-area = Pays ou zone
quote-requests-letter-wanted = Je vous remercie de me répondre par écrit d’ici le { $day }, en précisant tous les prix toutes taxes comprises, la durée d’engagement, les critères à remplir et les données personnelles dont vous auriez besoin.
quote-requests-letter-terms = Merci de m’indiquer aussi si vous acceptez ces conditions pour mes données personnelles :
quote-requests-letter-only = Cette demande n’est pas une commande. Je vous donne mes coordonnées uniquement pour que vous puissiez y répondre, et non à des fins de prospection.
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

## Errors.

node-quote-requests-bad-category = Les catégories sont energy, phone, insurance, bank, home, moving, vehicles, travel, shopping et other.
    .try = nommez-en une, par exemple --category energy
node-quote-requests-bad-area = Allod doit connaître votre zone : un pays comme FR, ou un département comme FR-69.
    .try = ajoutez --area FR, avec votre pays
node-quote-requests-refused = Votre demande de devis n’a pas été publiée : { $problem ->
        [limit] { $relay } l’a refusée, car l’une de ses limites est atteinte.
       *[refused] { $relay } l’a refusée.
    }
    .try = réessayez demain, ou ajoutez un autre relais qui héberge un marché : allod relay add URL
node-quote-requests-preview-changed = Ce qui partirait a changé depuis que vous l’avez vu, et n’a donc pas été envoyé.
    .try = recommencez, et regardez ce qui partirait maintenant
node-quote-requests-fits-several = L’offre { $id } convient à plusieurs de vos demandes de devis.
    .try = allod offer accept { $id } --quote-request { $quote_request }
node-quote-requests-not-eligible = Vous ne pouvez pas choisir cette offre, car son critère { $answer } n’est pas rempli. L’entreprise n’en sait rien.
    .try = allod offer list { $quote_request }
node-quote-requests-asks-missing = Cette offre demande { $path }, qu’Allod n’a pas. L’entreprise n’en sait rien.
    .try = { $how ->
        [computed] allod data short-answers
       *[typed] allod set { $path }
    }
node-quote-requests-offer-gone = Cette offre a été retirée ou remplacée. L’entreprise n’en sait rien.
    .try = allod offer list { $quote_request }
node-quote-requests-seller-denied = Le site { $domain } ne confirme pas que cette offre est la sienne. Votre choix n’a donc pas été envoyé.
    .try = choisissez une autre offre ; pour masquer celle-ci : allod offer block { $domain }
node-quote-requests-seller-silent = Le site { $domain } n’a pas répondu, et Allod ne peut pas savoir si cette offre est la sienne. Votre choix n’a pas été envoyé.
    .try = vérifiez votre connexion, puis réessayez
node-quote-requests-choice-failed = Votre choix n’a pas abouti, et rien n’a été prêté : { $why ->
        [declined] { $from } a refusé vos conditions.
        [ended] l’offre faite par { $from } a pris fin.
       *[other] il n’a pas pu être conclu avec { $from }.
    }
    .try = allod quote list
quote-requests-reveals-unnamed = Ce choix apprendrait à { $from } que votre réponse à « { $label } » est { $wanted }. Cette information est sensible : il faut la nommer, ainsi que chacune de celles que vous prêtez. L’entreprise n’en sait rien.
    .try = { $example }
quote-requests-from-missing = Il faut le nom de l’entreprise qui fait cette offre.
    .try = allod offer add DEMANDE --from NOM --price MONTANT
quote-requests-price-missing = Il faut le prix de l’offre, ou un fichier qui le contient.
    .try = ajoutez --price "620,00 EUR", ou --file FICHIER
quote-requests-bad-site = « { $name } » n’est pas le nom d’un site web. Un nom accentué s’écrit sous sa forme xn--.
    .try = un nom comme shop.example
quote-requests-shared-ending = { $name } est la terminaison de nombreux sites sans rapport entre eux, et n’est donc pas bloqué.
    .try = le nom entier d’un site, comme shop.{ $name }
node-quote-requests-not-blocked = { $domain } n’est pas dans votre liste de sites bloqués.
    .try = allod offer blocked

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
help-any-quote-request = L’identifiant de la demande de devis, ou ses premières lettres
help-any-tell = Une réponse calculée à joindre, comme answer/energy/yearly ; trois au plus
help-any-say = Une phrase que les entreprises pourront lire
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
