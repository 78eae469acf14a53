## Erreurs.

cli-log-not-whole = L’historique est endommagé.
    .try = allod doctor
cli-log-older = L’historique est intact, mais cette copie de vos données n’est pas la plus récente.
    .try = allod doctor
cli-log-forked = L’historique est intact, mais l’autre partie en a un différent.
    .try = allod doctor

## Affichage.

no-entries = Rien n’a encore été échangé.
verify-ok = L’historique est intact ({ $count } { $count ->
    [one] entrée
   *[other] entrées
 }).
way-sent = envoyé
way-received = reçu
verify-missing = L’entrée { $seq } du journal { $log } avec { $peer } manque.
verify-broken = L’entrée { $seq } du journal { $log } avec { $peer } ne suit pas celle qui la précède.
verify-signature = La signature de l’entrée { $seq } du journal { $log } avec { $peer } est fausse.
verify-body = Le contenu de l’entrée { $seq } du journal { $log } avec { $peer } est illisible ou a été modifié.
verify-head = Le journal { $log } avec { $peer } ne finit pas où il devrait, à l’entrée { $seq }.
verify-fork = { $peer } et vous n’avez plus le même historique après l’entrée { $seq } du journal { $log }.
verify-counts = La base ne contient pas le nombre de fiches attendu ({ $seq }).

## Événements et historique.

log-unreadable = a envoyé un message que cette version d’Allod ne sait pas lire (type { $kind })
log-unknown = a envoyé un message qui nécessite une version plus récente d’Allod (type { $kind })

## Aide.

help-log = Afficher l’historique de vos échanges, sans les valeurs, ou les suivre en direct
help-log-since = Remonter d’une durée (24h), ou jusqu’à une date ou une heure RFC 3339
help-log-follow = Continuer à afficher les nouvelles entrées
help-log-verify = Vérifier que l’historique est complet et signé ; sinon, code de sortie 7
