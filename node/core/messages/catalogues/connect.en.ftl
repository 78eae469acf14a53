## Why a relay, a company or a server was not reached. `via` is a proxy, or the IP families.

node-not-connected = { $cause ->
    [offline] This computer isn’t connected to the internet, so it can’t reach { $host }.
    [bad_proxy] Allod can’t reach { $host }, because the proxy address on this computer isn’t valid.
    [proxy_login] Your proxy { $via } wants a valid user name and password before it lets Allod reach { $host }.
    [proxy_unreachable] Your proxy { $via } isn’t responding, so Allod can’t reach { $host } through it.
    [unchecked] This computer can’t look up { $host }, so Allod can’t check that it’s a public address. { $kind ->
        [relay] Allod will only ask your proxy { $via } for it if you add it as one of your own relays.
       *[other] Allod doesn’t ask your proxy { $via } for such a name.
    }
    [proxy_refused] Your proxy { $via } doesn’t allow a connection to { $host }.
    [lookup] This computer couldn’t look up { $host }. Either its name server (DNS) isn’t working, or the name doesn’t exist.
    [certificate] Allod couldn’t verify the certificate of { $host }. This network may be intercepting connections, as a Wi-Fi sign-in page does.
    [not_public] Allod won’t contact { $host }, because someone else suggested it and it doesn’t have a public address.
    [server_error] Allod reached { $host }, but it answered with an error. The fault is on its side.
    [beyond_proxy] Your proxy { $via } responded, but it couldn’t reach { $host }.
    [broken] The connection to { $host } broke off before an answer came.
    [refused] The connection to { $host } ({ $via }) was refused. Either it isn’t running, or a firewall is in the way.
    [no_route] This computer’s network has no route to { $host } ({ $via }).
   *[no_answer] Nothing came back from { $host } ({ $via }). Either it’s offline, or this network blocks the connection.
 }{ $direct ->
    [none] {""}
    [refused] {" "}A direct connection was refused.
    [lookup] {" "}This computer couldn’t look up the name itself.
   *[other] {" "}A direct connection didn’t work either.
 }
    .try = { $cause ->
        [offline] { $kind ->
            [local] { connect-join-network }
           *[other] connect to a network; if this one needs a proxy, { connect-set-proxy }
        }
        [bad_proxy] correct HTTPS_PROXY or ALL_PROXY, as in http://proxy.example:3128 or socks5h://127.0.0.1:9050, then run allod doctor to pass it on; { connect-drop-socks }
        [proxy_login] { $kind ->
            [proxied_relay] put USER:PASSWORD@ before the proxy’s name: allod relay add { $host } --proxy URL
           *[other] put USER:PASSWORD@ before the proxy’s name in HTTPS_PROXY or ALL_PROXY, then run allod doctor to pass it on
        }
        [proxy_unreachable] { $kind ->
            [proxied_relay] start the proxy, or choose another: allod relay add { $host } --proxy URL
           *[other] start the proxy, or correct HTTPS_PROXY or ALL_PROXY and run allod doctor to pass it on; { connect-drop-socks }
        }
        [unchecked] { $kind ->
            [relay] if you trust it: allod relay add { $host }
           *[other] use another network
        }
        [proxy_refused] ask whoever runs the proxy to allow it, or use another network
        [lookup] check the name; if it’s right, use another network; if this one needs a proxy, { connect-set-proxy }
        [certificate] sign in to this network in your browser, and check this computer’s date; if that doesn’t help, tell whoever runs { $host }
        [not_public] { $kind ->
            [relay] if you trust it: allod relay add { $host }
           *[other] tell whoever gave you the address
        }
        [server_error] wait, or tell whoever runs { $host }
        [beyond_proxy] check the address, then wait, or tell whoever runs { $host }
        [broken] wait a moment, or use another network
        [no_route] { $kind ->
            [local] { connect-join-network }
           *[other] use another network; if this one needs a proxy, { connect-set-proxy }
        }
       *[other] { $kind ->
            [local] wait, or { connect-join-network }
           *[other] check the address, then wait or use another network; if this one needs a proxy, { connect-set-proxy }
        }
    }
connect-join-network = join the same network as { $host }; if you use a VPN, allow your local network in its settings
connect-drop-socks = to stop using a SOCKS proxy, pass on ALL_PROXY=none instead
connect-set-proxy = set HTTPS_PROXY and run allod doctor to pass it on
connect-unchecked-ask = Only your proxy can look up { $relay }, so Allod can’t check that it’s public. Add it to your own relays, and contact it through the proxy?
connect-sending-now = Allod is now sending this to { $peer }.
    .try = see whether it has arrived: allod peer show { $peer }
doctor-relay-failed = { doctor-relay-silent } { node-not-connected }
    .try = { node-not-connected.try }; if the relay stays offline: allod relay remove { $relay }
page-connect-add-relay = Add this relay
