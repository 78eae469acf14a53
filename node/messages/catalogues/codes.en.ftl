## Errors.

code-only-companies = Only a company has a counter code.
    .try = allod invite, which makes an invitation for one use
code-too-many = You already have { $most } counter codes. That is the limit.
    .try = allod code, and then allod code remove with one that you no longer use
code-not-found = You have no counter code { $id }.
    .try = allod code
code-withdrawn = The company has withdrawn this code.
    .try = ask the company for its present code
code-unknown-there = The computer at the address in this code does not know the code.
    .try = ask the company for its present code
code-not-proved = The computer that answered did not prove that it made this code.
    .try = another network, or ask the company for its present code
code-silent = Nobody answered at the address in this code.
    .try = check that this computer is online; if it is, tell the company
code-busy = The company can’t take anybody by this code just now. It is busy, or the code is switched off.
    .try = the same in a quarter of an hour, or ask the company for an invitation
code-declined = You chose not to connect.
    .try = allod accept with the same code, if you change your mind
code-none-to-draw = You have no counter code yet.
    .try = allod code add --ask contact/me/email --purpose delivery --png code.png
code-which = You have several counter codes, so say which one you mean.
    .try = allod code show { $id } --png code.png

## Output.

code-how = Print this code. Anybody can connect with you by it, and nobody here has to confirm.
    It works until you withdraw it: allod code remove { $id }
code-reach-internet = It holds a public address. Allod has not checked that this leads to you, so try it from another network before you print it.
code-reach-market = It works from any network, through your market, as long as that answers and your Allod is open.
page-code-reach-market = It works from any network, through your market, as long as that answers and your Allod is open. Customers are asked before it is contacted.
code-from-market = through a market
code-reach-network = It works only on your own network. For a letter, make a new one after allod market add URL, or after allod run --announce with your public address.
code-reach-computer = It works only on this computer. allod doctor says how to let others reach you; then make a new one.
code-reach-nowhere = The addresses in it are no longer the ones that Allod gives out, so it may not work any more. Make a new one.
code-risk-down = Nobody can connect by this code just now: every shard that it leads to is down. It works again when one of them is back or a standby has taken over.
code-risk-one-shard = This code leads to only one of your shards. Nobody can connect by it while that shard is down, or is served by a standby whose address the code lacks. A new code leads to several.
code-risk-one-computer = This code lacks an address that Allod gives out now. If that is your standby’s, nobody can connect by the code while the standby serves. A new code has them all.
code-risk-market = Through the market, this code leads only to the shard that made it. While that shard is down and no standby has taken over, nobody can connect that way.
code-only-down = its shards are down
code-only-one-shard = one shard only
code-only-one-computer = lacks an address
code-only-market = one shard only
code-too-small = This window is too small for the QR code: add --png FILE
code-removed = The code is withdrawn. Whoever scans it is told so, and those who came by it stay connected.
code-none = You have no counter code. To make one: allod code add --ask contact/me/email --purpose delivery
code-column-id = Code
code-column-asks = Asks for
code-column-reach = Address
code-from-internet = public
code-from-network = this network only
code-from-computer = this computer only
code-from-nowhere = no longer yours

## Help.

help-code = Lists your company’s lasting codes for the counter or a letter
help-code-add = Makes a code, with the request that everybody gets who connects by it
help-code-add-front = Name this multiaddr instead of Allod’s own, for a name or a load balancer in front of all shards; can be repeated
help-code-show = Shows a code again
help-code-remove = Withdraws a code
help-any-code = The id of a counter code, or its first letters
help-code-png = Write the QR code to this PNG file
help-code-svg = Write the QR code to this SVG file

## The page.

page-code-title = Customers connect by your code
page-code-lead = Put it on the counter or in a letter. Nobody here has to confirm, as long as Allod runs and is open.
page-code-made = Made { $day }
page-code-picture = Code for customers to scan
page-code-as-text = Its text, for a mail or a web site
page-code-print = Print it
page-code-withdraw = Withdraw this code
page-code-another = Make another code
page-code-accounts = Whoever comes by a code has no account with you yet, and can call themselves anything. Compare the six words on their page before you link one.
page-code-reach-internet = It holds a public address. Allod has not checked that this leads to you, so try it from another network before you print it.
page-code-reach-network = <b>This code works only on your own network,</b> such as the shop’s Wi-Fi. From anywhere else, customers can neither connect nor tell you that they take something back. Add a market under Settings, or have your public address set up in Allod, and then make a new code.
page-code-reach-computer = <b>This code works only on this computer.</b> Add a market under Settings, or have Allod set up so that others can reach it. Then make a new code.
page-code-reach-nowhere = <b>The address in this code is no longer the one that Allod gives out,</b> so the code may not work any more. Make a new one, and replace what you printed.
page-code-asks-nothing = It asks for nothing.
page-code-needed = Needed
page-code-optional = Their choice
page-code-purpose = What for
page-code-lasts = For how long
page-code-days = { $count ->
    [one] One day
   *[other] { $count } days
 }
page-code-no-end = Until they take it back
page-code-new-title = Make a code for your counter
page-code-new-lead = You print it once. Each customer who scans it connects with you and gets this request, and decides what to lend.
page-code-make = Make the code
page-code-added = Your code is ready.
page-code-print-title = Print your code
page-code-print-how = Print this page from your browser, with Ctrl+P. Only the sheet below is printed. Look at it now and then: somebody could stick another code over it.
page-code-sheet-title = Connect with { $name } in Allod
page-code-sheet-how = Open Allod, choose “Connect a company”, and scan this code.
page-code-sheet-yours = You see what we ask for, and why, before you lend anything. You can take it back at any time.
page-code-withdraw-title = Withdraw this code?
page-code-withdraw-how = Whoever scans it afterwards is told that it was withdrawn, wherever it is printed. This can’t be undone. Customers who came by it stay connected.
page-code-keep = Keep it
page-code-withdrawn = The code is withdrawn.
page-code-words = Your six words
page-code-words-how = You connected by a counter code or by choosing an offer. Before { $peer } links you to your account there, it compares these words with you. If it sees other words, you are connected with somebody else.
