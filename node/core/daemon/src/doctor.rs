//! The checks of `doctor` on a running node. Each covers a common problem and says how to fix it.

mod paths;

use allod_api::DoubtJson;
use allod_api::{NodeReach, OutsideJson};
use allod_data_folder::{
    config::preferred_port,
    disk_reserve::DiskReserve,
    doctor::{check_clock, check_disk, check_home, check_vault, shard},
};
use allod_handlers::peers::failed_paths;
use allod_network::{any_public, is_unreachable_from_outside, ports};
use allod_platform::{process, rng};
use allod_protocol::{
    model::{
        refusal::{Code, Fact},
        relay::RelayUrl,
        time::Timestamp,
    },
    operations::view,
    peer::relays::ManageRelays,
    step::{
        command::{self, Concern, Delivery, NodeKind, PeerState, PeerView},
        store::StoreFault,
    },
};
use allod_runtime::{
    computer::blocking,
    disk_space::DiskSpace,
    doctor::Check,
    failed_path::{FailedPath, check_silent_relay},
    kind::ConfiguredKind,
};
use allod_upgrade::report::ListLosses;
use itertools::Itertools;

use super::node::Node;

/// A shard with more customers has only so many examined. Reading all rows and logs takes minutes,
/// in which the engine would serve nobody.
const SAMPLED_PEERS_MAX: usize = 500;

/// Runs all checks.
pub async fn examine(node: &Node) -> Vec<Check> {
    if node.shard.is_some() {
        return examine_shard(node).await;
    }

    let disk = check_disk(
        DiskSpace::measure(&node.home),
        DiskReserve::for_home(&node.home).reserved_bytes(),
    );
    let storage_checks = vec![check_vault(&node.vault_file), check_store(node).await, disk];
    examine_serving(node, storage_checks, None).await
}

/// Runs the checks of a node whose store is in PostgreSQL.
async fn examine_shard(node: &Node) -> Vec<Check> {
    let dir = node.home.clone();
    let settings = node.settings.clone();
    let database_checks = blocking(move || Ok(shard::examine(&dir, &settings)))
        .await
        .unwrap_or_default();

    // A standby has no engine, and a writer's engine waits while the database is unreachable.
    tokio::select! {
        biased;
        _ = node.lease.wait_until_lapsed() => {}
        checks = examine_writer(node, database_checks.clone()) => return checks,
    }

    let role = if node.lease.is_standby() {
        Check::passed("node", "doctor-standby")
    } else {
        Check::problem("node", "doctor-writer-waits")
    };
    let mut checks = vec![check_home(&node.home)];
    checks.extend(database_checks);
    checks.extend([check_clock(&node.home), check_memory(), role]);
    checks
}

/// Runs the checks of a shard that holds its lease, and returns them with `storage_checks`. With
/// many customers it examines only a sample of them, and skips reading the whole store.
async fn examine_writer(node: &Node, mut storage_checks: Vec<Check>) -> Vec<Check> {
    let first_peers = command::SomePeers {
        after: None,
        limit: SAMPLED_PEERS_MAX + 1,
    };
    match node.engine.output(first_peers).await {
        Ok(peers) if peers.len() > SAMPLED_PEERS_MAX => {
            let sampled = Check::passed("store", "doctor-shard-sampled")
                .with_number("count", SAMPLED_PEERS_MAX as u64);
            storage_checks.push(sampled);
            examine_serving(node, storage_checks, Some(&peers[..SAMPLED_PEERS_MAX])).await
        }
        _ => {
            storage_checks.push(check_store(node).await);
            examine_serving(node, storage_checks, None).await
        }
    }
}

/// Runs the checks that ask the engine, and lists them together with `storage_checks`. With a
/// `sample`, no other peer is examined.
async fn examine_serving(
    node: &Node,
    storage_checks: Vec<Check>,
    sample: Option<&[PeerView]>,
) -> Vec<Check> {
    let peers = match sample {
        Some(sample) => Some(sample.to_vec()),
        None => paths::load_settled_peers(node).await,
    };
    let known_peers = peers.as_deref().unwrap_or_default();
    let bound = node.bound_addresses();
    let ((), proxy) = tokio::join!(paths::probe(node, known_peers), paths::check_proxy(node));
    let (reach, mut silent_relays) = node.reach().await;
    let reachability = check_reachability(node, known_peers, bound, reach, &silent_relays);

    // A company's relays that don't answer are reported by the checks that it shares with Today
    // and the metrics, so they are left out here.
    if node.settings.kind == ConfiguredKind::Company {
        silent_relays.clear();
    }
    // A relay is not called while its proxy's login is missing, which has a check of its own.
    for relay in node
        .engine
        .output(ManageRelays::List)
        .await
        .unwrap_or_default()
    {
        if relay.needs_login() {
            silent_relays.retain(|url| *url != relay.url);
        }
    }

    let mut checks = vec![check_home(&node.home)];
    checks.extend(storage_checks);
    checks.push(check_logs(node, sample).await);
    checks.push(check_clock(&node.home));
    checks.extend(reachability);
    checks.extend(proxy);
    checks.extend(check_relays(&silent_relays, known_peers, reach));
    checks.extend(paths::check(known_peers, &silent_relays));
    checks.push(check_peers(peers.as_deref()));
    checks.push(check_memory());
    let losses = node.engine.output(ListLosses).await.unwrap_or_default();
    checks.extend(losses.iter().map(Check::from_loss));

    let mut checks: Vec<Check> = checks
        .into_iter()
        .flat_map(|check| with_concerns(check, known_peers))
        .collect();
    if sample.is_some() {
        // This finding gives the total of peers, which a sample does not show.
        checks.retain(|check| check.id != "doctor-peers-ok");
    }
    checks.extend(check_undelivered_revocations(
        known_peers,
        node.clock.now().wall,
    ));
    checks
}

/// Checks whether peers can reach this node, at its `bound` addresses or through a relay.
fn check_reachability(
    node: &Node,
    peers: &[PeerView],
    bound: Vec<String>,
    reach: NodeReach,
    silent_relays: &[RelayUrl],
) -> Vec<Check> {
    let kind = node.settings.kind;

    // A company is never advised to take a port other than the one that it has, or had.
    let advertised = peers.iter().flat_map(|peer| &peer.announced_addresses);
    let port = preferred_port(&bound)
        .or_else(|| preferred_port(&node.settings.listen))
        .or_else(|| preferred_port(advertised))
        .unwrap_or_else(|| ports::choose_free(&mut rng()));
    let mut finding = match reach {
        NodeReach::Relay => Check::passed("reachability", "doctor-listen-relay"),
        NodeReach::Direct | NodeReach::None => {
            check_addresses(&bound, &node.announced(), kind, port)
        }
    };

    // The findings `here` and `nearby` mean that no relay of ours answers. If we share another
    // relay with a peer, an invitation named it, and that peer can reach us through it.
    let shares_other_relay = peers
        .iter()
        .flat_map(|peer| &peer.relays)
        .any(|relay| !silent_relays.contains(relay));
    if shares_other_relay && matches!(finding.id, "doctor-listen-here" | "doctor-listen-nearby") {
        finding = Check::passed("reachability", "doctor-listen-named");
    }

    // If some customers know only an old address of ours, that problem replaces a passing finding.
    let moved = if kind == ConfiguredKind::Company {
        check_moved(peers, &[bound, node.announced()].concat())
    } else {
        None
    };
    let finding = if finding.ok && moved.is_some() {
        None
    } else {
        Some(finding)
    };

    let mut checks = with_evidence(finding, node.outside_status(reach));
    checks.extend(moved);
    checks
}

/// Returns the checks of reachability: the `finding` about our addresses, and for a company
/// (`outside` is set) any problem with its router and when a customer last called from outside.
fn with_evidence(finding: Option<Check>, outside: Option<OutsideJson>) -> Vec<Check> {
    const NAME: &str = "reachability";
    let Some(outside) = outside else {
        return finding.into_iter().collect();
    };

    let mut checks = Vec::new();
    if let Some(why) = outside.router_problem() {
        checks.push(Check::problem(NAME, "node-not-forwarded").with_text("why", why));
    }

    let Some(finding) = finding else {
        return checks;
    };
    if !finding.ok {
        checks.push(finding);
        return checks;
    }

    // A finding that passes says that the address is untested, which it is not once a customer has
    // used it.
    let is_tested = outside.reached.is_some() && !outside.only_by_relay;
    if !is_tested || finding.id == "doctor-listen-relay" {
        checks.push(finding);
    }

    let mut evidence = Check::passed(NAME, outside.message_id());
    if let Some(at) = outside.reached {
        evidence.facts.push(("at", Fact::Time(at.0)));
    }
    checks.push(evidence);
    checks
}

/// Returns `check` with a failed check for each concern about a single peer that belongs to the
/// same topic (clock, peers or disk). If there are such concerns and `check` passed, it is left
/// out.
fn with_concerns(check: Check, peers: &[PeerView]) -> Vec<Check> {
    /// A company whose own clock is wrong would otherwise list all its customers.
    const NAMED_MAX: usize = 10;
    let check_name = |concern: &Concern| match concern {
        Concern::ClockAhead { .. } | Concern::ClockBehind { .. } => "clock",
        Concern::FalseClaim | Concern::OldKeys { .. } | Concern::Older | Concern::Newer => "peers",
        Concern::OverQuota => "disk",
    };
    let concerns = peers
        .iter()
        .flat_map(|peer| peer.concerns.iter().map(|concern| (&peer.peer, concern)));
    let mut findings = Vec::new();

    for (peer, concern) in concerns
        .filter(|(_, concern)| check_name(concern) == check.name)
        .take(NAMED_MAX)
    {
        let (id, count) = concern.message();
        findings.push(
            Check::problem(check.name, id)
                .with_text("peer", peer)
                .with_number("count", count),
        );
    }

    if !check.ok || findings.is_empty() {
        findings.insert(0, check);
    }
    findings
}

/// Reads the whole store, and reports damage.
async fn check_store(node: &Node) -> Check {
    const NAME: &str = "store";
    let state = node.engine.store_state().await;
    match (node.engine.check_store().await, state) {
        (Some(Ok(())), Some(state)) => Check::passed(NAME, "doctor-store-ok")
            .with_text("engine", state.engine)
            .with_number("bytes", state.size_bytes),
        (Some(Err(StoreFault::Damaged { .. })), _) if node.shard.is_some() => {
            Check::problem(NAME, "node-database-damaged").with_text("column", "sealed")
        }
        (Some(Err(StoreFault::Damaged { detail })), _) => {
            Check::problem(NAME, "doctor-store-damaged").with_text("detail", detail)
        }
        (Some(Err(fault)), _) => {
            Check::problem(NAME, "doctor-store-unreadable").with_text("detail", fault.to_string())
        }
        _ => Check::problem(NAME, "doctor-store-unreadable")
            .with_text("detail", "the node is stopping"),
    }
}

/// Verifies the logs of the sampled peers, or of all.
async fn check_logs(node: &Node, sample: Option<&[PeerView]>) -> Check {
    const NAME: &str = "logs";
    // `None` stands for all peers at once.
    let peer_ids = match sample {
        Some(sample) => sample.iter().map(|peer| Some(peer.id)).collect(),
        None => vec![None],
    };

    let mut entries = 0;
    let mut gaps = Vec::new();
    for peer in peer_ids {
        match node
            .engine
            .output(view::Verify {
                peer: peer.map(Into::into),
            })
            .await
        {
            Ok(verified) => {
                entries += verified.entries;
                gaps.extend(verified.gaps.into_iter().map(|(id, _)| id));
            }
            Err(failure) if failure.code == Code::Locked => {
                return Check::problem(NAME, "doctor-logs-locked");
            }
            Err(failure) => {
                return Check::problem(NAME, "doctor-logs-failed").with_text("detail", failure.id);
            }
        }
    }
    Check::from_log_verification(entries, &gaps)
}

/// Checks that this node can be reached from as far away as its kind requires: a company needs a
/// public address, and a person does not. `bound` are the listen addresses, and `announced` those
/// that peers get instead. `port` is the port that the advice suggests.
fn check_addresses(
    bound: &[String],
    announced: &[String],
    kind: ConfiguredKind,
    port: u16,
) -> Check {
    const NAME: &str = "reachability";
    let bad = |id| Check::problem(NAME, id).with_number("port", port.into());
    if bound.is_empty() {
        return bad("doctor-listen-none");
    }

    let advertised = if announced.is_empty() {
        bound
    } else {
        announced
    };
    match kind {
        // This is the default: a person's node dials companies itself.
        ConfiguredKind::Person if is_unreachable_from_outside(advertised) => {
            Check::passed(NAME, "doctor-listen-here")
        }
        ConfiguredKind::Company if is_unreachable_from_outside(advertised) => {
            bad("doctor-listen-local")
        }
        _ if is_unreachable_from_outside(bound) => bad("doctor-announce-local"),
        _ if any_public(announced) => Check::passed(NAME, "doctor-announce-public")
            .with_text("addresses", advertised.join(", ")),
        _ if any_public(advertised) => Check::passed(NAME, "doctor-listen-public"),
        ConfiguredKind::Person => Check::passed(NAME, "doctor-listen-nearby"),
        ConfiguredKind::Company => bad("doctor-listen-private"),
    }
}

/// Reports the offline customers who know none of our `present` addresses, and so can't dial us.
/// Returns `None` if there are none.
fn check_moved(peers: &[PeerView], present: &[String]) -> Option<Check> {
    // Those who share a relay with us need no address.
    let outdated: Vec<&String> = peers
        .iter()
        .filter(|peer| peer.state == PeerState::Paired && !peer.online && peer.relays.is_empty())
        .filter_map(|peer| outdated_address(peer, present))
        .collect();

    let check =
        Check::problem("reachability", "doctor-moved").with_text("address", *outdated.first()?);
    Some(check.with_number("count", outdated.len() as u64))
}

/// The first address that we announced to a peer, if it knows none of our `present` addresses.
fn outdated_address<'a>(peer: &'a PeerView, present: &[String]) -> Option<&'a String> {
    // A multiaddress begins `/ip4/HOST/`, so the host follows the second slash.
    let host = |address: &str| address.split('/').nth(2).map(str::to_owned);
    let first = peer.announced_addresses.first()?;

    // A container bridge's address stays the same when the machine moves, but no customer dials it.
    let is_dialled = |address: &String| {
        host(address) == host(first) || any_public(std::slice::from_ref(address))
    };
    let knows_present = peer
        .announced_addresses
        .iter()
        .any(|address| is_dialled(address) && present.contains(address));
    if knows_present { None } else { Some(first) }
}

/// Reports each of our relays that does not answer (`silent`), and up to ten peers that only a
/// shared relay could reach. After the first such peer, only those who have named a relay of
/// their own are listed.
fn check_relays(silent: &[RelayUrl], peers: &[PeerView], reach: NodeReach) -> Vec<Check> {
    const NAME: &str = "relays";
    const PEERS_MAX: usize = 10;

    let mut checks: Vec<Check> = silent.iter().map(check_silent_relay).collect();

    // With a public address of ours, the peer calls us.
    if reach == NodeReach::Direct {
        return checks;
    }

    let unreachable = peers
        .iter()
        .filter(|peer| {
            allod_handlers::peers::needs_relay(peer, is_unreachable_from_outside(&peer.addresses))
        })
        .filter(|peer| {
            !failed_paths(peer)
                .first()
                .is_some_and(FailedPath::is_on_our_side)
        })
        .enumerate()
        .filter(|(index, peer)| *index == 0 || !peer.other_relays.is_empty());
    for (_, peer) in unreachable.take(PEERS_MAX) {
        let (id, relay) = match peer.other_relays.first() {
            Some(relay) => ("doctor-relay-theirs", relay.as_str()),
            None => ("doctor-relay-needed", ""),
        };
        checks.push(
            Check::problem(NAME, id)
                .with_text("peer", &peer.peer)
                .with_text("relay", relay),
        );
    }
    checks
}

/// Reports the most serious problem with the peers, or else how many are online. `peers` is `None`
/// while the node is locked.
fn check_peers(peers: Option<&[PeerView]>) -> Check {
    let Some(peers) = peers else {
        return Check::problem("peers", "doctor-peers-locked");
    };
    if let Some(problem) = find_worst_peer_problem(peers) {
        return problem;
    }

    let online = peers.iter().filter(|peer| peer.online).count();
    let paired = peers
        .iter()
        .filter(|peer| peer.state == PeerState::Paired)
        .count();
    Check::passed("peers", "doctor-peers-ok")
        .with_number("peers", paired as u64)
        .with_number("online", online as u64)
}

/// Returns a failed check for the most serious kind of problem that any peer has, or `None` if all
/// are fine.
fn find_worst_peer_problem(peers: &[PeerView]) -> Option<Check> {
    // What follows every restore, and our data being older than the peer has seen, rank lower.
    let usual = [
        DoubtJson::PAUSED,
        DoubtJson::APPROVED,
        DoubtJson::WE_ARE_PAUSED,
        DoubtJson::WE_NEED_A_YES,
        "doubt-we-are-older",
    ];
    let is_serious_doubt = |id: &str| !usual.contains(&id);
    let is_frozen = |peer: &PeerView| peer.state == PeerState::Frozen;
    let is_ahead_of_us = |peer: &PeerView| is_frozen(peer) && peer.knows_newer;
    let is_offline =
        |peer: &PeerView| peer.state == PeerState::Paired && !peer.online && !is_phone(peer);
    let has_refused = |peer: &PeerView| {
        is_offline(peer) && matches!(peer.last_problem, Some(("peer-refused", _)))
    };
    let is_unreachable = |peer: &PeerView| is_offline(peer) && peer.last_problem.is_some();
    let is_suspended = |peer: &PeerView| peer.suspended && !peer.is_away;

    report_doubt(peers, is_serious_doubt)
        .or_else(|| report_peers(peers, "doctor-peers-older", is_ahead_of_us))
        .or_else(|| report_peers(peers, "doctor-peers-frozen", is_frozen))
        .or_else(|| report_restored(peers))
        .or_else(|| report_peers(peers, "doctor-peers-suspended", is_suspended))
        .or_else(|| report_doubt(peers, |_| true))
        .or_else(|| report_peers(peers, "doctor-peers-refused", has_refused))
        .or_else(|| report_peers(peers, "doctor-peers-waiting", is_unreachable))
}

/// A failed check with this message id that names all affected peers, if there are any.
fn report_peers(
    peers: &[PeerView],
    id: &'static str,
    is_affected: impl Fn(&PeerView) -> bool,
) -> Option<Check> {
    let names = peers
        .iter()
        .filter(|peer| is_affected(peer))
        .map(|peer| &peer.peer)
        .join(", ");
    if names.is_empty() {
        return None;
    }
    Some(Check::problem("peers", id).with_text("peers", names))
}

/// A failed check that names the peers whose loans are paused since our restore from a backup, if
/// there are any. The first of them is named in the advice.
///
/// Customers who are still away are left out. They resume by themselves, and the review counts
/// them.
fn report_restored(peers: &[PeerView]) -> Option<Check> {
    let is_restored = |peer: &PeerView| peer.state == PeerState::Restored && !peer.is_away;
    let first = peers.iter().find(|peer| is_restored(peer))?;
    let check = report_peers(peers, "doctor-peers-restored", is_restored)?;
    Some(check.with_text("peer", &first.peer))
}

/// Whether a peer seems to be a person's phone, which has no address and is reached only through a
/// relay. A phone is offline most of the time, so that is no problem to report.
fn is_phone(peer: &PeerView) -> bool {
    peer.addresses.is_empty() && !peer.relays.is_empty() && peer.kind != Some(NodeKind::Company)
}

/// Reports the offline peers that may still read what was revoked, also after the relationship has
/// ended.
fn check_undelivered_revocations(peers: &[PeerView], now: Timestamp) -> Option<Check> {
    let may_read = |peer: &&PeerView| {
        let Some(undelivered) = &peer.undelivered_revocations else {
            return false;
        };
        // `Relayed` means that the revocation waits at a relay, where the phone will collect it.
        let awaits_phone = is_phone(peer) && undelivered.delivery == Delivery::Relayed;
        !peer.online && !awaits_phone && now < undelivered.readable_until
    };
    let first = peers.iter().find(may_read)?;

    let names = peers
        .iter()
        .filter(may_read)
        .map(|peer| &peer.peer)
        .join(", ");
    let waiting = first.undelivered_revocations.as_ref()?;
    let failing_relays = &waiting.failing_relays;
    let check = if let Some(relay) = waiting.relays_lacking_login.first() {
        Check::problem("peers", "doctor-peers-undelivered-login").with_text("relay", relay.as_str())
    } else if failing_relays.is_empty() {
        Check::problem("peers", "doctor-peers-undelivered")
    } else {
        Check::problem("peers", "doctor-peers-undelivered-relay")
            .with_text("relay", failing_relays.iter().join(", "))
    };
    Some(
        check
            .with_text("peers", names)
            .with_text("peer", &first.peer),
    )
}

/// Reports the first doubt about a peer's identity whose message id satisfies `is_relevant`.
fn report_doubt(peers: &[PeerView], is_relevant: impl Fn(&str) -> bool) -> Option<Check> {
    peers.iter().find_map(|peer| {
        let doubt = peer.doubts.iter().find(|doubt| is_relevant(doubt.id))?;
        let mut check = Check::problem("peers", doubt.id)
            .with_text("peer", &peer.peer)
            .with_text("words", doubt.words.join(" "));
        check
            .facts
            .extend(doubt.at.map(|at| ("at", Fact::Time(at))));
        Some(check)
    })
}

/// Reports whether the process's memory is locked against swapping.
fn check_memory() -> Check {
    // Swapping is a small risk that depends on a system limit, so it is reported but passes.
    let id = if process::is_memory_locked() {
        "doctor-memory-ok"
    } else {
        "doctor-memory-swappable"
    };
    Check::passed("memory", id)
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
        let check = check_peers(Some(&peers));
        assert_eq!((check.ok, check.id), (false, "doctor-peers-frozen"));
        assert_eq!(check.facts, [("peers", Fact::Text("shop".to_owned()))]);
        assert!(check_peers(Some(&peers[2..])).ok);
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
        let named = Check::problem("clock", "concern-clock-ahead")
            .with_text("peer", "shop")
            .with_number("count", 3);
        assert_eq!(
            with_concerns(Check::passed("clock", "doctor-clock-ok"), &peers),
            [named]
        );
        assert_eq!(
            with_concerns(check_peers(Some(&peers)), &peers)[0].id,
            "concern-old-keys"
        );
    }

    #[test]
    fn a_restored_company_is_told_to_resume_only_the_customers_who_are_back() {
        let peers = [
            PeerView {
                is_away: true,
                ..peer("Ana", PeerState::Restored)
            },
            peer("Ben", PeerState::Restored),
        ];
        let named = Check::problem("peers", "doctor-peers-restored")
            .with_text("peers", "Ben")
            .with_text("peer", "Ben");
        assert_eq!(check_peers(Some(&peers)), named);
        assert!(check_peers(Some(&peers[..1])).ok);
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
        let check = check_peers(Some(&peers));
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
        let check = check_peers(Some(&peers));
        assert_eq!((check.ok, check.id), (false, "doctor-peers-refused"));
        assert_eq!(check.facts, [("peers", Fact::Text("shop".to_owned()))]);
        assert_eq!(check_peers(Some(&peers[..1])).id, "doctor-peers-waiting");
    }

    #[test]
    fn a_revocation_that_has_not_arrived_is_named_after_the_end_until_the_copy_expires() {
        let at = Timestamp::from_millis;
        let waiting = command::UndeliveredRevocations {
            selectors: Vec::new(),
            ended: at(0),
            since: at(0),
            readable_until: at(10),
            delivery: Delivery::Queued,
            failing_relays: Vec::new(),
            relays_lacking_login: Vec::new(),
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
                undelivered_revocations: Some(waiting),
                ..peer("shop", PeerState::Closed)
            },
        ];

        let named = Check::problem("peers", "doctor-peers-undelivered")
            .with_text("peers", "shop")
            .with_text("peer", "shop");
        assert_eq!(check_undelivered_revocations(&peers, at(9)), Some(named));
        assert_eq!(check_undelivered_revocations(&peers, at(10)), None);
    }

    #[test]
    fn a_phone_that_is_closed_is_no_fault() {
        let phone = PeerView {
            online: false,
            last_problem: Some(("peer-unreachable", Timestamp::from_millis(0))),
            relays: vec![RelayUrl::parse("relay.example").unwrap()],
            ..peer("Ana", PeerState::Paired)
        };
        assert!(check_peers(Some(&[phone])).ok);
    }

    #[test]
    fn the_new_relay_of_a_company_is_offered_unless_a_direct_connection_works() {
        use allod_handlers::peers::{DialAbility, needs_relay, offers_relays};

        let shop = PeerView {
            kind: Some(NodeKind::Company),
            addresses: vec!["/dns/shop.example/tcp/1".to_owned()],
            relays: vec![RelayUrl::parse("old.example").unwrap()],
            other_relays: vec![RelayUrl::parse("new.example").unwrap()],
            ..peer("shop", PeerState::Paired)
        };
        assert!(!offers_relays(&shop, DialAbility::Addresses));

        let away = PeerView {
            online: false,
            via: None,
            ..shop
        };
        assert!(
            offers_relays(&away, DialAbility::OnlyRelays)
                && !offers_relays(&away, DialAbility::Addresses)
        );

        let missed = PeerView {
            last_problem: Some(("peer-unreachable", Timestamp::from_millis(0))),
            ..away
        };
        assert!(offers_relays(&missed, DialAbility::Addresses) && needs_relay(&missed, false));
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
                check_addresses(
                    &[bound.to_owned()],
                    &[announced.to_owned()],
                    ConfiguredKind::Company,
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
            announced_addresses: hosts.iter().copied().map(at).collect(),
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
        let facts = check_moved(&peers, &present).unwrap().facts;
        assert_eq!(
            facts,
            [
                ("address", Fact::Text(at("203.0.113.7"))),
                ("count", Fact::Number(2))
            ]
        );
        assert_eq!(check_moved(&peers[2..], &present), None);
    }

    #[test]
    fn a_node_that_only_this_machine_or_its_network_reaches_is_told() {
        let looked_at = |list: &[&str], kind| {
            let check = check_addresses(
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
        for kind in [ConfiguredKind::Person, ConfiguredKind::Company] {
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
                looked_at(&addresses, ConfiguredKind::Company),
                (false, "doctor-listen-private")
            );
            assert_eq!(
                looked_at(&addresses, ConfiguredKind::Person),
                (true, "doctor-listen-nearby")
            );
        }
        assert_eq!(
            looked_at(&unseen, ConfiguredKind::Company),
            (false, "doctor-listen-local")
        );
        assert_eq!(
            looked_at(&unseen, ConfiguredKind::Person),
            (true, "doctor-listen-here")
        );
    }
}
