
# La page d’une entreprise. Quand un message a un jumeau en -shop, c’est lui que lit une entreprise.

page-place-customers = Clients
page-place-requests = Demandes
page-place-data-shop = Fiches
page-place-companies-shop = Clients
page-place-code = Code du comptoir
page-place-ask-all = Demander à tous
page-place-customer-list = Fichier clients
page-place-downloads = Téléchargements

page-first-who = Pour qui est cet Allod ?
page-first-who-person-how = Vous gardez vos données, vous les prêtez à des entreprises et vous les reprenez.
page-first-who-person-do = Pour moi
page-first-who-company-how = Vos clients vous prêtent leurs coordonnées et les tiennent à jour. D’autres ordinateurs peuvent joindre celui-ci, pour que vos clients s’y relient.
page-first-who-company-do = Pour un commerce ou une entreprise
page-first-who-final = Ce choix ne se change plus une fois Allod installé.
page-first-step-shop = Étape { $number } sur 4
page-first-name-shop = Comment s’appelle votre entreprise ?
page-first-your-name-shop = Le nom de l’entreprise
page-first-name-where-shop = Comme sur votre enseigne et vos factures. Vos clients le voient quand ils se relient à vous.
page-first-check-right-shop = <span class="best">Les trois sont justes.</span> Rangez le papier avec les documents importants de l’entreprise.
page-words-what-shop = Ils ouvrent Allod si vous oubliez la phrase de passe ou perdez cet ordinateur. Rangez le papier avec les documents importants de l’entreprise.
page-restart-what-shop = Allod reste verrouillé tant que vous n’avez pas tapé votre phrase de passe. D’ici là, vos clients ne peuvent pas vous joindre, et ce qu’ils changent ou reprennent doit attendre.
page-lock-what-shop = Cette page se ferme après 30 minutes ; Allod continue de tourner. Si vous verrouillez Allod, vos clients ne peuvent pas vous joindre tant que vous ne l’ouvrez pas.
page-locked-lead-shop = Vos données sont fermées, et vos clients ne peuvent pas vous joindre tant que vous n’ouvrez pas Allod.
page-notice-locked-shop = Vos clients ne peuvent pas vous joindre tant que vous ne l’ouvrez pas.
page-trouble-away-shop = Ce client n’est pas joignable pour le moment
