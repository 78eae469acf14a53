## Erreurs.

bad-expiry = Une invitation est valable de 1 à { $most_s } secondes.
    .try = --expires 1h
connected-already = Vous et { $peer } êtes déjà en relation.
    .try = allod peer show { $peer } ; si c’est quelqu’un d’autre, ou qu’on ne vous y connaît plus, la même commande avec --name et un autre nom
broken-off = L’échange s’est interrompu avant l’affichage des six mots. Vous êtes peut-être déjà en relation.
    .try = allod peer list
too-many-open = Vous avez déjà { $most } invitations en cours. C’est le maximum.
    .try = allod peer invitation cancel
not-an-invitation = Ce texte commence par « { $begins } ». Une invitation commence par « ALLOD: ».
    .try = le texte que montre allod peer invite
invitation-cut = Il manque la fin de cette invitation.
    .try = la copier en entier, ou utiliser --image
invitation-damaged = Un caractère de cette invitation est faux.
    .try = la copier de nouveau, ou utiliser --image
code-older = Ce code vient d’un ancien Allod, et ne fonctionne plus.
    .try = demandez son nouveau code à l’entreprise
invitation-newer = Cette invitation vient d’un Allod plus récent (format { $version }).
    .try = un Allod plus récent ici aussi
invitation-expired = { $seconds ->
    [0] Cette invitation n’est plus valable.
    [one] Cette invitation a expiré il y a { $seconds } seconde.
   *[other] Cette invitation a expiré il y a { $seconds } secondes.
 }
    .try = demander une nouvelle invitation ; si elle est toute récente, vérifier les deux horloges
invitation-used = Cette invitation a déjà servi. Si ce n’était pas vous, quelqu’un d’autre a essayé.
    .try = en demander une nouvelle, par un autre moyen
invitation-own = Cette invitation est la vôtre.
    .try = allod peer accept sur l’ordinateur de l’autre personne
inviter-silent = Personne n’a répondu aux adresses de cette invitation.
    .try = vérifier qu’allod peer invite tourne encore en face, et que son réseau est joignable
moved-not-proved = L’ordinateur aux adresses de cette invitation n’a pas prouvé qu’il est { $peer }. Rien n’a changé.
    .try = une invitation envoyée directement par { $peer } (une grande entreprise doit la créer sur l’ordinateur qui vous connaît) ; si toutes ses données sont perdues, reliez-vous de nouveau : allod peer accept sans --moved
moved-silent = Personne n’a répondu pour { $peer } aux adresses de cette invitation. Rien n’a changé.
    .try = vérifiez que cet ordinateur est en ligne, et demandez à { $peer } si son Allod tourne
no-address = Personne ne pourrait utiliser votre invitation : Allod n’écoute sur aucune adresse.
    .try = allod doctor, qui dit comment écouter, ou allod peer accept avec le code de l’autre partie
pairing-failed = La connexion a été coupée, ou l’ordinateur qui a répondu n’est pas à l’origine de cette invitation.
    .try = une nouvelle invitation
words-differ = La mise en relation a échoué : vous avez dit que les mots diffèrent.
    .try = une nouvelle invitation, vue sur l’écran même de l’autre personne
other-declined = La mise en relation a échoué : l’autre personne a dit non.
    .try = une nouvelle invitation, si les deux le veulent
pairing-timed-out = La mise en relation a échoué : personne n’a confirmé à temps.
    .try = une nouvelle invitation, les deux personnes devant leur écran
pairing-unheard = Vous avez confirmé, mais { $peer } n’a pas encore répondu. Allod attendra jusqu’à 30 jours.
    .try = allod peer show { $peer }
no-such-pairing = Cette invitation n’existe pas.
    .try = allod peer invitation list
pairing-cancelled = La mise en relation a échoué : l’invitation a été annulée.
    .try = allod peer invite

## Affichage.

ask-invitation = Invitation (le texte qui commence par ALLOD:) :{" "}
ask-way = 1 ou 2 ?{" "}
accept-calling = Connexion en cours…
accept-missed = Allod n’arrive pas à joindre { $peers } en ce moment. Si cette invitation vient de là, utilisez-la avec : allod peer accept --moved NOM
moved-how = Allod va chercher { $peer } à { $addresses }. Personne d’autre ne peut se faire passer pour { $peer }.
    Quiconque s’y trouve apprendra que vous cherchez une entreprise que vous connaissez, mais rien de ce que vous prêtez.
moved-ask = Cette invitation a-t-elle été envoyée par { $peer } ?
moved-done = { $peer } a prouvé son identité à sa nouvelle adresse.
pairing-compare = Les deux écrans doivent montrer les mêmes mots :
pairing-account = Il s’agit du compte « { $account } ». Si ce n’est pas le bon compte, dites non.
pairing-with = Vous vous reliez à { $peer }.
pairing-ask = L’autre écran montre-t-il les mêmes mots ?
pairing-waiting = En attente de la confirmation de l’autre personne…
pairing-done = Vous voilà en relation avec { $peer }.
pairing-next = Rien n’est encore prêté. Pour prêter quelque chose : allod lend { SHELL($peer) } contact/me/city --purpose livraison
    Pour demander quelque chose : allod ask { SHELL($peer) } contact/me/city --purpose livraison
pairing-others = { $count ->
    [one] Quelqu’un d’autre a essayé cette invitation une fois.
   *[other] Quelqu’un d’autre a essayé cette invitation, { $count } fois.
 } Si ce n’était pas vous, demandez-en une nouvelle par un autre moyen.
no-invitations = Il n’y a pas d’invitations.

## Événements et historique.

event-paired = vous voilà en relation avec { $peer }
log-paired-by-code = mise en relation par un code de comptoir ; se nomme { $name } (non vérifié)
log-paired = a confirmé les mots ; se nomme { $name } (non vérifié)

## Aide.

help-pair = Vous relier à une entreprise ou à une personne, par son invitation ou la vôtre
help-pair-text = Son invitation, ou un lien ou un message qui la contient ; - lit l’entrée standard [par défaut : afficher la vôtre]
help-pair-image = Une photo ou une capture d’écran de son code QR
help-pair-more = D’un côté on affiche une invitation, de l’autre on l’accepte. Pour les autres options : allod peer invite --help et allod peer accept --help.
help-peer-invite = Afficher une invitation pour vous relier à une entreprise ou à une personne
help-peer-invite-png = Écrire le code QR dans ce fichier PNG
help-peer-invite-svg = Écrire le code QR dans ce fichier SVG
help-peer-invite-expires = Durée de validité de l’invitation, 1h au plus [par défaut : 2m]
help-peer-invite-account = Le compte du client : il le voit avant de confirmer, et --about l’accepte
help-peer-invite-customer = Votre propre numéro pour ce client, qu’il ne voit jamais. Il faut aussi --account
help-any-needed = À demander une fois en relation, comme contact/me/email ; peut être répété
help-any-welcome = Une information facultative ; peut être répété
help-any-in-return = Ce que vous offrez en échange
help-any-lasts = La durée demandée, à partir de la mise en relation : 30d, 1y [par défaut : jusqu’à la reprise]
help-any-own-terms = Les conditions de votre entreprise, par leur nom dans allod terms list
help-peer-accept = Accepter une invitation, ou le code du comptoir d’une entreprise
help-peer-accept-text = L’invitation, ou un lien ou un message qui la contient [par défaut : au clavier ou sur l’entrée standard]
help-peer-accept-image = Une photo ou une capture d’écran du code QR
help-peer-accept-moved = L’invitation vient de cette entreprise, que vous connaissez et qui a déménagé
help-peer-invitation = Lister ou annuler vos invitations
help-peer-invitation-list = Lister vos invitations récentes
help-peer-invitation-cancel = Annuler toutes les invitations en cours

## La page, pour qui a scanné un code de comptoir.

page-by-code-title = Vous relier à { $peer } ?
page-check-in-same = Même entreprise qu’avant.
page-check-in-similar = Ce nom ressemble à { $peer }, que vous connaissez. Allod ne peut pas confirmer qu’il existe un lien entre les deux.
page-check-in-namesake = Allod ne peut pas confirmer qu’il s’agit de { $peer }, que vous connaissez. N’importe qui peut copier un nom.
page-check-in-has = Déjà prêté
page-check-in-has-too = Déjà prêté : { $things }.
page-check-in-has-copy = Cette entreprise a déjà { $things } depuis le { $day }, sans les changements.
page-check-in-more = Prêter davantage
page-check-in-here-title = Prévenir { $peer } que vous êtes là ?
page-check-in-here = Je suis là
page-check-in-only-here = Dire seulement que je suis là
page-check-in-link = Relier
page-words-own-account = Le compte « { $account } » est le mien
page-check-in-own-account = Ce compte est le mien, et j’ai demandé à le relier
page-check-in-nothing-new = Rien de plus n’est prêté.
page-invitation-title = Utiliser cette invitation ?
page-invitation-words = Vous comparerez ensuite six mots. Se relier ne prête rien.
page-receipt = Votre reçu
page-receipt-number = N° { $number }
page-receipt-lent = Prêt
page-receipt-to = Pour
page-receipt-lent-to = Prêté à { $peer }
page-receipt-at = Votre reçu pour { $peer }
page-receipt-received = Bien reçu. Scanné : { $when }
page-receipt-relayed = L’envoi attend au relais, scellé. Vous pouvez fermer Allod.
page-receipt-show = À montrer au comptoir
page-receipt-waiting = En attente de { $peer }
page-receipt-still = Toujours prêté
page-receipt-not-lent-yet = Rien n’est encore prêté
page-receipt-terms = Quand { $peer } aura signé vos conditions, vous pourrez prêter en répondant à sa demande.
page-receipt-terms-answered = { $peer } a répondu à vos conditions. Examinez sa demande pour décider.
page-receipt-not-lent = Pas de prêt
page-receipt-request-over = La demande de { $peer } a pris fin sans prêt.
page-receipt-unanswered = Pas de réponse
page-receipt-unanswered-how = { $peer } n’a pas répondu depuis trois jours. Scannez de nouveau pour savoir si votre prêt l’attend toujours.
page-receipt-unheard = { $peer } ne le sait pas encore.
page-receipt-unconfirmed = Pas encore confirmé. L’envoi attend { $peer } au relais : vous pouvez fermer Allod.
page-receipt-heard = { $peer } a reçu votre décision.
page-receipt-given-back = Rendu
page-receipt-loan-ended = { $peer } a mis fin à ce prêt.
page-receipt-disconnected = { $peer } a mis fin à votre relation.
page-unproven-title = Ce code n’est pas confirmé
page-unproven = Il dit venir de { $peer }, qui ne vous l’a pas confirmé. Il pourrait être à quelqu’un d’autre : vous ne pouvez donc pas vous en servir pour prêter.
page-unproven-how = Un message de { $peer } peut le confirmer. Sinon, prévenez le personnel.
page-unsent = Pas encore envoyé
page-unsent-open = Laissez Allod ouvert.
page-unsent-how = L’envoi partira dès que possible.
check-in-ask = Prévenir { $peer } que vous êtes là ?
check-in-connect-ask = Vous relier à { $peer } ?
check-in-link-ask = Relier le compte « { $account } » chez { $peer } ?
check-in-link-risk = Qui utilise ce compte pourra voir ce que vous prêtez à { $peer }. Si ce lien vient de quelqu’un d’autre, refusez.
check-in-account-not-agreed = Cette invitation vous relierait au compte « { $account } » chez { $peer }. Rien n’a été envoyé, car vous n’avez pas dit qu’il est à vous.
    .try = rouvrez l’invitation et confirmez le compte, ou nommez-le avec --account
look-alike-label = « { $label } » contient des caractères qui en imitent d’autres : on pourrait y voir le compte ou le numéro d’un autre client.
    .try = un compte ou un numéro dans un seul alphabet, sans ces caractères
account-cannot-be-shown = Ce compte contient un caractère invisible ou un guillemet : un client pourrait le prendre pour le sien.
    .try = un compte sans ces caractères
pairing-account-not-agreed = Cette invitation concerne le compte « { $account } ». Rien n’a été relié, car vous n’avez pas dit qu’il est à vous.
    .try = demandez une nouvelle invitation et confirmez le compte, ou nommez-le avec --account
customer-needs-account = Une invitation avec un numéro de client doit aussi nommer un compte, pour que le client voie à qui elle est destinée.
    .try = la même commande avec --account et un nom qu’il connaît, par exemple son identifiant
help-peer-accept-account = Votre compte chez l’entreprise, si l’invitation en nomme un
check-in-here = { $peer } sait que vous êtes là. Rien de plus n’a été prêté.
check-in-lent = { $peer } a bien reçu ce que vous avez prêté.
check-in-relayed = En attente au relais : { $peer } ne l’a pas encore reçu. Vous n’avez pas besoin de rester en ligne.
check-in-unsent = Pas encore envoyé à { $peer }. Allod réessaie tant qu’il est en marche.
check-in-known-already = Ce code est celui de { $peer }, à qui vous êtes déjà relié.
    .try = la même commande sans --name
check-in-not-lent = Rien n’a été prêté à { $peer }.
check-in-awaiting-terms = Rien n’est encore prêté, car { $peer } doit d’abord signer vos conditions. Répondez ensuite à sa demande : allod request list
check-in-terms-answered = Rien n’est encore prêté. { $peer } a répondu à vos conditions : vous pouvez répondre à sa demande avec allod request list
check-in-unanswered = { $peer } n’a pas répondu depuis plus de trois jours, mais peut encore recevoir votre envoi. S’il existe un nouveau code, scannez-le.
check-in-given-back = { $peer } n’a pas accepté. Ce code a peut-être été retiré.
check-in-receipt = À montrer au comptoir : n° { $number }
check-in-lacks = { $peer } demande aussi { $selectors }. Pour le prêter, lancez allod peer accept --lend avec le même code.
check-in-no-value = Rien n’a été prêté, car vous n’avez pas renseigné { $missing }.
    .try = allod set CHEMIN=VALEUR, ou scannez le code sur la page : allod open
check-in-terms-differ = Rien n’a été prêté, car les conditions de { $peer } diffèrent des vôtres.
    .try = la même commande avec --their-terms, pour les signer
check-in-may-be-impostor = Rien n’a été prêté, car { $peer } se fait peut-être passer pour un autre.
    .try = la même commande sans --yes, pour vérifier avant de décider
check-in-needs-words = Avec cette invitation, il faut comparer six mots avant de prêter.
    .try = la même commande sans --lend, puis allod request list
help-peer-accept-lend = Prêter aussi les informations que le code exige, après les avoir affichées
help-peer-accept-their-terms = Signer les conditions de l’entreprise, si le code en contient
help-peer-accept-address = Pour une commande en ligne : l’adresse enregistrée où la livrer, à la place de votre domicile
accept-order-reads = { $peer } lit l’adresse pour l’étiquette, jusqu’au { $day }.
accept-order-code = Votre code colis est { $code }.
accept-order-back = Ou ouvrez ce lien dans l’onglet de votre commande :
loan-order-removed = Son Allod dit avoir supprimé votre adresse pour cette commande.
loan-order-invoiced = Une facture garde votre nom et votre adresse aussi longtemps que le droit fiscal l’exige.
no-preview = Cette invitation n’a aucune demande à afficher avant de vous relier.
    .try = allod peer accept avec la même invitation
preview-damaged = Cette demande est illisible.
    .try = scannez de nouveau le code
words-needed = Vous n’êtes pas encore en relation avec cette entreprise : il faut d’abord comparer six mots.
    .try = allod peer accept avec la même invitation
check-in-failed = Cette demande de { $peer } n’est plus à jour. Rien n’a été prêté.
    .try = scannez de nouveau son code
log-checked-in = a scanné un code ou une invitation
log-paired-nameless = mise en relation sans donner de nom
log-profile-nameless = a changé d’adresses
event-checked-in = { $peer } a scanné votre code ou votre invitation
event-served = Des clients ont été retirés de la file du comptoir
event-check-in = votre réponse à { $peer } a avancé
page-returning = Cette personne est déjà cliente. Les mots figurent sur son reçu.
page-returning-same = { $peer } fait déjà partie de vos clients, et garde son éventuel numéro de client.
