## Labels.

documents-label-amount = Montant
documents-label-date = Date
documents-label-payment = Paiement
documents-category-bill = Facture
documents-category-credit_note = Avoir
documents-category-other = Autre document
documents-category-reminder = Relance
documents-category-correction = Facture rectificative
documents-category-announcement = Facture annoncée par e-mail
documents-category-price_notice = Changement de prix
documents-category-balance = Solde du compte
documents-category-self_billed = Autofacturation
documents-category-schedule = Échéancier
documents-category-payslip = Bulletin de paie
documents-category-quote = Devis
documents-category-pro_forma = Facture pro forma
documents-category-receipt = Reçu
documents-category-unread = Non lu
documents-refund = Remboursement
documents-no-seller = Vendeur inconnu
documents-guessed = { $value } (deviné)
page-kind-waiting_document = Documents en attente
page-label-document-payment_reference = Référence du paiement
page-label-document-payee = Titulaire du compte
page-label-document-bic = BIC
page-label-document-amount_lines = Lignes avec un montant
page-label-document-month_first = Mois avant le jour
page-label-document-other_date = Date, lue dans l’autre ordre
page-label-document-other_due = Échéance, lue dans l’autre ordre
page-label-document-other_instalments = Mensualités, lues dans l’autre ordre
page-label-document-display_name = Nom de l’expéditeur
page-label-document-asks_transfer = Demande un virement
page-label-document-customer_number = Numéro de client
page-label-document-author_address = Adresse de l’émetteur
page-label-document-author_email = E-mail de l’émetteur
page-label-document-yearly_kwh = Consommation annuelle en kWh
page-label-document-renews_on = Date de renouvellement
page-label-document-instalments = Échéances
page-label-document-received_at = Reçu le

## Where a bill stands.

documents-settled = Plus rien à payer ni à recevoir
documents-change-amount = passée de { $before } à { $after }
documents-change-new-amount = montant fixé à { $after }
documents-change-due = nouvelle échéance le { $day }
documents-change-account = nouveau compte bancaire
documents-cancelled = Annulée par un avoir
node-documents-not-joined = Seuls deux factures, relances ou avoirs distincts, dans la même devise, peuvent être réunis.
    .try = allod bill correct ID --category bill
node-not-an-account = « { $text } » n’est pas un compte bancaire. Un chiffre est peut-être faux ou manquant.
    .try = comparez avec la facture : un IBAN, ou un code de banque et un numéro de compte
node-not-a-currency = « { $text } » n’est pas une devise. Utilisez son code de trois lettres.
    .try = EUR, GBP ou USD
node-payment-used-up = Vous avez déjà attribué tout ce paiement à une autre facture.
    .try = allod bill paid AUTRE --undo
documents-mark-settled = Marquer comme réglé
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
documents-mark-paid = Marquer comme payée
documents-mark-unpaid = Marquer comme non payée
documents-no-statements = aucun relevé pour le vérifier

## Warnings.

documents-warning-unconfirmed = Votre messagerie n’a pas confirmé qui l’a envoyé.
documents-warning-account = Le compte bancaire n’est pas celui qu’Allod connaît pour { $name }.
documents-warning-demand = Vous payez { $name } par prélèvement, mais ce document demande un virement.
documents-demands-transfer = Demande un virement, alors que vous payez { $name } par prélèvement
documents-short-demand = demande de virement inhabituelle
documents-warning-no-account = Allod ne lit aucun compte bancaire sur cette facture, alors que l’entreprise { $name } en indiquait un sur une autre.
documents-warning-unknown-account = Vous n’avez jamais payé ni confirmé le compte bancaire de cette facture.
documents-warning-disputed = Une autre facture de cet expéditeur n’indique pas ce compte bancaire, et l’une peut être fausse. Avant de payer, contactez l’entreprise par un moyen déjà connu.
documents-short-disputed = compte bancaire à vérifier
documents-short-no-account = compte bancaire absent
documents-short-unknown-account = compte bancaire inconnu
documents-advice = Contactez l’entreprise avant de payer, sans utiliser un numéro ou un lien de cette facture.
documents-scam-title = Arnaque possible. Ne payez pas encore.
documents-imitates = Utilise le nom de { $name }, qui écrit depuis { $usual }
documents-other-account = Ce n’est pas le compte habituel de { $name }
documents-short-unconfirmed = expéditeur non confirmé
documents-short-account = autre compte bancaire
documents-short-terms = informations non confirmées
documents-short-amount = montant non confirmé
documents-short-maybe-part = concerne peut-être : { $other }
documents-short-maybe-whole = peut-être modifiée par : { $other }

## The page.

documents-place = Factures
documents-count = { $count ->
        [one] 1 facture
       *[other] { $count } factures
    }
documents-total = Total à payer
documents-tag-automatic = Automatique
documents-instalment-earlier = Avant vos relevés
documents-instalment-later = Plus tard
documents-upcoming-contract = Estimation
documents-may-be-partly-paid = peut-être payée en partie
documents-payment-returned = paiement rejeté
documents-may-be-paid = peut-être déjà payée
documents-may-be-paid-twice = peut-être payée deux fois
documents-due-on = échéance le { $day }
documents-unknown-sender = Expéditeur inconnu
documents-connected-company = Une entreprise reliée
documents-tag-scam = Arnaque possible
documents-tag-reported = Arnaque
documents-tag-earlier = Payée ou non ?
documents-tag-to-pay = À payer
documents-tag-no-amount = Sans montant
documents-tag-credit = On vous doit
documents-tag-paid = Payée
documents-tag-settled = Soldée
documents-transfer = Payer par virement
documents-transfer-payee = Bénéficiaire
documents-transfer-account = Numéro de compte
documents-transfer-reference = Référence
documents-transfer-code = Code QR de ce virement
documents-transfer-scan = Scannez-le avec votre application bancaire.
documents-copy = Copier
documents-copied = Copié

## Today.

documents-news-more = { $count ->
        [one] Une autre facture
       *[other] { $count } autres factures
    }
documents-warning-unanswered = Vous n’avez pas confirmé qui l’a envoyé.
documents-warning-imitation = { $name } écrit depuis { $usual }. Ce message vient d’ailleurs.
documents-short-imitation = utilise le nom d’une autre entreprise
documents-noted-part-paid = { $name } : ce paiement règle une partie de la facture.
