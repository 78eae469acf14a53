## Pourquoi un relais, une entreprise ou un serveur n’a pas été joint. `via` est un proxy, ou les familles IP.

node-not-connected = { $cause ->
    [offline] Cet ordinateur n’est pas connecté à Internet et ne peut donc pas joindre { $host }.
    [bad_proxy] Allod ne peut pas joindre { $host }, car l’adresse du proxy de cet ordinateur n’est pas valide.
    [proxy_login] Votre proxy { $via } exige un identifiant et un mot de passe valides pour laisser Allod joindre { $host }.
    [proxy_unreachable] Votre proxy { $via } ne répond pas. Allod ne peut donc pas joindre { $host } par son intermédiaire.
    [unchecked] Cet ordinateur ne trouve pas l’adresse de { $host }, et Allod ne peut donc pas vérifier qu’elle est publique. { $kind ->
        [relay] Allod ne passera par votre proxy { $via } que si vous ajoutez ce relais aux vôtres.
       *[other] Allod ne confie pas un tel nom à votre proxy { $via }.
    }
    [proxy_refused] Votre proxy { $via } n’autorise pas la connexion à { $host }.
    [lookup] Cet ordinateur n’a pas trouvé l’adresse de { $host }. Soit son serveur de noms (DNS) ne fonctionne pas, soit ce nom n’existe pas.
    [certificate] Allod n’a pas pu vérifier le certificat de { $host }. Ce réseau intercepte peut-être les connexions, comme le fait un portail Wi-Fi.
    [not_public] Allod ne contacte pas { $host }, car quelqu’un d’autre l’a proposé et son adresse n’est pas publique.
    [server_error] Allod a joint { $host }, qui a répondu par une erreur. La panne est de son côté.
    [beyond_proxy] Votre proxy { $via } a répondu, mais n’a pas pu joindre { $host }.
    [broken] La connexion à { $host } s’est interrompue avant la réponse.
    [refused] La connexion à { $host } ({ $via }) a été refusée. Soit le service est arrêté, soit un pare-feu la bloque.
    [no_route] Le réseau de cet ordinateur ne permet pas de joindre { $host } ({ $via }).
   *[no_answer] Aucune réponse de { $host } ({ $via }). Soit le service est hors ligne, soit ce réseau bloque la connexion.
 }{ $direct ->
    [none] {""}
    [refused] {" "}Une connexion directe a été refusée.
    [lookup] {" "}Cet ordinateur n’a pas trouvé l’adresse par lui-même.
   *[other] {" "}Une connexion directe a échoué aussi.
 }
    .try = { $cause ->
        [offline] { $kind ->
            [local] { connect-join-network }
           *[other] connectez-vous à un réseau ; si celui-ci exige un proxy, { connect-set-proxy }
        }
        [bad_proxy] corrigez HTTPS_PROXY ou ALL_PROXY, par exemple http://proxy.example:3128 ou socks5h://127.0.0.1:9050, puis lancez allod doctor pour le transmettre ; { connect-drop-socks }
        [proxy_login] { $kind ->
            [proxied_relay] mettez IDENTIFIANT:MOTDEPASSE@ devant le nom du proxy : allod relay add { $host } --proxy URL
           *[other] mettez IDENTIFIANT:MOTDEPASSE@ devant le nom du proxy dans HTTPS_PROXY ou ALL_PROXY, puis lancez allod doctor pour le transmettre
        }
        [proxy_unreachable] { $kind ->
            [proxied_relay] démarrez le proxy, ou choisissez-en un autre : allod relay add { $host } --proxy URL
           *[other] démarrez le proxy, ou corrigez HTTPS_PROXY ou ALL_PROXY et lancez allod doctor pour le transmettre ; { connect-drop-socks }
        }
        [unchecked] { $kind ->
            [relay] si vous lui faites confiance : allod relay add { $host }
           *[other] utilisez un autre réseau
        }
        [proxy_refused] demandez à la personne qui gère le proxy de l’autoriser, ou utilisez un autre réseau
        [lookup] vérifiez le nom ; s’il est correct, utilisez un autre réseau ; si celui-ci exige un proxy, { connect-set-proxy }
        [certificate] identifiez-vous sur ce réseau dans votre navigateur, et vérifiez la date de cet ordinateur ; sinon, prévenez la personne qui gère { $host }
        [not_public] { $kind ->
            [relay] si vous lui faites confiance : allod relay add { $host }
           *[other] prévenez la personne qui vous a donné cette adresse
        }
        [server_error] patientez, ou prévenez la personne qui gère { $host }
        [beyond_proxy] vérifiez l’adresse, puis patientez, ou prévenez la personne qui gère { $host }
        [broken] patientez un instant, ou utilisez un autre réseau
        [no_route] { $kind ->
            [local] { connect-join-network }
           *[other] utilisez un autre réseau ; si celui-ci exige un proxy, { connect-set-proxy }
        }
       *[other] { $kind ->
            [local] patientez, ou { connect-join-network }
           *[other] vérifiez l’adresse, puis patientez ou utilisez un autre réseau ; si celui-ci exige un proxy, { connect-set-proxy }
        }
    }
connect-join-network = rejoignez le même réseau que { $host } ; si vous utilisez un VPN, autorisez le réseau local dans ses réglages
connect-drop-socks = pour ne plus utiliser un proxy SOCKS, transmettez plutôt ALL_PROXY=none
connect-set-proxy = définissez HTTPS_PROXY et lancez allod doctor pour le transmettre
connect-unchecked-ask = Seul votre proxy trouve { $relay } : Allod ne peut pas vérifier que ce relais est public. L’ajouter aux vôtres, et le contacter par le proxy ?
connect-sending-now = Allod l’envoie maintenant à { $peer }.
    .try = voyez si c’est arrivé : allod peer show { $peer }
doctor-relay-failed = { doctor-relay-silent } { node-not-connected }
    .try = { node-not-connected.try } ; si le relais reste hors ligne : allod relay remove { $relay }
page-connect-add-relay = Ajouter ce relais
