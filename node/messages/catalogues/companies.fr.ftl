## Errors.

node-no-company = Aucune entreprise de votre liste ne s’appelle « { $name } ».
    .try = allod companies, ou allod companies add { $name }
node-bad-company-detail = { $what ->
    [name] Il faut un nom à cette entreprise, de 200 caractères au plus.
    [contract] Le nom d’un contrat compte 60 caractères au plus.
    [thing] Dites ce qu’elle a en quelques mots, 200 caractères au plus.
    [email] Ce n’est pas une adresse e-mail comme dpo@example.com.
    [web] Ce n’est pas une adresse web comme https://example.com/contact.
   *[other] Cette adresse est trop longue.
 }
    .try = allod companies --help
node-company-connected = { $name } reste sur votre liste tant que votre relation dure.
    .try = allod forget { $name }
node-several-companies = { $sort ->
    [both] « { $name } » désigne deux entrées : { $other } est l’entreprise de votre liste, et { $peer } une relation du même nom. N’importe qui peut utiliser ce nom : Allod les garde séparées.
   *[other] « { $name } » désigne plusieurs entrées : { $fits }.
 }
    .try = tapez { $other } ou { $peer } à la place du nom. Si c’est la même entreprise : allod companies merge { $peer } { $other }
node-same-company = C’est déjà une seule entreprise : { $name }.
    .try = allod companies
node-merges-no-company = { $name } ne se présente pas comme une entreprise : la fusion est donc impossible.
    .try = allod peers rename { $name } NOM
node-not-merged = Vous n’avez rien corrigé sur { $name } : il n’y a rien à annuler.
    .try = allod companies corrections
node-list-not-fetched = Impossible de télécharger la liste depuis { $from } : { $fault ->
    [status] le site ne la fournit pas.
    [redirected] le site renvoie vers un autre.
    [too-large] elle est trop grande.
   *[other] le site est injoignable.
 }
    .try = téléchargez-la dans votre navigateur, puis allod companies update --from FICHIER
node-not-a-list = Allod ne reconnaît dans { $from } ni la liste de datenanfragen.de ni celle de la CNIL.
    .try = allod companies update
companies-set-missing = Précisez ce qui change : --category ou --contract.
    .try = allod companies set "Corner Shop" --category groceries
companies-no-list = La liste publique des entreprises n’est pas encore sur cet ordinateur.
    .try = allod companies update
companies-no-mail = Allod n’a trouvé aucun e-mail lisible dans { $name }.
    .try = allod import --how mail

## Output.

companies-none = Allod ne connaît encore aucune de vos entreprises. Importez un relevé bancaire ou vos e-mails : allod import FICHIER
companies-nobody-has = Allod ne connaît aucune entreprise qui ait cette information.
companies-added = { $name } est sur votre liste.
companies-noted = Votre note sur { $name } est enregistrée.
companies-changed = Votre modification de { $name } est enregistrée.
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
companies-mail-no-bills = Les pièces jointes n’ont pas été importées. Pour ajouter vos factures, reliez votre boîte mail ou importez-les directement.
companies-discovered = Vos e-mails et vos paiements montrent { $count } { $count ->
    [one] entreprise
   *[other] entreprises
 }. { $new ->
    [0] Aucune n’est nouvelle.
    [one] Une est nouvelle.
   *[other] { $new } sont nouvelles.
 }
companies-next-list = Pour voir qui a quoi : allod companies
companies-next-check = Allod a deviné où envoyer vos lettres. Pour confirmer ou corriger : allod companies add { SHELL($who) } --email EMAIL
companies-next-address = Pour dire où envoyer vos lettres : allod companies add { SHELL($who) } --email EMAIL
companies-next-choose = Plusieurs expéditeurs signent { $name } : { $claims }. N’importe qui peut utiliser ce nom : Allod n’en choisit aucun. Vérifiez sur une facture, puis : allod companies add { SHELL($who) } --email EMAIL
companies-next-country = La liste publique n’a d’adresse que pour certains pays. Pour dire où vous vivez : allod set contact/me/country=PAYS
companies-namesake = Une autre entrée porte ce nom : pour celle-ci, tapez { $who }. Si c’est la même entreprise : allod companies merge { SHELL($who) } { $other }
companies-merge-counts = Elles ne feront plus qu’une entreprise, appelée { $name }. Leurs paiements, e-mails et lettres compteront ensemble, y compris ceux à venir.
companies-merge-requests = Vos demandes à { $name } partiront par Allod vers la relation « { $peer } », avec ce qu’elles contiennent, par exemple une nouvelle adresse. Ne dites oui que si vous savez que c’est bien cette entreprise.
companies-merge-letters = Vos lettres à { $name } iront à { $to }.
companies-merge-undo = Rien n’est prêté ni envoyé maintenant. Pour annuler plus tard : allod companies reset { SHELL($who) }
companies-merge-ask = Est-ce la même entreprise ?
companies-merged = Elles ne font plus qu’une entreprise : { $name }.
companies-apart = Vos corrections à son sujet sont annulées.
companies-merged-from = Réunit
companies-connected-as = Relation
companies-by-salary = { $count } { $count ->
    [one] salaire
   *[other] salaires
 }
companies-company = Entreprise
companies-has = Elle a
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
    Reliez votre boîte mail, et passez les autres étapes. Sur la page, choisissez Relier une boîte mail. Dans un terminal : allod mail add ADRESSE
    Sinon, récupérez un fichier. Avec Gmail, ouvrez takeout.google.com. Ne cochez que Messagerie, et téléchargez l’archive quand elle est prête.
    Avec un autre fournisseur, passez par un logiciel de messagerie. Dans Thunderbird, prenez le fichier INBOX du dossier ImapMail de votre profil. Dans Apple Mail, choisissez Exporter la boîte aux lettres.
    Importez le fichier tel quel. Sa taille n’a pas d’importance.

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
help-companies-add-contract-email = Son adresse e-mail pour résilier un contrat ou annoncer un déménagement
help-companies-add-contract-address = Son adresse postale pour cela
help-companies-add-number = Votre numéro de client ou de contrat
help-companies-note = Note ce qu’a une entreprise
help-companies-note-who = Le nom de l’entreprise ou son domaine
help-companies-note-what = adresse, e-mail, téléphone, une information comme contact/me/city, ou vos propres mots entre guillemets
help-companies-note-not = Elle ne les a pas : retire votre note ou la supposition d’Allod
help-companies-remove = Retire une entreprise de votre liste jusqu’à ce que vous l’y remettiez
help-companies-remove-who = Le nom de l’entreprise ou son domaine
help-companies-merge = Réunit deux entrées qui sont la même entreprise, après avoir dit ce que cela change
help-companies-merge-who = Un nom, un domaine ou un identifiant
help-companies-merge-into = L’entrée dont le nom et l’adresse restent
help-companies-merge-yes = Les réunit sans demander
help-companies-reset = Annule toutes vos corrections sur une entreprise ou un bénéficiaire
help-companies-reset-who = Le nom de l’entreprise ou son domaine
help-companies-find = Cherche dans la liste publique des entreprises, sur cet ordinateur
help-companies-find-text = Une partie de son nom ou de son domaine
help-companies-update = Télécharge la liste publique des entreprises depuis datenanfragen.de
help-companies-update-from = Une copie de cette liste ou de celle de la CNIL ; le mot cnil télécharge celle de la CNIL
help-companies-discover = Trouve des entreprises dans vos e-mails et vos paiements
help-companies-discover-file = Un fichier mbox, une archive ZIP qui en contient un, ou le dossier d’un logiciel de messagerie

## The page.

page-kind-company = Entreprises
page-register-count = { $count ->
    [one] Une entreprise est sur votre liste
   *[other] { $count } entreprises sont sur votre liste
 }
page-register-title = Entreprises sans Allod
page-register-lead = Vous notez ce qu’elles ont et vous leur écrivez. Allod prépare la lettre.
page-register-who-address = Qui a mon adresse ?
page-register-empty = La plupart des entreprises n’utilisent pas encore Allod
page-register-empty-how = Elles ont quand même des informations sur vous. Vos e-mails et vos paiements montrent lesquelles, et Allod prépare les lettres auxquelles elles doivent répondre.
page-register-find = Trouver les entreprises qui ont vos données
page-register-find-others = En trouver d’autres dans vos e-mails et vos paiements
page-register-add = Ajouter une entreprise sans Allod
page-register-due = doit répondre d’ici le <b>{ $day }</b>
page-register-late = devait répondre au plus tard le <b>{ $day }</b>
page-register-since = depuis <b>{ $month }</b>
page-register-has = Elle a { $things }.
page-register-may-have = Elle a peut-être { $things }.
page-register-one = { $name } a { $count ->
    [one] une information
   *[other] { $count } informations
 } sur vous{ $more ->
    [0] {""}
    [one] , et peut-être une autre
   *[other] , et peut-être { $more } autres
 }
page-register-one-noted = D’après vos notes, { $name } a { $count ->
    [one] une information
   *[other] { $count } informations
 } sur vous
page-register-one-unknown = { $name } a peut-être des informations sur vous
page-register-one-lead = Cette entreprise n’est pas reliée par Allod : vous ne pouvez rien lui reprendre ici. Vous pouvez lui écrire au sujet de vos données, et le RGPD l’oblige à répondre.
page-register-besides = Ce qu’elle a par ailleurs
page-register-other-thing = Avec vos mots
page-register-mails = { $count } { $count ->
    [one] e-mail
   *[other] e-mails
 } de l’expéditeur { $sender }{ $bills ->
    [0] .
    [one] { $count ->
        [one] , sur une facture ou une commande.
       *[other] , dont un sur une facture ou une commande.
    }
   *[other] , dont { $bills } sur des factures ou des commandes.
 }
page-register-last = Le dernier date du { $day }.
page-register-unproven = Votre messagerie n’a pas confirmé l’expéditeur.
page-register-you-noted = Vous l’avez noté.
page-register-maybe = Elle l’a peut-être.
page-register-yes = Oui, elle l’a
page-register-no = Elle ne l’a pas
page-register-note = Noter une autre information
page-register-note-what = Que sait { $name } de vous ?
page-register-note-do = Noter
page-register-write = Écrire à { $name }
page-register-access = Quelles données avez-vous sur moi ?
page-register-access-how = Selon le RGPD, elle doit vous le dire, en principe gratuitement.
page-register-rectify = Corrigez une information
page-register-rectify-how = Une nouvelle adresse, par exemple.
page-register-erase = Supprimez ce dont vous n’avez plus besoin
page-register-erase-how = Elle garde ce qu’exigent votre contrat et la loi, comme les factures.
page-register-other = Refuser sa publicité, résilier un contrat, ou autre chose
page-register-where = Où envoyer votre lettre ?
page-register-where-how = Une seule adresse suffit. Cherchez « données personnelles » en bas de son site.
page-register-guessed = Allod l’a deviné. Vérifiez avant d’écrire.
page-register-nowhere = Allod ne le sait pas encore.
page-register-confirm = Confirmer ou corriger
page-register-say-where = Saisir une adresse
page-register-not-mine = Ce n’est pas une de vos entreprises ?
page-register-remove-how = Vos notes à son sujet disparaissent aussi. Elle ne revient sur votre liste que si vous l’y remettez.
page-register-hide-how = Ses paiements comptent toujours. Elle ne revient sur votre liste que si vous annulez ce choix ou l’y remettez.
page-register-remove = La retirer de votre liste
page-register-add-title = Quelle entreprise a des informations sur vous ?
page-register-add-name = Son nom
page-register-add-has = Quelles informations a-t-elle ?
page-register-add-has-how = Une information par ligne. Si vous ne savez pas, laissez vide et demandez-le-lui.
page-register-add-web = Un formulaire sur son site
page-register-add-do = L’ajouter
page-register-new = Une nouvelle entreprise vous connaît : { $name }
page-register-news = { $count ->
    [one] Une nouvelle entreprise vous connaît
   *[other] { $count } nouvelles entreprises vous connaissent
 }
page-having-title = { $count ->
    [one] Une entreprise a
   *[other] { $count } entreprises ont
 } { $thing }
page-having-maybe-title = { $count ->
    [0] Allod ne connaît aucune entreprise qui ait
    [one] Une entreprise a peut-être
   *[other] { $count } entreprises ont peut-être
 } { $thing }
page-having-may = { $count ->
    [one] 1 entreprise l’a peut-être
   *[other] { $count } entreprises l’ont peut-être
 }
page-having-see = Voir toutes les entreprises qui l’ont ou l’ont peut-être
page-having-other = Qui a quoi
page-having-others = En dehors des entreprises, vous prêtez cette information à { $names }.
page-having-sure = C’est certain
page-having-maybe = C’est possible
page-having-maybe-how = Rien ne le prouve. Ouvrez une entreprise pour dire oui ou non, ou pour le lui demander.
page-find-title = Quelles entreprises ont vos données ?
page-find-lead = Vos e-mails et vos paiements peuvent le révéler. Allod les parcourt, et rien ne quitte cet ordinateur.
page-find-mail = Vos e-mails, dans un fichier
page-find-only = Allod ne lit que les en-têtes, comme l’expéditeur, la date et l’objet. Jamais le message lui-même.
page-find-how = Comment obtenir ce fichier
page-find-payments = Allod cherche aussi dans { $count ->
    [one] le paiement qui est
   *[other] les { $count } paiements qui sont
 } déjà ici.
page-find-no-payments = Importer aussi un relevé bancaire
page-find-do = Les trouver
page-find-by-name = En chercher une par son nom
page-find-no-mail = Allod n’a trouvé aucun e-mail dans ce fichier. Rien n’a changé.
page-found-see = Voir quelles entreprises vous connaissent
page-found-companies = { $count ->
    [0] Allod n’a encore trouvé aucune entreprise
    [one] Une entreprise vous connaît
   *[other] { $count } entreprises vous connaissent
 }
page-found-companies-lead = Vos e-mails et vos paiements le montrent. Aucune entreprise ne sait que vous avez cherché.
page-found-paid = Trouvées dans vos paiements
page-found-writing = Probables : trouvées seulement dans vos e-mails
page-found-untick = Décochez ce qui n’est pas une entreprise.
page-found-keep = Garder ces entreprises
page-found-keep-none = N’en garder aucune
page-found-kept = { $count ->
    [0] Vous n’en avez gardé aucune.
    [one] Vous en avez gardé une.
   *[other] Vous en avez gardé { $count }.
 }
page-found-people = Pas une entreprise : { $count } { $count ->
    [one] personne
   *[other] personnes
 }
page-found-people-why = Ces e-mails ressemblent à ceux de particuliers : Allod les laisse de côté.
page-found-people-add = Il y a une entreprise parmi ces noms
page-directory-search = Chercher dans la liste publique des entreprises
page-directory-known = <b>sur votre liste</b>
page-directory-unknown = pas sur votre liste
page-directory-none = L’association datenanfragen.de tient une liste libre des adresses où écrire aux entreprises. Allod la télécharge en entier : personne ne sait qui vous cherchez.
page-directory-fetch = Télécharger la liste
page-directory-newest = Télécharger la plus récente
page-directory-country = Allod ne propose que des adresses valables pour ce pays.
page-directory-cnil = Cette liste compte peu d’entreprises françaises. La CNIL publie où écrire à chaque organisme doté d’un délégué à la protection des données. Allod télécharge le tout sur data.gouv.fr, soit environ 30 Mo.
page-directory-cnil-fetch = Télécharger la liste de la CNIL
page-directory-cnil-newest = Mettre à jour la liste de la CNIL
page-directory-lost = La liste publique des entreprises n’est plus là
page-directory-lost-why = Une sauvegarde ne contient pas la liste publique. Les adresses que vous avez confirmées sont toujours là. Celles qu’Allod avait devinées reviendront quand vous téléchargerez de nouveau la liste.
page-directory-by-hand = Elle n’y est pas ? Ajoutez-la à la main
page-register-peer = { $name } (reliée par Allod)
page-register-writes-most = Qui vous écrit le plus
page-register-ads = { $count } de ses e-mails ressemblent à de la publicité.
page-register-stop-ads = Lui demander d’arrêter
page-register-unused = Celles dont vous ne vous servez peut-être plus
page-register-unpaid-since = Vos relevés ne montrent aucun paiement depuis { $month }.
page-register-silent-since = Elle ne vous a pas écrit depuis { $month }.
page-register-ask-to-delete = Lui demander de supprimer vos données
page-register-more = { $count } de plus
page-register-contracts = Contrats
page-register-others = Autres
page-register-shops = { $count ->
    [one] Un commerce
   *[other] { $count } commerces
 } où vous n’avez payé que par carte
page-register-shops-why = Payer par carte en caisse ne révèle ni votre compte bancaire ni votre adresse.
page-register-one-shop = { $name } ne semble pas avoir d’informations sur vous
page-register-shop-lead = Vous n’y avez payé que par carte. En caisse, cela ne révèle ni votre compte bancaire ni votre adresse.
page-register-debit = Elle fait des prélèvements sur votre compte.
page-register-salary = Elle verse votre salaire sur votre compte.
page-register-unproven-by-bank = Elle l’a peut-être. Vos paiements ne le prouvent pas.
page-register-former = C’est l’information de l’époque. Vous l’avez changée depuis.
page-register-country = Le pays où vous vivez
page-register-country-why = La liste publique n’a d’adresse que pour certains pays, et Allod ne connaît pas le vôtre.
page-register-country-link = Indiquer votre pays
page-having-earlier = { $count ->
    [one] 1 entreprise en a peut-être une ancienne version
   *[other] { $count } entreprises en ont peut-être une ancienne version
 }
page-guess-check = Allod n’a aucune certitude. Vérifiez sur une facture ou sur le site de l’entreprise { $name } avant de choisir une adresse. D’ici là, Allod n’écrit aucune lettre contenant vos informations.
page-guess-claims = <b>Plusieurs expéditeurs signent { $name } :</b> { $senders }. N’importe qui peut utiliser ce nom : Allod n’en préfère aucun.
page-guess-listed = Une supposition, d’après « { $name } » dans la liste publique.
page-guess-mail = Une supposition, d’après vos e-mails.
page-guess-do = J’ai vérifié : écrire à cette adresse
page-guess-done = Vos lettres iront à l’adresse que vous avez choisie.
page-guess-none = Vous n’avez choisi aucune adresse : rien n’a changé.
page-which-title = De quelle entreprise « { $name } » s’agit-il ?
page-which-lead = En se reliant à vous, n’importe qui peut prendre le nom d’une entreprise. Allod ne prend donc pas l’une pour l’autre.
page-same-namesake = Une autre entrée s’appelle aussi { $name }. Une relation choisit elle-même son nom : Allod les garde séparées.
page-same-see-other = Voir l’autre
page-same-they-are = C’est la même entreprise
page-same-twice = En double sur votre liste ?
page-same-one = Une seule entreprise, d’après vous
page-same-parts = Vous avez réuni { $names }.
page-same-link = La même que…
page-same-part = Les séparer de nouveau
page-same-apart = Les entrées sont de nouveau séparées.
page-same-title = Avec quelle entreprise réunir { $name } ?
page-same-lead = Vous verrez ce que cela change avant de décider.
page-same-nobody = Allod ne trouve aucune autre entreprise.
page-same-ask = Est-ce bien la même entreprise ?
page-same-connected = Reliée par Allod le { $day }.
page-same-was-connected = Reliée par Allod le { $day }. Cette relation a pris fin.
page-same-typed = Vous l’avez ajoutée vous-même.
page-same-senders = Elle écrit depuis { $senders }.
page-same-follows = Si vous dites oui
page-same-undo = Rien n’est prêté ni envoyé maintenant. Vous pourrez les séparer sur la page de l’entreprise.
page-same-do = Oui, c’est la même
page-same-not = Non, les garder séparées

## Newsletters.

help-companies-unsubscribe = Vous désabonne des lettres d’information d’une entreprise, si ses e-mails le permettent
help-companies-unsubscribe-who = Le nom de l’entreprise ou son domaine
help-companies-unsubscribe-yes = Vous désabonne sans demander
unsubscribe-title = Lettres d’information
unsubscribe-list = Pour arrêter les lettres d’information envoyées par { $sender }, Allod adresse une demande au site { $host }.
unsubscribe-learns = Le site apprend quel abonnement prend fin, et voit l’adresse IP de cet ordinateur.
unsubscribe-ask = Ne plus recevoir les lettres d’information envoyées par { $name } ?
unsubscribe-do = Me désabonner
unsubscribe-done = { $name } a reçu votre demande de désabonnement. Cela peut prendre deux jours. Si Allod trouve ensuite d’autres publicités dans vos e-mails, vous le verrez dans Aujourd’hui.
unsubscribe-changed = Rien n’a été envoyé : un e-mail plus récent envoyé par { $name } indique un autre site. Veuillez vérifier à nouveau.
unsubscribe-not-offered = Les e-mails envoyés par { $name } n’ont pas de bouton de désabonnement auquel Allod puisse se fier. Vous pouvez vous opposer à sa publicité par lettre.
unsubscribe-next-object = Pour écrire cette lettre : allod rights request "{ $who }" object
unsubscribe-since = Votre désabonnement chez { $sender } date du { $day }.
unsubscribe-goes-on = { $name } vous écrit encore
unsubscribe-goes-on-why = Votre désabonnement chez { $sender } date du { $day }. Un e-mail qui ressemble à de la publicité est arrivé le { $last }.
unsubscribe-object = M’opposer à sa publicité
unsubscribe-notice = Une entreprise vous écrit encore après votre désabonnement.
node-not-unsubscribed = { $host } n’a pas confirmé votre désabonnement : { $fault ->
    [status] il a refusé la demande.
    [redirected] il renvoie vers une autre page, qu’Allod ne suit pas.
    [not-allowed] ce n’est pas un site public, Allod ne l’a donc pas contacté.
   *[other] il est injoignable.
 }
    .try = réessayez plus tard, ou opposez-vous par lettre : allod rights request "{ $name }" object
