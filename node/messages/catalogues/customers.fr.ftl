
## Les clients d’une entreprise.

help-customers = Liste les clients d’une entreprise, reliés ou non, les cherche ou les enregistre pour un tableur
help-customers-search = Une partie d’un nom ou d’un numéro de client, ou des mots de votre fiche. Avec --purpose, aussi des mots entiers de ce qui est prêté
help-customers-purpose = Montrer ce qui est prêté dans ce but. Chaque valeur compte comme une utilisation, et le client en est informé
help-customers-csv = Enregistre les clients qui se sont reliés dans ce nouveau fichier. Le téléchargement est noté et ne peut pas être repris
help-downloads = Liste les fichiers où des clients ont été enregistrés, et ceux que vous devez supprimer
help-downloads-gone = Déclare qu’un fichier et toutes ses copies n’existent plus
help-downloads-gone-download = L’identifiant du téléchargement, comme d-27znhewh

customers-empty = Vous n’avez pas encore de clients.
customers-empty-search = Rien ne correspond dans les noms, les numéros de client ou vos fiches. Pour chercher dans ce qui est prêté, ajoutez --purpose.
customers-empty-purpose = Personne ne correspond parmi les clients qui prêtent dans ce but.
customers-unchecked = { $name } (non vérifié)
customers-column-id = Identifiant
customers-column-name = Client
customers-column-self-named = Nom non vérifié
customers-column-number = Numéro de client
customers-column-since = Depuis
customers-column-connected = Relié
customers-column-lends = Prête
customers-column-last = Dernier changement
customers-column-rest = Autres informations
customers-as-of = en date du
customers-file-stem = clients
customers-file-stem-incomplete = clients-incomplet

customers-title = { $count ->
        [0] Pas encore de clients
        [one] Un client
       *[other] { $count } clients
    }
customers-lending = { $count ->
        [0] Personne ne vous prête rien dans ce but
        [one] Un client prête dans ce but
       *[other] { $count } clients prêtent dans ce but
    }
customers-found = { $count ->
        [0] Aucun client avec « { $words } »
        [one] Un client avec « { $words } »
       *[other] { $count } clients avec « { $words } »
    }
customers-none-how = Posez votre code sur le comptoir ou mettez-le dans un courrier. Toute personne qui le scanne apparaît ici.
customers-search = Nom, numéro ou ville
customers-purpose = Voir ce qui est prêté pour
customers-no-purpose = Ne montrer aucune valeur
customers-show = Afficher
customers-name-a-purpose = Les noms, les numéros de client et vos fiches ont été parcourus. Pour chercher dans ce qui est prêté, choisissez pour quoi vous en avez besoin.
customers-whole-words = Dans ce qui est prêté, seuls les mots entiers sont trouvés : « Lyon », mais pas « Ly ».
customers-counted = Ce qui est surligné vous est prêté. L’afficher compte comme une utilisation, et chacun de ces clients en est informé.
customers-uncounted = Aucune valeur prêtée n’est affichée : rien ne compte comme une utilisation.
customers-quoted = « { $name } »
customers-quoted-means = Un nom entre guillemets est celui que le client se donne. Personne ne l’a vérifié.
customers-self-named = se présente sous ce nom
customers-number = n° { $number }
customers-closed = n’a plus de lien avec vous
customers-frozen = rien ne peut être partagé pour le moment
customers-paused = en pause depuis votre restauration
customers-nothing = ne prête rien
customers-more = d’autres

customers-did-joined = a rejoint vos clients
customers-did-lent = vous a prêté : { $things }
customers-did-moved = a une nouvelle adresse
customers-did-changed = a modifié : { $things }
customers-did-removed = a retiré : { $things }
customers-did-took-back = a repris : { $things }
customers-did-left = n’a plus de lien avec vous
customers-deeds = Activité des clients
customers-deeds-kept = Les 200 derniers événements. Plusieurs événements semblables d’un même client peuvent tenir en une ligne.
customers-deeds-more = Voir les précédents

customers-today = { $count ->
        [0] Rien ne demande votre attention.
        [one] Un point demande votre attention.
       *[other] { $count } points demandent votre attention.
    }
customers-welcome = Bienvenue, { $name }. Reliez vos premiers clients.
customers-welcome-lead = Ils vous prêtent ce dont vous avez besoin et le tiennent à jour. Laissez cet ordinateur allumé pour qu’ils puissent le joindre.
customers-way-code = Créer le code du comptoir
customers-way-code-how = Imprimez-le pour le comptoir ou un courrier. Toute personne qui le scanne se relie à vous et reçoit votre demande d’informations.
customers-way-list = Importer votre fichier clients
customers-way-list-how = Il reste sur cet ordinateur. Chaque ligne est rattachée au client à qui vous donnez son numéro.
customers-counts = { $count ->
        [0] Aucun client n’est relié.
        [one] Un client est relié.
       *[other] { $count } clients sont reliés.
    } { $lending ->
        [0] Personne ne vous prête rien.
        [one] Un client vous prête quelque chose.
       *[other] { $lending } vous prêtent quelque chose.
    }
customers-see = Voir vos clients
customers-unreachable = Seul cet ordinateur peut joindre votre Allod : aucun client ne peut se relier depuis un autre appareil. Vérifiez son réseau.
customers-request = { $who } attend votre réponse
customers-request-due = Une demande sur ses données. Répondez d’ici le { $day }.
customers-request-late = Une demande sur ses données. Il fallait répondre au plus tard le { $day }.
customers-request-notice = Un client attend votre réponse
customers-request-new = Un client a envoyé une demande sur ses données
customers-request-new-how = La page Aujourd’hui indique votre délai de réponse.
customers-requests-all = Voir les { $count } demandes
customers-propose = { $count ->
        [one] Un client vous propose
       *[other] { $count } clients vous proposent
    } des conditions
customers-propose-how = Lisez-les, et dites si vous les acceptez.
customers-held = { $count ->
        [one] Un client attend
       *[other] { $count } clients attendent
    } que vous confirmiez la suppression d’une copie
customers-held-why = Allod n’a plus sa propre copie et attend { $since } la confirmation de : { $systems }. Si cela dure, prévenez la personne qui s’occupe de vos logiciels.
customers-held-notice = Un de vos logiciels n’a pas confirmé une suppression
customers-held-notice-why = D’ici là, vos clients ne reçoivent pas la confirmation qu’ils attendent.

downloads-too-many = Vous avez déjà { $most } téléchargements dont vous n’avez pas confirmé la suppression, et ne pouvez pas en faire d’autres.
    .try = allod downloads
downloads-nobody = Aucun client relié ne correspond : il n’y a rien à télécharger.
    .try = allod customers
downloads-written-values = { $file } contient { $count ->
        [one] un client, qui en sera informé
       *[other] { $count } clients, qui en seront informés
    }. Après une reprise, « allod downloads » indique le fichier à supprimer.
downloads-written-names = { $file } contient { $count ->
        [one] un client
       *[other] { $count } clients
    }, sans aucune valeur prêtée. Pour enregistrer aussi les valeurs, ajoutez --purpose.
downloads-none = Aucun téléchargement n’est à suivre.
downloads-column-rows = Clients
downloads-column-delete = À supprimer pour
downloads-column-file = Fichier
downloads-forgotten = C’est noté. Ce fichier n’est plus dans la liste.
downloads-forgotten-partly = C’est noté. Certains clients sont injoignables pour l’instant : ce fichier reviendra peut-être dans la liste. Dites alors de nouveau qu’il n’existe plus.
downloads-form = Télécharger pour un tableur
downloads-form-values = <b>Un téléchargement ne se reprend pas.</b> Chaque client qui y figure verra que vous avez téléchargé ses données. Dès que l’un d’eux les reprend, vous devez supprimer le fichier, et la page Aujourd’hui vous le rappelle.
downloads-zeros = Si vous ouvrez le fichier d’un double clic, le tableur retire le premier 0 des codes postaux et le + des numéros de téléphone. Importez-le plutôt, avec ces colonnes au format texte.
downloads-form-names = Le fichier contient les noms et les numéros de client, sans aucune valeur prêtée. Pour y mettre les valeurs, choisissez plus haut pour quoi vous en avez besoin. Si vous effacez un de ces clients, la page Aujourd’hui indique le fichier à supprimer.
downloads-form-do = { $count ->
        [one] Télécharger ce client (CSV)
       *[other] Télécharger ces { $count } clients (CSV)
    }
downloads-title = { $due ->
        [0] { $count ->
            [0] Aucun téléchargement à suivre
            [one] Votre téléchargement peut rester
           *[other] Vos { $count } téléchargements peuvent rester
        }
        [one] Supprimez un fichier
       *[other] Supprimez { $due } fichiers
    }
downloads-lead = Allod ne peut rien changer à un fichier téléchargé. Il vous dit ici, et sur la page Aujourd’hui, quand il faut en supprimer un.
downloads-holds = { $count ->
        [one] { $count } client
       *[other] { $count } clients
    }, le { $day }.
downloads-no-values = Aucune valeur prêtée.
downloads-due = Supprimez-le.
downloads-delete = Supprimez le fichier { $file }
downloads-why = Vous l’avez téléchargé le { $day }. Il contient des données que vous n’avez plus le droit de garder, concernant { $people }. Supprimez aussi ses copies et ses impressions.
downloads-say-gone = Le fichier n’existe plus
downloads-notice = Supprimez un fichier que vous avez téléchargé
downloads-notice-why = Il contient des données client que vous n’avez plus le droit de garder.

## A company with several shards. The page calls them groups, except where the reader has to tell the operator.

shards-missing = { $count ->
        [one] La partition { $shards } ne répond pas : ses
       *[other] Les partitions { $shards } ne répondent pas : leurs
    } clients manquent ici.
shards-only-this = Ceci ne couvre que la partition { $shard }, l’une des { $count } de l’entreprise. « allod customers » liste les clients de toutes.
shards-names = Les noms ne sont cherchés que sur cette partition. Pour un client d’une autre, donnez l’identifiant que montre « allod customers ».
shards-records-of-one = Ce client est sur la partition { $shard }, l’une des { $count }. Une réponse ne couvre que les fiches de cette partition.
watching-shards-missing = Les clients { $count ->
        [one] de la partition
       *[other] des partitions
    } { $shards } n’ont peut-être pas été prévenus, faute de réponse. Il vous reste à les prévenir.
    .try = relancez la même commande quand toutes les partitions répondent ; ceux qui ont encore le signalement ouvert ne le recevront pas deux fois
ask-everybody-shards-missing = Les clients { $count ->
        [one] de la partition
       *[other] des partitions
    } { $shards } n’ont peut-être pas reçu la demande, faute de réponse.
    .try = relancez la même commande quand toutes les partitions répondent ; ceux qui prêtent déjà ou ont encore la demande ne la recevront pas deux fois
page-shards-missing = Certains clients ne peuvent pas être affichés pour l’instant. Ils manquent ici dans les listes et les totaux.
page-shards-operator = Si cela dure, dites à la personne qui s’occupe de votre Allod que { $count ->
        [0] la base de données ne répond pas.
        [one] la partition { $shards } ne répond pas.
       *[other] les partitions { $shards } ne répondent pas.
    }
page-shards-incomplete = Tout ne peut pas être affiché pour l’instant
page-shards-away = Impossible de l’afficher pour l’instant
page-shards-away-why = L’ordinateur qui s’occupe d’une partie de vos clients ne répond pas. Réessayez dans une minute.
page-shards-away-unsure = Si vous faisiez un changement, il a peut-être été enregistré, peut-être pas. Vérifiez-le dès qu’il répond.
page-shards-groups = Groupes de clients
page-shards-group = Groupe { $shard }
page-shards-records = Vos clients sont répartis en plusieurs groupes, qui ont chacun leurs fiches. Voici celles du groupe { $shard }.
page-shards-import = Ce que vous importez ici est rangé avec le groupe { $shard } de vos clients, et ne peut être rattaché qu’à eux. Pour un autre groupe, importez-le sur l’ordinateur de ce groupe.
page-shards-asks = Vous ne voyez ici que ce que demandent les clients du groupe { $shard }. La page Aujourd’hui compte tous les groupes.
page-shards-copy = Ceci ne couvre que le groupe { $shard } de vos clients. Pour chaque autre groupe, faites de même sur son ordinateur.
page-shards-request = Cette personne est dans le groupe { $shard }, et Allod n’a regardé que les fiches de ce groupe. Si vous avez importé des fiches sur elle dans un autre groupe, occupez-vous-en vous-même.
page-shards-not-asked = Certains clients n’ont pas reçu cette demande. Pour les inclure, refaites-la quand tous peuvent être affichés.
page-shards-leak-title = Certains clients ne sont pas encore prévenus
page-shards-leak-again = Ils sont injoignables pour l’instant, et Allod ne réessaie pas automatiquement. Gardez cet écran ouvert, et renvoyez le signalement. Ceux qui l’ont encore ouvert ne le recevront pas deux fois.
page-shards-leak-do = Le renvoyer
