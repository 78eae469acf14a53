## Errors.

node-no-company = Aucune entreprise de votre liste ne s’appelle « { $name } ».
    .try = allod companies, ou allod companies add { $name }
node-bad-company-detail = { $what ->
    [name] Il faut un nom à cette entreprise, de 200 lettres au plus.
    [thing] Dites ce qu’elle a en quelques mots, 200 lettres au plus.
    [email] Ce n’est pas une adresse e-mail comme dpo@example.com.
    [web] Ce n’est pas une adresse web comme https://example.com/contact.
   *[other] Cette adresse est trop longue.
 }
    .try = allod companies --help
node-company-connected = { $name } reste sur votre liste tant que votre relation dure.
    .try = allod forget { $name }
node-list-not-fetched = La liste n’est pas arrivée de { $from } : { $fault ->
    [status] le site ne la fournit pas.
    [redirected] le site renvoie vers un autre.
    [too-large] elle est trop grande.
   *[other] le site est injoignable.
 }
    .try = téléchargez-la dans votre navigateur, puis allod companies update --from FICHIER
node-not-a-list = Allod ne reconnaît dans { $from } ni la liste de datenanfragen.de ni celle de la CNIL.
    .try = allod companies update
companies-no-list = La liste publique des entreprises n’est pas encore sur cet ordinateur.
    .try = allod companies update
companies-no-mail = Allod n’a trouvé aucun e-mail lisible dans { $name }.
    .try = allod import --how mail

## Output.

companies-none = Allod ne connaît encore aucune de vos entreprises. Ajoutez un relevé bancaire ou vos e-mails : allod import FICHIER
companies-nobody-has = Allod ne connaît aucune entreprise qui ait cette information.
companies-added = { $name } est sur votre liste.
companies-noted = Votre note sur { $name } est enregistrée.
companies-removed = { $name } n’est plus sur votre liste. L’entreprise n’en sait rien et garde ce qu’elle a.
companies-updated = La liste publique sur cet ordinateur compte { $count } { $count ->
    [one] entreprise
   *[other] entreprises
 }, à la date du { $day }.
companies-not-listed = Cette entreprise n’est pas dans la liste publique. Pour l’ajouter à la main : allod companies add { SHELL($name) } --email EMAIL
companies-mail-read = Allod a parcouru { $count } { $count ->
    [one] e-mail
   *[other] e-mails
 } et n’en garde ni l’objet ni le texte.
companies-discovered = Vos e-mails et vos paiements montrent { $count } { $count ->
    [one] entreprise
   *[other] entreprises
 }. { $new ->
    [0] Aucune n’est nouvelle.
    [one] Une est nouvelle.
   *[other] { $new } sont nouvelles.
 }
companies-next-list = Pour voir qui a quoi : allod companies
companies-next-add = Pour en mettre une sur votre liste : allod companies add { SHELL($name) }
companies-next-ask = Pour lui demander ce qu’elle a sur vous : allod rights request { SHELL($name) } access
companies-next-check = Allod a deviné où envoyer vos lettres. Pour confirmer ou corriger : allod companies add { SHELL($name) } --email EMAIL
companies-next-address = Pour dire où envoyer vos lettres : allod companies add { SHELL($name) } --email EMAIL
companies-company = Entreprise
companies-has = Elle a
companies-may-have = Elle a peut-être
companies-known-by = Connue par
companies-first = Première trace
companies-last = Dernière trace
companies-writes-from = Écrit depuis
companies-legal-name = Raison sociale
companies-web = Site web
companies-requests = Vos demandes
companies-by-mail = { $count } { $count ->
    [one] e-mail
   *[other] e-mails
 }
companies-by-bank = { $count } { $count ->
    [one] paiement
   *[other] paiements
 }
companies-by-typed = votre note
companies-by-peer = Allod
companies-thing-name = Nom
companies-thing-email = E-mail
companies-thing-phone = Téléphone
companies-thing-address = Adresse
companies-thing-birthday = Date de naissance
companies-thing-bank_account = Compte bancaire
companies-your-name = votre nom
companies-your-email = votre e-mail
companies-your-phone = votre numéro de téléphone
companies-your-address = votre adresse
companies-your-birthday = votre date de naissance
companies-your-bank_account = votre compte bancaire
import-from-mail = Récupérer vos e-mails, pour voir quelles entreprises vous connaissent
import-how-mail =
    Avec Gmail, ouvrez takeout.google.com. Ne cochez que Messagerie, et téléchargez l’archive quand elle est prête.
    Avec un autre fournisseur, passez par un logiciel de messagerie. Dans Thunderbird, prenez le fichier INBOX du dossier ImapMail de votre profil. Dans Apple Mail, choisissez Exporter la boîte aux lettres.
    Ajoutez le fichier tel quel. Sa taille n’a pas d’importance.

## Help.

help-companies = Liste les entreprises qui ont des informations sur vous, et comment Allod le sait
help-companies-has = Seulement celles qui ont ou ont peut-être ceci : adresse, e-mail, téléphone, ou une information comme contact/me/city
help-companies-show = Montre ce qu’a une entreprise, et où envoyer vos lettres
help-companies-show-who = Le nom de l’entreprise ou son domaine
help-companies-add = Ajoute une entreprise, ou change l’adresse où lui écrire
help-companies-add-name = Le nom de l’entreprise
help-companies-add-email = Son adresse e-mail pour les questions sur vos données
help-companies-add-address = Son adresse postale
help-companies-add-web = Son site web, ou son formulaire de demande
help-companies-note = Note ce qu’a une entreprise
help-companies-note-who = Le nom de l’entreprise ou son domaine
help-companies-note-what = adresse, e-mail, téléphone, une information comme contact/me/city, ou vos propres mots entre guillemets
help-companies-note-not = Elle ne les a pas : retire votre note ou la supposition d’Allod
help-companies-remove = Retire une entreprise de votre liste jusqu’à ce que vous l’y remettiez
help-companies-remove-who = Le nom de l’entreprise ou son domaine
help-companies-find = Cherche dans la liste publique des entreprises, sur cet ordinateur
help-companies-find-text = Une partie de son nom ou de son domaine
help-companies-update = Télécharge la liste publique des entreprises depuis datenanfragen.de
help-companies-update-from = Une copie de cette liste, ou le fichier de la CNIL des organismes ayant un délégué à la protection des données
help-companies-discover = Trouve des entreprises dans vos e-mails et vos paiements
help-companies-discover-file = Un fichier mbox, une archive ZIP qui en contient un, ou le dossier d’un logiciel de messagerie
