senders-ask = { $address }, est-ce bien { $name } ?
senders-ask-terms = Est-ce ainsi que { $name } vous facture ?
senders-terms-automatic = Ses factures sont payées automatiquement.
senders-terms-by-hand = Vous payez ses factures vous-même.
senders-terms-currency = Ses montants sont en { $currency }.
senders-terms-day-first = Ses dates donnent le jour avant le mois.
senders-terms-month-first = Ses dates donnent le mois avant le jour.
senders-ask-connected = Cette entreprise reliée est-elle bien { $name } ?
senders-ask-mails = { $count ->
        [one] Cet e-mail vient-il bien de l’entreprise { $name } ?
       *[other] Ces { $count } e-mails viennent-ils bien de l’entreprise { $name } ?
    }
senders-ask-files = { $count ->
        [one] Ce fichier vient-il bien de l’entreprise { $name } ?
       *[other] Ces { $count } fichiers viennent-ils bien de l’entreprise { $name } ?
    }
senders-is = { $address }, c’est { $name }
senders-are-from = { $count ->
        [one] Document envoyé par { $name }
       *[other] Documents envoyés par { $name }
    }
senders-scam-from = Arnaque signalée : { $address }
senders-scam-in-name = Arnaque signalée, au nom de « { $name } »

senders-payments = { $count ->
        [one] Une de ses factures correspond à un paiement à { $name }.
       *[other] { $count } de ses factures correspondent à des paiements à { $name }.
    }
senders-no-payments = Aucune de ses factures ne correspond à un paiement à { $name }.
senders-by-service = L’envoi passe par un service de facturation, où n’importe qui peut prendre ce nom. Allod redemande si le compte n’est pas le même.
senders-by-saved-mail = Un e-mail enregistré ne prouve pas qui l’a envoyé. Allod redemande si un autre vous demande de payer autrement.
senders-by-connection = Elle a choisi son nom elle-même. Votre réponse ne vaut que pour ses factures : elle ne recevra pas vos lettres à { $name }.
senders-by-file = N’importe qui peut mettre un nom sur un fichier.
senders-ask-through = { $count ->
        [one] Cet envoi par { $service } vient-il bien de l’entreprise { $name } ?
       *[other] Ces envois par { $service } viennent-ils bien de l’entreprise { $name } ?
    }
senders-is-through = { $name }, par { $service }
senders-odd-account = Indique un autre compte bancaire : { $accounts }
senders-odd-stays = Répondre oui ne confirme pas une facture qui demande à être réglée autrement.
senders-odd-demand = Demande un virement au lieu du prélèvement
