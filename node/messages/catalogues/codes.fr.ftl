## Erreurs.

code-only-companies = Seule une entreprise a un code de comptoir.
    .try = pour une invitation à usage unique : allod peer invite
code-too-many = Vous avez déjà { $most } codes de comptoir. C’est le maximum.
    .try = allod code list, puis allod code remove avec un code qui ne sert plus
code-not-found = Vous n’avez pas de code de comptoir { $id }.
    .try = allod code list
code-withdrawn = L’entreprise a retiré ce code.
    .try = demander à l’entreprise son code actuel
code-unknown-there = Ce code ne mène nulle part. L’entreprise l’a peut-être désactivé ou remplacé.
    .try = demander à l’entreprise son code actuel
code-not-proved = La réponse à ce code n’est pas signée par l’entreprise qui l’a créé.
    .try = un autre réseau, ou demander à l’entreprise son code actuel
code-needs-check-in = Ceci est le code de comptoir d’une entreprise, et non une invitation.
    .try = allod peer accept avec le même code
opening-unanswered = { $peer } n’a pas encore répondu à votre premier scan. Cette invitation ne peut donc pas relier votre compte.
    .try = la même invitation, une fois que l’entreprise vous aura donné un numéro
card-key-unproven = { $peer } ne vous a pas confirmé que ce code est le sien. Rien n’a été prêté.
    .try = réessayer dans un instant ; si cela persiste, prévenir le personnel
opening-may-be-lost = { $peer } n’a jamais répondu à votre premier scan, et n’a pas confirmé que ce code est le sien. Rien de plus n’a été prêté.
    .try = demander au personnel ; si les codes ont été réimprimés : allod peer forget { $peer }, puis la même commande
card-expired = { $peer } n’a pas renouvelé ce code depuis trop longtemps. Rien n’a été envoyé.
    .try = réessayer quand l’Allod de l’entreprise aura été en ligne
code-outdated = { $peer } n’utilise plus ce code. Rien n’a été envoyé.
    .try = demander à l’entreprise son code actuel
code-not-of-site = { $site } ne confirme pas que ce code est le sien. Rien n’a été envoyé.
    .try = demander son code actuel à l’entreprise ; si c’est celui-ci, elle doit mettre son site à jour
checkout-unverified = Le site de la boutique ne confirme pas cette commande, ou n’a pas répondu. Rien n’a été envoyé.
    .try = retourner à la boutique et saisir votre adresse
checkout-needs-address = Il faut un nom et une adresse complète pour une commande. Rien n’a été envoyé.
    .try = prêter les deux, ou retourner à la boutique et saisir votre adresse
order-needs-address = Allod ne sait pas où va la commande { $order } : c’est à vous de choisir son adresse. Rien n’a été envoyé.
    .try = la même commande avec --address contact/me pour votre domicile, ou avec une adresse enregistrée
checkout-needs-recipient = Cette adresse n’a pas de nom de destinataire pour l’étiquette. Rien n’a été envoyé.
    .try = allod set { $record }/recipient NOM
checkout-terms-unsigned = { $peer } n’a pas signé vos conditions, et une commande ne peut pas attendre. Rien n’a été envoyé.
    .try = accepter les conditions de la boutique, ou y retourner et saisir votre adresse
checkout-not-sent = Votre adresse n’est pas parvenue à la boutique, et Allod l’a donc reprise. Elle ne partira pas plus tard.
    .try = réessayer, ou retourner à la boutique et saisir votre adresse
order-is-fixed = Ce prêt appartient à une commande, dont l’adresse ne peut pas être remplacée par une autre.
    .try = demander à la boutique de modifier ou d’annuler la commande
code-silent = Personne n’a répondu à l’adresse de ce code.
    .try = vérifier que cet ordinateur est en ligne ; s’il l’est, prévenir l’entreprise
code-busy = L’entreprise ne peut pas accueillir de nouveaux clients pour le moment.
    .try = réessayer plus tard, ou prévenir l’entreprise
code-none-to-draw = Vous n’avez pas encore de code de comptoir.
    .try = allod code add --ask contact/me/email --purpose livraison --png code.png
code-which = Vous avez plusieurs codes de comptoir : dites lequel vous voulez.
    .try = allod code show { $id } --png code.png

## Affichage.

code-how = Imprimez ce code. Tout le monde peut s’en servir pour se relier à vous, sans que personne ait à confirmer ici.
    Il est valable jusqu’à ce que vous le retiriez : allod code remove { $id }
code-reach-internet = Il contient une adresse publique. Allod n’a pas vérifié qu’elle mène à vous : essayez-le depuis un autre réseau avant de l’imprimer.
code-reach-relay = Il fonctionne depuis n’importe quel réseau, par votre relais. Quand votre Allod est arrêté ou verrouillé, les prêts vous y attendent. Après deux semaines d’absence, le code n’accueille plus de nouveaux clients.
page-code-reach-relay = Tout réseau
code-from-relay = par un relais
code-reach-network = Il ne fonctionne que sur votre propre réseau. Pour une lettre, refaites-en un après allod relay add URL, ou après avoir choisi une adresse publique (allod admin reach --help).
code-reach-computer = Il ne fonctionne que sur cet ordinateur. allod doctor dit comment vous rendre joignable ; refaites-en un ensuite.
code-reach-nowhere = Ses adresses ne sont plus celles que donne Allod : il ne fonctionne peut-être plus. Refaites-en un.
code-no-phones = Les téléphones ne peuvent pas utiliser ce code. Il leur en faut un créé après l’ajout d’un relais.
code-dead-for-phones = Les téléphones ne peuvent plus utiliser ce code : vous avez retiré tous ses relais. Imprimez-en un nouveau.
code-dead-listed = Les téléphones ne peuvent plus utiliser { $codes } : vous avez retiré tous { $count ->
    [one] ses
   *[other] leurs
} relais. Ajoutez un relais, puis imprimez de nouveaux codes : allod code add
code-replace-ask = Vos codes imprimés et les invitations en cours par un relais cesseront de fonctionner. Les nouveaux clients dont le prêt ne vous est pas parvenu devront scanner de nouveau. Remplacer tous les codes de comptoir ?
code-replaces = { $new } remplace { $old }.
code-replaced = Retirez les anciens codes, et imprimez les nouveaux : allod code show ID --png code.png
code-replaced-none = Le comptoir a de nouvelles clés. Vous n’avez aucun code à imprimer.
code-replaced-publish = Les nouveaux codes ne fonctionneront qu’une fois le fichier de { $site } republié : allod admin domain > allod.json
code-risk-unfiled = Un de vos relais n’accepte pas vos codes : vos clients risquent de ne pas pouvoir s’en servir. Vérifiez la date et l’heure de cet ordinateur, et que le relais fonctionne.
code-risk-down = Personne ne peut se relier par ce code en ce moment : toutes les partitions où il mène sont arrêtées. Il fonctionnera de nouveau dès que l’une d’elles reviendra ou qu’un Allod en réserve aura pris le relais.
code-risk-one-shard = Ce code ne mène qu’à une seule de vos partitions. Personne ne peut s’en servir tant qu’elle est arrêtée, ou servie par un Allod en réserve dont le code n’a pas l’adresse. Un nouveau code mène à plusieurs.
code-risk-one-computer = Il manque à ce code une adresse qu’Allod donne aujourd’hui. Si c’est celle de votre Allod en réserve, personne ne peut se servir du code tant que celui-ci est en service. Un nouveau code les contient toutes.
code-only-unfiled = un relais ne l’accepte pas
code-only-down = ses partitions sont arrêtées
code-only-one-shard = une seule partition
code-only-one-computer = il lui manque une adresse
code-not-drawn = { $why ->
        [locale] Le code QR demande un terminal en UTF-8
       *[size] Cette fenêtre est trop petite pour le code QR
    } : ajoutez --png FICHIER
code-removed = Le code est retiré. Toute personne qui le scanne en sera informée, et les clients qui l’ont déjà utilisé restent reliés.
code-none = Vous n’avez pas de code de comptoir. Pour en créer un : allod code add --ask contact/me/email --purpose livraison
code-column-id = Code
code-column-asks = Demande
code-column-reach = Adresse
code-from-internet = publique
code-from-network = ce réseau seulement
code-from-computer = cet ordinateur seulement
code-from-nowhere = n’est plus la vôtre

## Aide.

help-code = Ajouter, lister, afficher ou retirer les codes QR que vos clients scannent au comptoir
help-code-list = Lister vos codes
help-code-add = Créer un code, avec la demande d’informations que reçoit toute personne qui s’en sert
help-code-add-front = Inscrire cette multiadresse à la place de celles d’Allod, pour un nom ou un répartiteur de charge placé devant toutes les partitions ; peut être répété
help-code-show = Afficher de nouveau un code
help-code-remove = Retirer un code
help-code-replace = Remplacer chaque code par un nouveau, si quelqu’un a pu accéder à votre Allod, ou détient une sauvegarde et vos 24 mots
help-any-code = L’identifiant d’un code de comptoir, ou son début
help-code-png = Écrire le code QR dans ce fichier PNG
help-code-svg = Écrire le code QR dans ce fichier SVG

## La page.

page-code-lead = Avec un relais, vos clients peuvent prêter même si Allod est éteint ou verrouillé. Vous le voyez à votre retour.
page-code-made = Création : { $day }
page-code-picture = Code à scanner par les clients
page-code-as-text = Afficher en texte
page-code-print = Imprimer l’affiche
page-code-another = Nouveau code
page-code-reach-internet = Testez-le depuis un autre réseau avant de l’imprimer.
page-code-reach-network = Il ne marche que sur votre réseau. Ailleurs, vos clients ne peuvent ni se relier ni rien reprendre. <a href="/settings/reach">Réglez l’accès</a>, puis créez un nouveau code.
page-code-reach-computer = Il ne marche que sur cet ordinateur. <a href="/settings/reach">Réglez l’accès</a>, puis créez un nouveau code.
page-code-reach-demo = Ce code ne marche que dans la démonstration : votre téléphone ne peut pas l’utiliser.
page-code-reach-nowhere = Son adresse n’est plus utilisée : il risque de ne plus marcher. Créez et imprimez un nouveau code.
page-code-lasts = Durée
page-code-days = { $count ->
    [one] Un jour
   *[other] { $count } jours
 }
page-code-make = Créer le code
page-code-added = Votre code est prêt.
page-code-print-how = Vérifiez de temps en temps que personne n’a collé un autre code par-dessus.
page-code-withdraw-title = Retirer ce code ?
page-code-withdraw-how = Tous ses exemplaires cessent de marcher, pour de bon. Les clients qui l’ont utilisé restent reliés.
page-code-withdrawn = Le code est retiré.
page-code-risk-down = Personne ne peut se relier par ce code en ce moment : tous les groupes de clients où il mène sont arrêtés.
page-code-risk-one-group = Ce code ne mène qu’à un groupe de clients, et peut ne pas marcher tant que son ordinateur est arrêté. Un nouveau code mène à plusieurs.
page-code-replace = Remplacer tous les codes
page-code-replace-title = Remplacer tous les codes ?
page-code-replace-why = Avec une copie des fichiers d’Allod sur cet ordinateur, quelqu’un pourrait se faire passer pour vous grâce à un ancien code.
page-code-replace-how = Les codes imprimés et les invitations en cours par un relais cessent de fonctionner. Vos clients restent reliés, mais les nouveaux dont le prêt ne vous est pas parvenu devront scanner de nouveau.
page-code-replaced = Vos codes sont remplacés. Retirez les anciens, et imprimez ceux-ci.
page-code-replaced-publish = Téléchargez ensuite allod.json dans les réglages, et déposez-le sur votre site.
page-code-dead-now = Les téléphones ne peuvent plus utiliser le code de comptoir créé le { $day }. Imprimez-en un nouveau.
node-code-beyond-phones = Un code ne peut pas demander { $what }, car vos clients ne peuvent pas y répondre sur un téléphone.
    .try = la même commande sans cela, puis allod ask une fois le client relié
code-too-much-for-phones = Ce code demande une information qu’un téléphone ne peut pas fournir. Créez-en un nouveau.
page-code-no-camera = Sans lien
page-code-opens = L’appareil photo ouvre
page-code-sheet-address = Scannez pour nous prêter votre adresse
page-code-sheet-details = Scannez pour nous prêter vos informations
page-code-sheet-connect = Scannez pour vous relier à nous
page-code-sheet-opens = Ouvre { $app }
page-code-sheet-in-allod = Avec l’application Allod
app-none = Sans adresse d’application, l’appareil photo d’un téléphone n’ouvrira rien. Pour la définir : allod admin app URL
app-opens = Vos codes et invitations ouvrent { $app }
app-code-opens = L’appareil photo d’un téléphone l’ouvre dans { $app }.
app-print-again = Les codes déjà imprimés ne changent pas : réimprimez-les.
app-page-title = Adresse de l’application
app-page-why = Vos codes et invitations ouvrent Allod à cette adresse. Sans elle, l’appareil photo d’un téléphone n’ouvre rien.
app-page-label = Où vos clients trouvent Allod
app-page-trust = Prenez celle des commerces voisins, pas votre site ni celui de votre relais. Qui fournit l’application pourrait lire ce que vos clients y gardent.
app-page-saved = Vos codes et invitations ouvrent désormais cette application.
app-page-none = Sans adresse d’application, l’appareil photo d’un téléphone n’ouvrira rien.
app-page-set = Définir l’adresse
help-admin-app = Afficher ou définir l’adresse de l’application qu’ouvrent vos codes et invitations
help-admin-app-url = Où vos clients trouvent Allod, par exemple https://app.example ; choisissez un site indépendant
help-admin-app-remove = Retirer l’adresse ; l’appareil photo d’un téléphone n’ouvrira plus rien
