//! Ends the loans of a lost phone with its recovery sheet (`docs/protocol/devices.md` §29.2).
//!
//! The phone's backup is restored in memory, and a second engine runs over it for a few seconds. It
//! revokes everything, and of all that it would send to a peer only its recalls leave. So it never
//! claims the phone's place: no company pauses her, and she can still restore the same backup. Its
//! keys and rows are then dropped. This node's own home only notes which of the listed loans ended.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
    time::Duration,
};

use allod_api::{DeviceJson, RevokeWithSheet, SheetRevocationJson, SweptCompanyJson, Time};
use allod_platform::rng;
use allod_protocol::{
    engine::{Engine, Settings, Step},
    exchanges::devices::ListDevices,
    model::{codec::Coded, relay::NamedBy, time::Timestamp},
    operations::view,
    peer::platform::Platform,
    step::{
        command::{
            self, Command, Delivery, Direction, NodeKind, Outcome, Page, PeerState, PeerView,
            Ticket,
        },
        effect::{Channel, Effect, Message, RelayAction},
        event::Event,
        store::{Store, StoreResult},
    },
    wire::session::SessionRequest,
};
use allod_runtime::{
    failure::NodeRefusal,
    kind::ConfiguredKind,
    lease::Lease,
    memory_store::MemoryStore,
    recovery_sheet::{FetchedBackup, RecoverySheet},
    relay::{
        client_pool::ClientPool,
        courier::{self, LinkCommand, Order, PENDING_EVENTS_MAX},
    },
    restore::{UnlockedBackup, read_backup},
    system::{System, downcast_answer},
};
use serde::{Deserialize, Serialize};
use tokio::sync::mpsc;

use crate::server::{Api, Reply, internal_failure, rows::SingletonRow};

/// How long the companies' receipts are awaited. A dial through a relay fails after 10 s.
const RECEIPTS_WITHIN: Duration = Duration::from_secs(12);
/// The ticket of a command whose reply is read.
const AWAITED: Ticket = Ticket(1);
/// The ticket of the revocations. Their progress is read from the views of their peers.
const IGNORED: Ticket = Ticket(2);

/// The loans that a device still lists, and that were ended with its sheet. The value says whether
/// the holder has signed that it knows. Otherwise the end waits at a relay.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct EndedLoans(BTreeMap<String, bool>);

impl Coded for EndedLoans {}

impl SingletonRow for EndedLoans {
    const NAME: &'static str = "devices/ended-loans";
}

impl EndedLoans {
    /// Corrects the list of a device, which does not know of these ends.
    pub(super) fn apply_to(&self, device: &mut DeviceJson) {
        device
            .loans
            .retain(|loan| self.0.get(&loan.grant) != Some(&true));
        for loan in &mut device.loans {
            loan.ended_with_sheet = self.0.contains_key(&loan.grant);
        }
    }
}

/// Handles `POST /v1/lost-device/revoke`.
pub(super) async fn revoke_with_sheet(
    api: Api,
    request: RevokeWithSheet,
) -> Reply<SheetRevocationJson> {
    super::require_person(&api)?;
    let sheet = RecoverySheet::parse(&request.sheet.into_zeroizing());
    api.run_to_completion(|api| async move { revoke(&api, &sheet).await })
        .await
}

async fn revoke(api: &Api, sheet: &RecoverySheet) -> Reply<SheetRevocationJson> {
    let fetched = sheet.fetch_backup(api.system().environment()).await?;
    let (mut home, backup_at) = RecallingHome::start(api, &fetched, &sheet.words)?;
    let grants = home.query(view::ListGrants {
        direction: Some(Direction::Given),
        peer: None,
        page: Page::ALL,
    })?;

    let mut peers = home.query(command::Peers {})?;
    peers.retain(|peer| !peer.is_device && is_worth_sweeping(peer));
    let peers = home.sweep(peers).await?;

    let mut ended = BTreeMap::new();
    for grant in grants.items {
        let holder = peers.iter().find(|peer| peer.peer == grant.peer);
        let delivery = holder.map_or(Delivery::Queued, sweep_delivery);
        if delivery != Delivery::Queued {
            ended.insert(grant.grant, delivery != Delivery::Relayed);
        }
    }
    note_ended(api, ended).await?;

    let companies = peers.iter().map(|peer| SweptCompanyJson {
        peer: peer.peer.clone(),
        delivery: sweep_delivery(peer).into(),
        failing_relays: allod_api::to_texts(
            peer.undelivered_revocations
                .iter()
                .flat_map(|waiting| &waiting.failing_relays),
        ),
    });
    Ok(SheetRevocationJson {
        backup_at: Time(backup_at),
        companies: companies.collect(),
    })
}

/// Whether the peer may hold anything. One that the phone has left may not have heard of that.
fn is_worth_sweeping(peer: &PeerView) -> bool {
    peer.state != PeerState::Closed || peer.undelivered_revocations.is_some()
}

/// How far the revocation of everything has come.
fn sweep_delivery(peer: &PeerView) -> Delivery {
    if peer.all_revoked_at.is_some() {
        return Delivery::Delivered;
    }
    peer.undelivered_revocations
        .as_ref()
        .map_or(Delivery::Queued, |undelivered| undelivered.delivery)
}

/// Stores these ends, and forgets those of loans that no device lists.
async fn note_ended(api: &Api, ended: BTreeMap<String, bool>) -> Reply<()> {
    let devices = api.output(ListDevices).await?;
    let listed: Vec<String> = devices
        .iter()
        .flat_map(|device| &device.grants)
        .map(|listed| listed.grant.grant.to_string())
        .collect();

    api.change_row(move |EndedLoans(row): &mut EndedLoans| {
        for (grant, is_signed) in ended {
            *row.entry(grant).or_default() |= is_signed;
        }
        row.retain(|grant, _| listed.contains(grant));
    })
    .await?;
    Ok(())
}

/// A restored home in memory, with its own engine and courier. It can only send recalls.
struct RecallingHome {
    engine: Engine,
    store: MemoryStore,
    system: Arc<dyn System>,
    courier: mpsc::UnboundedSender<Order>,
    events: mpsc::Receiver<Event>,
    inbox: VecDeque<Event>,
    /// The relays of the sheet that had its backup.
    sheet_relays: Vec<String>,
    /// The reply to the last command with the ticket [`AWAITED`].
    reply: Option<Outcome>,
}

impl RecallingHome {
    /// Restores a backup and starts its engine. Also returns when the backup was made.
    fn start(api: &Api, fetched: &FetchedBackup, words: &str) -> Reply<(Self, Timestamp)> {
        let closed = read_backup(fetched.bytes.as_slice(), &fetched.relay)?;
        let mut backup = UnlockedBackup::new(closed, fetched.relay.clone(), words)?;
        let is_own = backup.about.node_id == api.host.about.node_id;
        if is_own || backup.about.kind != ConfiguredKind::Person {
            return Err(NodeRefusal::NotAnotherDevice {}.into());
        }

        let system = Arc::clone(api.system());
        let mut store = MemoryStore::new();
        backup.restore_into(&mut store, || system.now(), &mut rng())?;
        let settings = Settings {
            platform: Platform::Phone,
            ..Settings::new(backup.about.name, NodeKind::Person)
        };
        let (engine, first) =
            Engine::open(&store, backup.vault, settings, system.now(), &mut rng())?;

        let environment = system.environment();
        let (courier, orders) = mpsc::unbounded_channel();
        let (event_sender, events) = mpsc::channel(PENDING_EVENTS_MAX);
        environment.spawn(Box::pin(async move {
            let clients = ClientPool::new(environment, Lease::default());
            courier::serve(environment, clients.clone(), orders, event_sender).await;
            clients.shut_down();
        }));

        let listening = Event::Listening {
            addresses: Vec::new(),
        };
        let mut home = Self {
            engine,
            store,
            system,
            courier,
            events,
            inbox: VecDeque::from([listening]),
            sheet_relays: fetched.holders.clone(),
            reply: None,
        };
        home.commit_and_perform(first)?;
        Ok((home, backup.about.created_at))
    }

    /// Revokes everything that these peers hold, and runs until all have signed a receipt or the
    /// time is up. Returns their views as they are then.
    async fn sweep(&mut self, mut peers: Vec<PeerView>) -> Reply<Vec<PeerView>> {
        for peer in &peers {
            let revoke = command::RevokePeer {
                peer: peer.id.into(),
                selectors: Vec::new(),
            };
            self.inbox.push_back(Event::Command {
                ticket: IGNORED,
                command: revoke.into_any(),
            });
        }

        let deadline = self.system.now().running + RECEIPTS_WITHIN;
        loop {
            let mut views = self.query(command::Peers {})?;
            views.retain(|view| peers.iter().any(|peer| peer.id == view.id));
            peers = views;

            let now = self.system.now();
            let time_left = deadline.saturating_sub(now.running);
            if time_left.is_zero() || peers.iter().all(|peer| peer.all_revoked_at.is_some()) {
                return Ok(peers);
            }

            let wait = self.engine.wake_in(now).unwrap_or(time_left).min(time_left);
            let environment = self.system.environment();
            let event = environment.timeout(wait, self.events.recv()).await;
            self.inbox.extend(event.flatten());
            while let Ok(event) = self.events.try_recv() {
                self.inbox.push_back(event);
            }
            self.inbox.push_back(Event::Tick);
        }
    }

    /// Handles all waiting events, and then a command that is answered at once.
    fn query<C: Command>(&mut self, command: C) -> Reply<C::Output> {
        self.inbox.push_back(Event::Command {
            ticket: AWAITED,
            command: command.into_any(),
        });
        while let Some(event) = self.inbox.pop_front() {
            let now = self.system.now();
            let step = self.engine.handle(event, now, &mut rng(), &self.store)?;
            self.commit_and_perform(step)?;
        }

        let outcome = self.reply.take().ok_or_else(|| internal_failure("reply"))?;
        let (output, _) = downcast_answer(outcome?)?;
        Ok(output)
    }

    /// Commits a step, and performs the effects that recalls need.
    fn commit_and_perform(&mut self, step: Step) -> StoreResult<()> {
        self.store.commit(&step.writes)?;

        for effect in step.effects {
            let order = match effect {
                Effect::Reply { ticket, outcome } if ticket == AWAITED => {
                    self.reply = Some(outcome);
                    continue;
                }
                Effect::Dial { outbound_id, .. } => {
                    self.inbox.push_back(Event::DialFailed { outbound_id });
                    continue;
                }
                Effect::ReplaceVault => {
                    self.inbox.push_front(Event::VaultReplaced);
                    continue;
                }
                Effect::Send {
                    outbound_id,
                    link,
                    channel: channel @ Channel::Session,
                    message: Message::Bytes(bytes),
                } if is_recall(&bytes) => Order::Command(LinkCommand::Request {
                    outbound_id,
                    link,
                    channel,
                    bytes,
                }),
                Effect::Close { link } => Order::Command(LinkCommand::Close { link }),
                Effect::Relay(errand) => match self.adapt(errand) {
                    Some(errand) => Order::Errand(errand),
                    None => continue,
                },
                // Among these is the hello, with which this copy would take the phone's place.
                _ => continue,
            };
            // The courier ends only after this sender is dropped.
            let _ = self.courier.send(order);
        }
        Ok(())
    }

    /// Adapts an errand at a relay to this device, or returns `None` if no recall needs it.
    ///
    /// The backup knows a shop's relay as one that a stranger named, which is contacted only at a
    /// public address. One that is on the sheet was named by the person herself.
    fn adapt(&self, mut errand: RelayAction) -> Option<RelayAction> {
        match &mut errand {
            RelayAction::Dial { addresses, .. } => addresses.clear(),
            RelayAction::Open(_) | RelayAction::Create(_) | RelayAction::Store { .. } => {}
            RelayAction::Rest(_)
            | RelayAction::Close(_)
            | RelayAction::CatchUp { .. }
            | RelayAction::Reserve { .. }
            | RelayAction::PublishCard { .. }
            | RelayAction::WithdrawCards { .. }
            | RelayAction::DeleteOpening { .. } => return None,
        }

        for relay in errand.relays_mut() {
            if self
                .sheet_relays
                .iter()
                .any(|url| url == relay.url.as_str())
            {
                relay.named_by = NamedBy::Us { proxy: None };
            }
        }
        Some(errand)
    }
}

fn is_recall(request: &[u8]) -> bool {
    matches!(
        SessionRequest::decode(request),
        Ok(SessionRequest::Recall { .. })
    )
}
