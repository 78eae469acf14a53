## Errors.

review-unknown = Rien de ce nom n’attend votre vérification : { $id }.
    .try = allod admin review
review-first = Depuis la restauration, personne n’a confirmé quels systèmes détiennent des données de clients. Cette réponse pourrait donc en omettre.
    .try = allod admin review
review-gifts-first = Les factures sont suspendues tant que la restauration n’a pas été vérifiée.
    .try = allod admin review
review-restore-lost = Les clients arrivés après cette date doivent se relier de nouveau. Les messages et les factures plus récents ne sont plus ici, mais vos clients les ont encore : ne réutilisez aucun numéro de facture.
review-restore-off = Les factures attendent votre vérification, tout comme vos clés ({ $keys }), vos codes de comptoir ({ $codes }) et vos comptes ({ $logins }). Ceux créés après la sauvegarde sont à refaire.
review-restore-gateway = La passerelle écoutera sur { $address }, comme avant.
review-restore-no-certificate = La passerelle est désactivée, car une sauvegarde ne contient ni son certificat ni sa clé.
    .try = placez-les là où l’indique { $file }, et retirez-y le # devant « address »
review-restore-trial = Si vous ne faites que tester la sauvegarde, arrêtez-vous là et retirez ce dossier. Ne le démarrez que si l’ancien Allod est arrêté pour de bon : un client qui entend les deux vous demandera six mots avant de croire celui-ci.
review-restore-next = Et maintenant :
    {"  "}allod start           démarre Allod en arrière-plan.
    {"  "}allod admin review    liste ce qui est suspendu, et le nombre de clients de retour.
review-restore-site = Vos clients ne vous prêtent rien, et vos codes imprimés ne fonctionnent pas, tant que vous n’avez pas publié vos nouvelles clés sur { $site }. Une fois Allod démarré, cette commande affiche le fichier à publier : allod admin domain
review-restore-no-site = Vous n’avez pas de site web vérifié : chaque client doit donc confirmer votre restauration dans son Allod. Prévenez-les, car Allod leur demandera si vous l’avez annoncée.
review-restore-print-codes = Vos codes de comptoir imprimés ne fonctionnent plus, car une sauvegarde ne contient pas leur clé. Réimprimez-les après votre vérification.
    .try = allod code list, puis allod code show ID --png code.png
