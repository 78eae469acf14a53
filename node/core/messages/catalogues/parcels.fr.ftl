# What a customer reads about a web shop’s use of her parcel code.

parcel-ask-warning = Votre code colis figure sur la commande { $order }. N’acceptez que si vous l’avez passée : une autre personne pourrait recevoir votre adresse sur sa facture.
parcel-ask-where = Allod ne sait pas où va la commande { $order }. Si c’est la vôtre et qu’elle va chez vous : allod request answer { $ask } --address contact/me
log-order-label = a fait une étiquette pour la commande { $order }
log-order-passed = a transmis l’adresse à { $recipients } pour la commande { $order }
log-order-invoice = a mis le nom et l’adresse sur la facture de la commande { $order }
log-order-ended = a cessé de prêter { log-things } pour une commande
page-happened-order-ended = Votre prêt à { $peer } pour une commande a pris fin avant terme.
page-happened-order-label = { $peer } a fait une étiquette pour la commande { $order }.
page-happened-order-passed = { $peer } a transmis l’adresse à { $names } pour la commande { $order }.
page-happened-order-invoice = { $peer } a mis le nom et l’adresse sur la facture de la commande { $order }.
