# Les fiches d’une entreprise sur ses clients, à côté de ce qu’ils prêtent.

customers-column-record = Votre fiche
customers-connected = Relié { $since }
customers-unconnected = Non relié
customers-in-allod = Dans Allod : { $name }
downloads-form-connected = Les clients qui ne se sont jamais reliés ne figurent pas dans le fichier.
customer-record-title = Votre propre fiche
customer-record-unconnected = Ce client n’est pas relié. Quand il le sera, donnez-lui son numéro de client pour lui rattacher cette fiche.
customer-record-open = Ouvrir ou modifier la fiche
customer-record-may-differ = Ce client vous prête aussi : { $things }. Votre fiche ne suit pas ses changements : comparez les deux ci-dessous avant de vous y fier.
customer-record-detail = Information
customer-record-lent = Ce qui est prêté
customer-record-differs = Diffère
customer-record-lacks = Absent de votre fiche
customer-record-differences = { $count ->
        [0] Rien ne diffère de votre fiche.
        [one] Une information diffère de votre fiche.
       *[other] { $count } informations diffèrent de votre fiche.
    }
customer-record-not-copied = Allod ne copie jamais une information prêtée dans votre fiche, car le client ne pourrait plus l’y reprendre.
customer-record-number = Saisir un numéro de client
customer-record-number-how = La fiche est rattachée au client à qui vous donnez ce numéro, maintenant ou plus tard.
