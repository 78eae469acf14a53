## Errors.

staff-refused = Le nom ou le mot de passe est faux, ou ce compte ne fonctionne plus.
    .try = allod staff
staff-unknown = Aucun compte ne s’appelle { $name }.
    .try = allod staff
staff-exists = { $name } a déjà un compte. Pour changer de mot de passe ou de rôle, retirez-le, puis ajoutez-le de nouveau.
    .try = allod staff remove { $name }
staff-owner-labels = Il faut être responsable pour changer le nom ou le numéro d’un client.
    .try = demandez à la personne responsable
staff-owner-names-accounts = Il faut être responsable pour indiquer un autre compte bancaire que celui de l’entreprise.
    .try = demandez à la personne responsable
staff-owner-sends-invoice = Il faut être responsable pour envoyer un avoir, une facture rectificative ou un fichier.
    .try = demandez à la personne responsable
staff-bad-name = Il faut un nom ou une adresse e-mail de { $most } octets au plus, qui commence par une lettre ou un chiffre.
    .try = allod staff add Lea --role serve
staff-too-many = Vous avez déjà { $most } comptes. C’est la limite.
    .try = allod staff remove NOM
node-staff-bad-address = { $address } ne convient pas. Indiquez une seule adresse de cet ordinateur et un port. Derrière un proxy, l’adresse doit être 127.0.0.1.
    .try = allod staff open --address 192.168.1.20:8443
node-staff-port = La page ne peut pas être ouverte à l’adresse { $address } : { $why }.
    .try = une autre adresse ou un autre port, par exemple : allod staff open --address 192.168.1.20:8444
audit-bad-cursor = Cette position n’existe pas dans la liste.
    .try = allod audit

## Logins.

staff-title = Personnel
staff-setting-how = Votre personnel peut utiliser cette page depuis une tablette ou un autre ordinateur du commerce, chaque personne avec son compte.
staff-logins = Comptes
staff-none = Personne n’a encore de compte.
staff-name = Nom
staff-password = Mot de passe
staff-role = Rôle
staff-role-view = Consulte seulement
staff-role-view-how = Voit les clients, ce qu’ils prêtent et vos offres. Ne modifie rien.
staff-role-serve = Sert les clients
staff-role-serve-how = Peut aussi relier des clients, leur demander des informations, leur écrire, vérifier leur âge, leur remettre des factures et transmettre des informations à un transporteur.
staff-role-owner = Responsable
staff-role-owner-how = Peut aussi rattacher les numéros de client, télécharger et exporter, répondre aux demandes sur les données, changer les réglages et voir qui a consulté quoi.
staff-off = Désactivé depuis la restauration
staff-add = Ajouter un compte
staff-added = { $name } peut maintenant se connecter avec ce mot de passe. Il n’est affiché qu’une fois :
staff-once = Notez ceci maintenant
staff-remove = Retirer
staff-removed = La session de { $name } est fermée, et son compte ne fonctionne plus.

## The page for employees.

staff-page-title = La page sur votre réseau
staff-page-closed = Cette page ne s’ouvre que sur cet ordinateur. Si vous l’ouvrez à votre réseau, toute personne qui s’y trouve verra l’écran de connexion, et rien d’autre sans compte.
staff-page-open = Ouvrir la page au personnel
staff-page-opened = La page est ouverte au personnel.
staff-page-close = Fermer la page au personnel
staff-page-other = Utiliser une autre adresse ou un proxy
staff-page-address = Adresse et port
staff-page-address-how = Par exemple 192.168.1.20:8443. Laissez vide pour qu’Allod choisisse.
staff-page-proxy = Un proxy sur cet ordinateur fournit le HTTPS
staff-page-proxy-how = Allod n’écoute alors que sur cet ordinateur, sans certificat.
staff-page-sso = Notre proxy connecte le personnel
staff-page-sso-how = Pour l’authentification unique. Chaque personne a quand même besoin d’un compte ici.
staff-closed = La page est fermée au personnel.
    .try = allod staff open
staff-failing = Le personnel ne peut pas joindre { $url }. Cet ordinateur a peut-être changé d’adresse, ou un autre programme utilise le port.
    .try = allod staff open
staff-open = Le personnel se connecte sur { $url }
staff-open-proxy = Votre proxy joint la page sur { $url }
staff-certificate = Chaque appareil doit d’abord installer le certificat { $url }/allod.crt, valable jusqu’au { $until }. Vérifiez que son empreinte SHA-256 est :
staff-certificate-download = Télécharger le certificat
staff-owner-links = Pour lui rattacher un numéro de client, voyez la personne responsable.
staff-invoice-total = TTC.
staff-account = Votre compte bancaire
staff-account-iban = IBAN
staff-account-how = Il figure sur vos factures. Il faut être responsable pour en indiquer un autre à un client.
staff-account-wrong = Ce n’est pas un IBAN, et rien n’a été modifié. Vérifiez votre saisie.
staff-proxy-secret = Votre proxy doit envoyer le nom du compte dans l’en-tête Allod-User, et ce secret dans Allod-Proxy-Secret. Il n’est affiché qu’une fois :

## Signing in.

staff-sign-in = Se connecter
staff-sign-in-lead = Utilisez le nom et le mot de passe que vous avez reçus.
staff-wrong = Le nom ou le mot de passe est faux.
staff-wait = Il y a eu trop de tentatives. Attendez quelques minutes, puis réessayez.
staff-ended = Votre compte ne fonctionne plus. Demandez-en un nouveau à votre responsable.
staff-proxy-refused = La connexion de votre entreprise n’a pas été acceptée. Demandez à votre responsable si vous avez un compte.
staff-forbidden = Votre compte ne le permet pas
staff-forbidden-lead = Rien n’a changé. Adressez-vous à votre responsable. Quelques réglages ne se changent que sur l’ordinateur où tourne Allod.
staff-foreign = Ce formulaire n’est plus valable
staff-foreign-lead = Rien n’a changé. Rouvrez l’écran, puis renvoyez le formulaire.
staff-locked = Allod est verrouillé
staff-locked-lead = Votre responsable doit le déverrouiller sur l’ordinateur où il tourne.
staff-away = Allod ne répond pas
staff-away-lead = Réessayez dans un instant.

## Who looked.

audit-title = Qui a consulté
audit-lead = Qui a vu des informations de clients depuis un an, et ce que votre personnel a modifié. Les clients ne voient pas ces noms.
audit-none = Rien n’a été noté.
audit-by = Personne ou clé
audit-computer = Cet ordinateur
audit-key = Clé { $name }
audit-times = { $count } fois. La dernière : { $last }.
audit-deed-opened = a ouvert sa fiche
audit-deed-read = a lu
audit-deed-downloaded = a téléchargé
audit-deed-passed = a transmis
audit-deed-wrote = a envoyé un message
audit-deed-numbered = a changé son numéro de client
audit-deed-searched = a cherché dans ce que prêtent les clients
audit-deed-checked = a contrôlé son âge
audit-deed-answered = a répondu à une demande
audit-deed-exported = a fait un export ou une sauvegarde
audit-deed-viewed = a consulté vos fiches
audit-deed-gave = a envoyé une facture ou une autre fiche
audit-deed-renamed = a changé son nom
audit-deed-asked = a demandé des informations
audit-deed-connected = a créé une invitation, ou y a répondu
audit-deed-disconnected = a mis fin à la relation
audit-deed-changed = a fait une autre modification
audit-column-when = Quand
audit-column-who = Qui
audit-column-deed = Action
audit-column-customer = Client
audit-column-count = Fois

## Help.

help-staff = Liste les comptes du personnel, et dit où il se connecte
help-staff-add = Ajoute un compte, et affiche son mot de passe une seule fois
help-staff-add-name = Le nom de la personne, ou celui qu’utilise votre authentification unique
help-staff-add-role = « view » consulte, « serve » sert aussi les clients, et « owner » peut aussi exporter et changer les réglages
help-staff-remove = Met fin à un compte immédiatement
help-staff-remove-name = Le nom du compte
help-staff-open = Ouvre la page au personnel sur votre réseau
help-staff-open-address = Où écouter ; par défaut, le port 8443 de l’adresse de cet ordinateur sur votre réseau
help-staff-open-behind-proxy = N’écoute que sur cet ordinateur, sans TLS, pour un proxy qui le fournit
help-staff-open-single-sign-on = Permet à votre proxy de désigner un compte, et affiche le secret qu’il doit envoyer
help-staff-close = Ferme la page au personnel
help-audit = Liste qui a vu des informations de clients, et ce que le personnel a modifié
help-audit-customer = Seulement ce client
help-audit-by = Seulement cette personne ou cette clé, ou « computer » pour cet ordinateur
