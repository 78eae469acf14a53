//! The relays and the clock of the courier's tests.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    time::{Duration, Instant},
};

use allod_protocol::{
    model::{
        id::{Link, OutboundId},
        local_network::PrivateAddresses,
        relay::{MailboxName, MailboxSecret, NamedBy, RelayAccess, RelayUrl},
    },
    step::{
        effect::{Channel, Destination, MailboxAudience, OwnMailbox, RelayAction, RelayRoute},
        event::Event,
    },
    wire::{frame::Frame, post::Post},
};
use data_encoding::{BASE64, HEXLOWER};

use super::{DIAL, PEER};
use crate::relay::{
    client::{Reader, RelayError, read_request},
    courier::{
        machine::Courier,
        messages::{Call, LinkCommand, Order, Outcome},
    },
    json::{
        Item, MailboxPage, Opened, Presence, PresenceReport, ProblemCode, ReadResponse, ReaderState,
    },
};

pub const ANA: usize = 0;
pub const BO: usize = 1;
/// The tag that the relays give every post.
pub const SENDER: u64 = u64::MAX - 1;

pub fn access(relay: &str) -> RelayAccess {
    RelayAccess {
        url: RelayUrl::parse(&format!("{relay}.example")).unwrap(),
        named_by: NamedBy::Others,
    }
}

pub fn own_mailbox(relay: &str, owner: usize, serves: MailboxAudience) -> OwnMailbox {
    OwnMailbox {
        relay: access(relay),
        secret: MailboxSecret::from_bytes([owner.try_into().unwrap(); 32]),
        audience: serves,
    }
}

/// From Ana's mailbox to Bo's.
pub fn route(relay: &str) -> RelayRoute {
    let [reply, to] = [ANA, BO].map(|owner| own_mailbox(relay, owner, PEER).secret);
    RelayRoute {
        relay: access(relay),
        to: to.name(),
        reply,
        passes: Vec::new(),
    }
}

/// Bo's mailbox, for a post without passes.
pub fn destination(relay: &str) -> Destination {
    Destination {
        relay: access(relay),
        name: route(relay).to,
        passes: Vec::new(),
    }
}

/// How many posts a reader has got of each of its mailboxes, or `None` once it was told that the
/// mailbox is missing.
type Positions = BTreeMap<MailboxName, Option<usize>>;

pub struct World {
    pub now: Instant,
    pub offices: [Courier; 2],
    pub mailboxes: BTreeMap<(RelayUrl, MailboxName), Vec<Vec<u8>>>,
    /// The reads that wait, each with its caller. Only [`World::end_waits`] lets them time out.
    pub waiting: Vec<(usize, RelayUrl, Call)>,
    dead: BTreeSet<RelayUrl>,
    pub readers: BTreeMap<MailboxName, Positions>,
    /// The mailboxes that each reader tracks, with what it was last told of them.
    pub tracked: BTreeMap<MailboxName, BTreeMap<MailboxName, Option<(Presence, usize)>>>,
    /// How often each mailbox was named, which a relay reports each time.
    namings: BTreeMap<MailboxName, usize>,
    /// Whether the relays have room for tracking.
    pub tracks: bool,
    /// Whether posts fail, although reads work.
    pub fails_posts: bool,
    /// Whether the relays have room for readers.
    pub has_room: bool,
    /// How often a call has named a mailbox, to read or to open it.
    pub named: usize,
    /// Whether the relays store every post twice.
    pub repeats: bool,
    /// Whether the relays answer every read at once.
    pub is_crowded: bool,
    /// Whether the callers' address may open no more mailboxes today.
    pub is_address_spent: bool,
    /// Each reservation that a relay has got, with the number of its passes.
    pub reserved: Vec<(MailboxName, usize)>,
    pub calls: [usize; 2],
    pub posted_bytes: usize,
    /// The JSON of all reads that were answered, in both directions.
    pub read_bytes: usize,
    /// What the couriers have said of their mailboxes. It is kept apart from the events of links
    /// and posts.
    pub mailbox_news: Vec<Event>,
}

fn office() -> Courier {
    Courier::new(Box::new(allod_platform::rng()))
}

impl World {
    pub fn new() -> Self {
        let now = Instant::now();
        let offices = [office(), office()];
        let mailboxes = BTreeMap::new();
        let dead = BTreeSet::new();
        Self {
            now,
            offices,
            mailboxes,
            waiting: Vec::new(),
            dead,
            readers: BTreeMap::new(),
            tracked: BTreeMap::new(),
            namings: BTreeMap::new(),
            tracks: true,
            fails_posts: false,
            has_room: true,
            named: 0,
            repeats: false,
            is_crowded: false,
            is_address_spent: false,
            reserved: Vec::new(),
            calls: [0; 2],
            posted_bytes: 0,
            read_bytes: 0,
            mailbox_news: Vec::new(),
        }
    }

    /// Ana calls Bo, who answers one request. Returns her link and his, both protected.
    pub fn connect(&mut self) -> (Link, Link) {
        self.errand(BO, RelayAction::Open(own_mailbox("one", BO, PEER)));
        self.connect_by(route("one"))
    }

    pub fn dial(&mut self, outbound_id: OutboundId, route: RelayRoute) {
        self.errand(
            ANA,
            RelayAction::Dial {
                outbound_id,
                private: PrivateAddresses::Any,
                addresses: Vec::new(),
                mailboxes: vec![route],
            },
        );
    }

    /// Like [`World::connect`], to a mailbox that Bo has opened.
    pub fn connect_by(&mut self, route: RelayRoute) -> (Link, Link) {
        self.dial(DIAL, route);
        let [
            Event::LinkUp {
                link: hers,
                outbound_id: Some(DIAL),
            },
        ] = self.events(ANA)[..]
        else {
            panic!()
        };

        self.request(ANA, hers, 1);
        let [
            Event::CalledAtMailbox {
                link: his,
                serves: PEER,
            },
            Event::Request { exchange, .. },
        ] = self.events(BO)[..]
        else {
            panic!()
        };

        self.command(BO, LinkCommand::Refuse { exchange });
        assert!(hers.is_through_relay() && matches!(self.events(ANA)[..], [Event::Failed { .. }]));
        self.command(ANA, LinkCommand::Protect { link: hers });
        self.command(BO, LinkCommand::Protect { link: his });
        (hers, his)
    }

    pub fn order(&mut self, who: usize, order: Order) {
        self.offices[who].handle_order(order, self.now);
        self.settle();
    }

    pub fn errand(&mut self, who: usize, errand: RelayAction) {
        self.order(who, Order::Errand(errand));
    }

    pub fn command(&mut self, who: usize, command: LinkCommand) {
        self.order(who, Order::Command(command));
    }

    pub fn request(&mut self, who: usize, link: Link, id: u64) {
        let outbound_id = OutboundId(id);
        let channel = Channel::Session;
        self.command(
            who,
            LinkCommand::Request {
                outbound_id,
                link,
                channel,
                bytes: b"hello".to_vec(),
            },
        );
    }

    pub fn events(&mut self, who: usize) -> Vec<Event> {
        self.offices[who].out.events.drain(..).collect()
    }

    /// Replaces an office by an empty one, as a crash does.
    pub fn restart(&mut self, who: usize) {
        self.offices[who] = office();
        self.waiting.retain(|(caller, ..)| *caller != who);
    }

    /// Stops an office without a word, and lets the relay notice that its reader is silent.
    pub fn vanish(&mut self, who: usize) {
        for (caller, _, call) in &self.waiting {
            if let Call::Read { reader, .. } = call
                && *caller == who
            {
                self.readers.remove(&reader.secret.name());
            }
        }
        self.restart(who);
        self.settle();
    }

    /// Answers the reads that wait, as a relay does when their time is up.
    pub fn end_waits(&mut self) {
        for (_, _, call) in &mut self.waiting {
            if let Call::Read { wait, .. } = call {
                *wait = Duration::ZERO;
            }
        }
        self.settle();
    }

    pub fn revive(&mut self, relay: &str) {
        self.dead.remove(&access(relay).url);
    }

    pub fn kill(&mut self, relay: &str) {
        self.dead.insert(access(relay).url);
        self.settle();
    }

    pub fn put(&mut self, relay: &str, owner: usize, post: Vec<u8>) {
        self.mailboxes
            .get_mut(&(
                access(relay).url,
                own_mailbox(relay, owner, PEER).secret.name(),
            ))
            .unwrap()
            .push(post);
        self.settle();
    }

    pub fn last_frame(&self, relay: &str, owner: usize) -> Frame {
        let posts = &self.mailboxes[&(
            access(relay).url,
            own_mailbox(relay, owner, PEER).secret.name(),
        )];
        let Ok(Post::Frame(bytes)) = Post::decode(posts.last().unwrap()) else {
            panic!()
        };
        Frame::decode(&bytes).unwrap()
    }

    /// Lets time pass. The offices run only when they asked to be woken.
    pub fn pass(&mut self, time: Duration) {
        let end = self.now + time;
        while let Some(wake) = Some(self.settle()).filter(|wake| *wake <= end) {
            self.now = wake;
        }
        self.now = end;
    }

    /// Makes calls until only waiting reads are left, and returns when an office wants to be woken.
    pub fn settle(&mut self) -> Instant {
        loop {
            let wake = self
                .offices
                .iter_mut()
                .map(|office| office.advance(self.now))
                .min()
                .unwrap();
            for (who, office) in self.offices.iter_mut().enumerate() {
                self.calls[who] += office.out.calls.len();
                self.waiting.extend(
                    office
                        .out
                        .calls
                        .drain(..)
                        .map(|(access, call)| (who, access.url, call)),
                );
                let cancelled = std::mem::take(&mut office.out.cancelled_reads);
                let is_cancelled = |call: &Call| {
                    matches!(
                        call,
                        Call::Read { number, .. } | Call::ReadResting { number, .. }
                            if cancelled.contains(number)
                    )
                };
                self.waiting
                    .retain(|(caller, _, call)| *caller != who || !is_cancelled(call));
            }

            let mut is_quiet = true;
            for (who, relay, call) in std::mem::take(&mut self.waiting) {
                if let Some(outcome) = self.answer(&relay, &call) {
                    self.offices[who].handle_outcome(&relay, outcome, self.now);
                    self.take_mailbox_news(who);
                    is_quiet = false;
                } else {
                    self.waiting.push((who, relay, call));
                }
            }

            if is_quiet {
                return wake;
            }
        }
    }

    fn take_mailbox_news(&mut self, who: usize) {
        for event in self.events(who) {
            if matches!(
                event,
                Event::MailboxOpened { .. } | Event::MailboxMissing { .. }
            ) {
                self.mailbox_news.push(event);
            } else {
                self.offices[who].out.events.push_back(event);
            }
        }
    }

    fn answer(&mut self, relay: &RelayUrl, call: &Call) -> Option<Outcome> {
        let alive = if self.dead.contains(relay) {
            Err(RelayError::Unreachable)
        } else {
            Ok(())
        };
        Some(match call {
            Call::Read {
                number,
                reader,
                mailboxes,
                wait,
            } => {
                let mail = alive.map(|()| self.mail(relay, reader, mailboxes));
                let is_empty = mail.as_ref().is_ok_and(|mail| {
                    let goes_on = mail
                        .reader
                        .as_ref()
                        .is_some_and(|reader| !reader.restarted && reader.tracked.is_empty());
                    goes_on && mail.mailboxes.is_empty() && mail.missing.is_empty()
                });
                if is_empty && !wait.is_zero() && !self.is_crowded {
                    return None;
                }

                let request = read_request(Some(reader), mailboxes, *wait);
                self.read_bytes += serde_json::to_vec(&request).unwrap().len();
                self.read_bytes += serde_json::to_vec(&mail.as_ref().ok()).unwrap().len();
                Outcome::Read {
                    number: *number,
                    mail,
                }
            }
            Call::ReadResting {
                number,
                mailboxes,
                wait,
            } => {
                let mail = alive.map(|()| self.mail_without_reader(relay, mailboxes));
                if mail == Ok(ReadResponse::default()) && !wait.is_zero() {
                    return None;
                }
                Outcome::Read {
                    number: *number,
                    mail,
                }
            }
            Call::Open(secrets) if self.is_address_spent => Outcome::Opened {
                names: secrets.iter().map(MailboxSecret::name).collect(),
                refused: Err(RelayError::Refused {
                    code: ProblemCode::Limit,
                    limit: None,
                }),
            },
            Call::OpenForDial(route) => {
                let name = route.reply.name();
                self.mailboxes.entry((relay.clone(), name)).or_default();
                let is_open = alive.is_ok();
                Outcome::OpenedForCall { name, is_open }
            }
            Call::Reserve(mailboxes) => {
                let names = Vec::from_iter(mailboxes.iter().map(|(secret, _)| secret.name()));
                let counts = mailboxes.iter().map(|(_, passes)| passes.len());
                if alive.is_ok() {
                    self.reserved.extend(names.iter().copied().zip(counts));
                }
                Outcome::Reserved {
                    names,
                    refused: alive.map(|()| HashSet::new()),
                }
            }
            Call::Open(secrets) => {
                let names: Vec<_> = secrets.iter().map(MailboxSecret::name).collect();
                self.named += names.len();
                for name in &names {
                    self.mailboxes.entry((relay.clone(), *name)).or_default();
                }
                Outcome::Opened {
                    names,
                    refused: alive.map(|()| HashSet::new()),
                }
            }
            Call::PostMarker {
                secret,
                post,
                sender,
            } => {
                let posts = self.mailboxes.entry((relay.clone(), secret.name()));
                posts.or_default().push(post.clone());
                Outcome::Posted {
                    sender: *sender,
                    posted: alive,
                }
            }
            Call::FileCard {
                outbound_id,
                secret,
                ..
            } => {
                let mailbox = (relay.clone(), secret.name());
                let created = !self.mailboxes.contains_key(&mailbox);
                self.mailboxes.entry(mailbox).or_default();
                Outcome::Filed {
                    outbound_id: *outbound_id,
                    result: alive.map(|()| Opened { created }),
                }
            }
            Call::WithdrawCards { outbound_id, .. } => Outcome::CardsWithdrawn {
                outbound_id: *outbound_id,
                result: alive,
            },
            Call::Delete(deletion) => Outcome::Deleted {
                deletion: deletion.clone(),
                result: alive,
            },
            Call::Close(secret) => {
                self.mailboxes.remove(&(relay.clone(), secret.name()));
                Outcome::Closed
            }
            Call::Post { sender, .. } if self.fails_posts => Outcome::Posted {
                sender: *sender,
                posted: Err(RelayError::Unreachable),
            },
            Call::Post {
                to, post, sender, ..
            } => {
                self.posted_bytes += post.len();
                let missing = RelayError::Refused {
                    code: ProblemCode::NotFound,
                    limit: None,
                };
                let posts = alive.and(self.mailboxes.get_mut(&(relay.clone(), *to)).ok_or(missing));
                let posted = posts
                    .map(|posts| posts.extend(vec![post.clone(); 1 + usize::from(self.repeats)]));
                Outcome::Posted {
                    sender: *sender,
                    posted,
                }
            }
        })
    }

    fn mail(
        &mut self,
        relay: &RelayUrl,
        reader: &Reader,
        mailboxes: &[(MailboxSecret, Option<String>)],
    ) -> ReadResponse {
        let known = self.readers.remove(&reader.secret.name());
        let restarted = known.is_none() && reader.after.is_some();
        if known.is_none() {
            self.tracked.remove(&reader.secret.name());
        }
        let mut positions = known.unwrap_or_default();
        for name in &reader.forget {
            positions.remove(name);
        }
        self.named += mailboxes.len();
        for (secret, after) in mailboxes {
            let after = after.as_ref().map_or(0, |at| at.parse().unwrap());
            positions.insert(secret.name(), Some(after));
            *self.namings.entry(secret.name()).or_default() += 1;
        }

        let mut mail = ReadResponse::default();
        for (name, position) in &mut positions {
            let posts = self.mailboxes.get(&(relay.clone(), *name));
            let name = HEXLOWER.encode(&name.0);
            let after = std::mem::replace(position, posts.map(Vec::len));
            match (posts, after) {
                (None, None) => {}
                (None, Some(_)) => mail.missing.push(name),
                (Some(posts), after) => {
                    let items = posts.iter().skip(after.unwrap_or(0)).map(|post| Item {
                        id: String::new(),
                        body: BASE64.encode(post),
                        sender: Some(HEXLOWER.encode(&SENDER.to_be_bytes())),
                    });
                    let items: Vec<_> = items.collect();
                    if !items.is_empty() {
                        let next = posts.len().to_string();
                        mail.mailboxes.push(MailboxPage { name, items, next });
                    }
                }
            }
        }

        if self.has_room {
            self.readers.insert(reader.secret.name(), positions);
            mail.reader = Some(ReaderState {
                next: "next".to_owned(),
                remembered: true,
                restarted,
                tracked: self.reports(reader),
            });
        }
        mail
    }

    fn mail_without_reader(
        &mut self,
        relay: &RelayUrl,
        mailboxes: &[(MailboxSecret, Option<String>)],
    ) -> ReadResponse {
        let reader = Reader {
            secret: MailboxSecret::from_bytes([u8::MAX; 32]),
            after: None,
            forget: Vec::new(),
            track: Vec::new(),
            untrack: Vec::new(),
        };
        let namings = self.namings.clone();
        let mail = self.mail(relay, &reader, mailboxes);
        self.readers.remove(&reader.secret.name());
        self.namings = namings;
        ReadResponse {
            reader: None,
            ..mail
        }
    }

    fn reports(&mut self, reader: &Reader) -> Vec<PresenceReport> {
        let tracked = self.tracked.entry(reader.secret.name()).or_default();
        tracked.retain(|name, _| !reader.untrack.contains(name));
        if self.tracks {
            for name in &reader.track {
                tracked.entry(*name).or_default();
            }
        }

        let mut reports = Vec::new();
        for (name, told) in tracked {
            let presence = if self.readers.values().any(|read| read.contains_key(name)) {
                Presence::Present
            } else {
                Presence::Absent
            };
            let state = (presence, self.namings.get(name).copied().unwrap_or(0));
            if told.replace(state) != Some(state) {
                let mailbox = HEXLOWER.encode(&name.0);
                reports.push(PresenceReport { mailbox, presence });
            }
        }
        reports
    }
}
