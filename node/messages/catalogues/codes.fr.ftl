## Erreurs.

code-only-companies = Seule une entreprise a un code de comptoir.
    .try = allod invite, qui crée une invitation à usage unique
code-too-many = Vous avez déjà { $most } codes de comptoir. C’est le maximum.
    .try = allod code, puis allod code remove avec un code qui ne sert plus
code-not-found = Vous n’avez pas de code de comptoir { $id }.
    .try = allod code
code-withdrawn = L’entreprise a retiré ce code.
    .try = demander à l’entreprise son code actuel
code-unknown-there = L’ordinateur qui se trouve à l’adresse de ce code ne le connaît pas.
    .try = demander à l’entreprise son code actuel
code-not-proved = L’ordinateur qui a répondu n’a pas prouvé qu’il est à l’origine de ce code.
    .try = un autre réseau, ou demander à l’entreprise son code actuel
code-silent = Personne n’a répondu à l’adresse de ce code.
    .try = vérifier que cet ordinateur est en ligne ; s’il l’est, prévenir l’entreprise
code-busy = L’entreprise ne peut accueillir personne par ce code pour le moment. Elle est occupée, ou le code est désactivé.
    .try = la même chose dans un quart d’heure, ou demander une invitation à l’entreprise
code-declined = Vous avez choisi de ne pas vous relier.
    .try = allod accept avec le même code, si vous changez d’avis
code-none-to-draw = Vous n’avez pas encore de code de comptoir.
    .try = allod code add --ask contact/me/email --purpose livraison --png code.png
code-which = Vous avez plusieurs codes de comptoir : dites lequel vous voulez.
    .try = allod code show { $id } --png code.png

## Affichage.

code-how = Imprimez ce code. Tout le monde peut s’en servir pour se relier à vous, sans que personne ait à confirmer ici.
    Il est valable jusqu’à ce que vous le retiriez : allod code remove { $id }
code-reach-internet = Il contient une adresse publique. Allod n’a pas vérifié qu’elle mène à vous : essayez-le depuis un autre réseau avant de l’imprimer.
code-reach-market = Il fonctionne depuis n’importe quel réseau, par votre marché, tant que celui-ci répond et que votre Allod est en marche et déverrouillé.
page-code-reach-market = Il fonctionne depuis n’importe quel réseau, par votre marché, tant que celui-ci répond et que votre Allod est en marche et déverrouillé. Vos clients donnent leur accord avant qu’il soit contacté.
code-from-market = par un marché
code-reach-network = Il ne fonctionne que sur votre propre réseau. Pour une lettre, refaites-en un après allod market add URL, ou après allod reach.
code-reach-computer = Il ne fonctionne que sur cet ordinateur. allod doctor dit comment vous rendre joignable ; refaites-en un ensuite.
code-reach-nowhere = Ses adresses ne sont plus celles que donne Allod : il ne fonctionne peut-être plus. Refaites-en un.
code-no-phones = Les téléphones ne peuvent pas utiliser ce code. Il leur en faut un créé après l’ajout d’un marché.
code-dead-for-phones = Les téléphones ne peuvent plus utiliser ce code : vous avez retiré tous ses marchés. Imprimez-en un nouveau.
code-dead-listed = Les téléphones ne peuvent plus utiliser { $codes } : vous avez retiré tous { $count ->
    [one] ses
   *[other] leurs
} marchés. Ajoutez un marché, puis imprimez de nouveaux codes : allod code add
code-replace-ask = Tous vos codes imprimés cesseront de fonctionner, comme les invitations en cours qui passent par un marché. Remplacer tous les codes de comptoir ?
code-replaces = { $new } remplace { $old }.
code-replaced = Retirez les anciens codes, et imprimez les nouveaux : allod code show ID --png code.png
code-replaced-none = Le comptoir a de nouvelles clés. Vous n’avez aucun code à imprimer.
code-replaced-publish = Le fichier de { $site } désigne encore l’ancien comptoir. Republiez-le sans attendre : allod domain > allod.json
code-risk-down = Personne ne peut se relier par ce code en ce moment : toutes les partitions où il mène sont arrêtées. Il fonctionnera de nouveau dès que l’une d’elles reviendra ou qu’un Allod en réserve aura pris le relais.
code-risk-one-shard = Ce code ne mène qu’à une seule de vos partitions. Personne ne peut s’en servir tant qu’elle est arrêtée, ou servie par un Allod en réserve dont le code n’a pas l’adresse. Un nouveau code mène à plusieurs.
code-risk-one-computer = Il manque à ce code une adresse qu’Allod donne aujourd’hui. Si c’est celle de votre Allod en réserve, personne ne peut se servir du code tant que celui-ci a le relais. Un nouveau code les contient toutes.
code-risk-market = Par le marché, ce code ne mène qu’à la partition qui l’a créé. Tant qu’elle est arrêtée et qu’aucun Allod en réserve n’a pris le relais, personne ne peut se relier par cette voie.
code-only-down = ses partitions sont arrêtées
code-only-one-shard = une seule partition
code-only-one-computer = il lui manque une adresse
code-only-market = une seule partition
code-too-small = Cette fenêtre est trop petite pour le code QR : ajoutez --png FICHIER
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

help-code = Liste les codes réutilisables de votre entreprise, pour le comptoir ou une lettre
help-code-add = Crée un code, avec la demande d’informations que reçoit toute personne qui s’en sert
help-code-add-front = Inscrire cette multiadresse à la place de celles d’Allod, pour un nom ou un répartiteur de charge placé devant toutes les partitions ; peut être répété
help-code-add-app = Faire du code un lien vers cette adresse, où l’on obtient Allod, pour que l’appareil photo d’un téléphone l’ouvre
help-code-show = Affiche de nouveau un code
help-code-remove = Retire un code
help-code-replace = Remplace chaque code par un nouveau, si quelqu’un détient peut-être une de vos sauvegardes et vos 24 mots
help-any-code = L’identifiant d’un code de comptoir, ou son début
help-code-png = Écrire le code QR dans ce fichier PNG
help-code-svg = Écrire le code QR dans ce fichier SVG

## La page.

page-code-title = Vos clients se relient par votre code
page-code-lead = Posez-le sur le comptoir ou mettez-le dans une lettre. Vous n’avez rien à confirmer, mais Allod doit être en marche et déverrouillé.
page-code-made = Création : { $day }
page-code-picture = Code à scanner par les clients
page-code-as-text = Son texte, pour un e-mail ou un site
page-code-print = L’imprimer
page-code-withdraw = Retirer ce code
page-code-another = Créer un autre code
page-code-accounts = Une personne reliée par un code n’a pas encore de compte chez vous, et peut se donner n’importe quel nom. Comparez les six mots de sa page avant de lui en rattacher un.
page-code-reach-internet = Il contient une adresse publique. Allod n’a pas vérifié qu’elle mène à vous : essayez-le depuis un autre réseau avant de l’imprimer.
page-code-reach-network = <b>Ce code ne fonctionne que sur votre propre réseau,</b> comme le Wi-Fi de la boutique. Ailleurs, vos clients ne peuvent ni se relier, ni vous dire qu’ils reprennent quelque chose. <a href="/settings/reach">Choisissez comment vos clients vous joignent</a>, puis créez un nouveau code.
page-code-reach-computer = <b>Ce code ne fonctionne que sur cet ordinateur.</b> Ajoutez un marché dans les réglages, ou faites régler Allod pour que d’autres puissent le joindre. Créez ensuite un nouveau code.
page-code-reach-nowhere = <b>L’adresse de ce code n’est plus celle que donne Allod :</b> il ne fonctionne peut-être plus. Créez-en un nouveau, et remplacez ce que vous avez imprimé.
page-code-asks-nothing = Il ne demande rien.
page-code-needed = Nécessaire
page-code-optional = Facultatif
page-code-purpose = Pour quoi
page-code-lasts = Pour combien de temps
page-code-days = { $count ->
    [one] Un jour
   *[other] { $count } jours
 }
page-code-no-end = Jusqu’à la reprise
page-code-new-title = Créez un code pour votre comptoir
page-code-new-lead = Vous l’imprimez une fois. Chaque personne qui le scanne se relie à vous, reçoit cette demande d’informations et décide de ce qu’elle prête.
page-code-make = Créer le code
page-code-added = Votre code est prêt.
page-code-print-title = Imprimez votre code
page-code-print-how = Imprimez cette page depuis votre navigateur, avec Ctrl+P. Seule la feuille ci-dessous sera imprimée. Jetez-y un œil de temps en temps : quelqu’un pourrait coller un autre code par-dessus.
page-code-link = Indiquer à vos clients où trouver Allod
page-code-app = Adresse web où trouver Allod (facultatif)
page-code-app-hint = Elle figure sur votre affiche, et l’appareil photo d’un téléphone y ouvre Allod. Choisissez un site de confiance, ni le vôtre ni celui de votre marché : qui fournit l’application pourrait lire ce que vos clients y gardent.
page-code-sheet-title = Reliez-vous à { $name } avec Allod
page-code-sheet-what = Allod est un logiciel gratuit qui garde vos informations sur votre téléphone ou votre ordinateur. Au lieu de remplir un formulaire, vous ne nous prêtez que ce que vous choisissez.
page-code-sheet-get = Vous ne l’avez pas encore ? Il se trouve sur <b>{ $app }</b>. Visez ce code avec l’appareil photo de votre téléphone pour y aller.
page-code-sheet-ask = Vous ne l’avez pas encore ? Demandez-nous où le trouver.
page-code-sheet-how = Dans Allod, choisissez « Relier une entreprise », puis scannez ce code. Vous pouvez aussi le prendre en photo pour le faire chez vous.
page-code-sheet-yours = Vous voyez ce que nous demandons, et pourquoi, avant de prêter quoi que ce soit. Vous pouvez le reprendre à tout moment.
page-code-withdraw-title = Retirer ce code ?
page-code-withdraw-how = Toute personne qui le scannera ensuite apprendra qu’il est retiré, où qu’il soit imprimé. C’est définitif. Les clients venus par ce code restent reliés.
page-code-keep = Le garder
page-code-withdrawn = Le code est retiré.
page-code-replace = Remplacer tous les codes
page-code-replace-title = Remplacer tous les codes ?
page-code-replace-why = À faire si quelqu’un détient peut-être une de vos sauvegardes et vos 24 mots. Il pourrait se faire passer pour vous auprès de qui scanne un ancien code.
page-code-replace-how = Chaque nouveau code demande les mêmes informations. Les codes imprimés cessent de fonctionner, comme les invitations en cours par un marché. Vos clients restent reliés.
page-code-keep-all = Les garder
page-code-replaced = Vos codes sont remplacés. Retirez les anciens, et imprimez ceux-ci.
page-code-replaced-publish = Vos codes sont remplacés. Retirez les anciens, et imprimez ceux-ci. Téléchargez ensuite allod.json dans les Réglages, et déposez-le de nouveau sur votre site.
page-code-dead-now = Les téléphones ne peuvent plus utiliser le code de comptoir créé le { $day }. Imprimez-en un nouveau.
page-code-words = Vos six mots
page-code-words-how = Cette relation est née d’un code de comptoir ou d’une offre choisie. Avant de vous rattacher à votre compte, { $peer } comparera ces mots avec vous. Si l’entreprise en voit d’autres, vous êtes en relation avec quelqu’un d’autre.
