## Erreurs.

loan-older-entries = Des entrées ou des utilisations plus anciennes ne sont pas affichées. Pour tout voir : allod log { $peer }, puis allod loans used { $peer }
cli-revoke-selectors-of-peer = { $grant } désigne un prêt entier. Pour n’en reprendre qu’une partie, indiquez qui l’a.
    .try = allod take-back NOM CHEMIN
cli-revoke-needs-peer = Indiquez à qui vous voulez reprendre { $path }.
    .try = allod loans --given, puis allod take-back NOM { $path }

## Affichage.

leaving-nothing-yet = (rien pour l’instant ; ce que vous ajouterez sera envoyé aussi)
leaving-more = et { $count } de plus
leaving-more-at-least = et au moins { $count } de plus
leaving-purpose = pour : { $purpose }
leaving-until = jusqu’au : { $until }
leaving-no-end = jusqu’à ce que vous le repreniez
leaving-mode-follow = Si vous les changez, { $peer } reçoit aussi la nouvelle version.
leaving-mode-once = { $peer } les reçoit telles qu’elles sont, sans les changements à venir.
leaving-mode-reference = { $peer } n’en garde pas de copie et interroge cet ordinateur à chaque fois. Rien n’empêche de noter ce qui est lu.
grant-done-until = Prêté à { $peer } jusqu’au { $until } : { $selectors } ({ $grant }).
older-loan-until = Un prêt précédent à { $peer } continue jusqu’au { $until } : { $things } ({ $purpose }).
older-loan-no-end = Un prêt précédent à { $peer } continue jusqu’à ce que vous le repreniez : { $things } ({ $purpose }).
leaving-mode-give = { $peer } les garde pour de bon et reçoit aussi les changements. Vous pourrez arrêter les mises à jour, mais vous ne pourrez rien reprendre.
gift-no-end = jusqu’à ce que vous l’arrêtiez
gift-needs-yes = Cela ne comptera chez { $peer } qu’après son accord. Pour voir si c’est refusé : allod loans show { $grant }
gift-not-taken = { $peer } ne prend pas ces informations de votre part : tout a été refusé, rien n’a été gardé. Redonnez-les après son accord.
access-given-to-us = { $peer } vous a donné { $thing } pour de bon.
gift-direction-given = vous donnez
gift-direction-held = on vous donne
grant-state-returned = rendu
grant-state-refused = refusé
grant-state-stopped = arrêté
revoke-ask = Reprendre tout ceci à { $peer } ?
revoke-done = { $peer } ne reçoit plus { $things }.
revoke-done-undelivered = { $peer } ne reçoit pas { $things } : cet appareil n’avait encore rien envoyé.
revoke-still-lent = { $peer } peut encore lire { $thing }, que vous aviez prêté deux fois.
    .try = allod take-back { $grant }
order-revoked = { $peer } ne reçoit plus vos informations pour la commande { $order }.
address-removal-loan = { $peer } ne recevra plus cette adresse ({ $grant }).
answer-proposed-lease = { $peer } demande à pouvoir lire sa copie { $days } { $days ->
    [one] jour
   *[other] jours
 } après votre dernier contact. Vous pouvez choisir un autre délai avec --lease.
help-ask-lease = Combien de jours vous souhaitez pouvoir lire sans nouvelles de la personne, par exemple 60d
help-request-answer-lease = Combien de temps sa copie reste lisible sans nouvelles de vous [par défaut : le délai demandé, sinon 30d, ou 90d en mode once]
revoke-readable = { $peer } peut lire sa copie jusqu’au { $until } au plus tard.
revoke-everything = Vous avez tout repris à { $peer }, y compris ce qu’une autre copie de vos données a prêté.
revoke-everything-ask = Cette copie de vos données ne connaît peut-être pas tous vos prêts. Tout reprendre à { $peer } ?
revoke-limits = { $peer } peut se souvenir de ce qui a été lu avant.
revoke-downloaded = { $peer } en a téléchargé une partie dans un fichier, qui peut subsister. Son Allod lui demande de supprimer ce fichier, mais ne peut pas le faire à sa place.
access-had-and-has = { $peer } avait { $thing } jusqu’au { $ended } et peut s’en souvenir. { $peer } n’a pas encore dit avoir supprimé sa copie.
access-ended-early = { $peer } a eu { $thing } et peut s’en souvenir. L’horloge de cet ordinateur a pris de l’avance, ce qui a mis fin au prêt avant le { $until }. Vous pouvez le prêter de nouveau.
used-by-them = lu { $count } fois
used-kept-by-us = conservé dans votre propre base ; ce qui y est lu n’est pas compté
used-by-us = vous l’avez lu { $count } fois
purge-said = { $peer } a dit le { $at } avoir supprimé sa copie.
purge-not-said = { $peer } n’a pas encore dit avoir supprimé sa copie.{ $has-until ->
    [yes] {" "}Elle reste lisible jusqu’au { $until } au plus tard.
   *[no] {""}
 }
purge-undelivered = pas encore remis
purge-unconfirmed-undelivered = { $peer } ne le sait pas encore. { $reading ->
    [until] Sa copie reste lisible, jusqu’au { $readable } au plus tard.
    [over] Sa copie n’était lisible que jusqu’au { $readable }.
   *[open] Sa copie reste lisible tant que le message ne lui est pas parvenu.
 }
purge-heard = demande reçue, sans confirmation écrite
purge-lost = perdue à la restauration, sans confirmation
purge-unanswered = sans réponse ni confirmation
purge-by-us = vous ne l’avez plus
purge-awaited = suppression non confirmée
purge-none = {""}
grant-state-active = en cours
grant-state-suspended = en pause
grant-state-revoked = repris
grant-state-expired = arrivé à son terme
grant-state-early = fini trop tôt, l’horloge avançait

## Aide.

grant-state-lapsed = en sommeil
