## Errors.

terms-counter-with-what = Nommez des conditions après counter, et aucune après accept ou decline.
    .try = allod terms show { $id }
terms-letter-has-no-end = { $peer } ne peut pas signer dans Allod, et des conditions envoyées par lettre n’ont pas de date de fin.
    .try = la même commande sans --until

## Sets and clauses.

terms-kept-software = tenu par Allod
terms-kept-check = vérifiable
terms-kept-promise = une promesse
terms-scope-all = tout usage
terms-scope-everyday = les services courants
terms-scope-tailoring = les offres personnalisées
terms-scope-promotion = la publicité et la vente de données
terms-scope-studies = les mesures et la recherche
terms-scope-accepted = la signature automatique

## Output.

terms-accepting-none = Désormais, Allod ne signe automatiquement que les conditions que vous joignez à une demande d’informations.
terms-you-say = Vous dites : { $text }
terms-it-says = L’entreprise dit : { $text }
terms-says-nothing = rien à ce sujet
terms-next-accept = Pour signer cette version : allod terms answer { $id } accept
terms-next-decline = Pour dire non : allod terms answer { $id } decline
terms-next-insist = Pour maintenir les vôtres : allod terms answer { $id } decline
terms-next-counter = Pour en proposer d’autres, une seule fois : allod terms answer { $id } counter REF
terms-lent-under = Ce prêt suit les conditions signées des deux côtés ({ $id }). Pour un reçu : allod loans receipt { $grant }
terms-column-clauses = Clauses
terms-column-used = Utilisées pour
terms-column-word = Mot
terms-column-kept = Garantie
terms-column-sentence = Phrase
terms-column-proposal = Proposition
terms-column-agreement = Accord
terms-column-signed = Signé le
terms-letter-written = { $peer } ne peut pas signer dans Allod. Voici donc une lettre à envoyer vous-même : { $files }. Vérifiez d’abord l’adresse. Seul un oui écrit en fait un accord.
