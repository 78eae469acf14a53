mail-account-no-password = Il n’y a pas de terminal pour demander le mot de passe de la boîte { $mail_account }.
    .try = la même commande avec --password-file FICHIER

## Output.

mail-account-goes-to = Allod va s’identifier comme { $user } sur { $imap }, pour lire vos e-mails.
mail-account-sends-through = Il s’identifiera aussi sur { $smtp }, pour envoyer les lettres que vous approuvez.
mail-account-only-read = Sans --smtp, il ne peut pas envoyer de lettres depuis cette boîte.
mail-account-promise = Allod ne déplace ni ne marque aucun e-mail. Des particuliers, il ne garde que les réponses probables à vos lettres et les factures que vous acceptez. Votre mot de passe est chiffré, jamais exporté ni prêté.{ SYSTEM() ->
    [windows] {" "}Allod lit les PDF que n’importe qui vous envoie. Sous Windows, un PDF qui réussirait à attaquer Allod pourrait lire vos autres fichiers et les envoyer ailleurs.
   *[other] {""}
 }
mail-account-app-password = Ce fournisseur n’accepte pas votre mot de passe habituel. Créez un mot de passe d’application dans les réglages de sécurité de votre compte, et utilisez-le ici.
mail-account-confirm = Y envoyer votre mot de passe ?
mail-account-ask-password = Mot de passe de la boîte { $mail_account } :
mail-account-added = Allod lit maintenant { $mail_account } tant qu’il est ouvert. La première lecture peut prendre quelques minutes.
mail-account-added-again = Allod lit de nouveau { $mail_account }, et reprend où il s’était arrêté.
mail-account-removed = Allod ne lit plus { $mail_account }, et a oublié son mot de passe. Ce qui a déjà été importé est conservé.
mail-account-none = Allod ne lit aucune boîte mail. Pour en relier une : allod mail add ADRESSE
mail-account-column-address = Boîte mail
mail-account-column-state = État
mail-account-column-last = Dernière lecture
mail-account-column-mails = E-mails
mail-account-ok = en service
mail-account-reading = lecture en cours
mail-account-refused = mot de passe refusé
mail-account-untrusted = certificat non valable
mail-account-unreachable = injoignable
mail-account-refused-why = Le fournisseur a refusé le mot de passe de la boîte { $mail_account }. Allod n’essaie plus tant que vous ne le redonnez pas.
    .try = allod mail add { $mail_account }
mail-account-needs-password = mot de passe à ressaisir
mail-account-untrusted-why = Le serveur de la boîte { $mail_account } n’a pas pu prouver son identité. Allod ne lui a donc pas envoyé votre mot de passe. Cela arrive souvent sur le Wi-Fi d’un hôtel ou d’un train.
    .try = allod mail sync, sur un autre réseau
mail-account-unreachable-why = Allod ne parvient pas à joindre le serveur de la boîte { $mail_account }, et réessaie automatiquement.
    .try = allod mail sync

## The page.

page-mail-account-title = Votre boîte mail
page-mail-account-lead = Allod y relève les factures et les réponses des entreprises.
page-mail-account-see = Gérer
page-mail-account-address = Votre adresse e-mail
page-mail-account-looks-up = Pour trouver ses serveurs, Allod peut interroger votre fournisseur et la liste de Thunderbird. Ils ne voient que ce qui suit le @.
page-mail-account-connect-title = Relier { $mail_account }
page-mail-account-goes-to = Votre mot de passe ira à { $hosts }, et nulle part ailleurs.
page-mail-account-is-right = L’adresse est-elle la bonne ? Aucun serveur n’a été trouvé. L’aide de votre fournisseur les indique.
page-mail-account-mistyped = Cherchez d’abord une faute de frappe.
page-mail-account-thunderbird-folder = Ajoutez votre compte à Thunderbird. Il range vos e-mails dans ImapMail, sous son dossier de profil. Pour le trouver, choisissez Aide, puis Informations de dépannage, dans son menu.
page-mail-account-password = Mot de passe de la boîte mail
page-mail-account-app-password = Mot de passe d’application
page-mail-account-settings = Autres réglages
page-mail-account-imap = Serveur de lecture (IMAP) <span class="hint">Par exemple imap.post.example</span>
page-mail-account-smtp = Serveur d’envoi (SMTP) <span class="hint">Sans lui, Allod ne peut pas envoyer vos lettres</span>
page-mail-account-user = Identifiant
page-mail-account-ca = Autorité de certification, en PEM <span class="hint">Seulement pour votre propre serveur. Elle ne vaut que pour cette boîte.</span>
page-mail-account-again = Relier de nouveau
page-mail-account-check = Relever maintenant
page-mail-account-checking = Allod relève encore { $mail_account }. Vous pouvez continuer en attendant.
page-mail-account-reading = Lecture en cours
page-mail-account-failing = En panne
page-mail-account-read = { $count ->
    [one] { $count } e-mail lu
   *[other] { $count } e-mails lus
 } · { $when }
page-mail-account-last = Aucun e-mail lu depuis le { $day }
page-mail-account-notice = Allod ne peut pas lire votre boîte mail.
page-mail-account-notice-line = Aucune facture ni aucune réponse n’en est importée pour le moment.

## Help.

help-mail = Relier votre boîte mail, pour y trouver entreprises, factures et réponses
help-mail-add = Relier une boîte mail, ou changer son mot de passe ou ses réglages
help-mail-add-address = Votre adresse e-mail
help-mail-add-imap = Le serveur de lecture : imaps://SERVEUR:PORT, ou imap:// pour STARTTLS. Sinon, Allod le cherche
help-mail-add-smtp = Le serveur d’envoi : smtps://SERVEUR:PORT, ou smtp:// pour STARTTLS
help-mail-add-user = L’identifiant, si ce n’est pas l’adresse
help-mail-add-password-file = Lire le mot de passe de la boîte dans ce fichier
help-mail-add-ca = Ne se fier qu’à l’autorité de certification de ce fichier PEM, pour cette seule boîte
help-mail-add-every = L’intervalle entre deux relèves ; 15m par défaut
help-mail-add-yes = Envoyer le mot de passe aux serveurs sans demander d’abord
help-mail-list = Lister les boîtes mail, avec leur état
help-mail-remove = Cesser de lire une boîte mail et oublier son mot de passe ; ce qui a déjà été importé est conservé
help-mail-remove-address = Une adresse que montre allod mail list
