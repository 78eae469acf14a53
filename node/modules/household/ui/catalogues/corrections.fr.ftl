corrections-undone = { $count ->
    [one] La correction est annulée.
   *[other] Les { $count } corrections sont annulées.
 }
corrections-none = Vous n’avez encore rien corrigé.
corrections-id = Identifiant
corrections-day = Faite le
corrections-what = Correction
corrections-category = Catégorie

## Aide.

help-company-rename = Renommer une entreprise ou un bénéficiaire, pour les paiements, e-mails et lettres passés et à venir
help-company-rename-who = Une entreprise, ou quiconque a reçu un paiement de vous
help-company-rename-name = Le nouveau nom. Si une autre entreprise le porte, les deux sont réunies
help-company-set = Dire ce que sont vos paiements à quelqu’un, y compris ceux à venir
help-company-set-who = Une entreprise, ou quiconque a reçu un paiement de vous
help-company-set-category = groceries, restaurants, home, etc., ou own pour un compte à vous
help-company-set-contract = Si ces paiements sont un contrat
help-company-set-amount = Avec --contract no : seulement le paiement régulier de ce montant, s’il y en a plusieurs
help-company-corrections = Lister vos corrections, la plus récente d’abord
help-company-undo = Annuler une correction
help-company-undo-id = Son identifiant, tel que l’affiche allod company corrections

## La page.

corrections-change = Changer de catégorie
corrections-no-contract = Pas un contrat
corrections-is-contract = C’est un contrat
corrections-unchanged = Rien n’a été modifié.
corrections-title = Vos corrections
corrections-one-lead = Vaut pour les paiements passés et à venir. Vous pouvez annuler.
corrections-not-listed = Hors de votre liste
corrections-is-company = Le mettre sur votre liste
corrections-refund = Remboursement : { $category }
corrections-refund-of = Un remboursement de
corrections-from-own = Venu d’un compte à moi
corrections-for-all = Enregistrer pour tous ses paiements
corrections-for-one = Pour ce paiement seulement
corrections-unknown-title = Catégories manquantes
corrections-unknown-share = { $count } { $count ->
    [one] bénéficiaire
   *[other] bénéficiaires
 }{ $share ->
    [0] {""}
   *[other] , { $share } % de vos dépenses
 }
corrections-unknown-lead = Vaut aussi pour les paiements à venir.
corrections-unknown-leave = Passer et ne plus demander
corrections-unknown-saved = { $count ->
    [one] Votre choix est enregistré.
   *[other] Vos { $count } choix sont enregistrés.
 }
corrections-unknown-none = Rien à classer.
