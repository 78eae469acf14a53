## Affichage.

rights-answer-ask = Vous ne pourrez pas revenir en arrière. Répondre à { $peer } maintenant ?
rights-answer-but = Vous répondez en partie, en écartant : { $paths }
rights-answer-keeps-own = Vous répondez en partie, et gardez toutes vos propres fiches.
rights-no-receipt = { $peer } n’a pas accusé réception. En attendant, le mois court depuis le jour de votre demande.
rights-how-access = Importez d’abord ce que vos autres systèmes détiennent sur { $peer } (allod import --about). Remettez ensuite le tout : allod letter answer { $id } done
rights-how-erase = Supprimez-le aussi dans vos autres systèmes. Ensuite : allod letter answer { $id } done (ou : partly --keep CHEMIN --ground TEXTE --until DATE)
rights-how-port = Importez d’abord ce que vos autres systèmes détiennent sur { $peer } (allod import --about). Remettez ensuite le tout : allod letter answer { $id } done
rights-how-rectify = Corrigez aussi vos autres systèmes, et prévenez ceux à qui vous avez transmis ces données. Ensuite : allod letter answer { $id } done --told NOM
rights-how-restrict = Gardez les données et cessez de les utiliser dans tous vos systèmes. Répondez ensuite : allod letter answer { $id } done
rights-how-object = Cessez l’utilisation à laquelle { $peer } s’oppose. Pour la publicité, vous ne pouvez pas refuser. Répondez ensuite : allod letter answer { $id } done
rights-how-review = Faites réexaminer la décision par une personne, et donnez le résultat avec --text. Répondez ensuite : allod letter answer { $id } done
rights-how-cancel = Résiliez le contrat, et indiquez son dernier jour avec --text. Répondez ensuite : allod letter answer { $id } done
rights-how-undo = Annulez l’achat et remboursez-le. Répondez ensuite : allod letter answer { $id } done
rights-direction-in = reçue
rights-direction-out = envoyée
rights-state-overdue = en retard
rights-column-received = Reçue
rights-column-extended = Prolongée

## Réponses par Allod.

rights-nothing-to-lend = La réponse à cette demande n’a rien apporté de tel à prêter.
    .try = allod letter show { $id }
rights-not-told = Chez { $peer }, Allod ne lit plus les demandes. Prévenez l’entreprise autrement.
rights-would-port = Ce que remet une réponse complète
rights-tally-lent = { $kind } : { $count ->
    [one] { $count } copie prêtée
   *[other] { $count } copies prêtées
 } ({ $what })
rights-yours-lend = Pour les prêter à une autre entreprise : allod letter lend { $id } NOM --purpose FINALITÉ
rights-lend-delicate = Ces informations sont sensibles, et restent chez vous si vous ne les nommez pas : { $paths }
rights-proof-until = Cette demande reste ici comme preuve jusqu’au { $until }.

## Records that are not linked.

rights-probable-how = Pour en inclure une, ajoutez --include FICHE à la réponse. Pour en trouver d’autres : allod data search MOTS
rights-own-word-warning = N’importe qui peut se donner un nom et prêter une adresse pour obtenir la fiche d’un autre client ou la faire retirer. Avant de vous fier à sa parole, vérifiez-la : écrivez par exemple à l’adresse de la fiche.
