## Les clients d’une entreprise.

customers-quoted = « { $name } »

customers-did-joined = a rejoint vos clients
customers-did-lent = vous a prêté : { $things }
customers-did-moved = a une nouvelle adresse
customers-did-changed = a modifié : { $things }
customers-did-removed = a retiré : { $things }
customers-did-took-back = a repris : { $things }
customers-did-left = n’a plus de lien avec vous


downloads-too-many = Vous avez déjà { $most } téléchargements dont vous n’avez pas confirmé la suppression, et ne pouvez pas en faire d’autres.
    .try = allod customer download list
downloads-nobody = Aucun client relié ne correspond : il n’y a rien à télécharger.
    .try = allod customer list

customers-did-returned = a scanné de nouveau
customers-short-number = N° { $number }
customers-shared-number = Numéro en double
