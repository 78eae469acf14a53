## Help

help-spending-payments = Lister les paiements derrière un chiffre, le plus récent d’abord
help-spending-payments-company = Seulement ceux faits à cette entreprise, ou à toute personne que vous avez payée
help-spending-payments-category = Seulement cette catégorie, comme courses ; ou income (revenus), refunds (remboursements), own (vers vos comptes), repaid ou future
help-spending-payments-since = La date de début, ou une durée écoulée (90d)
help-spending-payments-until = La date de fin
help-spending-payments-more = La somme des montants est le chiffre d’allod spending : un paiement est positif, un remboursement négatif. Chaque devise est additionnée à part.
payments-none = Aucun paiement ne correspond. Les revenus ont leur propre liste : allod spending payments --category income
payments-guess-sign = Un point d’interrogation signale une catégorie qu’Allod a devinée d’après le libellé de la banque.

## Screens

payments-title-none = Aucun paiement ne correspond
payments-column-date = Date
payments-column-payee = Qui
payments-column-label = Libellé de la banque
payments-no-payee = Sans nom
payments-in-no-sum = Dans aucun total
payments-see-income = Voir ce qui vous a été versé par { $name }
payments-of-contract = Un contrat, sur 3 ans au plus
payments-all-spending = Toutes les dépenses
payments-since = Du
payments-until = Au
payments-edit = Détails et catégorie
payments-to = Paiements à { $name }
