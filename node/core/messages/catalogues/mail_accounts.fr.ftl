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
node-mail-no-mail-account = Allod ne lit pas la boîte { $mail_account }.
    .try = allod mail list
node-mail-no-mail-accounts = Aucune boîte mail n’est reliée.
    .try = allod mail add ADRESSE
node-mail-several = Plusieurs boîtes mail sont reliées. Choisissez celle d’où part l’envoi.
    .try = la même commande avec --from { $first }
node-mail-too-many = Allod lit déjà { $most } boîtes mail, et ne peut pas en prendre plus.
    .try = allod mail remove ADRESSE
node-mail-servers-unknown = Allod n’a pas trouvé les serveurs de la boîte { $mail_account }. L’adresse est-elle la bonne ? Si oui, l’aide de votre fournisseur les indique, sous IMAP et SMTP.
    .try = allod mail add { $mail_account } --imap imaps://SERVEUR --smtp smtps://SERVEUR
node-mail-no-smtp = Allod ne connaît pas de serveur d’envoi pour { $mail_account }.
    .try = allod mail add { $mail_account } --smtp smtps://SERVEUR
node-mail-login-refused = { $host } a refusé l’identifiant ou le mot de passe de la boîte { $mail_account }, en disant : « { $said } ». Beaucoup de fournisseurs demandent un mot de passe à part pour les logiciels, à créer dans les réglages de votre compte.
    .try = cherchez une faute de frappe, puis de nouveau allod mail add { $mail_account }
node-mail-login-failed = { $host } a refusé la connexion à la boîte { $mail_account }, en disant : « { $said } ».
    .try = si le serveur se dit occupé, réessayez plus tard ; sinon, vérifiez l’identifiant et le mot de passe
node-mail-busy = { $host } n’accepte pas de connexion pour le moment, et répond : « { $said } ».
    .try = patientez un peu, puis réessayez
node-mail-needs-oauth = La boîte { $mail_account } exige la connexion de son fournisseur (OAuth), qu’Allod ne gère pas. Allod peut en revanche lire vos factures dans le dossier du logiciel Thunderbird.
    .try = allod import folder add DOSSIER, avec le dossier ImapMail du dossier de profil de Thunderbird
node-mail-untrusted = Le certificat du serveur { $host } n’est pas valable : quelqu’un d’autre répond peut-être à sa place. Allod ne lui a pas envoyé le mot de passe de la boîte { $mail_account }.
    .try = vérifiez la date de cet ordinateur, et utilisez le nom de serveur du certificat (127.0.0.1 pour Proton Bridge) ; pour votre propre serveur ou une passerelle, indiquez son certificat ou son autorité avec --ca FICHIER
node-mail-no-tls = { $host } ne propose pas de connexion chiffrée. Allod ne lui a donc pas envoyé le mot de passe de la boîte { $mail_account }.
    .try = imaps://SERVEUR:993 et smtps://SERVEUR:465, ou les ports qu’indique votre fournisseur
node-mail-unreachable = { $host } est injoignable pour le moment.
    .try = vérifiez le nom du serveur et votre connexion, ou réessayez plus tard
node-mail-misbehaved = { $host } ne répond pas comme un serveur d’e-mails. Allod a coupé la connexion.
    .try = vérifiez le nom et le port du serveur
node-mail-rejected = { $host } a refusé, en disant : « { $said } ».
    .try = vérifiez qu’IMAP et SMTP sont activés dans les réglages de votre messagerie ; si la réponse dit qu’elle est occupée, réessayez plus tard
node-mail-outcome-unknown = La connexion à { $host } a été coupée après la remise de la lettre. Elle est peut-être partie.
    .try = regardez dans votre boîte mail avant de la renvoyer
mail-account-file-open = D’autres utilisateurs de cet ordinateur peuvent lire { $path }. Allod n’en a besoin que cette fois : vous pouvez le retirer ensuite.
node-mail-no-password = Les sauvegardes ne contiennent aucun mot de passe. Allod n’utilise pas la boîte { $mail_account } tant que vous ne redonnez pas le sien.
    .try = allod mail add { $mail_account }
