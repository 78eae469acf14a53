## Erreurs.

no-such-grant = Aucun prêt n’a l’id { $id }.
    .try = allod grants
no-grant = { $peer } ne vous prête rien à { $path }.
    .try = allod ask { $peer } { $path } --purpose FINALITÉ
nothing-lent = { $has-selector ->
    [yes] { $peer } n’a rien de vous à { $selector }.
   *[no] { $peer } n’a rien de vous.
 }
    .try = allod access { $peer }
taken-back = { $peer } a repris { $path } le { $at }.
    .try = allod grants --held { $peer }
several-purposes = { $peer } vous prête { $path } pour plusieurs finalités : { $purposes }. Précisez celle de votre lecture.
    .try = allod get { $path } --from { $peer } --purpose FINALITÉ
other-purpose = { $peer } vous prête { $path } pour { $purposes }, pas pour { $purpose }.
    .try = allod ask { $peer } { $path } --purpose { $purpose }
given-back = Vous avez rendu { $path } à { $peer } le { $at }.
    .try = allod ask { $peer } { $path } --purpose FINALITÉ
is-gift = { $peer } vous a donné { $path } : cela se trouve dans vos propres fiches.
    .try = allod list { $kind }
only-companies-give = Seule une entreprise peut donner des informations pour de bon. Vous prêtez les vôtres, et pouvez les reprendre.
    .try = la même chose sans --mode give
gift-asked = On peut demander à emprunter des informations, pas à les garder.
    .try = la même chose sans --mode give
own-grant = { $id } vient de vous : vous ne pouvez pas le rendre.
    .try = allod revoke { $id }
no-grant-of-record = { $peer } ne vous prête rien de { $record }.
    .try = allod list --from { $peer }
grant-is-over = Le prêt { $id } est terminé : { $state ->
    [revoked] il a été repris
    [given_back] il a été rendu
    [expired] il a pris fin comme convenu
   *[other] il a pris fin
 }.
    .try = allod grants show { $id }
grant-expired = Ce que { $peer } prêtait à { $path } a pris fin le { $at }, comme convenu.
    .try = allod ask { $peer } { $path } --purpose FINALITÉ, si vous en avez encore besoin
grant-not-yet = Ce que { $peer } prête à { $path } commence le { $at }.
    .try = la même chose à ce moment-là
lease-over = Plus de nouvelles de { $peer } depuis le { $heard }, et le délai a pris fin le { $ended }.
    .try = allod peers show { $peer }
not-arrived = { $peer } vous prête { $path }, mais c’est vide ou encore en chemin.
    .try = allod sync { $peer }
no-live-answer = Ceci se lit en direct, et { $peer } n’a pas répondu.
    .try = allod peers show { $peer }
too-many-reads = { $path } de { $peer } a été lu { $most } fois en une heure, le maximum.
    .try = la même chose dans une heure
bad-end = Cette date est déjà passée.
    .try = --until 30d
bad-lease = Un délai dure de { $least_s } à { $most_s } secondes.
    .try = --lease 7d
no-lease = { $mode ->
    [give] Ce qui est donné l’est pour de bon, et n’a pas de délai.
    [once] Ce qui est prêté une fois se lit jusqu’à la fin du prêt, et n’a pas de délai.
   *[reference] Ce qui se lit en direct n’est pas gardé, et n’a pas de délai.
 }
    .try = la même chose sans --lease, ou avec --mode follow
bad-selection = Une demande ou un prêt porte sur un à { $most } sélecteurs.
    .try = genre/id/champ ou genre/*/champ, par exemple contact/me/email
lent-not-heard = Pas de nouvelles de { $peer } depuis que ce nœud a été rétabli : ce qui est prêté a pu être repris entre-temps.
    .try = de nouveau quand { $peer } sera en ligne (allod peers)
cli-revoke-selectors-of-peer = { $grant } est un prêt, et se reprend en entier.
    .try = allod revoke NOM SÉLECTEUR
cli-revoke-needs-peer = { $path } est un champ : dites à qui le reprendre.
    .try = allod grants --given, puis allod revoke NOM { $path }

## Affichage.

leaving = Ceci part chez { $peer }.
leaving-nothing-yet = (pas encore de valeur ; celles qui viendront partiront aussi)
leaving-more = et { $count } de plus
leaving-more-at-least = et au moins { $count } de plus
leaving-purpose = pour : { $purpose }
leaving-until = jusqu’au : { $until }
leaving-no-end = jusqu’à ce que vous le repreniez
leaving-mode-follow = Si vous les changez, { $peer } reçoit aussi la nouvelle version.
leaving-mode-once = { $peer } les reçoit telles qu’elles sont, sans les changements à venir.
leaving-mode-reference = { $peer } n’en garde pas de copie et interroge cet ordinateur à chaque fois. Rien n’empêche de noter ce qui est lu.
grant-ask = Prêter ceci à { $peer } ?
grant-done = Prêté à { $peer } jusqu’à ce que vous le repreniez : { $selectors } ({ $grant }).
grant-done-until = Prêté à { $peer } jusqu’au { $until } : { $selectors } ({ $grant }).
grant-take-back = Pour le reprendre : allod revoke { $grant }
leaving-mode-give = { $peer } les garde pour de bon et reçoit aussi les changements. Vous pourrez arrêter les mises à jour, mais rien reprendre.
gift-no-end = jusqu’à ce que vous l’arrêtiez
gift-ask = Donner ceci à { $peer } pour de bon ?
gift-done = Donné à { $peer } pour de bon : { $selectors } ({ $grant }).
gift-stop = Pour arrêter les mises à jour : allod revoke { $grant }
gift-stopped = { $peer } ne reçoit plus les changements de { $things }, et garde ce qui est arrivé.
gift-refused = Vous ne recevez plus { $things } de { $peer }.
gift-stays = Ce qui est arrivé reste à vous. Pour le supprimer aussi : allod give-back { $grant } --remove
gift-removed = { $count ->
    [0] Il n’en restait rien à supprimer.
    [1] 1 valeur a été retirée.
   *[other] { $count } valeurs ont été retirées.
 }
give-back-done = Vous avez rendu { $things } à { $peer } et n’y avez plus accès.
give-back-told = { $peer } est au courant.
give-back-queued = { $peer } l’apprendra dès que possible.
access-given = Vous avez donné { $thing } à { $peer } pour de bon.
access-given-to-us = { $peer } vous a donné { $thing } pour de bon.
gift-direction-given = nous donnons
gift-direction-held = ils donnent
grant-state-returned = rendu
grant-state-refused = refusé
grant-state-stopped = arrêté
mode-give = pour de bon, avec les changements à venir
revoke-ask = Reprendre tout ceci à { $peer } ?
revoke-done = { $peer } ne reçoit plus { $things }.
revoke-done-undelivered = { $peer } ne reçoit pas { $things } : rien n’était encore parti.
revoke-still-lent = { $peer } reçoit encore { $thing }, que vous aviez prêté deux fois.
    .try = allod revoke { $grant }
revoke-heard = { $peer } en est averti, mais n’a pas encore dit avoir supprimé sa copie.
revoke-purge-confirmed = { $peer } en est averti, et dit avoir supprimé sa copie.
revoke-away = { $peer } est hors ligne{ $has-until ->
    [yes] {" "}et peut lire sa copie jusqu’au { $until } au plus tard.
   *[no] , et le saura à son retour.
 }
revoke-unanswered = { $peer } est en ligne, mais n’a pas encore dit l’avoir appris{ $has-until ->
    [yes] {" "}; sa copie se lit jusqu’au { $until } au plus tard.
   *[no] .
 }
revoke-untold = Impossible d’avertir { $peer } : vos données sont une copie plus ancienne que celle qu’il connaît. { $has-until ->
    [yes] Sa copie se lit jusqu’au { $until } au plus tard.
   *[no] Il garde sa copie.
 }
    .try = allod forget { $peer } sur les deux ordinateurs
revoke-limits = { $peer } peut se souvenir de ce qui a été lu avant.
no-grants = Rien n’est prêté, dans aucun sens.
no-use = Aucune lecture n’a été signalée.
no-access = Personne ne reçoit { $thing } en ce moment.
access-has = { $peer } reçoit { $thing } { $has-until ->
    [yes] jusqu’au { $until }.
   *[no] jusqu’à ce que vous le repreniez.
 }
access-suspended = { $peer } a { $thing }, et ne reçoit rien de plus récent : ce que vous lui prêtez est en pause.
access-had = { $peer } avait { $thing } jusqu’au { $ended } et peut s’en souvenir.
access-had-and-has = { $peer } avait { $thing } jusqu’au { $ended } et peut s’en souvenir, mais n’a pas encore dit avoir supprimé sa copie.
access-held = { $peer } vous prête { $thing }.
used-by-them = lu { $count } fois
used-kept = conservé dans sa propre base, où les lectures ne sont pas comptées
used-by-us = vous l’avez lu { $count } fois
purge-confirmed = supprimée, nous dit-on
purge-said = { $peer } a dit le { $at } avoir supprimé sa copie.
purge-not-said = { $peer } n’a pas encore dit avoir supprimé sa copie.{ $has-until ->
    [yes] {" "}Elle se lit jusqu’au { $until } au plus tard.
   *[no] {""}
 }
purge-heard = demande reçue, sans confirmation écrite
purge-lost = perdue à la restauration, sans confirmation
purge-unconfirmed-heard = { $peer } a reçu la demande, mais n’a pas encore dit par écrit avoir supprimé sa copie.
purge-unconfirmed-lost = Depuis la restauration d’une sauvegarde, { $peer } n’a plus trace de ce prêt. La suppression n’est pas confirmée : une copie peut subsister ailleurs.
purge-awaited = pas encore dite supprimée
purge-none = {""}
direction-given = nous prêtons
direction-held = ils prêtent
grant-state-active = actif
grant-state-suspended = attend votre accord
grant-state-revoked = repris
grant-state-expired = fini comme convenu
mode-follow = avec les changements à venir
mode-once = tel que c’est maintenant
mode-reference = lu ici à chaque fois

## Événements et historique.

event-granted = prêté entre vous et { $peer } : { $selectors } ({ $grant })
event-revoked = repris entre vous et { $peer } : { $selectors } ({ $grant })
event-gave-back = rendu entre vous et { $peer } : { $selectors } ({ $grant })
event-purged = { $peer } dit avoir abandonné ce qui était prêté ({ $grant })
event-used = { $peer } a lu { $path } ({ $grant })
log-granted = a prêté { $selectors }, pour { $purpose }, { $mode ->
    [follow] avec les changements à venir
    [once] tel que c’est maintenant
   *[reference] à lire ici à chaque fois
 }
log-keys = nouvelles clés pour { $selectors }
log-cells = { $count } { $count ->
    [0] valeur
    [1] valeur
   *[other] valeurs
 } de { $selectors }{ $gone ->
    [0] {""}
   *[other] {" "}({ $gone } retirées)
 }
log-revoked = a repris { $selectors }
log-gave-back = a rendu { $selectors }
log-gift = a donné { $selectors } pour de bon
log-gift-stopped = n’envoie plus les changements de { $selectors }
log-gift-refused = ne veut plus recevoir { $selectors }
log-gift-ended = n’attend plus de changements de { $selectors }
log-purged = a abandonné les clés et les copies de { $selectors }
log-purged-cells = a abandonné ce qui était retiré de { $selectors }
log-read = a demandé à lire { $selectors }
log-served = a répondu avec la valeur de { $selectors }
log-served-nothing = a répondu : rien à { $selectors }
log-served-refused = a refusé de répondre pour { $selectors }
log-served-too-many = a refusé : trop de lectures de { $selectors }
log-used = s’est servi de { $selectors } ({ $count } fois)

## Aide.

help-grant = Prête des champs à une relation ; montre d’abord les valeurs
help-grant-lease = Combien de temps il peut lire sans nouvelles de vous [sinon 7d]
help-grants = Tous les prêts et leur état
help-grants-given = Ce que nous prêtons
help-grants-held = Ce que d’autres nous prêtent
help-grants-show = Un prêt, ses entrées et ses usages
help-used = Les usages signalés par les relations
help-revoke = Reprend un prêt, des sélecteurs d’une relation, ou tout ce qu’elle a
help-revoke-target = L’id d’un prêt, ou le nom d’une relation
help-revoke-more = « Revoke », c’est reprendre. C’est durable avant d’être confirmé. Cela arrête la suite : ce qui a été lu avant peut rester en mémoire.
help-grant-mode = follow (versions suivantes aussi), once (cette version), reference (chaque lecture interroge), give (d’une entreprise, pour de bon) [sinon follow]
help-give-back = Rend ce qu’on vous a prêté, ou refuse ce qu’une entreprise vous donne
help-give-back-remove = Supprimer aussi les valeurs données, sauf celles que vous avez modifiées
help-access = Qui a un champ, ou ce qui passe entre nous et une relation
help-access-target = genre/id/champ, ou le nom d’une relation
