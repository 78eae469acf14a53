## Errors.

keys-unauthorized = Cet appel n’a pas de clé, ou sa clé est inconnue ou n’est plus valable.
    .try = envoyez l’en-tête « Authorization: Bearer SECRET », avec le secret que donne allod admin key add, ou après une restauration : allod admin review
keys-unknown = Aucune clé n’a pour nom ou pour identifiant { $name }.
    .try = allod admin key list
keys-bad-name = Le nom d’une clé tient sur une ligne, et compte de 1 à { $most } octets.
    .try = allod admin key add site --scope connect
keys-bad-scope = { $has-word ->
        [yes] « { $word } » n’est pas un droit.
       *[no] Une clé doit avoir au moins un droit.
    } Les droits possibles sont connect, ask, feed, give, rights, offers, messages, metrics et read:FINALITÉ.
    .try = allod admin key add crm --scope feed read:livraison
keys-too-many = Il y a déjà { $most } clés, et il ne peut pas y en avoir plus.
    .try = allod admin key remove CLÉ
system-is-mirror = Le nom « mirror » est celui de la copie dans PostgreSQL, qui a ses propres commandes et pas de clé.
    .try = allod admin mirror --help
gateway-no-person = Aucun client n’a l’identifiant { $id }.
    .try = le « person » entier que donne GET /v1/people, et qui commence par c-
give-empty = Il n’y a rien à donner : la fiche est vide.
    .try = la même chose avec au moins une valeur
give-taken = { $record } existe déjà, et concerne quelqu’un d’autre ou ne concerne personne. Rien n’a changé.
    .try = un autre identifiant, ou voyez qui elle concerne : allod data list { $record }
give-refused = { $peer } a refusé les fiches du type { $kind }. Rien n’a changé.
    .try = si cette personne a changé d’avis : allod lend { $peer } "{ $kind }/*/NOM" --purpose service --mode give
give-own-details = { $record } est réservé aux coordonnées de votre entreprise, et ne peut pas être donné ainsi. Rien n’a changé.
    .try = un autre identifiant que « me »
node-gateway-address = « { $address } » n’est pas une adresse suivie d’un port.
    .try = allod run --gateway 127.0.0.1:8400
node-gateway-port = La passerelle ne peut pas écouter sur { $address } : { $why }.
    .try = la même chose avec un autre port ou une autre adresse
node-gateway-needs-tls = Sur { $address }, la passerelle a besoin d’un certificat et de sa clé. Elle ne s’en passe que sur 127.0.0.1 ou [::1].
    .try = la même chose avec --tls-cert FICHIER --tls-key FICHIER, ou avec tls_cert et tls_key sous [gateway] dans config.toml
node-gateway-tls = { $fault ->
        [certificate] { $path } ne contient aucun certificat au format PEM.
        [key] { $path } ne contient aucune clé privée au format PEM.
       *[other] La clé dans { $path } n’est pas celle du certificat, ou Allod ne sait pas utiliser ce type de clé.
    }
    .try = donnez le certificat et sa chaîne à --tls-cert, et sa clé, sans phrase de passe, à --tls-key
node-gateway-no-route = La passerelle n’a rien à l’adresse { $path }.
    .try = GET /v1/openapi.json
node-gateway-away = { $cause ->
        [locked] Allod est verrouillé : il ne peut ni vérifier une clé ni répondre.
        [busy] Allod reçoit trop d’appels en ce moment.
        [relocation-under-way] Allod est en cours de transfert vers un autre ordinateur.
       *[other] Allod est en train de s’arrêter.
    }
    .try = { $cause ->
        [locked] allod unlock, puis refaites l’appel
       *[other] recommencez dans quelques secondes
    }
node-gateway-shard-away = { $cause ->
        [down] Aucun Allod ne sert la partition { $shard } en ce moment : ses clients sont injoignables.
        [no-gateway] L’Allod qui sert la partition { $shard } n’a pas de passerelle : celui-ci ne peut pas lui transmettre d’appels.
        [certificate] Ce qui répond à l’adresse de la partition { $shard } n’a pas son certificat : rien n’y a été envoyé.
        [in-doubt] La partition { $shard } a reçu l’appel sans y répondre. Elle l’a peut-être exécuté.
        [unknown] La base de données ne répond pas : cet Allod ne sait pas lequel est en service.
       *[other] La partition { $shard } ne répond pas à l’adresse de sa passerelle.
    }
    .try = { $cause ->
        [no-gateway] démarrez-le avec : allod run --gateway HÔTE:PORT
        [certificate] vérifiez l’adresse qu’elle donne aux Allod en réserve : allod run --gateway-announce HÔTE:PORT
        [no-answer] recommencez dans quelques secondes, puis vérifiez l’adresse qu’elle donne aux Allod en réserve : allod run --gateway-announce HÔTE:PORT
       *[other] recommencez dans quelques secondes
    }
node-gateway-lacks-scope = Cette clé n’a pas le droit { $scope }.
    .try = allod admin key add NOM --scope { $scope }
node-gateway-needs-system = Seule la clé d’un système peut faire cet appel.
    .try = allod admin system add NOM, puis : allod admin key add NOM --system NOM --scope DROIT
node-gateway-call-reused = Cette Idempotency-Key a déjà servi pour un autre appel.
    .try = une nouvelle Idempotency-Key, ou exactement la méthode, le chemin et le corps du premier appel
node-gateway-call-under-way = Le premier appel avec cette Idempotency-Key est encore en cours.
    .try = répétez l’appel après les secondes indiquées par Retry-After
node-gateway-call-answer-lost = Le premier appel avec cette Idempotency-Key a fait sa modification, mais sa réponse est perdue. Il n’a pas été exécuté de nouveau.
    .try = considérez l’appel comme fait ; avec une nouvelle Idempotency-Key, il serait exécuté une seconde fois
node-gateway-call-outdated = Quelque chose a changé pour ce client depuis le premier appel avec cette Idempotency-Key. Ses informations ne sont donc pas remises de nouveau.
    .try = une nouvelle Idempotency-Key ; le client apprendra qu’elles ont été remises une seconde fois
node-gateway-call-too-many = Allod n’a plus de place pour retenir un autre appel de cette clé. Rien n’a été modifié.
    .try = réessayez plus tard, car chaque appel est retenu pendant 24 heures
system-no-webhook = { $name } n’a pas de webhook. Il n’y a donc pas de secret à remplacer.
    .try = allod admin system webhook { $name } --url https://crm.example/allod
node-gateway-bad-webhook = L’adresse d’un webhook commence par https:// et compte au plus 2 048 octets.
    .try = allod admin system add crm --webhook https://crm.example/allod
node-gateway-private-webhook = Un webhook ne part que vers une adresse publique en https://, sauf si le réglage private_webhooks en autorise d’autres.
    .try = écrivez private_webhooks = true sous [gateway] dans config.toml, puis relancez Allod
systems-webhook-failing = Injoignable
gateway-label = Passerelle
gateway-runs = Vos logiciels appellent { $url }
help-run-gateway = Pour une entreprise : laisser ses logiciels appeler cette adresse, avec une clé [par défaut : selon config.toml]
help-run-gateway-announce = L’adresse à laquelle les Allod en réserve joignent cette passerelle [par défaut : celle où elle écoute, ou celle de la machine]
help-run-tls-cert = Le certificat de la passerelle et sa chaîne, en PEM ; nécessaire ailleurs que sur 127.0.0.1
help-run-tls-key = La clé privée de ce certificat, en PEM
