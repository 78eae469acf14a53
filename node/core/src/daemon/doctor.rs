//! The checks of `doctor`. Each covers a common problem and says how to fix it.

mod shard;

use std::{
    path::Path,
    time::{Duration, SystemTime},
};

use allod_network::{any_public, only_here, ports};
use allod_platform::{
    defences::{self, Gap},
    file,
    home::{HomeError, confirm_private},
    process, rng,
};
use allod_protocol::{
    model::{
        market::MarketUrl,
        refusal::{Code, Fact},
    },
    step::{
        command::{self, Concern, PeerState, PeerView},
        store::StoreFault,
    },
};

use super::{
    disk_reserve::Reserve,
    disk_space::Space,
    limits::RELEASED_MIN_BYTES,
    node::{Node, blocking},
    reach::{self, Reach},
    vault_file,
};
use crate::config::{self, KindWord, Settings, port_of};

/// A shard with more customers has only so many examined. Reading all rows and logs takes minutes, in which the engine
/// would serve nobody.
const SAMPLE: usize = 500;
/// A clock that is this far behind the home's files was set back or has stopped.
const CLOCK_BACK_MAX: Duration = Duration::from_secs(120);
/// 2026-11-01, a date before this program's release. An earlier clock is wrong.
const BORN: Duration = Duration::from_secs(1_793_491_200);

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub name: &'static str,
    pub ok: bool,
    /// The message id of the finding and of its advice.
    pub id: &'static str,
    pub facts: Vec<(&'static str, Fact)>,
}

impl Check {
    fn ok(name: &'static str, id: &'static str) -> Self {
        Self { name, ok: true, id, facts: Vec::new() }
    }

    fn bad(name: &'static str, id: &'static str) -> Self {
        Self { name, ok: false, id, facts: Vec::new() }
    }

    fn text(mut self, name: &'static str, text: impl Into<String>) -> Self {
        self.facts.push((name, Fact::Text(text.into())));
        self
    }

    fn number(mut self, name: &'static str, number: u64) -> Self {
        self.facts.push((name, Fact::Number(number)));
        self
    }
}

/// Runs all checks.
pub async fn examine(node: &Node) -> Vec<Check> {
    if node.shard.is_none() {
        let disk = disk(Space::under(node.home()), Reserve::of(node.home()).held_bytes());
        return examine_serving(node, vec![vault(node.vault_file()), store(node).await, disk], None).await;
    }
    let (dir, settings) = (node.home().to_owned(), node.settings().clone());
    let kept = blocking(move || Ok(shard::examine(&dir, &settings))).await.unwrap_or_default();
    // A standby has no engine, and a writer's engine waits while the database is away.
    let serving = async {
        let sample = node.engine().run(command::SomePeers { after: None, limit: SAMPLE + 1 }).await;
        let sample = sample.ok().map(|(peers, _)| peers).filter(|peers| peers.len() > SAMPLE);
        let store = match sample {
            Some(_) => Check::ok("store", "doctor-shard-sampled").number("count", SAMPLE as u64),
            None => store(node).await,
        };
        examine_serving(node, [kept.clone(), vec![store]].concat(), sample.as_ref().map(|peers| &peers[..SAMPLE])).await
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
    [vec![home(node.home())], kept, vec![clock(node.home()), memory(), role]].concat()
}

/// Runs the checks that ask the engine. `kept` are those about where its rows and keys are kept.
/// With a `sample`, no other peer is examined.
async fn examine_serving(node: &Node, kept: Vec<Check>, sample: Option<&[PeerView]>) -> Vec<Check> {
    let peers = match sample {
        Some(sample) => Some(sample.to_vec()),
        None => node.engine().run(command::Peers {}).await.ok().map(|(peers, _)| peers),
    };
    let known = peers.as_deref().unwrap_or_default();
    let (bound, kind) = (node.listening(), node.settings().kind);
    // A company is never advised to take a port other than the one that it has, or had.
    let told = known.iter().flat_map(|peer| &peer.told_addresses);
    let port = port_of(&bound).or_else(|| port_of(&node.settings().listen)).or_else(|| port_of(told));
    let port = port.unwrap_or_else(|| ports::free(&mut rng()));
    let (reach, silent) = node.reach().await;
    let reachability = match reach {
        Reach::Market => Check::ok("reachability", "doctor-listen-market"),
        Reach::Direct | Reach::None => listening(&bound, node.announced(), kind, port),
    };
    // These two findings mean that no market of ours answers, so any other was named by an invitation.
    let has_named = known.iter().flat_map(|peer| &peer.markets).any(|market| !silent.contains(market));
    let reachability = match reachability.id {
        "doctor-listen-here" | "doctor-listen-nearby" if has_named => Check::ok("reachability", "doctor-listen-named"),
        _ => reachability,
    };
    let left = left_behind(known, &[&bound, node.announced()].concat()).filter(|_| kind == KindWord::Vendor);
    let reachability = (!reachability.ok || left.is_none()).then_some(reachability).into_iter().chain(left);
    let checks = [home(node.home())]
        .into_iter()
        .chain(kept)
        .chain([logs(node, sample).await, clock(node.home())])
        .chain(reachability)
        .chain(markets(&silent, known, reach))
        .chain([reached(peers.as_deref()), memory()]);
    // That finding counts the peers "in all".
    let is_true = |check: &Check| sample.is_none() || check.id != "doctor-peers-ok";
    checks.flat_map(|check| with_concerns(check, known)).filter(is_true).collect()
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
    let all = peers.iter().flat_map(|peer| peer.concerns.iter().map(|concern| (&peer.peer, concern)));
    let mut found = Vec::new();
    for (peer, concern) in all.filter(|(_, concern)| belongs_to(concern) == check.name).take(NAMED_MAX) {
        let (id, count) = concern.line();
        found.push(Check::bad(check.name, id).text("peer", peer).number("count", count));
    }
    if !check.ok || found.is_empty() {
        found.insert(0, check);
    }
    found
}

/// Runs the checks that need no running node. It blocks.
#[must_use]
pub fn examine_offline(dir: &Path) -> Vec<Check> {
    let (kept, stopped) = match Settings::load(dir) {
        Ok(settings) if settings.store.postgres.is_some() => (shard::examine(dir, &settings), "doctor-shard-stopped"),
        _ => {
            let disk = disk(Space::under(dir), Reserve::of(dir).held_bytes());
            (vec![vault(&vault_file::VaultFile::of(dir)), disk], "doctor-not-running")
        }
    };
    [vec![home(dir)], kept, vec![clock(dir), Check::bad("node", stopped)]].concat()
}

fn home(home: &Path) -> Check {
    const NAME: &str = "home";
    match confirm_private(home) {
        Ok(()) => {}
        Err(HomeError::OpenToOthers { path, access }) => return open_to_others(NAME, &path, access),
        Err(other) => return Check::bad(NAME, "doctor-home-odd").text("detail", other.to_string()),
    }
    for name in [vault_file::FILE, config::FILE, super::SOCKET] {
        let path = home.join(name);
        if let Some(access) = file::shared(&path) {
            return open_to_others(NAME, &path, access);
        }
    }
    closed(home).unwrap_or_else(|| Check::ok(NAME, "doctor-home-ok"))
}

/// Reports a home in which no file can be created, as on a disk that is read-only or has no inode left.
fn closed(home: &Path) -> Option<Check> {
    let refused = tempfile::tempfile_in(home).err()?;
    Some(Check::bad("home", "doctor-home-closed").text("detail", refused.to_string()))
}

fn open_to_others(name: &'static str, path: &Path, access: String) -> Check {
    Check::bad(name, "doctor-home-open").text("path", path.display().to_string()).text("mode", access)
}

fn vault(file: &vault_file::VaultFile) -> Check {
    const NAME: &str = "vault";
    match file.read() {
        Ok(vault) if vault.protection() == allod_crypto::ProtectionKind::None => {
            // The owner chose this, so it is reported but passes.
            Check::ok(NAME, "doctor-vault-unprotected")
        }
        Ok(_) => Check::ok(NAME, "doctor-vault-ok"),
        Err(failure) if failure.code == Code::Damaged => {
            Check::bad(NAME, "doctor-vault-bad").text("detail", failure.id)
        }
        // The vault is newer or unreadable but not damaged, so restoring a backup would be bad advice.
        Err(failure) => Check::bad(NAME, "doctor-vault-unread").text("detail", failure.id),
    }
}

async fn store(node: &Node) -> Check {
    const NAME: &str = "store";
    let state = node.engine().store().await;
    match (node.engine().check_store().await, state) {
        (Some(Ok(())), Some(state)) => {
            Check::ok(NAME, "doctor-store-ok").text("engine", state.engine).number("bytes", state.size_bytes)
        }
        (Some(Err(StoreFault::Damaged { .. })), _) if node.shard.is_some() => {
            Check::bad(NAME, "node-database-damaged").text("column", "sealed")
        }
        (Some(Err(StoreFault::Damaged { detail })), _) => {
            Check::bad(NAME, "doctor-store-damaged").text("detail", detail)
        }
        (Some(Err(fault)), _) => Check::bad(NAME, "doctor-store-unreadable").text("detail", fault.to_string()),
        _ => Check::bad(NAME, "doctor-store-unreadable").text("detail", "the node is stopping"),
    }
}

fn disk(space: Option<Space>, reserve_bytes: u64) -> Check {
    const NAME: &str = "disk";
    const MIB: u64 = 1 << 20;
    let Some(space) = space else { return Check::ok(NAME, "doctor-disk-unknown") };
    let free = space.free_bytes / MIB;
    let has_reserve = reserve_bytes >= RELEASED_MIN_BYTES.min(space.reserve_bytes() / 2);
    match (space.is_full(), has_reserve) {
        (true, true) => return Check::bad(NAME, "doctor-disk-full").number("reserve", reserve_bytes / 1024),
        (true, false) => return Check::bad(NAME, "doctor-disk-used-up"),
        (false, false) => return Check::bad(NAME, "doctor-disk-no-reserve").number("free", free),
        (false, true) => {}
    }
    if space.is_short() {
        return Check::bad(NAME, "doctor-disk-short").number("free", free).number("kept", space.kept_bytes() / MIB);
    }
    Check::ok(NAME, "doctor-disk-ok").number("free", free)
}

async fn logs(node: &Node, sample: Option<&[PeerView]>) -> Check {
    const NAME: &str = "logs";
    let (mut entries, mut gaps) = (0, 0);
    for peer in sample.map_or(vec![None], |sample| sample.iter().map(|peer| Some(peer.id.long())).collect()) {
        match node.engine().run(command::Verify { peer }).await {
            Ok((verified, _)) => (entries, gaps) = (entries + verified.entries, gaps + verified.gaps.len() as u64),
            Err(failure) if failure.code == Code::Locked => return Check::bad(NAME, "doctor-logs-locked"),
            Err(failure) => return Check::bad(NAME, "doctor-logs-failed").text("detail", failure.id),
        }
    }
    match gaps {
        0 => Check::ok(NAME, "doctor-logs-ok").number("entries", entries),
        _ => Check::bad(NAME, "doctor-logs-gaps").number("entries", entries).number("gaps", gaps),
    }
}

fn clock(home: &Path) -> Check {
    const NAME: &str = "clock";
    let newest = [vault_file::FILE, config::FILE]
        .iter()
        .filter_map(|file| home.join(file).metadata().ok()?.modified().ok())
        .max()
        .unwrap_or(SystemTime::UNIX_EPOCH);
    clock_problem(SystemTime::now(), newest).unwrap_or_else(|| Check::ok(NAME, "doctor-clock-ok"))
}

/// Compares the clock with the program's age and the home's `newest` file.
fn clock_problem(now: SystemTime, newest: SystemTime) -> Option<Check> {
    const NAME: &str = "clock";
    if now < SystemTime::UNIX_EPOCH + BORN {
        return Some(Check::bad(NAME, "doctor-clock-early"));
    }
    let back = newest.duration_since(now).unwrap_or_default();
    (back > CLOCK_BACK_MAX).then(|| Check::bad(NAME, "doctor-clock-back").number("seconds", back.as_secs()))
}

fn listening(bound: &[String], announced: &[String], kind: KindWord, port: u16) -> Check {
    const NAME: &str = "reachability";
    let bad = |id| Check::bad(NAME, id).number("port", port.into());
    if bound.is_empty() {
        return bad("doctor-listen-none");
    }
    let told = if announced.is_empty() { bound } else { announced };
    match kind {
        // This is the default: a person's node dials companies itself.
        KindWord::Person if only_here(told) => Check::ok(NAME, "doctor-listen-here"),
        KindWord::Vendor if only_here(told) => bad("doctor-listen-local"),
        _ if only_here(bound) => bad("doctor-announce-local"),
        _ if any_public(announced) => Check::ok(NAME, "doctor-announce-public").text("addresses", told.join(", ")),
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
        // A container bridge's address stays the same when the machine moves, but no customer dials it.
        let matters = |told: &&String| host(told) == host(first) || any_public(std::slice::from_ref(told));
        (!peer.told_addresses.iter().filter(matters).any(|told| present.contains(told))).then(|| first.clone())
    };
    let away = peers.iter().filter(|peer| peer.state == PeerState::Paired && !peer.online);
    // Those who share a market with us need no address.
    let away = away.filter(|peer| peer.markets.is_empty());
    let old: Vec<String> = away.filter_map(old_address).collect();
    let check = Check::bad("reachability", "doctor-moved").text("address", old.first()?);
    Some(check.number("count", old.len() as u64))
}

/// Reports our markets that do not answer, the first peer that only a market could reach, and up to ten in all
/// whose market we know.
fn markets(silent: &[MarketUrl], peers: &[PeerView], reach: Reach) -> Vec<Check> {
    const NAME: &str = "markets";
    let silent = silent.iter().map(|market| Check::bad(NAME, "doctor-market-silent").text("market", market.as_str()));
    // With a public address of ours, the peer calls us.
    let lacking = peers.iter().filter(|peer| reach != Reach::Direct && reach::needs_market(peer)).enumerate();
    let lacking = lacking.filter(|(index, peer)| *index == 0 || !peer.other_markets.is_empty());
    let lacking = lacking.take(10).map(|(_, peer)| {
        let theirs = peer.other_markets.first().map(MarketUrl::as_str);
        let check = Check::bad(NAME, if theirs.is_some() { "doctor-market-theirs" } else { "doctor-market-needed" });
        check.text("peer", &peer.peer).text("market", theirs.unwrap_or_default())
    });
    silent.chain(lacking).collect()
}

fn reached(peers: Option<&[PeerView]>) -> Check {
    const NAME: &str = "peers";
    let Some(peers) = peers else { return Check::bad(NAME, "doctor-peers-locked") };
    let first_and_all = |id, wanted: &dyn Fn(&PeerView) -> bool| {
        let names: Vec<_> = peers.iter().filter(|peer| wanted(peer)).map(|peer| peer.peer.as_str()).collect();
        Some((*names.first()?, Check::bad(NAME, id).text("peers", names.join(", "))))
    };
    let all = |id, wanted: &dyn Fn(&PeerView) -> bool| Some(first_and_all(id, wanted)?.1);
    let restored = first_and_all("doctor-peers-restored", &|peer| peer.state == PeerState::Restored);
    let problem = |peer: &PeerView| peer.last_problem.filter(|_| peer.state == PeerState::Paired && !peer.online);
    let online = peers.iter().filter(|peer| peer.online).count() as u64;
    let paired = peers.iter().filter(|peer| peer.state == PeerState::Paired).count() as u64;
    // The most serious finding comes first.
    doubted(peers, |id| !id.ends_with("paused") && id != "doubt-we-are-older")
        .or_else(|| all("doctor-peers-older", &|peer| peer.state == PeerState::Frozen && peer.knows_newer))
        .or_else(|| all("doctor-peers-frozen", &|peer| peer.state == PeerState::Frozen))
        .or_else(|| restored.map(|(first, check)| check.text("peer", first)))
        .or_else(|| all("doctor-peers-suspended", &|peer| peer.suspended))
        .or_else(|| doubted(peers, |_| true))
        .or_else(|| all("doctor-peers-refused", &|peer| matches!(problem(peer), Some(("peer-refused", _)))))
        .or_else(|| all("doctor-peers-waiting", &|peer| problem(peer).is_some()))
        .unwrap_or_else(|| Check::ok(NAME, "doctor-peers-ok").number("peers", paired).number("online", online))
}

/// Reports the first doubt about a peer's identity whose message id is `wanted`.
fn doubted(peers: &[PeerView], wanted: impl Fn(&str) -> bool) -> Option<Check> {
    peers.iter().find_map(|peer| {
        let doubt = peer.doubts.iter().find(|doubt| wanted(doubt.id))?;
        let mut check = Check::bad("peers", doubt.id).text("peer", &peer.peer);
        check.facts.extend(doubt.at.map(|at| ("at", Fact::Time(at))));
        Some(check)
    })
}

/// Tries the defences that depend on the system, and names each that is absent. It starts a reader, and blocks.
#[must_use]
pub fn examine_defences() -> Vec<Check> {
    const NAME: &str = "defences";
    let check = |gap| match gap {
        Gap::CallerUnknown => Check::bad(NAME, "node-caller-unknown"),
        Gap::NoReader => Check::bad(NAME, "node-reader-not-started"),
        // The person can do nothing about these, so they are reported but pass.
        Gap::ReaderReads => Check::ok(NAME, "doctor-gap-reads"),
        Gap::ReaderWrites => Check::ok(NAME, "doctor-gap-writes"),
        Gap::ReaderConnects => Check::ok(NAME, "doctor-gap-connects"),
        Gap::ReaderStarts => Check::ok(NAME, "doctor-gap-starts"),
        Gap::ReaderGrows => Check::ok(NAME, "doctor-gap-grows"),
        Gap::MemoryOpen => Check::ok(NAME, "doctor-gap-memory"),
    };
    let checks = Vec::from_iter(defences::gaps().into_iter().map(check));
    if checks.is_empty() { vec![Check::ok(NAME, "doctor-defences-ok")] } else { checks }
}

fn memory() -> Check {
    // Swapping is a small risk that depends on a system limit, so it is reported but passes.
    let id = if process::memory_is_locked() { "doctor-memory-ok" } else { "doctor-memory-swappable" };
    Check::ok("memory", id)
}

#[cfg(test)]
mod tests {
    use std::{fs, os::unix::fs::PermissionsExt};

    use allod_protocol::model::time::Timestamp;

    use super::*;
    use crate::daemon::fixtures::peer;

    #[test]
    fn a_peer_that_showed_two_histories_is_named_before_others() {
        let peers =
            [peer("bank", PeerState::Restored), peer("shop", PeerState::Frozen), peer("doctor", PeerState::Paired)];
        let check = reached(Some(&peers));
        assert_eq!((check.ok, check.id), (false, "doctor-peers-frozen"));
        assert_eq!(check.facts, [("peers", Fact::Text("shop".to_owned()))]);
        assert!(reached(Some(&peers[2..])).ok);
    }

    #[test]
    fn the_clock_is_not_called_plausible_while_that_of_a_peer_differs() {
        let concerns = vec![Concern::OldKeys { days: 61 }, Concern::ClockAhead { minutes: 3 }];
        let peers = [PeerView { concerns, ..peer("shop", PeerState::Paired) }];
        let named = Check::bad("clock", "concern-clock-ahead").text("peer", "shop").number("count", 3);
        assert_eq!(with_concerns(Check::ok("clock", "doctor-clock-ok"), &peers), [named]);
        assert_eq!(with_concerns(reached(Some(&peers)), &peers)[0].id, "concern-old-keys");
    }

    #[test]
    fn customers_who_wait_for_what_they_were_lent_are_named() {
        let peers = [peer("Ana", PeerState::Paired), PeerView { suspended: true, ..peer("Ben", PeerState::Paired) }];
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
        let peers = [away("bank", "peer-unreachable"), away("shop", "peer-refused")];
        let check = reached(Some(&peers));
        assert_eq!((check.ok, check.id), (false, "doctor-peers-refused"));
        assert_eq!(check.facts, [("peers", Fact::Text("shop".to_owned()))]);
        assert_eq!(reached(Some(&peers[..1])).id, "doctor-peers-waiting");
    }

    #[test]
    fn a_file_that_others_may_read_is_named() {
        let outside = tempfile::tempdir().unwrap();
        fs::set_permissions(outside.path(), fs::Permissions::from_mode(0o700)).unwrap();
        assert!(home(outside.path()).ok);
        let path = outside.path().join(vault_file::FILE);
        fs::write(&path, "").unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
        let check = home(outside.path());
        assert_eq!((check.ok, check.id), (false, "doctor-home-open"));
        assert_eq!(check.facts[1].1, Fact::Text("640".to_owned()));
    }

    #[test]
    fn a_home_that_takes_no_file_is_named() {
        assert_eq!(closed(Path::new("/proc")).unwrap().id, "doctor-home-closed");
        assert_eq!(closed(tempfile::tempdir().unwrap().path()), None);
    }

    #[test]
    fn a_clock_before_this_program_or_behind_its_own_files_is_wrong() {
        let now = SystemTime::UNIX_EPOCH + BORN + Duration::from_secs(1_000_000);
        assert_eq!(clock_problem(now, now + Duration::from_secs(60)), None);
        assert_eq!(clock_problem(now, now + Duration::from_secs(600)).unwrap().id, "doctor-clock-back");
        assert_eq!(clock_problem(SystemTime::UNIX_EPOCH, now).unwrap().id, "doctor-clock-early");
    }

    #[test]
    fn a_disk_that_is_nearly_full_is_named() {
        let space = |free_mib: u64| Some(Space { free_bytes: free_mib << 20, whole_bytes: 1 << 40 });
        let with_reserve = |space| disk(space, 8 << 20);
        assert_eq!(with_reserve(space(255)).facts, [("free", Fact::Number(255)), ("kept", Fact::Number(256))]);
        assert_eq!([space(255), space(256), None].map(|space| with_reserve(space).ok), [false, true, true]);
        assert_eq!(with_reserve(space(1)).id, "doctor-disk-full");
        assert_eq!(disk(space(1), 4_096).id, "doctor-disk-used-up");
        assert_eq!(disk(space(256), 0).id, "doctor-disk-no-reserve");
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
            ("/ip4/127.0.0.1/tcp/1", "/dns/shop.example/tcp/2", "doctor-announce-local"),
        ] {
            assert_eq!(
                listening(&[bound.to_owned()], &[announced.to_owned()], KindWord::Vendor, 1).id,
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
        assert_eq!(facts, [("address", Fact::Text(at("203.0.113.7"))), ("count", Fact::Number(2))]);
        assert_eq!(left_behind(&peers[2..], &present), None);
    }

    #[test]
    fn a_node_that_only_this_machine_or_its_network_reaches_is_told() {
        let looked_at = |list: &[&str], kind| {
            let check = listening(&list.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>(), &[], kind, 1);
            (check.ok, check.id)
        };
        let unseen = ["/ip4/127.0.0.1/tcp/1", "/ip6/::1/tcp/1", "/ip6/fe80::1/tcp/1"];
        for kind in [KindWord::Person, KindWord::Vendor] {
            assert_eq!(looked_at(&[], kind), (false, "doctor-listen-none"));
            let public = ["/ip4/192.168.1.2/tcp/1", "/ip4/203.0.113.7/tcp/1"];
            assert_eq!(looked_at(&public, kind), (true, "doctor-listen-public"));
        }
        for private in
            ["/ip4/192.168.1.2/tcp/1", "/ip4/172.17.0.2/tcp/1", "/ip4/100.64.0.2/tcp/1", "/ip6/fd00::2/tcp/1"]
        {
            let addresses = [unseen[0], private];
            assert_eq!(looked_at(&addresses, KindWord::Vendor), (false, "doctor-listen-private"));
            assert_eq!(looked_at(&addresses, KindWord::Person), (true, "doctor-listen-nearby"));
        }
        assert_eq!(looked_at(&unseen, KindWord::Vendor), (false, "doctor-listen-local"));
        assert_eq!(looked_at(&unseen, KindWord::Person), (true, "doctor-listen-here"));
    }
}
