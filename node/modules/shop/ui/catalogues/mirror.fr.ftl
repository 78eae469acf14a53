## Output.

mirror-place = Le miroir est le schéma allod dans { $database }.
mirror-state-filling = Il est en cours de remplissage.
mirror-state-current = Il est à jour.
mirror-state-behind = Il est en retard.
mirror-due = Les lignes { $count ->
    [one] d’un client
   *[other] de { $count } clients
 } attendent leur mise à jour.
mirror-removed = Il n’y a plus de miroir.
mirror-emptied = Ses tables ne contiennent plus les lignes de vos clients. Les journaux et les sauvegardes de la base peuvent encore les contenir.
mirror-left = L’ancienne base n’a pas pu être vidée. Vous avez déclaré que ses copies n’existent plus, et c’est ce que liront vos clients.
mirror-file-open = D’autres personnes sur cet ordinateur peuvent lire l’URL : { HIDE($bare-path) }

## Help.

help-admin-mirror = Conserver ce que vos clients prêtent dans votre base PostgreSQL
help-admin-mirror-set = Créer le schéma allod dans une base et le remplir ; une ancienne base est d’abord vidée
help-admin-mirror-set-url-file = Le fichier qui contient l’URL de la base
help-admin-mirror-set-yes = Si l’ancienne base ne peut pas être vidée, déclarer que ses copies n’existent plus
help-admin-mirror-remove = Vider les tables du miroir, et cesser de les remplir
help-admin-mirror-remove-yes = Si la base ne peut pas être vidée, déclarer que ses copies n’existent plus
