# L’écran d’un client, pour une entreprise.

page-kind-invoice = Factures
page-label-invoice-number = Numéro de facture
page-label-invoice-date = Date
page-label-invoice-total = Total
page-label-invoice-currency = Devise
page-label-invoice-text = Objet
page-label-invoice-due = Échéance
page-label-invoice-vat = TVA
page-label-invoice-payable = Reste à payer
page-label-invoice-iban = Compte à créditer
page-label-invoice-refers_to = Facture précédente
page-label-invoice-lines = Lignes
page-label-invoice-file = Fichier d’origine
page-label-invoice-file_name = Nom du fichier
node-invoice-exists = Vous avez déjà une facture { $number }. Rien n’a changé, et rien n’a été envoyé.
    .try = prenez le prochain numéro libre ; pour corriger une facture, indiquez-la comme facture précédente
node-invoice-of-other = La facture { $number } est celle d’un autre client. Rien n’a changé, et rien n’a été envoyé.
    .try = vérifiez le numéro de la facture à corriger ou à créditer

# Ce qu’une personne fait depuis l’écran d’une entreprise.

page-lend-link = Prêter une information
page-lend-for = Pourquoi prêter à { $peer } ?
page-lend-for-only = Vos informations ne pourront servir qu’à cela.
page-lend-other-purpose = Un autre usage
page-lend-title = Prêter vos informations à { $peer } ?
page-lend-has = Déjà en prêt
page-lend-nothing = Il n’y a rien d’autre à prêter.
page-lend-see = Voir ce qu’elle a
page-lend-correct = Faire corriger
page-lend-erase = Demander la suppression
page-used-kept = Conservé dans sa propre base ; ce qui y est lu n’est pas compté
page-happened-kept = { $peer } conserve { $things } dans sa propre base ; ce qui y est lu n’est pas compté.
page-company-unconfirmed = { $peer } sait que le prêt est terminé pour { $things }, mais n’a pas encore confirmé la suppression de ses copies.
