//! Tests the paths on this machine. `tests/lab/paths.py` has the networks that drop packets.

use std::{future::pending, net::IpAddr, process::Command, time::Duration};

use data_encoding::BASE64;
use futures::{FutureExt, future::ready};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpStream},
    sync::watch,
    task::JoinHandle,
};

use crate::{
    Cause, ConnectError, Connector, Proxy, Reach, Route, Stream,
    connector::probe_proxy,
    direct, failures,
    race::race,
    system_proxy::{Given, Variables, superseded_in},
};

const PATIENCE: Duration = Duration::from_secs(60);
const OFFICE: &str = "http://office.example:1";
const HOTEL: &str = "http://hotel.example:1";
const TOR: &str = "socks5h://127.0.0.1:9050";
const TOR_BROWSER: &str = "socks5h://127.0.0.1:9150";
const MISTYPED: &str = "socks://127.0.0.1:9050";

#[tokio::test]
async fn an_attempt_that_never_ends_holds_up_no_other() {
    let attempts = vec![
        pending().boxed(),
        ready(None).boxed(),
        ready(Some(3)).boxed(),
    ];
    assert_eq!(race(attempts, Duration::from_millis(1)).await, Some(3));

    let attempts = vec![ready(None::<()>), ready(None)];
    assert_eq!(race(attempts, PATIENCE).await, None);
}

#[test]
fn many_addresses_of_one_family_leave_room_for_the_other() {
    let mut addresses =
        Vec::from_iter((1..40).map(|n| IpAddr::from([0x2001, 0, 0, 0, 0, 0, 0, n])));
    addresses.push([192, 0, 2, 1].into());

    let ordered = direct::interleave_families(&addresses);
    assert_eq!(ordered[..3], [addresses[0], addresses[39], addresses[1]]);
    assert_eq!(ordered.len(), 16);
}

#[tokio::test]
async fn a_family_that_connects_and_then_stalls_makes_way_for_the_other() {
    let host = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = host.local_addr().unwrap().port();
    let _same_host = TcpListener::bind(("::1", port)).await.unwrap();
    let addresses: [IpAddr; 2] = ["::1", "127.0.0.1"].map(|text| text.parse().unwrap());

    for working in addresses {
        let handshake = |stream: TcpStream| async move {
            let address = stream.peer_addr().unwrap().ip();
            if address != working {
                pending::<()>().await;
            }
            Some(address)
        };
        let reached = direct::connect(&addresses, port, |_| (), handshake).await;
        assert_eq!(reached, Some(working));
    }
}

#[tokio::test]
async fn a_tunnel_carries_its_login_and_keeps_a_greeting_that_comes_with_the_proxys_answer() {
    let (address, request) = proxy_that_says("HTTP/1.1 200 OK\r\n\r\n220 hello").await;
    let connector = Connector::new(Route::Proxy(format!("http://ana:p@ss@{address}")));
    let stream = connector.connect("mail.invalid", 587, PATIENCE).await;

    let mut greeting = String::new();
    stream.unwrap().read_to_string(&mut greeting).await.unwrap();
    assert_eq!(greeting, "220 hello");

    let request = request.await.unwrap();
    assert!(request.starts_with("CONNECT mail.invalid:587 HTTP/1.1\r\n"));
    assert!(request.contains(&BASE64.encode(b"ana:p@ss")));
}

#[tokio::test]
async fn a_chosen_proxy_is_never_bypassed_and_its_failure_is_named_without_its_login() {
    let host = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = host.local_addr().unwrap().port();

    for (answer, cause) in [
        ("HTTP/1.1 407 Who\r\n\r\n", Cause::ProxyLogin),
        ("HTTP/1.1 403 No\r\n\r\n", Cause::ProxyRefused),
        ("HTTP/1.1 503 Down\r\n\r\n", Cause::BeyondProxy),
        ("SSH-2.0\r\n\r\n", Cause::ProxyUnreachable),
        ("", Cause::ProxyUnreachable),
    ] {
        let (address, _request) = proxy_that_says(answer).await;
        let connector = Connector::new(Route::Proxy(format!("http://ana:secret@{address}")));
        let error = connector.connect("127.0.0.1", port, PATIENCE).await.err();
        let expected = ConnectError {
            is_proxy_chosen: true,
            ..ConnectError::new(cause, format!("http://{address}"))
        };
        assert_eq!(error, Some(expected), "{answer}");
        assert_eq!(failures::last("127.0.0.1", port), error);
    }
    assert!(host.accept().now_or_never().is_none());

    let direct = Connector::new(Route::Direct(Reach::Any));
    direct.connect("127.0.0.1", port, PATIENCE).await.unwrap();
    assert_eq!(failures::last("127.0.0.1", port), None);
}

#[tokio::test]
async fn a_strangers_host_must_be_public_on_every_route() {
    for route in [Route::Direct, Route::System] {
        for host in ["localhost", "10.0.0.1", "[::1]"] {
            let connector = Connector::new(route(Reach::PublicOnly));
            let error = connector.connect(host, 443, PATIENCE).await.unwrap_err();
            assert_eq!(error.cause, Cause::NotPublic, "{host}");
        }
    }
}

#[test]
fn the_systems_proxy_keeps_its_exceptions_and_is_never_asked_for_the_local_network() {
    let office = variables("proxy.example:3128", ".inside.example");
    let passed_on = Variables::decode(office.encode().as_bytes()).unwrap();
    let given = Given::at_start(Some(passed_on));
    let paths = |host| describe(&given, host);

    for host in ["relay.example", "93.184.216.34", "2a01:e0c::1"] {
        assert_eq!(paths(host), "http://proxy.example:3128 direct", "{host}");
    }
    for host in ["a.inside.example", "localhost", "nas.local", "10.0.0.1"] {
        assert_eq!(paths(host), "direct", "{host}");
    }

    let unused = Given::at_start(Some(variables("proxy.example:3128", "*")));
    assert_eq!(describe(&unused, "93.184.216.34"), "direct");
}

#[test]
fn a_socks_proxy_in_any_variable_wins() {
    for (environment, expected) in [
        ([("https_proxy", OFFICE), ("ALL_PROXY", TOR)], TOR),
        ([("ALL_PROXY", OFFICE), ("all_proxy", TOR)], TOR),
        ([("ALL_PROXY", "none"), ("http_proxy", TOR)], TOR),
        ([("HTTPS_PROXY", MISTYPED), ("ALL_PROXY", TOR)], TOR),
        ([("HTTPS_PROXY", OFFICE), ("ALL_PROXY", "none")], "none"),
        ([("HTTPS_PROXY", OFFICE), ("ALL_PROXY", HOTEL)], OFFICE),
    ] {
        let read = Variables::read(|name| {
            let (_, value) = environment.iter().find(|(known, _)| *known == name)?;
            Some((*value).to_owned())
        });
        assert_eq!(read.unwrap().proxy, expected, "{environment:?}");
    }
}

#[test]
fn a_commands_proxy_comes_first_but_the_last_socks_proxy_stays_until_it_is_removed() {
    for (start, commands, expected) in [
        (OFFICE, vec![HOTEL], format!("{HOTEL} {OFFICE} direct")),
        (OFFICE, vec![HOTEL, OFFICE], format!("{OFFICE} direct")),
        (TOR, vec![HOTEL], TOR.to_owned()),
        (OFFICE, vec![HOTEL, TOR, OFFICE], TOR.to_owned()),
        (MISTYPED, vec![OFFICE], "unusable".to_owned()),
        (MISTYPED, vec![TOR], TOR.to_owned()),
        (TOR, vec![TOR_BROWSER], TOR_BROWSER.to_owned()),
        (TOR, vec!["none"], "direct".to_owned()),
        (TOR, vec!["none", HOTEL], format!("{HOTEL} direct")),
        ("none", vec![], "direct".to_owned()),
    ] {
        let mut given = Given::at_start(Some(variables(start, "")));
        for url in &commands {
            given.adopt(variables(url, ""));
        }
        let paths = describe(&given, "relay.example");
        assert_eq!(paths, expected, "{start} {commands:?}");
    }
}

#[test]
fn a_restart_keeps_the_last_proxy_and_brings_no_removed_one_back() {
    for (start, named) in [
        (MISTYPED, variables(TOR, "inside.example")),
        (MISTYPED, variables("none", "")),
        ("none", variables(HOTEL, "")),
    ] {
        let mut given = Given::at_start(Some(variables(start, "*")));
        given.adopt(named);
        let mut successor = Command::new("allod");
        successor.env("https_proxy", MISTYPED).env("NO_PROXY", "*");
        given.write_to(&mut successor);

        let read = Given::read(|name| {
            let (_, value) = successor.get_envs().find(|(known, _)| *known == name)?;
            Some(value?.to_str()?.to_owned())
        });
        assert!(read == given);
    }
}

#[test]
fn a_saved_socks_proxy_has_no_login_and_holds_until_another_is_named() {
    let named = variables("socks5h://ana:secret@127.0.0.1:9050", "inside.example");
    let saved = Given::at_start(Some(named)).socks_to_save().unwrap();
    assert!(!saved.contains("secret"));
    assert_eq!(
        Given::at_start(Some(variables(OFFICE, ""))).socks_to_save(),
        None
    );

    for (saved, start, expected) in [
        (saved.as_str(), None, TOR),
        (&saved, Some(OFFICE), TOR),
        (&saved, Some(TOR_BROWSER), TOR_BROWSER),
        (&saved, Some("none"), "direct"),
        ("", None, "unusable"),
        ("http://office.example:1\n", None, "unusable"),
    ] {
        let start = start.map(|url| variables(url, ""));
        let mut given = Given::at_start(start.clone());
        given.recall(saved, start.as_ref());
        assert_eq!(describe(&given, "relay.example"), expected);
    }

    let mut given = Given::default();
    given.recall(&saved, None);
    assert_eq!(describe(&given, "inside.example"), "direct");
}

#[test]
fn only_a_socks_proxy_that_a_connection_goes_around_supersedes_it() {
    for (start, named, host, is_superseded) in [
        ("none", TOR, "relay.example", true),
        (OFFICE, TOR, "[2a01:e0c::1]", true),
        (TOR, TOR_BROWSER, "relay.example", true),
        (TOR, TOR, "relay.example", false),
        (TOR, "none", "relay.example", false),
        ("none", OFFICE, "relay.example", false),
        ("none", TOR, "inside.example", false),
        ("none", TOR, "10.0.0.1", false),
    ] {
        let proxies = watch::Sender::new(Given::at_start(Some(variables(start, ""))));
        let superseded = superseded_in(proxies.subscribe(), host);
        proxies.send_modify(|given| given.adopt(variables(named, "inside.example")));
        assert_eq!(
            superseded.now_or_never().is_some(),
            is_superseded,
            "{start} {named} {host}"
        );
    }
}

#[tokio::test]
async fn a_superseded_stream_ends_its_waiting_read_and_writes_nothing_more() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let near = TcpStream::connect(listener.local_addr().unwrap())
        .await
        .unwrap();
    let proxies = watch::Sender::new(Given::default());
    let superseded = superseded_in(proxies.subscribe(), "relay.example");
    let mut stream = Stream::from(near).ending_with(superseded.boxed());
    stream.write_all(b"before").await.unwrap();

    let reading = tokio::spawn(async move { (stream.read_u8().await, stream) });
    tokio::task::yield_now().await;
    proxies.send_modify(|given| given.adopt(variables(TOR, "")));
    let (read, mut stream) = reading.await.unwrap();
    assert!(read.is_err() && stream.write_all(b"after").await.is_err());
}

#[tokio::test]
async fn a_probe_tells_a_socks_proxy_from_what_is_none_or_wants_a_login() {
    for (answer, expected) in [
        (&b"\x05\x00"[..], None),
        (b"\x05\xff", Some(Cause::ProxyLogin)),
        (b"HTTP/1.1 400", Some(Cause::ProxyUnreachable)),
        (b"", Some(Cause::ProxyUnreachable)),
    ] {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("socks5h://{}", listener.local_addr().unwrap());
        tokio::spawn(async move {
            let (mut caller, _) = listener.accept().await.unwrap();
            caller.read_exact(&mut [0; 3]).await.unwrap();
            caller.write_all(answer).await.unwrap();
        });
        let outcome = probe_proxy(&url, PATIENCE).await;
        assert_eq!(outcome.err().map(|error| error.cause), expected);
    }
}

#[test]
fn only_the_latest_failures_are_remembered() {
    let error = ConnectError::new(Cause::NoAnswer, "IPv4");
    let mut remembered = failures::Failures::default();
    for port in 1..=257 {
        remembered.record("flood.example", port, Some(error.clone()));
    }
    assert_eq!(remembered.last("flood.example", 1), None);
    assert_eq!(remembered.last("flood.example", 2), Some(error));
}

#[test]
fn a_missing_route_for_one_family_hides_nothing_about_the_other() {
    let addresses = ["2001:db8::1", "192.0.2.1"].map(|text| text.parse().unwrap());
    let refused = ConnectError::new(Cause::Refused, "IPv4");
    let no_route = ConnectError::new(Cause::NoRoute, "IPv6");

    let mut remembered = failures::Failures::default();
    remembered.record_lookup("shop.example", Ok(&addresses));
    remembered.record("2001:db8::1", 1, Some(no_route));
    assert_eq!(remembered.last_by_lookup("shop.example", 1), None);

    remembered.record("192.0.2.1", 1, Some(refused.clone()));
    assert_eq!(remembered.last_by_lookup("shop.example", 1), Some(refused));
}

fn variables(proxy: &str, no_proxy: &str) -> Variables {
    Variables {
        proxy: proxy.to_owned(),
        no_proxy: no_proxy.to_owned(),
    }
}

/// Names the paths to a host, in their order.
fn describe(given: &Given, host: &str) -> String {
    let choice = given.paths_to(host);
    let name = |proxy: &Option<Proxy>| proxy.as_ref().map_or("unusable".to_owned(), Proxy::address);
    let mut paths = Vec::from_iter(choice.proxies.iter().map(name));
    if choice.allows_direct {
        paths.push("direct".to_owned());
    }
    paths.join(" ")
}

/// Starts a proxy for one caller. Returns its address, and the request that it gets.
async fn proxy_that_says(answer: &'static str) -> (String, JoinHandle<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let request = tokio::spawn(async move {
        let (mut caller, _) = listener.accept().await.unwrap();
        let mut request = Vec::new();
        while !request.ends_with(b"\r\n\r\n") {
            request.push(caller.read_u8().await.unwrap());
        }
        caller.write_all(answer.as_bytes()).await.unwrap();
        String::from_utf8(request).unwrap()
    });
    (address, request)
}

#[test]
fn a_proxys_scheme_may_be_in_capitals_and_its_password_keeps_them() {
    for scheme in ["SOCKS5", "Socks5h", "HTTP"] {
        let parse = |scheme: &str| crate::Proxy::parse(&format!("{scheme}://ana:SeSame@proxy:9"));
        let proxy = parse(scheme).unwrap();
        assert!(proxy.is_same_as(&parse(&scheme.to_lowercase()).unwrap()));
    }

    let proxy = crate::Proxy::parse("SOCKS5://ana:SeSame@proxy:9").unwrap();
    assert_eq!(proxy.0.raw_auth(), Some(("ana", "SeSame")));
}
