## Output.

review-none = Rien n’attend votre vérification.
review-systems = Aucun client ne reçoit de confirmation de suppression tant que vous n’avez pas confirmé quels systèmes gardent des copies. { $count ->
        [0] La sauvegarde n’en connaît aucun.
       *[other] La sauvegarde connaît ceux-ci : { $systems }.
    } Ajoutez ceux qui manquent avec allod admin system add ou allod admin mirror set. Les webhooks attendent aussi.
    .try = quand la liste est complète : allod admin review --approve { $id }
review-key = La clé { $name } ({ $scopes }) est désactivée, car vous l’avez peut-être retirée après la sauvegarde.
    .try = allod admin review --approve { $id }, ou allod admin key remove { $id }
review-login = Le compte de { $name } est désactivé, car vous l’avez peut-être retiré après la sauvegarde. Pour se connecter, il faut aussi refaire allod admin staff open.
    .try = allod admin review --approve { $id }, ou allod admin staff remove { $name }
review-code = Le code de comptoir ({ $made }) est désactivé, car vous l’avez peut-être retiré après la sauvegarde.
    .try = allod admin review --approve { $id }, ou allod code remove { $id }
review-gifts = Les factures, et tout ce que vous donnez ou prêtez à vos clients, sont suspendus. Si vous avez repris un prêt après la sauvegarde alors que le client était hors ligne, reprenez-le de nouveau.
    .try = allod admin review --approve { $id }
review-all = Retirez ce qui ne doit pas revenir, puis approuvez tout le reste : allod admin review --approve { $id }
review-erasures = Si un client vous a fait supprimer ses données après la dernière sauvegarde qu’Allod a pu trouver, elles sont revenues. Supprimez-les de nouveau, d’après vos propres registres.
review-phones = Les clients qui utilisent un téléphone ne reviennent que lorsqu’ils rouvrent Allod.
review-back = Clients de retour depuis la restauration : { $back } sur { $count }.
review-restore-publish-codes = Vos codes imprimés fonctionneront de nouveau une fois le nouveau fichier publié sur { $site }. Réimprimez ceux qui datent d’avant la vérification de ce site.
    .try = allod admin domain > allod.json, puis publier ce fichier

## The page.

review-title = Vérifiez ce que la sauvegarde a rétabli
review-why = D’ici là, vos clients ne sont pas prévenus de la suppression de leurs informations.
review-held = En attente de votre accord
review-done = Tout est vérifié
review-page-systems = Systèmes qui gardent des copies des données de vos clients
review-page-systems-how = { $count ->
        [0] La sauvegarde n’en connaît aucun.
       *[other] La sauvegarde connaît { $systems }.
    } Si vous avez relié ensuite une base de données ou un autre programme, reliez-le d’abord de nouveau.
review-page-complete = Confirmer la liste
review-page-key-how = Elle permet : { $scopes }. Si vous l’aviez retirée après la sauvegarde, retirez-la de nouveau.
review-page-login-how = Compte. Retirez-le en cas de départ ou de nouveau mot de passe depuis. Rouvrez ensuite la page au personnel dans les réglages.
review-page-code = Code de comptoir ({ $made })
review-page-code-how = Si vous l’aviez retiré après la sauvegarde, retirez-le de nouveau. Sinon, réimprimez-le : une ancienne affiche ne fonctionne plus, sauf si elle cite votre site vérifié.
review-page-mirror = Le miroir dans votre base de données
review-page-gifts = Vos factures, et ce que vous prêtez à vos clients
review-page-gifts-how = Reprenez d’abord ce que vous aviez repris depuis. Continuez après votre dernier numéro de facture : en réutiliser un modifie la facture de ce client.
review-page-all-how = Retirez d’abord ce qui ne doit pas revenir, et reconnectez les logiciels manquants.
review-page-all = Tout approuver
review-page-back = Clients de retour depuis la restauration : { $back } sur { $count }
review-back-soon = Votre nouvelle clé est publiée. Après votre vérification, ceux qui avaient vérifié votre site reviennent en quelques minutes dès qu’ils sont en ligne. Les autres doivent le confirmer eux-mêmes.
review-back-later = Après votre vérification, un client est de retour dès qu’il confirme votre restauration dans son Allod. Prévenez vos clients.
review-back-by-hand = Si un client a lui aussi restauré une sauvegarde, vous le confirmez sur sa page, puis il prête de nouveau.
review-publish = Publiez votre nouvelle clé sur votre site web
review-publish-why = D’ici là, vos clients ne vous prêtent rien
review-page-turn-on = Activer
review-page-codes-off = Certains codes sont désactivés depuis la restauration.
review-page-approved = C’est approuvé.

## Help.

help-admin-review = Lister ce qui est à vérifier après une restauration, et le nombre de clients de retour
help-admin-review-approve = Réactiver cette clé, ce code ou ce compte ; vous pouvez aussi indiquer systems, gifts ou all
