## Doutes après une restauration.

peer-no-answer = { $peer } ne répond pas. Si cette entreprise a restauré une sauvegarde antérieure à votre relation, elle ne vous connaît plus. Posez-lui d’abord la question : un voleur de sa sauvegarde peut aussi vous montrer son code.
    .try = si elle le confirme : allod peer forget { $peer }, puis reliez-vous de nouveau
peer-state-paused = dit avoir restauré une sauvegarde
peer-state-contested = arrêté : deux ordinateurs sous un même nom

## Affichage.

calls-itself = { $name } (non vérifié)
peer-account-set = { $has-account ->
    [yes] { $peer } a désormais le compte { $account }.
   *[no] { $peer } n’a plus de compte.
 }
peer-self-named = Ce client a pu choisir lui-même le nom { $peer } : --about ne l’accepte donc pas. Vérifiez qui il est, puis attribuez-lui son compte.
    .try = allod peer account { $id } COMPTE
peer-column-account = Compte
peer-column-id = Identifiant
peer-column-customer = Numéro de client
peer-customer-set = { $has-number ->
    [yes] { $peer } a désormais le numéro de client { $number }.
   *[no] { $peer } n’a plus de numéro de client.
 }
peer-customer-words = { $peer } a utilisé le code de votre comptoir ou choisi une offre, ce que tout le monde peut faire. Le client auquel vous pensez voit-il ces six mots : { $words } ?
peer-customer-number = { $peer } a utilisé le code de votre comptoir, ce que tout le monde peut faire. Le reçu du client auquel vous pensez porte-t-il le n° { $number } ?
sync-started = { $has-peer ->
    [yes] Allod contacte { $peer }.
   *[no] Allod contacte toutes vos relations.
 }
peer-state-paired = en relation
peer-state-visited = en contact dès qu’il y a du nouveau
peer-column-next-visit = Prochain contact d’ici le
peer-state-offline = hors ligne
peer-state-unreached = injoignable
peer-state-unanswered = n’a pas répondu
peer-state-pending = pas encore confirmé
peer-state-frozen = à l’arrêt : vos historiques divergent
peer-state-older = arrêté : vos données sont une version plus ancienne
peer-state-restored = en pause après restauration
peer-state-closed = relation terminée
peer-by-code = Cette relation est née d’un code de comptoir ou d’une offre choisie. Avant que l’entreprise y rattache un compte, les deux parties comparent ces six mots : { $words }
