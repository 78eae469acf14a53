## Erreurs.

markets-too-many = Vous utilisez déjà { $most } marchés, et Allod n’en utilise pas davantage.
    .try = allod markets
markets-no-such = { $market } ne fait pas partie de vos marchés.
    .try = allod markets
node-markets-bad-address = Ce n’est pas l’adresse d’un marché. Il faut le nom d’un site web, sans rien après.
    .try = allod market add market.example
node-markets-bad-proxy = Ce n’est pas l’adresse d’un proxy. Elle commence par socks5://, http:// ou https://, et les caractères spéciaux du mot de passe s’écrivent avec %.
    .try = allod market add market.example --proxy socks5://127.0.0.1:9050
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
node-markets-not-allowed = Allod ne contacte pas { $market } : c’est quelqu’un d’autre qui l’a indiqué, et son adresse n’est pas publique.
    .try = si vous lui faites confiance : allod market add { $market }
node-markets-unreachable = Le marché { $market } n’a pas répondu.
    .try = vérifiez son adresse et votre connexion, puis réessayez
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
node-markets-over = Selon le marché { $market }, ce souhait ou cette offre a pris fin.
    .try = consultez de nouveau la liste
node-markets-refused = Le marché { $market } n’a pas accepté ce message.
    .try = vérifiez l’horloge de cet ordinateur, et qu’Allod est à jour : allod doctor
node-markets-failed = Le marché { $market } a une panne de son côté.
    .try = réessayez plus tard

## Sortie.

markets-sees = Le marché voit votre adresse internet, quand vous êtes en ligne et avec quelles adresses vous échangez. Il ne peut pas lire ce que vous prêtez.
markets-sees-proxy = Le marché voit l’adresse internet de votre proxy, quand vous êtes en ligne et avec quelles adresses vous échangez. Il ne peut pas lire ce que vous prêtez.
markets-add-ask = Contacter { $market }, et l’utiliser désormais ?
markets-added = Vous utilisez maintenant { $market }. On peut vous joindre par ce marché quand on ne le peut pas directement.
markets-added-selling = Vous vendez maintenant sur { $market }. Pour voir les souhaits : allod intents
markets-removed = { $market } ne fait plus partie de vos marchés. Si l’une de vos relations n’est joignable que là, Allod continue de l’y appeler.
markets-none = Vous n’utilisez aucun marché. Il en faut un pour relier deux domiciles, ou pour recevoir des offres d’entreprises que vous ne connaissez pas : allod market add URL
markets-suggested = Proposé avec Allod : { $market }
markets-answers = répond
markets-silent = ne répond pas
markets-column-market = Marché
markets-column-state = En ce moment
markets-column-sells = Vous vendez
markets-column-areas = Où
markets-column-proxy = Proxy

## Aide.

help-market = Ajoute ou retire un marché, ou en fait fonctionner un
help-market-more = Un marché est facultatif. Il transmet des messages scellés entre ceux qui ne peuvent pas se joindre directement, et affiche des souhaits et des offres. Vous pouvez en utiliser trois.
help-market-add = Utilise un marché, après vous avoir dit ce qu’il verra ; s’il est déjà utilisé, remplace ses options
help-market-add-url = Son adresse, donnée par une association ou un proche
help-market-add-sell = Pour une entreprise au site web prouvé : energy, phone, insurance, bank, home, moving, vehicles, travel, shopping ou other
help-market-add-area = Où vous vendez : un pays (FR) ou une partie d’un pays (FR-69) ; peut être répété
help-market-add-proxy = Ne le contacter que par ce proxy, par exemple socks5://127.0.0.1:9050 pour Tor. Un mot de passe tapé ici reste dans l’historique du shell
help-market-remove = Cesse d’utiliser un marché
help-market-remove-url = Une adresse qu’affiche allod markets
help-markets = Liste vos marchés, et indique s’ils répondent
