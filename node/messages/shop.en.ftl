
# A company's page. Where a message has a twin that ends in -shop, a company reads the twin.

page-place-customers = Customers
page-place-requests = Requests
page-place-data-shop = Records
page-place-companies-shop = Customers
page-place-code = Counter code
page-place-ask-all = Ask all
page-place-customer-list = Customer list
page-place-downloads = Downloads

page-first-who = Who is this Allod for?
page-first-who-person-how = You keep your own data, lend it to companies, and take it back.
page-first-who-person-do = For myself
page-first-who-company-how = Your customers lend you their details and keep them up to date. Other computers can reach this one, so that customers can connect.
page-first-who-company-do = For a shop or company
page-first-who-final = This can’t be changed once Allod is set up.
page-first-step-shop = Step { $number } of 4
page-first-name-shop = What is your company called?
page-first-your-name-shop = The company’s name
page-first-name-where-shop = As it stands on your sign and your invoices. Customers see it when they connect.
page-first-check-right-shop = <span class="best">All three are right.</span> Keep the paper with the company’s most important documents.
page-words-what-shop = They open Allod when you forget the passphrase or lose this computer. Keep the paper with the company’s most important documents.
page-restart-what-shop = Allod stays locked until you type your passphrase. Until then customers can’t reach you, and what they change or take back has to wait.
page-lock-what-shop = This page closes itself after 30 minutes; Allod keeps running. If you lock Allod, customers can’t reach you until you open it again.
page-locked-lead-shop = Your data is closed, and customers can’t reach you until you open it.
page-notice-locked-shop = Customers can’t reach you until you open it.
page-trouble-away-shop = The customer can’t be reached now
