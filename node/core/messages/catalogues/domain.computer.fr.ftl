## Output.

domain-names-none = Elle n’indique aucun site à vérifier.
domain-own-proven = Vos clients voient « { $site }, vérifié aujourd’hui ». Laissez ce fichier à l’adresse { $url }
domain-own-denied = { $site } ne confirme pas encore votre identité. Publiez ce fichier à l’adresse { $url }
domain-own-unchecked = { $site } n’a pas répondu en HTTPS à une adresse publique. Publiez ce fichier à l’adresse { $url }
domain-own-next = D’ici là, vos clients peuvent voir un avertissement, et vos codes de comptoir peuvent être refusés. Une fois le fichier en place, vérifiez : allod admin domain
domain-own-print-again = Si vous avez imprimé un code de comptoir avant d’ajouter ce site, réimprimez-le. Seul un code qui nomme votre site reste valable après une restauration.
domain-new-key = Votre site a une nouvelle clé. Publiez sans attendre le nouveau fichier à la place de l’ancien : d’ici là, vos clients voient un avertissement.
domain-own-outdated = Le fichier de votre site ne donne pas vos adresses actuelles. Publiez celui-ci, pour que vos clients vous retrouvent après un déménagement.
domain-own-stops-codes = Vos codes de comptoir sont refusés, ou vous affichent comme « Non vérifié », tant que le fichier de { $site } ne contient pas leur clé actuelle.
    .try = allod admin domain > allod.json, puis publier ce fichier à l’adresse /.well-known/allod.json
domain-own-redirected = { $site } redirige vers un autre nom, et Allod ne suit pas cette redirection. Faites plutôt vérifier ce nom, ou envoyez le fichier sans redirection.
    .try = allod admin domain prove NOM, avec le nom auquel un navigateur aboutit
domain-own-hidden = Les téléphones ne peuvent pas lire le fichier sur { $site }, et vous affichent comme « Non vérifié ». Servez-le sans redirection, avec un seul en-tête « Access-Control-Allow-Origin: * ».
    .try = pour Apache, Header set Access-Control-Allow-Origin "*" ; pour nginx, add_header Access-Control-Allow-Origin *;
domain-own-old-file = { $site } publie une ancienne version de ce fichier. Publiez celle-ci à l’adresse { $url }
domain-remove-ask = Vos clients verront un avertissement tant que vous n’aurez pas fait vérifier un site, et vous devrez réimprimer vos codes de comptoir. Retirer la preuve ?
