## Labels.

documents-label-amount = Montant
documents-mark-settled = Marquer comme réglé
documents-mark-paid = Marquer comme payée
documents-mark-unpaid = Marquer comme non payée
documents-warning-account = Le compte bancaire n’est pas celui qu’Allod connaît pour { $name }.
documents-advice = Contactez l’entreprise avant de payer, sans utiliser un numéro ou un lien de cette facture.
documents-scam-title = Arnaque possible. Ne payez pas encore.
documents-count = { $count ->
        [one] 1 facture
       *[other] { $count } factures
    }
documents-total = Total à payer
documents-tag-scam = Arnaque possible
documents-tag-earlier = Payée ou non ?
documents-tag-no-amount = Sans montant
documents-tag-credit = On vous doit
documents-tag-paid = Payée
documents-tag-settled = Soldée
documents-transfer = Payer par virement
documents-transfer-payee = Bénéficiaire
documents-transfer-code = Code QR de ce virement
documents-transfer-scan = Scannez-le avec votre application bancaire.
documents-copy = Copier
documents-copied = Copié

## Today.

documents-news-more = { $count ->
        [one] Une autre facture
       *[other] { $count } autres factures
    }
