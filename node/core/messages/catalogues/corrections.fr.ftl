## Erreurs.

node-no-correction = Aucune de vos corrections n’a l’identifiant « { $id } ».
    .try = allod company corrections
node-no-payment = Aucun paiement de vos totaux n’a l’identifiant « { $id } ».
    .try = allod data list transaction
node-no-category = Allod n’a pas de catégorie « { $name } ». Voici les catégories : { $known }.
    .try = allod company set QUI --category groceries
node-renames-to-a-peer = Une autre entrée s’appelle { $name }, et l’une des deux est une relation. Ce nom les réunirait, et vos demandes iraient à cette relation.
    .try = choisissez un autre nom, ou s’il s’agit de la même entreprise : allod company merge { $who } { $name }

## Ce qui a été corrigé, pour le terminal et la page.

corrections-did-merge = { $name } et { $value } sont une seule entreprise.
corrections-did-rename = { $name } s’appelle désormais { $value }.
corrections-did-category = Vos paiements à { $name } comptent dans { $value }, y compris ceux à venir.
corrections-did-own = { $name } est un compte à vous. Ce qui y va n’est pas une dépense, et ce qui en vient n’est pas un revenu.
corrections-did-payment = Un paiement{ $named ->
    [0] {""}
   *[other] {" "}({ $name })
 } compte dans « { $value } ».
corrections-did-contract = { $name } est un contrat.
corrections-did-no_contract = { $name } n’est pas un contrat.
corrections-did-no_contract_at = Le paiement régulier de { $value } à { $name } n’est pas un contrat.
corrections-did-no_company = { $name } n’est plus sur votre liste d’entreprises.
corrections-did-leave = Allod ne vous pose plus de question sur { $name }.
corrections-undone = { $count ->
    [one] La correction est annulée.
   *[other] Les { $count } corrections sont annulées.
 }
corrections-none = Vous n’avez encore rien corrigé.
corrections-id = Identifiant
corrections-day = Faite le
corrections-what = Correction
corrections-category = Catégorie
corrections-own = Un compte à moi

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
corrections-choose = Choisir une catégorie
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
