## Les clients d’une entreprise.

help-customer = Lister ou chercher vos clients ; avec list --csv, les enregistrer pour un tableur
help-customer-list = Lister vos clients, reliés ou non, les chercher ou les enregistrer pour un tableur
help-customer-list-search = Une partie d’un nom ou d’un numéro de client, ou des mots de votre fiche. Avec --purpose, aussi des mots entiers de ce qui est prêté
help-customer-list-purpose = Montrer ce qui est prêté dans ce but. Chaque valeur compte comme une utilisation, et le client en est informé
help-customer-list-csv = Enregistrer les clients qui se sont reliés dans ce nouveau fichier. Le téléchargement est noté et ne peut pas être repris
help-customer-download = Suivre les fichiers de clients que vous avez téléchargés
help-customer-download-list = Lister les fichiers où des clients ont été enregistrés, et ceux que vous devez supprimer
help-customer-download-gone = Déclarer qu’un fichier et toutes ses copies n’existent plus
help-customer-download-gone-download = L’identifiant du téléchargement, comme d-27znhewh

customers-empty = Vous n’avez pas encore de clients.
customers-empty-search = Rien ne correspond dans les noms, les numéros de client ou vos fiches. Pour chercher dans ce qui est prêté, ajoutez --purpose.
customers-empty-purpose = Personne ne correspond parmi les clients qui prêtent dans ce but.
customers-unchecked = { $name } (non vérifié)
customers-column-last = Dernier changement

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
customers-none-how = Toute personne qui scanne votre code apparaît ici.
customers-purpose = Afficher ce qui est prêté pour
customers-name-a-purpose = Rien dans les noms, les numéros ni vos fiches. Choisissez un usage pour chercher aussi dans ce qui est prêté.
customers-whole-words = Dans ce qui est prêté, seuls les mots entiers sont trouvés : « Lyon », mais pas « Ly ».
customers-counted = Afficher compte comme une utilisation, et chaque client le saura.
customers-number = Numéro de client { $number }
customers-closed = n’a plus de lien avec vous
customers-frozen = Bloqué
customers-search-records = Chercher dans vos fiches
customers-disconnected = Plus relié
customers-on-pause = En pause (restauration)
customers-paused = en pause après une restauration
customers-more = d’autres

customers-deeds = Activité des clients
customers-deeds-kept = Les 200 dernières nouvelles

customers-welcome-lead = Laissez cet ordinateur allumé pour que vos clients puissent le joindre.
customers-way-code = Créer le code du comptoir
customers-way-code-how = Vos clients le scannent pour vous prêter leurs informations.
customers-way-carrier = Indiquer votre transporteur
customers-way-carrier-how = Faites-le avant le premier scan : il ne reçoit que les adresses prêtées ensuite.
customers-way-list = Importer votre fichier clients
customers-way-list-how = Il reste sur cet ordinateur.
customers-request-due = Demande sur ses données, à traiter d’ici le { $day }
customers-request-notice = Un client attend votre réponse
customers-requests-all = Voir les { $count } demandes
customers-today-others = { $count } de plus à suivre, une fois ceux-ci traités.
customers-propose = { $count ->
    [one] Un client propose ses conditions
   *[other] { $count } clients proposent leurs conditions
}
customers-held = { $count ->
    [one] Suppression non confirmée pour un client { $since }
   *[other] Suppression non confirmée pour { $count } clients { $since }
}
customers-held-notice = Un de vos logiciels n’a pas confirmé une suppression
customers-held-notice-why = D’ici là, vos clients ne reçoivent pas la confirmation qu’ils attendent.

downloads-written-values = { $file } contient { $count ->
        [one] un client, qui en sera informé
       *[other] { $count } clients, qui en seront informés
    }. Après une reprise, « allod customer download list » indique le fichier à supprimer.
downloads-written-names = { $file } contient { $count ->
        [one] un client
       *[other] { $count } clients
    }, sans aucune valeur prêtée. Pour enregistrer aussi les valeurs, ajoutez --purpose.
downloads-none = Aucun téléchargement n’est à suivre.
downloads-column-rows = Clients
downloads-column-delete = À supprimer pour
downloads-column-file = Fichier
downloads-forgotten = C’est noté. Ce fichier n’est plus dans la liste.
downloads-form = Télécharger pour un tableur
downloads-form-values = <b>Un téléchargement ne se reprend pas.</b> Chaque client concerné le saura. Si l’un d’eux reprend ses informations, vous devrez supprimer le fichier.
downloads-zeros = Si vous ouvrez le fichier d’un double clic, le tableur retire le premier 0 des codes postaux et le + des numéros de téléphone. Importez-le plutôt, avec ces colonnes au format texte.
downloads-form-names = Il contient les noms et les numéros, mais rien de prêté. Si vous effacez l’un de ces clients, vous devrez supprimer le fichier.
downloads-form-do = { $count ->
        [one] Télécharger ce client (CSV)
       *[other] Télécharger ces { $count } clients (CSV)
    }
downloads-lead = Vos fichiers téléchargés apparaissent ici, pour savoir quand en supprimer un.
downloads-no-values = Rien de prêté
downloads-due = À supprimer
downloads-keep = Peut être gardé
downloads-why = À supprimer avec ses copies : contient des informations sur { $people }
downloads-say-gone = Fichier détruit
downloads-notice = Supprimez un fichier que vous avez téléchargé
downloads-notice-why = Il contient des données client que vous n’avez plus le droit de garder.
customers-shares-number = { $name } (numéro en double)
