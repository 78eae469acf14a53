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
