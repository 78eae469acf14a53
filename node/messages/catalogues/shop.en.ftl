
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
page-first-who-company-how = Your customers lend you their details and keep them up to date. They must be able to reach this computer, at a public address or through a market.
page-first-who-company-do = For a shop or company
page-first-who-final = This can’t be changed once Allod is set up.
page-first-step-shop = Step { $number } of 4
page-first-name-shop = What is your company called?
page-first-your-name-shop = The company’s name
page-first-name-where-shop = As it stands on your sign and your invoices. Customers see it when they connect.
page-first-check-right-shop = <span class="best">All three are right.</span> Keep the paper with the company’s most important documents.
page-words-what-shop = They open Allod if you forget the passphrase. If you lose this computer, you also need a backup. Keep the paper with the company’s most important documents.
page-restart-what-shop = Allod stays locked until you type your passphrase. Until then customers can’t reach you, and what they change or take back has to wait.
page-lock-what-shop = This page closes itself after 30 minutes; Allod keeps running. If you lock Allod, customers can’t reach you until you open it again.
page-locked-lead-shop = Your data is closed, and customers can’t reach you until you open it.
page-notice-locked-shop = Customers can’t reach you until you open it.
page-trouble-away-shop = The customer can’t be reached now

page-settings-out-of-reach = Customers outside your network can’t reach you
page-settings-nearby-only = only on your own network
page-settings-companies-shop = Other computers can reach it
page-settings-firm = Your company
page-settings-firm-terms = Terms
page-settings-firm-terms-how = Which of your customers’ terms you accept.
page-settings-firm-domain = Your web site
page-settings-firm-domain-how = Prove that it is yours, so that customers know who asks them.
page-settings-firm-leak = Report a data leak
page-settings-firm-leak-how = Tell the customers whose data may have got out.
page-copy-never-shop = There is no copy of your data yet. If this computer breaks, all of it is lost, and every customer has to connect again.
page-leaving-what-shop = The company’s own records, as one file that other programs can read. What customers lend is not in it.

page-about-me-shop = About the company
page-data-search-shop = Search the company’s records
page-found-not-shop = Not here? Try fewer letters. What customers lend is searched under <a href="/customers">Customers</a>.
page-record-marked-shop = A customer to whom you lend this, or gave it, may get your changes.
page-remove-customers = Customers to whom you lend it are told to drop their copies. What you gave for good stays with them.
page-import-customers = To link rows to your customers, bring in your <a href="/customer-list">customer list</a> there.
page-import-only-here-shop = It is saved on this computer. Customers get only what you give or lend them.
page-import-held-how-shop = The file differs from what customers have. Until you choose, nothing changes.
page-held-lead-shop = { $file } differs from what you have here. Choose what is right. Only what is marked is kept, and customers have it.
page-held-kept-shop = { $count ->
        [0] Everything stays as it was.
        [one] The new value is kept, and customers have it.
       *[other] The { $count } new values are kept, and customers have them.
    }
page-undo-held-shop = Customers have some of this
page-undo-held-how-shop = Everything else is undone. If you undo these too, the customers get the old values again.
page-undo-new-shop = { $count ->
        [0] It brought nothing new.
        [one] The record that it brought is removed.
       *[other] The { $count } records that it brought are removed.
    }
page-companies-all-shop = All
page-collect-lead-shop = Tables, contacts and other files that you put there then come in by themselves. Allod leaves what it can’t read alone, and no customer gets anything this way.
