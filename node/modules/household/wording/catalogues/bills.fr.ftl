documents-label-payment = Paiement
documents-refund = Remboursement
documents-no-seller = Vendeur inconnu
documents-guessed = { $value } (deviné)

## Where a bill stands.

documents-settled = Plus rien à payer ni à recevoir
documents-change-amount = passée de { $before } à { $after }
documents-change-new-amount = montant fixé à { $after }
documents-change-due = nouvelle échéance le { $day }
documents-change-account = nouveau compte bancaire
documents-cancelled = Annulée par un avoir
documents-paid-on = Payée le { $paid }
documents-paid-marked = Marquée comme payée par vous
documents-paid-itself = Payée, d’après la facture
documents-maybe-paid = { $payees ->
        [0] Un paiement de { $payment }, le { $paid }, l’a peut-être réglée.
       *[other] Un paiement de { $payment } à { $payee }, le { $paid }, l’a peut-être réglée.
    }
documents-maybe-partly-paid = { $payees ->
        [0] Un paiement de { $payment }, le { $paid }, en a peut-être réglé une partie.
       *[other] Un paiement de { $payment } à { $payee }, le { $paid }, en a peut-être réglé une partie.
    }
documents-maybe-paid-twice = Un paiement de { $payment } le { $paid } cite aussi cette facture. Vous l’avez peut-être payée deux fois.
documents-noted-paid = { $name } : la facture est marquée comme payée.
documents-noted-instalment-paid = { $name } : l’échéance est marquée comme payée.
documents-no-statements = aucun relevé pour le vérifier

## Warnings.

documents-warning-unconfirmed = Votre messagerie n’a pas confirmé qui l’a envoyé.
documents-warning-demand = Vous payez { $name } par prélèvement, mais ce document demande un virement.
documents-demands-transfer = Demande un virement, alors que vous payez { $name } par prélèvement
documents-short-demand = demande de virement inhabituelle
documents-warning-no-account = Allod ne lit aucun compte bancaire sur cette facture, alors que l’entreprise { $name } en indiquait un sur une autre.
documents-warning-unknown-account = Vous n’avez jamais payé ni confirmé le compte bancaire de cette facture.
documents-warning-disputed = Une autre facture de cet expéditeur n’indique pas ce compte bancaire, et l’une peut être fausse. Avant de payer, contactez l’entreprise par un moyen déjà connu.
documents-short-disputed = compte bancaire à vérifier
documents-short-no-account = compte bancaire absent
documents-short-unknown-account = compte bancaire inconnu
documents-imitates = Utilise le nom de { $name }, qui écrit depuis { $usual }
documents-other-account = Ce n’est pas le compte habituel de { $name }
documents-short-unconfirmed = expéditeur non confirmé
documents-short-account = autre compte bancaire
documents-short-terms = informations non confirmées
documents-short-amount = montant non confirmé
documents-short-maybe-part = concerne peut-être : { $other }
documents-short-maybe-whole = peut-être modifiée par : { $other }
documents-tag-automatic = Automatique
documents-instalment-earlier = Avant vos relevés
documents-instalment-later = Plus tard
documents-upcoming-contract = Estimation
documents-may-be-partly-paid = peut-être payée en partie
documents-payment-returned = paiement rejeté
documents-may-be-paid = peut-être déjà payée
documents-may-be-paid-twice = peut-être payée deux fois
documents-unknown-sender = Expéditeur inconnu
documents-connected-company = Une entreprise reliée
documents-tag-to-pay = À payer
documents-warning-unanswered = Vous n’avez pas confirmé qui l’a envoyé.
documents-warning-imitation = { $name } écrit depuis { $usual }. Ce message vient d’ailleurs.
documents-short-imitation = utilise le nom d’une autre entreprise
documents-noted-part-paid = { $name } : ce paiement règle une partie de la facture.
documents-reading-amount = Allod a lu { $amount } dans « { $line } », et rien ne le confirme.
documents-reading-amount-alone = Rien ne confirme le montant qu’Allod a lu.
