quote-requests-column-category = Catégorie

## The letter.

quote-requests-letter-subject = Demande de devis : { $category }
quote-requests-letter-opening = Je compare des offres et souhaite recevoir la vôtre. Voici ce que je recherche :
quote-requests-letter-area = Pays ou zone
quote-requests-letter-wanted = Je vous remercie de me répondre par écrit d’ici le { $day }, en précisant tous les prix toutes taxes comprises, la durée d’engagement, les critères à remplir et les données personnelles dont vous auriez besoin.
quote-requests-letter-terms = Merci de m’indiquer aussi si vous acceptez ces conditions pour mes données personnelles :
quote-requests-letter-only = Cette demande n’est pas une commande. Je vous donne mes coordonnées uniquement pour que vous puissiez y répondre, et non à des fins de prospection.
quote-requests-from-missing = Il faut le nom de l’entreprise qui fait cette offre.
    .try = allod offer add DEMANDE --from NOM --price MONTANT
quote-requests-bad-site = « { $name } » n’est pas le nom d’un site web. Un nom accentué s’écrit sous sa forme xn--.
    .try = un nom comme shop.example
quote-requests-shared-ending = { $name } est la terminaison de nombreux sites sans rapport entre eux, et n’est donc pas bloqué.
    .try = le nom entier d’un site, comme shop.{ $name }
