## Errors.

review-unknown = Rien de ce nom n’attend votre vérification : { $id }.
    .try = allod review
review-first = Depuis la restauration, personne n’a confirmé quels systèmes détiennent des données de clients. Cette réponse pourrait donc en omettre.
    .try = allod review

## Output.

review-none = Rien n’attend votre vérification.
review-waits = La restauration attend votre vérification. D’ici là, des clés, des codes de comptoir ou des confirmations de suppression sont suspendus.
    .try = allod review
review-systems = Aucun client ne reçoit de confirmation de suppression tant que vous n’avez pas confirmé quels systèmes gardent des copies. { $count ->
        [0] La sauvegarde n’en connaît aucun.
       *[other] La sauvegarde connaît ceux-ci : { $systems }.
    } Ajoutez ceux qui manquent avec allod systems add ou allod mirror set.
    .try = quand la liste est complète : allod review --approve { $id }
review-key = La clé { $name } ({ $scopes }) est désactivée, car vous l’avez peut-être retirée après la sauvegarde.
    .try = allod review --approve { $id }, ou allod keys remove { $id }
review-login = Le compte de { $name } est désactivé, car vous l’avez peut-être retiré après la sauvegarde.
    .try = allod review --approve { $id }, ou allod staff remove { $name }
review-code = Le code de comptoir ({ $made }) est désactivé, car vous l’avez peut-être retiré après la sauvegarde.
    .try = allod review --approve { $id }, ou allod code remove { $id }

## The page.

review-title = Vérifiez ce que la sauvegarde a rétabli
review-why = Une sauvegarde ignore ce que vous avez changé ensuite. Les clés et les codes de comptoir restent désactivés, et vos clients ne reçoivent pas de confirmation de suppression, tant que vous n’avez pas approuvé chaque point.
review-done = Tout est vérifié
review-page-systems = Systèmes qui gardent des copies des données de vos clients
review-page-systems-how = { $count ->
        [0] La sauvegarde n’en connaît aucun.
       *[other] La sauvegarde connaît { $systems }.
    } Si vous avez relié ensuite une base de données ou un autre programme, reliez-le d’abord de nouveau.
review-page-complete = La liste est complète
review-page-key = Clé { $name }
review-page-key-how = Elle permet : { $scopes }. Retirez-la si vous l’aviez déjà fait après la sauvegarde.
review-page-login = Compte de { $name }
review-page-login-how = Retirez-le si cette personne est partie, ou a reçu un nouveau mot de passe après la sauvegarde.
review-page-code = Code de comptoir ({ $made })
review-page-code-how = Retirez-le si vous l’aviez déjà fait après la sauvegarde.
review-page-turn-on = Activer
review-page-remove = Retirer
review-page-removed = C’est retiré.
review-page-codes-off = Depuis la restauration, certains de ces codes sont désactivés. <a href="/review">Vérifiez-les</a> avant d’en imprimer un.
review-page-approved = C’est approuvé.

## Help.

help-review = Liste les clés, codes de comptoir et systèmes à vérifier après une restauration
help-review-approve = Réactive cette clé ou ce code ; « systems » confirme que leur liste est complète
