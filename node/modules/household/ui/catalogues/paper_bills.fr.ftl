## Adding a paper bill.

paper-bill-add = Ajouter une facture
paper-bill-photo = Photo ou scan de la facture
paper-bill-other-photo = Choisir une autre photo
paper-bill-amount = Montant à payer
paper-bill-due = Échéance
paper-bill-due-hint = s’il y en a une
paper-bill-added = Votre facture de { $peer } a été ajoutée.
paper-bill-known = Vous avez déjà ajouté cette facture.
paper-bill-picture = Photo
paper-bill-picture-alt = La facture papier

## Mistakes.

paper-bill-bad-photo = Choisissez une photo (JPEG, PNG, WebP ou HEIC) ou un PDF de 32 Mo au plus.
paper-bill-bad-company = Indiquez le nom de l’entreprise qui a envoyé la facture.
paper-bill-bad-currency = Indiquez la devise en trois lettres, par exemple EUR.
paper-bill-bad-amount = Indiquez le montant à payer, par exemple 84,50.
    .try = la même commande avec --amount 84,50
paper-bill-bad-due = Indiquez la date d’échéance, ou laissez la case vide.

## The terminal.

help-bill-add = Ajouter une facture papier, à partir d’une photo ou d’un scan et des valeurs que vous y lisez
help-bill-add-photo = Un fichier JPEG, PNG, WebP, HEIC ou PDF, qu’Allod conserve sans le lire
help-bill-add-company = L’entreprise qui l’a envoyée
help-bill-add-amount = Le montant à payer
help-bill-add-due = La date d’échéance, s’il y en a une
help-bill-add-currency = La devise, par exemple EUR ; à défaut, celle de votre pays
