## Erreurs.

markets-too-many = Vous utilisez déjà { $most } marchés, et Allod n’en utilise pas davantage.
    .try = allod markets
markets-no-such = { $market } ne fait pas partie des marchés que vous avez ajoutés. Un marché indiqué seulement par une invitation sert jusqu’à la fin de cette relation.
    .try = allod markets
markets-needs-area = --sell demande aussi --area, qui indique où vous vendez.
    .try = allod market add { $market } --sell { $sell } --area { $area }
markets-needs-sell = --area demande aussi --sell, qui indique ce que vous vendez.
    .try = allod market add { $market } --sell { $sell } --area { $area }
node-markets-bad-address = Ce n’est pas l’adresse d’un marché. Il faut le nom d’un site web, sans rien après.
    .try = allod market add market.example
node-bad-app = Un code ne peut pas ouvrir cette adresse. Utilisez une adresse https sans chemin, de 128 caractères au plus, comme https://app.example.
    .try = allod app https://app.example
node-markets-bad-proxy = Ce n’est pas l’adresse d’un proxy. Elle commence par socks5://, http:// ou https://, et les caractères spéciaux du mot de passe s’écrivent avec %.
    .try = allod market add market.example --proxy socks5://127.0.0.1:9050
markets-no-proxy = Vous n’utilisez aucun proxy pour { $market }.
    .try = allod markets
markets-no-login = Aucun terminal ne permet de demander l’identifiant et le mot de passe du proxy.
    .try = placez IDENTIFIANT:MOT_DE_PASSE dans un fichier, puis : allod market login { $market } --login-file FICHIER
node-markets-bad-selling = { $what ->
    [category] Les catégories sont energy, phone, insurance, bank, home, moving, vehicles, travel, shopping et other.
    [area] Une zone est un pays, comme FR, ou une partie d’un pays, comme FR-69. Vous pouvez en indiquer 32 au plus.
   *[both] Indiquez à la fois ce que vous vendez et où.
 }
    .try = allod market add market.example --sell energy --area FR
node-markets-needs-domain = Seule une entreprise confirmée par son site web peut vendre sur un marché, et aucun site ne vous confirme pour l’instant.
    .try = allod domain prove --help
node-markets-elsewhere = Le marché situé à { $market } dit que son adresse est { $own }.
    .try = allod market add { $own }
node-markets-not-agreed = Cette invitation passe par { $markets }, qu’Allod ne contacte qu’avec votre accord.
    .try = allod accept vous le demande ; un programme l’indique sous "markets" dans sa requête
node-markets-inviter-silent = Personne n’a répondu, ni directement ni par { $markets }.
    .try = vérifier que l’Allod d’en face est ouvert et son code encore valable, et que cet ordinateur est en ligne
node-markets-code-silent = Personne n’a répondu à ce code, ni directement ni par { $markets }. L’entreprise l’a peut-être remplacé, ou est hors ligne.
    .try = demander à l’entreprise son code actuel ; si c’est celui-ci, vérifier votre connexion et réessayer plus tard
node-markets-inviter-needs = Personne n’a répondu aux adresses de cette invitation. Elles ne valent que dans un même réseau : entre deux domiciles, il faut un marché.
    .try = vérifier que la commande allod invite tourne encore en face ; si la personne est ailleurs, elle tape allod market add URL et vous invite de nouveau
node-markets-code-needs = Personne n’a répondu à l’adresse de ce code. Elle ne vaut que sur le réseau de l’entreprise : depuis ailleurs, il lui faut un marché.
    .try = utiliser le Wi-Fi de l’entreprise, ou la prévenir
node-markets-not-allowed = Allod ne contacte pas { $market } : c’est quelqu’un d’autre qui l’a indiqué, et son adresse n’est pas publique.
    .try = si vous lui faites confiance : allod market add { $market }
node-markets-unreachable = Le marché { $market } n’a pas répondu.
    .try = vérifiez son adresse et votre connexion, puis réessayez
node-markets-proxy-silent = Votre proxy ou le marché { $market } n’a pas répondu.
    .try = vérifiez que le proxy fonctionne, ainsi que les deux adresses, puis réessayez
node-markets-not-one = Ce qui répond à { $market } n’est pas un marché que cette version d’Allod comprend.
    .try = vérifiez l’adresse auprès de la personne qui vous l’a donnée
node-markets-limit = Le marché { $market } a refusé, car l’une de ses limites est atteinte.
    .try = réessayez demain, ou prenez un autre marché : allod market add URL
node-markets-unproven = Le marché { $market } a refusé, car il n’a pas pu confirmer votre site web.
    .try = allod domain
node-markets-banned = Les responsables du marché { $market } l’ont interdit.
    .try = demandez-leur pourquoi, ou prenez un autre marché : allod market add URL
node-markets-lacks = Le marché { $market } n’a pas d’endroit où le déposer. Le destinataire est peut-être parti, ou ce marché ne couvre pas cette catégorie dans ce pays.
    .try = allod markets
node-markets-over = Selon le marché { $market }, cette demande de devis ou cette offre a pris fin.
    .try = consultez de nouveau la liste
node-markets-refused = Le marché { $market } n’a pas accepté ce message.
    .try = vérifiez l’horloge de cet ordinateur, et qu’Allod est à jour : allod doctor
node-markets-failed = Le marché { $market } a une panne de son côté.
    .try = réessayez plus tard

## Sortie.

markets-sees = Le marché voit votre adresse IP, quand vous êtes en ligne et avec quelles adresses vous échangez. Il ne peut pas lire ce que vous prêtez.
markets-sees-proxy = Le marché voit l’adresse IP de votre proxy, quand vous êtes en ligne et avec quelles adresses vous échangez. Il ne peut pas lire ce que vous prêtez.
markets-add-ask = Contacter { $market }, et l’utiliser désormais ?
markets-added = Vous utilisez maintenant { $market }. On peut vous joindre par ce marché quand on ne le peut pas directement.
markets-added-selling = Vous vendez maintenant sur { $market }. Pour voir les demandes de devis : allod intents
markets-removed = { $market } ne fait plus partie de vos marchés.
markets-still-read = Allod y relève encore les messages de { $peers } tant que leurs prêts durent, pour qu’ils puissent être repris.
markets-unheard = Une reprise de données a pu vous y échapper, de la part de { $peers }. N’utilisez pas ces données avant d’avoir de leurs nouvelles.
markets-offered = Joignable aussi par { $market }
markets-offered-why = Utile si un autre chemin échoue.
markets-offered-line = { $peer } est aussi joignable par { $market }, que vous n’utilisez pas encore.
    .try = allod market follow { $peer }
markets-follow = L’utiliser
markets-follow-ask = Contacter { $market } pour joindre { $peer } ?
markets-followed = Vous joignez désormais aussi { $peer } par { $market }.
markets-follow-none = { $peer } n’a indiqué aucun marché nouveau pour vous.
    .try = si la liaison est coupée, demandez un nouveau code, puis : allod accept --moved { $peer }
markets-two = Utilisez deux marchés. Avec un seul, s’il tombe en panne ou perd ses messages, vous ne saurez pas que des clients ont repris leurs données.
markets-lost-peer = Le marché { $market } a perdu des messages ou ne répond plus. { $peer } a peut-être repris quelque chose sans que vous le sachiez.
    .try = n’utilisez pas ses données avant son retour
event-box-lost = le marché { $id } a perdu les messages de { $peer }, qui a peut-être repris quelque chose
markets-cut-off = C’était votre seul marché en commun avec { $peers }. Sauf liaison directe, plus rien ne passe entre vous tant que vous ne l’ajoutez pas de nouveau.
markets-cut-off-lent = Attention : ce que vous avez prêté à { $peers } peut rester lisible de leur côté jusqu’à l’expiration du prêt, même si vous le reprenez.
markets-removed-selling = Vos offres restent sur ce marché jusqu’à leur expiration, et vous ne voyez plus quand quelqu’un y en choisit une. Pour les retirer, ajoutez d’abord ce marché de nouveau.
markets-none-own = Vous n’avez ajouté aucun marché vous-même. Pour en ajouter un : allod market add URL
markets-by-invitation = { $market } ne sert qu’à joindre { $peers }, jusqu’à ce que la fin de la relation (allod forget) soit transmise.
markets-none = Vous n’utilisez aucun marché. Il en faut un pour relier deux domiciles, ou pour recevoir des offres d’entreprises que vous ne connaissez pas : allod market add URL
markets-suggested = Proposé avec Allod : { $market }
markets-answers = répond
markets-silent = ne répond pas
markets-needs-login = mot de passe du proxy à ressaisir
markets-ask-login = Accès à { $proxy }, sous la forme IDENTIFIANT:MOT_DE_PASSE :
markets-proxy-kept = Il garde son proxy, { $proxy }. Pour le contacter directement, ajoutez-le avec --no-proxy.
markets-logged-in = Allod contacte maintenant { $market } par son proxy.
markets-column-market = Marché
markets-column-state = En ce moment
markets-column-sells = Vous vendez
markets-column-areas = Où
markets-column-proxy = Proxy
markets-online = en ligne, par un marché
markets-column-shared = Marchés en commun
markets-accept-names = À défaut de liaison directe, cette invitation passe par { $count ->
    [one] le marché { $markets }. Il voit
   *[other] les marchés { $markets }. Ils voient
 } votre adresse IP et les moments où vous échangez, mais pas ce que vous prêtez.
markets-accept-ask = Continuer ?
markets-reach-direct = Vous avez une adresse publique : on peut vous joindre directement, sauf si un pare-feu l’empêche.
markets-reach-market = On vous joint par un marché quand on ne le peut pas directement.
markets-reach-none = Hors de votre réseau, personne ne peut vous joindre. Vous pouvez tout de même contacter les entreprises. Pour vous relier à un autre domicile, il faut un marché qui répond.
markets-reach-none-shop = Hors de votre réseau, vos clients ne peuvent pas vous joindre. Il faut pour cela une adresse publique, ou un marché qui répond.

## La page.

page-markets-title = Marchés
page-markets-link = Voir vos marchés
page-markets-lead = Ils transmettent des messages scellés et publient des offres. Trois au plus.
markets-what = Un marché est un site qui publie des demandes de devis et des offres, et qui transmet des messages scellés quand deux ordinateurs ne peuvent pas se joindre.
page-markets-none = Vous n’avez ajouté aucun marché.
page-markets-by-invitation = Sert seulement à joindre { $peers }
page-markets-sells = Vente : { $things } ({ $areas })
page-markets-offline = Ne répond pas
page-markets-online = Répond
page-markets-through = Contacté uniquement par { $proxy }
page-markets-remove = Ne plus l’utiliser
page-markets-add = Ajouter un marché
page-markets-address = Adresse du marché
page-markets-replaces = Ajouter de nouveau un marché remplace tous ses réglages.
page-markets-selling = Y vendre aussi
page-markets-selling-needs = Pour vendre, il faut un site vérifié.
page-markets-what = Ce que vous vendez
page-markets-where = Où vous vendez, par exemple FR ou FR-69, FR-38
page-markets-proxy = Passer par un proxy, comme Tor
page-markets-proxy-address = Adresse du proxy
page-markets-proxy-how = Pour Tor : socks5://127.0.0.1:9050. Le marché voit alors l’adresse du proxy au lieu de la vôtre.
page-markets-proxy-again = Saisissez aussi de nouveau l’adresse du proxy.
page-markets-login = Identifiant et mot de passe du proxy
page-markets-login-why = Les sauvegardes ne contiennent aucun mot de passe. Allod ne contacte pas ce marché tant que l’accès à { $proxy } n’est pas ressaisi.
page-markets-login-how = Séparez-les par deux-points, comme dans ana:secret.
page-markets-sees = Le marché voit votre adresse IP, quand vous êtes en ligne et qui vous contactez, mais pas ce qui est prêté.
page-markets-do = Contacter et utiliser ce marché
page-markets-needed = Pour vous relier depuis un autre réseau, il faut un marché.
page-markets-needed-shop = Les clients hors de votre réseau ne peuvent pas vous joindre, et vous ne saurez pas quand ils reprennent leurs données. Il vous faut une adresse publique ou un marché.
page-markets-via-direct = Liaison directe.
page-markets-via-market = Lien par un marché.
page-markets-between = Si vous n’arrivez pas à vous joindre, il vous faut un marché commun.
page-markets-accept-title = { $count ->
    [one] Passer par ce marché ?
   *[other] Passer par ces marchés ?
    }
page-markets-accept-lead = Porte des messages scellés. Voit votre adresse IP et vos correspondants.

## Aide.

help-market = Ajoute ou retire un marché, ou en fait fonctionner un
help-market-more = { markets-what } Les marchés sont facultatifs, et vous pouvez en utiliser trois au plus.
help-market-add = Utilise un marché, après vous avoir dit ce qu’il verra ; s’il est déjà utilisé, remplace ses options
help-market-add-url = Son adresse, donnée par une association ou un proche
help-market-add-sell = Pour une entreprise au site web vérifié : energy, phone, insurance, bank, home, moving, vehicles, travel, shopping ou other
help-market-add-area = Où vous vendez : un pays (FR) ou une partie d’un pays (FR-69) ; peut être répété
help-market-add-no-proxy = Ne plus passer par son proxy. Il verra alors votre adresse IP
help-market-add-proxy = Ne le contacter que par ce proxy, par exemple socks5://127.0.0.1:9050 pour Tor. Un mot de passe tapé ici reste dans l’historique du shell
help-market-remove = Cesse d’utiliser un marché
help-market-remove-url = Une adresse qu’affiche allod markets
help-market-follow = Utilise les marchés qu’une entreprise vient d’indiquer, pour elle seule
help-market-follow-peer = Son nom dans allod peers
help-market-login = Donne au proxy d’un marché son identifiant et son mot de passe, par exemple après une restauration
help-market-login-url = Une adresse affichée par allod markets
help-market-login-login-file = Lire IDENTIFIANT:MOT_DE_PASSE dans ce fichier au lieu de le demander
help-market-lost = Affiche les clients dont un marché a perdu les messages, et qui ne se sont pas manifestés depuis
help-markets = Liste vos marchés, et indique s’ils répondent

## Ce qui se vend sur un marché, et ses pannes.

wishes-category-energy = Énergie
wishes-category-phone = Téléphone et internet
wishes-category-insurance = Assurance
wishes-category-bank = Banque
wishes-category-home = Logement
wishes-category-moving = Déménagement
wishes-category-vehicles = Véhicules
wishes-category-travel = Voyage
wishes-category-shopping = Achats
wishes-category-other = Autre
wishes-market-of-peer = { $market } est écarté : il dépend d’un site appartenant à { $peer }, et { $peer } vous connaît. Une demande de devis qui s’y trouve déjà y reste, et Allod en relève les réponses tant qu’elle n’est pas close.
wishes-market-unreachable = { $market } n’a pas répondu.
wishes-market-refused = { $market } a refusé.
wishes-market-limit = { $market } a refusé, car l’une de ses limites est atteinte.
node-wishes-market-of-peer = Aucun marché ne peut recevoir votre demande de devis : { $market } dépend d’un site appartenant à { $peer }, et { $peer } vous connaît.
    .try = ajoutez un autre marché : allod market add URL
page-markets-accept-more = Continuer accepte ce marché, aussi pour les prochains codes. Le site de l’entreprise, si son code en indique un, voit aussi votre adresse IP.
page-markets-accepted = Acceptés pour les codes
page-markets-ask-again = Redemander
page-markets-will-ask = Allod vous demandera avant qu’un autre code passe par ce marché.
markets-column-allowance = Quota (clients)
markets-company-key = Pour accueillir plus de clients, demandez à l’opérateur d’un marché un quota pour votre clé : { $name }
page-markets-allowance = Quota pour { $count ->
    [one] un client
   *[other] { $count } clients
 }
