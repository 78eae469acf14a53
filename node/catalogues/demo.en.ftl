## Errors.

demo-failed = The demo stopped at step { $step }: { $why }
    .try = allod demo
demo-no-folder = The demo can’t keep its files in { $folder }: { $why }.
    .try = TMPDIR=~ allod demo
demo-folder-too-long = The demo can’t keep its files in { $folder }, because that path is too long.
    .try = TMPDIR=/tmp allod demo
demo-broke-off = The demo stopped unexpectedly.
    .try = allod demo

## The steps.

demo-title = This demo runs made-up people and companies on your computer, and checks each step.
demo-pair = Ben scans a shop’s QR code.
demo-words = Both see the same six words: { $words }
demo-ask = The shop asks for his address, and optionally his phone number.
demo-lend = Ben lends only his address.
demo-reads = The shop reads: { $address }
demo-change = Ben moves house.
demo-take-back = Ben takes his address back, and moves again.
demo-purged = The shop gets nothing new, and says it has removed its copy.
demo-verify = Both have a complete, signed history of this.
demo-import = Ana imports a year of payments and her bills, and writes to a company.
demo-offers = She asks two electricity suppliers for a quote, and gets two offers.
demo-counter = She scans the shop’s counter code. Its request is waiting for her.
demo-checkout = The shop adds Allod to its website’s checkout.

## The end.

demo-your-turn = Your turn. Open these links:
demo-page-ana = Ana’s page:
demo-page-shop = The shop’s page:
demo-page-web-shop = The shop’s website:
demo-try-lend = On Ana’s page, open Corner Shop’s request, and choose Lend.
demo-try-see = On the shop’s page, open the last customer who is waiting to see her address.
demo-try-take-back = On Ana’s page, open Corner Shop, and choose Take back everything. Her address leaves the shop’s page.
demo-try-order = On the shop’s website, choose Use Allod, and order. See what the website has stored, and paste the code on the shop’s page.
demo-stays = Press Ctrl-C to end the demo and delete its data.
demo-stopped = The demo has ended, because one of its Allods was stopped.
demo-kept = To end the demo and delete its data: { $stop }
demo-ended = Every step worked. To try it yourself in a browser: allod demo --keep

## The invented world.

demo-shop = Corner Shop
demo-reason = We deliver by bike on Tuesdays and Fridays.
demo-quote-request = Cheaper electricity
demo-tariff-current = Standard
demo-tariff-fixed = Two-year fix
demo-tariff-green = All green

## The web shop.

demo-web-banner = <b>This is a demo.</b> You are Ana, at a made-up website. Nothing is paid or sent.
demo-web-checkout = Checkout
demo-web-product = Basket of fruit, delivered
demo-web-price = €24.00
demo-web-name = Name
demo-web-street = Street
demo-web-postcode = Postcode
demo-web-city = Town
demo-web-country = Country
demo-web-order = Place order
demo-web-opening = Opening Ana’s Allod…
demo-web-stored = All that this website has stored
demo-web-paste = Now pack the parcel. Copy the street below, and paste it at the shop’s counter with the order number { $order }.
demo-web-typed = You typed this address, so the website keeps it. Order again with Allod to see the difference.
demo-web-order-number = Order { $order }
demo-web-again = Order again
demo-web-counter = Open the counter

## Help.

help-demo = Try Allod with a made-up household and shop
help-demo-keep = Leave the demo running in the background
help-demo-more = In a terminal, the demo gives you links to Ana’s page, the shop’s page and its website, and runs until you press Ctrl-C. Without a terminal, or with --json, it only checks each step. It never opens your own data.
help-demo-host = Run the people and companies of a demo
