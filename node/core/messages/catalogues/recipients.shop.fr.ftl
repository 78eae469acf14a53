# A company’s recipients and its checks of a customer’s age.

recipient-bad-name = Un destinataire doit avoir un nom de { $most } octets au plus, sur une ligne.
    .try = un nom court que vos clients connaissent, comme DPD
recipient-bad-site = Le site doit être un simple nom comme dpd.example, sans rien avant ni après.
    .try = --site dpd.example
recipient-bad-selection = Un destinataire reçoit entre 1 et { $most } informations.
    .try = --gets contact/me/name contact/me/street
recipient-too-many = Cette finalité a déjà { $most } destinataires, ce qui est le maximum.
    .try = allod admin recipient list
recipient-unknown = Vous n’avez aucun destinataire du nom de « { $name } ».
    .try = allod admin recipient list
recipient-not-named = Aucun prêt en cours de ce client ne permet de transmettre quoi que ce soit à « { $name } ».
    .try = vérifiez le nom avec allod admin recipient list, puis envoyez une nouvelle demande au client
several-addresses = Ce client prête plusieurs adresses pour ce destinataire, dans les prêts { $grants }. Rien n’a été transmis.
    .try = la même commande avec --loan et l’identifiant du prêt de cette commande
no-readable-grant = Aucun prêt en cours de ce client ne porte l’identifiant { $id } et ne le permet.
    .try = allod loans --held
checked-malformed = Un contrôle de l’âge concerne un seul client, et contient seulement over_18 (true ou false), how (wallet ou document), on (une date qui n’est pas à venir) et, au besoin, issuer (128 octets au plus).
    .try = envoyez seulement le résultat, sans rien de la preuve
help-get-loan = Ne lire que ce prêt, par exemple celui d’une commande
help-get-recipient = Afficher ce que ce destinataire peut recevoir, et signaler la transmission à la personne qui prête
recipients-column = Autres destinataires
recipients-used = transmis à { $name } ({ $count }×)
recipients-told-how = Dans votre réponse, nommez ceux que vous avez informés avec --told NOM.
checked-their-word = 18 ans ou plus : sa parole. Rien de ce que cette personne prête sur son âge n’est prouvé.
