answers-asking = Demander plutôt une réponse courte
quote-requests-relay-of-peer = { $relay } est écarté : il dépend d’un site appartenant à { $peer }, et { $peer } vous connaît. Une demande de devis qui s’y trouve déjà y reste, et Allod en relève les réponses tant qu’elle n’est pas close.
quote-requests-relay-unreachable = { $relay } n’a pas répondu.
quote-requests-relay-refused = { $relay } a refusé.
quote-requests-relay-limit = { $relay } a refusé, car l’une de ses limites est atteinte.
