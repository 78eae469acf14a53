## Ce que le moteur refuse pour les souhaits et les offres

trade-only-people = Seul un particulier peut faire des demandes de devis et suivre des offres. Cet Allod appartient à une entreprise.
    .try = allod quote received
trade-not-a-seller = { $peer } n’est pas une entreprise et ne fait donc pas d’offres.
    .try = allod peer list
trade-no-text = Décrivez votre demande de devis en quelques mots, pour la retrouver. Ils restent sur cet ordinateur.
    .try = allod quote add "Électricité moins chère" --category energy --area FR
trade-no-area = Cette demande de devis n’indique aucune zone, et les entreprises en ont besoin.
    .try = ajoutez-la de nouveau avec --area FR, ou avec un département comme --area FR-69
trade-bad-end = Une demande de devis doit prendre fin dans les 30 jours à venir.
    .try = --until 14d
trade-too-many-quote-requests = Vous avez déjà { $most } demandes de devis en cours : c’est le maximum.
    .try = allod quote list
trade-bad-tells = Une demande de devis contient { $most } réponses au plus, et jamais vos revenus.
    .try = allod data short-answers
trade-quote-request-is-out = La demande de devis { $id } y a déjà été envoyée, avec d’autres réponses ou un autre message. Cela ne peut plus être modifié.
    .try = allod quote close { $id }, puis ajoutez une nouvelle demande de devis
trade-no-relay = Aucun de vos relais ne peut servir à cela.
    .try = allod relay list
trade-choice-waits = Vous avez choisi une offre pour { $id } et attendez l’entreprise.
    .try = pour annuler, allod offer cancel { $id }
trade-no-offer = Il n’y a pas d’offre { $id } ici. Elle a peut-être été retirée.
    .try = pour voir les offres du moment : allod offer list DEMANDE
trade-bad-offer = Cette offre est inutilisable : elle est trop longue, dure plus d’un an, ou n’a pas de nom ou de clé valable.
    .try = raccourcissez ses caractéristiques, et vérifiez son nom et sa durée de validité
trade-offer-no-area = Une offre ouverte à tous doit dire où elle est proposée.
    .try = ajoutez "areas": ["FR"] à son fichier
trade-too-many-offers = Vous avez déjà { $most } offres de ce type : c’est le maximum.
    .try = allod offer sent
trade-too-many-typed = Vous avez saisi { $most } offres pour cette demande de devis : c’est le maximum.
    .try = retirez-en une, ou ajoutez une autre demande de devis
trade-too-many-blocked = Vous avez bloqué { $most } adresses web : c’est le maximum.
    .try = débloquez-en une d’abord
trade-too-many-quotes = Vous avez fait { $most } offres pour cette demande de devis : c’est le maximum.
    .try = allod offer sent
trade-offer-typed = C’est déjà votre contrat chez { $from } : il n’y a rien à changer.
    .try = choisissez une autre offre, ou gardez ce contrat et clôturez la demande de devis
trade-offer-ended = L’offre { $id } n’est plus valable. Rien n’a été prêté.
    .try = allod quote list
trade-offer-purpose = L’offre { $id } demande vos informations pour un usage que cet Allod ne connaît pas. Rien n’a été prêté.
    .try = mettez Allod à jour, ou choisissez une autre offre
trade-offer-against-terms = L’entreprise ne dit pas qu’elle accepte vos conditions { $name }. Rien n’a été prêté.
    .try = pour prêter aux conditions de base d’Allod, allod offer accept { $id } --terms built-in
trade-offer-delicate = Cette offre demande { $path }, une information sensible. Nommez chaque information que vous prêtez.
    .try = allod offer accept { $id } --only { $path }
trade-offer-does-not-ask = Cette offre ne demande pas { $path }.
    .try = la même commande sans --only { $path }

## Dans le journal

log-quote-requested = a demandé une offre
log-quote-request-ended = a clos une demande de devis
log-followed = a demandé à voir les offres
log-unfollowed = ne veut plus voir les offres
log-offered = a proposé « { $name } »
log-quoted = a répondu à une demande de devis par « { $name } »
log-offer-withdrawn = a retiré une offre
log-chosen = a choisi une offre
log-choice-ended = a renoncé à une offre
log-paired-by-offer = mise en relation par une offre choisie ; se nomme { $name } (non vérifié)

## Pour qui suit les événements

event-quote-request = une demande de devis est arrivée ({ $id })
event-quote-request-ended = { $peer } a clos une demande de devis ({ $id })
event-quote-request-changed = votre demande de devis a expiré ({ $id })
event-offer = { $peer } vous a envoyé une offre
event-offer-quoted = une offre est arrivée pour votre demande de devis ({ $id })
event-offer-withdrawn = { $peer } a retiré une offre
event-offer-chosen = { $peer } a choisi votre offre ({ $id })
event-offer-unchosen = { $peer } a renoncé à votre offre ({ $id })
event-choice-due = votre choix est prêt à partir vers l’entreprise ({ $id })
event-choice-lent = votre choix d’offre chez { $peer } a abouti ({ $id })
event-choice-failed = votre choix n’a pas abouti, et rien n’a été prêté ({ $id })
