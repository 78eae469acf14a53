# Le formulaire par lequel une entreprise demande quelque chose à ses clients.

page-asking-what-how = Les clients peuvent tout refuser.
page-asking-answers = Une simple réponse, comme « 18 ans ou plus »
page-asking-answers-how = L’Allod du client la calcule au premier du mois. Elle n’est ni prouvée ni mise à jour.
page-asking-is-needed = Nécessaire
page-asking-is-optional = Facultatif
page-asking-own = Autre chose, comme un digicode
page-asking-own-name = Nom de l’information { $number }
page-asking-own-unnamed = Nommez votre information en quelques mots, comme « Code de porte ».
page-kind-only_for = Informations pour une seule entreprise
page-label-only_for-door_code = Code de porte
page-label-only_for-floor = Étage
page-label-only_for-delivery_instructions = Consignes de livraison
page-asking-purpose = Pour quoi faire ?
page-asking-purpose-how = (seul usage permis)
page-asking-purpose-choose = Choisissez une finalité
page-asking-reason = Motif montré au client (facultatif)
page-asking-days = Pour combien de temps ?
page-asking-days-30 = 30 jours
page-asking-days-365 = Un an
page-asking-days-1095 = Trois ans
page-asking-days-0 = Jusqu’à ce que le client reprenne ses informations
page-asking-no-thing = Choisissez au moins une information à demander.
page-asking-no-purpose = Choisissez à quoi cela vous servira.
page-asking-no-days = Choisissez une durée.
