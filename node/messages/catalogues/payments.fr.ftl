## Help

help-payments = Liste les paiements derrière un chiffre, le plus récent d’abord
help-payments-company = Seulement ceux faits à cette entreprise, ou à toute personne que vous avez payée
help-payments-category = Seulement cette catégorie, comme courses ; ou income (revenus), refunds (remboursements), own (vers vos comptes), repaid ou future
help-payments-since = La date de début, ou une durée écoulée (90d)
help-payments-until = La date de fin
help-payments-more = La somme des montants est le chiffre d’allod insights : un paiement est positif, un remboursement négatif. Chaque devise est additionnée à part.

## Answers

node-no-payment-category = La catégorie « { $name } » n’existe pas. Voici les catégories : { $known }.
    .try = allod payments --category groceries
payments-none = Aucun paiement ne correspond. Les revenus ont leur propre liste : allod payments --category income
payments-guess-sign = Un point d’interrogation signale une catégorie qu’Allod a devinée d’après le libellé de la banque.
payments-counted = { $count ->
        [0] {""}
        [one] un paiement
       *[other] { $count } paiements
    }{ $refunds ->
        [0] {""}
       *[other] { payments-and }{ payments-refunds }
    }
payments-and = { $count ->
        [0] {""}
       *[other] {" "}et{" "}
    }
payments-refunds = { $refunds ->
        [one] un remboursement
       *[other] { $refunds } remboursements
    }

## Screens

payments-title-none = Aucun paiement ne correspond
payments-title-income = Vous avez reçu { $amount } { $when }
payments-title-left-out = { $amount } hors dépenses { $when }
payments-caption = Le plus récent d’abord
payments-caption-all = Le plus récent d’abord. Comme sur votre relevé, ce que vous avez payé porte un signe moins.
payments-column-date = Date
payments-column-payee = Qui
payments-column-label = Libellé de la banque
payments-total = Total pour { $lines }
payments-no-payee = Sans nom
payments-in-no-sum = Dans aucun total
payments-guess = { $category } (supposition)
payments-note = Un remboursement porte un signe moins. Changer une catégorie la change pour tous les paiements à ce nom, même à venir.
payments-note-income = Les revenus sont ce qui est rentré, sauf ce qui ressemble à un remboursement ou à un virement entre vos comptes. Allod peut se tromper.
payments-see-income = Voir ce qui vous a été versé par { $name }
payments-of-company = { $count ->
        [one] Voir votre paiement
       *[other] Voir vos { $count } paiements
    }
payments-of-contract = Voici seulement les paiements qu’Allod attribue à un même contrat, sur les trois dernières années.
payments-of-search = Voir les paiements à { $name }, avec leur total
payments-choose = Choisir d’autres paiements
payments-all-spending = Toutes les dépenses
payments-since = Date de début
payments-until = Date de fin
payments-show = Afficher les paiements
