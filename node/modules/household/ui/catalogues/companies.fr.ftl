## Output.

companies-none = Allod ne connaît encore aucune de vos entreprises. Importez un relevé bancaire ou vos e-mails : allod import FICHIER
companies-no-list = La liste publique des entreprises n’est pas encore sur cet ordinateur.
    .try = allod company update
companies-no-mail = Allod n’a trouvé aucun e-mail lisible dans { $name }.
    .try = allod import --how mail

## Output.

companies-nobody-has = Allod ne connaît aucune entreprise qui ait cette information.
companies-added = { $name } est sur votre liste.
companies-noted = Votre note sur { $name } est enregistrée.
companies-changed = Votre modification de { $name } est enregistrée.
companies-removed = { $name } n’est plus sur votre liste. L’entreprise n’en sait rien et garde ce qu’elle a.
companies-updated = La liste publique sur cet ordinateur compte { $count } { $count ->
    [one] entreprise
   *[other] entreprises
 }, à la date du { $day }.
companies-not-listed = Cette entreprise n’est pas dans la liste publique. Pour l’ajouter à la main : allod company add { SHELL($name) } --email EMAIL
companies-discovered = Vos e-mails et vos paiements montrent { $count } { $count ->
    [one] entreprise
   *[other] entreprises
 }. { $new ->
    [0] Aucune n’est nouvelle.
    [one] Une est nouvelle.
   *[other] { $new } sont nouvelles.
 }
companies-namesake = Une autre entrée porte ce nom : pour celle-ci, tapez { $who }. Si c’est la même entreprise : allod company merge { SHELL($who) } { $other }
companies-merge-undo = Rien n’est prêté ni envoyé maintenant. Pour annuler plus tard : allod company reset { SHELL($who) }
companies-merge-ask = Est-ce la même entreprise ?
companies-merged = Elles ne font plus qu’une entreprise : { $name }.
companies-apart = Vos corrections à son sujet sont annulées.
companies-merged-from = Réunit
companies-connected-as = Relation
companies-may-have = Elle a peut-être
companies-known-by = Source
companies-first = Première trace
companies-last = Dernière trace
companies-writes-from = Écrit depuis
companies-legal-name = Raison sociale
companies-web = Site web
companies-contract-email = E-mail pour les contrats
companies-contract-address = Adresse pour les contrats
companies-number = Votre numéro de client
companies-requests = Vos demandes
companies-by-typed = votre note
companies-by-peer = Allod
companies-thing-email = E-mail
companies-thing-address = Adresse
companies-thing-birthday = Date de naissance
companies-thing-bank_account = Compte bancaire
companies-your-name = votre nom
companies-your-email = votre e-mail
companies-your-phone = votre numéro de téléphone
companies-your-birthday = votre date de naissance
companies-your-bank_account = votre compte bancaire
help-company-list = Lister les entreprises qui ont des informations sur vous, et comment Allod le sait
help-company-list-has = Seulement celles qui ont ou ont peut-être ceci : adresse, e-mail, téléphone, ou une information comme contact/me/city
help-company-show = Montrer ce qu’a une entreprise, et où envoyer vos lettres
help-company-show-who = Le nom de l’entreprise ou son domaine
help-company-add = Ajouter une entreprise, ou changer l’adresse où lui écrire
help-company-add-name = Le nom de l’entreprise
help-company-add-email = Son adresse e-mail pour les questions sur vos données
help-company-add-address = Son adresse postale
help-company-add-web = Son site web, ou son formulaire de demande
help-company-add-contract-email = Son adresse e-mail pour résilier un contrat ou annoncer un déménagement
help-company-add-contract-address = Son adresse postale pour cela
help-company-add-number = Votre numéro de client ou de contrat
help-company-note = Noter ce qu’a une entreprise
help-company-note-who = Le nom de l’entreprise ou son domaine
help-company-note-what = adresse, e-mail, téléphone, une information comme contact/me/city, ou vos propres mots entre guillemets
help-company-note-not = Retirer votre note ou la supposition d’Allod, car elle ne les a pas
help-company-remove = Retirer une entreprise de votre liste jusqu’à ce que vous l’y remettiez
help-company-remove-who = Le nom de l’entreprise ou son domaine
help-company-merge = Réunir deux entrées qui sont la même entreprise, après avoir dit ce que cela change
help-company-merge-who = Un nom, un domaine ou un identifiant
help-company-merge-into = L’entrée dont le nom et l’adresse restent
help-company-merge-yes = Les réunir sans demander
help-company-reset = Annuler toutes vos corrections sur une entreprise ou un bénéficiaire
help-company-reset-who = Le nom de l’entreprise ou son domaine
help-company-find = Chercher dans la liste publique des entreprises, sur cet ordinateur
help-company-find-text = Une partie de son nom ou de son domaine
help-company-update = Télécharger la liste publique des entreprises depuis datenanfragen.de
help-company-update-from = Une copie de cette liste ou de celle de la CNIL ; le mot cnil télécharge celle de la CNIL
help-company-discover = Trouver des entreprises dans vos e-mails et vos paiements
help-company-discover-file = Un fichier mbox, une archive ZIP qui en contient un, ou le dossier d’un logiciel de messagerie

## The page.

page-register-title = Sans Allod
page-directory-general = Adresses de contact, tenues par une association
page-directory-whole = Téléchargées en entier : votre recherche reste privée
page-directory-title = Liste publique des entreprises
page-register-remove-title = Retirer { $name } de votre liste ?
page-register-where-title = Contact de { $name }
page-register-unknown = Allod ne sait pas ce qu’elle a.
page-register-due = Doit répondre d’ici le { $day }
page-register-late = Réponse en retard
page-register-besides = Elle a aussi
page-register-mails = { $count ->
    [one] 1 e-mail de { $sender }
   *[other] { $count } e-mails de { $sender }
 }
page-register-unproven = expéditeur non vérifié
page-register-you-noted = Noté par vous
page-register-yes = Oui, elle l’a
page-register-no = Elle ne l’a pas
page-register-write = Écrire une lettre
page-register-where = Contact
page-register-where-how = Un seul suffit. Cherchez « confidentialité » sur son site.
page-register-confirm = Vérifier l’adresse
page-register-remove-how = Vos notes à son sujet sont aussi retirées. Elle n’en sait rien et garde vos données.
page-register-hide-how = Ses paiements comptent toujours. Elle n’en sait rien et garde vos données.
page-register-remove = Retirer de la liste
page-register-add-name = Nom de l’entreprise
page-register-add-has = Quelles informations a-t-elle ?
page-register-add-has-how = Une information par ligne
page-register-add-web = Un formulaire sur son site
page-register-add-do = Ajouter une entreprise
page-having-title = Qui a { $thing }
page-having-sure = C’est certain
page-having-maybe = C’est possible
page-find-title = Trouver vos entreprises
page-find-mail = Vos e-mails, dans un fichier
page-find-only = Allod importe aussi les factures qui s’y trouvent. Rien ne quitte cet ordinateur.
page-find-how = Comment obtenir ce fichier
page-find-payments = { $count ->
    [one] { $count } déjà importé
   *[other] { $count } déjà importés
 }
page-find-do = Les trouver
page-find-by-name = En chercher une par son nom
page-find-no-mail = Allod n’a trouvé aucun e-mail dans ce fichier. Rien n’a changé.
page-found-companies = { $count ->
    [0] Aucune entreprise trouvée
    [one] Une entreprise trouvée
   *[other] { $count } entreprises trouvées
 }
page-found-paid = Dans vos paiements
page-found-writing = Seulement dans vos e-mails
page-found-untick = Décochez ce qui n’est pas une entreprise.
page-found-keep = Garder les cochées
page-found-keep-none = N’en garder aucune
page-directory-search = Chercher dans la liste publique
page-directory-known = Sur votre liste
page-directory-newest = Mettre à jour
page-directory-country = (pour proposer les bonnes adresses)
page-directory-cnil = Organismes français. Environ 30 Mo, depuis data.gouv.fr
page-directory-lost = Absente de la sauvegarde : à télécharger de nouveau
page-directory-by-hand = Ajouter à la main
page-register-peer = { $name } (reliée par Allod)
page-register-writes-most = Vous envoient de la publicité
page-register-ads = { $count } e-mails ressemblent à de la publicité
page-register-unused = Peut-être plus utilisées
page-register-unpaid-since = Aucun paiement depuis { $month }
page-register-silent-since = Aucun e-mail depuis { $month }
page-register-shops = { $count ->
    [one] Un commerce
   *[other] { $count } commerces
 } où vous n’avez payé que par carte
page-register-shop-lead = Rien de connu. Vous n’y avez payé que par carte.
page-register-debit = Elle fait des prélèvements
page-register-printed = Imprimée sur ses factures
page-register-salary = Elle verse votre salaire
page-register-former = Modifié depuis
page-register-country = Le pays où vous vivez
page-register-country-why = La liste publique n’a d’adresse que pour certains pays, et Allod ne connaît pas le vôtre.
page-register-country-link = Indiquer votre pays
page-guess-check = Vérifiez sur une facture ou sur son site avant de choisir.
page-guess-claims = <b>Plusieurs expéditeurs utilisent le nom { $name } :</b> { $senders }.
page-guess-listed = D’après la liste publique : { $name }
page-guess-mail = D’après vos e-mails
page-which-title = De quelle entreprise « { $name } » s’agit-il ?
page-which-lead = N’importe qui peut prendre le nom d’une entreprise.
page-same-namesake = Une autre entrée s’appelle aussi { $name }. N’importe qui peut prendre le nom d’une entreprise.
page-same-link = La même que…
page-same-part = Annuler la fusion
page-same-apart = Les entrées sont de nouveau séparées.
page-same-title = Avec quelle entreprise réunir { $name } ?
page-same-connected = Reliée le { $day }
page-same-was-connected = Reliée le { $day }, ne l’est plus
page-same-typed = Ajoutée par vous
page-same-do = Réunir
page-same-not = Laisser séparées

## Newsletters.

help-company-unsubscribe = Vous désabonner des lettres d’information d’une entreprise, si ses e-mails le permettent
help-company-unsubscribe-who = Le nom de l’entreprise ou son domaine
help-company-unsubscribe-yes = Vous désabonner sans demander
unsubscribe-title = Lettres d’information
unsubscribe-list = Pour arrêter les lettres d’information envoyées par { $sender }, Allod adresse une demande au site { $host }.
unsubscribe-learns = Le site apprend quel abonnement prend fin, et voit l’adresse IP de cet ordinateur.
unsubscribe-ask = Ne plus recevoir les lettres d’information envoyées par { $name } ?
unsubscribe-do = Me désabonner
unsubscribe-done = { $name } a reçu votre demande de désabonnement. Cela peut prendre deux jours. Si Allod trouve ensuite d’autres publicités dans vos e-mails, vous le verrez dans Aujourd’hui.
unsubscribe-changed = Rien n’a été envoyé : un e-mail plus récent envoyé par { $name } indique un autre site. Veuillez vérifier à nouveau.
unsubscribe-not-offered = Les e-mails envoyés par { $name } n’ont pas de bouton de désabonnement auquel Allod puisse se fier. Vous pouvez vous opposer à sa publicité par lettre.
unsubscribe-next-object = Pour écrire cette lettre : allod letter write "{ $who }" object
unsubscribe-since = Votre désabonnement chez { $sender } date du { $day }.
unsubscribe-goes-on = Vous écrit encore malgré votre désinscription
unsubscribe-goes-on-why = Votre désabonnement chez { $sender } date du { $day }. Un e-mail qui ressemble à de la publicité est arrivé le { $last }.
unsubscribe-object = Refuser la pub
unsubscribe-notice = Une entreprise vous écrit encore après votre désabonnement.
