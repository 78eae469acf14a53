## Errors.

node-mail-bad-setting = { $what ->
    [address] Ce n’est pas une adresse e-mail. Écrivez-la comme ana@post.example.
    [imap] Indiquez le serveur de lecture comme imaps://imap.post.example:993.
    [smtp] Indiquez le serveur d’envoi comme smtps://smtp.post.example:465.
    [user] Un identifiant compte de 1 à 254 caractères, sans accents.
    [password] Le mot de passe doit tenir sur une ligne, et ne pas être vide.
    [ca] Il faut un certificat PEM d’au plus 16 Kio, sans sa clé.
   *[every] L’intervalle entre deux relèves doit être compris entre une seconde et 30 jours.
 }
    .try = allod mail add --help
node-mail-no-mailbox = Allod ne lit pas la boîte { $mailbox }.
    .try = allod mail list
node-mail-no-mailboxes = Aucune boîte mail n’est reliée.
    .try = allod mail add ADRESSE
node-mail-several = Plusieurs boîtes mail sont reliées. Choisissez celle d’où part l’envoi.
    .try = la même commande avec --from { $first }
node-mail-too-many = Allod lit déjà { $most } boîtes mail, et ne peut pas en prendre plus.
    .try = allod mail remove ADRESSE
node-mail-servers-unknown = Allod n’a pas trouvé les serveurs de la boîte { $mailbox }. L’adresse est-elle la bonne ? Si oui, l’aide de votre fournisseur les indique, sous IMAP et SMTP.
    .try = allod mail add { $mailbox } --imap imaps://SERVEUR --smtp smtps://SERVEUR
node-mail-no-smtp = Allod ne connaît pas de serveur d’envoi pour { $mailbox }.
    .try = allod mail add { $mailbox } --smtp smtps://SERVEUR
node-mail-login-refused = { $host } a refusé l’identifiant ou le mot de passe de la boîte { $mailbox }. Beaucoup de fournisseurs demandent un mot de passe à part pour les logiciels, à créer dans les réglages de votre compte.
    .try = cherchez une faute de frappe, puis de nouveau allod mail add { $mailbox }
node-mail-needs-oauth = La boîte { $mailbox } exige la connexion de son fournisseur (OAuth), qu’Allod ne gère pas. Dans le dossier du logiciel Thunderbird, Allod verra qui vous écrit, mais aucune facture.
    .try = allod collect add DOSSIER, avec le dossier ImapMail du dossier de profil de Thunderbird
node-mail-untrusted = Le certificat du serveur { $host } n’est pas valable : quelqu’un d’autre répond peut-être à sa place. Allod ne lui a pas envoyé le mot de passe de la boîte { $mailbox }.
    .try = vérifiez la date de cet ordinateur, et utilisez le nom de serveur du certificat (127.0.0.1 pour Proton Bridge) ; pour votre propre serveur ou une passerelle, indiquez son certificat ou son autorité avec --ca FICHIER
node-mail-no-tls = { $host } ne propose pas de connexion chiffrée. Allod ne lui a donc pas envoyé le mot de passe de la boîte { $mailbox }.
    .try = imaps://SERVEUR:993 et smtps://SERVEUR:465, ou les ports qu’indique votre fournisseur
node-mail-unreachable = { $host } est injoignable pour le moment.
    .try = vérifiez le nom du serveur et votre connexion, ou réessayez plus tard
node-mail-misbehaved = { $host } ne répond pas comme un serveur d’e-mails. Allod a coupé la connexion.
    .try = vérifiez le nom et le port du serveur
node-mail-rejected = { $host } a refusé, en disant : « { $said } ».
    .try = vérifiez qu’IMAP et SMTP sont activés dans les réglages de votre messagerie ; si la réponse dit qu’elle est occupée, réessayez plus tard
node-mail-outcome-unknown = La connexion à { $host } a été coupée après la remise de la lettre. Elle est peut-être partie.
    .try = regardez dans votre boîte mail avant de la renvoyer
mailbox-no-password = Il n’y a pas de terminal pour demander le mot de passe de la boîte { $mailbox }.
    .try = la même commande avec --password-file FICHIER

## Output.

mailbox-goes-to = Allod va s’identifier comme { $user } sur { $imap }, pour lire vos e-mails.
mailbox-sends-through = Il s’identifiera aussi sur { $smtp }, pour envoyer les lettres que vous approuvez.
mailbox-only-read = Sans --smtp, il ne peut pas envoyer de lettres depuis cette boîte.
mailbox-promise = Allod ne déplace ni ne marque aucun e-mail. Des particuliers, il ne garde que les réponses probables à vos lettres et les factures que vous acceptez. Votre mot de passe est chiffré, jamais exporté ni prêté.{ SYSTEM() ->
    [windows] {" "}Allod lit les PDF que n’importe qui vous envoie. Sous Windows, un PDF qui réussirait à attaquer Allod pourrait lire vos autres fichiers et les envoyer ailleurs.
   *[other] {""}
 }
mailbox-app-password = Ce fournisseur n’accepte pas votre mot de passe habituel. Créez un mot de passe d’application dans les réglages de sécurité de votre compte, et utilisez-le ici.
mailbox-confirm = Y envoyer votre mot de passe ?
mailbox-ask-password = Mot de passe de la boîte { $mailbox } :
mailbox-file-open = D’autres utilisateurs de cet ordinateur peuvent lire { $path }. Allod n’en a besoin que cette fois : vous pouvez le retirer ensuite.
mailbox-added = Allod lit maintenant { $mailbox } tant qu’il est ouvert. La première lecture peut prendre quelques minutes.
mailbox-added-again = Allod lit de nouveau { $mailbox }, et reprend où il s’était arrêté.
mailbox-removed = Allod ne lit plus { $mailbox }, et a oublié son mot de passe. Ce qui a déjà été importé est conservé.
mailbox-none = Allod ne lit aucune boîte mail. Pour en relier une : allod mail add ADRESSE
mailbox-column-address = Boîte mail
mailbox-column-state = État
mailbox-column-last = Dernière lecture
mailbox-column-mails = E-mails
mailbox-ok = à jour
mailbox-reading = lecture en cours
mailbox-refused = mot de passe refusé
mailbox-untrusted = certificat non valable
mailbox-unreachable = injoignable
mailbox-refused-why = Le fournisseur a refusé le mot de passe de la boîte { $mailbox }. Allod n’essaie plus tant que vous ne le redonnez pas.
    .try = allod mail add { $mailbox }
mailbox-needs-password = mot de passe à ressaisir
node-mail-no-password = Les sauvegardes ne contiennent aucun mot de passe. Allod n’utilise pas la boîte { $mailbox } tant que vous ne redonnez pas le sien.
    .try = allod mail add { $mailbox }
mailbox-untrusted-why = Le serveur de la boîte { $mailbox } n’a pas pu prouver son identité. Allod ne lui a donc pas envoyé votre mot de passe. Cela arrive souvent sur le Wi-Fi d’un hôtel ou d’un train.
    .try = allod mail sync, sur un autre réseau
mailbox-unreachable-why = Le serveur de la boîte { $mailbox } ne répond pas correctement. Allod réessaie automatiquement.
    .try = allod mail sync

## The page.

page-mailbox-title = Votre boîte mail
page-mailbox-lead = Allod y relève les factures et les réponses des entreprises.
page-mailbox-see = Gérer
page-mailbox-add = Relier une boîte mail
page-mailbox-address = Votre adresse e-mail
page-mailbox-looks-up = Pour trouver ses serveurs, Allod peut interroger votre fournisseur et la liste de Thunderbird. Ils ne voient que ce qui suit le @.
page-mailbox-connect-title = Relier { $mailbox }
page-mailbox-goes-to = Votre mot de passe ira à { $hosts }, et nulle part ailleurs.
page-mailbox-is-right = L’adresse est-elle la bonne ? Aucun serveur n’a été trouvé. L’aide de votre fournisseur les indique.
page-mailbox-mistyped = Cherchez d’abord une faute de frappe.
page-mailbox-thunderbird-folder = Ajoutez votre compte à Thunderbird. Il range vos e-mails dans ImapMail, sous son dossier de profil. Pour le trouver, choisissez Aide, puis Informations de dépannage, dans son menu.
page-mailbox-password = Mot de passe de la boîte mail
page-mailbox-app-password = Mot de passe d’application
page-mailbox-settings = Autres réglages
page-mailbox-imap = Serveur de lecture (IMAP) <span class="hint">Par exemple imap.post.example</span>
page-mailbox-smtp = Serveur d’envoi (SMTP) <span class="hint">Sans lui, Allod ne peut pas envoyer vos lettres</span>
page-mailbox-user = Identifiant
page-mailbox-ca = Autorité de certification, en PEM <span class="hint">Seulement pour votre propre serveur. Elle ne vaut que pour cette boîte.</span>
page-mailbox-again = Relier de nouveau
page-mailbox-check = Relever maintenant
page-mailbox-checking = Allod relève encore { $mailbox }. Vous pouvez continuer en attendant.
page-mailbox-reading = Lecture en cours
page-mailbox-failing = En panne
page-mailbox-read = { $count ->
    [one] { $count } e-mail lu
   *[other] { $count } e-mails lus
 } · { $when }
page-mailbox-last = Aucun e-mail lu depuis le { $day }
page-mailbox-notice = Allod ne peut pas lire votre boîte mail.
page-mailbox-notice-line = Aucune facture ni aucune réponse n’en est importée pour le moment.

## Help.

help-mail = Lit votre boîte mail : entreprises, factures et réponses
help-mail-add = Relie une boîte mail, ou change son mot de passe ou ses réglages
help-mail-add-address = Votre adresse e-mail
help-mail-add-imap = Le serveur de lecture : imaps://SERVEUR:PORT, ou imap:// pour STARTTLS. Sinon, Allod le cherche
help-mail-add-smtp = Le serveur d’envoi : smtps://SERVEUR:PORT, ou smtp:// pour STARTTLS
help-mail-add-user = L’identifiant, si ce n’est pas l’adresse
help-mail-add-password-file = Lit le mot de passe de la boîte dans ce fichier
help-mail-add-ca = Ne se fie qu’à l’autorité de certification de ce fichier PEM, pour cette seule boîte
help-mail-add-every = L’intervalle entre deux relèves ; 15m par défaut
help-mail-add-yes = Envoie le mot de passe aux serveurs sans demander d’abord
help-mail-list = Liste les boîtes mail, avec leur état
help-mail-remove = Cesse de lire une boîte mail et oublie son mot de passe ; ce qui a déjà été importé est conservé
help-mail-remove-address = Une adresse que montre allod mail list
