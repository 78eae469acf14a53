## Output.

customer-list-number = Numéro de client
customer-list-is-linked = Rattachée à { $peer }.
customer-list-is-offered = Pas encore rattachée. { $peer } a ce numéro de client.
customer-list-is-unlinked = Rattachée à aucun client.
customer-list-is-everybody = Pour tous les clients.
customer-list-numbered = { $count ->
    [0] Aucune ligne ne porte encore le numéro d’un client relié.
    [one] Une ligne porte le numéro d’un client relié.
   *[other] { $count } lignes portent le numéro d’un client relié.
 }

## The page.

customer-list-link = Rattacher
customer-list-choose = Rattacher à un client
customer-list-who = Numéro ou nom du client
customer-list-type-who = Saisissez d’abord un numéro de client ou un nom.
customer-list-confirm = Rattacher cette fiche à { $peer } ?
customer-list-own-name = Vérifiez d’abord qui c’est : chacun peut choisir n’importe quel nom.
customer-list-link-what = Cette personne pourra demander à la voir ou à la supprimer, anciennes valeurs comprises. Si vous lui envoyez toutes les fiches de ce type, elle la reçoit aussitôt.
customer-list-unlink = Détacher
customer-list-unlink-what = Elle ne figurera plus dans les réponses à ses demandes. Ce que vous lui avez déjà donné lui reste.
customer-list-ask = Quelle colonne contient le numéro de client ?
customer-list-ask-lead = Chaque ligne est rattachée au client à qui vous donnez ce numéro, maintenant ou plus tard. Choisissez une colonne que vous remplissez, jamais une colonne saisie par les clients.
customer-list-ask-none = Il n’y a pas de numéro de client
customer-list-ask-none-how = Vous pourrez rattacher ses lignes une à une.
