## Help.

help-bills = Liste vos factures et documents, avec ce qui est dû et ce qui est payé
help-bills-more = Les factures viennent de votre boîte mail (allod mail add) et de fichiers (allod import). Ce qu’Allod lit dans un simple PDF est deviné, et marqué d’un point d’interrogation. Une facture ne compte jamais comme dépense : c’est le paiement de votre relevé qui compte.
help-bills-company = Seulement ceux de cette entreprise
help-bills-due = Seulement les factures à payer
help-bills-search = Seulement ceux qui contiennent tous ces mots
help-any-document = L’identifiant d’un document, ou ses premières lettres
help-bills-show = Montre un document et ses avertissements
help-bills-save = Enregistre le fichier d’origine
help-bills-save-to = Le nouveau fichier
help-bills-correct = Corrige ce qui a été lu ; sans option, confirme les valeurs devinées
help-bills-correct-amount = Le total TTC ; négatif pour un avoir
help-bills-correct-payable = Ce qui reste à payer après un acompte
help-bills-correct-currency = La devise, comme EUR
help-bills-correct-date = La date du document
help-bills-correct-due = La date d’échéance ; une valeur vide la retire
help-bills-correct-company = L’entreprise, par son nom dans allod companies
help-bills-correct-author = Le vendeur qui y est indiqué
help-bills-correct-reference = Le numéro de la facture
help-bills-correct-iban = Le compte à créditer
help-bills-correct-category = Ce que c’est : bill, credit_note ou other
help-bills-correct-direct-debit = Si l’entreprise prélève le montant
help-bills-paid = Marque une facture comme payée
help-bills-paid-by = Le paiement, par sa fiche dans allod payments --json
help-bills-paid-undo = Elle n’est pas payée ; avec --by, ce paiement n’est pas le sien
help-bills-confirm = Confirme l’expéditeur et le compte bancaire d’une facture que vous avez vérifiée
help-bills-confirm-undo = Annuler ce que vous avez confirmé sur cet expéditeur
help-bills-accept = Ajoute les documents arrivés pendant que vous prêtiez tous vos documents
help-bills-join = Indique qu’un document concerne la même facture qu’un autre ; sans cet autre, que c’est une facture à part
help-bills-join-other = L’identifiant de l’autre document

## Labels.

documents-label-id = Id
documents-label-what = Document
documents-label-category = Type
documents-label-company = Entreprise
documents-label-author = Vendeur indiqué
documents-label-sender = Envoyé par
documents-label-received = Reçu le
documents-label-amount = Montant
documents-label-payable = Reste à payer
documents-label-vat = TVA
documents-label-papers = Documents et paiements
documents-label-currency = Devise
documents-label-date = Date
documents-label-due = Échéance
documents-label-reference = Numéro
documents-label-iban = Compte bancaire
documents-label-direct_debit = Prélèvement
documents-label-warning = Attention
documents-label-state = État
documents-label-payment = Paiement
documents-label-discounted = Avec escompte
documents-label-discount-end = Escompte jusqu’au
documents-label-part-of = Fait partie de
documents-status-due = à payer
documents-status-debit = prélèvement
documents-status-paid = payée
documents-status-settled = rien à payer
documents-status-credit = à vous rembourser
documents-status-open = inconnu
documents-category-bill = Facture
documents-category-credit_note = Avoir
documents-category-other = Autre document
documents-category-reminder = Relance
documents-category-correction = Facture rectificative
documents-category-announcement = Facture annoncée par e-mail
documents-category-price_notice = Changement de prix
documents-category-unread = Non lu
documents-refund = Remboursement
documents-direct_debit-false = Non
documents-direct_debit-true = Oui
documents-no-seller = Vendeur inconnu
documents-guessed = { $value } (deviné)
documents-from = { $sort ->
        [credit_note] { $name } : avoir
        [reminder] { $name } : relance
        [correction] { $name } : facture rectificative
       *[other] { $name } : facture
    }
page-kind-waiting_document = Documents en attente
page-label-document-received_at = Reçu le

## Where a bill stands.

documents-due = À payer pour le { $due }.
documents-was-due = Elle était à payer pour le { $due }, et Allod ne sait pas si elle l’a été.
documents-debited = { $guesses ->
        [0] Elle annonce un prélèvement, à l’échéance du { $due }.
       *[other] Il semble qu’elle sera prélevée, à l’échéance du { $due }.
    }
documents-open-debited = { $guesses ->
        [0] Elle annonce un prélèvement.
       *[other] Elle semble payable par prélèvement.
    }
documents-was-debited = { $guesses ->
        [0] Elle annonçait un prélèvement.
       *[other] Il semble qu’elle devait être prélevée.
    }
documents-not-due-unconfirmed = Elle n’est pas affichée comme à payer, car son expéditeur n’est pas confirmé. Confirmez la facture, ou saisissez vous-même son échéance.
documents-not-due-no-amount = Elle n’est pas affichée comme à payer, car elle n’a pas de montant.
documents-not-due-old = Elle n’est plus affichée comme à payer, car son échéance est trop ancienne.
documents-open = Allod ne sait pas si elle est payée.
documents-left = Reste à payer : { $left }.
documents-left-of = { $left } à payer, sur une facture de { $amount }
documents-due-back = Il vous revient { $left }, sauf si cette somme a été déduite d’une autre facture.
documents-settled = Il ne reste rien à payer ni à récupérer.
documents-cancelled = Un avoir l’a annulée.
documents-discount = Avec l’escompte, elle est de { $discounted } jusqu’au { $day }.
documents-reminded = Une relance est arrivée ensuite, le { $day }. Vérifiez que le paiement a bien été reçu.
documents-maybe-part = Ce document concerne peut-être une facture que vous avez déjà : { $other }, { $other_day }, { $other_amount }.
documents-price-notice = { $prices ->
        [0] Cet e-mail semble annoncer une hausse de prix.
        [1] Le prix semble passer à { $amount }.
       *[other] Le prix semble passer de { $former } à { $amount }.
    }{ $days ->
        [0] {""}
       *[other] {" "}À partir du { $start }.
    }
documents-unread-mail = Cet e-mail contient peut-être une facture, mais Allod n’a pas pu la lire. Cherchez-le dans votre boîte mail.
documents-unread-file = Ce fichier est peut-être une facture, mais Allod n’a pas pu en lire le montant. Vous pouvez le saisir.
documents-is-part = Oui, c’est la même facture
documents-is-not-part = Non, c’est une autre facture
documents-see-other = Voir l’autre facture
documents-part-of = Ce document fait partie d’une facture.
documents-see-bill = Voir la facture
documents-separate = Il concerne une autre facture
documents-joined = Ils forment désormais une seule facture.
documents-separated = Ce document est une facture à part.
documents-join-next = C’est peut-être la même facture que { $other }. Si oui : allod bills join { $id } { $other }. Sinon : allod bills join { $id }
node-documents-not-joined = Seuls deux factures, relances ou avoirs distincts, dans la même devise, peuvent être réunis.
    .try = allod bills correct ID --category bill
documents-mark-settled = Marquer comme réglé
documents-not-its-payment = Pas pour cette facture
documents-its-text = Le texte du document
documents-no-text = Allod n’y a trouvé aucun texte. C’est peut-être un document numérisé.
documents-text-cut = La suite est dans l’original.
documents-paid-on = Payée le { $paid }.
documents-paid-marked = Vous l’avez marquée comme payée.
documents-paid-itself = Elle porte la mention « payée ». Reste à payer : { $payable }.
documents-maybe-paid = { $payees ->
        [0] Un paiement de { $payment }, le { $paid }, l’a peut-être réglée.
       *[other] Un paiement de { $payment } à { $payee }, le { $paid }, l’a peut-être réglée.
    }
documents-noted-paid = { $name } : la facture est marquée comme payée.
documents-noted-unpaid = { $name } : c’est noté, la facture n’a pas été payée ainsi.
documents-mark-paid = Marquer comme payée
documents-mark-unpaid = Marquer comme non payée
documents-is-payment = C’est bien son paiement
documents-is-not-payment = C’est un autre paiement
documents-see-payment = Voir le paiement

## Warnings.

documents-warning-unconfirmed = Votre messagerie n’a pas confirmé qui l’a envoyé.
documents-warning-never-paid = Allod ne connaît aucun paiement à { $sender }, et vous n’avez jamais confirmé cet expéditeur.
documents-warning-new-sender = Vous n’avez jamais confirmé que { $sender } appartient à l’entreprise que vous avez payée.
documents-short-new-sender = expéditeur non vérifié
documents-warning-shop = Elle vient d’une entreprise reliée qui se nomme { $name }. D’autres factures à ce nom sont venues d’un autre expéditeur.
documents-warning-shop-account = Vous n’avez jamais payé ni confirmé le compte bancaire de cette facture.
documents-warning-unknown-sender = Vous avez déjà payé { $name }, mais jamais confirmé que l’expéditeur { $sender } lui appartient.
documents-warning-account = Le compte bancaire n’est pas celui qu’Allod connaît pour { $name }.
documents-warning-no-account = Allod ne lit aucun compte bancaire sur cette facture, alors que l’entreprise { $name } en indiquait un sur une autre.
documents-warning-unknown-account = N’importe qui peut établir une facture au nom de { $name }, et vous n’avez jamais payé ni confirmé le compte bancaire de celle-ci.
documents-warning-new-account = Vous n’avez jamais payé ni confirmé le compte bancaire de cette facture. Un e-mail envoyé par { $sender } ne prouve pas que ce compte appartient à l’entreprise { $name }.
documents-warning-look-alike = Le nom ressemble à celui d’une entreprise que vous payez, ou dont les factures viennent d’une autre adresse. Rien ne montre que l’expéditeur { $sender } lui appartient.
documents-short-no-account = compte bancaire absent
documents-short-unknown-account = compte bancaire inconnu
documents-short-look-alike = ressemble à une autre entreprise
documents-warning-advice = Avant de payer, vérifiez auprès de l’entreprise par un moyen que vous connaissez déjà. N’utilisez aucun numéro de téléphone ni lien figurant sur cette facture.
documents-short-unconfirmed = expéditeur non confirmé
documents-short-never-paid = bénéficiaire inconnu
documents-short-unknown-sender = expéditeur inconnu
documents-short-account = autre compte bancaire
documents-short-maybe-part = peut-être un doublon
documents-confirm-open = J’ai vérifié cette facture
documents-confirm-sender = { $accounts ->
        [0] Vous confirmez que l’expéditeur { $sender } appartient à une entreprise que vous connaissez. Ses factures n’auront plus d’avertissement, sauf avec un nouveau compte bancaire.
       *[other] Vous confirmez que l’expéditeur { $sender } appartient à une entreprise que vous connaissez, et que son compte bancaire est { $account }. Ses factures n’auront plus d’avertissement, sauf avec un autre compte.
    }
documents-confirm-bill = { $accounts ->
        [0] Vous confirmez que cette facture a été envoyée par { $name }.
       *[other] Vous confirmez que cette facture a été envoyée par { $name }, et que son compte bancaire est { $account }.
    }
documents-confirm-do = Confirmer
documents-confirm-ask = L’avez-vous vérifié ?
documents-confirm-undo = Annuler ma confirmation
documents-confirmed = Vous avez confirmé cette facture, envoyée par { $sender }.
documents-unconfirmed = Votre confirmation pour { $sender } est annulée.

## Documents that wait.

documents-waiting-why = Ce qui arrive par e-mail pendant que vous prêtez tous vos documents n’est transmis à personne tant que vous ne l’ajoutez pas.
documents-waiting-who = { $count ->
        [one] { $peers } en recevra alors ce que vous lui prêtez.
       *[other] { $peers } en recevront alors ce que vous leur prêtez.
    }
documents-accept = Les ajouter à mes documents
documents-accept-not = Pas maintenant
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
documents-guess-sign = Un point d’interrogation marque ce qui est deviné. Pour corriger : allod bills correct ID --amount 12,50
documents-warning-next = Vérifiez une facture signalée avant de la payer : allod bills show { $id }
documents-waiting-next = Certains sont arrivés pendant que vous prêtiez tous vos documents, et ne sont transmis à personne avant votre accord : allod bills accept
documents-confirm-next = Une fois vérifiée : allod bills confirm { $id }
documents-bad-amount = Écrivez le montant ainsi : 34,95.
documents-saved = L’original est dans { $file }.
documents-no-file = { $path } n’a pas de fichier d’origine.
    .try = allod get { $path }

## The page.

documents-place = Factures
documents-title = { $count ->
        [0] Pas encore de facture
        [one] Une facture ou un document
       *[other] { $count } factures et documents
    }
documents-title-due = { $count ->
        [0] Allod ne connaît aucune facture à payer
        [one] Une facture à payer
       *[other] { $count } factures à payer
    }
documents-title-found = { $count ->
        [0] Aucun document avec « { $words } »
        [one] Un document avec « { $words } »
       *[other] { $count } documents avec « { $words } »
    }
documents-empty = Reliez votre boîte mail, et les factures que les entreprises vous envoient arriveront ici automatiquement.
documents-connect = Relier une boîte mail
documents-search = Chercher dans vos factures et documents
documents-search-example = Une entreprise, un numéro, un mot
documents-see = Voir vos factures et documents
documents-see-all = Toutes les factures et tous les documents
documents-of-company = Factures et documents
documents-all-of-company = Voir les { $count }
documents-download = Télécharger l’original
documents-record = Toutes ses informations, et qui les a
documents-look = Voir le document
documents-correct = Corriger les informations
documents-correct-guessed = Allod a deviné ces informations d’après le texte. Comparez-les à l’original, et changez ce qui est faux.
documents-correct-do = Ces informations sont exactes
documents-corrected = Les informations sont enregistrées.

## Today.

documents-news-new = { $sort ->
        [credit_note] { $name } : nouvel avoir
        [reminder] { $name } : relance
        [correction] { $name } : facture rectificative
       *[other] { $name } : nouvelle facture
    }
documents-news-due = { $name } : une facture est à payer
documents-news-check = { $sender } : une facture est à vérifier
documents-news-price = { $name } : le prix va peut-être augmenter
documents-news-unread = { $name } : un e-mail contient peut-être une facture
documents-news-back = { $name } vous doit de l’argent
documents-news-reminded = { $name } : une relance pour une facture qui semble payée
documents-news-sent-by = Envoyé par { $sender }.
documents-news-more-due = { $count ->
        [one] Une autre facture est à payer
       *[other] { $count } autres factures sont à payer
    }
documents-news-old = { $count ->
        [one] Une ancienne facture est peut-être impayée
       *[other] { $count } anciennes factures sont peut-être impayées
    }
documents-news-more-new = { $count ->
        [one] Une autre facture est arrivée
       *[other] { $count } autres factures sont arrivées
    }
documents-news-see = La liste montre chaque montant, et les avertissements.
documents-week = Factures à régler sous 7 jours
documents-week-pay = { $amount } pour { $count ->
        [one] une facture
       *[other] { $count } factures
    }.
documents-week-late = Ce total comprend { $count ->
        [one] une facture échue
       *[other] { $count } factures échues
    }.
documents-week-debited = { $amount } par prélèvement.
documents-week-check = { $count ->
        [one] Une facture reste à vérifier et n’est pas comptée.
       *[other] { $count } factures restent à vérifier et ne sont pas comptées.
    }
documents-week-none = Aucune à la connaissance d’Allod.
documents-news-waiting = { $count ->
        [one] Un document attend votre accord
       *[other] { $count } documents attendent votre accord
    }
documents-notice-new = Une nouvelle facture est arrivée.
documents-notice-due = Une facture est à payer.
documents-notice-line = Ouvrez Allod pour voir le montant et la date.
