# La page d’une entreprise. Quand un message a un jumeau en -shop, c’est lui que lit une entreprise.

page-place-customers = Clients
page-place-data-shop = Fiches
page-place-companies-shop = Clients
page-place-code = Code du comptoir
page-place-ask-all = Demander à tous

page-first-who = Pour qui est cet Allod ?
page-first-who-person-how = Vous gardez vos données, vous les prêtez à des entreprises et vous les reprenez.
page-first-who-person-do = Pour moi
page-first-who-company-how = Vos clients vous prêtent leurs coordonnées et les tiennent à jour. Ils doivent pouvoir joindre cet ordinateur, à une adresse publique ou par un relais.
page-first-who-company-do = Pour un commerce ou une entreprise
page-first-who-final = Ce choix est définitif une fois Allod installé.
page-first-name-shop = Comment s’appelle votre entreprise ?
page-first-name-where-shop = Comme sur votre enseigne et vos factures. Vos clients le voient quand ils se relient à vous.
page-first-check-right-shop = <span class="done">Les trois sont justes.</span> Rangez le papier avec les documents importants de l’entreprise.
page-restart-what-shop = Sinon, les clients ne peuvent pas vous joindre avant la saisie de votre phrase de passe, et ce qu’ils modifient ou reprennent attend.
page-locked-lead-shop = Avant son déverrouillage, ce que vos clients prêtent ou reprennent attend à votre relais, si vous en avez un.
page-notice-locked-shop = Avant son déverrouillage, ce que vos clients prêtent ou reprennent doit attendre.
page-trouble-away-shop = Ce client n’est pas joignable pour le moment

page-settings-reached = oui, la dernière fois le { $at }
page-settings-not-reached = pas encore confirmé
page-settings-companies-shop = Joignable de l’extérieur
page-leaving-what-shop = Pour d’autres logiciels. Ce que les clients vous prêtent n’y figure pas.

page-about-me-shop = L’entreprise
page-found-not-shop = Aucun résultat. Ce que prêtent les clients est sous <a href="/customers">Clients</a>.
page-remove-customers = Les clients à qui vous le prêtez doivent supprimer leur copie. Ce que vous avez donné définitivement leur reste.
page-change-goes-customers = Les clients à qui vous l’avez prêté ou donné peuvent recevoir la modification.
page-companies-all-shop = Tous
page-place-today-shop = Comptoir
page-back-today-shop = Retour au comptoir
page-doubt-paused-shop = { $peer } dit avoir restauré une sauvegarde. Ce qui était prêté reste lisible. Confirmez son identité, ou attendez le { $at }.
page-doubt-backup-waits-shop = { $peer } dit avoir restauré une sauvegarde. Ses changements et ses messages attendent que vous confirmiez son identité.
page-doubt-we-need-a-yes-shop = Comme vous avez restauré vos données, { $peer } ne vous prête rien sans son accord ou la confirmation de votre site vérifié.
page-doubt-we-need-words-shop = { $peer } doute que cette copie restaurée soit la vôtre, et demande vos six mots.
page-doubt-we-have-a-rival-shop = Quelqu’un a une copie de vos données. Elle s’est présentée en votre nom à { $peer }, comme vous l’avez appris le { $at }. Si elle est à vous, arrêtez-la. Sinon, remplacez la clé de votre site et tous vos codes de comptoir.
page-claim-compare-shop = Posez la question à { $peer }. Son Allod affiche ces six mots :
page-claim-ask-words-shop = Si { $peer } a bien restauré une sauvegarde, demandez-lui les six mots qu’affiche son Allod.
page-claim-what-shop = Un voleur peut aussi restaurer cette sauvegarde. Si vous acceptez, cet appareil peut modifier ses informations, et reçoit ses factures et ses messages.
page-claim-accepted-shop = Vous avez confirmé { $peer }. Tout reprend dès que son Allod est ouvert.
page-resumed-shop = La pause est terminée. Ce que { $peer } prête reviendra dès que son Allod sera ouvert.
