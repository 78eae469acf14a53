# A web shop’s orders: from a parcel code to a label.

parcel-bad-code = Ce n’est pas un code colis, ou l’un de ses caractères est faux.
    .try = copiez la rue de la commande, qui comporte douze lettres et chiffres
parcel-bad-order = Un numéro de commande est un seul mot d’au plus { $most } lettres, chiffres et - _ . /
    .try = indiquez le numéro que le client a reçu de votre site, par exemple 1042
parcel-unknown = Aucun prêt ne porte le code colis { $code }. Il a été créé pour une autre boutique, ou son prêt a été perdu.
    .try = demandez l’adresse au client autrement, par exemple par e-mail
parcel-relays-unread = Aucun prêt ne porte encore le code colis { $code } ici, mais Allod n’a pas pu consulter tous vos relais.
    .try = vérifiez votre connexion à internet, puis réessayez ce code dans une minute
parcel-ambiguous = Deux prêts portent le code colis { $code } : Allod ne peut pas savoir de qui est cette commande.
    .try = demandez l’adresse au client autrement, par exemple par e-mail
parcel-asked = Ce code ne donne pas d’adresse pour la commande { $order } sans l’accord de son titulaire. Allod le lui a demandé.
    .try = gardez la commande en attente, invitez l’acheteur à ouvrir Allod, puis réessayez ce code
parcel-declined = Le titulaire de ce code a refusé la commande { $order }. Une autre personne l’a peut-être passée.
    .try = demandez à l’acheteur sa propre adresse, ou annulez la commande
parcel-gone = Le client ne prête plus d’adresse pour la commande { $order }, et Allod ne peut pas la lui redemander.
    .try = demandez l’adresse au client autrement, par exemple par e-mail
parcel-overused = Le code colis { $code } a servi pour trop d’autres commandes : Allod ne sollicitera plus son titulaire.
    .try = demandez à l’acheteur sa propre adresse, ou annulez la commande
parcel-not-heard = L’adresse de cette commande ne sera lisible que lorsque l’Allod du client aura donné des nouvelles.
    .try = invitez le client à ouvrir Allod, ou demandez-lui l’adresse autrement
parcel-recipient-not-named = Le client n’a pas accepté que « { $name } » reçoive l’adresse de cette commande.
    .try = n’indiquez pas de destinataire, pour voir qui peut la recevoir
parcel-moved = L’adresse a changé depuis la commande. Jetez toute étiquette antérieure et vérifiez les frais de port.
parcel-contact = { $name ->
        [phone] Téléphone : { $value }
       *[email] E-mail : { $value }
    }
parcel-name-recipient = Avant de la transmettre, relancez avec --for et l’un de ces noms : { $names }.
parcel-give-back-how = Après la livraison : allod parcel { $code } --give-back
parcel-given-back = Vous avez rendu l’adresse. Le client en est informé.
parcel-ended-before = Ce prêt était déjà terminé.
help-parcel = Obtenir l’étiquette d’une commande en ligne à partir de son code colis
help-parcel-code = Le code colis, ou toute la rue de la commande entre guillemets
help-parcel-order = Le numéro de la commande, que le client verra. Un code sert pour une seule commande
help-parcel-recipient = Le nom de votre transporteur, ou invoice pour la facture. Le client est informé de cette remise
help-parcel-give-back = Rendre l’adresse, une fois la commande livrée
parcel-advice = Que faire : { $advice }.
parcel-title = Commande en ligne
parcel-code = Code colis
parcel-order = Numéro de commande
parcel-get-label = Obtenir l’étiquette
parcel-order-title = Commande { $order }
parcel-lent = Prêtée pour cette commande,
parcel-for-invoice = Pour la facture
parcel-print-for = Imprimer pour { $name }
parcel-copy-for-invoice = Copier pour la facture
parcel-back-to-order = Retour à la commande
parcel-told = Le client en est informé. Ne collez pas l’adresse dans votre site.
parcel-changed = Le client a modifié ou terminé un prêt. Redemandez l’étiquette.
parcel-delivered = Commande livrée ?
parcel-give-back-lead = Ensuite, il faudra l’accord du client pour toute nouvelle étiquette.
parcel-give-back = Rendre l’adresse
