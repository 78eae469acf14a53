## Contracts

contracts-place = Contrats
contracts-renewing = Prochains renouvellements
contracts-coming = Prochains paiements
contracts-frequent = Autres paiements réguliers
contracts-cancelled = Résiliés
contracts-by-price = Contrat à { $amount }
contracts-renews = Se renouvelle vers le <b>{ $day }</b>.
contracts-next = Prochain paiement vers le <b>{ $day }</b>.
contracts-missed = Un paiement était attendu le { $day }. Il ne figure pas dans les relevés importés.
contracts-switched = Vous avez changé de fournisseur. Il reste peut-être une dernière facture. Le nouveau contrat apparaîtra ici après quelques paiements.
contracts-switched-short = remplacé
contracts-yearly = Environ { $amount } par an.
contracts-name = Un nom pour ce contrat
contracts-name-hint = Par exemple « Voiture » ou « Portable de Léa ». Personne d’autre ne le voit. Laissez vide pour rétablir le nom d’origine.
contracts-named = Ce contrat s’appelle désormais { $name }.

## A company’s page

company-page-see = Voir la page de { $name }
company-page-has = Ce qu’elle sait de vous
company-page-sent = Vos lettres et demandes
company-page-offers = Offres
company-page-asked = Vous lui avez demandé un devis.
company-page-offered = { $count ->
        [one] Vous avez une offre de sa part
       *[other] Vous avez { $count } offres de sa part
    }.
company-page-chosen = Vous avez choisi son offre.
company-page-unconfirmed = { $count ->
        [one] Un document porte ce nom, mais son expéditeur n’est pas confirmé
       *[other] { $count } documents portent ce nom, sans expéditeur confirmé
    }
