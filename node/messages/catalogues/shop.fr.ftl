
# La page d’une entreprise. Quand un message a un jumeau en -shop, c’est lui que lit une entreprise.

page-place-customers = Clients
page-place-requests = Demandes
page-place-data-shop = Fiches
page-place-companies-shop = Clients
page-place-code = Code du comptoir
page-place-ask-all = Demander à tous
page-place-downloads = Téléchargements

page-first-who = Pour qui est cet Allod ?
page-first-who-person-how = Vous gardez vos données, vous les prêtez à des entreprises et vous les reprenez.
page-first-who-person-do = Pour moi
page-first-who-company-how = Vos clients vous prêtent leurs coordonnées et les tiennent à jour. Ils doivent pouvoir joindre cet ordinateur, à une adresse publique ou par un marché.
page-first-who-company-do = Pour un commerce ou une entreprise
page-first-who-final = Ce choix est définitif une fois Allod installé.
page-first-name-shop = Comment s’appelle votre entreprise ?
page-first-your-name-shop = Le nom de l’entreprise
page-first-name-where-shop = Comme sur votre enseigne et vos factures. Vos clients le voient quand ils se relient à vous.
page-first-check-right-shop = <span class="best">Les trois sont justes.</span> Rangez le papier avec les documents importants de l’entreprise.
page-words-what-shop = Ils déverrouillent Allod si vous oubliez la phrase de passe. Si vous perdez cet ordinateur, il vous faudra aussi une sauvegarde. Rangez le papier avec les documents importants de l’entreprise.
page-restart-what-shop = Allod reste verrouillé tant que vous n’avez pas tapé votre phrase de passe. D’ici là, vos clients ne peuvent pas vous joindre, et ce qu’ils changent ou reprennent doit attendre.
page-lock-what-shop = Cette page se ferme après 30 minutes ; Allod continue de tourner. Si vous verrouillez Allod, vos clients ne peuvent pas vous joindre tant que vous ne le déverrouillez pas.
page-locked-lead-shop = Vos données sont verrouillées, et vos clients ne peuvent pas vous joindre tant que vous ne déverrouillez pas Allod.
page-notice-locked-shop = Vos clients ne peuvent pas vous joindre tant que vous ne le déverrouillez pas.
page-trouble-away-shop = Ce client n’est pas joignable pour le moment

page-settings-out-of-reach = Hors de votre réseau, vos clients ne peuvent pas vous joindre
page-settings-reached = oui, la dernière fois le { $at }
page-settings-not-reached = pas encore confirmé
page-settings-reach = Choisir comment vos clients vous joignent
page-settings-companies-shop = Joignable de l’extérieur
page-settings-firm = Votre entreprise
page-settings-firm-terms = Conditions
page-settings-firm-terms-how = Les conditions de vos clients que vous acceptez.
page-settings-firm-domain = Votre site web
page-settings-firm-domain-how = Prouvez qu’il est à vous, pour que vos clients sachent qui s’adresse à eux.
page-settings-firm-leak = Signaler une fuite de données
page-settings-firm-leak-how = Prévenez les clients dont les données ont pu fuiter.
page-copy-never-shop = Il n’existe pas encore de sauvegarde de vos données. Si cet ordinateur tombe en panne, tout est perdu, et chaque client doit se relier de nouveau.
page-leaving-what-shop = Les fiches de l’entreprise, en un fichier que d’autres programmes peuvent lire. Ce que vos clients prêtent n’y est pas.

page-about-me-shop = L’entreprise
page-data-search-shop = Chercher dans les fiches de l’entreprise
page-found-not-shop = Introuvable ? Essayez avec moins de lettres. Ce que vos clients prêtent se cherche sous <a href="/customers">Clients</a>.
page-record-marked-shop = Un client à qui vous prêtez ou avez donné ceci peut recevoir vos modifications.
page-remove-customers = Les clients à qui vous le prêtez doivent supprimer leur copie. Ce que vous avez donné définitivement leur reste.
page-import-customers = Si vous importez votre fichier clients, toutes ses lignes apparaissent dans <a href="/customers">Clients</a>.
page-import-only-here-shop = C’est enregistré sur cet ordinateur. Vos clients ne reçoivent que ce que vous leur donnez ou prêtez.
page-import-held-how-shop = Le fichier diffère de ce qu’ont vos clients. Rien ne change avant votre choix.
page-held-lead-shop = { $file } diffère de ce que vous avez ici. Choisissez ce qui est juste. Seul ce qui est surligné est gardé, et des clients l’ont.
page-held-kept-shop = { $count ->
        [0] Tout reste comme avant.
        [one] La nouvelle valeur est gardée, et des clients l’ont.
       *[other] Les { $count } nouvelles valeurs sont gardées, et des clients les ont.
    }
page-undo-held-shop = Des clients en ont une partie
page-undo-held-how-shop = Tout le reste est annulé. Si vous annulez aussi ceci, ces clients retrouvent les anciennes valeurs.
page-undo-new-shop = { $count ->
        [0] Il n’a rien apporté de nouveau.
        [one] La fiche qu’il a apportée est retirée.
       *[other] Les { $count } fiches qu’il a apportées sont retirées.
    }
page-companies-all-shop = Tous
page-collect-lead-shop = Les tableaux, contacts et autres fichiers que vous y déposez sont alors importés automatiquement. Allod ne touche pas à ce qu’il ne sait pas lire, et aucun client ne reçoit rien par ce moyen.
