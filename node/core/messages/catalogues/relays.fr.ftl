## Erreurs.

relays-too-many = Vous utilisez déjà { $most } relais, et Allod n’en utilise pas davantage.
    .try = allod relay list
relays-no-such = { $relay } ne fait pas partie des relais que vous avez ajoutés. Un relais indiqué seulement par une invitation sert jusqu’à la fin de cette relation.
    .try = allod relay list
node-relays-bad-address = Ce n’est pas l’adresse d’un relais. Il faut le nom d’un site web, sans rien après.
    .try = allod relay add relay.example
node-bad-app = Un code ne peut pas ouvrir cette adresse. Utilisez une adresse https sans chemin, de 128 caractères au plus, comme https://app.example.
    .try = allod admin app https://app.example
node-relays-bad-proxy = Ce n’est pas l’adresse d’un proxy. Elle commence par socks5://, http:// ou https://, et les caractères spéciaux du mot de passe s’écrivent avec %.
    .try = allod relay add relay.example --proxy socks5://127.0.0.1:9050
relays-no-proxy = Vous n’utilisez aucun proxy pour { $relay }.
    .try = allod relay list
node-relays-bad-selling = { $what ->
    [category] Les catégories sont energy, phone, insurance, bank, home, moving, vehicles, travel, shopping et other.
    [area] Une zone est un pays, comme FR, ou une partie d’un pays, comme FR-69. Vous pouvez en indiquer 32 au plus.
   *[both] Indiquez à la fois ce que vous vendez et où.
 }
    .try = allod relay add relay.example --sell energy --area FR
node-relays-needs-domain = Seule une entreprise confirmée par son site web peut vendre sur un marché, et aucun site ne vous confirme pour l’instant.
    .try = allod admin domain prove --help
node-relays-elsewhere = Le relais situé à { $relay } dit que son adresse est { $own }.
    .try = allod relay add { $own }
node-relays-not-agreed = Cette invitation passe par { $relays }, qu’Allod ne contacte qu’avec votre accord.
    .try = allod peer accept vous le demande ; un programme l’indique sous "relays" dans sa requête
node-relays-inviter-silent = Personne n’a répondu, ni directement ni par { $relays }.
    .try = vérifier que l’Allod d’en face est ouvert et son code encore valable, et que cet ordinateur est en ligne
node-relays-code-silent = Personne n’a répondu à ce code, ni directement ni par { $relays }. L’entreprise l’a peut-être remplacé, ou est hors ligne.
    .try = demander à l’entreprise son code actuel ; si c’est celui-ci, vérifier votre connexion et réessayer plus tard
node-relays-inviter-needs = Personne n’a répondu aux adresses de cette invitation. Elles ne valent que dans un même réseau : entre deux domiciles, il faut un relais.
    .try = vérifier que la commande allod peer invite tourne encore en face ; si la personne est ailleurs, elle tape allod relay add URL et vous invite de nouveau
node-relays-inviter-closed = Personne n’a répondu. Cette invitation ne fonctionne que sur l’ordinateur qui l’a créée, car son Allod n’accepte pas les connexions d’autres ordinateurs.
    .try = demandez à la personne de lancer allod peer invite sans --yes, et d’autoriser les autres ordinateurs à joindre le sien ; si elle est sur un autre réseau, il lui faut d’abord : allod relay add URL
node-relays-code-closed = Personne n’a répondu. Ce code ne fonctionne que sur l’ordinateur de l’entreprise, car il n’indique aucune adresse joignable par d’autres ordinateurs.
    .try = prévenez l’entreprise ; allod doctor lui indique comment devenir joignable, et il lui faut ensuite un nouveau code
node-relays-code-needs = Personne n’a répondu à l’adresse de ce code. Elle ne vaut que sur le réseau de l’entreprise : depuis ailleurs, il lui faut un relais.
    .try = utiliser le Wi-Fi de l’entreprise, ou la prévenir
node-relays-not-allowed = Allod ne contacte pas { $relay } : c’est quelqu’un d’autre qui l’a indiqué, et son adresse n’est pas publique.
    .try = si vous lui faites confiance : allod relay add { $relay }
node-relays-unreachable = Le relais { $relay } n’a pas répondu.
    .try = vérifiez son adresse et votre connexion, puis réessayez
node-relays-not-one = Ce qui répond à { $relay } n’est pas un relais que cette version d’Allod comprend.
    .try = vérifiez l’adresse auprès de la personne qui vous l’a donnée
node-relays-limit = Le relais { $relay } a refusé, car l’une de ses limites est atteinte.
    .try = réessayez demain, ou prenez un autre relais : allod relay add URL
node-relays-unproven = Le relais { $relay } a refusé, car il n’a pas pu confirmer votre site web.
    .try = allod admin domain
node-relays-banned = Les responsables du relais { $relay } l’ont interdit.
    .try = demandez-leur pourquoi, ou prenez un autre relais : allod relay add URL
node-relays-lacks = Le relais { $relay } n’a pas d’endroit où le déposer. Le destinataire est peut-être parti, ou le marché de ce relais ne couvre pas cette catégorie dans ce pays.
    .try = allod relay list
node-relays-over = Selon le relais { $relay }, cette demande de devis ou cette offre a pris fin.
    .try = consultez de nouveau la liste
node-relays-refused = Le relais { $relay } n’a pas accepté ce message.
    .try = vérifiez l’horloge de cet ordinateur, et qu’Allod est à jour : allod doctor
node-relays-failed = Le relais { $relay } a une panne de son côté.
    .try = réessayez plus tard

## Sortie.

relays-sees = Le relais voit votre adresse IP, quand vous êtes en ligne et avec quelles adresses vous échangez. Il ne peut pas lire ce que vous prêtez.
relays-added = Vous utilisez maintenant { $relay }. On peut vous joindre par ce relais quand on ne le peut pas directement.
relays-added-selling = Vous vendez maintenant sur { $relay }. Pour voir les demandes de devis : allod quote received
relays-removed = { $relay } ne fait plus partie de vos relais.
relays-still-read = Allod y relève encore les messages de { $peers } tant que leurs prêts durent, pour qu’ils puissent être repris.
relays-unheard = Une reprise de données a pu vous y échapper, de la part de { $peers }. N’utilisez pas ces données avant d’avoir de leurs nouvelles.
relays-offered = Joignable aussi par { $relay }
relays-offered-why = Utile si un autre chemin échoue.
relays-offered-line = { $peer } est aussi joignable par { $relay }, que vous n’utilisez pas encore.
    .try = allod relay follow { $peer }
relays-follow = L’utiliser
relays-follow-ask = Contacter { $relay } pour joindre { $peer } ?
relays-followed = Vous joignez désormais aussi { $peer } par { $relay }.
relays-follow-none = { $peer } n’a indiqué aucun relais nouveau pour vous.
    .try = si la liaison est coupée, demandez un nouveau code, puis : allod peer accept --moved { $peer }
relays-two = Utilisez deux relais. Avec un seul, s’il tombe en panne ou perd ses messages, vous ne saurez pas que des clients ont repris leurs données.
relays-lost-peer = Le relais { $relay } a perdu des messages ou ne répond plus. { $peer } a peut-être repris quelque chose sans que vous le sachiez.
    .try = n’utilisez pas ses données avant son retour
event-mailbox-lost = le relais { $id } a perdu les messages de { $peer }, qui a peut-être repris quelque chose
relays-cut-off = C’était votre seul relais en commun avec { $peers }. Sauf liaison directe, plus rien ne passe entre vous tant que vous ne l’ajoutez pas de nouveau.
relays-cut-off-lent = Attention : ce que vous avez prêté à { $peers } peut rester lisible de leur côté jusqu’à l’expiration du prêt, même si vous le reprenez.
relays-removed-selling = Vos offres restent sur le marché de ce relais jusqu’à leur expiration, et vous ne voyez plus quand quelqu’un y en choisit une. Pour les retirer, ajoutez d’abord ce relais de nouveau.
relays-by-invitation = { $relay } ne sert qu’à joindre { $peers }, jusqu’à ce que la fin de la relation (allod peer forget) soit transmise.
relays-none = Vous n’utilisez aucun relais. Il en faut un pour relier deux domiciles, ou pour recevoir des offres d’entreprises que vous ne connaissez pas : allod relay add URL
relays-suggested = Cette version d’Allod recommande { $relay }
relays-answers = répond
relays-silent = ne répond pas
relays-logged-in = Allod contacte maintenant { $relay } par son proxy.
relays-online = en ligne, par un relais
relays-reach-direct = Vous avez une adresse publique : on peut vous joindre directement, sauf si un pare-feu l’empêche.
relays-reach-relay = On vous joint par un relais quand on ne le peut pas directement.
relays-reach-none = Hors de votre réseau, personne ne peut vous joindre. Vous pouvez tout de même contacter les entreprises. Pour vous relier à un autre domicile, il faut un relais qui répond.
relays-reach-none-shop = Hors de votre réseau, vos clients ne peuvent pas vous joindre. Il faut pour cela une adresse publique, ou un relais qui répond.

## La page.

page-relays-title = Relais
page-relays-link = Voir vos relais
page-relays-lead = Ils transmettent des messages scellés et publient des offres. Trois au plus.
relays-what = Un relais est un site qui transmet des messages scellés quand deux ordinateurs ne peuvent pas se joindre. Il peut aussi héberger un marché, qui publie des demandes de devis et des offres.
page-relays-none = Vous n’avez ajouté aucun relais.
page-relays-by-invitation = Sert seulement à joindre { $peers }
page-relays-sells = Vente : { $things } ({ $areas })
page-relays-offline = Ne répond pas
page-relays-online = Répond
page-relays-through = Contacté uniquement par { $proxy }
page-relays-remove = Ne plus l’utiliser
page-relays-add = Ajouter un relais
page-relays-address = Adresse du relais
page-relays-replaces = Ajouter de nouveau un relais remplace tous ses réglages.
page-relays-selling = Y vendre aussi
page-relays-selling-needs = Pour vendre, il faut un site vérifié.
page-relays-what = Ce que vous vendez
page-relays-where = Où vous vendez, par exemple FR ou FR-69, FR-38
page-relays-proxy = Passer par un proxy, comme Tor
page-relays-proxy-address = Adresse du proxy
page-relays-proxy-how = Pour Tor : socks5://127.0.0.1:9050. Le relais voit alors l’adresse du proxy au lieu de la vôtre.
page-relays-proxy-again = Saisissez aussi de nouveau l’adresse du proxy.
page-relays-login = Identifiant et mot de passe du proxy
page-relays-login-why = Les sauvegardes ne contiennent aucun mot de passe. Allod ne contacte pas ce relais tant que l’accès à { $proxy } n’est pas ressaisi.
page-relays-login-how = Séparez-les par deux-points, comme dans ana:secret.
page-relays-sees = Le relais voit votre adresse IP, quand vous êtes en ligne et qui vous contactez, mais pas ce qui est prêté.
page-relays-do = Contacter et utiliser ce relais
page-relays-needed = Pour vous relier depuis un autre réseau, il faut un relais.
page-relays-needed-shop = Les clients hors de votre réseau ne peuvent pas vous joindre, et vous ne saurez pas quand ils reprennent leurs données. Il vous faut une adresse publique ou un relais.
page-relays-via-direct = Liaison directe.
page-relays-via-relay = Lien par un relais.
page-relays-between = Si vous n’arrivez pas à vous joindre, il vous faut un relais commun.
page-relays-accept-title = { $count ->
    [one] Passer par ce relais ?
   *[other] Passer par ces relais ?
    }
page-relays-accept-lead = Porte des messages scellés. Voit votre adresse IP et vos correspondants.

## Aide.

help-relay = Ajouter, lister ou tenir des relais, pour les messages scellés et les marchés
help-relay-more = { relays-what } Les relais sont facultatifs, et vous pouvez en utiliser trois au plus.
help-relay-add = Ajouter un relais, après vous avoir dit ce qu’il verra ; s’il est déjà utilisé, remplacer ses options
help-relay-add-url = Son adresse, donnée par une association ou un proche
help-relay-add-sell = Ce que votre entreprise vend sur le marché de ce relais, une fois son site vérifié : energy, phone, insurance, bank, home, moving, vehicles, travel, shopping ou other
help-relay-add-area = Où vous vendez : un pays (FR) ou une partie d’un pays (FR-69) ; peut être répété
help-relay-add-no-proxy = Ne plus passer par son proxy. Il verra alors votre adresse IP
help-relay-add-proxy = Ne le contacter que par ce proxy, par exemple socks5://127.0.0.1:9050 pour Tor. Un mot de passe tapé ici reste dans l’historique du shell
help-relay-remove = Cesser d’utiliser un relais
help-relay-remove-url = Une adresse qu’affiche allod relay list
help-relay-follow = Utiliser les relais qu’une entreprise vient d’indiquer, pour elle seule
help-relay-follow-peer = Son nom dans allod peer list
help-relay-login = Donner au proxy d’un relais son identifiant et son mot de passe, par exemple après une restauration
help-relay-login-url = Une adresse affichée par allod relay list
help-relay-login-login-file = Lire IDENTIFIANT:MOT_DE_PASSE dans ce fichier au lieu de le demander
help-relay-lost = Afficher les clients dont un relais a perdu les messages, et qui ne se sont pas manifestés depuis
help-relay-list = Lister vos relais, et indiquer s’ils répondent

## Ce qui se vend sur un relais, et ses pannes.

quote-requests-category-energy = Énergie
quote-requests-category-phone = Téléphone et internet
quote-requests-category-insurance = Assurance
quote-requests-category-bank = Banque
quote-requests-category-home = Logement
quote-requests-category-moving = Déménagement
quote-requests-category-vehicles = Véhicules
quote-requests-category-travel = Voyage
quote-requests-category-shopping = Achats
quote-requests-category-other = Autre
node-quote-requests-relay-of-peer = Aucun marché ne peut recevoir votre demande de devis : { $relay } dépend d’un site appartenant à { $peer }, et { $peer } vous connaît.
    .try = ajoutez un autre relais qui héberge un marché : allod relay add URL
page-relays-accept-more = Continuer accepte ce relais, aussi pour les prochains codes. Le site de l’entreprise, si son code en indique un, voit aussi votre adresse IP.
page-relays-accepted = Acceptés pour les codes
page-relays-ask-again = Redemander
page-relays-will-ask = Le prochain code qui indique ce relais demandera de nouveau votre accord.
relays-company-key = Pour accueillir plus de clients, demandez à l’opérateur d’un relais un quota pour votre clé : { $name }
page-relays-allowance = Quota pour { $count ->
    [one] un client
   *[other] { $count } clients
 }
