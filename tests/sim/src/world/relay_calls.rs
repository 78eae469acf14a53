//! Performs a node's errands at the simulated relays.

use std::{collections::BTreeMap, time::Duration};

use allod_protocol::{
    model::{
        codec::Coded,
        id::{Link, OutboundId},
        limits::RELAYED_SMALL_BYTES,
        relay::{MailboxAddress, MailboxName, RelayAccess, RelayUrl},
    },
    step::{
        effect::{MailboxAudience, OwnMailbox, RelayAction},
        event::Event,
    },
    wire::{
        card::{CardAddress, CardContent, FiledCard},
        post::Post,
    },
};

use super::{Coming, World};
use crate::{
    network::{NodeId, Process},
    relay::{MailboxLocation, Posted},
};

/// As in the daemon: the mailboxes are tried if no address has answered by then.
const HEAD_START_US: u64 = 2_000_000;

/// As in the daemon: a relay that has not answered by then is not awaited.
const SILENCE_MAX_US: u64 = 10_000_000;

/// As at a real relay: a shard whose card is this much older than another's is taken to be down.
const HEARD_WITHIN: Duration = Duration::from_secs(2 * 3_600);

impl World {
    pub(super) fn run_errand(&mut self, from: Process, errand: RelayAction) {
        match errand {
            RelayAction::Dial {
                outbound_id,
                addresses,
                mailboxes,
                ..
            } => {
                let is_there = |to: &NodeId| {
                    *to != from.node && self.is_running(*to) && !self.network.is_cut(from.node, *to)
                };
                let direct = self
                    .found_at(&addresses)
                    .filter(|to| self.nodes[from.node.0].dials() && is_there(to));
                let wait = 3 * self.network.lines.delay_us(&mut self.chance);
                if direct.is_some() {
                    self.plan(
                        wait,
                        Coming::Dialled {
                            from,
                            to: direct,
                            outbound_id,
                        },
                    );
                    return;
                }

                let places = mailboxes
                    .iter()
                    .map(|route| self.contact(from, &route.relay, route.to))
                    .collect();
                let wait = wait
                    + if addresses.is_empty() {
                        0
                    } else {
                        HEAD_START_US
                    };

                self.plan(
                    wait,
                    Coming::DialledMailboxes {
                        from,
                        places,
                        outbound_id,
                    },
                );
            }
            RelayAction::Open(OwnMailbox {
                relay,
                secret,
                audience: serves,
            }) => {
                let place = self.contact(from, &relay, secret.name());
                self.relays.readers.insert(place.clone(), (from, serves));
                self.relays.resting.remove(&place);
                self.read_mailbox(&place);
            }
            RelayAction::Rest(own) => {
                let place = self.contact(from, &own.relay, own.secret.name());
                self.relays
                    .readers
                    .insert(place.clone(), (from, own.audience));
                self.relays.resting.insert(place.clone());
                self.read_mailbox(&place);
            }
            RelayAction::Create(own) => self.create_mailbox(from, &own),
            RelayAction::CatchUp { outbound_id } => {
                let slowest = self.relays.answer_delay_us + self.network.lines.most_us;
                let event = Event::CaughtUp { outbound_id };
                self.plan(
                    slowest.min(SILENCE_MAX_US),
                    Coming::Notice { to: from, event },
                );
            }
            RelayAction::PublishCard {
                outbound_id,
                mailbox,
                counter,
                card,
            } => {
                let event = if self.file_card(from, &mailbox, counter, &card) {
                    Event::PostStored { outbound_id }
                } else {
                    Event::Failed { outbound_id }
                };
                let wait = self.network.lines.delay_us(&mut self.chance);
                self.plan(wait, Coming::Notice { to: from, event });
            }
            RelayAction::WithdrawCards {
                outbound_id,
                mailbox,
                ..
            } => {
                let event = if self.withdraw_cards(from, &mailbox) {
                    Event::PostStored { outbound_id }
                } else {
                    Event::Failed { outbound_id }
                };
                let wait = self.network.lines.delay_us(&mut self.chance);
                self.plan(wait, Coming::Notice { to: from, event });
            }
            RelayAction::DeleteOpening { mailbox, post } => {
                let place = self.contact(from, &mailbox.relay, mailbox.secret.name());
                let relays = &mut self.relays;
                if let Some(posts) = relays.mailboxes.get_mut(&place) {
                    posts.retain(|_, index| Post::id(&relays.posted[*index].bytes) != post);
                }
            }
            RelayAction::Close(OwnMailbox { relay, secret, .. }) => {
                let place = self.contact(from, &relay, secret.name());
                self.relays.readers.remove(&place);
                self.relays.mailboxes.remove(&place);
                self.break_links_through(|through| *through == place);
            }
            RelayAction::Reserve {
                relay,
                name,
                passes,
            } => {
                self.relays.passes.insert((relay, name), passes);
            }
            RelayAction::Store {
                outbound_id,
                mailboxes,
                post,
                urgency,
            } => {
                self.note_signed_head(from.node);
                let mut is_stored = false;
                for destination in mailboxes {
                    let to = self.contact(from, &destination.relay, destination.name);
                    is_stored |= self.keep(Posted {
                        from: from.node,
                        to,
                        at_us: self.now_us,
                        bytes: destination.adapt(&post),
                        urgency,
                        passes: destination.passes,
                    });
                }

                let event = if is_stored {
                    Event::PostStored { outbound_id }
                } else {
                    Event::Failed { outbound_id }
                };
                let wait = self.network.lines.delay_us(&mut self.chance);
                self.plan(wait, Coming::Notice { to: from, event });
            }
        }
    }

    /// Opens a mailbox that is known to be new, and so is never reported as missing.
    fn create_mailbox(&mut self, from: Process, own: &OwnMailbox) {
        let place = self.contact(from, &own.relay, own.secret.name());
        self.relays
            .readers
            .insert(place.clone(), (from, own.audience));
        if let (Some(_), MailboxAudience::Peer(peer)) = (self.reader_of(&place), own.audience) {
            self.relays.mailboxes.entry(place).or_default();
            let address = own.address();
            self.receive(from.node, Event::MailboxOpened { peer, address });
        }
    }

    /// Withdraws the cards that a node's counters have filed with another mailbox than `kept`.
    /// Returns whether the relay says that it did.
    fn withdraw_cards(&mut self, from: Process, kept: &OwnMailbox) -> bool {
        let (relay, kept) = self.contact(from, &kept.relay, kept.secret.name());
        if self.relays.down.contains(&relay)
            || self.befalls(self.relays.fault_rates.refuses, "withdrawal refused")
        {
            return false;
        }

        let own = self.relays.mailboxes_of(from.node);
        let relays = &mut self.relays;
        let lost = relays.card_filers.extract_if(.., |(counter, ..), mailbox| {
            let is_own = own.contains(&(counter.clone(), MailboxAudience::Counter));
            counter.0 == relay && is_own && *mailbox != kept
        });
        for ((_, address, shard), _) in lost {
            if let Some(cards) = relays.cards.get_mut(&(relay.clone(), address)) {
                cards.retain(|filed| {
                    filed.filing.shard != shard || filed.filing.content == CardContent::Withdrawn
                });
            }
        }
        relays.cards.retain(|_, cards| !cards.is_empty());
        true
    }

    /// Files a card. Returns whether the relay says that it did.
    fn file_card(
        &mut self,
        from: Process,
        mailbox: &OwnMailbox,
        counter: Option<MailboxName>,
        card: &[u8],
    ) -> bool {
        let filed = FiledCard::verify(card).expect("a node files only signed cards");
        let place = self.contact(from, &mailbox.relay, mailbox.secret.name());
        if self.relays.down.contains(&place.0)
            || self.befalls(self.relays.fault_rates.refuses, "card refused")
        {
            return false;
        }

        if let Some(counter) = counter {
            let counter = (place.0.clone(), counter);
            let filer = (counter, filed.filing.address, filed.filing.shard);
            self.relays.card_filers.insert(filer, place.1);
        }
        let address = (place.0.clone(), filed.filing.address);
        self.relays.cards.entry(address).or_default().push(filed);
        self.relays.mailboxes.entry(place).or_default();
        true
    }

    /// The card that a relay serves: that of a random shard which it has heard from lately, and which
    /// takes customers.
    pub(crate) fn serve_card(&mut self, relay: &RelayUrl, card: CardAddress) -> Option<Vec<u8>> {
        if self.relays.down.contains(relay) {
            return None;
        }
        let is_lying = self.befalls(self.relays.fault_rates.lies, "an old card is served");
        let all = self.relays.cards.get(&(relay.clone(), card))?;
        if is_lying {
            return self.chance.pick(all).map(FiledCard::encode);
        }

        let newest = all.last()?;
        let by_shard = BTreeMap::from_iter(all.iter().map(|filed| (filed.filing.shard, filed)));
        let mut open = Vec::from_iter(by_shard.into_values());
        open.retain(|filed| {
            matches!(filed.filing.content, CardContent::Sealed(_))
                && newest.filing.content != CardContent::Withdrawn
                && newest.filing.issued.since(filed.filing.issued) <= HEARD_WITHIN
        });
        Some(self.chance.pick(&open).unwrap_or(&newest).encode())
    }

    fn contact(
        &mut self,
        from: Process,
        relay: &RelayAccess,
        name: MailboxName,
    ) -> MailboxLocation {
        self.relays.contacted.insert((from.node, relay.url.clone()));
        (relay.url.clone(), name)
    }

    /// The running process that reads a mailbox now.
    #[must_use]
    pub fn reader_of(&self, place: &MailboxLocation) -> Option<(Process, MailboxAudience)> {
        let reader = if self.relays.down.contains(&place.0) {
            None
        } else {
            self.relays.readers.get(place)
        };
        reader
            .copied()
            .filter(|(process, _)| self.is_there(*process))
    }

    pub(super) fn dialled_mailboxes(
        &mut self,
        from: Process,
        places: &[MailboxLocation],
        outbound_id: OutboundId,
    ) {
        if !self.is_there(from) {
            return;
        }

        let mut read = places
            .iter()
            .filter(|place| !self.relays.resting.contains(place))
            .filter_map(|place| Some((place, self.reader_of(place)?)));
        let found = read
            .find(|(_, (to, _))| to.node != from.node && !self.network.is_cut(from.node, to.node));
        let (place, (to, serves)) = match found {
            Some(found) if !self.is_lost() => found,
            _ => {
                let wait = self.chance.between(2_000_000, 10_000_000);
                self.plan(
                    wait,
                    Coming::Notice {
                        to: from,
                        event: Event::DialFailed { outbound_id },
                    },
                );
                return;
            }
        };
        let link = self.network.link_through_relay(from, to);
        self.relays.links.insert(link, place.clone());
        self.receive(to.node, Event::CalledAtMailbox { link, serves });

        self.receive(
            from.node,
            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            },
        );
    }

    /// A stranger who knows the name of a mailbox calls its reader. Returns the link.
    ///
    /// # Panics
    /// If nobody reads the mailbox.
    pub fn call_at(&mut self, place: &MailboxLocation) -> Link {
        let (to, serves) = self.reader_of(place).expect("somebody reads the mailbox");
        let link = self.network.link_through_relay(
            Process {
                node: to.node,
                boot: u32::MAX,
            },
            to,
        );
        self.receive(to.node, Event::CalledAtMailbox { link, serves });
        link
    }

    fn break_links_through(&mut self, picks: impl Fn(&MailboxLocation) -> bool) {
        let links: Vec<_> = self
            .relays
            .links
            .extract_if(.., |_, place| picks(place))
            .collect();
        links
            .into_iter()
            .for_each(|(link, _)| self.break_link(link));
    }

    /// A relay stops answering, or answers again.
    pub fn set_relay_down(&mut self, name: &str, is_down: bool) {
        let url = crate::relay::url(name);
        if is_down {
            self.note_fault("relay down");
            self.break_links_through(|place| place.0 == url);
            self.relays.down.insert(url);
        } else if self.relays.down.remove(&url) {
            self.read_all_mailboxes();
        }
    }

    /// All relays lose their disks. The nodes that run open their mailboxes again.
    pub fn wipe_relays(&mut self) {
        self.note_fault("relay lost its disk");
        self.relays.mailboxes.clear();
        self.relays.cards.clear();
        self.read_all_mailboxes();
    }

    /// The relays drop the posts that are older than this.
    pub fn expire_posts(&mut self, life: Duration) {
        let oldest_us = self.now_us.saturating_sub(super::micros(life));
        let relays = &mut self.relays;
        for posts in relays.mailboxes.values_mut() {
            posts.retain(|_, index| relays.posted[*index].at_us >= oldest_us);
        }
    }

    fn read_all_mailboxes(&mut self) {
        let places: Vec<MailboxLocation> = self.relays.readers.keys().cloned().collect();
        places.iter().for_each(|place| self.read_mailbox(place));
    }

    /// Opens a mailbox whose reader runs, and hands out all that lies in it.
    fn read_mailbox(&mut self, place: &MailboxLocation) {
        if let Some((reader, serves)) = self.reader_of(place) {
            if let MailboxAudience::Peer(peer) = serves
                && !self.relays.mailboxes.contains_key(place)
            {
                let address = MailboxAddress {
                    relay: place.0.clone(),
                    name: place.1,
                };
                self.receive(
                    reader.node,
                    Event::MailboxMissing {
                        peer,
                        address: address.clone(),
                    },
                );
                self.receive(reader.node, Event::MailboxOpened { peer, address });
            }

            if serves == MailboxAudience::Openings && !self.relays.mailboxes.contains_key(place) {
                self.receive(reader.node, Event::CardsLost);
            }

            let mut posts: Vec<usize> = self
                .relays
                .mailboxes
                .entry(place.clone())
                .or_default()
                .values()
                .copied()
                .collect();
            posts.sort_unstable();
            posts
                .into_iter()
                .for_each(|index| self.hand_out_sometime(place, index));
        }
    }

    /// Takes a post. Returns whether the relay says that it stored it.
    fn keep(&mut self, posted: Posted) -> bool {
        let Ok(Post::Relayed { slot, .. } | Post::Opening { slot, .. }) =
            Post::decode(&posted.bytes)
        else {
            panic!("a node posts only relayed messages and openings")
        };

        self.trace.note(self.now_us, &[&posted.bytes]);
        let place = posted.to.clone();
        let index = self.relays.posted.len();
        let fault_rates = self.relays.fault_rates;
        let is_large = posted.bytes.len() > RELAYED_SMALL_BYTES;
        self.relays.posted.push(posted);
        if self.befalls(fault_rates.forgets, "relay forgot") {
            self.wipe_relays();
        }
        if self.befalls(fault_rates.lies, "post replayed, moved or changed") {
            self.lie();
        }
        if self.relays.down.contains(&place.0) || self.befalls(fault_rates.refuses, "post refused")
        {
            return false;
        }
        if is_large && self.befalls(fault_rates.full, "post too large for a full relay") {
            return false;
        }
        if self.befalls(fault_rates.drops, "post dropped, and said to be stored") {
            return true;
        }
        let Some(posts) = self.relays.mailboxes.get_mut(&place) else {
            return false;
        };

        posts.insert(slot, index);
        self.hand_out_sometime(&place, index);
        !self.befalls(fault_rates.denies, "post stored, and said to be refused")
    }

    fn befalls(&mut self, chance: u32, kind: &'static str) -> bool {
        let happens = self.chance.happens(chance);
        if happens {
            self.note_fault(kind);
        }
        happens
    }

    fn hand_out_sometime(&mut self, place: &MailboxLocation, index: usize) {
        let is_late = self.befalls(self.relays.fault_rates.delays, "post delayed");
        let wait = if is_late {
            self.chance.below(3_600_000_000)
        } else {
            self.relays.answer_delay_us + self.network.lines.delay_us(&mut self.chance)
        };
        self.plan(
            wait,
            Coming::Collect {
                place: place.clone(),
                index,
                flipped: None,
            },
        );
    }

    /// Hands out any post that was ever made, mostly where it belongs.
    pub(crate) fn lie(&mut self) {
        let count = self.relays.posted.len() as u64;
        if count == 0 {
            return;
        }

        let index = usize::try_from(self.chance.below(count)).expect("an index");
        let Posted {
            from, to, bytes, ..
        } = &self.relays.posted[index];
        let places: Vec<MailboxLocation> = match self.chance.below(4) {
            0 => self
                .relays
                .mailboxes_of(*from)
                .into_iter()
                .map(|(place, _)| place)
                .collect(),
            1 => self.relays.readers.keys().cloned().collect(),
            _ => vec![to.clone()],
        };

        let flipped =
            (self.chance.below(4) == 0).then(|| self.chance.below(8 * bytes.len() as u64));
        if let Some(place) = self.chance.pick(&places).cloned() {
            let wait = self.chance.below(60_000_000);
            self.plan(
                wait,
                Coming::Collect {
                    place,
                    index,
                    flipped,
                },
            );
        }
    }

    /// Gives one of all the posts ever made to whoever reads this mailbox now, perhaps with one bit
    /// flipped.
    pub fn deliver_post(&mut self, place: &MailboxLocation, index: usize, flipped: Option<u64>) {
        let Some((reader, serves)) = self.reader_of(place) else {
            return;
        };

        let mut post = self.relays.posted[index].bytes.clone();
        if let Some(bit) = flipped {
            post[usize::try_from(bit / 8).expect("within the post")] ^= 1 << (bit % 8);
        }

        match serves {
            MailboxAudience::Peer(peer) => {
                self.receive(reader.node, Event::Collected { peer, post })
            }
            MailboxAudience::Counter => {
                self.receive(reader.node, Event::CollectedAtCounter { post })
            }
            MailboxAudience::Openings => {
                // Each node stands for a network of its own.
                let sender = self.relays.posted[index].from.0 as u64;
                let relay = place.0.clone();
                self.receive(
                    reader.node,
                    Event::OpeningCollected {
                        relay,
                        sender,
                        post,
                    },
                );
            }
            MailboxAudience::Invitation(_) => {}
        }
    }

    /// When the post that an event brings left its writer. A flipped bit may have changed its slot,
    /// but not its end.
    pub(super) fn posted_at(&self, event: &Event) -> Option<u64> {
        let (Event::Collected { post, .. } | Event::OpeningCollected { post, .. }) = event else {
            return None;
        };
        let same = self
            .relays
            .posted
            .iter()
            .rfind(|known| known.bytes.last_chunk::<16>() == post.last_chunk());
        Some(same.map_or(self.now_us, |known| known.at_us))
    }
}
