## Erreurs.

invite-needs-code = Une invitation est valable une heure au plus. Pour un e-mail, utilisez un code de comptoir, valable jusqu’à ce que vous le retiriez.{ $account ->
        [0] {""}
       *[other] {" "}Une fois le client relié, attribuez-lui son compte avec allod peer account.
    }
    .try = { $example }
invite-nothing-asked = Vous avez indiqué un but, mais rien à demander.
    .try = la même commande avec --ask contact/me/email
cli-not-a-picture = { $file } n’est pas une image PNG ou JPEG.
    .try = une photo ou une capture d’écran, ou coller le texte
cli-picture-too-large = L’image { $file } est trop grande.
    .try = une image plus petite, ou coller le texte
cli-no-code = Aucun code QR n’a pu être lu dans { $file } ({ $width } x { $height }).
    .try = une photo prise de plus près et bien en face, ou coller le texte
cli-other-code = L’image contient un code QR, mais pas une invitation Allod (il commence par « { $begins } »).
    .try = une image du code que montre allod peer invite
cli-code-too-long = L’invitation est plus longue que ce qu’un code QR peut contenir.
    .try = moins d’adresses : allod start avec un seul --listen

## Affichage.

ask-invitation-rest = La fin manque. La suite :{" "}
invite-how = Montrez ceci à l’autre personne, ou envoyez-le-lui. Elle tapera : allod peer accept
    Valable jusqu’au { $expires }, tant que cette commande tourne.
invite-unseen = L’invitation n’a pas pu s’afficher : la sortie est fermée. Elle a été retirée.
    .try = allod peer invite, avec sa sortie à l’écran ou dans un fichier
invite-not-drawn = { $why ->
        [locale] Le code QR demande un terminal en UTF-8
       *[size] Cette fenêtre est trop petite pour le code QR
    } : allod peer invite --png FICHIER
invite-here = Personne ne peut utiliser ce code depuis un autre ordinateur.
invite-reach-none = Pour quelqu’un dans un autre domicile, il faut un relais qui répond : allod relay add URL
invite-reach-relay = Votre code indique votre relais : il fonctionne donc depuis n’importe quel réseau.
invite-ways = Voulez-vous
      1  laisser désormais les autres ordinateurs joindre celui-ci, et leur montrer le code
         (un Wi-Fi public pourrait alors le reconnaître)
      2  taper plutôt le code de l’entreprise
invite-picture = Le code QR est dans { $file }.
moved-caught-up = Tout ce qui attendait lui est parvenu.
moved-not-caught-up = Tout ce qui attendait n’est pas encore confirmé.
    .try = allod peer show { $peer }
pairing-by-code = N’importe qui peut imprimer un code, ou en coller un sur un autre. Se relier ne prête rien, et toute demande d’informations attendra votre réponse.
invitations-cancelled = Toutes les invitations ouvertes sont annulées.
invitation-state-open = ouverte
invitation-state-used = utilisée
invitation-state-expired = expirée
invitation-state-cancelled = annulée

## La page, pour qui a scanné un code de comptoir.

accept-address-only-for-order = --address ne sert que pour une commande en ligne. Rien n’a été envoyé.
    .try = la même commande sans cette option
accept-order-needs-lend = C’est la page de commande de { $site }, qui a besoin d’une adresse. Rien n’a été envoyé.
    .try = allod peer accept --lend avec le même lien
accept-order-ask = Envoyer cette commande à { $address } ?
accept-order-also = { $peer } reçoit aussi { $things }.
accept-order-type = Ne le saisissez que sur { $site }, avec { $town } comme ville.
loan-column-parcel = Code colis
loan-column-order = Commande
