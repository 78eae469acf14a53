# A web shop’s orders: from a parcel code to a label.

parcel-bad-code = Ce n’est pas un code colis, ou l’un de ses caractères est faux.
    .try = copiez la rue de la commande, qui comporte douze lettres et chiffres
parcel-bad-order = Un numéro de commande est un seul mot d’au plus { $most } lettres, chiffres, tirets, points ou barres obliques.
    .try = indiquez le numéro que le client a reçu de votre site, par exemple 1042
parcel-unknown = Aucun prêt ne porte le code colis { $code }. Il a été créé pour une autre boutique, ou son prêt a été perdu.
    .try = demandez l’adresse au client autrement, par exemple par e-mail
parcel-relays-unread = Aucun prêt ne porte encore le code colis { $code } ici, mais Allod n’a pas pu consulter tous vos relais.
    .try = vérifiez votre connexion à internet, puis réessayez ce code dans une minute
parcel-ambiguous = Deux prêts portent le code colis { $code } : Allod ne peut pas savoir de qui est cette commande.
    .try = demandez l’adresse au client autrement, par exemple par e-mail
parcel-asked = Ce code a expiré ou a pu servir à une autre commande. Allod a donc interrogé son titulaire sur la commande { $order }.
    .try = gardez la commande en attente, invitez l’acheteur à ouvrir Allod, puis réessayez ce code
parcel-other-order = Ce code a servi à la commande { $served }, et non à la commande { $order }.
    .try = cherchez la commande { $served } sur votre site, et regardez si elle porte ce code
parcel-never-served = Ce code n’a pas de commande { $order } que vous puissiez corriger.
    .try = indiquez le numéro que vous aviez saisi pour ce code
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
