## Affichage.

lock-done = Allod est verrouillé. Pour le déverrouiller de nouveau : allod unlock
status-due = En attente
check-ok = ok : { $name } : { $detail }
check-absent = manque : { $name } : { $detail }
check-note = à noter : { $name } : { $detail }
check-not-ok = à voir : { $name } : { $detail }
check-home = dossier
check-vault = clés
check-store = base
check-disk = disque
check-logs = historique
check-clock = horloge
check-reachability = réseau
check-relays = relais
check-peers = relations
check-node = Allod
check-backup = sauvegarde
check-mailboxes = messages perdus
check-redundancy = second relais
check-codes = codes de comptoir
check-certificate = certificat
check-limits = limites
check-review = restauration
check-domain = site web
check-memory = mémoire
check-defences = protections
doctor-logs-ok = intact ({ $entries } { $entries ->
    [one] entrée
   *[other] entrées
 })
doctor-logs-gaps = { $gaps } { $gaps ->
    [one] trou
   *[other] trous
 } dans { $entries } entrées
    .try = allod log --verify
doctor-logs-older = Votre historique est intact, mais une autre copie de vos données en a un plus récent.
    .try = utiliser la copie la plus récente, si vous l’avez ; allod log --verify indique qui l’a vue
doctor-relay-silent = Votre relais { $relay } ne répond pas.
    .try = vérifier la connexion de cet ordinateur ; si le relais ne revient pas : allod relay remove { $relay }
doctor-peers-undelivered = Ce que vous avez repris est peut-être encore lisible par { $peers }. Aucune confirmation n’est arrivée.
    .try = laisser Allod tourner ; allod peer show { $peer } en dit plus
