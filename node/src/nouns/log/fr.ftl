## Erreurs.

cli-log-not-whole = Les journaux ne sont pas intacts.
    .try = allod doctor

## Affichage.

no-entries = Rien n’a encore été échangé.
verify-ok = { $count ->
    [one] L’unique entrée est intacte ({ $count }).
   *[other] Les { $count } entrées sont intactes et dans l’ordre.
 }
way-sent = envoyé
way-received = reçu
verify-missing = L’entrée { $seq } du journal { $log } avec { $peer } manque.
verify-broken = L’entrée { $seq } du journal { $log } avec { $peer } ne suit pas celle qui la précède.
verify-signature = La signature de l’entrée { $seq } du journal { $log } avec { $peer } ne tient pas.
verify-body = Le contenu de l’entrée { $seq } du journal { $log } avec { $peer } ne s’ouvre pas, ou a été changé.
verify-head = Le journal { $log } avec { $peer } ne finit pas où il devrait, à l’entrée { $seq }.
verify-fork = { $peer } et ce nœud connaissent deux histoires différentes, après l’entrée { $seq } du journal { $log }.
verify-counts = La base ne contient pas autant de fiches qu’elle en comptait ({ $seq }).

## Événements et historique.

log-unreadable = a dit quelque chose d’illisible (genre { $kind })
log-unknown = a dit quelque chose qu’un programme plus récent comprend (genre { $kind })

## Aide.

help-log = Tout ce qui est passé, le plus récent en dernier ; jamais de valeurs
help-log-since = Depuis quand : une durée en arrière (24h), une date (son début) ou RFC 3339
help-log-follow = Continuer avec ce qui arrive
help-log-verify = Vérifier chaînes et signatures ; code de sortie 7 tant qu’elles ne tiennent pas
