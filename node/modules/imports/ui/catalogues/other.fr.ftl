column-changed = Changements
column-files = Fichiers
column-import = Identifiant
column-new = Ajouts
column-now = Maintenant
column-then = Ensuite
column-undone = Annulé
column-where = Où
column-why = Pourquoi

## Recipes of `import --how`.

import-from-vdirsyncer = Importer contacts et agendas automatiquement, avec vdirsyncer
import-how-vdirsyncer =
    Installez vdirsyncer. Il fonctionne avec Nextcloud, iCloud, Fastmail et d’autres serveurs CardDAV ou CalDAV.
    Dans ses réglages, reliez votre serveur, avec read_only = true, à un stockage de type filesystem dans ~/Collected/contacts.
    Lancez-le une fois, puis programmez son lancement toutes les heures. Le guide d’Allod donne les réglages et les commandes, à la page import.md.
    Tapez : allod import folder add ~/Collected
import-from-mbsync = Trouver les entreprises dans une copie de vos e-mails, avec mbsync
import-how-mbsync =
    Pour la plupart des boîtes, allod mail add ADRESSE est plus simple, et votre messagerie confirme alors qui envoie chaque facture.
    Sinon, installez isync (sous Windows, dans WSL). Dans ~/.mbsyncrc, configurez un canal qui se contente de copier votre boîte de réception vers un Maildir dans ~/Collected/mail.
    Lancez mbsync -a, puis programmez son lancement toutes les heures.
    Tapez : allod import folder add ~/Collected
import-from-woob = Importer vos paiements automatiquement, avec woob
import-how-woob =
    Installez woob, et ajoutez votre banque avec woob bank. C’est le programme d’un autre projet, et il aura le mot de passe de votre banque. Vérifiez qu’elle le permet.
    Trouvez l’identifiant de votre compte avec woob bank list.
    Chaque semaine, lancez : woob bank history ID -n 500 -f ofx > ~/Collected/bank.ofx
    Tapez : allod import folder add ~/Collected
companies-mail-read = { $count ->
    [one] Allod a lu { $count } e-mail.
   *[other] Allod a lu { $count } e-mails.
 } Il ne garde que les entreprises, leurs documents et les réponses à vos lettres.
companies-mail-documents = { $count ->
    [one] Il y a trouvé une nouvelle facture ou un autre document.
   *[other] Il y a trouvé { $count } nouvelles factures et autres documents.
 }
companies-mail-replies = { $count ->
    [one] Il y a trouvé un nouvel e-mail au sujet de vos lettres.
   *[other] Il y a trouvé { $count } nouveaux e-mails au sujet de vos lettres.
 }
companies-next-list = Pour voir qui a quoi : allod company list
companies-next-senders = Pour voir vos factures : allod bill list
import-from-mail = Récupérer vos e-mails, pour trouver vos factures et les entreprises qui ont vos données
import-how-mail =
    Reliez votre boîte mail, et passez les autres étapes. Sur la page, choisissez Relier une boîte mail. Dans un terminal : allod mail add ADRESSE
    Sinon, récupérez un fichier. Avec Gmail, ouvrez takeout.google.com. Ne cochez que Messagerie, et téléchargez l’archive quand elle est prête.
    Avec un autre fournisseur, passez par un logiciel de messagerie. Dans Thunderbird, prenez le fichier INBOX du dossier ImapMail de votre profil. Dans Apple Mail, choisissez Exporter la boîte aux lettres.
    Importez le fichier tel quel. Sa taille n’a pas d’importance.

## Help.

help-import-number = Pour une entreprise : la colonne de vos numéros de client. Les lignes sont rattachées aux clients qui les ont, et les autres sont importées sans client
files-returned = { $count ->
    [one] { $count } original a retrouvé sa place.
   *[other] { $count } originaux ont retrouvé leur place.
}

## Spending

insights-place = Dépenses
label-compare = Comparer
page-mail-account-add = Relier une boîte mail
paper-bill-add-this = Ajouter comme facture
paper-bill-in-import = Allod ne lit pas les photos. Si c’est une facture, ajoutez-la en indiquant l’entreprise, le montant et l’échéance.
page-import-customers = Si vous importez votre fichier clients, toutes ses lignes apparaissent dans <a href="/customers">Clients</a>.
page-held-kept-shop = { $count ->
        [0] Tout reste comme avant.
        [one] La nouvelle valeur est gardée, et des clients l’ont.
       *[other] Les { $count } nouvelles valeurs sont gardées, et des clients les ont.
    }
