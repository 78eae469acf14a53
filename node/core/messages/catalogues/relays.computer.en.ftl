## Errors.

relays-needs-area = --sell needs --area, which says where you sell.
    .try = allod relay add { $relay } --sell { $sell } --area { $area }
relays-needs-sell = --area needs --sell, which says what you sell.
    .try = allod relay add { $relay } --sell { $sell } --area { $area }
relays-no-login = There’s no terminal to ask for the proxy’s user name and password.
    .try = put USER:PASSWORD in a file, then: allod relay login { $relay } --login-file FILE

## Output.

relays-sees-proxy = The relay sees your proxy’s IP address, the times you’re online and which addresses you talk to. It can’t read what you lend.
relays-add-ask = Contact { $relay } and use it from now on?
relays-none-own = You haven’t added any relays of your own. To add one: allod relay add URL
relays-needs-login = proxy’s password needed
relays-ask-login = Login for { $proxy }, as USER:PASSWORD:
relays-proxy-kept = It keeps its proxy, { $proxy }. To contact it directly, add it with --no-proxy.
relays-column-relay = Relay
relays-column-state = Status
relays-column-sells = You sell
relays-column-areas = Where
relays-column-proxy = Proxy
relays-column-shared = Relays in common
relays-accept-names = This invitation goes through { $count ->
    [one] the relay { $relays } if the other side can’t be reached directly. It sees
   *[other] the relays { $relays } if the other side can’t be reached directly. They see
 } your IP address and when you two talk, but not what you lend.
relays-accept-ask = Continue?

## What is sold at a relay, and why one fails.

relays-column-allowance = Allowance (customers)
