## Wishes.

wishes-state-private = privée
wishes-state-queued = en attente d’un marché
wishes-state-published = publiée
wishes-state-sent = envoyée en votre nom
wishes-state-chosen = offre choisie
wishes-state-closed = close
wishes-column-wish = Demande de devis
wishes-column-category = Catégorie
wishes-column-sent = Envoyée à
wishes-column-offers = Offres
wishes-column-site = Site web
wishes-column-unsent = Pas encore sur
wishes-column-choice = Choix
wishes-column-offer = Offre
wishes-column-company = Entreprise
wishes-column-name = Nom
wishes-column-price = Première année
wishes-column-saving = Économie
wishes-column-asks = Demande
wishes-column-terms = Accepte vos conditions
wishes-column-notes = Remarques
wishes-cell-pending = { $from } (en attente)
wishes-cell-failed = { $from } (échec)
wishes-cell-cancelled = { $from } (annulé)
wishes-cell-about = environ { $price }
wishes-cell-current = votre contrat actuel
wishes-cell-over-max = au-dessus de votre maximum
wishes-cell-omits-kwh = consommation non comprise
wishes-cell-other-currency = autre devise
wishes-cell-unverified = entreprise non vérifiée
wishes-cell-unmet = critère non rempli : { $criterion }
wishes-cell-unchecked = critère invérifiable : { $criterion }
wishes-criterion = « { $label } » ({ $wanted })
wishes-last-day = Date de fin
wishes-sentence = Votre message
wishes-added = Votre demande de devis { $id } est ouverte jusqu’au { $day }. Elle reste sur cet ordinateur.
wishes-next-type = Pour saisir une offre : allod offer add { $id } --from NOM --price MONTANT
wishes-next-choose = Pour voir une offre en détail, puis la choisir : allod offer accept OFFRE
wishes-none = Vous n’avez pas encore de demande de devis. Pour en créer une : allod intent add "Électricité moins chère" --category energy
wishes-closed = La demande de devis est close.
wishes-closing = { $relays } affiche peut-être encore votre demande de devis. Allod continue de demander son retrait.
wishes-leaves-relay = Ceci part vers { $relays }, où tout le monde peut le lire :
wishes-stays-relay = Votre nom, le titre de votre demande de devis, votre prix maximal, vos conditions et vos relevés restent sur cet ordinateur.
wishes-relay-sees = Le marché voit votre adresse IP. Une demande de devis inhabituelle, un marché peu fréquenté ou la même demande envoyée en votre nom peuvent révéler qui vous êtes.
wishes-ask-publish = Publier cette demande de devis ?
wishes-now-at = Votre demande de devis est publiée sur { $relays }.
wishes-queued = Aucun marché n’a encore votre demande de devis. Allod réessaie tant qu’il est en marche.
wishes-relay-partly = Seule une partie des offres sur { $relay } a pu être lue.
wishes-leaves-peer = Ceci part vers { $peer }, en votre nom :
wishes-under = À ces conditions :
wishes-stays-peer = Le titre de votre demande de devis, votre prix maximal et vos relevés restent sur cet ordinateur.
wishes-also-published = Cette demande de devis est aussi publiée sur { $relays }. { $peer } peut faire le rapprochement, et savoir ainsi que la demande publiée est la vôtre.
wishes-ask-send = Demander une offre à { $peer } ?

## The letter.

wishes-letter-subject = Demande de devis : { $category }
wishes-letter-opening = Je compare des offres et souhaite recevoir la vôtre. Voici ce que je recherche :
wishes-letter-area = Pays ou zone
wishes-letter-wanted = Je vous remercie de me répondre par écrit d’ici le { $day }, en précisant tous les prix toutes taxes comprises, la durée d’engagement, les critères à remplir et les données personnelles dont vous auriez besoin.
wishes-letter-terms = Merci de m’indiquer aussi si vous acceptez ces conditions pour mes données personnelles :
wishes-letter-only = Cette demande n’est pas une commande. Je vous donne mes coordonnées uniquement pour que vous puissiez y répondre, et non à des fins de prospection.
wishes-letter-written = Voici une lettre à envoyer vous-même à { $peer } : { $files }. Vérifiez d’abord l’adresse. À réception de la réponse : allod offer add { $id } --from NOM --price MONTANT

## Offers.

wishes-typed = L’offre faite par { $from } est enregistrée sous { $offer }.
wishes-typed-current = Votre contrat actuel chez { $from } est enregistré sous { $offer }. Les autres offres lui seront comparées.
wishes-removed = L’offre est retirée.
wishes-offers-none = Il n’y a pas encore d’offre pour cette demande de devis.
wishes-left-out = { $count ->
        [one] Une offre permanente d’un site que vous avez bloqué est écartée.
       *[other] { $count } offres permanentes de sites que vous avez bloqués sont écartées.
    }
wishes-unpriced-no-readings = Il faut vos relevés d’électricité (allod import FICHIER) ou votre consommation annuelle, par exemple : allod set preference/energy/yearly_kwh=3500
wishes-unpriced-no-off-peak = Il faut les heures creuses de votre compteur, par exemple : allod set preference/energy/off_peak=22:00-06:00
wishes-unpriced-unknown-zone = Ses horaires sont dans un fuseau qu’Allod ne connaît pas.
wishes-unpriced-two-clocks = Elle mêle les heures de votre compteur et celles d’un autre fuseau que le vôtre, donc Allod ne la chiffre pas.
wishes-unpriced-out-of-range = Ses chiffres, ou vos relevés, sont trop grands pour être vrais.
wishes-estimated-few-days = Le coût de l’énergie est une estimation : vos relevés couvrent moins d’un an, et ont été extrapolés.
wishes-estimated-coarse-readings = Pour estimer le coût, les relevés journaliers ont été répartis également sur les heures.
wishes-estimated-cut-readings = Le coût est une estimation : un tarif commence ou finit au milieu de certains de vos relevés.
wishes-estimated-typed-usage = Le coût de l’énergie est une estimation, d’après votre consommation annuelle, répartie également sur toutes les heures.
wishes-price-once = { $price } une fois
wishes-price-monthly = { $price } par mois
wishes-price-kwh = { $price } le kWh
wishes-price-rate = { $price } le kWh ({ $when })
wishes-price-meter = heures creuses
wishes-price-zone = non pas à votre heure mais à celle de
wishes-weekdays = lun.|mar.|mer.|jeu.|ven.|sam.|dim.
wishes-needs-min = au moins { $number }
wishes-needs-max = au plus { $number }
wishes-quoted = « { $text } »
wishes-offer-adds = L’entreprise ajoute : « { $name } » : { $value }
wishes-offer-typed = C’est vous qui l’avez saisie.
wishes-offer-of-peer = Elle est proposée par { $peer }, une de vos relations, dont votre Allod a vérifié le site web.
wishes-offer-unchecked = Elle est proposée par { $peer }, une de vos relations. Aucun site web ne confirme ce nom.
wishes-offer-by-relay = Un marché affirme qu’elle vient de ce site web. Votre Allod ne le vérifie que si vous la choisissez.
wishes-offer-by-me = Trouvée sur un marché, elle est signée par une entreprise dont votre Allod a vérifié le site web.
wishes-follows = Vous demandez à { $peer } de vous montrer ses offres permanentes : { $categories }.
wishes-unfollowed = Vous ne verrez plus les offres permanentes envoyées par { $peer } à ses clients.
wishes-follows-none = Vous ne suivez les offres d’aucune entreprise. Pour commencer : allod offer follow QUI
wishes-blocked = Vous ne verrez plus d’offre du site { $domain }, ni de ses sous-domaines. Ce site n’en est pas informé.
wishes-unblocked = Vous voyez de nouveau les offres du site { $domain }.
wishes-blocked-none = Vous n’avez bloqué aucun site web.

## Choosing.

wishes-lends = Vous prêtez ceci à { $from } jusqu’au { $day } ({ $purpose }) :
wishes-lends-changes = Jusqu’à la fin du prêt, { $from } reçoit aussi les changements que vous ferez plus tard.
wishes-lends-once = Une réponse calculée est prêtée une seule fois, sans les changements à venir.
wishes-lends-nothing = { $from } apprend que vous avez choisi son offre, et ne demande aucune de vos informations.
wishes-lends-none-named = { $from } apprend que vous avez choisi son offre. Vous n’avez nommé aucune des informations demandées, donc aucune n’est prêtée.
wishes-introduced = Allod vous reliera à { $from }, qui apprendra que votre Allod vous appelle « { $name } » et pourra voir votre adresse IP.
wishes-learns-met = { $from } apprend aussi que vous remplissez ses critères.
wishes-reveals = En choisissant, vous apprenez à { $from } que votre réponse à « { $label } » est { $wanted }. C’est une information sensible. Ce n’est pas un prêt, et vous ne pourrez pas la reprendre.
wishes-asks-site = Allod demande d’abord au site { $site } si cette offre est bien la sienne. Ce site voit votre adresse IP.
wishes-asks-relays = Votre choix est scellé, puis déposé pour l’entreprise chez { $relays }, qui voit votre adresse IP. La nouvelle connexion continuera de passer par là.
wishes-watched = Votre choix doit passer par { $relay }, qui dépend d’un site appartenant à { $peer }. { $peer } vous connaît, et pourrait apprendre que vous choisissez une autre entreprise, et laquelle.
wishes-waits = Si l’entreprise est hors ligne, Allod réessaie pendant trois jours au plus. Vous pouvez annuler tant que rien n’est prêté.
wishes-cancelled = Il n’y a plus de choix en attente pour cette demande de devis. Ses offres sont conservées.
wishes-ask-choose = Choisir l’offre faite par { $from } ?
wishes-typed-untold = Allod ne fait que noter votre choix. Rien n’est prêté, et c’est à vous de contacter { $from }.
wishes-next-contact = Contactez { $peer } pour accepter son offre, et demandez une confirmation écrite.
wishes-next-await = { $peer } doit maintenant vous envoyer un contrat ou confirmer votre commande. Sans nouvelles d’ici quelques jours, prenez contact.
wishes-chose-noted = Allod a noté votre choix, sans en informer { $from }.
wishes-chose-lent = Vous avez choisi « { $name } » chez { $from }, et prêté ce que cette offre demande.
wishes-chose-queued = Vous avez choisi « { $name } » chez { $from }.
wishes-chose-failed = Votre choix de « { $name } » chez { $from } n’a pas abouti, et rien n’a été prêté.
wishes-choice-unposted = Rien n’est encore prêté, et aucun marché n’a pris votre choix. Allod réessaie tant qu’il est en marche, jusqu’à trois jours après votre choix ou jusqu’à la fin de l’offre.
wishes-choice-seller = Rien n’est encore prêté, car { $from } n’a pas répondu. Laissez Allod en marche : il continue seul, jusqu’à trois jours après votre choix ou jusqu’à la fin de l’offre.
wishes-choice-terms = { $from } doit d’abord signer vos conditions : rien n’est prêté d’ici là. Allod attend jusqu’à trois jours après votre choix ou jusqu’à la fin de l’offre.
wishes-choice-away = { $from } est injoignable, et recevra votre choix et ce que vous prêtez une fois de nouveau joignable.
wishes-choice-cancelled = Vous avez annulé votre choix de « { $name } ». Rien n’a été prêté.
wishes-choice-late = { $from } n’a pas répondu à temps, et Allod a cessé d’attendre.
wishes-choice-unproven = Une fois en relation avec vous, { $from } a cessé de prouver que ce site web est le sien. La relation demeure tant que vous n’y mettez pas fin.
wishes-choice-ended = L’offre a pris fin entre-temps.
wishes-choice-declined = { $from } a refusé vos conditions.
wishes-choice-gone = Vous n’êtes plus en relation avec { $from }.
wishes-choice-impossible = Une information à prêter n’existe plus, ou vos conditions ont changé ou n’ont pas pu être signées.

## Errors.

node-wishes-bad-category = Les catégories sont energy, phone, insurance, bank, home, moving, vehicles, travel, shopping et other.
    .try = nommez-en une, par exemple --category energy
node-wishes-bad-area = Allod doit connaître votre zone : un pays comme FR, ou un département comme FR-69.
    .try = ajoutez --area FR, avec votre pays
node-wishes-refused = Votre demande de devis n’a pas été publiée : { $problem ->
        [limit] { $relay } l’a refusée, car l’une de ses limites est atteinte.
       *[refused] { $relay } l’a refusée.
    }
    .try = réessayez demain, ou ajoutez un autre marché : allod relay add URL
node-wishes-preview-changed = Ce qui partirait a changé depuis que vous l’avez vu, et n’a donc pas été envoyé.
    .try = recommencez, et regardez ce qui partirait maintenant
node-wishes-fits-several = L’offre { $id } convient à plusieurs de vos demandes de devis.
    .try = allod offer accept { $id } --intent { $wish }
node-wishes-not-eligible = Vous ne pouvez pas choisir cette offre, car son critère { $answer } n’est pas rempli. L’entreprise n’en sait rien.
    .try = allod offer list { $wish }
node-wishes-asks-missing = Cette offre demande { $path }, qu’Allod n’a pas. L’entreprise n’en sait rien.
    .try = { $how ->
        [computed] allod answers
       *[typed] allod set { $path }
    }
node-wishes-offer-gone = Cette offre a été retirée ou remplacée. L’entreprise n’en sait rien.
    .try = allod offer list { $wish }
node-wishes-seller-denied = Le site { $domain } ne confirme pas que cette offre est la sienne. Votre choix n’a donc pas été envoyé.
    .try = choisissez une autre offre ; pour masquer celle-ci : allod offer block { $domain }
node-wishes-seller-silent = Le site { $domain } n’a pas répondu, et Allod ne peut pas savoir si cette offre est la sienne. Votre choix n’a pas été envoyé.
    .try = vérifiez votre connexion, puis réessayez
node-wishes-choice-failed = Votre choix n’a pas abouti, et rien n’a été prêté : { $why ->
        [declined] { $from } a refusé vos conditions.
        [ended] l’offre faite par { $from } a pris fin.
       *[other] il n’a pas pu être conclu avec { $from }.
    }
    .try = allod intent list
wishes-reveals-unnamed = Ce choix apprendrait à { $from } que votre réponse à « { $label } » est { $wanted }. Cette information est sensible : il faut la nommer, ainsi que chacune de celles que vous prêtez. L’entreprise n’en sait rien.
    .try = { $example }
wishes-from-missing = Il faut le nom de l’entreprise qui fait cette offre.
    .try = allod offer add DEMANDE --from NOM --price MONTANT
wishes-price-missing = Il faut le prix de l’offre, ou un fichier qui le contient.
    .try = ajoutez --price "620,00 EUR", ou --file FICHIER
wishes-bad-site = « { $name } » n’est pas le nom d’un site web. Un nom accentué s’écrit sous sa forme xn--.
    .try = un nom comme shop.example
wishes-shared-ending = { $name } est la terminaison de nombreux sites sans rapport entre eux, et n’est donc pas bloqué.
    .try = le nom entier d’un site, comme shop.{ $name }
node-wishes-not-blocked = { $domain } n’est pas dans votre liste de sites bloqués.
    .try = allod offer blocked

## Help.

help-intent = Dit ce que vous voulez acheter, et demande des offres aux entreprises
help-intent-more = Une demande de devis reste sur cet ordinateur tant que vous ne la publiez ni ne l’envoyez. Son titre et votre prix maximal ne partent jamais.
help-intent-add = Enregistre une nouvelle demande de devis sur cet ordinateur
help-intent-add-text = Ce que vous voulez, avec vos mots. Ils ne partent jamais
help-intent-add-category = energy, phone, insurance, bank, home, moving, vehicles, travel, shopping ou other
help-intent-add-area = Un pays comme FR, ou une zone comme FR-69 [par défaut : votre pays]
help-intent-add-max = Le plus que vous paieriez la première année, comme "620,00 EUR". Ce montant ne part jamais
help-intent-add-until = La fin de la demande de devis, dans les 30 jours [par défaut : 30d]
help-intent-add-terms = Les conditions qu’une entreprise doit accepter [par défaut : vos conditions habituelles]
help-intent-list = Montre vos demandes de devis
help-intent-publish = Dépose une demande de devis sur vos marchés, après avoir montré ce qui part
help-intent-send = Demande une offre à une entreprise en votre nom, par Allod ou par lettre
help-intent-send-who = L’entreprise
help-intent-send-to = Le fichier ou le dossier de la lettre, si l’entreprise n’a pas Allod
help-intent-close = Met fin à une demande de devis, y compris sur ses marchés
help-any-intent = L’identifiant de la demande de devis, ou ses premières lettres
help-any-tell = Une réponse calculée à joindre, comme answer/energy/yearly ; trois au plus
help-any-say = Une phrase que les entreprises pourront lire
help-offer = Compare et choisit des offres ; pour une entreprise, les publie et en fait
help-offer-more = Les offres sont comparées sur cet ordinateur. Quand votre Allod lit les offres d’un marché, celui-ci voit votre adresse IP, la catégorie et le pays.
help-offer-list = Compare les offres d’une demande de devis : d’abord celles qui vous sont ouvertes, puis les moins chères
help-offer-list-offline = Ne contacter aucun marché
help-offer-add = Saisit une offre, ou votre contrat actuel
help-offer-add-from = Le nom de l’entreprise
help-offer-add-price = Un prix payé en une fois, comme "620,00 EUR"
help-offer-add-file = Le fichier d’une offre, pour un prix au mois ou au kWh
help-offer-add-current = C’est votre contrat actuel
help-offer-remove = Retire une offre que vous avez saisie
help-offer-remove-offer = L’identifiant de l’offre, ou ses premières lettres
help-offer-accept = Choisit une offre, après avoir montré ce qui part
help-offer-accept-offer = L’identifiant de l’offre, ou ses premières lettres
help-offer-accept-only = Ne prêter que ceci parmi ce que l’offre demande ; une information sensible doit être nommée
help-offer-accept-terms = D’autres conditions que celles de la demande de devis
help-offer-accept-intent = La demande de devis, si l’offre convient à plusieurs
help-offer-cancel = Annule un choix en attente, et garde la demande de devis avec ses offres
help-offer-follow = Demande à une entreprise reliée de vous montrer ses offres permanentes
help-offer-follow-who = L’entreprise
help-offer-follow-category = Seulement cette catégorie, que l’entreprise apprend [par défaut : toutes]
help-offer-unfollow = Cesse de suivre les offres d’une entreprise
help-offer-unfollow-who = L’entreprise
help-offer-followed = Montre de qui vous suivez les offres
help-offer-block = Masque toutes les offres d’un site web, et annule un choix qui l’attend
help-offer-block-domain = Son nom, comme shop.example
help-offer-unblock = Montre de nouveau les offres d’un site web
help-offer-unblock-domain = Son nom, comme shop.example
help-offer-blocked = Montre les sites web que vous avez bloqués
wishes-yearly-on-bill = Les prix partent des { $kwh } kWh par an de votre facture { $document }. Pour corriger : allod set preference/energy/yearly_kwh=KWH
