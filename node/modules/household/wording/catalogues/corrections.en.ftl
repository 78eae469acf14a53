## What was corrected, for the terminal and the page.

corrections-did-merge = { $name } and { $value } are the same company.
corrections-did-rename = { $name } is now called { $value }.
corrections-did-category = Your payments to { $name } count as { $value }, including future ones.
corrections-did-own = { $name } is your own account. Money sent to it isn’t spending, and money from it isn’t income.
corrections-did-payment = One payment{ $named ->
    [0] {""}
   *[other] {" "}({ $name })
 } counts as “{ $value }”.
corrections-did-contract = { $name } is a contract.
corrections-did-no_contract = { $name } isn’t a contract.
corrections-did-no_contract_at = The regular payment of { $value } to { $name } isn’t a contract.
corrections-did-no_company = { $name } has been removed from your list of companies.
corrections-did-leave = Allod will no longer ask about { $name }.
corrections-own = My own account
corrections-choose = Choose a category
