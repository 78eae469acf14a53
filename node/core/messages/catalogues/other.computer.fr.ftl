help-any-document = L’identifiant d’un document, ou ses premières lettres

page-serve-on = Activé

insights-as-table = Les mêmes chiffres en tableau

node-not-in-demo = Cette fonction est désactivée dans la démonstration, qui ne contacte personne et ne laisse aucune trace.
    .try = avec vos propres données : allod open

node-mail-no-question = Allod n’a ni question ni réponse pour { $id }.
    .try = allod mail questions

## La liste des demandes de devis.

page-place-buy = Devis

customers-unreachable = Vos clients ne peuvent pas se relier : seul cet ordinateur peut joindre votre Allod.
customers-request-new = Un client a envoyé une demande sur ses données
customers-request-new-how = La date limite de réponse figure dans Demandes.

## Output.

domain-names-none = Elle n’indique aucun site à vérifier.

answers-asked-once = Une réponse calculée se prête une fois : vous la recevrez telle qu’elle est ce mois-ci, sans les changements à venir.
answers-own-loan = Les réponses calculées forment un prêt à part, qui ne suit pas les changements. Pour le reprendre : allod take-back { $grant }
answers-ask-missing = Il manque des données à Allod pour { $things }.
answers-ask-see = Voir ce qui manque

## Answers

node-no-payment-category = La catégorie « { $name } » n’existe pas. Voici les catégories : { $known }.
    .try = allod spending payments --category groceries

customer-record-unconnected = Quand cette personne se reliera, donnez-lui son numéro de client pour rattacher cette fiche.
customer-record-may-differ = Ce qui vous est prêté peut être plus récent : { $things }.
customer-record-differs = Diffère
customer-record-same = Identique
customer-record-number = Saisir un numéro de client
customer-record-number-how = La fiche est rattachée au client à qui vous donnez ce numéro, maintenant ou plus tard.

## Erreurs.

node-offers-only-companies = Seule une entreprise répond aux demandes de devis et fait des offres. Cet Allod est celui d’un particulier.
    .try = allod quote list
node-offers-quote-request-over = La demande de devis { $id } n’est pas ouverte. Elle a pris fin, ou aucun de vos marchés ne l’affiche.
    .try = allod quote received
node-offers-other-category = Cette offre est dans la catégorie { $offer }, et la demande de devis dans la catégorie { $quote_request }.
    .try = retirez "category" du fichier de l’offre, ou répondez à une autre demande de devis

offers-years = { $count ->
    [one] un an
   *[other] { $count } ans
 }
offers-days = { $count ->
    [one] un jour
   *[other] { $count } jours
 }

## Erreurs.

node-no-correction = Aucune de vos corrections n’a l’identifiant « { $id } ».
    .try = allod company corrections
node-no-payment = Aucun paiement de vos totaux n’a l’identifiant « { $id } ».
    .try = allod data list transaction
node-no-category = Allod n’a pas de catégorie « { $name } ». Voici les catégories : { $known }.
    .try = allod company set QUI --category groceries
node-renames-to-a-peer = Une autre entrée s’appelle { $name }, et l’une des deux est une relation. Ce nom les réunirait, et vos demandes iraient à cette relation.
    .try = choisissez un autre nom, ou s’il s’agit de la même entreprise : allod company merge { $who } { $name }

## Errors.

companies-set-missing = Précisez ce qui change : --category ou --contract.
    .try = allod company set "Corner Shop" --category groceries
companies-next-check = Allod a deviné où envoyer vos lettres. Pour confirmer ou corriger : allod company add { SHELL($who) } --email EMAIL
companies-next-address = Pour dire où envoyer vos lettres : allod company add { SHELL($who) } --email EMAIL
companies-next-choose = Plusieurs expéditeurs signent { $name } : { $claims }. N’importe qui peut utiliser ce nom : Allod n’en choisit aucun. Vérifiez sur une facture, puis : allod company add { SHELL($who) } --email EMAIL
companies-next-country = La liste publique n’a d’adresse que pour certains pays. Pour dire où vous vivez : allod set contact/me/country=PAYS
companies-your-address = votre adresse

## Help.

help-company = Lister, afficher ou corriger les entreprises qui ont vos données, et voir leurs fuites

## Errors.

node-no-folder = { $folder } n’est pas un dossier qu’Allod peut ouvrir.
    .try = allod import folder add DOSSIER, ou allod import FICHIER pour un seul fichier
node-not-collected = Allod ne lit pas le dossier { $folder }.
    .try = allod import folder list
node-not-given-up = { $file } ne fait pas partie des fichiers qu’Allod a renoncé à lire.
    .try = allod import folder list
node-too-many-folders = Allod lit déjà { $most } dossiers et ne peut pas en suivre davantage.
    .try = allod import folder remove DOSSIER
folders-up = Dossier parent
folders-all = Disques et emplacements
folders-documents = Documents
folders-home = Dossier personnel
folders-drive = Disque

## Errors.

node-checkout-none = Vous n’avez pas configuré la commande en ligne.
    .try = allod checkout set https://boutique.example/commande/
node-checkout-bad-page = Indiquez l’adresse complète de votre page de commande, telle que votre navigateur l’affiche. Elle doit commencer par https:// et ne pas contenir de #.
    .try = allod checkout set https://boutique.example/commande/
node-checkout-other-site = La page de commande est sur { $host }, mais votre site vérifié est { $site }. Vos clients ne sont renvoyés que vers votre site vérifié.
    .try = une page de { $site }, ou allod admin domain prove { $host }
node-checkout-too-long = Une commande peut vous prêter une adresse pendant { $days } jours au plus.
    .try = la même commande avec --for 60d
node-checkout-needs-app = La commande en ligne a besoin de l’adresse de l’application que son bouton ouvre.
    .try = allod admin app https://app.example
node-checkout-needs-relay = La commande en ligne a besoin d’un relais, car c’est par lui que les téléphones vous joignent.
    .try = allod relay add relais.example
node-checkout-outdated = La commande en ligne ne fonctionne plus depuis que vous avez retiré son relais ou votre site vérifié. Configurez-la de nouveau.
    .try = allod checkout set { $page }
checkout-upload-again = La commande en ligne a de nouveaux fichiers, et ne fonctionnera qu’après leur dépôt : allod checkout --to DIR, ou allod checkout --wordpress ZIP

## What the publisher proposes.

proposed-title = Recommandé pour cette version
proposed-app = Application
proposed-relays = { $count ->
    [one] Relais
   *[other] Relais
    }
proposed-how = L’éditeur de cette version d’Allod les recommande. Allod ne les contacte qu’avec votre accord.
proposed-use = Les utiliser
proposed-other = Utiliser un autre relais
proposed-app-hint = Cette version d’Allod recommande { $app }. Pour l’utiliser : allod admin app --recommended
proposed-app-ask = Vos codes ouvriront { $app }, dont l’hébergeur pourrait lire ce que vos clients gardent dans l’application. L’utiliser ?
proposed-none = Cette version d’Allod n’en recommande pas : c’est à vous d’en indiquer.
    .try = allod relay add relay.example, ou allod admin app https://app.example
help-relay-add-recommended = Ajouter les relais que recommande l’éditeur de cette version
help-admin-app-recommended = Utiliser l’application que recommande l’éditeur de cette version
