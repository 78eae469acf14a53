## Output.

checkout-summary = Customers come back to { $page } with a parcel code. Each order lends you a name and address for { $days ->
    [one] { $days } day.
   *[other] { $days } days.
    }
checkout-carriers = You may hand them to: { $names }.
checkout-no-carrier = You haven’t named a carrier. Name yours before the first order: allod admin recipient add DPD --site dpd.example --purpose delivery --gets contact/me/name contact/me/address
checkout-with-invoices = You may put them on the order’s invoice.
checkout-wrote-files = Wrote allod.json, allod.js and .htaccess to { $folder }. They belong in the folder /.well-known/ of your website.
checkout-wrote-plugin = Wrote { $file }. In WordPress, upload it under Plugins and activate it. If you once uploaded allod.json by hand, delete that copy.
checkout-tag = This tag goes on that page, and on each page that asks for a delivery address:
checkout-write-again = To get the current files: allod checkout --to DIR, or allod checkout --wordpress ZIP
checkout-check-later = After the upload, check again: allod checkout
checkout-remove-ask = Customers will no longer be able to order with Allod. Open orders aren’t affected. Remove the web checkout?
checkout-removed = Your web checkout is removed. Take its button off your website, but keep allod.json there: your counter codes need it.
checkout-code-asks = web checkout

## The page.

page-checkout = Web checkout
page-checkout-lead = Customers order with Allod, and your website never gets their name or street.
page-checkout-page = Page
page-checkout-page-how = Your checkout page, like https://shop.example/checkout/
page-checkout-lasts = Each loan lasts
page-checkout-carriers = Carriers
page-checkout-add-carrier = Name your carrier
page-checkout-add-relay = Add a relay
page-checkout-invoices = Invoices
page-checkout-invoices-how = My invoices need the customer’s name and address
page-checkout-invoices-named = With name and address
page-checkout-invoices-unnamed = Without name or address
page-checkout-change = Change these settings
page-checkout-saved = Saved. This applies to new orders.
page-checkout-saved-upload = Saved. Now upload the files or the plugin.
page-checkout-put = Upload these two files to this folder
page-checkout-put-how = Your web server also needs the settings below.
page-checkout-tag = Add this tag to your checkout pages
page-checkout-check = Check your website
page-checkout-in-place = Files in place
page-checkout-headers = Settings for your web server
page-checkout-headers-how = Phones need the header “Access-Control-Allow-Origin: *” on allod.json. With Apache, add these lines to the file .htaccess in the same folder.
page-checkout-wordpress = With WordPress
page-checkout-wordpress-how = Instead of steps 1 and 2, upload this under Plugins and activate it. If you once uploaded allod.json by hand, delete that copy.
page-checkout-remove = Remove the web checkout
page-checkout-remove-what = Customers can no longer order with Allod. Open orders aren’t affected.
page-checkout-upload = Upload your web checkout’s files
page-checkout-upload-why = Allod hasn’t seen the current files on your website yet. Upload them, then check.
page-checkout-broken = Customers can’t order with Allod until you set it up again.
page-checkout-has-file = This file is part of your web checkout, whose files you upload together.
audit-operation-set-checkout = the web checkout
audit-operation-remove-checkout = removing the web checkout

## Help.

help-checkout = Let customers order in your web shop without giving it their address
help-checkout-set = Set up or change the checkout, and write the files for your website
help-checkout-set-page = The checkout page that customers come back to, such as https://shop.example/checkout/
help-checkout-set-lasts = How long each order lends you the address (default: 30d)
help-checkout-set-invoices = Also ask to put the name and address on the invoice
help-checkout-remove = Stop taking orders with Allod; open orders aren’t affected
help-checkout-folder = Write the files for your website’s /.well-known/ into this folder (default for set: well-known)
help-checkout-wordpress = Write a WordPress plugin that serves the files and adds the button
