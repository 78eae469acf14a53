## La question sur chaque expéditeur de factures.

help-bill-questions = Lister les expéditeurs et les montants sur lesquels Allod vous interroge
help-bill-questions-all = Lister aussi ceux qui sont confirmés ou signalés comme arnaque
help-bill-questions-confirm-harmless = Répondre oui pour tous les expéditeurs dont les factures correspondent à vos paiements et ne laissent aucun doute
help-bill-sender = Afficher ce qu’Allod sait d’un expéditeur, ou indiquer de qui il s’agit
help-bill-sender-sender = Son identifiant, son domaine ou son adresse
help-bill-sender-confirm = Oui, c’est l’entreprise proposée
help-bill-sender-company = C’est plutôt cette entreprise
help-bill-sender-direct-debit = Si ses factures sont payées automatiquement
help-bill-sender-currency = La devise de ses factures, par exemple AUD
help-bill-sender-month-first = Si ses dates donnent le mois avant le jour
help-bill-sender-scam = C’est une arnaque : la retirer de vos totaux et de vos entreprises
help-bill-sender-undo = Annuler votre réponse
senders-terms-dates = Dates
senders-terms-day = Jour d’abord
senders-terms-month = Mois d’abord
senders-terms-next = Si ses factures doivent être lues autrement, ajoutez --direct-debit, --currency ou --month-first.
senders-scam-noted = Vous avez signalé ce document comme une arnaque. Il ne compte dans aucun total.
senders-account = Compte bancaire : { $accounts }

senders-new = Nouveaux expéditeurs
senders-new-hint = Non comptés avant votre réponse
senders-all = Tous les expéditeurs
senders-none = Personne ne vous a encore envoyé de facture.
senders-none-new = Il n’y a aucun nouvel expéditeur.
senders-sent = Documents
senders-prints = Nom sur la facture
senders-documents = { $count ->
        [0] Aucun document
        [one] 1 document
       *[other] { $count } documents
    }
senders-unpaid = { $count ->
        [one] 1 facture impayée
       *[other] { $count } factures impayées
    }
senders-due = { $count ->
        [one] échéance le { $day }
       *[other] première échéance le { $day }
    }
senders-answer = Répondre
senders-yes = Oui
senders-other = Non, une autre entreprise
senders-scam = C’est une arnaque
senders-wrong = Mauvaise entreprise, ou arnaque ?
senders-undo = Annuler ma réponse
senders-undone = Votre réponse est annulée.
senders-changed = Cet expéditeur a envoyé autre chose entre-temps. Vérifiez, puis répondez de nouveau.
senders-next = Pour voir les indices et répondre : allod bill sender { $id }
senders-answer-next = Si oui : allod bill sender { $id } --confirm. Sinon, utilisez plutôt --company ou --scam.
senders-scam-connected = Vous avez signalé cette entreprise comme une arnaque. Elle garde ce que vous lui avez prêté tant que vous ne le reprenez pas.
senders-odd-count = { $count ->
        [one] Une facture demande à être réglée autrement
       *[other] Plusieurs factures demandent à être réglées autrement
    }
senders-odd-scam = Cette facture est une arnaque
senders-all-scam = Tout ce qu’il envoie est une arnaque
senders-all-scam-why = Toutes ses factures sortiront de vos totaux, même celles qui indiquent son compte habituel.
senders-yes-checked = Oui, l’entreprise me l’a confirmé
senders-and-more = { $count ->
        [one] et un autre
       *[other] et { $count } autres
    }
senders-account-debited = Compte cité (peut-être le vôtre)
senders-yes-why = Ses factures compteront comme celles de l’entreprise { $name }, et Allod pourra proposer son adresse pour vos lettres.
senders-usual-account = Son compte habituel est différent : { $accounts }
senders-harmless = { $count ->
        [one] 1 expéditeur correspond à vos paiements
       *[other] { $count } expéditeurs correspondent à vos paiements
    }
senders-harmless-which = Décochez ceux dont vous doutez
senders-harmless-undo = Vous pourrez annuler chaque réponse sous Tous les expéditeurs.
senders-harmless-later = Plus tard
senders-harmless-yes = Oui pour ceux cochés
senders-harmless-ask = S’agit-il bien de ces entreprises ?
senders-harmless-next = Pour confirmer tous ceux qui correspondent à vos paiements : allod bill questions --confirm-harmless
senders-harmless-done = { $count ->
        [0] Aucun expéditeur n’a été confirmé.
        [one] Vous avez confirmé un expéditeur.
       *[other] Vous avez confirmé { $count } expéditeurs.
    }
senders-harmless-changed = Allod a laissé de côté ceux qui ont changé depuis l’affichage de la liste.
