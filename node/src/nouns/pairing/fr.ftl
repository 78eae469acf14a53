## Erreurs.

bad-expiry = Une invitation est valable de 1 à { $most_s } secondes.
    .try = --expires 10m
connected-already = Vous et { $peer } êtes déjà en relation.
    .try = allod peers show { $peer } ; si c’est quelqu’un d’autre, la même chose avec --name et un autre nom
broken-off = L’autre côté s’est arrêté avant qu’il y ait des mots à comparer. Vous êtes peut-être déjà en relation.
    .try = allod peers
too-many-open = { $most } invitations ou appairages sont ouverts, le maximum à la fois.
    .try = allod invitations cancel
not-an-invitation = Ceci n’est pas une invitation : elle commence par « { $begins } », et une invitation commence par « ALLOD: ».
    .try = le texte que montre allod invite
invitation-cut = Ceci est le début d’une invitation ; la fin manque.
    .try = la copier en entier, ou utiliser --image
invitation-damaged = Un caractère de cette invitation est faux.
    .try = la copier de nouveau, ou utiliser --image
invitation-newer = Cette invitation vient d’un Allod plus récent (format { $version }).
    .try = un Allod plus récent ici aussi
invitation-expired = { $seconds ->
    [0] Cette invitation n’est plus valable.
    [one] Cette invitation a pris fin il y a { $seconds } seconde.
   *[other] Cette invitation a pris fin il y a { $seconds } secondes.
 }
    .try = demander à l’autre côté de relancer allod invite ; s’il vient de le faire, une des deux horloges est fausse
invitation-used = Cette invitation a déjà servi. Si ce n’était pas vous, quelqu’un d’autre a essayé.
    .try = en demander une nouvelle, par un autre canal
invitation-own = Cette invitation est la vôtre.
    .try = allod accept sur le nœud de l’autre personne
inviter-silent = Personne n’a répondu aux adresses de cette invitation.
    .try = allod invite en cours de l’autre côté, et les deux sur un réseau qui les relie
no-address = Personne ne pourrait utiliser une invitation depuis un autre ordinateur : Allod n’écoute nulle part.
    .try = allod run --listen /ip4/0.0.0.0/tcp/0, ou allod accept avec le code de l’autre côté
pairing-failed = L’autre côté n’est pas celui qui a fait cette invitation, ou la connexion s’est interrompue.
    .try = une nouvelle invitation
words-differ = Pas d’appairage : vous avez dit que les mots diffèrent.
    .try = une nouvelle invitation, vue sur l’écran même de l’autre personne
other-declined = Pas d’appairage : l’autre personne a dit non.
    .try = une nouvelle invitation, si les deux le veulent
pairing-timed-out = Pas d’appairage : personne n’a confirmé à temps.
    .try = une nouvelle invitation, les deux personnes devant leur écran
pairing-unheard = Vous avez confirmé, et { $peer } n’a pas donné de nouvelles à temps. L’appairage reste en attente jusqu’à ce qu’il en donne, 30 jours au plus.
    .try = allod peers show { $peer }
no-such-pairing = Il n’y a pas d’appairage ni d’invitation de ce nom.
    .try = allod invitations
pairing-cancelled = Pas d’appairage : l’invitation a été annulée.
    .try = allod invite
cli-not-a-picture = { $file } n’est pas une image PNG ou JPEG.
    .try = une photo ou une capture d’écran, ou coller le texte
cli-picture-too-large = { $file } est plus grand qu’une image ne peut l’être.
    .try = une image plus petite, ou coller le texte
cli-no-code = Aucun code QR n’a pu être lu dans { $file } ({ $width } x { $height }).
    .try = plus près, plus droit, ou coller le texte
cli-other-code = L’image contient un code QR, mais pas une invitation Allod (il commence par « { $begins } »).
    .try = une image du code que montre allod invite
cli-code-too-long = L’invitation est plus longue que ce qu’un code QR peut contenir.
    .try = moins d’adresses : allod run avec un seul --listen

## Affichage.

ask-invitation = Invitation (le texte qui commence par ALLOD:) :{" "}
ask-invitation-rest = La fin manque. La suite :{" "}
invite-how = Montrez ceci à l’autre personne, ou envoyez-le ; là-bas : allod accept
    Valable jusqu’au { $expires }, tant que cette commande tourne.
invite-too-small = Cette fenêtre est trop petite pour le code QR : allod invite --png FICHIER
invite-here = Personne ne peut utiliser ce code depuis un autre ordinateur.
invite-ways = Voulez-vous
      1  laisser désormais les autres ordinateurs joindre celui-ci, et leur montrer le code
      2  taper plutôt le code de l’entreprise
ask-way = 1 ou 2 ?{" "}
invite-picture = Le code QR est dans { $file }.
accept-calling = Appel de l’autre côté…
pairing-compare = Les deux écrans doivent montrer les mêmes mots :
pairing-account = Il s’agit du compte « { $account } ». Si ce n’est pas le bon compte, dites non.
pairing-with = Vous vous reliez à { $peer }.
pairing-ask = L’autre écran montre-t-il les mêmes ?
pairing-waiting = En attente de la confirmation de l’autre personne…
pairing-done = Vous voilà en relation avec { $peer }.
pairing-next = Rien n’est encore prêté. Pour prêter quelque chose : allod grant { SHELL($peer) } genre/id/champ --purpose FINALITÉ
    Pour demander quelque chose : allod ask { SHELL($peer) } genre/id/champ --purpose FINALITÉ
pairing-others = { $count ->
    [one] Quelqu’un d’autre a essayé cette invitation une fois.
   *[other] Quelqu’un d’autre a essayé cette invitation, { $count } fois.
 } Si ce n’était pas vous, demandez-en une nouvelle par un autre canal.
invitations-cancelled = Toutes les invitations ouvertes sont annulées.
no-invitations = Il n’y a pas d’invitations.
invitation-state-open = ouverte
invitation-state-used = utilisée
invitation-state-expired = finie
invitation-state-cancelled = annulée

## Événements et historique.

event-paired = appairé avec { $peer }
event-pairing = un appairage avance
log-paired = a confirmé les mots ; se nomme { $name } (non prouvé)

## Aide.

help-invite = Montre une invitation, attend l’autre côté, et demande si les mots sont les mêmes
help-invite-png = Écrire le code QR dans ce fichier PNG
help-invite-svg = Écrire le code QR dans ce fichier SVG
help-invite-expires = Combien de temps elle vaut [sinon 2m]
help-invite-account = Le compte du client, qui lui est montré avant de confirmer
help-accept = Accepte une invitation
help-accept-text = Le texte de l’invitation, même en plusieurs morceaux [sinon il est demandé, ou lu sur l’entrée standard]
help-accept-image = Une photo ou une capture d’écran du code QR
help-invitations = Les invitations récentes
help-invitations-cancel = Annule toutes celles qui sont ouvertes
