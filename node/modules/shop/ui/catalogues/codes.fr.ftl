## Affichage.

code-how = Imprimez ce code. Tout le monde peut s’en servir pour se relier à vous, sans que personne ait à confirmer ici.
    Il est valable jusqu’à ce que vous le retiriez : allod code remove { $id }
code-reach-internet = Il contient une adresse publique. Allod n’a pas vérifié qu’elle mène à vous : essayez-le depuis un autre réseau avant de l’imprimer.
code-reach-relay = Il fonctionne depuis n’importe quel réseau, par votre relais. Quand votre Allod est arrêté ou verrouillé, les prêts vous y attendent. Après deux semaines d’absence, le code n’accueille plus de nouveaux clients.
code-reach-network = Il ne fonctionne que sur votre propre réseau. Pour une lettre, refaites-en un après allod relay add URL, ou après avoir choisi une adresse publique (allod admin reach --help).
code-reach-computer = Il ne fonctionne que sur cet ordinateur. allod doctor dit comment vous rendre joignable ; refaites-en un ensuite.
code-reach-nowhere = Ses adresses ne sont plus celles que donne Allod : il ne fonctionne peut-être plus. Refaites-en un.
code-replaced = Retirez les anciens codes, et imprimez les nouveaux : allod code show ID --png code.png
code-replaced-publish = Les nouveaux codes ne fonctionneront qu’une fois le fichier de { $site } republié : allod admin domain > allod.json
code-risk-down = Personne ne peut se relier par ce code en ce moment : l’Allod où il mène est arrêté. Il fonctionnera de nouveau dès que cet Allod reviendra ou qu’un Allod en réserve aura pris le relais.
## Erreurs.

code-none-to-draw = Vous n’avez pas encore de code de comptoir.
    .try = allod code add --ask contact/me/email --purpose livraison --png code.png
code-which = Vous avez plusieurs codes de comptoir : dites lequel vous voulez.
    .try = allod code show { $id } --png code.png

## Affichage.

page-code-reach-relay = Tout réseau
code-from-relay = par un relais
code-replace-ask = Vos codes imprimés et les invitations en cours par un relais cesseront de fonctionner. Les nouveaux clients dont le prêt ne vous est pas parvenu devront scanner de nouveau. Remplacer tous les codes de comptoir ?
code-replaces = { $new } remplace { $old }.
code-replaced-none = Le comptoir a de nouvelles clés. Vous n’avez aucun code à imprimer.
code-risk-unfiled = Un de vos relais n’accepte pas vos codes : vos clients risquent de ne pas pouvoir s’en servir. Vérifiez la date et l’heure de cet ordinateur, et que le relais fonctionne.
code-risk-one-computer = Il manque à ce code une adresse qu’Allod donne aujourd’hui. Si c’est celle de votre Allod en réserve, personne ne peut se servir du code tant que celui-ci est en service. Un nouveau code les contient toutes.
code-only-unfiled = un relais ne l’accepte pas
code-only-down = sa partition est arrêtée
code-only-one-computer = il lui manque une adresse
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
help-code-add-front = Inscrire cette multiadresse à la place de celles d’Allod, pour un nom ou un répartiteur de charge placé devant lui et les Allod en réserve ; peut être répété
help-code-show = Afficher de nouveau un code
help-code-remove = Retirer un code
help-code-replace = Remplacer chaque code par un nouveau, si quelqu’un a pu accéder à votre Allod, ou détient une sauvegarde et vos 24 mots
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
page-code-risk-down = Personne ne peut se relier par ce code en ce moment : l’Allod où il mène est arrêté.
page-code-replace = Remplacer tous les codes
page-code-replace-title = Remplacer tous les codes ?
page-code-replace-why = Avec une copie des fichiers d’Allod sur cet ordinateur, quelqu’un pourrait se faire passer pour vous grâce à un ancien code.
page-code-replace-how = Les codes imprimés et les invitations en cours par un relais cessent de fonctionner. Vos clients restent reliés, mais les nouveaux dont le prêt ne vous est pas parvenu devront scanner de nouveau.
page-code-replaced = Vos codes sont remplacés. Retirez les anciens, et imprimez ceux-ci.
page-code-replaced-publish = Téléchargez ensuite allod.json dans les réglages, et déposez-le sur votre site.
page-code-no-camera = Sans lien
page-code-opens = L’appareil photo ouvre
page-code-sheet-address = Scannez pour nous prêter votre adresse
page-code-sheet-details = Scannez pour nous prêter vos informations
page-code-sheet-connect = Scannez pour vous relier à nous
page-code-sheet-opens = Ouvre { $app }
page-code-sheet-in-allod = Avec l’application Allod
app-code-opens = L’appareil photo d’un téléphone l’ouvre dans { $app }.
app-page-set = Définir l’adresse
