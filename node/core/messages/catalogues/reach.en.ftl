# How customers reach a company from outside its network.

help-admin-reach = Choose the public address that your company’s customers are given
help-admin-reach-router = Ask your router to forward Allod’s port, and keep it forwarded while Allod runs
help-admin-reach-address = Give customers a public address that you have set up yourself
help-admin-reach-address-host = A name or an IP address, with the port that customers see if it isn’t Allod’s own
help-admin-reach-off = Stop giving out that address, and have the router close the port

reach-reached = A customer reached you from outside on { $at }.
reach-only-by-relay = A customer reached you through a relay on { $at }. None has reached your public address yet.
reach-not-yet = No customer has reached you from outside yet. To test it, use your counter code from another network.
reach-chosen = Customers are now given the address { $address }. Create a new counter code so that it contains this address.
reach-stopped = That address is no longer given to customers. Counter codes that contain it may stop working.
reach-left-open = Your router didn’t confirm that it closed the port. Most routers close it within an hour. You can check in its settings.

node-no-public-address = "{ $address }" isn’t a public address. Enter a name or an IP address that works from the internet, such as shop.example or shop.example:4001. If you don’t have one, use a relay.
    .try = allod admin reach address shop.example:4001; or allod relay add URL
node-not-forwarded = { $why ->
        [silent] Your router didn’t respond, so Allod’s port isn’t forwarded. Turn on UPnP in the router’s settings, or use a relay.
        [no_public_address] Your router has no public address, so forwarding a port can’t work. Your internet provider probably shares one address among many customers (CGNAT), or there’s a second router in front of yours. Use a relay, or ask your provider for a public IPv4 address.
        [not_listening] Allod doesn’t accept connections from your router’s network, so there’s no port to forward. Check its network settings.
        [port_taken] Your router already forwards Allod’s port to another device. Remove that rule in the router’s settings, or use a relay.
       *[refused] Your router refused to forward Allod’s port. Allow this computer to use UPnP in the router’s settings, or use a relay.
    }
    .try = allod relay add URL; or, once that’s fixed: allod admin reach router

## The page.

reach-title = How customers reach you
reach-other-ways = Other ways
reach-set-up = Set up
reach-nobody = Customers outside your network can’t reach you, or tell you when they take details back.
reach-first-title = How will customers reach you?
reach-relay = Use a relay (recommended)
reach-relay-how = Customers who use a phone need one. Get its address from someone you trust.
reach-relay-second = Add a second relay. If your only one fails, you won’t learn that customers took details back.
reach-router = Ask your router to forward the port
reach-router-how = Anyone on the internet can then contact Allod on port { $port }. This page and the rest of your computer stay closed.
reach-router-moves = If your provider changes your address, you’ll need to print a new counter code.
reach-router-do = Yes, ask my router
reach-router-on = Your router forwards { $address } to this computer.
reach-address = Enter a public address
reach-address-how = It must lead to port { $port } here, for TCP and UDP. Add the port if it differs: shop.example:4001.
reach-address-label = Public name or IP address
