## Output.

watching-touched = { $count ->
        [0] Personne ne vous a prêté ces informations sur cette période : rien n’a été envoyé.
        [one] La fuite touche une personne.
       *[other] La fuite touche { $count } personnes.
    }
watching-ask = { $count ->
        [one] Envoyer « { $text } » à { $count } personne ?
       *[other] Envoyer « { $text } » à { $count } personnes ?
    }
watching-told = Votre signalement est parvenu à { $peers }.
watching-queued = Il n’est pas encore parvenu à { $peers }. Allod réessaie ; utilisez aussi un autre moyen.
watching-undelivered = Rien n’a été envoyé à { $peers }.
watching-authority = Allod ne prévient pas votre autorité de protection des données. Vous devez peut-être le faire, dans les 72 heures après la découverte.
watching-none = Aucune entreprise n’a signalé de fuite de données.
watching-reported = { $peer } a signalé une fuite de données ({ $when }) : « { $text } »
watching-loans = Prêts concernés : { $loans }
watching-take-back = Pour reprendre : { $line }
watching-access = Pour demander ce qu’elle a sur vous : allod letter write { $name } access
watching-erase = Pour en demander l’effacement : allod letter write { $name } erase
watching-close = Quand c’est réglé : allod company breach done { $id }
watching-unusual = Plus que d’habitude : { $peer } a utilisé vos informations { $count } fois en { $month }, contre { $usual } par mois d’ordinaire.
watching-ask-why = Pour demander pourquoi : { $line }
