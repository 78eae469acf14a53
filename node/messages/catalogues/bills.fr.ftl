## Help.

help-bill = Lister, ajouter, corriger ou marquer payées vos factures, et voir ce que vous devez
help-bill-list = Lister vos factures et documents, avec ce qui est dû et ce qui est payé
help-bill-list-more = Les factures viennent de votre boîte mail (allod mail add) et de fichiers (allod import). Ce qu’Allod lit dans un simple PDF est deviné, et marqué d’un point d’interrogation. Une facture ne compte jamais comme dépense : c’est le paiement de votre relevé qui compte.
help-bill-list-company = Seulement ceux de cette entreprise
help-bill-list-due = Seulement les factures à payer, avec leur total
help-bill-list-search = Seulement ceux qui contiennent tous ces mots
help-any-document = L’identifiant d’un document, ou ses premières lettres
help-bill-show = Montrer un document et ses avertissements
help-bill-save = Enregistrer le fichier d’origine
help-bill-save-to = Le nouveau fichier
help-bill-transfer = Afficher comment régler une facture, avec le code QR pour une application bancaire
help-bill-transfer-png = Écrire le code QR dans ce fichier
help-bill-correct = Corriger ce qui a été lu ; sans option, confirmer les valeurs devinées
help-bill-correct-amount = Le total TTC ; négatif pour un avoir
help-bill-correct-payable = Ce qui reste à payer après un acompte
help-bill-correct-currency = La devise, comme EUR
help-bill-correct-date = La date du document
help-bill-correct-due = La date d’échéance ; une valeur vide la retire
help-bill-correct-company = L’entreprise, par son nom dans allod company list
help-bill-correct-author = Le vendeur qui y est indiqué
help-bill-correct-reference = Le numéro de la facture
help-bill-correct-iban = Le compte à créditer : un IBAN, ou un code de banque suivi du numéro de compte
help-bill-correct-category = Ce que c’est : bill, credit_note ou other
help-bill-correct-direct-debit = Si l’entreprise prélève le montant
help-bill-paid = Marquer comme payée une facture, ou ses échéances à régler
help-bill-paid-by = Le paiement, par sa fiche dans allod spending payments --json
help-bill-paid-undo = La marquer comme non payée ; avec --by, indiquer que ce paiement n’est pas le sien
help-bill-confirm = Confirmer l’expéditeur et le compte bancaire d’une facture que vous avez vérifiée
help-bill-confirm-undo = Annuler ce que vous avez confirmé sur cet expéditeur
help-bill-accept = Ajouter les documents arrivés pendant que vous prêtiez tous vos documents
help-bill-join = Indiquer qu’un document concerne la même facture qu’un autre ; sans cet autre, que c’est une facture à part
help-bill-join-other = L’identifiant de l’autre document
help-bill-owed = Donner le total de ce que vous devez, et de ce qu’on vous doit
help-bill-owed-company = Seulement pour cette entreprise
help-bill-upcoming = Afficher ce qui sortira de votre compte dans les 30 prochains jours
help-bill-earlier = Indiquer si les factures antérieures à vos relevés sont payées
help-bill-earlier-answer = Votre réponse pour toutes
help-bill-earlier-except = Une facture qui fait exception ; peut être répété
help-bill-statement = Reconnaître un relevé collecté par Allod, pour qu’il règle des factures
help-bill-statement-statement = Son identifiant dans allod bill owed
help-bill-statement-undo = Revenir sur cette réponse

## Labels.

documents-label-id = Id
documents-label-what = Document
documents-label-category = Type
documents-label-author = Vendeur indiqué
documents-label-sender = Envoyé par
documents-label-received = Reçu le
documents-label-amount = Montant
documents-label-payable = Reste à payer
documents-label-vat = TVA
documents-label-documents = Documents et paiements
documents-label-date = Date
documents-label-due = Échéance
documents-label-reference = Numéro
documents-label-iban = Compte bancaire
documents-label-direct_debit = Paiement automatique
documents-label-warning = Attention
documents-label-state = État
documents-label-payment = Paiement
documents-label-discounted = Avec escompte
documents-label-discount-end = Escompte jusqu’au
documents-label-part-of = Fait partie de
documents-status-due = à payer
documents-status-overdue = en retard
documents-status-earlier = ancienne
documents-status-scam = arnaque
documents-status-debit = automatique
documents-status-paid = payée
documents-status-settled = rien à payer
documents-status-credit = on vous doit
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
documents-direct_debit-true = Oui
documents-no-seller = Vendeur inconnu
documents-guessed = { $value } (deviné)
page-kind-waiting_document = Documents en attente
page-label-document-payment_reference = Référence du paiement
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
documents-may-change = un autre document pourrait la modifier
documents-pending-hint = Rien ne change sans votre accord
documents-payment-collected = Il vient d’un relevé collecté par Allod, et ne compte qu’avec votre accord.
documents-add-due = Indiquer l’échéance
documents-ask-due = Quelle est son échéance ?
documents-due-missing = Choisissez d’abord une date.
documents-cancelled = Annulée par un avoir
documents-discount = { $discounted } jusqu’au { $day }
documents-reminded = Une relance est arrivée ensuite, le { $day }. Vérifiez que le paiement a bien été reçu.
documents-maybe-part = Vous avez déjà : { $other }, { $other_day }, { $other_amount }.
documents-price-notice = { $prices ->
        [0] Cet e-mail semble annoncer une hausse de prix.
        [1] Le prix semble passer à { $amount }.
       *[other] Le prix semble passer de { $former } à { $amount }.
    }{ $days ->
        [0] {""}
       *[other] {" "}À partir du { $start }.
    }
documents-unread-mail = Cet e-mail contient peut-être une facture, mais Allod n’a pas pu la lire. Ouvrez-le dans votre boîte mail.
documents-unread-credit = Allod n’a pas pu lire le montant de cet avoir. Saisissez-le pour que la facture concernée soit de nouveau comptée.
documents-unread-file = Ce fichier est peut-être une facture, mais Allod n’a pas pu en lire le montant. Vous pouvez le saisir.
documents-is-part = Oui, la même
documents-is-not-part = Non, une autre
documents-part-of = Rattaché à une facture
documents-see-bill = Voir la facture
documents-separate = Le séparer
documents-joined = Ils forment désormais une seule facture.
documents-separated = Ce document est une facture à part.
documents-join-next = C’est peut-être la même facture que { $other }. Si oui : allod bill join { $id } { $other }. Sinon : allod bill join { $id }
documents-part-next = { $id } concerne peut-être cette facture. Si oui : allod bill join { $id } { $other }. Sinon : allod bill join { $id }
documents-unread-credit-next = Allod n’a pas pu lire le montant de l’avoir { $id }. Saisissez-le : allod bill correct { $id } --amount MONTANT
documents-unread-next = { $count ->
        [one] Un e-mail ou un fichier contient peut-être une facture qu’Allod n’a pas pu lire. Pour le voir : allod today
       *[other] { $count } e-mails ou fichiers contiennent peut-être des factures qu’Allod n’a pas pu lire. Pour les voir : allod today
    }
node-documents-not-joined = Seuls deux factures, relances ou avoirs distincts, dans la même devise, peuvent être réunis.
    .try = allod bill correct ID --category bill
documents-mark-settled = Marquer comme réglé
documents-not-its-payment = Pas pour cette facture
documents-its-text = Texte du document
documents-no-text = Aucun texte à afficher. Téléchargez-le pour le lire.
documents-text-cut = La suite est dans l’original.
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
documents-noted-paid = { $name } : la facture est marquée comme payée.
documents-noted-instalment-paid = { $name } : l’échéance est marquée comme payée.
documents-noted-unpaid = { $name } : c’est noté, la facture n’a pas été payée ainsi.
documents-mark-paid = Marquer comme payée
documents-mark-unpaid = Marquer comme non payée
documents-is-payment = Oui, c’est le sien
documents-is-not-payment = Non, c’en est un autre
documents-see-payment = Voir le paiement
documents-ask-earlier = { $count ->
        [one] Une ancienne facture est-elle payée ?
       *[other] { $count } anciennes factures sont-elles payées ?
    }
documents-before-statements = vos relevés ne commencent que le { $day }
documents-no-statements = aucun relevé pour le vérifier
documents-earlier-why = Aucun de vos relevés ne remonte à cette facture. Elle n’est pas comptée tant que vous n’indiquez pas si elle est payée.
documents-earlier-except = En laisser à payer
documents-earlier-which = Cochez celles qui restent à payer
documents-earlier-undo = Chaque facture reste modifiable ensuite.
documents-earlier-no = Aucune n’est payée
documents-earlier-yes = Payées, sauf celles cochées
documents-earlier-paid = Vos anciennes factures sont marquées comme payées, sauf celles laissées à payer.
documents-earlier-unpaid = Votre réponse est enregistrée. Les anciennes factures impayées sont désormais comptées.
documents-ask-statement = { $name } est-il bien votre relevé ?
documents-statement-pays = { $count ->
        [0] Allod l’a collecté. Il ne compte qu’avec votre accord.
        [one] Allod l’a collecté. Il contient le paiement d’une facture.
       *[other] Allod l’a collecté. Il contient les paiements de { $count } factures.
    }
documents-statement-yes = Oui, c’est le mien
documents-see-imports = Voir vos imports
documents-statement-accepted = Ce relevé compte désormais pour vos factures, vos contrats et vos dépenses.
documents-statement-undone = Ce relevé ne compte plus.

## Warnings.

documents-warning-unconfirmed = Votre messagerie n’a pas confirmé qui l’a envoyé.
documents-warning-account = Le compte bancaire n’est pas celui qu’Allod connaît pour { $name }.
documents-warning-demand = Vous payez { $name } par prélèvement, mais ce document demande un virement.
documents-demands-transfer = Demande un virement, alors que vous payez { $name } par prélèvement
documents-short-demand = demande de virement inhabituelle
documents-ask-demand = L’entreprise l’a-t-elle vraiment demandé ?
documents-warning-no-account = Allod ne lit aucun compte bancaire sur cette facture, alors que l’entreprise { $name } en indiquait un sur une autre.
documents-warning-unknown-account = Vous n’avez jamais payé ni confirmé le compte bancaire de cette facture.
documents-warning-disputed = Une autre facture de cet expéditeur n’indique pas ce compte bancaire, et l’une peut être fausse. Avant de payer, contactez l’entreprise par un moyen déjà connu.
documents-short-disputed = compte bancaire à vérifier
documents-short-no-account = compte bancaire absent
documents-short-unknown-account = compte bancaire inconnu
documents-warning-advice = Avant de payer, vérifiez auprès de l’entreprise par un moyen que vous connaissez déjà. N’utilisez aucun numéro de téléphone ni lien figurant sur cette facture.
documents-advice = Contactez l’entreprise avant de payer, sans utiliser un numéro ou un lien de cette facture.
documents-scam-title = Arnaque possible. Ne payez pas encore.
documents-imitates = Utilise le nom de { $name }, qui écrit depuis { $usual }
documents-other-account = Ce n’est pas le compte habituel de { $name }
documents-ask-account = Le compte bancaire est-il le bon ?
documents-short-unconfirmed = expéditeur non confirmé
documents-short-account = autre compte bancaire
documents-short-maybe-part = concerne peut-être : { $other }
documents-short-maybe-whole = peut-être modifiée par : { $other }
documents-confirm-open = J’ai vérifié cette facture
documents-confirm-bill = { $accounts ->
        [0] Vous confirmez que cette facture a été envoyée par { $name }.
       *[other] Vous confirmez que cette facture a été envoyée par { $name }, et que son compte bancaire est { $account }.
    }
documents-confirm-do = Confirmer
documents-confirm-ask = L’avez-vous vérifié ?
documents-confirmed = Vous avez confirmé cette facture, envoyée par { $sender }.
documents-unconfirmed = Votre confirmation pour { $sender } est annulée.

## Documents that wait.

documents-waiting-why = Aucune entreprise ne reçoit ce document avant que vous l’ajoutiez.
documents-waiting-title = Ajouter ces documents ?
documents-waiting-who = { $count ->
        [one] { $peers } en recevra alors ce que vous lui prêtez.
       *[other] { $peers } en recevront alors ce que vous leur prêtez.
    }
documents-accept = Les ajouter
documents-accept-ask = Les ajouter à vos documents, pour que ceux à qui vous prêtez tous vos documents les reçoivent aussi ?
documents-accepted = { $count ->
        [0] Aucun document n’est en attente.
        [one] Un document a été ajouté.
       *[other] { $count } documents ont été ajoutés.
    }

## The command.

documents-none = Vous n’avez pas encore de document. Reliez une boîte mail avec allod mail add, ou importez un PDF avec allod import.
documents-none-found = Aucun document ne correspond.
documents-none-due = Allod ne connaît aucune facture à payer.
documents-guess-sign = Un point d’interrogation marque ce qui est deviné. Pour corriger : allod bill correct ID --amount 12,50
documents-warning-next = Vérifiez une facture signalée avant de la payer : allod bill show { $id }
documents-waiting-next = Certains sont arrivés pendant que vous prêtiez tous vos documents, et ne sont transmis à personne avant votre accord : allod bill accept
documents-earlier-next = Indiquez si les anciennes factures sont payées : allod bill earlier paid, ou allod bill earlier unpaid
documents-statement-next = Allod a collecté { $name }, qui ne compte pas encore. Si c’est votre relevé : allod bill statement { $id }
documents-confirm-next = Une fois vérifiée : allod bill confirm { $id }
documents-bad-amount = Écrivez le montant ainsi : 34,95.
documents-saved = L’original est dans { $file }.
documents-transfer-next = Pour savoir comment la régler : allod bill transfer { $id }
documents-transfer-line = { $label } : { $value }
documents-no-transfer = Allod ne propose aucun virement pour cette facture. Elle est réglée, prélevée ou douteuse, ou n’indique aucun compte.
    .try = allod bill show { $id }
documents-no-transfer-code = Seul un virement en euros vers un compte SEPA a un code QR.
    .try = allod bill transfer { $id }
documents-no-file = { $path } n’a pas de fichier d’origine.
    .try = allod get { $path }

## The page.

documents-place = Factures
documents-tab-unpaid = À régler
documents-tab-paid = Payées
documents-tab-older = Anciennes
documents-tab-other = Autres documents
documents-column-from = De
documents-count = { $count ->
        [one] 1 facture
       *[other] { $count } factures
    }
documents-by-debit = Automatique, pas encore sur un relevé
documents-total = Total à payer
documents-tag-automatic = Automatique
documents-later = Échéances suivantes
documents-instalments = Échéances
documents-instalment = Échéance { $number } sur { $total }
documents-instalment-earlier = Avant vos relevés
documents-instalment-later = Plus tard
documents-upcoming = 30 prochains jours
documents-upcoming-contract = Estimation
documents-upcoming-none = Allod n’attend aucun paiement dans les 30 prochains jours.
documents-upcoming-count = { $count ->
        [one] 1 paiement attendu
       *[other] { $count } paiements attendus
    }
documents-of-total = sur { $amount }
documents-not-counted = non compté
documents-uncounted = { $count ->
        [one] 1 facture pas encore comptée
       *[other] { $count } factures pas encore comptées
    }
documents-uncounted-more = { $count ->
        [one] 1 autre pas encore comptée
       *[other] { $count } autres pas encore comptées
    }
documents-unchecked = à vérifier
documents-may-be-partly-paid = peut-être payée en partie
documents-payment-returned = paiement rejeté
documents-may-be-paid = peut-être déjà payée
documents-as = au nom de « { $name } »
documents-due-on = échéance le { $day }
documents-days-late = { $count ->
        [one] 1 jour de retard
       *[other] { $count } jours de retard
    }
documents-unknown-sender = Expéditeur inconnu
documents-connected-company = Une entreprise reliée
documents-nothing-to-pay = Allod ne connaît aucune facture à payer.
documents-only-new = Des factures attendent votre réponse.
documents-nothing-here = Rien ici pour l’instant.
documents-review = Vérifier
documents-tag-scam = Arnaque possible
documents-tag-reported = Arnaque
documents-tag-earlier = Payée ou non ?
documents-tag-to-pay = À payer
documents-tag-check = À contrôler
documents-tag-new-sender = Nouvel expéditeur
documents-tag-no-amount = Sans montant
documents-tag-credit = On vous doit
documents-tag-paid = Payée
documents-tag-settled = Soldée
documents-claims = Se présente comme
documents-asks-for = Demande
documents-usually = D’habitude { $usual }
documents-lent-to = Informations prêtées à
documents-ask-paid = Est-ce son paiement ?
documents-ask-same = Est-ce la même facture ?
documents-empty = Les factures de votre boîte mail arrivent ici.
documents-of-company = Factures et documents
documents-transfer = Payer par virement
documents-transfer-payee = Bénéficiaire
documents-transfer-account = Numéro de compte
documents-transfer-reference = Référence
documents-transfer-code = Code QR de ce virement
documents-transfer-scan = Scannez-le avec votre application bancaire.
documents-copy = Copier
documents-copied = Copié
documents-correct = Modifier les détails
documents-correct-guessed = Lu dans le texte. Vérifiez avant de payer.
documents-correct-do = C’est exact
documents-corrected = Les informations sont enregistrées.

## Today.

documents-news-price = { $prices ->
        [0] Semble annoncer une hausse
        [1] Le prix passerait à { $amount }
       *[other] Le prix passerait de { $former } à { $amount }
    }
documents-news-unread = Contient peut-être une facture : « { $title } »
documents-news-back = Vous doit { $left }
documents-news-reminded = Relance une facture qui semble payée
documents-news-left = Reste { $amount } à payer
documents-news-instalment = { $amount } pour l’instant, { $later } aux échéances suivantes
documents-news-debit = { $guesses ->
        [0] { $amount } en paiement automatique
       *[other] { $amount }, sans doute en paiement automatique
    }
documents-news-more = { $count ->
        [one] Une autre facture
       *[other] { $count } autres factures
    }
documents-news-debits = { $count ->
        [one] 1 paiement automatique pas encore sur un relevé
       *[other] { $count } paiements automatiques pas encore sur un relevé
    }
documents-news-senders = { $count ->
        [one] 1 nouvel expéditeur
       *[other] { $count } nouveaux expéditeurs
    }
documents-news-waiting = { $count ->
        [one] Un document attend votre accord
       *[other] { $count } documents attendent votre accord
    }
documents-notice-count = { $count ->
        [one] 1 facture à payer
       *[other] { $count } factures à payer
    }{ $overdue ->
        [0] {""}
       *[other] , dont { $overdue } en retard
    }
documents-notice-as-of = Situation au { $day }. Ouvrez Allod pour le détail.
documents-notice-line = Ouvrez Allod pour le détail.
documents-warning-unanswered = Vous n’avez pas confirmé qui l’a envoyé.
documents-warning-imitation = { $name } écrit depuis { $usual }. Ce message vient d’ailleurs.
documents-short-imitation = utilise le nom d’une autre entreprise
documents-noted-part-paid = { $name } : ce paiement règle une partie de la facture.
