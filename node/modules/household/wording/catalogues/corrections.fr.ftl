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
corrections-own = Un compte à moi
corrections-choose = Choisir une catégorie
