## Les clients d’une entreprise.

customers-quoted = « { $name } »

customers-did-joined = a rejoint vos clients
customers-did-lent = vous a prêté : { $things }
customers-did-moved = a une nouvelle adresse
customers-did-changed = a modifié : { $things }
customers-did-removed = a retiré : { $things }
customers-did-took-back = a repris : { $things }
customers-did-left = n’a plus de lien avec vous

customers-see = Voir vos clients

downloads-too-many = Vous avez déjà { $most } téléchargements dont vous n’avez pas confirmé la suppression, et ne pouvez pas en faire d’autres.
    .try = allod customer download list
downloads-nobody = Aucun client relié ne correspond : il n’y a rien à télécharger.
    .try = allod customer list

## A company with several shards. The page calls them groups, except where the reader has to tell the operator.

shards-missing = { $count ->
        [one] La partition { $shards } ne répond pas : ses
       *[other] Les partitions { $shards } ne répondent pas : leurs
    } clients manquent ici.
page-shards-missing = Il manque des clients ici
page-shards-operator = Si cela dure, dites à la personne qui s’occupe de votre Allod que { $count ->
        [0] la base de données ne répond pas.
        [one] le groupe { $shards } ne répond pas.
       *[other] les groupes { $shards } ne répondent pas.
    }
page-shards-incomplete = Tout ne peut pas être affiché pour l’instant
page-shards-away = Impossible de l’afficher pour l’instant
page-shards-away-why = L’ordinateur qui s’occupe d’une partie de vos clients ne répond pas. Réessayez dans une minute.
page-shards-away-unsure = Si vous faisiez un changement, il a peut-être été enregistré, peut-être pas. Vérifiez-le dès qu’il répond.
page-shards-groups = Groupes de clients
page-shards-group = Groupe { $shard }
page-shards-records = Vos clients sont répartis en plusieurs groupes, qui ont chacun leurs fiches. Voici celles du groupe { $shard }.
page-shards-asks = Seul le groupe { $shard } figure ici.
page-shards-copy = Ceci ne couvre que le groupe { $shard } de vos clients. Pour chaque autre groupe, faites de même sur son ordinateur.
page-shards-request = Cette personne est dans le groupe { $shard }, et Allod n’a regardé que les fiches de ce groupe. Si vous avez importé des fiches sur elle dans un autre groupe, occupez-vous-en vous-même.
customers-did-returned = a scanné de nouveau
customers-short-number = N° { $number }
customers-shared-number = Numéro en double
