# A company's page. Where a message has a twin that ends in -shop, a company reads the twin.

page-place-customers = Customers
page-place-data-shop = Records
page-place-companies-shop = Customers
page-place-code = Counter code
page-place-ask-all = Ask all

page-first-who = Who is this Allod for?
page-first-who-person-how = You keep your own data, lend it to companies, and take it back.
page-first-who-person-do = For me
page-first-who-company-how = Your customers lend you their details and keep them up to date. They must be able to reach this computer, at a public address or through a relay.
page-first-who-company-do = For a shop or company
page-first-who-final = This can’t be changed once Allod is set up.
page-first-name-shop = What is your company called?
page-first-name-where-shop = As it appears on your sign and invoices. Customers see it when they connect.
page-first-check-right-shop = <span class="done">All three are correct.</span> Keep the paper with the company’s most important documents.
page-restart-what-shop = Otherwise, customers can’t reach you until you enter your passphrase, and what they change or take back has to wait.
page-locked-lead-shop = Until you unlock it, what customers lend or take back waits at your relay, if you have one.
page-notice-locked-shop = Until you unlock it, what customers lend or take back has to wait.
page-trouble-away-shop = The customer can’t be reached right now

page-settings-reached = yes, last on { $at }
page-settings-not-reached = not confirmed yet
page-settings-companies-shop = Reachable from outside
page-leaving-what-shop = For other programs. What customers lend you isn’t included.

page-about-me-shop = About the company
page-found-not-shop = Nothing found. What customers lend is under <a href="/customers">Customers</a>.
page-remove-customers = Customers you lend it to will be told to delete their copies. Anything you gave them to keep stays with them.
page-change-goes-customers = Customers you’ve lent or given this to may get the change.
page-companies-all-shop = All
page-place-today-shop = Counter
page-back-today-shop = Back to the counter
page-doubt-paused-shop = { $peer } says they restored a backup. You can still read what they lent. Confirm it’s them, or wait until { $at }.
page-doubt-backup-waits-shop = { $peer } says they restored a backup. Their changes and messages wait until you confirm it’s them.
page-doubt-we-need-a-yes-shop = Because you restored your data, { $peer } lends you nothing until they or your verified website confirm it.
page-doubt-we-need-words-shop = { $peer } isn’t sure this restored copy is you, and needs your six words.
page-doubt-we-have-a-rival-shop = Someone has a copy of your data. It told { $peer } that it is you, as you learned on { $at }. If it’s yours, stop it. If not, replace your website’s key and all your counter codes.
page-claim-compare-shop = Ask { $peer }. Their Allod shows these six words:
page-claim-ask-words-shop = If { $peer } did restore a backup, ask for the six words that their Allod shows.
page-claim-what-shop = A thief could restore that backup too. If you say yes, this device can change their details, and gets their invoices and messages.
page-claim-accepted-shop = You confirmed { $peer }. They’re back the next time their Allod is open.
page-resumed-shop = The pause has ended. What { $peer } lends is back once their Allod is open.
