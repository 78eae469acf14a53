## Output.

reading-no-mail-account = Allod ne lit aucune boîte mail. Pour en relier une : allod mail add ADRESSE
reading-nothing = { $mail_account } : rien de nouveau depuis votre dernière consultation.
reading-new = { $mail_account } : { $mails ->
    [0] aucun nouvel e-mail
    [one] un nouvel e-mail
   *[other] { $mails } nouveaux e-mails
 } depuis votre dernière consultation.
reading-companies = { $companies ->
    [one] Une nouvelle entreprise dans votre liste : allod company list
   *[other] { $companies } nouvelles entreprises dans votre liste : allod company list
 }
reading-documents = { $documents ->
    [one] Un document est arrivé : allod bill list
   *[other] { $documents } documents sont arrivés : allod bill list
 }
reading-replies = { $replies ->
    [one] Une réponse à vos lettres est arrivée : allod letter list
   *[other] { $replies } réponses à vos lettres sont arrivées : allod letter list
 }
reading-unreadable = Allod n’a pas pu lire un e-mail qui contient peut-être une facture, ou l’une de ses pièces jointes ({ $where }).
reading-too-large = Un fichier de plus de 32 Mio n’a pas été importé et reste dans votre boîte mail ({ $where }).
reading-too-many = Un e-mail a plus de dix pièces jointes : Allod n’a importé que les dix premières ({ $where }).
reading-no-room = Un fichier reste dans votre boîte mail ({ $where }) : son expéditeur, ou l’ensemble des expéditeurs non confirmés, en a trop envoyé. Retirez des documents ou confirmez leurs expéditeurs.
reading-request-full = Une réponse n’a pas été importée, car sa demande en a déjà trop. Elle reste dans votre boîte mail ({ $where }).
reading-refused = Votre fournisseur n’a pas remis ceci : { $where }.
reading-later = Votre fournisseur n’a pas remis tous les e-mails du dossier { $where }. Allod réessaiera.

## Mail from private addresses.

reading-questions = Votre courrier privé contient peut-être des factures : allod mail questions
private-mail-title = S’agit-il de factures ?
private-mail-lead = Ces e-mails d’adresses privées ressemblent à des factures. Allod ne les ouvre que si vous choisissez Garder. Ne gardez que ceux d’une personne que vous connaissez.
private-mail-none = Aucun e-mail n’attend votre réponse.
private-mail-more = D’autres e-mails attendent. Allod vous les soumettra quand vous aurez répondu pour ceux-ci.
private-mail-unconfirmed = Votre messagerie n’a pas pu confirmer cette adresse.
private-mail-unconfirmed-address = { $address } (non confirmée)
private-mail-keep = Garder
private-mail-ignore = Ignorer
private-mail-ignore-all = Tout ignorer
private-mail-answer = Répondre
private-mail-kept = Allod ajoute à vos factures ce que { $address } a envoyé, dès qu’il a lu votre boîte mail.
private-mail-next = Allod importera ces factures à la prochaine relève. Pour relever maintenant : allod mail sync
private-mail-ignored = C’est noté. Rien ne change dans votre boîte mail.
private-mail-undone = Allod vous reposera la question pour { $address }.
private-mail-news = { $count ->
    [one] Un e-mail est peut-être une facture
   *[other] { $count } e-mails sont peut-être des factures
 }
private-mail-unopened = Allod n’ouvre aucun de ces e-mails avant votre réponse.
    .try = allod mail keep ID, ou allod mail ignore ID
private-mail-column-id = ID
private-mail-column-sender = De
private-mail-column-received = Reçu le
private-mail-column-subject = Objet

## Help.

help-mail-sync = Lire vos boîtes mail maintenant, et dire ce qui est arrivé depuis votre dernière consultation
help-mail-sync-address = Une boîte que montre allod mail list ; sinon, toutes
help-mail-questions = Lister les e-mails d’adresses privées qui ressemblent à des factures
help-mail-keep = Importer les factures d’une adresse privée, dès maintenant et par la suite
help-mail-keep-ids = Des identifiants affichés par allod mail questions
help-mail-ignore = Ne pas ouvrir les e-mails d’une adresse privée
help-mail-ignore-ids = Des identifiants affichés par allod mail questions
help-mail-undo = Oublier votre réponse pour une adresse privée, afin qu’Allod repose la question
help-mail-undo-address = L’adresse e-mail de l’expéditeur
