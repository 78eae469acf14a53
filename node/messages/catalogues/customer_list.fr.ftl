## Output.

customer-list-column-record = Fiche
customer-list-column-name = Nom
customer-list-number = Numéro de client
customer-list-is-linked = Rattachée à { $peer }.
customer-list-is-offered = Pas encore rattachée. { $peer } a ce numéro de client.
customer-list-is-unlinked = Rattachée à aucun client.
customer-list-is-everybody = Pour tous les clients.
customer-list-none-linked = Aucune ligne du fichier clients n’est rattachée à un client.
customer-list-none-unlinked = Aucune ligne du fichier clients n’est sans client. Pour voir les autres : allod customer-list --linked
customer-list-linked-now = { $count ->
    [0] Rien n’a été rattaché : aucune autre fiche ne porte un numéro qui appartienne à un seul client relié.
    [one] Une fiche est maintenant rattachée à son client.
   *[other] { $count } fiches sont maintenant rattachées à leurs clients.
 }
customer-list-numbered = { $count ->
    [0] Aucune ligne ne porte encore le numéro d’un client relié.
    [one] Une ligne porte le numéro d’un client relié.
   *[other] { $count } lignes portent le numéro d’un client relié.
 }

## Help.

help-customer-list = Pour une entreprise : liste les contacts qui ne sont rattachés à aucun client
help-customer-list-linked = Liste ceux qui sont rattachés
help-customer-list-link = Rattache chaque fiche au client qui a son numéro de client
help-import-number = Pour une entreprise : la colonne de vos numéros de client. Les lignes sont rattachées aux clients qui les ont, et les autres sont importées sans client

## The page.

customer-list-title = { $count ->
    [0] Aucune ligne de votre fichier n’est rattachée à un client
    [one] Une ligne sur { $all } est rattachée à un client
   *[other] { $count } lignes sur { $all } sont rattachées à des clients
 }
customer-list-empty = Vous n’avez pas encore de fichier clients
customer-list-lead = Quand un client demande à voir ou à supprimer ses données, Allod le fait pour les lignes qui lui sont rattachées.
customer-list-bring = Importer un fichier
customer-list-later = Des clients se sont reliés, ou ont reçu leur numéro, depuis que vous avez importé le fichier ?
customer-list-link-all = Tout rattacher par numéro de client
customer-list-search = Chercher dans vos fiches
customer-list-search-for = Nom ou numéro
customer-list-rows = Lignes du fichier
customer-list-show-unlinked = Sans client ({ $count })
customer-list-show-linked = Rattachées ({ $count })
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
customer-list-unlink-what = Les réponses laisseront cette fiche de côté. Ce que vous avez donné définitivement reste au client. Si son numéro de client est faux, changez-le aussi, sinon elle vous sera proposée de nouveau.
customer-list-unlink-do = Détacher la fiche
customer-list-unlinked-one = La fiche n’est plus rattachée.
customer-list-ask = Quelle colonne du fichier { $file } contient le numéro de client ?
customer-list-ask-lead = Chaque ligne est rattachée au client relié à qui vous avez donné ce numéro. Choisissez une colonne que vous remplissez, jamais une colonne saisie par les clients.
customer-list-ask-none = Il n’y a pas de numéro de client
customer-list-ask-none-how = Vous pourrez rattacher ses lignes une à une.
customer-list-ask-do = Importer le fichier
customer-list-see = Voir le fichier clients
