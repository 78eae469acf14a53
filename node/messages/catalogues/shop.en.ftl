
# A company's page. Where a message has a twin that ends in -shop, a company reads the twin.

page-place-customers = Customers
page-place-requests = Requests
page-place-data-shop = Records
page-place-companies-shop = Customers
page-place-code = Counter code
page-place-ask-all = Ask all
page-place-downloads = Downloads

page-first-who = Who is this Allod for?
page-first-who-person-how = You keep your own data, lend it to companies, and take it back.
page-first-who-person-do = For me
page-first-who-company-how = Your customers lend you their details and keep them up to date. They must be able to reach this computer, at a public address or through a market.
page-first-who-company-do = For a shop or company
page-first-who-final = This can’t be changed once Allod is set up.
page-first-name-shop = What is your company called?
page-first-your-name-shop = Company name
page-first-name-where-shop = As it appears on your sign and invoices. Customers see it when they connect.
page-first-check-right-shop = <span class="best">All three are correct.</span> Keep the paper with the company’s most important documents.
page-words-what-shop = They unlock Allod if you forget the passphrase. If you lose this computer, you’ll also need a backup. Keep the paper with the company’s most important documents.
page-restart-what-shop = Allod stays locked until you enter your passphrase. Until then, customers can’t reach you, and anything they change or take back has to wait.
page-lock-what-shop = This page closes automatically after 30 minutes, but Allod keeps running. If you lock Allod, customers can’t reach you until you unlock it.
page-locked-lead-shop = Your data is locked, and customers can’t reach you until you unlock it.
page-notice-locked-shop = Customers can’t reach you until you unlock it.
page-trouble-away-shop = The customer can’t be reached right now

page-settings-out-of-reach = Customers outside your network can’t reach you
page-settings-reached = yes, last on { $at }
page-settings-not-reached = not confirmed yet
page-settings-reach = Choose how customers reach you
page-settings-companies-shop = Reachable from outside
page-settings-firm = Your company
page-settings-firm-terms = Terms
page-settings-firm-terms-how = Which of your customers’ terms you accept.
page-settings-firm-domain = Your website
page-settings-firm-domain-how = Verify it, so customers know who’s asking.
page-settings-firm-leak = Report a data leak
page-settings-firm-leak-how = Tell customers whose data may have been exposed.
page-copy-never-shop = You don’t have a backup yet. If this computer breaks, you’ll lose all your data and every customer will have to connect again.
page-leaving-what-shop = The company’s own records, as one file that other programs can read. It doesn’t include what customers lend you.

page-about-me-shop = About the company
page-data-search-shop = Search the company’s records
page-found-not-shop = Can’t find it? Try fewer letters. To search what customers lend, go to <a href="/customers">Customers</a>.
page-record-marked-shop = Customers you’ve lent or given this to may get your changes.
page-remove-customers = Customers you lend it to will be told to delete their copies. Anything you gave them to keep stays with them.
page-import-customers = If you import your customer list, everyone in it appears under <a href="/customers">Customers</a>.
page-import-only-here-shop = It’s saved on this computer. Customers only get what you give or lend them.
page-import-held-how-shop = The file doesn’t match what customers have. Nothing changes until you choose.
page-held-lead-shop = { $file } doesn’t match what you have here. Choose what’s correct. Only what’s marked is kept, and that’s what customers will have.
page-held-kept-shop = { $count ->
        [0] Everything stays as it was.
        [one] The new value is kept, and customers have it.
       *[other] The { $count } new values are kept, and customers have them.
    }
page-undo-held-shop = Customers have some of this
page-undo-held-how-shop = Everything else has been undone. If you undo these too, those customers will get the old values back.
page-undo-new-shop = { $count ->
        [0] It didn’t add anything new.
        [one] The record it added will be removed.
       *[other] The { $count } records it added will be removed.
    }
page-companies-all-shop = All
page-collect-lead-shop = Spreadsheets, contacts and other files you put there will be imported automatically. Allod ignores anything it can’t read, and nothing is sent to customers this way.
