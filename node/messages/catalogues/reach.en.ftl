# How customers reach a company from outside its network.

help-reach = Chooses the public address that your company’s customers are given
help-reach-router = Asks your router to forward Allod’s port, and keeps it forwarded while Allod runs
help-reach-address = Gives customers a public address that you have set up yourself
help-reach-address-host = A name or an IP address, with the port that customers see if it isn’t Allod’s own
help-reach-off = Stops giving out that address, and has the router close the port

reach-reached = A customer reached you from outside on { $at }.
reach-only-by-market = A customer reached you through a market on { $at }. None has reached your public address yet.
reach-not-yet = No customer has reached you from outside yet. To test it, use your counter code from another network.
reach-chosen = Customers are now given the address { $address }. Create a new counter code so that it contains this address.
reach-stopped = That address is no longer given to customers. Counter codes that contain it may stop working.
reach-left-open = Your router didn’t confirm that it closed the port. Most routers close it within an hour. You can check in its settings.

node-no-public-address = "{ $address }" isn’t a public address. Enter a name or an IP address that works from the internet, such as shop.example or shop.example:4001. If you don’t have one, use a market.
    .try = allod reach address shop.example:4001; or allod market add URL
node-not-forwarded = { $why ->
        [silent] Your router didn’t respond, so Allod’s port isn’t forwarded. Turn on UPnP in the router’s settings, or use a market.
        [no_public_address] Your router has no public address, so forwarding a port can’t work. Your internet provider probably shares one address among many customers (CGNAT), or there’s a second router in front of yours. Use a market, or ask your provider for a public IPv4 address.
        [not_listening] Allod doesn’t accept connections from your router’s network, so there’s no port to forward. Check its network settings.
        [port_taken] Your router already forwards Allod’s port to another device. Remove that rule in the router’s settings, or use a market.
       *[refused] Your router refused to forward Allod’s port. Allow this computer to use UPnP in the router’s settings, or use a market.
    }
    .try = allod market add URL; or, once that’s fixed: allod reach router

## The page.

reach-title = How customers reach you
reach-one-shard = The router, the address and what is known about them apply to shard { $shard } only.
reach-first-title = How will customers reach you?
reach-first-why = Their Allod has to reach this computer to connect, to send changes and to take data back. Choose one of these three ways. You can change it later in Settings.
reach-first-later = Decide later
reach-market = Use a market (recommended)
reach-market-how = A market passes on sealed messages that it can’t read, and works behind any router. <b>Customers who use a phone can only reach you through a market.</b> Get its address from someone you trust, such as your trade association.
reach-market-label = Market address
reach-router = Ask your router to forward the port
reach-router-how = Allod asks your router to pass connections on port { $port } to this computer, and keeps that up while it runs. Anyone on the internet can then contact Allod on that port. This page and the rest of your computer aren’t opened up.
reach-router-moves = If your provider changes your address, you’ll need to print a new counter code.
reach-router-do = Yes, ask my router
reach-router-on = Your router forwards { $address } to this computer.
reach-router-stop = Stop forwarding the port
reach-address = Enter a public address
reach-address-how = Use this if you already have a name or an IP address that leads to port { $port } on this computer, for both TCP and UDP. If customers see a different port, add it, as in shop.example:4001.
reach-address-label = Public name or IP address
reach-address-do = Use this address
reach-address-stop = Stop using it
