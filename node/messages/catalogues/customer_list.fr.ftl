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

## Help.

help-import-number = Pour une entreprise : la colonne de vos numéros de client. Les lignes sont rattachées aux clients qui les ont, et les autres sont importées sans client

## The page.

customer-list-link = Rattacher
customer-list-choose = Rattacher à un client
customer-list-who = Son numéro de client, ou son nom dans Allod
customer-list-type-who = Saisissez d’abord un numéro de client ou un nom.
customer-list-back = La fiche
customer-list-confirm = Rattacher cette fiche à { $peer } ?
customer-list-since = Relation créée le { $day }.
customer-list-own-name = Cette personne a choisi ce nom, et chacun peut choisir n’importe quel nom. Assurez-vous d’abord de son identité.
customer-list-link-what = Elle pourra alors demander toute cette fiche, avec ses anciennes valeurs, ou vous demander de la supprimer. Si vous lui donnez toutes les fiches de ce type, elle la reçoit dès maintenant.
customer-list-linked-one = La fiche est rattachée.
customer-list-unlink = Détacher
customer-list-unlink-what = Les réponses laisseront cette fiche de côté. Ce que vous avez donné définitivement reste au client. Si son numéro de client est faux, changez-le aussi.
customer-list-unlink-do = Détacher la fiche
customer-list-unlinked-one = La fiche n’est plus rattachée.
customer-list-ask = Quelle colonne du fichier { $file } contient le numéro de client ?
customer-list-ask-lead = Chaque ligne est rattachée au client à qui vous donnez ce numéro, maintenant ou plus tard. Choisissez une colonne que vous remplissez, jamais une colonne saisie par les clients.
customer-list-ask-none = Il n’y a pas de numéro de client
customer-list-ask-none-how = Vous pourrez rattacher ses lignes une à une.
customer-list-ask-do = Importer le fichier
customer-list-see = Voir vos clients
