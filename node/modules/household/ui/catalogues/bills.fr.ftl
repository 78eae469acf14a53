## Help.

help-bill = Lister, ajouter, corriger ou marquer payées vos factures, et voir ce que vous devez
help-bill-list = Lister vos factures et documents, avec ce qui est dû et ce qui est payé
help-bill-list-more = Les factures viennent de votre compte e-mail (allod mail add) et de fichiers (allod import). Ce qu’Allod lit dans un simple PDF sans pouvoir le confirmer est marqué d’un ?. Une facture ne compte jamais comme dépense : c’est le paiement sur votre relevé qui compte.
help-bill-list-company = Seulement ceux de cette entreprise
help-bill-list-due = Seulement les factures à payer, avec leur total
help-bill-list-search = Seulement ceux qui contiennent tous ces mots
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
documents-label-payable = Reste à payer
documents-label-vat = TVA
documents-label-documents = Documents et paiements
documents-label-due = Échéance
documents-label-reference = Numéro
documents-label-iban = Compte bancaire
documents-label-direct_debit = Paiement automatique
documents-label-warning = Attention
documents-label-state = État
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
documents-direct_debit-true = Oui

## Where a bill stands.

documents-may-change = un autre document pourrait la modifier
documents-pending-hint = Rien ne change sans votre accord
documents-payment-collected = Il vient d’un relevé collecté par Allod, et ne compte qu’avec votre accord.
documents-add-due = Indiquer l’échéance
documents-ask-due = Quelle est son échéance ?
documents-due-missing = Choisissez d’abord une date.
documents-discount = { $discounted } jusqu’au { $day }
documents-reminded = Une relance est arrivée ensuite, le { $day }. Vérifiez que le paiement a bien été reçu.
documents-maybe-part = Vous avez déjà : { $other_in_full }.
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
documents-not-its-payment = Pas pour cette facture
documents-its-text = Texte du document
documents-no-text = Aucun texte à afficher. Téléchargez-le pour le lire.
documents-text-cut = La suite est dans l’original.
documents-noted-unpaid = { $name } : c’est noté, la facture n’a pas été payée ainsi.
documents-is-payment = Oui, c’est le sien
documents-is-not-payment = Non, c’en est un autre
documents-see-payment = Voir le paiement
documents-ask-earlier = { $count ->
        [one] Une ancienne facture est-elle payée ?
       *[other] { $count } anciennes factures sont-elles payées ?
    }
documents-before-statements = vos relevés ne commencent que le { $day }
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

documents-ask-demand = L’entreprise l’a-t-elle vraiment demandé ?
documents-warning-advice = Avant de payer, vérifiez auprès de l’entreprise par un moyen que vous connaissez déjà. N’utilisez aucun numéro de téléphone ni lien figurant sur cette facture.
documents-ask-account = Le compte bancaire est-il le bon ?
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

documents-tab-unpaid = À régler
documents-tab-paid = Payées
documents-tab-older = Anciennes
documents-tab-other = Autres documents
documents-column-from = De
documents-by-debit = Automatique, pas encore sur un relevé
documents-later = Échéances suivantes
documents-instalments = Échéances
documents-instalment = Échéance { $number } sur { $total }
documents-upcoming = 30 prochains jours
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
documents-as = au nom de « { $name } »
documents-days-late = { $count ->
        [one] 1 jour de retard
       *[other] { $count } jours de retard
    }
documents-nothing-to-pay = Allod ne connaît aucune facture à payer.
documents-only-new = Des factures attendent votre réponse.
documents-nothing-here = Rien ici pour l’instant.
documents-review = Vérifier
documents-tag-check = À contrôler
documents-tag-new-sender = Nouvel expéditeur
documents-claims = Se présente comme
documents-asks-for = Demande
documents-usually = D’habitude { $usual }
documents-lent-to = Informations prêtées à
documents-ask-paid = Est-ce son paiement ?
documents-ask-same = Est-ce la même facture ?
documents-empty = Les factures de votre boîte mail arrivent ici.
documents-of-company = Factures et documents
documents-correct = Modifier les détails
documents-correct-guessed = Lu dans le texte. Vérifiez avant de payer.
documents-correct-do = C’est exact
documents-ask-reading = Allod a-t-il bien lu ?
documents-reading-line = Le document indique
documents-reading-holds = Votre réponse vaut aussi pour les autres factures de cet expéditeur.
documents-reading-no-bill = Pas une facture
documents-reading-next = Elle n’est pas encore comptée. Si c’est exact : allod bill correct { $id }. Sinon, ajoutez --{ $field }, --currency, --due, --direct-debit ou --category.
documents-reading-list-next = Certaines factures ne sont pas comptées tant que vous n’avez pas confirmé ce qu’Allod a lu : allod bill show { $id }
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
