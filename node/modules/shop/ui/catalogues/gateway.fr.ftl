## Output.

keys-none = Il n’y a aucune clé. Pour en créer une : allod admin key add NOM --scope DROIT
keys-added = Voici le secret de la clé { $key }. Conservez-le maintenant, car Allod ne pourra plus l’afficher :
keys-added-where = Envoyez-le à { $url } sous la forme « Authorization: Bearer SECRET ».
keys-added-nowhere = Allod tourne sans sa passerelle : la clé ne peut donc pas encore servir.
    .try = relancez-le avec : allod run --gateway 127.0.0.1:8400
keys-removed = La clé { $key } ({ $name }) ne fonctionne plus.
keys-column-key = Clé
keys-column-name = Nom
keys-column-scopes = Droits
systems-none = Aucun système n’est déclaré. Si un logiciel garde des copies de ce que prêtent vos clients : allod admin system add NOM
systems-added = Désormais, un client qui reprend une information n’apprend que vous ne l’avez plus qu’après confirmation par { $name }.
    .try = allod admin key add { $name } --system { $name } --scope feed read:livraison
systems-added-secret = Ce secret signe ses webhooks. Conservez-le maintenant, car Allod ne l’affichera plus :
systems-remove-ask = { $name } ne garde vraiment plus aucune copie ? Ses clés cesseront de fonctionner, et vos clients apprendront que vous n’avez plus ce qu’ils ont repris.
systems-removed = { $name } est retiré, et ses clés ne fonctionnent plus. Plus rien ne l’attend.
systems-column-system = Système
systems-column-behind = Personnes non confirmées
systems-column-rights = Répond aux demandes
systems-column-webhook = Webhook
systems-yes = oui
systems-no = non
systems-webhook-redirects = en échec : il redirige ({ $status }) ; donnez l’adresse finale
systems-webhook-missing = absent de la sauvegarde : allod admin system webhook { $name } --url URL
systems-webhook-fails = en échec : { $status ->
    [0] pas de réponse
   *[other] il répond { $status }
 }
systems-webhook-moved = { $name } reçoit désormais ses notifications à l’adresse saisie.
systems-webhook-overlap = Pendant 24 heures ({ $until } au plus tard), chaque webhook est aussi signé avec l’ancien secret. Donnez le nouveau à votre logiciel d’ici là.
systems-title = Webhooks
systems-webhook-failed = { $status ->
    [0] La dernière notification est restée sans réponse.
   *[other] La dernière notification a reçu le statut { $status }.
 } Allod continue d’essayer.
systems-webhook-move = Saisir une nouvelle adresse
systems-webhook-address = Adresse, commençant par https://
systems-webhook-address-how = Les notifications en attente y partent aussi. Elle ne sera plus affichée, car elle peut contenir un secret.
systems-webhook-renew = Remplacer le secret
systems-webhook-renew-how = Pendant 24 heures, chaque webhook est signé avec le nouveau secret et avec l’ancien.

## Help.

help-admin-key = Gérer les clés d’API avec lesquelles vos programmes appellent la passerelle
help-admin-key-list = Lister les clés avec lesquelles vos logiciels appellent la passerelle
help-admin-key-add = Créer une clé, et afficher son secret une seule fois
help-admin-key-add-name = Le nom que vous donnez à la clé
help-admin-key-add-scope = Ses droits : connect, ask, feed, give, rights, offers, messages, metrics ou read:FINALITÉ ; vous pouvez en mettre plusieurs
help-admin-key-add-system = Le système qui garde ce que lit cette clé, par son nom dans allod admin system list
help-admin-key-remove = Révoquer une clé immédiatement
help-admin-key-remove-key = Son nom, son identifiant, ou les premières lettres de celui-ci
help-admin-system = Déclarer vos programmes qui gardent une copie des informations prêtées
help-admin-system-list = Lister vos logiciels qui gardent des copies, et dire où en est chacun
help-admin-system-add = Déclarer un logiciel qui garde des copies ; les clients attendent ensuite qu’il ait retiré ce qu’ils ont repris
help-admin-system-add-name = Le nom que vous lui donnez : des lettres et des chiffres, séparés au besoin par - _ ou un point
help-admin-system-add-rights = Il doit aussi fournir sa part de chaque réponse à la demande d’un client
help-admin-system-add-webhook = Le prévenir à cette adresse quand quelque chose a changé
help-admin-system-webhook = Changer l’adresse ou le secret du webhook d’un système, sans perdre de notification
help-admin-system-webhook-name = Son nom dans allod admin system list
help-admin-system-webhook-url = Le prévenir désormais à cette adresse
help-admin-system-webhook-new-secret = Créer un nouveau secret ; l’ancien signe aussi pendant 24 heures
help-admin-system-remove = Retirer un système et ses clés, ce qui déclare qu’il ne garde plus aucune copie
help-admin-system-remove-name = Son nom dans allod admin system list
