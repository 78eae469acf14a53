
# Le formulaire par lequel une entreprise demande quelque chose à ses clients.

page-asking-what = Que demandez-vous ?
page-asking-what-how = Ne demandez que ce qui vous servira. Le client décide pour chaque information, même nécessaire.
page-asking-is-no = Non
page-asking-is-needed = Nécessaire
page-asking-is-optional = Facultatif
page-asking-own = Demander autre chose, comme un code de porte
page-asking-own-how = Chaque client saisit sa réponse pour vous et personne d’autre. Un nom qui n’est pas suggéré perd ses accents.
page-asking-own-name = Nom de l’information { $number }
page-asking-own-unnamed = Nommez votre information en quelques mots, comme « Code de porte ».
page-ask-only-for = { $things } : Allod ne prête qu’à { $peer } ce que vous saisissez ici. Si une autre entreprise demande la même chose, sa case sera vide.
page-kind-only_for = Informations pour une seule entreprise
page-label-only_for-door_code = Code de porte
page-label-only_for-floor = Étage
page-label-only_for-delivery_instructions = Consignes de livraison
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
