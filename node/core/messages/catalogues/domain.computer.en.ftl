## Output.

domain-names-none = It hasn’t given a website that can be checked.
domain-own-proven = Your customers see “{ $site }, checked today”. Keep this file at { $url }
domain-own-denied = { $site } doesn’t confirm your identity yet. Publish this file at { $url }
domain-own-unchecked = { $site } didn’t respond over HTTPS at a public address. Publish this file at { $url }
domain-own-next = Until then, your customers may see a warning, and your counter codes may be refused. Once the file is in place, check it: allod admin domain
domain-own-print-again = If you printed a counter code before you added this website, print it again. Only a code that names your website keeps working after a restore.
domain-new-key = Your website has a new key. Publish the new file in place of the old one now: customers see a warning until you do.
domain-own-outdated = The file on your website doesn’t list your current addresses. Publish this one so customers can find you after a move.
domain-own-stops-codes = Your counter codes are refused, or show you as “Not verified”, until the file on { $site } has their current key.
    .try = allod admin domain > allod.json, then publish that file at /.well-known/allod.json
domain-own-redirected = { $site } redirects to another name, which Allod doesn’t follow. Verify that name instead, or send the file without a redirect.
    .try = allod admin domain prove NAME, with the name that a browser ends up at
domain-own-hidden = Phones can’t read the file on { $site }, and show you as “Not verified”. Serve it without a redirect, and with one header “Access-Control-Allow-Origin: *”.
    .try = for Apache, Header set Access-Control-Allow-Origin "*"; for nginx, add_header Access-Control-Allow-Origin *;
domain-own-old-file = { $site } has an earlier version of this file. Publish this one at { $url }
domain-remove-ask = Your customers will see a warning until you verify a website again, and you’ll need to print your counter codes again. Remove verification?
