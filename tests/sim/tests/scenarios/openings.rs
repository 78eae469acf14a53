//! A loan is one post: shops that sleep, relays that replay and withhold, thieves with backups and
//! websites, prekeys, and shards (`docs/protocol/counter-codes.md` §6.4 and §6.5).

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_crypto::{
    Role, SigningIdentity,
    pairing::{CodeIdentity, CounterCode, Ways},
};
use allod_protocol::{
    back_office::feed::RecentActivity,
    exchanges::check_ins::ReadCard,
    model::{codec::Coded, refusal::Refusal},
    operations::{
        review,
        takeover::ShardPlace,
        view::{ListEntries, ListUndeliveredEnds},
    },
    peer::{
        card_key::ShowCardKey,
        domain::{CheckResult, ListedAddresses, ManageDomain, NextCheck, RecordCheck, State},
        pairing::{
            card_check::SiteKey,
            code::{RemoveCode, ReplaceCodes},
            counter::MailboxesADay,
            invitation::{Scanned, parse_scanned},
        },
        platform::Platform,
    },
    sharing::{
        agreement::is_built_in,
        terms::{Verb, receipt::IssueReceipt, sets::SetsTask},
    },
    step::{
        command::{
            self, CheckInState, CheckInTerms, CodeView, Delivery, Direction, GrantState, NodeKind,
            OwnCheckInView, PeerState, PeerView, PreviewView, PurgeState, UnconfirmedPurge,
        },
        effect::{Channel, MailboxAudience},
        store::Batch,
        table::Table,
    },
    wire::{
        card::{Card, CardContent, CardSecret, FiledCard, filing_key},
        extras::DomainProof,
        opening::Opening,
        pair::{PairAnswer, PairRequest},
        post::Post,
    },
};
use allod_sim::{
    World, disk::SimDisk, network::NodeId, node::Reach, relay::MailboxLocation, rng::TestRng,
    scanning::tap, scenario::full_page, world::CommandResult,
};

use super::{
    check_ins::{add_code, lend_by, preview, receipt},
    invitations::asking,
};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const MINUTE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);

/// A shop that only its relay reaches, with a code that asks for the city.
struct Street {
    world: World,
    shop: NodeId,
    code: CodeView,
}

impl Street {
    fn new(seed: u64) -> Self {
        Self::with_domain(seed, None)
    }

    fn with_domain(seed: u64, domain: Option<&str>) -> Self {
        let mut world = World::seeded(seed);
        let shop = world.node("shop", NodeKind::Company, Reach::Private);
        world.add_relay(shop, "one");
        if let Some(domain) = domain {
            world.run_ok(shop, ManageDomain::Prove(domain.to_owned()));
        }
        let code = add_code(&mut world, shop, asking(CITY));
        world.run_for(MINUTE);
        Self { world, shop, code }
    }

    /// A person with a phone, who lives in `city`.
    fn phone(&mut self, name: &str, city: &str) -> NodeId {
        let person = self.world.person_behind_nat(name);
        self.world.stop(person);
        self.world.nodes[person.0].platform = Platform::Phone;
        self.world.start(person);
        self.world.set(person, CITY, city);
        self.world.set(person, PHONE, "0600");
        person
    }

    fn lend(&mut self, person: NodeId) -> OwnCheckInView {
        lend_by(&mut self.world, person, &self.code.text)
    }

    /// A phone that has lent its city while the shop was stopped, with its receipt.
    fn waiting_loan(&mut self) -> (NodeId, OwnCheckInView) {
        let alice = self.phone("alice", "Lyon");
        self.world.stop(self.shop);
        (alice, self.lend(alice))
    }

    fn wake_shop(&mut self) {
        self.world.start(self.shop);
        self.world.run_for(MINUTE);
    }

    fn customers(&mut self) -> Vec<PeerView> {
        self.world.run_ok(self.shop, command::Peers {})
    }

    fn city_of(&self, person: NodeId) -> Option<String> {
        self.world.peek(self.shop, person, CITY)
    }

    fn mailbox(&self) -> MailboxLocation {
        openings_mailbox(&self.world, self.shop)
    }

    /// The indexes of all openings that this node has ever posted, oldest first.
    fn openings_of(&self, person: NodeId) -> Vec<usize> {
        let posted = self.world.relays.posted.iter().enumerate();
        posted
            .filter(|(_, post)| post.from == person && Opening::from_post(&post.bytes).is_some())
            .map(|(index, _)| index)
            .collect()
    }

    /// Empties the shop's mailbox for openings, as a relay that withholds them.
    fn withhold(&mut self) {
        let mailbox = self.mailbox();
        self.world.relays.mailboxes.insert(mailbox, BTreeMap::new());
    }

    fn deliver(&mut self, index: usize) {
        self.world.deliver_post(&self.mailbox(), index, None);
        self.world.run_for(MINUTE);
    }

    /// Starts a thief from the shop's backup, with the shop's relay and its codes.
    fn thief(&mut self) -> NodeId {
        let stolen = self.world.nodes[self.shop.0].backup();
        let thief = self.world.node("thief", NodeKind::Company, Reach::Private);
        self.world.stop(thief);
        self.world.nodes[thief.0].disk = stolen;
        self.world.start(thief);
        self.world.run_for(MINUTE);
        thief
    }

    fn site_of(&mut self, company: NodeId) -> SiteKey {
        SiteKey::Named(self.world.run_ok(company, ShowCardKey).unwrap())
    }
}

fn openings_mailbox(world: &World, shop: NodeId) -> MailboxLocation {
    let mut mailboxes = world.relays.mailboxes_of(shop);
    mailboxes.retain(|(_, serves)| *serves == MailboxAudience::Openings);
    let is_read = |(place, _): &&(MailboxLocation, _)| world.reader_of(place).is_some();
    let found = mailboxes.iter().find(is_read).or(mailboxes.first());
    found.expect("it has published a card").0.clone()
}

#[test]
fn a_shop_that_wakes_after_a_week_reads_two_loans_and_never_the_one_that_was_taken_back() {
    let mut street = Street::new(96_000);
    let shop = street.shop;
    let [first, second, regular] = [("ana", "Lyon"), ("bo", "Nice"), ("cy", "Metz")]
        .map(|(name, city)| street.phone(name, city));
    street.lend(regular);
    let more = add_code(&mut street.world, shop, asking(PHONE));
    street.world.run_for(MINUTE);
    street.world.stop(shop);
    street.world.run_for(MINUTE);

    let waiting = street.lend(first);
    assert_eq!(
        (waiting.state, waiting.delivery, waiting.number),
        (CheckInState::Sent, Delivery::Relayed, None)
    );
    let taken_back = street.lend(second);
    street.world.revoke(second, &taken_back.grants[0]);
    let returned = lend_by(&mut street.world, regular, &more.text);
    assert_eq!(returned.delivery, Delivery::Relayed);
    for person in [first, second, regular] {
        street.world.stop(person);
    }

    street.world.run_for(7 * DAY + MINUTE);
    street.world.start(shop);
    for _ in 0..500 {
        street.world.step();
        assert_eq!(street.city_of(second), None);
    }
    street.world.run_for(MINUTE);

    assert_eq!(street.world.text(shop, first, CITY), "Lyon");
    assert_eq!(street.world.text(shop, regular, PHONE), "0600");
    assert_eq!(street.customers().len(), 3);
    assert!(street.world.relays.mailboxes[&street.mailbox()].is_empty());
    let recent = street.world.run_ok(shop, RecentActivity);
    let waited = recent.iter().filter(|line| line.waited_since.is_some());
    let waited = BTreeSet::from_iter(waited.map(|line| line.person));
    assert_eq!(waited.len(), 3);

    // The shop's answers wait for them in turn.
    street.world.stop(shop);
    for person in [first, second] {
        street.world.start(person);
    }
    street.world.run_for(MINUTE);
    let answered = receipt(&mut street.world, first, waiting.person);
    assert_eq!(answered.delivery, Delivery::Delivered);
    assert!(answered.number.is_some());
    let ended = street.world.grant_of(second, &taken_back.grants[0]);
    assert_eq!(ended.purge, PurgeState::Confirmed);
}

#[test]
fn a_computer_keeps_its_loan_readable_for_a_shop_that_sleeps_longer_than_the_lease() {
    let mut street = Street::new(96_002);
    let alice = street.world.person_behind_nat("alice");
    street.world.set(alice, CITY, "Lyon");
    street.world.stop(street.shop);
    street.lend(alice);
    street.world.run_for(10 * DAY);
    street.world.stop(alice);

    street.wake_shop();
    assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));
}

#[test]
fn a_loan_to_a_shop_that_is_awake_is_not_marked_as_late() {
    let mut street = Street::new(96_001);
    let alice = street.phone("alice", "Lyon");
    street.lend(alice);

    let recent = street.world.run_ok(street.shop, RecentActivity);
    assert!(!recent.is_empty() && recent.iter().all(|line| line.waited_since.is_none()));
}

#[test]
fn a_replayed_opening_revives_no_loan_and_makes_no_second_customer() {
    type Trouble = fn(&mut Street, NodeId);
    let troubles: [Trouble; 4] = [
        |street, alice| drop(street.world.revoke_fields(alice, street.shop, &[])),
        |street, alice| street.world.forget(street.shop, alice),
        |street, alice| {
            street.world.forget(alice, street.shop);
            street.world.run_for(MINUTE);
            street.world.crash(street.shop);
            street.world.start(street.shop);
        },
        |street, alice| {
            street.world.revoke_fields(alice, street.shop, &[]);
            street.world.run_for(MINUTE);
            let backup = street.world.nodes[street.shop.0].backup();
            street.world.stop_and_restore(street.shop, backup);
        },
    ];
    for (case, trouble) in troubles.into_iter().enumerate() {
        let mut street = Street::new(96_010);
        let alice = street.phone("alice", "Lyon");
        street.lend(alice);
        trouble(&mut street, alice);
        street.world.run_for(MINUTE);
        street.world.stop(alice);

        street.deliver(street.openings_of(alice)[0]);
        assert_eq!(street.customers().len(), 1, "case {case}");
        assert_eq!(street.city_of(alice), None, "case {case}");
    }
}

#[test]
fn a_database_that_went_back_before_her_opening_does_not_take_it_again() {
    let mut street = Street::new(96_011);
    let shop = street.shop;
    let before = street.world.nodes[shop.0].disk.clone();
    let alice = street.phone("alice", "Lyon");
    street.lend(alice);
    street.world.revoke_fields(alice, shop, &[]);
    street.world.stop(alice);

    street.world.stop(shop);
    street.world.nodes[shop.0].disk = before;
    street.world.apply_restore_rules(shop);
    street.wake_shop();
    let post = street.world.relays.posted[street.openings_of(alice)[0]]
        .bytes
        .clone();
    let link = street.world.link_from_stranger(shop);
    let request = PairRequest::Opening(post).encode();
    street.world.inject_over(shop, link, Channel::Pair, request);
    street.world.run_for(MINUTE);
    assert!(street.customers().is_empty());
}

#[test]
fn a_loan_and_its_revocation_leave_nothing_readable_in_either_order() {
    for is_loan_first in [true, false] {
        let mut street = Street::new(96_020);
        let (alice, lent) = street.waiting_loan();
        street.world.revoke(alice, &lent.grants[0]);
        street.world.stop(alice);
        street.withhold();
        street.wake_shop();

        let mut posts = street.openings_of(alice);
        assert!(posts.len() >= 2);
        if !is_loan_first {
            posts.reverse();
        }
        for index in posts {
            street.deliver(index);
            assert!(is_loan_first || street.city_of(alice).is_none());
        }
        assert_eq!(street.city_of(alice), None);
    }
}

#[test]
fn a_revocation_that_no_longer_fits_into_her_opening_leaves_nothing_readable() {
    let mut street = Street::new(96_023);
    let (alice, lent) = street.waiting_loan();
    for number in 0..8 {
        let path = format!("note/n{number}/text");
        street.world.set(alice, &path, &"long ".repeat(2_000));
        street.world.grant(alice, street.shop, [path.as_str()]);
    }
    street.world.revoke(alice, &lent.grants[0]);
    street.world.run_for(MINUTE);
    street.world.stop(alice);

    street.wake_shop();
    assert_eq!(street.city_of(alice), None);
    let held = street.world.grant_of(street.shop, &lent.grants[0]);
    assert_eq!(held.state, GrantState::Revoked);
}

#[test]
fn a_recall_that_is_read_before_her_opening_ends_its_loan() {
    let mut street = Street::new(96_024);
    let (alice, lent) = street.waiting_loan();
    street.world.revoke(alice, &lent.grants[0]);
    street.world.run_for(MINUTE);
    street.world.stop(alice);

    // The post with her revocation has failed, so the relay has her loan and her recall.
    street.withhold();
    street.wake_shop();
    street.deliver(street.openings_of(alice)[0]);
    assert_eq!(street.customers().len(), 1);
    assert_eq!(street.city_of(alice), None);
}

#[test]
fn a_relay_that_withholds_her_revocation_gets_her_no_false_confirmation() {
    let mut street = Street::new(96_021);
    let (alice, lent) = street.waiting_loan();
    street.world.revoke(alice, &lent.grants[0]);
    street.world.stop(alice);
    street
        .world
        .relays
        .mailboxes
        .values_mut()
        .for_each(BTreeMap::clear);
    street.wake_shop();
    street.deliver(street.openings_of(alice)[0]);
    assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));

    street.world.stop(street.shop);
    street.world.start(alice);
    street.world.run_for(MINUTE);
    let ended = street.world.grant_of(alice, &lent.grants[0]);
    assert_eq!(ended.purge, PurgeState::Awaited);

    street.world.stop(alice);
    street.wake_shop();
    assert_eq!(street.city_of(alice), None);
}

#[test]
fn one_relay_does_not_learn_the_slot_that_her_opening_has_at_another() {
    let mut street = Street::new(96_022);
    street.world.add_relay(street.shop, "two");
    street.code = add_code(&mut street.world, street.shop, asking(CITY));
    street.world.run_for(MINUTE);
    let (alice, lent) = street.waiting_loan();
    street.world.revoke(alice, &lent.grants[0]);

    let places = BTreeSet::from_iter(street.openings_of(alice).into_iter().map(|index| {
        let posted = &street.world.relays.posted[index];
        let Ok(Post::Opening { slot, .. }) = Post::decode(&posted.bytes) else {
            panic!("it is an opening");
        };
        (posted.to.clone(), slot)
    }));
    let [(one, slot_at_one), (two, slot_at_two)] = Vec::from_iter(places).try_into().unwrap();
    assert!(one != two && slot_at_one != slot_at_two);
}

#[test]
fn junk_behind_her_header_does_not_use_her_opening_up() {
    let mut street = Street::new(96_022);
    let (alice, _) = street.waiting_loan();
    street.world.stop(alice);
    street.withhold();
    street.wake_shop();

    let genuine = street.openings_of(alice)[0];
    let mut forged = street.world.relays.posted[genuine].clone();
    let junk = Post::Relayed {
        slot: [1; 16],
        sealed: vec![7; 200],
    };
    let opening = Opening {
        post: junk.encode(),
        ..Opening::from_post(&forged.bytes).unwrap()
    };
    forged.bytes = opening.to_post([1; 16]);
    street.world.relays.posted.push(forged);
    street.deliver(street.world.relays.posted.len() - 1);
    assert!(street.customers().is_empty());

    street.deliver(genuine);
    assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));
}

#[test]
fn a_restored_phone_ends_a_loan_that_the_shop_has_not_read_or_has() {
    for has_shop_read in [false, true] {
        let mut street = Street::new(96_030);
        let (alice, lent) = street.waiting_loan();
        let backup = street.world.nodes[alice.0].backup();
        let loan = street.openings_of(alice)[0];
        street.world.stop(alice);
        if has_shop_read {
            street.wake_shop();
            street.world.stop(street.shop);
        }

        street.world.stop_and_restore(alice, backup);
        let ended = street.world.grant_of(alice, &lent.grants[0]);
        assert_eq!(
            (ended.state, ended.purge),
            (GrantState::Revoked, PurgeState::Awaited)
        );
        let history = allod_protocol::operations::view::ListEntries {
            peer: None,
            since: None,
            page: allod_sim::scenario::full_page(),
        };
        let entries = street.world.run_ok(alice, history).items;
        let said = |kind| entries.iter().find(|it| it.kind == kind).unwrap().summary.0;
        assert_eq!(said("Revoked"), "log-ended-by-restore");
        assert_eq!(said("Closed"), "log-closed-by-restore");

        street.world.run_for(MINUTE);
        let posted = street.world.grant_of(alice, &lent.grants[0]);
        assert_eq!(posted.unconfirmed, Some(UnconfirmedPurge::Unanswered));
        assert!(street.world.run_ok(alice, ListUndeliveredEnds).is_empty());
        street.world.stop(alice);

        street.wake_shop();
        assert_eq!(street.city_of(alice), None, "read: {has_shop_read}");
        street.deliver(loan);
        assert_eq!(street.city_of(alice), None, "the loan arrives late");
        assert_eq!(street.customers().len(), usize::from(has_shop_read));

        street.world.start(alice);
        street.world.run_for(MINUTE);
        let again = street.lend(alice);
        let held = street.world.grant_of(street.shop, &again.grants[0]);
        assert_eq!(held.state, GrantState::Active);
    }
}

#[test]
fn a_relay_that_refuses_the_cards_is_shown_with_the_code_until_it_takes_them() {
    let mut street = Street::new(96_032);
    for is_refused in [true, false] {
        street.world.set_relay_down("one", is_refused);
        street.world.run_for(61 * MINUTE);
        let codes = street.world.run_ok(street.shop, command::Codes {});
        assert_eq!(codes[0].is_unfiled, is_refused);
    }
}

#[test]
fn a_phone_that_cancels_its_move_ends_a_loan_that_the_shop_has_not_read() {
    let mut street = Street::new(96_031);
    let (alice, lent) = street.waiting_loan();
    street.world.retire(alice);
    let cancel = allod_protocol::operations::relocation::Relocate::Cancel;
    street.world.cancel_move(alice, cancel);
    street.world.revoke(alice, &lent.grants[0]);
    street.world.run_for(MINUTE);
    street.world.stop(alice);

    street.wake_shop();
    assert_eq!(street.city_of(alice), None);
}

#[test]
fn a_shop_that_is_restored_before_it_reads_gets_the_loan_only_by_a_new_tap() {
    for domain in [Some("shop.example"), None] {
        let mut street = Street::with_domain(96_040, domain);
        let shop = street.shop;
        let backup = street.world.nodes[shop.0].backup();
        let (alice, lent) = street.waiting_loan();
        street.world.stop_and_restore(shop, backup);
        street.world.run_for(MINUTE);
        let text = street.world.run_ok(shop, command::Codes {}).remove(0).text;

        let unconfirmed = street.world.scan(alice, &text).unwrap();
        assert_eq!(unconfirmed.unproven.as_deref(), Some("shop"));

        // A website confirms the new key at once. Without one, she waits for three days.
        let mut site = street.site_of(shop);
        if domain.is_none() {
            site = SiteKey::Unknown;
            let refusal = street.world.try_run(alice, tap(&unconfirmed)).err();
            assert!(matches!(refusal, Some(Refusal::OpeningMayBeLost { .. })));
            street.world.run_for(3 * DAY + MINUTE);
            let hers = receipt(&mut street.world, alice, lent.person);
            assert_eq!(hers.state, CheckInState::Unanswered);
        }
        assert!(street.customers().is_empty());

        let seen = street.world.scan_with_site(alice, &text, site).unwrap();
        street.world.run_ok(alice, tap(&seen));
        street.world.run_for(MINUTE);
        assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));
        let former = street.world.grant_of(alice, &lent.grants[0]);
        assert_eq!(former.state, GrantState::Revoked);

        street.world.run_for(3 * DAY);
        assert!(street.world.run_ok(alice, ListUndeliveredEnds).is_empty());
    }
}

#[test]
fn a_restored_shop_withdraws_the_signs_of_the_lost_node_as_soon_as_its_relay_answers() {
    let mut street = Street::new(113_800);
    let shop = street.shop;
    let relay = street.mailbox().0;
    let backup = street.world.nodes[shop.0].backup();
    let newer = add_code(&mut street.world, shop, asking(PHONE));
    street.world.run_for(MINUTE);

    street.world.relays.down.insert(relay.clone());
    street.world.stop_and_restore(shop, backup);
    street.world.run_for(MINUTE);
    let pending = street.world.run_ok(shop, review::List);
    assert_eq!(pending.relays_with_old_codes, [relay]);

    street.world.relays.down.clear();
    street.world.run_for(5 * MINUTE);
    let pending = street.world.run_ok(shop, review::List);
    assert!(pending.relays_with_old_codes.is_empty());

    let alice = street.phone("alice", "Lyon");
    for old_sign in [&street.code.text, &newer.text] {
        assert!(street.world.scan(alice, old_sign).is_err());
    }
    street.code = street.world.run_ok(shop, command::Codes {}).remove(0);
    street.lend(alice);
    street.world.run_for(MINUTE);
    assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));
}

/// Lets the check that is due find the domain's key beside this card key, and returns the state of
/// the domain of her only company.
fn check_site(world: &mut World, customer: NodeId, site: SiteKey) -> State {
    let check = world.run_ok(customer, NextCheck(None)).expect("a claim");
    assert!(check.wait.is_zero());
    let mut listed = ListedAddresses::default();
    if let SiteKey::Named(key) = site {
        listed.card_keys.push(key);
    }
    world.run_ok(customer, RecordCheck(check, CheckResult::Named, listed));
    site_state(world, customer)
}

fn site_state(world: &mut World, customer: NodeId) -> State {
    let company = world.run_ok(customer, command::Peers {}).remove(0);
    company.domain.expect("a claim").state
}

#[test]
fn a_site_does_not_vouch_for_the_thief_of_a_backup_who_invites_her() {
    let mut street = Street::with_domain(113_900, Some("shop.example"));
    let genuine = street.site_of(street.shop);
    let thief = street.thief();
    let [alice, bob] = ["alice", "bob"].map(|name| street.world.person(name));
    street.world.pair(thief, alice);
    assert_eq!(check_site(&mut street.world, alice, genuine), State::Denied);

    // He does not keep her from the real shop either.
    let seen = street
        .world
        .scan_with_site(alice, &street.code.text, genuine)
        .unwrap();
    assert_eq!((&seen.known, &seen.unproven), (&None, &None));
    street.world.set(alice, CITY, "Lyon");
    street.world.run_ok(alice, tap(&seen));
    street.world.run_for(MINUTE);
    assert_eq!(street.customers().len(), 1);

    // The file of an older company names no card key.
    street.world.pair(thief, bob);
    assert_eq!(
        check_site(&mut street.world, bob, SiteKey::Missing),
        State::Proven
    );
}

#[test]
fn a_site_vouches_for_an_inviter_before_the_words_are_compared() {
    let mut street = Street::with_domain(113_901, Some("shop.example"));
    let site = street.site_of(street.shop);
    let alice = street.world.person("alice");
    let (_, invitation) = street.world.invitation(street.shop);
    street.world.accept_invitation(alice, &invitation);
    assert_eq!(check_site(&mut street.world, alice, site), State::Proven);
}

#[test]
fn a_new_card_key_is_checked_at_once_and_then_often_until_the_site_names_it() {
    let mut street = Street::with_domain(113_902, Some("shop.example"));
    let old = street.site_of(street.shop);
    let alice = street.world.person("alice");
    street.world.pair(street.shop, alice);
    street.world.set(alice, CITY, "Lyon");
    street.world.grant(alice, street.shop, [CITY]);
    assert_eq!(check_site(&mut street.world, alice, old), State::Proven);

    street.world.run_ok(street.shop, ReplaceCodes);
    street.world.run_for(MINUTE);
    assert_eq!(site_state(&mut street.world, alice), State::Checking);
    for _ in 0..12 {
        assert_eq!(check_site(&mut street.world, alice, old), State::Gone);
        street.world.run_for(10 * MINUTE);
    }
    let new = street.site_of(street.shop);
    assert_eq!(check_site(&mut street.world, alice, new), State::Proven);
}

#[test]
fn a_second_tap_at_a_shop_that_sleeps_on_goes_to_the_same_relationship() {
    let mut street = Street::new(96_041);
    let (alice, first) = street.waiting_loan();
    street.world.run_for(5 * DAY);
    let overdue = receipt(&mut street.world, alice, first.person);
    assert_eq!(overdue.state, CheckInState::Unanswered);

    let second = street.lend(alice);
    assert_eq!(second.person, first.person);
    assert_eq!(second.state, CheckInState::Sent, "she need not scan again");

    street.wake_shop();
    assert_eq!(street.customers().len(), 1);
}

#[test]
fn a_code_that_is_withdrawn_before_her_opening_is_read_gives_it_back_unread() {
    let mut street = Street::new(96_050);
    let alice = street.phone("alice", "Lyon");
    let seen = preview(&mut street.world, alice, &street.code.text);
    let code = street.code.id.to_full_string();
    street.world.run_ok(street.shop, RemoveCode { code });

    street.world.run_ok(alice, tap(&seen));
    street.world.run_for(2 * MINUTE);
    assert!(street.world.grants(street.shop, Direction::Held).is_empty());
    let hers = receipt(&mut street.world, alice, seen.person);
    assert_eq!(hers.state, CheckInState::GivenBack);
    let ended = street.world.grant_of(alice, &hers.grants[0]);
    assert_eq!(ended.purge, PurgeState::Confirmed);
    assert!(ended.given_back, "she has taken nothing back");
    let history = ListEntries {
        peer: None,
        since: None,
        page: full_page(),
    };
    let entries = street.world.run_ok(alice, history).items;
    let says = |id| entries.iter().any(|entry| entry.summary.0 == id);
    assert!(says("log-revoked-on-close") && !says("log-revoked"));
    assert!(street.world.run_ok(street.shop, RecentActivity).is_empty());

    let again = street.world.scan(alice, &street.code.text);
    assert_eq!(again.err(), Some(Refusal::CodeWithdrawn {}));
}

#[test]
fn a_card_of_two_weeks_takes_a_regular_and_no_stranger() {
    let mut street = Street::new(96_051);
    let regular = street.phone("regular", "Lyon");
    street.lend(regular);
    street.world.stop(regular);
    street.world.stop(street.shop);
    street.world.run_for(15 * DAY);

    let stranger = street.phone("stranger", "Nice");
    let peer = "shop".to_owned();
    let refusal = street.world.scan(stranger, &street.code.text).err();
    assert_eq!(refusal, Some(Refusal::CardExpired { peer }));

    street.world.start(regular);
    assert_eq!(street.lend(regular).delivery, Delivery::Relayed);

    // Her post could now arrive when the shop no longer stands by the card.
    street.world.stop(regular);
    street.world.run_for(16 * DAY);
    street.world.start(regular);
    let refusal = street.world.scan(regular, &street.code.text).err();
    assert!(matches!(refusal, Some(Refusal::CardExpired { .. })));
}

#[test]
fn the_thief_of_a_backup_captures_no_printed_code_with_the_site_up_or_down() {
    for is_site_up in [true, false] {
        let mut street = Street::with_domain(96_060, Some("shop.example"));
        let genuine = street.site_of(street.shop);
        let thief = street.thief();
        street.world.stop(street.shop);
        let site = if is_site_up {
            genuine
        } else {
            SiteKey::Unknown
        };

        let alice = street.phone("alice", "Lyon");
        let text = street.code.text.clone();
        let seen = street.world.scan_with_site(alice, &text, site).unwrap();
        assert_eq!(seen.is_card_key_named, is_site_up);
        street.world.run_ok(alice, tap(&seen));
        street.world.run_for(MINUTE);
        assert!(street.world.known_peers(thief).is_empty());

        // A sticker with his own key leads to the shop while its site answers, and is never verified.
        let [sticker] = street
            .world
            .run_ok(thief, command::Codes {})
            .try_into()
            .unwrap();
        let bob = street.phone("bob", "Nice");
        let seen = street
            .world
            .scan_with_site(bob, &sticker.text, site)
            .unwrap();
        assert_eq!(seen.is_card_key_named, is_site_up);
        street.world.run_ok(bob, tap(&seen));
        street.world.run_for(MINUTE);
        assert_eq!(street.world.known_peers(thief).is_empty(), is_site_up);
    }
}

#[test]
fn a_sticker_that_leaves_the_domain_out_is_refused_by_the_domain_in_its_card() {
    let mut street = Street::with_domain(96_061, Some("shop.example"));
    let site = street.site_of(street.shop);
    let thief = street.thief();
    let [his] = street
        .world
        .run_ok(thief, command::Codes {})
        .try_into()
        .unwrap();
    let with_domain = |domain: Option<&str>| {
        let code = CounterCode::find(&his.text).unwrap();
        let identity = CodeIdentity {
            domain: domain.map(str::to_owned),
            ..code.identity().clone()
        };
        let ways = Ways {
            mailboxes: code.mailboxes().to_vec(),
            ..Ways::default()
        };
        CounterCode::new(identity, ways).unwrap().to_text()
    };

    let alice = street.phone("alice", "Lyon");
    for site in [site, SiteKey::Missing] {
        let refusal = street.world.scan_with_site(alice, &with_domain(None), site);
        let site = "shop.example".to_owned();
        assert_eq!(refusal.err(), Some(Refusal::CodeNotOfSite { site }));
    }

    // His own domain names his key, and must not vouch for the one that his card claims.
    let own_site = street.site_of(thief);
    let text = with_domain(Some("thief.example"));
    let refusal = street.world.scan_with_site(alice, &text, own_site);
    let site = "thief.example".to_owned();
    assert_eq!(refusal.err(), Some(Refusal::CodeNotOfSite { site }));
}

#[test]
fn whoever_has_only_the_website_captures_no_printed_code() {
    let mut street = Street::with_domain(96_062, Some("shop.example"));
    let alice = street.phone("alice", "Lyon");
    let text = street.code.text.clone();

    // He has read the code, so he can make a card for it. He lacks only the company's key.
    let intruder = street.thief();
    for _ in 0..allod_protocol::model::limits::COMPANY_KEYS_MAX {
        street.world.run_ok(intruder, ReplaceCodes);
    }
    street.world.run_for(MINUTE);
    let [his] = street
        .world
        .run_ok(intruder, command::Codes {})
        .try_into()
        .unwrap();
    let his = CounterCode::find(&his.text).unwrap();
    let printed = CounterCode::find(&text).unwrap();
    let identity = CodeIdentity {
        id: his.identity().id,
        ..printed.identity().clone()
    };
    let ways = Ways {
        mailboxes: printed.mailboxes().to_vec(),
        ..Ways::default()
    };
    let with_his_id = CounterCode::new(identity, ways).unwrap().to_text();

    let site = street.site_of(intruder);
    let refusal = street.world.scan_with_site(alice, &with_his_id, site);
    assert_eq!(refusal.err(), Some(Refusal::CodeNotProved {}));
    let refusal = street.world.scan_with_site(alice, &text, SiteKey::Missing);
    assert!(matches!(refusal, Err(Refusal::CodeNotOfSite { .. })));
}

#[test]
fn a_regular_who_is_shown_the_card_of_a_thief_sends_nothing() {
    let mut street = Street::new(96_063);
    let alice = street.phone("alice", "Lyon");
    street.lend(alice);
    let thief = street.thief();
    let sticker = add_code(&mut street.world, thief, asking(PHONE));
    street.world.run_for(MINUTE);

    let seen = preview(&mut street.world, alice, &sticker.text);
    assert_eq!(
        (&seen.known, seen.unproven.as_deref()),
        (&None, Some("shop"))
    );
    assert!(seen.lent.is_empty());
    let posted = street.world.relays.posted.len();
    let peer = "shop".to_owned();
    let refusal = street.world.try_run(alice, tap(&seen)).err();
    assert_eq!(refusal, Some(Refusal::CardKeyUnproven { peer }));
    street.world.run_for(MINUTE);
    let since = &street.world.relays.posted[posted..];
    assert!(since.iter().all(|post| post.from != alice));
}

#[test]
fn the_code_of_a_thief_does_not_end_a_loan_that_waits_for_a_shop_with_a_website() {
    let mut street = Street::with_domain(96_065, Some("shop.example"));
    let thief = street.thief();
    let (alice, _) = street.waiting_loan();
    street
        .world
        .run_ok(thief, ManageDomain::Prove("thief.example".to_owned()));
    let sticker = add_code(&mut street.world, thief, asking(PHONE));
    street.world.run_for(4 * DAY);

    let site = street.site_of(thief);
    let seen = street
        .world
        .scan_with_site(alice, &sticker.text, site)
        .unwrap();
    let refusal = street.world.try_run(alice, tap(&seen)).err();
    assert!(matches!(refusal, Some(Refusal::CardKeyUnproven { .. })));
}

/// The card of an invitation, as its relay serves it.
fn card_of(world: &mut World, reader: NodeId, invitation: &str) -> (FiledCard, Card) {
    let scanned = parse_scanned(invitation).unwrap();
    let address = scanned.card_address(SiteKey::Unknown).unwrap();
    let filed = world
        .fetch_at_relays(reader, &scanned.named_relays(), address)
        .unwrap();
    let card = scanned.open_card(&filed, SiteKey::Unknown).unwrap();
    (FiledCard::verify(&filed).unwrap(), card)
}

/// Shows the card of an invitation after somebody who has seen that has changed it.
fn preview_refiled(
    world: &mut World,
    reader: NodeId,
    text: &str,
    change: impl FnOnce(&mut Card),
) -> PreviewView {
    let scanned = parse_scanned(text).unwrap();
    let Scanned::Invitation(invitation) = &scanned else {
        panic!("it is an invitation");
    };
    let (FiledCard { mut filing, .. }, mut card) = card_of(world, reader, text);
    change(&mut card);
    let secret = CardSecret::of_invitation(invitation);
    filing.content = CardContent::Sealed(card.seal(&secret, &mut TestRng::stream(96, "card")));

    let read = ReadCard {
        text: text.to_owned(),
        filed: FiledCard::sign(filing, &filing_key(invitation)).encode(),
        site: SiteKey::Unknown,
        checkout: None,
        relays: scanned.named_relays(),
    };
    world.run_ok(reader, read)
}

#[test]
fn whoever_files_an_invitations_card_again_shows_a_regular_no_domain_of_his() {
    let mut street = Street::with_domain(96_066, Some("shop.example"));
    let alice = street.phone("alice", "Lyon");
    street.lend(alice);
    let (_, invitation) = street.world.invitation(street.shop);
    street.world.run_for(Duration::from_secs(1));

    let genuine = preview_refiled(&mut street.world, alice, &invitation, |_| {});
    assert_eq!(genuine.domain.unwrap().0, "shop.example");

    let seen = preview_refiled(&mut street.world, alice, &invitation, |card| {
        let key = SigningIdentity::from_bytes(&[7; 32]);
        let tag = card.body.tag();
        let proof = card.domain.as_mut().unwrap();
        proof.domain = "thief.example".to_owned();
        proof.key = key.public().to_bytes();
        let statement = proof.statement(&tag, Role::Inviter);
        proof.signature = key.sign(DomainProof::SIGNATURE_DOMAIN, &statement).to_vec();
    });
    assert_eq!((seen.known.as_deref(), seen.domain), (Some("shop"), None));
}

/// Has both companies invite at the same moment, and ask for a phone number.
fn invite_at_once(world: &mut World, companies: [NodeId; 2]) -> [String; 2] {
    let tickets = companies.map(|company| {
        let invite = command::Invite {
            ask: Some(asking(PHONE)),
            ..command::Invite::new(2 * MINUTE)
        };
        world.submit(company, invite)
    });
    let texts = tickets.map(|ticket| match world.wait_for(ticket) {
        CommandResult::Answer(Ok(((_, text, _), _))) => text,
        _ => panic!("a company invites"),
    });
    world.run_for(Duration::from_secs(1));
    texts
}

#[test]
fn a_shop_does_not_stand_by_terms_that_the_thief_of_its_backup_has_signed() {
    const STRICT: &str = "SD-BASE-DP";
    let mut street = Street::new(96_067);
    let shop = street.shop;
    street.world.run_ok(shop, SetsTask::Accept(Vec::new()));
    let mallory = street.phone("mallory", "Lyon");
    street.lend(mallory);
    let thief = street.thief();
    street
        .world
        .run_ok(thief, SetsTask::Accept(vec![STRICT.to_owned()]));

    // His signature must be for the very millisecond of the shop's card.
    let (genuine, forged) = (0..25)
        .find_map(|_| {
            let [genuine, his] = invite_at_once(&mut street.world, [shop, thief]);
            let [card, forged] =
                [&genuine, &his].map(|text| card_of(&mut street.world, mallory, text).1);
            (card.body.preview.at == forged.body.preview.at).then_some((genuine, forged))
        })
        .unwrap();
    let seen = preview_refiled(&mut street.world, mallory, &genuine, |card| {
        card.terms = forged.terms;
    });

    let terms = CheckInTerms::Named(STRICT.to_owned());
    let lent = street.world.run_ok(
        mallory,
        command::CheckIn {
            terms,
            ..tap(&seen)
        },
    );
    let [grant] = lent.grants.try_into().unwrap();
    street.world.run_for(MINUTE);
    assert_eq!(street.world.rows(shop, Table::Terms), 0);
    let hers = street.world.run_ok(mallory, IssueReceipt(grant));
    assert!(hers.signatures.iter().any(Option::is_none));
}

#[test]
fn a_closed_phone_learns_the_new_key_from_a_sleeping_shop_and_the_former_never_returns() {
    let mut street = Street::new(96_064);
    let shop = street.shop;
    let alice = street.phone("alice", "Lyon");
    street.lend(alice);
    street.world.stop(alice);
    street.world.run_for(5 * MINUTE);

    let old = parse_scanned(&street.code.text).unwrap();
    let address = old.card_address(SiteKey::Unknown).unwrap();
    let filed = street
        .world
        .fetch_at_relays(alice, &old.named_relays(), address);
    street.world.run_ok(shop, ReplaceCodes);
    let new = add_code(&mut street.world, shop, asking(PHONE));
    street.world.run_for(MINUTE);
    street.world.stop(shop);

    street.world.start(alice);
    street.world.run_for(MINUTE);
    let lent = lend_by(&mut street.world, alice, &new.text);
    assert_eq!((lent.delivery, lent.grants.len()), (Delivery::Relayed, 1));

    let text = street.code.text.clone();
    let refusal = street.world.scan(alice, &text).err();
    assert_eq!(refusal, Some(Refusal::CodeWithdrawn {}));
    let replayed = ReadCard {
        text,
        filed: filed.unwrap(),
        site: SiteKey::Unknown,
        checkout: None,
        relays: Vec::new(),
    };
    let peer = "shop".to_owned();
    let refusal = street.world.try_run(alice, replayed).err();
    assert_eq!(refusal, Some(Refusal::CodeOutdated { peer }));
}

#[test]
fn the_short_number_and_the_six_words_are_not_fixed_by_her_opening() {
    let mut street = Street::new(96_070);
    let shop = street.shop;
    let (alice, _) = street.waiting_loan();
    street.world.stop(alice);

    // The same opening, read by the same shop with another random source.
    let outcomes = [1, 2].map(|draw| {
        let mut world = street.world.stopped_copy();
        world.relays = street.world.relays.clone();
        world.nodes[shop.0].rng = allod_sim::rng::TestRng::stream(draw, "shop");
        world.start(shop);
        world.start(alice);
        world.run_for(MINUTE);
        let [customer] = world.run_ok(shop, command::Peers {}).try_into().unwrap();
        let [hers] = world.run_ok(alice, command::Peers {}).try_into().unwrap();
        assert_eq!(hers.number, customer.number);
        assert!(customer.words.is_empty(), "the shop can't know her nonce");
        assert_eq!(hers.words.len(), 6);
        (hers.number, hers.words)
    });
    let [(first_number, first_words), (second_number, second_words)] = outcomes;
    assert!(first_number != second_number && first_words != second_words);
}

#[test]
fn she_reveals_her_nonce_to_no_invitation_before_the_shop_has_drawn_its_part() {
    let mut street = Street::new(96_071);
    let (_, invitation) = street.world.invitation(street.shop);
    street.world.run_for(Duration::from_secs(1));
    let (alice, _) = street.waiting_loan();

    let seen = preview(&mut street.world, alice, &invitation);
    let peer = "shop".to_owned();
    let refusal = street.world.try_run(alice, tap(&seen)).err();
    assert_eq!(refusal, Some(Refusal::OpeningUnanswered { peer }));
}

#[test]
fn a_card_stands_for_the_terms_that_it_lists_and_her_receipt_proves_that_at_once() {
    const STRICT: &str = "SD-BASE-DP";
    let mut street = Street::with_domain(96_080, Some("shop.example"));
    let shop = street.shop;
    let mut ask = asking(CITY);
    ask.terms = Some("SD-BASE-ATP-DP".to_owned());
    let code = add_code(&mut street.world, shop, ask);
    let accept = SetsTask::Accept(vec![STRICT.to_owned()]);
    street.world.run_ok(shop, accept);
    street.world.run_for(MINUTE);
    street.world.stop(shop);

    let choices = [CheckInTerms::Asked, CheckInTerms::Named(STRICT.to_owned())];
    let mut loans = Vec::new();
    for (name, terms) in ["ana", "bo"].into_iter().zip(choices) {
        let person = street.phone(name, "Lyon");
        let seen = preview(&mut street.world, person, &code.text);
        let with_terms = command::CheckIn {
            terms,
            ..tap(&seen)
        };
        let [grant] = street
            .world
            .run_ok(person, with_terms)
            .grants
            .try_into()
            .unwrap();

        let hers = street.world.run_ok(person, IssueReceipt(grant.clone()));
        let negotiation = hers.negotiation.unwrap();
        assert!(!is_built_in(&hers.grant.agreement) && negotiation.is_valid(&hers.parties));
        assert!(matches!(negotiation.steps[1].verb, Verb::AcceptByCard(_)));
        assert_eq!(negotiation.domain().unwrap().domain, "shop.example");

        let mut other_text = negotiation.clone();
        other_text.first.clauses.pop();

        assert!(!other_text.is_valid(&hers.parties));
        loans.push((person, grant));
    }

    // The shop stands by its card, although it has changed its mind since.
    street.world.set_relay_down("one", true);
    street.wake_shop();
    street.world.run_ok(shop, SetsTask::Accept(Vec::new()));
    street.world.set_relay_down("one", false);
    street.world.run_for(10 * MINUTE);
    for (person, grant) in loans {
        assert_eq!(street.world.text(shop, person, CITY), "Lyon");
        let hers = street.world.run_ok(person, IssueReceipt(grant));
        assert!(hers.signatures.iter().all(Option::is_some));
    }
}

#[test]
fn a_prekey_serves_for_three_days_after_its_card_and_is_then_gone() {
    for (days, is_taken) in [(3, true), (5, false)] {
        let mut street = Street::new(96_090);
        let (alice, _) = street.waiting_loan();
        street.world.stop(alice);
        street.withhold();
        street.wake_shop();
        street.world.run_for(days * DAY);

        street.deliver(street.openings_of(alice)[0]);
        assert_eq!(street.city_of(alice).is_some(), is_taken, "{days} days");
    }
}

#[test]
fn a_prekey_is_kept_until_its_mailbox_has_been_read_to_the_end() {
    let mut street = Street::new(96_091);
    let alice = street.phone("alice", "Lyon");
    let seen = preview(&mut street.world, alice, &street.code.text);
    street.world.run_for(2 * DAY);
    street.world.stop(street.shop);
    street.world.run_ok(alice, tap(&seen));
    street.world.run_for(MINUTE);
    street.world.stop(alice);
    street.world.run_for(5 * DAY);

    street.world.set_relay_down("one", true);
    street.wake_shop();
    street.world.run_for(DAY);
    street.world.set_relay_down("one", false);
    street.world.run_for(10 * MINUTE);
    assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));
}

#[test]
fn a_backup_holds_no_card_key_no_prekey_and_no_mailbox_for_openings() {
    let mut street = Street::new(96_092);
    let thief = street.thief();
    assert_ne!(street.site_of(thief), street.site_of(street.shop));
    assert_ne!(openings_mailbox(&street.world, thief), street.mailbox());

    let backup = street.world.nodes[street.shop.0].backup();
    let is_secret = |key: &Vec<u8>| Table::from_key(key) == Some(Table::CardSecrets);
    assert!(!backup.rows().keys().any(is_secret));
}

#[test]
fn a_relay_that_lost_its_disk_gets_the_cards_again() {
    let mut street = Street::new(96_093);
    street.world.wipe_relays();
    street.world.run_for(MINUTE);

    let alice = street.phone("alice", "Lyon");
    assert_eq!(street.lend(alice).delivery, Delivery::Delivered);
}

/// Has a phone post this many openings that each make a customer, by going back to before each tap.
fn post_many(street: &mut Street, count: usize) {
    let mallory = street.phone(&format!("mallory{}", street.world.nodes.len()), "Nowhere");
    let fresh = street.world.nodes[mallory.0].disk.clone();
    for _ in 0..count {
        street.world.connect_by_code(mallory, &street.code.text);
        street.world.run_for(Duration::from_millis(100));
        street.world.stop(mallory);
        street.world.nodes[mallory.0].disk = fresh.clone();
        street.world.start(mallory);
    }
    street.world.stop(mallory);
}

#[test]
fn a_counter_takes_200_at_once_and_then_one_in_five_minutes_with_turns_for_each_network() {
    let mut street = Street::new(96_100);
    let regular = street.phone("regular", "Metz");
    let lent = street.lend(regular);
    post_many(&mut street, 230);
    assert_eq!(street.customers().len(), 200);

    street.world.revoke(regular, &lent.grants[0]);
    assert_eq!(street.city_of(regular), None, "a revocation never waits");

    let alice = street.phone("alice", "Lyon");
    assert_eq!(street.lend(alice).delivery, Delivery::Relayed);
    street.world.run_for(10 * MINUTE);
    assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));
    assert_eq!(street.customers().len(), 202);

    // Those who wait survive a restart, and a larger allowance admits them faster.
    street.world.run_ok(street.shop, MailboxesADay(16 * 500));
    street.world.crash(street.shop);
    street.wake_shop();
    assert_eq!(street.customers().len(), 232);
}

#[test]
fn a_shop_whose_disk_is_nearly_full_says_so_and_takes_the_waiting_later() {
    let mut street = Street::new(96_101);
    let alice = street.phone("alice", "Lyon");
    let seen = preview(&mut street.world, alice, &street.code.text);
    street.world.set_low_on_space(street.shop, true);
    street.world.run_ok(alice, tap(&seen));
    street.world.run_for(MINUTE);
    assert!(street.customers().is_empty());
    let bob = street.phone("bob", "Nice");
    let refusal = street.world.scan(bob, &street.code.text).err();
    assert_eq!(refusal, Some(Refusal::CounterBusy {}));

    street.world.set_low_on_space(street.shop, false);
    street.world.run_for(MINUTE);
    assert_eq!(street.city_of(alice).as_deref(), Some("Lyon"));
}

/// The shop as shard 0, and a shard 1 with its relay, its keys and its code. Both take new
/// customers, as in an earlier version.
fn with_second_shard(seed: u64) -> (Street, NodeId) {
    let mut street = Street::new(seed);
    let world = &mut street.world;
    let second = world.node("shard", NodeKind::Company, Reach::Private);
    world.stop(second);

    // Each shard has its own mailboxes and prekeys.
    let first = &world.nodes[street.shop.0].disk;
    let mut rows = Batch::new();
    for (key, value) in first.rows() {
        let is_own = match Table::from_key(key) {
            Some(Table::PairingMailboxes) => true,
            Some(Table::CardSecrets) => key[1] == 1,
            _ => false,
        };
        if !is_own {
            rows.put(key.clone(), value.clone());
        }
    }
    let mut disk = SimDisk::new(first.vault().to_vec());
    disk.commit(&rows).unwrap();
    world.nodes[second.0].disk = disk;

    start_as_second_shard(world, second, None);
    (street, second)
}

/// Starts a stopped node as shard 1. With `published_changes` it is separated from shard 0.
fn start_as_second_shard(world: &mut World, node: NodeId, published_changes: Option<i64>) {
    world.nodes[node.0].shard = Some(ShardPlace {
        number: 1,
        published_changes,
    });
    world.start(node);
    world.run_for(MINUTE);
}

#[test]
fn a_later_shard_takes_the_openings_that_wait_for_it_and_no_new_customer_afterwards() {
    let (mut street, second) = with_second_shard(96_112);
    street.world.stop(street.shop);
    street.world.run_for(DAY / 6);
    street.world.stop(second);
    let alice = street.phone("alice", "Lyon");
    street.lend(alice);

    start_as_second_shard(&mut street.world, second, Some(1));
    assert_eq!(street.world.known_peers(second).len(), 1);
    street.wake_shop();
    for number in 0..6 {
        let person = street.phone(&format!("p{number}"), "Lyon");
        street.lend(person);
    }
    assert_eq!(street.customers().len(), 6);
    assert_eq!(street.lend(alice).delivery, Delivery::Delivered);
    assert_eq!(street.customers().len(), 6, "she stays with her shard");

    // It has stopped filing, so the card of a shop that sleeps still takes loans.
    street.world.run_for(2 * DAY);
    street.world.stop(street.shop);
    street.world.run_for(DAY / 6);
    let ben = street.phone("ben", "Nice");
    street.lend(ben);
    street.wake_shop();
    assert_eq!(street.city_of(ben).as_deref(), Some("Nice"));
    assert_eq!(street.world.known_peers(second).len(), 1);
}

#[test]
fn shards_share_the_customers_of_one_code_and_none_takes_the_opening_of_another() {
    let (mut street, second) = with_second_shard(96_110);
    let shards = [street.shop, second];
    let people = Vec::from_iter((0..12).map(|number| street.phone(&format!("p{number}"), "Lyon")));
    // The second round is that of regulars, who may get the card of either shard.
    for person in [&people[..], &people[..]].concat() {
        assert_eq!(street.lend(person).delivery, Delivery::Delivered);
    }

    for person in &people {
        let index = street.openings_of(*person)[0];
        for shard in shards {
            let mailbox = openings_mailbox(&street.world, shard);
            street.world.deliver_post(&mailbox, index, None);
        }
    }
    street.world.run_for(MINUTE);
    let counts = shards.map(|shard| street.world.known_peers(shard).len());
    assert!(
        counts[0] > 0 && counts[1] > 0 && counts[0] + counts[1] == 12,
        "{counts:?}"
    );
}

#[test]
fn a_shard_that_is_down_or_full_gets_no_new_customers() {
    for is_down in [true, false] {
        let (mut street, second) = with_second_shard(96_111);
        if is_down {
            street.world.stop(second);
        } else {
            street.world.set_low_on_space(second, true);
        }
        street.world.run_for(DAY / 6);

        for number in 0..6 {
            let person = street.phone(&format!("p{number}"), "Lyon");
            street.lend(person);
        }
        assert_eq!(street.customers().len(), 6);
    }
}

#[test]
fn a_direct_opening_is_taken_once_and_only_by_its_own_shop() {
    let mut street = Street::new(96_120);
    let shop = street.shop;
    let mut world = World::seeded(96_121);
    let direct_shop = world.company("shop");
    let bob = world.person_behind_nat("bob");
    let code = add_code(&mut world, direct_shop, asking(CITY));
    world.wiretap = Some(Vec::new());
    world.connect_by_code(bob, &code.text);
    world.run_for(MINUTE);
    let frames = world.wiretap.take().unwrap();
    let is_opening =
        |bytes: &Vec<u8>| matches!(PairRequest::decode(bytes), Ok(PairRequest::Opening(_)));
    let sent = frames
        .into_iter()
        .map(|frame| frame.bytes)
        .find(is_opening)
        .unwrap();
    assert_eq!(world.peer(direct_shop, bob).state, PeerState::Paired);

    let answer_of = |world: &mut World, shop| {
        let link = world.link_from_stranger(shop);
        let bytes = world.request_from_outside(shop, link, Channel::Pair, sent.clone());
        PairAnswer::decode(&bytes.unwrap()).unwrap()
    };
    assert_eq!(answer_of(&mut world, direct_shop), PairAnswer::Opened);
    assert_eq!(world.known_peers(direct_shop).len(), 1);
    assert_eq!(answer_of(&mut street.world, shop), PairAnswer::Failed);
}
