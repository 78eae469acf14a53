today-requests = Demandes d’informations (allod request show ID) :
today-letters = Demandes de clients à traiter (allod letter show ID) :
today-messages = Messages sans réponse (allod message list NOM) :
today-nothing = Aucune demande, facture ou échéance ne vous attend. La page donne aussi les nouvelles et les rappels.
    .try = allod open
help-today = Afficher ce qui vous attend : demandes, factures à payer et échéances
