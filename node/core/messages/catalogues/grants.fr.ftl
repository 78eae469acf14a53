## Erreurs.

no-such-grant = Aucun prêt n’a l’identifiant { $id }.
    .try = allod loans
no-grant = { $peer } ne vous prête pas { $path }.
    .try = allod ask { $peer } { $path } --purpose FINALITÉ
nothing-lent = { $has-selector ->
    [yes] Vous ne prêtez pas { $selector } à { $peer }.
   *[no] Vous ne prêtez rien à { $peer }.
 }
    .try = allod loans access { $peer }
lent-in-column = Vous prêtez { $selector } à { $peer } avec tout { $column }, qui ne se reprend qu’en entier.
    .try = allod take-back { $peer } { $column }
taken-back = { $peer } a repris { $path } le { $at }.
    .try = allod loans --held { $peer }
several-purposes = { $peer } vous prête { $path } pour plusieurs finalités : { $purposes }. Précisez celle de votre lecture.
    .try = allod get { $path } --from { $peer } --purpose FINALITÉ
mixed-address = { $peer } vous a prêté ces éléments à des dates différentes : ils ne forment peut-être pas une même adresse.
    .try = allod get { $record } --from { $peer }
other-purpose = { $peer } vous prête { $path } pour { $purposes }, pas pour { $purpose }.
    .try = allod ask { $peer } { $path } --purpose { $purpose }
given-back = Vous avez rendu { $path } à { $peer } le { $at }.
    .try = allod ask { $peer } { $path } --purpose FINALITÉ
is-gift = { $peer } vous a donné { $path } : cela se trouve dans vos propres fiches.
    .try = allod data list { $kind }
only-companies-give = Seule une entreprise peut donner des informations pour de bon. Vous prêtez les vôtres, et pouvez les reprendre.
    .try = la même commande sans --mode give
gift-asked = On peut demander à emprunter des informations, pas à les garder.
    .try = la même commande sans --mode give
reserved-kind = Allod range vos fiches privées sous « { $kind } ». On ne peut ni les demander, ni les prêter, ni les donner.
    .try = rangez sous un autre nom ce que vous voulez prêter
only-for-by-name = Une information remplie pour une seule entreprise ne se demande ni ne se prête par le nom de sa fiche.
    .try = nommez-la only_for/*/{ $name }
own-grant = { $id } vient de vous : vous ne pouvez pas le rendre.
    .try = allod take-back { $id }
no-grant-of-record = { $peer } ne vous prête rien dans { $record }.
    .try = allod data list --from { $peer }
grant-is-over = Le prêt { $id } est terminé : { $state ->
    [revoked] il a été repris
    [given_back] il a été rendu
    [expired] il a pris fin comme convenu
   *[other] il a pris fin
 }.
    .try = allod loans show { $id }
grant-expired = { $peer } vous prêtait { $path } jusqu’au { $at }. Ce prêt est terminé.
    .try = allod ask { $peer } { $path } --purpose FINALITÉ, si vous en avez encore besoin
clocks-differ = Vous ne pouvez pas lire votre copie, car votre horloge a { $minutes } minutes d’écart avec celle qu’utilise { $peer }.
    .try = vérifiez la date et l’heure de cet ordinateur ; si elles sont justes, prévenez { $peer }
lease-over = { $peer } n’a pas donné de nouvelles depuis le { $heard } : votre copie n’était lisible que jusqu’au { $ended }.
    .try = allod peer show { $peer }
not-arrived = Vous n’avez aucune valeur de { $peer } pour { $path }. Elle est vide, ou n’est pas encore arrivée.
    .try = allod peer sync { $peer }
no-live-answer = { $peer } doit être en ligne pour cette lecture, et n’a pas répondu.
    .try = allod peer show { $peer }
too-many-reads = Vous avez lu { $path } chez { $peer } { $most } fois en une heure. C’est le maximum.
    .try = de nouveau dans une heure
bad-end = Cette date est déjà passée.
    .try = --until 30d
bad-lease = La durée de --lease doit être comprise entre { $least_s } et { $most_s } secondes.
    .try = --lease 7d
revoke-no-date = Tant que { $peer } n’en sait rien, sa copie peut rester lisible.
bad-proposed-lease = Dans une demande, --lease doit valoir de 1 à { $days } jours entiers.
    .try = --lease 60d
order-mode = Une commande a besoin d’une copie de votre adresse. Rien n’a été envoyé.
    .try = la même commande avec --mode once
order-too-long = Le prêt pour une commande dure { $days } jours au plus. Rien n’a été envoyé.
    .try = --until 30d
ask-lease = En sommeil sans contact
ask-lease-days = après { $days } { $days ->
    [one] jour
   *[other] jours
 }
address-removal-order = { $peer } ne pourra plus envoyer la commande { $order } à cette adresse.
no-lease = { $mode ->
    [give] --lease ne s’applique pas : ce qui est donné l’est pour de bon.
   *[reference] --lease ne s’applique pas : dans ce mode, aucune copie n’est gardée.
 }
    .try = la même commande sans --lease, ou avec --mode follow
bad-selection = Vous pouvez prêter ou demander de 1 à { $most } informations à la fois.
    .try = un chemin comme contact/me/email, ou transaction/*/amount pour tous les montants
lent-not-heard = { $peer } n’a pas donné de nouvelles depuis la restauration de vos données. Ce prêt a pu être repris entre-temps.
    .try = de nouveau quand { $peer } sera en ligne (allod peer list)

## Affichage.

leaving = Voici ce que va recevoir { $peer }.
grant-ask = Prêter ceci à { $peer } ?
grant-done = Prêté à { $peer } jusqu’à ce que vous le repreniez : { $selectors } ({ $grant }).
grant-take-back = Pour le reprendre : allod take-back { $grant }
older-loan-title = Prêts précédents
older-loan-end = Mettre fin à votre prêt précédent
older-loan-goes-on = Sinon, vous continuez de prêter { $things } { $purpose }, { $until }.
older-loan-passed = Ce prêt permet une transmission à { $names }.
older-loan-check = Rien n’est encore prêté. Un prêt précédent continuerait à côté de celui-ci : mettez-y fin ci-dessous, ou gardez-le.
older-loan-end-ask = Mettre fin à ce prêt en faisant le nouveau ?
gift-ask = Donner ceci à { $peer } pour de bon ?
gift-done = Donné à { $peer } pour de bon : { $selectors } ({ $grant }).
gift-stop = Pour arrêter les mises à jour : allod take-back { $grant }
gift-stopped = { $peer } ne reçoit plus de mises à jour pour { $things }, et garde ce qui est arrivé.
gift-refused = Vous ne recevez plus ce que vous donnait { $peer } : { $things }.
gift-stays = Ce qui est arrivé reste à vous. Pour le retirer aussi : allod loans give-back { $grant } --remove
gift-removed = { $count ->
    [0] Il n’en restait rien à retirer.
    [1] 1 valeur a été retirée.
   *[other] { $count } valeurs ont été retirées.
 }
give-back-done = Vous avez rendu { $things } à { $peer } et n’y avez plus accès.
give-back-told = { $peer } est au courant.
give-back-queued = { $peer } l’apprendra dès que possible.
access-given = Vous avez donné { $thing } à { $peer } pour de bon.
mode-give = pour de bon, avec les changements à venir
revoke-heard = { delivery-word-delivered }. { $peer } n’a pas encore dit avoir supprimé sa copie.
revoke-purge-confirmed = { delivery-word-confirmed }. { $peer } dit avoir supprimé sa copie.
revoke-away = { delivery-keep-open } { $peer } l’apprendra dès que la liaison reprendra.
revoke-relayed = { delivery-word-relayed }. Un relais peut perdre un message : rouvrez Allod et vérifiez, jusqu’à ce que ce soit confirmé par { $peer }.
revoke-relayed-failing = { delivery-word-relayed }, mais Allod ne peut pas utiliser { $relay } pour le moment. { $peer } risque de ne pas le recevoir par là.
revoke-relayed-copy = { delivery-word-relayed }. { $peer } l’a peut-être déjà reçu : tant qu’une autre copie de vos données tourne, la confirmation peut arriver là-bas.
revoke-doubted = { delivery-keep-open } { $peer } dit avoir restauré une sauvegarde : sa réponse ne comptera qu’une fois cela confirmé.
loans-unlisted = Cette copie de vos données ne connaît peut-être pas tout ce que reçoit { $peer }. Tout reprendre met aussi fin au reste.
    .try = allod take-back { $peer }
loans-all-taken-back = { delivery-word-delivered } : vous avez tout repris à { $peer } le { $day }. Cette copie de vos données ignore si une autre a prêté quelque chose depuis.
page-take-back-since = Mettre fin aux prêts faits depuis
revoke-anything = rien
used-downloaded = { $count ->
        [one] téléchargé dans un fichier, une fois
       *[other] téléchargé dans un fichier, { $count } fois
    }
page-downloaded = Téléchargé dans un fichier : { $things }, en dernier le { $day }
page-downloaded-remains = Reprendre demande à { $peer } de supprimer le fichier. Allod ne peut pas le faire à sa place.
page-happened-downloaded = { $peer } a téléchargé { $things } dans un fichier.
no-grants = Vous ne prêtez rien, et on ne vous prête rien.
no-use = Aucune utilisation n’a été signalée.
no-access = Personne ne reçoit { $thing } en ce moment.
access-has = { $peer } reçoit { $thing } { $has-until ->
    [yes] jusqu’au { $until }.
   *[no] jusqu’à ce que vous le repreniez.
 }
access-suspended = { $peer } a { $thing }, et ne reçoit rien de plus récent : ce que vous lui prêtez est en pause.
access-had = { $peer } avait { $thing } jusqu’au { $ended } et peut s’en souvenir.
access-undelivered = { $peer } ne sait pas encore que vous ne lui prêtez plus { $thing }. { $reading ->
    [until] Sa copie reste lisible, jusqu’au { $readable } au plus tard.
    [over] Sa copie n’était lisible que jusqu’au { $readable }.
   *[open] Sa copie reste lisible tant que le message ne lui est pas parvenu.
 }
access-held = { $peer } vous prête { $thing }.
used-kept = conservé dans sa propre base ; ce qui y est lu n’est pas compté
purge-confirmed = supprimée, nous dit-on
purge-unconfirmed-heard = { $peer } a reçu la demande, mais n’a pas encore dit par écrit avoir supprimé sa copie.
purge-unconfirmed-lost = Depuis la restauration de ses données ou des vôtres, { $peer } n’a plus trace de ce prêt. La suppression n’est pas confirmée : une copie peut subsister ailleurs.
purge-unconfirmed-unanswered = Ce prêt est terminé, et le relais en a l’avis. { $peer } n’a jamais répondu à votre scan : Allod ne peut pas confirmer qu’il n’en reste aucune copie.
direction-given = vous prêtez
direction-held = on vous prête
mode-follow = avec les changements à venir
mode-once = sans les changements à venir
mode-reference = lu ici à chaque fois

## Événements et historique.

event-granted = prêté entre vous et { $peer } : { $selectors } ({ $grant })
event-revoked = repris entre vous et { $peer } : { $selectors } ({ $grant })
event-gave-back = rendu entre vous et { $peer } : { $selectors } ({ $grant })
event-expired = terminé comme convenu entre vous et { $peer } : { $selectors } ({ $grant })
event-lapsed = indisponible tant que { $peer } ne se manifeste pas : { $selectors } ({ $grant })
event-purged = { $peer } dit avoir supprimé sa copie ({ $grant })
event-used = { $peer } a lu { $path } ({ $grant })
event-kept = { $peer } conserve { $path } dans sa propre base ; ce qui y est lu n’est pas compté ({ $grant })
log-unlisted = quelque chose qui ne figure pas ici
log-things = { $has-selectors ->
    [no] { log-unlisted }
   *[yes] { $selectors }
 }
log-kept = conserve { log-things } dans sa propre base ; ce qui y est lu n’est pas compté
log-used-and-kept = a utilisé { log-things } ({ $count } fois), et conserve { $kept } dans sa propre base ; ce qui y est lu n’est pas compté
log-granted = a prêté { log-things }, pour { $purpose }, { $mode ->
    [follow] avec les changements à venir
    [once] sans les changements à venir
   *[reference] à lire ici à chaque fois
 }
log-keys = nouvelles clés pour { log-things }
log-cells = { $count } { $count ->
    [0] valeur
    [1] valeur
   *[other] valeurs
 } de { log-things }{ $gone ->
    [0] {""}
   *[other] {" "}({ $gone } retirées)
 }
log-revoked = a repris { log-things }
log-revoked-on-close = a cessé de prêter { log-things }, car la liaison avait pris fin
log-end-repeated = a répété que le prêt de { log-things } a pris fin
log-ended-automatically = a cessé automatiquement de prêter { log-things }
log-ended-by-restore = a cessé automatiquement de prêter { log-things }, après une restauration
log-expired = a dit que le prêt de { log-things } est fini
log-gave-back = a rendu { log-things }
log-gift = a donné { log-things } pour de bon
log-gift-stopped = n’envoie plus les changements de { log-things }
log-gift-refused = ne veut plus recevoir { log-things }
log-refusal-withdrawn = a accepté de recevoir de nouveau { log-things }
log-gift-ended = n’attend plus de changements de { log-things }
log-purged = dit avoir supprimé sa copie de { log-things }
log-purged-unknown = a dit avoir supprimé sa copie d’un prêt qui ne figure pas ici
log-purged-cells = dit avoir supprimé les valeurs retirées de { log-things }
log-read = a demandé à lire { log-things }
log-served = a répondu avec la valeur de { log-things }
log-served-nothing = a répondu que { log-things } est vide
log-served-refused = a refusé de répondre pour { log-things }
log-served-too-many = a refusé : trop de lectures de { log-things }
log-used = a utilisé { log-things } ({ $count } fois)

## Aide.

help-lend = Prêter des informations à une entreprise ou à une personne, après les avoir affichées
help-lend-lease = Combien de temps la copie reste lisible quand vous êtes hors ligne [par défaut : 30d, ou 90d avec --mode once]
help-loans = Lister vos prêts et emprunts, voir leurs utilisations et leurs reçus, ou en rendre un
help-loans-list = Lister vos prêts et ce qui vous est prêté, comme allod loans
help-loans-given = Seulement ce que vous prêtez
help-loans-list-given = { help-loans-given }
help-loans-held = Seulement ce qu’on vous prête
help-loans-list-held = { help-loans-held }
help-loans-show = Afficher un prêt, son historique et ses utilisations
help-loans-used = Afficher ce que les autres disent avoir utilisé
help-take-back = Reprendre un prêt, certaines informations, ou tout ce que quelqu’un a de vous
help-take-back-target = L’identifiant d’un prêt, ou le nom de son destinataire
help-take-back-more = Dès la fin de la commande, plus rien n’est envoyé, même après une coupure de courant. Le destinataire peut se souvenir de ce qu’il a déjà lu.
help-lend-mode = follow (versions suivantes aussi), once (cette version), reference (chaque lecture interroge), give (d’une entreprise, pour de bon) [par défaut : follow]
help-loans-give-back = Rendre ce qu’on vous a prêté, ou refuser ce qu’une entreprise vous donne
help-loans-give-back-remove = Retirer aussi les valeurs données, sauf celles que vous avez modifiées
help-loans-access = Montrer qui a une information, ou les prêts entre vous et quelqu’un
help-loans-access-target = Un chemin comme contact/me/email, ou le nom d’une entreprise ou d’une personne
lapse-ahead = En sommeil le { $day } si vous n’ouvrez pas Allod d’ici là.
lapse-ahead-shop = En sommeil le { $day } si cette personne n’ouvre pas Allod d’ici là.
lapse-past = En sommeil depuis le { $day }. Ce prêt reprendra au prochain contact.
lapse-past-shop = En sommeil depuis le { $day }. Vous pourrez le relire dès que cette personne ouvrira Allod.
lapse-tag = En sommeil
