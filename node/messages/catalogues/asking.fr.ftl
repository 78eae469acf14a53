
# Le formulaire par lequel une entreprise demande quelque chose à ses clients.

page-asking-what = Que demandez-vous ?
page-asking-what-how = Ne demandez que ce qui vous servira. Le client décide pour chaque information, même nécessaire.
page-asking-is-no = Non
page-asking-is-needed = Nécessaire
page-asking-is-optional = Facultatif
page-asking-purpose = Pour quoi faire ?
page-asking-purpose-how = Vous pourrez vous en servir pour cela, et pour rien d’autre.
page-asking-purpose-choose = Choisissez une finalité
page-asking-reason = Pourquoi, avec vos mots
page-asking-reason-how = C’est facultatif. Le client le lit avant de répondre.
page-asking-days = Pour combien de temps ?
page-asking-days-30 = 30 jours
page-asking-days-365 = Un an
page-asking-days-1095 = Trois ans
page-asking-days-0 = Jusqu’à ce que le client reprenne ses informations
page-asking-no-thing = Choisissez au moins une information à demander.
page-asking-no-purpose = Choisissez à quoi cela vous servira.
page-asking-no-days = Choisissez une durée.
