## Doutes après une restauration.

doubt-paused = { $peer } dit avoir restauré ses données à partir d’une copie. Au cas où cette copie aurait été volée, vos prêts sont en pause jusqu’au { $at }.
    .try = attendez, ou vérifiez auprès de { $peer }, puis : allod resume { $peer }
doubt-backup-waits = Un ordinateur dit être { $peer }, restauré à partir d’une copie dont le dernier échange avec vous date du { $at }. Il ne reçoit rien sans votre accord.
    .try = vérifiez auprès de { $peer }, puis : allod resume { $peer } --backup
doubt-rival = Le { $at }, un deuxième ordinateur a dit être { $peer } et a été refusé. Quelqu’un a peut-être une copie de ses données.
    .try = demandez à { $peer } ; si une copie a été volée : allod forget { $peer }
doubt-contested = Deux ordinateurs disent être { $peer }. Plus rien n’est partagé, ni avec l’un ni avec l’autre.
    .try = allod forget { $peer }, puis reliez-vous de nouveau ; si rien n’a été volé, { $peer } peut refaire une restauration et demander votre accord
doubt-we-are-replaced = { $peer } dit qu’un autre ordinateur a pris votre place avec une copie de vos données. Plus rien n’est partagé avec { $peer }.
    .try = demandez à { $peer } de mettre fin à la relation, tapez allod forget { $peer }, puis reliez-vous de nouveau
doubt-we-are-contested = { $peer } a rencontré deux ordinateurs qui disent être vous, et ne partage plus rien avec eux.
    .try = arrêtez Allod sur votre ancien ordinateur, tapez allod forget { $peer }, puis reliez-vous de nouveau
doubt-we-have-a-rival = Le { $at }, { $peer } a refusé un deuxième ordinateur qui disait être vous. Cet ordinateur a une copie de vos données.
    .try = si c’est votre nouvel ordinateur : allod stop ; sinon : allod forget { $peer }, puis reliez-vous de nouveau
doubt-we-are-paused = Comme vous avez restauré vos données, { $peer } ne vous prête rien jusqu’au { $at }.
    .try = attendez, ou dites à { $peer } que c’était bien vous : la pause peut être levée
doubt-we-are-connected = Un autre de vos ordinateurs est encore relié à { $peer }, qui refuse donc celui-ci.
    .try = allod stop sur votre ancien ordinateur ; s’il est déjà arrêté, prévenez { $peer }
doubt-we-need-a-yes = { $peer } doit accepter cette copie de vos données : elle est très ancienne, a été restaurée trop souvent, ou sert ailleurs.
    .try = dites à { $peer } que c’était bien vous, et laissez Allod tourner
peer-paused = { $peer } dit avoir restauré ses données à partir d’une copie, et ne reçoit rien de vous pour l’instant.
    .try = allod resume { $peer }
contested = Plus rien n’est partagé avec { $peer } : ses données ou les vôtres servent sur deux ordinateurs.
    .try = allod peers show { $peer }
no-backup-waits = Aucune copie restaurée de { $peer } n’attend votre accord.
    .try = allod peers show { $peer }
told-paused = { $peer } recevra ceci plus tard : vos prêts sont en pause depuis la restauration de ses données.
    .try = allod peers show { $peer }
told-contested = { $peer } ne reçoit pas ceci : ses données ou les vôtres servent sur deux ordinateurs.
    .try = allod peers show { $peer }
resume-ask-sure = Est-ce bien { $peer } ? Tout ce que vous lui prêtez lui sera envoyé.
resume-backup-done = La copie de { $peer } sera acceptée à sa prochaine connexion.
peer-state-paused = en pause : une copie a été restaurée
peer-state-contested = arrêté : deux ordinateurs sous un même nom
event-doubt = un deuxième ordinateur dit être { $peer }, ou vous ; allod peers show en dit plus
log-doubt-lifted = a levé la pause qui suit une restauration
log-doubt-rival = a refusé un deuxième ordinateur qui se présentait au nom de l’autre partie
log-doubt-paused = a mis ses prêts en pause, car l’autre partie a restauré une copie
log-doubt-contested = a cessé de partager, car deux ordinateurs se présentaient au nom de l’autre partie
help-resume-backup = Accepter une copie restaurée de ses données qui attend votre accord

## Erreurs.

no-peer = Aucune relation ne s’appelle « { $name } ».{ $has-nearest ->
    [yes] {" "}Vouliez-vous dire { $nearest } ?
   *[no] {""}
 }
    .try = allod peers
bad-petname = « { $name } » ne peut pas être le nom d’une relation : il est vide ou trop long, contient une barre oblique ou un caractère de contrôle, commence comme un id, ou veut dire tout le monde ou personne.
    .try = un nom court, par exemple acme
petname-taken = Une autre relation s’appelle déjà « { $name } ».
    .try = allod peers
older-copy = Vos données ici sont une copie plus ancienne que celle que { $peer } connaît : plus rien n’est partagé.
    .try = la copie plus récente de vos données, si vous l’avez ; sinon allod forget { $peer }, puis vous relier de nouveau
forked = { $peer } et ce nœud connaissent deux histoires différentes ; les deux sont gardées, et plus rien ne s’échange.
    .try = allod forget { $peer } des deux côtés, puis un nouvel appairage
peer-closed = La relation avec { $peer } est close.
    .try = allod invite
peer-too-old = { $peer } utilise une ancienne version d’Allod, qui ne sait pas lire cela. Rien n’a été envoyé.
    .try = demandez-lui de mettre Allod à jour, puis réessayez
peer-restored = Ce nœud a été rétabli d’une sauvegarde, et ce que vous prêtez à { $peer } est suspendu.
    .try = allod resume { $peer }
not-heard-yet = Pas de nouvelles de { $peer } depuis que ce nœud a été rétabli : des changements que la sauvegarde ignore ont pu lui être dits.
    .try = de nouveau quand { $peer } sera en ligne (allod peers)
not-suspended = Rien de ce que vous prêtez à { $peer } n’est suspendu.
    .try = allod grants --given { $peer }
peer-pending = L’appairage avec { $peer } n’est pas terminé : les deux personnes doivent le confirmer.
    .try = allod invite

## Affichage.

no-peers = Vous n’êtes en relation avec personne.
calls-itself = { $name } (non prouvé)
unproven = Ce contact dit s’appeler { $name } ; personne ne l’a vérifié.
about-peer = Ceci concerne { $peer }.
online = en ligne
never-seen = pas encore vu
peer-renamed = { $old } s’appelle ici { $new } désormais.
sync-started = { $has-peer ->
    [yes] Synchronisation avec { $peer }.
   *[no] Synchronisation avec toutes les relations.
 }
no-grants-with = Rien n’est prêté entre vous et { $peer }.
resume-ask = Prêter de nouveau ces données à { $peer } ?
resume-done = { $count } { $count ->
    [one] prêt continue
   *[other] prêts continuent
 }.
forget-ask = Mettre fin à la relation avec { $peer }, et à tout ce qui est prêté dans les deux sens ?
forget-done = Vous et { $peer } n’êtes plus en relation.{ $count ->
    [0] {""}
   *[other] {" "}Ce que vous prêtiez est repris.
 }
peer-state-paired = appairé
peer-state-pending = pas encore confirmé
peer-state-frozen = arrêté : deux histoires montrées
peer-state-older = arrêté : vos données sont une copie plus ancienne
peer-state-restored = rétabli : les prêts sont suspendus
peer-state-closed = clos
kind-person = personne
kind-vendor = commerçant
kind-agent = assistant
peer-unreachable = aucune réponse à ses adresses
peer-refused = il a répondu, et ne connaît pas cette relation
concern-clock-ahead = L’horloge de { $peer } avance de { $count } minutes sur la vôtre. Reprendre fonctionne toujours, mais vous risquez de perdre l’accès à ce qui vous est prêté.
    .try = vérifiez la date et l’heure de cet ordinateur ; si elles sont justes, prévenez { $peer }
concern-clock-behind = L’horloge de { $peer } retarde de { $count } minutes sur la vôtre. Reprendre fonctionne toujours, mais { $peer } risque de perdre l’accès à ce que vous prêtez.
    .try = vérifiez la date et l’heure de cet ordinateur ; si elles sont justes, prévenez { $peer }
concern-false-claim = { $peer } a affirmé sans preuve que vos données ici sont une ancienne copie. Allod n’en a pas tenu compte.
    .try = demandez une explication à { $peer } ; si vous n’avez plus confiance, allod forget { $peer }
concern-old-keys = Les clés que vous partagez avec { $peer } datent de { $count } jours. Elles devraient changer chaque mois.
    .try = allod sync { $peer } ; si les clés ne changent pas, demandez-lui de mettre son programme à jour
concern-over-quota = Le disque est presque plein et { $peer } a épuisé sa part. Ses prochains envois devront attendre.
    .try = libérez de la place sur ce disque
peer-misbehaved = ce qu’il a envoyé ne tient pas, et a été refusé
peer-older = son Allod est trop ancien pour lire un de vos messages, qui sera lu après une mise à jour
peer-newer = votre Allod est trop ancien pour lire un de ses messages : mettez Allod à jour pour le voir

## Événements et historique.

event-peer-online = { $peer } est en ligne
event-peer-offline = { $peer } est hors ligne
event-closed = la relation avec { $peer } est close
event-forked = plus rien n’est partagé avec { $peer } : ce qu’il sait de votre passé et ce qu’en sait cet ordinateur diffèrent
event-peer-restored = { $peer } a été rétabli d’une sauvegarde et repart de là
event-resumed = ce que vous prêtez à { $peer } continue
event-notice = { $peer } a envoyé un avis, à lire avec allod log
log-profile = a changé de nom ou d’adresses ; se nomme { $name } (non prouvé)
log-mailbox = a redémarré ; se nomme { $name } (non prouvé)
log-resumed = a recommencé après un rétablissement, et dit ce qui continue
log-closed = a mis fin à la relation
log-rekey = une étape du changement mensuel des clés
log-speaks = a indiqué ce que sa version d’Allod sait lire
log-too-old = ne pourra lire le message { $seq } qu’après une mise à jour d’Allod
log-dropped = a reçu le message { $seq }, mais n’y donnera pas suite
log-breach = a signalé une fuite de données ({ $selectors }) : « { $text } »

## Aide.

help-peers = Avec qui vous êtes en relation
help-peers-show = Tout sur une relation
help-peers-rename = Donne ici un autre nom à une relation
help-peers-rename-old = Le nom qu’il a
help-peers-rename-new = Le nom qu’il reçoit
help-sync = Synchronise maintenant, avec toutes les relations ou une seule
help-resume = Reprend les prêts suspendus à une relation, après avoir montré ce qu’elle recevrait
help-resume-more = Un rétablissement suspend tous les prêts ; ils reprennent dès que la relation a donné de ses nouvelles. Les prêts d’une entreprise avec *, faits avant que les fiches disent qui elles concernent, sont suspendus aussi : regardez les lignes de chaque client, et complétez avec allod set FICHE --about NOM.
help-forget = Met fin à une relation, et à tout ce qui est prêté dans les deux sens
help-forget-more = Ce qui a été lu avant peut rester en mémoire.
