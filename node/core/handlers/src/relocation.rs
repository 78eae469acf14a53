//! The old home's side of a move to another device: `/v1/relocation`, and the task that follows it.
//!
//! Each step is recorded by the engine before the next begins, and [`follow_forever`] goes on from
//! whatever is recorded. So a move that a crash or a closed app has interrupted continues at the
//! next start. The home is erased only on an authentic mark, or on its owner's word.
//!
//! A retired home sends nothing, so [`take_back`] cancels the move before it revokes.

use std::{
    io::{self, Write},
    sync::Mutex,
    time::Duration,
};

use allod_api::{
    BeginRelocation, CancelRelocation, EraseRelocated, RelocationJson, RelocationState, Secret,
    ShowRelayBackup, ShowRelocation,
};
use allod_platform::rng;
use allod_protocol::{
    model::{
        backoff::Backoff,
        codec::Coded,
        refusal::Refusal,
        relay::{NamedBy, Proxy, RelayAccess, RelayUrl},
    },
    operations::relocation::{Departure, Mark, MarkKey, MoveCode, MoveKey, Relocate, Stage, Way},
    peer::relays::ManageRelays,
    step::command::{self, Answer, Command, PeerState},
};
use allod_runtime::{
    backup::{BackupMetadata, WriteError},
    failure::{Failure, NodeRefusal},
    relay::{client::RelayClient, json::BACKUP_MAX_BYTES},
    relocation::{
        Confirmation,
        copy::{self, CarriedSettings},
        slot::{Content, Slot, Swap},
    },
    system::{BoxFuture, locked},
};
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;

use crate::{
    relay_backup::relay_backup,
    server::{Api, Reply, Routes, bad_parameter, rows::SingletonRow},
};

/// The shortest time between two looks at the relay, which is that of a screen that waits.
const LOOK_EVERY_MIN: Duration = Duration::from_secs(1);
/// The longest time between two looks.
const LOOK_EVERY_MAX: Duration = Duration::from_secs(10);
/// An open screen gets this long to say that the home has moved, before its node stops.
const FAREWELL: Duration = Duration::from_secs(2);
/// How many peers are asked for a relay to propose.
const PEERS_SCANNED_MAX: usize = 64;
/// The pause between two attempts to cancel an abandoned move.
const ABANDONED_PAUSE: Backoff = Backoff::new(LOOK_EVERY_MIN, Duration::from_mins(10));
/// The id of `NodeRefusal::RelocationUndecided`.
const UNDECIDED: &str = "node-relocation-undecided";

/// What a move needs of the computer or the phone. It is one of the [`Api`]'s extensions, as a
/// `&'static dyn Device`.
pub trait Device: Sync {
    /// Refuses unless this is the home's passphrase, or the home has none.
    fn check_passphrase<'a>(&self, api: &'a Api, typed: Option<Secret>)
    -> BoxFuture<'a, Reply<()>>;

    /// Whether the owner has written down her 24 words.
    fn has_words(&self) -> bool;

    /// What the copy carries beside the rows. A phone has nothing of the kind.
    fn carried_settings(&self, _: &Api) -> Reply<CarriedSettings> {
        Ok(CarriedSettings::default())
    }

    /// The system's SOCKS proxy, if it is the only path to this relay. A phone has none.
    fn system_proxy(&self, _: &RelayUrl) -> Option<Proxy> {
        None
    }

    /// Ends the engine with all its connections, and opens it again.
    fn restart<'a>(&self, api: &'a Api) -> BoxFuture<'a, Reply<()>>;

    /// Stops the node, and erases the home.
    fn erase<'a>(&self, api: &'a Api) -> BoxFuture<'a, Reply<()>>;
}

/// What the routes share with the task.
#[derive(Default)]
struct Progress {
    /// Held while the move is changed, or its relay is called.
    lock: tokio::sync::Mutex<()>,
    /// The state to show if the last look at the relay went wrong.
    trouble: Mutex<Option<RelocationState>>,
    wakeup: Notify,
    /// Notified when a move is added to [`Abandoned`].
    abandoned: Notify,
}

/// The moves that were cancelled by force. Their codes may still open a copy at these relays.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Abandoned(Vec<(RelayUrl, MarkKey)>);

impl Coded for Abandoned {}

impl SingletonRow for Abandoned {
    const NAME: &'static str = "abandoned-moves";
}

pub fn routes() -> Routes {
    routes!(
        "node",
        [
            show_relocation,
            begin_relocation,
            cancel_relocation,
            erase_relocated
        ]
    )
}

async fn show_relocation(api: Api, _: ShowRelocation) -> Reply<RelocationJson> {
    require_owner(&api)?;
    let mut answer = RelocationJson {
        state: RelocationState::Off.into(),
        relay: None,
        code: None,
        proxy: None,
        key: None,
        repeat: Vec::new(),
    };
    let Some(departure) = api.output(Relocate::Show).await? else {
        answer.relay = propose_relay(&api).await?;
        return Ok(answer);
    };

    let progress = api.state::<Progress>();
    progress.wakeup.notify_one();
    let state = match (departure.stage, &departure.way) {
        (Stage::Sealing, _) => RelocationState::Preparing,
        (Stage::Offered, Way::File(_)) => RelocationState::File,
        (Stage::Offered, Way::Relay(_)) => {
            locked(&progress.trouble).unwrap_or(RelocationState::Waiting)
        }
        (Stage::Arrived { .. }, _) => RelocationState::Arrived,
        (Stage::Erasing, _) => RelocationState::Erasing,
    };
    answer.state = state.into();
    answer.repeat = departure.peers_to_repeat();

    match departure.way {
        Way::Relay(code) => {
            answer.relay = Some(code.relay().to_string());
            if departure.stage == Stage::Offered {
                let own_proxy = proxy_of(&api, code.relay()).await?;
                let proxy = own_proxy.or_else(|| device(&api).system_proxy(code.relay()));
                answer.proxy = proxy.as_ref().map(|proxy| proxy.address().to_owned());
                answer.code = Some(code.through(proxy).to_text().to_string());
            }
        }
        Way::File(key) => answer.key = Some(key.fingerprint()),
    }
    Ok(answer)
}

/// Finds a relay that this home uses already. That of a peer comes last, since the peer may run it.
async fn propose_relay(api: &Api) -> Reply<Option<String>> {
    if let Some(own) = api.output(ManageRelays::List).await?.first() {
        return Ok(Some(own.url.to_string()));
    }
    if api.is_company() {
        return Ok(None);
    }
    if let Some(relay) = relay_backup(api.clone(), ShowRelayBackup::new())
        .await?
        .relay
    {
        return Ok(Some(relay));
    }

    let peers = command::SomePeers {
        after: None,
        limit: PEERS_SCANNED_MAX,
    };
    let mut peers = api.output(peers).await?;
    peers.retain(|peer| peer.state != PeerState::Closed);
    let mut relays = peers.iter().flat_map(|peer| &peer.relays);
    Ok(relays.next().map(ToString::to_string))
}

async fn begin_relocation(api: Api, request: BeginRelocation) -> Reply<RelocationJson> {
    require_owner(&api)?;
    if api.shard().is_some() {
        return Err(NodeRefusal::RelocationOfShard {}.into());
    }

    let way = match (request.relay, request.key) {
        (Some(relay), None) => {
            let relay = RelayUrl::parse(&relay).ok_or(NodeRefusal::BadRelay {})?;
            Way::Relay(MoveCode::random(relay, &mut rng()))
        }
        (None, Some(key)) => {
            Way::File(MoveKey::parse(&key).ok_or(NodeRefusal::RelocationBadKey {})?)
        }
        _ => return Err(bad_parameter("relay", "or else a key is needed")),
    };
    // A copy holds every key, so an unlocked screen must not be enough to get one.
    device(&api)
        .check_passphrase(&api, request.passphrase)
        .await?;

    api.run_to_completion(|api| async move { begin(&api, way).await })
        .await?;
    show_relocation(api, ShowRelocation::new()).await
}

/// Retires the home and stores its copy. If that fails, the home runs again.
async fn begin(api: &Api, way: Way) -> Reply<()> {
    let progress = api.state::<Progress>();
    let _guard = progress.lock.lock().await;
    *locked(&progress.trouble) = None;

    let relay = match &way {
        Way::Relay(code) => Some(code.relay().to_string()),
        Way::File(_) => None,
    };
    let has_words = device(api).has_words();
    api.run(Relocate::Begin { way, has_words }).await?;
    device(api).restart(api).await?;

    let Err(failure) = follow(api).await else {
        return Ok(());
    };
    cancel(api, Confirmation::Relay).await?;

    match relay {
        Some(relay)
            if failure
                == NodeRefusal::RelayLimit {
                    relay: relay.clone(),
                }
                .into() =>
        {
            Err(NodeRefusal::RelocationOverLimit { relay }.into())
        }
        _ => Err(failure),
    }
}

async fn cancel_relocation(api: Api, request: CancelRelocation) -> Reply<RelocationJson> {
    require_owner(&api)?;
    let confirmation = if request.force {
        Confirmation::Owner
    } else {
        Confirmation::Relay
    };

    api.run_to_completion(|api| async move {
        let progress = api.state::<Progress>();
        let _guard = progress.lock.lock().await;
        cancel(&api, confirmation).await
    })
    .await?;
    show_relocation(api, ShowRelocation::new()).await
}

/// Runs a command that takes something back. A retired home cancels its move first. Returns the
/// answer, and whether a move was cancelled for it.
///
/// # Errors
/// As the command. `Refusal::HasMoved` or `NodeRefusal::RelocationNotCancelled` if the new device
/// runs, or may run. Nothing is taken back then.
pub async fn take_back<C: Command>(
    api: &Api,
    command: impl Fn() -> C + Send + Sync + 'static,
) -> Reply<(Answer<C::Output>, bool)> {
    match api.run(command()).await {
        // An employee can't cancel a move.
        Err(failure) if failure == Refusal::Moving {}.into() && api.login().is_none() => {}
        answer => return Ok((answer?, false)),
    }

    // Once the move is cancelled, the revocation follows even if its caller has left.
    api.run_to_completion(|api| async move {
        cancel_to_take_back(&api).await?;
        Ok((api.run(command()).await?, true))
    })
    .await
}

async fn cancel_to_take_back(api: &Api) -> Reply<()> {
    let progress = api.state::<Progress>();
    let _guard = progress.lock.lock().await;
    match cancel(api, Confirmation::Relay).await {
        Ok(()) => Ok(()),
        // Another request has cancelled it meanwhile.
        Err(failure) if failure == Refusal::NotMoving {}.into() => Ok(()),
        Err(failure) if failure == Refusal::HasMoved {}.into() => Err(failure),
        // The cause is left to `device move`, since its advice is to cancel by force.
        Err(_) => Err(NodeRefusal::RelocationNotCancelled {}.into()),
    }
}

/// Ends the retirement, unless a new home may run. The caller holds [`Progress::lock`].
async fn cancel(api: &Api, confirmation: Confirmation) -> Reply<()> {
    let departure = load(api).await?;
    let code = match (&departure.way, departure.stage) {
        (Way::Relay(code), Stage::Offered) => code,
        (Way::File(_), Stage::Offered) if confirmation == Confirmation::Relay => {
            return Err(NodeRefusal::RelocationByFile {}.into());
        }
        (Way::File(_), Stage::Offered) => return resume(api, Relocate::CancelByForce).await,
        _ => return resume(api, Relocate::Cancel).await,
    };

    let relay = code.relay().clone();
    let key = code.mark_key();
    let refusal = match put_cancelled_mark(api, &relay, &key).await {
        Ok(Content::Marked(Mark::Cancelled)) => return resume(api, Relocate::Cancel).await,
        Ok(Content::Marked(Mark::Arrived { copy, .. })) => {
            api.run(Relocate::Arrive(copy)).await?;
            return Err(Refusal::HasMoved {}.into());
        }
        Ok(Content::Copy(_) | Content::Empty | Content::Forged) => undecided(&relay),
        Err(failure) => failure,
    };
    if confirmation == Confirmation::Relay {
        return Err(refusal);
    }

    resume(api, Relocate::CancelByForce).await?;
    api.change_row(move |row: &mut Abandoned| row.0.push((relay, key)))
        .await?;
    api.state::<Progress>().abandoned.notify_one();
    Ok(())
}

/// Competes with the new home for the slot, and returns what that holds afterwards.
async fn put_cancelled_mark(api: &Api, relay: &RelayUrl, key: &MarkKey) -> Reply<Content> {
    let slot = Slot::new(client_for(api, relay).await?, key);
    let content = slot.look().await?;
    let Content::Copy(number) = content else {
        return Ok(content);
    };

    match slot.put_mark(number, Mark::Cancelled).await? {
        Swap::Won => Ok(Content::Marked(Mark::Cancelled)),
        Swap::Lost => slot.look().await,
    }
}

/// Cancels the abandoned moves at their relays, as soon as these answer.
async fn cancel_abandoned_forever(api: &Api) {
    let progress = api.state::<Progress>();
    let mut changes = api.event_buffer().changes.subscribe_own_data();
    let mut pause = ABANDONED_PAUSE.first;
    loop {
        // A locked node can't read its row, and is woken when it is unlocked.
        let Ok(Abandoned(moves)) = api.load_row().await else {
            let _ = changes.changed().await;
            continue;
        };
        if moves.is_empty() {
            progress.abandoned.notified().await;
            pause = ABANDONED_PAUSE.first;
            continue;
        }

        for (relay, key) in moves {
            if put_cancelled_mark(api, &relay, &key).await.is_ok() {
                let forget = move |row: &mut Abandoned| row.0.retain(|(_, other)| *other != key);
                // If this fails, the next round finds the mark and tries again.
                let _ = api.change_row(forget).await;
            }
        }
        api.system().sleep(pause).await;
        pause = ABANDONED_PAUSE.next(pause);
    }
}

fn undecided(relay: &RelayUrl) -> Failure {
    let relay = relay.to_string();
    NodeRefusal::RelocationUndecided { relay }.into()
}

async fn resume(api: &Api, cancellation: Relocate) -> Reply<()> {
    api.run(cancellation).await?;
    device(api).restart(api).await
}

async fn erase_relocated(api: Api, request: EraseRelocated) -> Reply<RelocationJson> {
    require_owner(&api)?;
    let progress = api.state::<Progress>();
    let guard = progress.lock.lock().await;

    // The owner's word stands in for a relay that says nothing, and never against what it shows.
    let has_relay = matches!(load(&api).await?.way, Way::Relay(_));
    let has_relay_answered = has_relay && request.force && follow(&api).await.is_ok();

    let may_erase = match load(&api).await?.stage {
        Stage::Sealing => false,
        Stage::Offered => request.force && !has_relay_answered,
        Stage::Arrived { .. } | Stage::Erasing => true,
    };
    if !may_erase {
        return Err(NodeRefusal::RelocationNotArrived {}.into());
    }

    api.run(Relocate::Erase).await?;
    drop(guard);
    show_relocation(api, ShowRelocation::new()).await
}

/// Writes the file of a move by file, and returns the writer, or what went wrong with it.
///
/// # Errors
/// `Refusal::NotMoving` unless the home is moving by file, and `Refusal::HasMoved` once that is
/// over.
pub async fn write_file<W>(api: &Api, out: W) -> Reply<io::Result<W>>
where
    W: Write + Send + Sync + 'static,
{
    require_owner(api)?;
    let progress = api.state::<Progress>();
    let _guard = progress.lock.lock().await;
    if !matches!(load(api).await?.way, Way::File(_)) {
        return Err(Refusal::NotMoving {}.into());
    }

    api.run(Relocate::Offer).await?;
    write_copy(api, out).await
}

/// Follows the move at its relay, and erases the home when it is over. It also cancels abandoned
/// moves.
pub async fn follow_forever(api: Api) {
    let api = api.attended();
    let event_buffer = api.event_buffer();
    let mut changes = event_buffer.changes.subscribe_own_data();
    let progress = api.state::<Progress>();

    let following = async {
        loop {
            // The node wakes these subscribers whenever it opens an engine.
            while !event_buffer.changes.is_retired() {
                let _ = changes.changed().await;
            }

            let guard = progress.lock.lock().await;
            let trouble = match follow(&api).await {
                Ok(()) => None,
                Err(failure) if failure.id == UNDECIDED => Some(RelocationState::Unconfirmed),
                Err(_) => Some(RelocationState::Unreachable),
            };
            *locked(&progress.trouble) = trouble;
            drop(guard);

            if load(&api)
                .await
                .is_ok_and(|now| now.stage == Stage::Erasing)
            {
                api.system().sleep(FAREWELL).await;
                if device(&api).erase(&api).await.is_ok() {
                    return;
                }
            }

            api.system().sleep(LOOK_EVERY_MIN).await;
            tokio::select! {
                () = api.system().sleep(LOOK_EVERY_MAX - LOOK_EVERY_MIN) => {}
                () = progress.wakeup.notified() => {}
                _ = changes.changed() => {}
            }
        }
    };
    let both = async {
        tokio::join!(following, cancel_abandoned_forever(&api));
    };
    api.until_stopped(both).await;
}

/// Looks at the relay once, and acts on what it shows. The caller holds [`Progress::lock`].
async fn follow(api: &Api) -> Reply<()> {
    let departure = load(api).await?;
    let (Way::Relay(code), Stage::Sealing | Stage::Offered) = (&departure.way, departure.stage)
    else {
        return Ok(());
    };
    let key = code.mark_key();
    let slot = Slot::new(client_for(api, code.relay()).await?, &key);

    let stored = match slot.look().await? {
        Content::Marked(Mark::Arrived { copy, .. }) => {
            return api.run(Relocate::Arrive(copy)).await.map(drop);
        }
        // Our own cancellation was interrupted.
        Content::Marked(Mark::Cancelled) => return resume(api, Relocate::Cancel).await,
        Content::Copy(number) if number <= departure.copy => number,
        Content::Empty if departure.stage == Stage::Sealing => 0,
        // The relay may have lost a mark. Sending the copy again would let a second home run.
        Content::Empty | Content::Copy(_) | Content::Forged => {
            return Err(undecided(code.relay()));
        }
    };
    if departure.stage == Stage::Offered {
        return Ok(());
    }

    if stored < departure.copy {
        let copy = seal_for_relay(api).await?;
        if slot.put_copy(stored, departure.copy, copy).await? == Swap::Lost {
            return Err(undecided(code.relay()));
        }
    }
    api.run(Relocate::Offer).await.map(drop)
}

/// Seals a copy that a relay accepts.
async fn seal_for_relay(api: &Api) -> Reply<Vec<u8>> {
    // A cursor over a slice refuses to grow, so a large home is not read to its end.
    let buffer = io::Cursor::new(vec![0; BACKUP_MAX_BYTES].into_boxed_slice());
    let written = write_copy(api, buffer).await?;
    let buffer = written.map_err(|_| NodeRefusal::RelocationTooLarge {
        mib: BACKUP_MAX_BYTES as u64 >> 20,
    })?;

    let length = usize::try_from(buffer.position()).expect("it is within the buffer");
    let mut copy = buffer.into_inner().into_vec();
    copy.truncate(length);
    Ok(copy)
}

/// Writes a copy in one step of the engine, so that it is of one moment.
async fn write_copy<W>(api: &Api, out: W) -> Reply<io::Result<W>>
where
    W: Write + Send + Sync + 'static,
{
    let about = BackupMetadata {
        created_at: api.now(),
        ..api.host.about.clone()
    };
    let settings = device(api).carried_settings(api)?;
    api.step(move |tx| {
        let departure = Departure::load(tx)?;
        match copy::write(out, &departure, (&about, &settings), tx.snapshot(), tx.rng) {
            Ok(out) => Ok(Ok(out)),
            Err(WriteError::File(error)) => Ok(Err(error)),
            Err(WriteError::Store(fault)) => Err(fault.into()),
        }
    })
    .await
}

async fn load(api: &Api) -> Reply<Departure> {
    let departure = api.output(Relocate::Show).await?;
    Ok(departure.ok_or(Refusal::NotMoving {})?)
}

/// The client for the relay that the owner chose.
async fn client_for(api: &Api, relay: &RelayUrl) -> Reply<RelayClient> {
    let proxy = proxy_of(api, relay).await?;
    Ok(api.relays().get(&RelayAccess {
        url: relay.clone(),
        named_by: NamedBy::Us { proxy },
    }))
}

/// The proxy of this relay, if it is one of ours and has one.
async fn proxy_of(api: &Api, relay: &RelayUrl) -> Reply<Option<Proxy>> {
    let own_relays = api.output(ManageRelays::List).await?;
    let own_relay = own_relays.into_iter().find(|own| own.url == *relay);
    Ok(own_relay.and_then(|own| own.proxy))
}

/// Refuses an employee's login, whatever its role, since a code takes the whole company.
fn require_owner(api: &Api) -> Result<(), Failure> {
    match api.login() {
        Some(_) => Err(NodeRefusal::RelocationByLogin {}.into()),
        None => Ok(()),
    }
}

fn device(api: &Api) -> &'static dyn Device {
    *api.extension::<&'static dyn Device>()
        .expect("a node that serves these routes names its device")
}
