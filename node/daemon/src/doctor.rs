//! The checks of `doctor` on a running node. Each covers a common problem and says how to fix it.

use allod_api::{NodeReach, OutsideJson};
use allod_core::{computer::blocking, disk_space::Space, doctor::Check, kind::KindWord};
use allod_home::{
    config::port_of,
    disk_reserve::Reserve,
    doctor::{clock, disk, home, shard, vault},
};
use allod_network::{any_public, only_here, ports};
use allod_platform::{process, rng};
use allod_protocol::{
    model::{
        market::MarketUrl,
        refusal::{Code, Fact},
        time::Timestamp,
    },
    operations::view,
    step::{
        command::{self, Concern, Delivery, NodeKind, PeerState, PeerView},
        store::StoreFault,
    },
};
use itertools::Itertools;

use super::node::Node;

/// A shard with more customers has only so many examined. Reading all rows and logs takes minutes,
/// in which the engine would serve nobody.
const SAMPLE: usize = 500;

/// Runs all checks.
pub async fn examine(node: &Node) -> Vec<Check> {
    if node.shard.is_none() {
        let disk = disk(
            Space::under(&node.home),
            Reserve::of(&node.home).held_bytes(),
        );
        return examine_serving(
            node,
            vec![vault(&node.vault_file), store(node).await, disk],
            None,
        )
        .await;
    }

    let dir = node.home.clone();
    let settings = node.settings.clone();
    let kept = blocking(move || Ok(shard::examine(&dir, &settings)))
        .await
        .unwrap_or_default();

    // A standby has no engine, and a writer's engine waits while the database is away.
    let serving = async {
        let sample = node
            .engine
            .output(command::SomePeers {
                after: None,
                limit: SAMPLE + 1,
            })
            .await;
        let sample = sample.ok().filter(|peers| peers.len() > SAMPLE);
        let store = match sample {
            Some(_) => Check::ok("store", "doctor-shard-sampled").number("count", SAMPLE as u64),
            None => store(node).await,
        };

        examine_serving(
            node,
            [kept.clone(), vec![store]].concat(),
            sample.as_ref().map(|peers| &peers[..SAMPLE]),
        )
        .await
    };

    tokio::select! {
        biased;
        _ = node.lease.lapsed() => {}
        checks = serving => return checks,
    }
    let role = match node.lease.is_standby() {
        true => Check::ok("node", "doctor-standby"),
        false => Check::bad("node", "doctor-writer-waits"),
    };

    [
        vec![home(&node.home)],
        kept,
        vec![clock(&node.home), memory(), role],
    ]
    .concat()
}

/// Runs the checks that ask the engine. `kept` are those about where its rows and keys are kept.
/// With a `sample`, no other peer is examined.
async fn examine_serving(node: &Node, kept: Vec<Check>, sample: Option<&[PeerView]>) -> Vec<Check> {
    let peers = match sample {
        Some(sample) => Some(sample.to_vec()),
        None => node.engine.output(command::Peers {}).await.ok(),
    };
    let known = peers.as_deref().unwrap_or_default();
    let bound = node.listening();
    let kind = node.settings.kind;

    // A company is never advised to take a port other than the one that it has, or had.
    let told = known.iter().flat_map(|peer| &peer.told_addresses);
    let port = port_of(&bound)
        .or_else(|| port_of(&node.settings.listen))
        .or_else(|| port_of(told));
    let port = port.unwrap_or_else(|| ports::free(&mut rng()));
    let (reach, silent) = node.reach().await;
    let reachability = match reach {
        NodeReach::Market => Check::ok("reachability", "doctor-listen-market"),
        NodeReach::Direct | NodeReach::None => listening(&bound, &node.announced(), kind, port),
    };

    // These two findings mean that no market of ours answers, so any other was named by an
    // invitation.
    let has_named = known
        .iter()
        .flat_map(|peer| &peer.markets)
        .any(|market| !silent.contains(market));
    let reachability = match reachability.id {
        "doctor-listen-here" | "doctor-listen-nearby" if has_named => {
            Check::ok("reachability", "doctor-listen-named")
        }
        _ => reachability,
    };
    let left = if kind == KindWord::Vendor {
        left_behind(known, &[bound, node.announced()].concat())
    } else {
        None
    };
    let reachability = (!reachability.ok || left.is_none()).then_some(reachability);
    let reachability = with_evidence(reachability, node.seen_from_outside(reach))
        .into_iter()
        .chain(left);

    // A company's silent markets are among the checks that it shares with Today and the metrics.
    let silent = if kind == KindWord::Vendor {
        Vec::new()
    } else {
        silent
    };
    let checks = [home(&node.home)]
        .into_iter()
        .chain(kept)
        .chain([logs(node, sample).await, clock(&node.home)])
        .chain(reachability)
        .chain(markets(&silent, known, reach))
        .chain([reached(peers.as_deref()), memory()]);

    // That finding counts the peers "in all".
    let is_true = |check: &Check| sample.is_none() || check.id != "doctor-peers-ok";
    let checks = checks
        .flat_map(|check| with_concerns(check, known))
        .filter(is_true);
    checks.chain(untold(known, node.clock.now().wall)).collect()
}

/// Adds what a company knows about calls from outside to the finding about its addresses.
fn with_evidence(finding: Option<Check>, outside: Option<OutsideJson>) -> Vec<Check> {
    const NAME: &str = "reachability";
    let Some(outside) = outside else {
        return Vec::from_iter(finding);
    };

    let router = outside
        .router_problem()
        .map(|why| Check::bad(NAME, "node-not-forwarded").text("why", why));
    let mut evidence = Check::ok(NAME, outside.message());
    evidence
        .facts
        .extend(outside.reached.map(|at| ("at", Fact::Time(at.0))));
    let evidence = finding
        .as_ref()
        .is_some_and(|finding| finding.ok)
        .then_some(evidence);

    // A finding that passes says that the address is untested, which it is not once a customer has
    // used it.
    let is_tested = outside.reached.is_some() && !outside.only_by_market;
    let finding = finding
        .filter(|finding| !(finding.ok && is_tested) || finding.id == "doctor-listen-market");
    [router, finding, evidence].into_iter().flatten().collect()
}

/// Adds the concerns about single peers to a check. They replace a check that passed.
fn with_concerns(check: Check, peers: &[PeerView]) -> Vec<Check> {
    /// A company whose own clock is wrong would otherwise list all its customers.
    const NAMED_MAX: usize = 10;
    let belongs_to = |concern: &Concern| match concern {
        Concern::ClockAhead { .. } | Concern::ClockBehind { .. } => "clock",
        Concern::FalseClaim | Concern::OldKeys { .. } | Concern::Older | Concern::Newer => "peers",
        Concern::OverQuota => "disk",
    };
    let all = peers
        .iter()
        .flat_map(|peer| peer.concerns.iter().map(|concern| (&peer.peer, concern)));
    let mut found = Vec::new();

    for (peer, concern) in all
        .filter(|(_, concern)| belongs_to(concern) == check.name)
        .take(NAMED_MAX)
    {
        let (id, count) = concern.line();
        found.push(
            Check::bad(check.name, id)
                .text("peer", peer)
                .number("count", count),
        );
    }

    if !check.ok || found.is_empty() {
        found.insert(0, check);
    }
    found
}

async fn store(node: &Node) -> Check {
    const NAME: &str = "store";
    let state = node.engine.store().await;
    match (node.engine.check_store().await, state) {
        (Some(Ok(())), Some(state)) => Check::ok(NAME, "doctor-store-ok")
            .text("engine", state.engine)
            .number("bytes", state.size_bytes),
        (Some(Err(StoreFault::Damaged { .. })), _) if node.shard.is_some() => {
            Check::bad(NAME, "node-database-damaged").text("column", "sealed")
        }
        (Some(Err(StoreFault::Damaged { detail })), _) => {
            Check::bad(NAME, "doctor-store-damaged").text("detail", detail)
        }
        (Some(Err(fault)), _) => {
            Check::bad(NAME, "doctor-store-unreadable").text("detail", fault.to_string())
        }
        _ => Check::bad(NAME, "doctor-store-unreadable").text("detail", "the node is stopping"),
    }
}

async fn logs(node: &Node, sample: Option<&[PeerView]>) -> Check {
    const NAME: &str = "logs";
    let mut entries = 0;
    let mut gaps = Vec::new();
    for peer in sample.map_or(vec![None], |sample| {
        sample.iter().map(|peer| Some(peer.id.long())).collect()
    }) {
        match node.engine.output(view::Verify { peer }).await {
            Ok(verified) => {
                entries += verified.entries;
                gaps.extend(verified.gaps.into_iter().map(|(id, _)| id));
            }
            Err(failure) if failure.code == Code::Locked => {
                return Check::bad(NAME, "doctor-logs-locked");
            }
            Err(failure) => {
                return Check::bad(NAME, "doctor-logs-failed").text("detail", failure.id);
            }
        }
    }
    Check::of_logs(entries, &gaps)
}

fn listening(bound: &[String], announced: &[String], kind: KindWord, port: u16) -> Check {
    const NAME: &str = "reachability";
    let bad = |id| Check::bad(NAME, id).number("port", port.into());
    if bound.is_empty() {
        return bad("doctor-listen-none");
    }

    let told = if announced.is_empty() {
        bound
    } else {
        announced
    };
    match kind {
        // This is the default: a person's node dials companies itself.
        KindWord::Person if only_here(told) => Check::ok(NAME, "doctor-listen-here"),
        KindWord::Vendor if only_here(told) => bad("doctor-listen-local"),
        _ if only_here(bound) => bad("doctor-announce-local"),
        _ if any_public(announced) => {
            Check::ok(NAME, "doctor-announce-public").text("addresses", told.join(", "))
        }
        _ if any_public(told) => Check::ok(NAME, "doctor-listen-public"),
        KindWord::Person => Check::ok(NAME, "doctor-listen-nearby"),
        KindWord::Vendor => bad("doctor-listen-private"),
    }
}

/// Reports offline customers who know none of the `present` addresses.
fn left_behind(peers: &[PeerView], present: &[String]) -> Option<Check> {
    let host = |address: &str| address.split('/').nth(2).map(str::to_owned);
    let old_address = |peer: &PeerView| {
        let first = peer.told_addresses.first()?;
        // A container bridge's address stays the same when the machine moves, but no customer dials
        // it.
        let matters =
            |told: &&String| host(told) == host(first) || any_public(std::slice::from_ref(told));
        (!peer
            .told_addresses
            .iter()
            .filter(matters)
            .any(|told| present.contains(told)))
        .then(|| first.clone())
    };

    let away = peers
        .iter()
        .filter(|peer| peer.state == PeerState::Paired && !peer.online);

    // Those who share a market with us need no address.
    let away = away.filter(|peer| peer.markets.is_empty());
    let old: Vec<String> = away.filter_map(old_address).collect();
    let check = Check::bad("reachability", "doctor-moved").text("address", old.first()?);
    Some(check.number("count", old.len() as u64))
}

/// Reports our markets that do not answer, the first peer that only a market could reach, and up to
/// ten in all whose market we know.
fn markets(silent: &[MarketUrl], peers: &[PeerView], reach: NodeReach) -> Vec<Check> {
    const NAME: &str = "markets";
    let silent = silent
        .iter()
        .map(|market| Check::bad(NAME, "doctor-market-silent").text("market", market.as_str()));

    // With a public address of ours, the peer calls us.
    let lacking = peers
        .iter()
        .filter(|peer| {
            reach != NodeReach::Direct
                && allod_app::peers::needs_market(peer, only_here(&peer.addresses))
        })
        .enumerate();
    let lacking = lacking.filter(|(index, peer)| *index == 0 || !peer.other_markets.is_empty());
    let lacking = lacking.take(10).map(|(_, peer)| {
        let theirs = peer.other_markets.first().map(MarketUrl::as_str);
        let check = Check::bad(
            NAME,
            if theirs.is_some() {
                "doctor-market-theirs"
            } else {
                "doctor-market-needed"
            },
        );

        check
            .text("peer", &peer.peer)
            .text("market", theirs.unwrap_or_default())
    });
    silent.chain(lacking).collect()
}

fn reached(peers: Option<&[PeerView]>) -> Check {
    const NAME: &str = "peers";
    let Some(peers) = peers else {
        return Check::bad(NAME, "doctor-peers-locked");
    };

    let all = |id, wanted: &dyn Fn(&PeerView) -> bool| {
        let names = peers
            .iter()
            .filter(|peer| wanted(peer))
            .map(|peer| &peer.peer)
            .join(", ");
        (!names.is_empty()).then(|| Check::bad(NAME, id).text("peers", names))
    };

    let restored = || {
        let first = peers
            .iter()
            .find(|peer| peer.state == PeerState::Restored)?;
        Some(
            all("doctor-peers-restored", &|peer| peer.state == first.state)?
                .text("peer", &first.peer),
        )
    };

    let problem = |peer: &PeerView| {
        if peer.state == PeerState::Paired && !peer.online && !is_phone(peer) {
            peer.last_problem
        } else {
            None
        }
    };
    let online = peers.iter().filter(|peer| peer.online).count() as u64;
    let paired = peers
        .iter()
        .filter(|peer| peer.state == PeerState::Paired)
        .count() as u64;

    // The most serious finding comes first.
    doubted(peers, |id| {
        !id.ends_with("paused") && id != "doubt-we-are-older"
    })
    .or_else(|| {
        all("doctor-peers-older", &|peer| {
            peer.state == PeerState::Frozen && peer.knows_newer
        })
    })
    .or_else(|| {
        all("doctor-peers-frozen", &|peer| {
            peer.state == PeerState::Frozen
        })
    })
    .or_else(restored)
    .or_else(|| all("doctor-peers-suspended", &|peer| peer.suspended))
    .or_else(|| doubted(peers, |_| true))
    .or_else(|| {
        let is_lost =
            |peer: &&PeerView| peer.unrecognised.is_some() && peer.state != PeerState::Closed;
        Some(Check::bad(NAME, "unrecognised-check").text("peer", &peers.iter().find(is_lost)?.peer))
    })
    .or_else(|| {
        all("doctor-peers-refused", &|peer| {
            matches!(problem(peer), Some(("peer-refused", _)))
        })
    })
    .or_else(|| all("doctor-peers-waiting", &|peer| problem(peer).is_some()))
    .unwrap_or_else(|| {
        Check::ok(NAME, "doctor-peers-ok")
            .number("peers", paired)
            .number("online", online)
    })
}

/// A phone has no address, and is closed most of the time. What is sent to it waits at a market.
fn is_phone(peer: &PeerView) -> bool {
    peer.addresses.is_empty() && !peer.markets.is_empty() && peer.kind != Some(NodeKind::Vendor)
}

/// Reports the offline peers that may still read what was taken back, also after the relationship
/// has ended.
fn untold(peers: &[PeerView], now: Timestamp) -> Option<Check> {
    let may_read = |peer: &&PeerView| {
        let Some(untold) = &peer.untold else {
            return false;
        };
        let awaits_phone = is_phone(peer) && untold.delivery == Delivery::Kept;
        !peer.online && !awaits_phone && now < untold.readable_until
    };
    let first = peers.iter().find(may_read)?;

    let names = peers
        .iter()
        .filter(may_read)
        .map(|peer| &peer.peer)
        .join(", ");
    Some(
        Check::bad("peers", "doctor-peers-untold")
            .text("peers", names)
            .text("peer", &first.peer),
    )
}

/// Reports the first doubt about a peer's identity whose message id is `wanted`.
fn doubted(peers: &[PeerView], wanted: impl Fn(&str) -> bool) -> Option<Check> {
    peers.iter().find_map(|peer| {
        let doubt = peer.doubts.iter().find(|doubt| wanted(doubt.id))?;
        let mut check = Check::bad("peers", doubt.id).text("peer", &peer.peer);
        check
            .facts
            .extend(doubt.at.map(|at| ("at", Fact::Time(at))));
        Some(check)
    })
}

fn memory() -> Check {
    // Swapping is a small risk that depends on a system limit, so it is reported but passes.
    let id = if process::memory_is_locked() {
        "doctor-memory-ok"
    } else {
        "doctor-memory-swappable"
    };
    Check::ok("memory", id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures::peer;

    #[test]
    fn a_peer_that_showed_two_histories_is_named_before_others() {
        let peers = [
            peer("bank", PeerState::Restored),
            peer("shop", PeerState::Frozen),
            peer("doctor", PeerState::Paired),
        ];
        let check = reached(Some(&peers));
        assert_eq!((check.ok, check.id), (false, "doctor-peers-frozen"));
        assert_eq!(check.facts, [("peers", Fact::Text("shop".to_owned()))]);
        assert!(reached(Some(&peers[2..])).ok);
    }

    #[test]
    fn the_clock_is_not_called_plausible_while_that_of_a_peer_differs() {
        let concerns = vec![
            Concern::OldKeys { days: 61 },
            Concern::ClockAhead { minutes: 3 },
        ];
        let peers = [PeerView {
            concerns,
            ..peer("shop", PeerState::Paired)
        }];
        let named = Check::bad("clock", "concern-clock-ahead")
            .text("peer", "shop")
            .number("count", 3);
        assert_eq!(
            with_concerns(Check::ok("clock", "doctor-clock-ok"), &peers),
            [named]
        );
        assert_eq!(
            with_concerns(reached(Some(&peers)), &peers)[0].id,
            "concern-old-keys"
        );
    }

    #[test]
    fn customers_who_wait_for_what_they_were_lent_are_named() {
        let peers = [
            peer("Ana", PeerState::Paired),
            PeerView {
                suspended: true,
                ..peer("Ben", PeerState::Paired)
            },
        ];
        let check = reached(Some(&peers));
        assert_eq!((check.ok, check.id), (false, "doctor-peers-suspended"));
        assert_eq!(check.facts, [("peers", Fact::Text("Ben".to_owned()))]);
    }

    #[test]
    fn a_peer_that_knows_this_home_no_more_is_told_from_one_that_does_not_answer() {
        let away = |name, problem| PeerView {
            online: false,
            last_problem: Some((problem, Timestamp::from_millis(0))),
            ..peer(name, PeerState::Paired)
        };
        let peers = [
            away("bank", "peer-unreachable"),
            away("shop", "peer-refused"),
        ];
        let check = reached(Some(&peers));
        assert_eq!((check.ok, check.id), (false, "doctor-peers-refused"));
        assert_eq!(check.facts, [("peers", Fact::Text("shop".to_owned()))]);
        assert_eq!(reached(Some(&peers[..1])).id, "doctor-peers-waiting");
    }

    #[test]
    fn a_revocation_that_has_not_arrived_is_named_after_the_end_until_the_copy_expires() {
        let at = Timestamp::from_millis;
        let waiting = command::Untold {
            selectors: Vec::new(),
            ended: at(0),
            since: at(0),
            readable_until: at(10),
            delivery: Delivery::Queued,
            is_market_failing: false,
            is_paused: false,
            is_superseded: false,
            is_everything: false,
        };
        let peers = [
            PeerView {
                online: false,
                ..peer("bank", PeerState::Closed)
            },
            PeerView {
                online: false,
                untold: Some(waiting),
                ..peer("shop", PeerState::Closed)
            },
        ];

        let named = Check::bad("peers", "doctor-peers-untold")
            .text("peers", "shop")
            .text("peer", "shop");
        assert_eq!(untold(&peers, at(9)), Some(named));
        assert_eq!(untold(&peers, at(10)), None);
    }

    #[test]
    fn a_phone_that_is_closed_is_no_fault() {
        let phone = PeerView {
            online: false,
            last_problem: Some(("peer-unreachable", Timestamp::from_millis(0))),
            markets: vec![MarketUrl::parse("market.example").unwrap()],
            ..peer("Ana", PeerState::Paired)
        };
        assert!(reached(Some(&[phone])).ok);
    }

    #[test]
    fn the_new_market_of_a_company_is_offered_unless_a_direct_connection_works() {
        use allod_app::peers::{Dials, needs_market, offers_markets};

        let shop = PeerView {
            kind: Some(NodeKind::Vendor),
            addresses: vec!["/dns/shop.example/tcp/1".to_owned()],
            markets: vec![MarketUrl::parse("old.example").unwrap()],
            other_markets: vec![MarketUrl::parse("new.example").unwrap()],
            ..peer("shop", PeerState::Paired)
        };
        assert!(!offers_markets(&shop, Dials::Addresses));

        let away = PeerView {
            online: false,
            via: None,
            ..shop
        };
        assert!(
            offers_markets(&away, Dials::OnlyMarkets) && !offers_markets(&away, Dials::Addresses)
        );

        let missed = PeerView {
            last_problem: Some(("peer-unreachable", Timestamp::from_millis(0))),
            ..away
        };
        assert!(offers_markets(&missed, Dials::Addresses) && needs_market(&missed, false));
    }

    #[test]
    fn what_is_announced_decides_who_can_reach_a_company() {
        let inside = "/ip4/172.17.0.2/tcp/1";
        for (bound, announced, id) in [
            (inside, "/dns/shop.example/tcp/2", "doctor-announce-public"),
            (inside, "/ip4/203.0.113.7/tcp/2", "doctor-announce-public"),
            (inside, "/dns/shop.local/tcp/2", "doctor-listen-private"),
            (inside, "/dns/192.168.1.2/tcp/2", "doctor-listen-private"),
            (inside, "/dns/localhost/tcp/2", "doctor-listen-local"),
            (
                "/ip4/127.0.0.1/tcp/1",
                "/dns/shop.example/tcp/2",
                "doctor-announce-local",
            ),
        ] {
            assert_eq!(
                listening(
                    &[bound.to_owned()],
                    &[announced.to_owned()],
                    KindWord::Vendor,
                    1
                )
                .id,
                id,
                "{announced}"
            );
        }
    }

    #[test]
    fn customers_who_know_only_addresses_that_were_left_are_counted() {
        let at = |host: &str| format!("/ip4/{host}/tcp/1");
        let told = |hosts: &[&str], state| PeerView {
            online: false,
            told_addresses: hosts.iter().copied().map(at).collect(),
            ..peer("Ana", state)
        };
        let peers = [
            told(&["203.0.113.7"], PeerState::Paired),
            told(&["203.0.113.7", "172.17.0.1"], PeerState::Paired),
            told(&["203.0.113.7", "203.0.113.8"], PeerState::Paired),
            told(&["203.0.113.7"], PeerState::Closed),
            told(&[], PeerState::Paired),
        ];
        let present = ["203.0.113.8", "172.17.0.1"].map(at);
        let facts = left_behind(&peers, &present).unwrap().facts;
        assert_eq!(
            facts,
            [
                ("address", Fact::Text(at("203.0.113.7"))),
                ("count", Fact::Number(2))
            ]
        );
        assert_eq!(left_behind(&peers[2..], &present), None);
    }

    #[test]
    fn a_node_that_only_this_machine_or_its_network_reaches_is_told() {
        let looked_at = |list: &[&str], kind| {
            let check = listening(
                &list
                    .iter()
                    .map(|text| (*text).to_owned())
                    .collect::<Vec<_>>(),
                &[],
                kind,
                1,
            );
            (check.ok, check.id)
        };

        let unseen = [
            "/ip4/127.0.0.1/tcp/1",
            "/ip6/::1/tcp/1",
            "/ip6/fe80::1/tcp/1",
        ];
        for kind in [KindWord::Person, KindWord::Vendor] {
            assert_eq!(looked_at(&[], kind), (false, "doctor-listen-none"));
            let public = ["/ip4/192.168.1.2/tcp/1", "/ip4/203.0.113.7/tcp/1"];
            assert_eq!(looked_at(&public, kind), (true, "doctor-listen-public"));
        }

        for private in [
            "/ip4/192.168.1.2/tcp/1",
            "/ip4/172.17.0.2/tcp/1",
            "/ip4/100.64.0.2/tcp/1",
            "/ip6/fd00::2/tcp/1",
        ] {
            let addresses = [unseen[0], private];
            assert_eq!(
                looked_at(&addresses, KindWord::Vendor),
                (false, "doctor-listen-private")
            );
            assert_eq!(
                looked_at(&addresses, KindWord::Person),
                (true, "doctor-listen-nearby")
            );
        }
        assert_eq!(
            looked_at(&unseen, KindWord::Vendor),
            (false, "doctor-listen-local")
        );
        assert_eq!(
            looked_at(&unseen, KindWord::Person),
            (true, "doctor-listen-here")
        );
    }
}
