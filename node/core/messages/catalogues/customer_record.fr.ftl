# Les fiches d’une entreprise sur ses clients, à côté de ce qu’ils prêtent.

customers-column-record = Votre fiche
customers-unconnected = Non relié
customers-in-allod = Dans Allod : { $name }
downloads-form-connected = Les clients qui ne se sont jamais reliés ne figurent pas dans le fichier.
customer-record-unconnected = Quand cette personne se reliera, donnez-lui son numéro de client pour rattacher cette fiche.
customer-record-may-differ = Ce qui vous est prêté peut être plus récent : { $things }.
customer-record-differs = Diffère
customer-record-same = Identique
customer-record-number = Saisir un numéro de client
customer-record-number-how = La fiche est rattachée au client à qui vous donnez ce numéro, maintenant ou plus tard.
