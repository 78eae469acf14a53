## Output.

reading-no-mailbox = Allod ne lit aucune boîte mail. Pour en relier une : allod mail add ADRESSE
reading-nothing = { $mailbox } : rien de nouveau depuis votre dernière consultation.
reading-new = { $mailbox } : { $mails ->
    [0] aucun nouvel e-mail
    [one] un nouvel e-mail
   *[other] { $mails } nouveaux e-mails
 } depuis votre dernière consultation.
reading-companies = { $companies ->
    [one] Une nouvelle entreprise dans votre liste : allod companies
   *[other] { $companies } nouvelles entreprises dans votre liste : allod companies
 }
reading-documents = { $documents ->
    [one] Un document est arrivé : allod bills
   *[other] { $documents } documents sont arrivés : allod bills
 }
reading-replies = { $replies ->
    [one] Une réponse à vos lettres est arrivée : allod rights
   *[other] { $replies } réponses à vos lettres sont arrivées : allod rights
 }
reading-unreadable = Allod n’a pas pu lire un e-mail qui contient peut-être une facture, ou l’une de ses pièces jointes ({ $where }).
reading-too-large = Un fichier de plus de 32 Mio n’a pas été importé et reste dans votre boîte mail ({ $where }).
reading-too-many = Un e-mail a plus de dix pièces jointes : Allod n’a importé que les dix premières ({ $where }).
reading-no-room = Un fichier n’a pas été importé et reste dans votre boîte mail : son expéditeur, ou tous ceux que vous n’avez jamais payés ni confirmés, en ont trop envoyé ({ $where }). Pour faire de la place, retirez des documents ou confirmez leurs expéditeurs.
reading-request-full = Une réponse n’a pas été importée, car sa demande en a déjà trop. Elle reste dans votre boîte mail ({ $where }).
reading-refused = Votre fournisseur n’a pas remis ceci : { $where }.
reading-later = Votre fournisseur n’a pas remis tous les e-mails du dossier { $where }. Allod réessaiera.

## Help.

help-mail-sync = Lit vos boîtes mail maintenant, et dit ce qui est arrivé depuis votre dernière consultation
help-mail-sync-address = Une boîte que montre allod mail ; sinon, toutes
