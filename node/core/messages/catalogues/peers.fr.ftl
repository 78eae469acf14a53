## Doutes après une restauration.

doubt-paused = Un appareil dit être { $peer }, restauré depuis une sauvegarde. Sauf objection de l’ancien appareil, il le remplacera le { $at }. Ses six mots : { $words }
    .try = attendez, ou posez la question à { $peer }, puis : allod peer resume { $peer } --backup
doubt-restore-waits = Un appareil dit être { $peer }, restauré d’une sauvegarde juste avant votre mise à jour. Seul votre accord le fait accepter.
    .try = demandez confirmation à { $peer }, puis : allod peer resume { $peer } --backup
doubt-backup-waits = Un ordinateur dit être { $peer }, restauré depuis une sauvegarde du { $at }. Il lui faut votre accord ou celui du site vérifié. Ses six mots : { $words }
    .try = posez la question à { $peer }, puis : allod peer resume { $peer } --backup
doubt-claim-home-runs = Le { $at }, quelqu’un a restauré une sauvegarde de { $peer }, dont l’ancien appareil fonctionne toujours. La copie restaurée ne reçoit rien.
    .try = si { $peer } l’a bien restaurée, demandez-lui ses six mots, puis : allod peer resume { $peer } --backup --words "SIX MOTS"
doubt-claim-twice = Une sauvegarde de { $peer } a été restaurée plusieurs fois, la dernière le { $at }. Aucune de ces copies ne reçoit rien.
    .try = si { $peer } l’a bien restaurée, demandez-lui ses six mots, puis : allod peer resume { $peer } --backup --words "SIX MOTS"
doubt-claim-declined = Vous avez déjà refusé une sauvegarde restaurée de { $peer }. La copie qui s’est présentée le { $at } ne reçoit rien.
    .try = si { $peer } l’a bien restaurée, demandez-lui ses six mots, puis : allod peer resume { $peer } --backup --words "SIX MOTS"
doubt-claim-approved = Vous avez accepté la sauvegarde restaurée de { $peer }. Elle prendra le relais à sa prochaine connexion.
    .try = laissez Allod tourner ; pour changer d’avis : allod peer resume { $peer } --backup --decline
doubt-loans-ended = Vos prêts à { $peer } ont pris fin, car chacun de vous a restauré une sauvegarde.
    .try = prêtez de nouveau ce que vous souhaitez : allod lend --help
doubt-rival = Le { $at }, un deuxième ordinateur a dit être { $peer }, sans prendre sa place. Quelqu’un a peut-être une copie de ses données.
    .try = demandez à { $peer } ; si une copie de ses données a été volée : allod peer forget { $peer }
doubt-contested = Deux ordinateurs disent être { $peer }. Plus rien n’est partagé, ni avec l’un ni avec l’autre.
    .try = allod peer forget { $peer }, puis reliez-vous de nouveau ; ou bien { $peer } restaure une sauvegarde et vous donne ses six mots
doubt-we-are-older = Vos données ici sont plus anciennes que la version vue par { $peer }. { $peer } lit peut-être encore ce que vous avez prêté depuis la version plus récente, même si cela ne figure pas ici.
    .try = utilisez la version plus récente de vos données, si vous l’avez ; sinon allod take-back { $peer }, qui met aussi fin à ces prêts
doubt-we-are-replaced = { $peer } dit qu’un autre ordinateur a pris votre place avec une copie de vos données. Plus rien n’est partagé avec { $peer }.
    .try = demandez à { $peer } de mettre fin à la relation, tapez allod peer forget { $peer }, puis reliez-vous de nouveau
doubt-we-are-contested = { $peer } a rencontré deux ordinateurs qui disent être vous, et ne partage plus rien avec eux.
    .try = arrêtez Allod sur votre ancien ordinateur, tapez allod peer forget { $peer }, puis reliez-vous de nouveau
doubt-we-have-a-rival = Quelqu’un a une copie de vos données. Elle s’est présentée en votre nom à { $peer }, comme vous l’avez appris le { $at }.
    .try = si elle est à vous, allod stop sur celle qui ne sert plus ; sinon, prévenez { $peer }, ou : allod peer forget { $peer }, puis reliez-vous de nouveau ; un commerce tape allod code replace, et allod admin domain prove SITE --new-key
doubt-we-are-paused = Comme vous avez restauré vos données, { $peer } n’accepte que vos reprises jusqu’au { $at }. Vos six mots : { $words }
    .try = attendez, ou dites à { $peer } que c’était bien vous, ce qui lève la pause
doubt-we-need-a-yes = Comme vous avez restauré vos données, { $peer } n’accepte que vos reprises avant d’avoir confirmé que c’est vous. Vos six mots : { $words }
    .try = dites à { $peer } que c’était bien vous, et laissez Allod tourner
doubt-we-need-words = { $peer } doute que cette copie restaurée soit la vôtre, et demande vos six mots : { $words }
    .try = donnez ces mots à { $peer }, et laissez Allod tourner
contested = Plus rien n’est partagé avec { $peer } : ses données ou les vôtres servent sur deux ordinateurs.
    .try = allod peer show { $peer }
no-backup-waits = Aucune sauvegarde restaurée par { $peer } n’attend votre accord.
    .try = allod peer show { $peer }
claim-needs-words = Allod ne sait pas quel appareil est { $peer } : il lui faut les six mots qu’affiche le bon.
    .try = demandez-les à { $peer }, puis : allod peer resume { $peer } --backup --words "SIX MOTS"
claim-words-differ = Aucune sauvegarde restaurée de { $peer } n’a ces six mots.
    .try = vérifiez leur orthographe et leur ordre avec { $peer }
claim-changed = Une autre sauvegarde restaurée de { $peer } est apparue entre-temps. Rien n’a été confirmé.
    .try = allod peer show { $peer }
claim-unlisted = Aucune sauvegarde restaurée de { $peer } n’a ces six mots pour l’instant. Vérifiez-les avec { $peer }. S’ils sont exacts, Allod l’acceptera à sa prochaine connexion.
delivery-paused = { delivery-word-queued }. { $peer } dit avoir restauré une sauvegarde, et le recevra une fois cela confirmé.
    .try = allod peer show { $peer }
delivery-contested = { $peer } ne reçoit pas ceci : ses données ou les vôtres servent sur deux ordinateurs.
    .try = allod peer show { $peer }
delivery-paused-there = { delivery-word-queued }. { $peer } le recevra après avoir confirmé votre restauration.
    .try = allod peer show { $peer }
delivery-relay = { delivery-keep-open } { $relay_count ->
    [0] Aucun relais par lequel vous joignez { $peer } ne l’a reçu.
    [1] Vous joignez { $peer } par { $relay }, qui ne l’a pas encore reçu.
   *[other] Vous joignez { $peer } par { $relay }, qui ne l’ont pas encore reçu.
 }
    .try = allod peer show { $peer }
delivery-login = { delivery-word-queued }. Vous joignez { $peer } par { $relay }, dont le proxy a de nouveau besoin de son mot de passe.
    .try = allod relay login { $relay }
delivery-failing-relays = Allod ne peut pas joindre { $peer } par { $relay }.
event-restore-waits = il y a du nouveau sur une restauration qui concerne { $peer } ; allod peer show NOM en dit plus
event-doubt = un deuxième ordinateur dit être { $peer }, ou vous ; allod peer show NOM en dit plus
log-doubt-pause = a suspendu ou repris ses prêts après une restauration
log-doubt-rival = a rencontré un deuxième ordinateur qui utilisait le nom de l’autre partie
log-doubt-contested = a cessé de partager, car deux ordinateurs se présentaient au nom de l’autre partie

## Erreurs.

no-peer = Aucune relation ne s’appelle « { $name } ».{ $has-nearest ->
    [yes] {" "}Vouliez-vous dire { $nearest } ?
   *[no] {""}
 }
    .try = allod peer list
bad-petname = Le nom « { $name } » ne convient pas. Il doit être court, sans barre oblique, ne pas commencer comme un identifiant (a-, g-) et n’être ni « everybody » ni « nobody ».
    .try = un nom court, par exemple acme
petname-taken = Une autre relation s’appelle déjà « { $name } ».
    .try = allod peer list
older-copy = Vos données ici sont plus anciennes que la version vue par { $peer } : plus rien n’est partagé.
    .try = la version plus récente de vos données, si vous l’avez ; sinon allod peer forget { $peer }, puis vous relier de nouveau
forked = Votre historique et celui conservé par { $peer } divergent. Les deux sont gardés, mais plus rien n’est partagé.
    .try = allod peer forget { $peer }, et demander à l’autre partie d’en faire autant ; puis vous relier de nouveau
peer-closed = Vous et { $peer } n’êtes plus en relation.
    .try = allod peer invite
peer-too-old = { $peer } utilise une ancienne version d’Allod, qui ne sait pas lire cela. Rien n’a été envoyé.
    .try = demandez-lui de mettre Allod à jour, puis réessayez
peer-restored = Vos données ont été restaurées : le partage avec { $peer } est en pause.
    .try = allod peer resume { $peer }
not-heard-yet = { $peer } n’a pas donné de nouvelles depuis la restauration. Il manque peut-être des changements dans votre sauvegarde.
    .try = de nouveau quand { $peer } sera en ligne (allod peer list)
not-suspended = Aucun de vos prêts à { $peer } n’est en pause.
    .try = allod loans --given { $peer }
peer-pending = Vous n’êtes pas encore en relation avec { $peer } : chacun doit confirmer les six mots.
    .try = allod peer invite

## Affichage.

no-peers = Vous n’êtes encore en relation avec personne.
unproven = Son nom déclaré est { $name } ; personne ne l’a vérifié.
about-peer = Ceci concerne { $peer }.
online = en ligne
never-seen = pas encore vu
bad-account = Un compte ne peut pas s’appeler « { $account } » : pour --about, ce mot désigne tous les clients, ou aucun.
    .try = la même commande avec le numéro du client
only-companies-accounts = Seule une entreprise attribue des comptes à ses clients.
    .try = allod peer rename ANCIEN NOUVEAU
help-peer-customer = Rattacher un client à l’un des numéros de client de votre entreprise, qu’il ne voit jamais
help-peer-customer-peer = L’identifiant ou le nom du client
help-peer-customer-number = Le numéro, tel que vos fichiers et vos logiciels l’écrivent
help-peer-customer-remove = Retirer le numéro ; ses fiches restent les siennes
page-company-account = Son compte chez vous est { $account }.
page-company-self-named = Son nom actuel vient peut-être d’elle. Vos fiches ne sont rattachées qu’à un compte ou à un nom que vous avez saisi.
help-peer-account = Attribuer à un client son compte dans votre entreprise, à utiliser avec --about
help-peer-account-peer = Le nom ou l’identifiant du client
help-peer-account-account = Le compte, tel que vos fichiers l’écrivent
help-peer-account-remove = Retirer le compte ; ses fiches restent les siennes
peer-renamed = { $old } s’appelle désormais { $new } chez vous.
no-grants-with = Rien n’est prêté entre vous et { $peer }.
peer-undelivered = { $peer } ne sait pas encore que vous ne lui prêtez plus { $things }. { $status } { $reading ->
    [until] Sa copie reste lisible, jusqu’au { $until } au plus tard.
    [over] Sa copie n’était lisible que jusqu’au { $until }.
   *[open] Sa copie reste lisible tant que la nouvelle n’est pas arrivée.
 }
    .try = laissez Allod tourner, il réessaie ; en cas de déménagement, demandez une nouvelle invitation, puis : allod peer accept --moved { $peer }
peer-undelivered-relay = { peer-undelivered }
    .try = laissez Allod tourner, le relais peut revenir ; si { $peer } en a un nouveau : allod relay follow { $peer }
peer-undelivered-login = { peer-undelivered }
    .try = saisir ce mot de passe ; allod relay list indique la commande
peer-undelivered-paused = { peer-undelivered }
    .try = vérifiez la restauration auprès de { $peer }, puis : allod peer resume { $peer } --backup
peer-undelivered-online = { peer-undelivered }
    .try = laisser Allod tourner quelques minutes ; allod doctor vérifie si ce réseau le laisse passer
peer-undelivered-copy = { $peer } n’a pas confirmé à cette copie de vos données ne plus recevoir { $things }. { $status }
    .try = regardez sur l’autre copie, ou tapez-y allod stop et laissez tourner celle-ci
peer-undelivered-away = { delivery-word-queued } : aucun contact depuis le { $since }.
kind-person = personne
kind-company = entreprise
kind-agent = assistant
peer-unreachable = injoignable
peer-refused = un ordinateur a répondu à son adresse sans vous reconnaître
concern-clock-ahead = Chez { $peer }, l’horloge avance de { $count } minutes sur la vôtre. Les reprises fonctionnent toujours, mais vous risquez de perdre l’accès à ce qui vous est prêté.
    .try = vérifiez la date et l’heure de cet ordinateur ; si elles sont justes, prévenez { $peer }
concern-clock-behind = Chez { $peer }, l’horloge retarde de { $count } minutes sur la vôtre. Les reprises fonctionnent toujours, mais { $peer } risque de perdre l’accès à ce que vous prêtez.
    .try = vérifiez la date et l’heure de cet ordinateur ; si elles sont justes, prévenez { $peer }
concern-false-claim = { $peer } a affirmé sans preuve que vos données ici sont une ancienne version. Allod n’en a pas tenu compte.
    .try = demandez une explication à { $peer } ; si vous n’avez plus confiance, allod peer forget { $peer }
concern-old-keys = Les clés que vous partagez avec { $peer } datent de { $count } jours. Elles changent seules quand vous êtes tous deux en ligne.
    .try = allod peer sync { $peer } ; si les clés ne changent pas, demandez-lui de mettre son programme à jour
concern-over-quota = Le disque est presque plein et { $peer } a épuisé sa part. Ses prochains envois devront attendre.
    .try = libérez de la place sur ce disque
concern-older = { $peer } utilise un Allod trop ancien pour lire un de vos messages. Il sera lu après une mise à jour.
    .try = demandez-lui de mettre Allod à jour
concern-newer = Votre Allod est trop ancien pour lire un message envoyé par { $peer }. Il est gardé jusqu’à votre mise à jour.
    .try = mettez Allod à jour
peer-misbehaved = a envoyé un message contraire aux règles, qu’Allod a refusé

## Événements et historique.

event-peer-online = { $peer } est en ligne
event-peer-offline = { $peer } est hors ligne
event-closed = vous et { $peer } n’êtes plus en relation
event-forked = plus rien n’est partagé avec { $peer } : vos historiques divergent
event-peer-restored = { $peer } dit avoir restauré une sauvegarde de ses données
event-resumed = { $peer } reçoit de nouveau vos informations
event-notice = { $peer } a envoyé un avis, à lire avec allod log
log-profile = a changé de nom ou d’adresses ; se nomme { $name } (non vérifié)
log-hint-topic = a renvoyé sa présentation, sans changer de nom ni d’adresses ; se nomme { $name } (non vérifié)
log-resumed = a fait le point après une restauration
log-closed = a mis fin à la relation
log-close-repeated = a répété que le lien a pris fin
log-closed-automatically = a mis fin au lien automatiquement
log-closed-by-restore = a mis fin au lien automatiquement, car la sauvegarde restaurée précède la première réponse de l’entreprise
log-rekey = une étape du changement mensuel des clés
log-speaks = a indiqué ce que sa version d’Allod sait lire
log-too-old = ne pourra lire le message { $seq } qu’après une mise à jour d’Allod
log-dropped = a reçu le message { $seq }, mais n’y donnera pas suite
log-breach = a signalé une fuite de données ({ $selectors }) : « { $text } »

## Aide.

help-peer = Lister, inviter, vérifier, renommer ou quitter vos relations
help-peer-list = Lister les entreprises et les personnes avec qui vous êtes en relation
help-peer-show = Afficher le détail d’une relation
help-peer-rename = Changer le nom que vous donnez à une relation
help-peer-rename-old = Le nom actuel
help-peer-rename-new = Le nouveau nom
help-peer-sync = Envoyer et recevoir les changements sans attendre

## La page, quand l’autre est une personne.

page-company-call-person = Quel nom lui donnez-vous ?
page-give-back-what-person = Vous n’y aurez plus accès, et cette personne sera prévenue.
page-take-back-drop-person = Cette personne doit supprimer sa copie
page-taken-until-person = Sans réponse, sa copie reste lisible jusqu’au { $day }.
page-ask-once-person = Cette personne le reçoit une fois, tel que c’est maintenant.

## A company's feed and systems

only-companies = Ceci est réservé aux entreprises. Cet Allod appartient à une personne.
    .try = allod --home DOSSIER init --kind company
system-unknown = Aucun système ne s’appelle { $name }.
    .try = allod admin system list
system-name-taken = Un système s’appelle déjà { $name }.
    .try = allod admin system list
system-bad-name = « { $name } » ne peut pas être le nom d’un système. Utilisez jusqu’à 64 lettres et chiffres, séparés au besoin par - _ ou un point.
    .try = allod admin system add crm
system-too-many = Il y a déjà { $most } systèmes, et il ne peut pas y en avoir plus.
    .try = allod admin system list
feed-bad-cursor = Ceci n’est pas un curseur du flux.
    .try = renvoyez tel quel le « cursor » de la dernière réponse du flux
feed-old-cursor = Ce curseur date d’avant une restauration, ou vient d’une autre entreprise. Rien n’a été confirmé.
    .try = relisez le flux depuis le début
