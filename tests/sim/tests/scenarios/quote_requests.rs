//! Quote requests and offers between a person and the companies that she is connected with.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::{
        offers::{self, Chosen, Followed, Offered, QuoteRequestSent},
        quote_requests::{
            self, BlockedDomains, DealFailure, DealState, OfferView, QuoteRequestState,
        },
        rights::Right,
    },
    model::{
        answer::{Month, MonthlyAnswers},
        refusal::{Code, Refusal},
        relay::{Area, Category, ComputedAnswer, OfferId, QuoteRequestId},
        value::Scalar,
    },
    operations::view,
    peer::domain::ManageDomain,
    sharing::terms::{self, Response, clauses::PredefinedClause, sets::SetsTask},
    step::{
        command::{self, ChooseOffer, ChosenOffer, Direction, Mode, WithAnswers},
        table::Table,
    },
    wire::{extras::Speaks, offer::Offer},
};
use allod_sim::{
    World,
    disk_attacker::{any_contains, decrypt_all_rows},
    malicious_peer::MaliciousPeer,
    network::NodeId,
    offer_fixtures::{self, KEEPS, OWN_TEXT},
    scenario::full_page,
};
use strum::IntoEnumIterator;

use super::{restore::backup, rights_answers};

pub const NAME: &str = "contact/me/name";
pub const DAY: Duration = Duration::from_secs(86_400);
const PHONE: &str = "contact/me/phone";
const SAYS: &str = "green power only";
const TERMS: &str = "SD-BASE-DP";

pub fn offer(world: &World, shop: NodeId, name: &str) -> Offer {
    offer_fixtures::offer(name, &[NAME], world.wall_clock(shop).after(DAY))
}

pub fn found(world: &mut World, person: NodeId, quote_request: QuoteRequestId) -> Vec<OfferView> {
    world.settle();
    world.run_ok(
        person,
        quote_requests::ListQuoteRequestOffers(quote_request.into()),
    )
}

pub fn choice(quote_request: QuoteRequestId, offer: OfferId) -> ChooseOffer {
    ChooseOffer {
        quote_request,
        offer: ChosenOffer::Held(offer),
        only: None,
        terms: None,
        avoided_relays: Vec::new(),
    }
}

pub fn deal(world: &mut World, person: NodeId, quote_request: QuoteRequestId) -> DealState {
    world
        .run_ok(
            person,
            quote_requests::ShowQuoteRequest(quote_request.into()),
        )
        .deal
        .expect("she chose")
        .state
}

/// Whether anything that a node's vault opens holds a text, overwritten rows included. It panics
/// unless the disk records its writes.
pub fn has_seen(world: &World, node: NodeId, text: &str) -> bool {
    any_contains(
        text,
        &decrypt_all_rows(&world.nodes[node.0].disk, &world.nodes[node.0].vault()),
    )
}

fn customer(seed: u64, terms: Option<&str>) -> (World, NodeId, NodeId, QuoteRequestId) {
    let mut world = World::seeded(seed);
    let (ana, volt) = world.paired("ana", "volt");
    world.set(ana, NAME, "Anastasia");
    world.set(ana, PHONE, "06 39 98");
    let quote_request = world.run_ok(ana, offer_fixtures::quote_request(terms)).id;
    (world, ana, volt, quote_request)
}

fn sending(quote_request: QuoteRequestId, peer: &str) -> quote_requests::SendQuoteRequest {
    let tells = vec![(ComputedAnswer::EnergyYearly, Scalar::Integer(3_000))];
    quote_requests::SendQuoteRequest {
        quote_request: quote_request.into(),
        peer: peer.to_owned(),
        tells,
        says: SAYS.to_owned(),
    }
}

fn open_at(world: &mut World, shop: NodeId) -> Vec<offers::PeerQuoteRequestView> {
    world.settle();
    world
        .run_ok(shop, offers::ListPeerQuoteRequests(full_page()))
        .items
}

fn quote(world: &mut World, shop: NodeId, offer: Offer) -> Result<OfferId, Refusal> {
    let quote_request = open_at(world, shop)[0].id.short().into();
    Ok(world
        .try_run(
            shop,
            offers::QuotePeer {
                quote_request,
                offer,
                takes_terms: true,
            },
        )?
        .id)
}

fn quoted(world: &mut World, shop: NodeId, name: &str) -> OfferId {
    quote(world, shop, offer(world, shop, name)).unwrap()
}

fn follow(world: &mut World, person: NodeId, categories: &[Category]) {
    world.run_ok(
        person,
        quote_requests::Follow {
            peer: "volt".to_owned(),
            categories: categories.to_vec(),
        },
    );
}

fn save_terms(world: &mut World, node: NodeId, name: &str, clause: &str) {
    world.run_ok(
        node,
        SetsTask::New {
            name: name.to_owned(),
            clauses: vec![clause.to_owned()],
            replace: true,
        },
    );
}

fn names(world: &mut World, person: NodeId, quote_request: QuoteRequestId) -> Vec<String> {
    let mut names: Vec<String> = found(world, person, quote_request)
        .into_iter()
        .map(|one| one.offer.name)
        .collect();
    names.sort();
    names
}

fn chosen_by(world: &mut World, shop: NodeId, offer: OfferId) -> Vec<String> {
    world
        .run_ok(shop, offers::ShowOffer(offer.into()))
        .chosen_by
        .into_iter()
        .map(|one| one.peer)
        .collect()
}

#[test]
fn the_chosen_company_gets_what_it_asked_under_her_terms_and_the_other_only_an_end() {
    let (mut world, ana, volt, quote_request) = customer(31_000, Some(TERMS));
    let [watt, ohm] = ["watt", "ohm"].map(|name| world.company(name));
    [watt, ohm]
        .into_iter()
        .for_each(|shop| world.pair(shop, ana));
    for shop in [volt, watt] {
        world.nodes[shop.0].disk.record_all_writes();
    }
    for peer in ["volt", "watt", "watt"] {
        world.run_ok(ana, sending(quote_request, peer));
    }
    assert_eq!(
        world
            .run_ok(
                ana,
                quote_requests::ShowQuoteRequest(quote_request.short().into())
            )
            .state,
        QuoteRequestState::Published
    );
    let at_volt = open_at(&mut world, volt).remove(0);
    let at_watt = open_at(&mut world, watt);
    assert!(has_seen(&world, volt, SAYS));
    assert_eq!(
        (
            at_volt.need.says.as_str(),
            at_volt.terms_code.as_deref(),
            at_watt.len()
        ),
        (SAYS, Some(TERMS), 1)
    );
    assert!(at_volt.id != quote_request && at_volt.id != at_watt[0].id && !at_volt.accepts_terms);
    let [_, _, _] = ["A", "B", "C"].map(|name| quoted(&mut world, volt, name));
    let fourth = offer(&world, volt, "D");
    assert_eq!(
        quote(&mut world, volt, fourth),
        Err(Refusal::TooManyQuotes { most: 3 })
    );
    let best = quoted(&mut world, watt, "Best");
    let seen = found(&mut world, ana, quote_request);
    assert!(seen.len() == 4 && seen.iter().all(|one| one.takes_terms && one.is_quote));

    let before = [volt, ohm].map(|shop| world.peer(shop, ana).their_sequence);
    let picked = seen.iter().find(|one| one.offer.name == "Best").unwrap().id;
    assert!(
        !world.run_ok(ana, choice(quote_request, picked)),
        "the terms are not signed yet"
    );
    let at = world
        .run_ok(ana, quote_requests::ShowQuoteRequest(quote_request.into()))
        .deal
        .unwrap()
        .at;
    world.settle();
    assert_eq!(world.text(watt, ana, NAME), "Anastasia");
    assert_eq!(world.refused(watt, ana, PHONE), Code::NoGrant);
    let grant = world.stored_grants(watt, Direction::Held).remove(0);
    assert_eq!(grant.not_after, Some(at.after(KEEPS)));
    let signed = world
        .run_ok(
            watt,
            terms::ListProposals {
                peer: None,
                state: None,
                page: full_page(),
            },
        )
        .items
        .remove(0);
    assert_eq!(
        (signed.proposal.agreement, signed.name.as_deref()),
        (Some(grant.agreement), Some(TERMS))
    );
    assert_eq!(chosen_by(&mut world, watt, best), ["ana"]);
    assert_eq!(
        world
            .run_ok(
                ana,
                quote_requests::ShowQuoteRequest(quote_request.short().into())
            )
            .state,
        QuoteRequestState::Chosen
    );

    assert_eq!(
        [volt, ohm].map(|shop| world.peer(shop, ana).their_sequence),
        [before[0] + 1, before[1]]
    );
    assert!(open_at(&mut world, volt).is_empty());
    world.run_for(Duration::from_secs(60));
    assert!(!has_seen(&world, volt, SAYS) && !has_seen(&world, watt, OWN_TEXT));
    [ana, volt, watt]
        .into_iter()
        .for_each(|node| world.verify(node));
}

#[test]
fn a_seller_gets_the_address_that_it_was_lent_before_although_her_home_is_empty() {
    const CITY: &str = "contact/me/city";

    let (mut world, ana, volt, quote_request) = customer(78_012, None);
    world.set(ana, "address/office/city", "Bristol");
    let earlier = super::postal_addresses::lend_address(
        &mut world,
        ana,
        volt,
        &[CITY],
        Mode::Once,
        "address/office",
    );
    world.revoke(ana, &earlier);
    world.run_ok(ana, sending(quote_request, "volt"));
    let offer = offer_fixtures::offer("A", &[CITY], world.wall_clock(volt).after(DAY));
    quote(&mut world, volt, offer).unwrap();

    let picked = found(&mut world, ana, quote_request)[0].id;
    world.run_ok(ana, choice(quote_request, picked));
    world.settle();
    assert_eq!(world.text(volt, ana, CITY), "Bristol");
}

#[test]
fn a_quote_request_that_is_closed_before_it_has_left_tells_nothing() {
    let (mut world, ana, volt, quote_request) = customer(31_001, None);
    world.stop(volt);
    assert_eq!(
        world.run_ok(ana, sending(quote_request, "volt")).state,
        QuoteRequestState::Queued
    );
    assert_eq!(
        world
            .run_ok(ana, quote_requests::CloseQuoteRequest(quote_request.into()))
            .state,
        QuoteRequestState::Closed
    );

    world.start(volt);
    world.run_ok(ana, command::Sync { peer: None });
    assert!(open_at(&mut world, volt).is_empty());
    assert_eq!(world.peer(ana, volt).queued, 0);
    assert_eq!(
        world
            .try_run(ana, sending(quote_request, "volt"))
            .unwrap_err()
            .code(),
        Code::Conflict
    );
}

#[test]
fn nothing_is_lent_against_her_terms_or_when_the_company_declines_them_after_all() {
    let (mut world, ana, volt, quote_request) = customer(31_002, Some(TERMS));
    follow(&mut world, ana, &[Category::Energy]);
    world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Plain")));
    let plain = found(&mut world, ana, quote_request).remove(0);
    assert!(!plain.takes_terms);
    assert!(matches!(
        world.try_run(ana, choice(quote_request, plain.id)),
        Err(Refusal::OfferAgainstTerms { .. })
    ));

    // The offer is withdrawn while her choice is on its way, so the company signs nothing by
    // itself.
    let listed = Offer {
        terms: vec![TERMS.to_owned()],
        ..offer(&world, volt, "Plain")
    };
    let own = world.run_ok(volt, offers::PublishOffer(listed)).id;
    let seen = found(&mut world, ana, quote_request).remove(0).id;
    world.cut(ana, volt);
    world.run_ok(volt, offers::WithdrawOffer(own.to_full_string()));
    world.run_ok(ana, choice(quote_request, seen));
    world.crash(ana);
    world.start(ana);
    world.heal();
    world.run_for(Duration::from_secs(600));
    assert!(matches!(
        deal(&mut world, ana, quote_request),
        DealState::AwaitsTerms(_)
    ));
    assert_eq!(chosen_by(&mut world, volt, own), ["ana"]);
    let id = world
        .run_ok(
            volt,
            terms::ListProposals {
                peer: None,
                state: None,
                page: full_page(),
            },
        )
        .items[0]
        .proposal
        .shown_id
        .to_full_string();
    world.run_ok(
        volt,
        terms::Reply {
            id,
            response: Response::Decline,
        },
    );
    world.settle();
    assert_eq!(
        deal(&mut world, ana, quote_request),
        DealState::Failed(DealFailure::TermsDeclined)
    );
    assert!(
        world.grants(ana, Direction::Given).is_empty()
            && chosen_by(&mut world, volt, own).is_empty()
    );

    world.run_ok(volt, SetsTask::Accept(vec![TERMS.to_owned()]));
    world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Plain")));
    let again = found(&mut world, ana, quote_request).remove(0).id;
    world.run_ok(ana, choice(quote_request, again));
    world.settle();
    assert_eq!(world.text(volt, ana, NAME), "Anastasia");
}

#[test]
fn a_waiting_choice_ends_with_the_quote_request_the_offer_or_the_relationship() {
    for why in [
        DealFailure::Cancelled,
        DealFailure::OfferEnded,
        DealFailure::SellerGone,
        DealFailure::CannotLend,
    ] {
        let (mut world, ana, volt, quote_request) = customer(31_003, Some(TERMS));
        world.run_ok(ana, sending(quote_request, "volt"));
        let short = offer_fixtures::offer(
            "Short",
            &[NAME],
            world.wall_clock(volt).after(Duration::from_secs(600)),
        );
        quote(&mut world, volt, short).unwrap();
        let seen = found(&mut world, ana, quote_request).remove(0).id;
        world.stop(volt);
        world.run_ok(ana, choice(quote_request, seen));
        assert!(matches!(
            world.try_run(ana, choice(quote_request, seen)),
            Err(Refusal::ChoiceWaits { .. })
        ));

        match why {
            DealFailure::Cancelled => {
                drop(world.run_ok(ana, quote_requests::CloseQuoteRequest(quote_request.into())))
            }
            DealFailure::SellerGone => world.forget(ana, volt),
            DealFailure::CannotLend => world.remove(ana, NAME),
            _ => world.run_for(Duration::from_secs(601)),
        }

        world.start(volt);
        world.run_for(Duration::from_secs(400));
        assert_eq!(deal(&mut world, ana, quote_request), DealState::Failed(why));
        assert!(world.grants(volt, Direction::Held).is_empty(), "{why:?}");
    }
}

#[test]
fn a_late_loan_has_the_end_and_the_terms_that_she_saw() {
    for is_changed in [false, true] {
        let (mut world, ana, volt, _) = customer(31_014, None);
        let save = |world: &mut World, clause| save_terms(world, ana, "mine", clause);
        save(&mut world, "no-sharing");
        let quote_request = world
            .run_ok(ana, offer_fixtures::quote_request(Some("mine")))
            .id;
        world.run_ok(ana, sending(quote_request, "volt"));
        quoted(&mut world, volt, "Quote");
        let seen = found(&mut world, ana, quote_request).remove(0).id;

        // This loan keeps her restored home waiting for her yes.
        world.set(ana, "contact/me/nickname", "An");
        world.grant(ana, volt, ["contact/me/nickname"]);
        world.settle();
        let copy = backup(&world, ana);
        world.stop_and_restore(ana, copy);
        world.run_for(Duration::from_secs(600));
        world.run_ok(ana, choice(quote_request, seen));
        let at = world
            .run_ok(ana, quote_requests::ShowQuoteRequest(quote_request.into()))
            .deal
            .unwrap()
            .at;
        assert_eq!(
            deal(&mut world, ana, quote_request),
            DealState::AwaitsSeller,
            "a restored home lends nothing yet"
        );

        if is_changed {
            save(&mut world, "no-ads");
        }

        world.run_for(Duration::from_secs(3_600));
        world.resume(ana, volt);
        world.settle();
        world.run_ok(ana, command::Sync { peer: None });
        world.run_for(Duration::from_secs(600));
        let ends = Vec::from_iter(
            world
                .stored_grants(ana, Direction::Given)
                .iter()
                .filter_map(|grant| grant.not_after),
        );
        assert_eq!(
            ends,
            if is_changed {
                Vec::new()
            } else {
                vec![at.after(KEEPS)]
            }
        );
        assert_eq!(
            deal(&mut world, ana, quote_request) == DealState::Failed(DealFailure::CannotLend),
            is_changed
        );
    }
}

#[test]
fn a_choice_lends_under_the_terms_of_its_preview_and_not_under_an_old_counter_offer() {
    let (mut world, ana, volt, quote_request) = customer(31_015, None);
    world.run_ok(
        ana,
        SetsTask::Default {
            name: TERMS.to_owned(),
            scope: terms::sets::ALL.to_owned(),
        },
    );
    save_terms(&mut world, volt, "weak", "no-sharing");

    let hers = world.run_ok(
        ana,
        terms::Propose {
            peer: "volt".into(),
            terms: TERMS.into(),
            until: None,
        },
    );
    world.settle();

    let id = world
        .run_ok(
            volt,
            terms::ListProposals {
                peer: None,
                state: None,
                page: full_page(),
            },
        )
        .items[0]
        .proposal
        .shown_id
        .to_full_string();

    world.run_ok(
        volt,
        terms::Reply {
            id,
            response: Response::Counter("weak".to_owned()),
        },
    );
    world.settle();
    world.run_ok(
        ana,
        terms::Reply {
            id: hers.proposal.shown_id.to_full_string(),
            response: Response::Accept,
        },
    );
    world.run_ok(ana, sending(quote_request, "volt"));
    quoted(&mut world, volt, "Quote");
    let seen = found(&mut world, ana, quote_request).remove(0).id;
    assert_eq!(
        world
            .run_ok(
                ana,
                quote_requests::PreviewChoice(choice(quote_request, seen))
            )
            .terms
            .name,
        TERMS
    );

    world.run_ok(ana, choice(quote_request, seen));
    world.settle();
    let agreement = Some(world.stored_grants(ana, Direction::Given)[0].agreement);
    let signed = world
        .run_ok(
            ana,
            terms::ListProposals {
                peer: None,
                state: None,
                page: full_page(),
            },
        )
        .items;
    assert_eq!(
        signed
            .iter()
            .find(|one| one.proposal.agreement == agreement)
            .unwrap()
            .name
            .as_deref(),
        Some(TERMS)
    );
}

#[test]
fn a_delicate_thing_is_lent_only_by_name_and_an_answer_only_once() {
    const INCOME: &str = "answer/income/monthly";
    let (mut world, ana, volt, quote_request) = customer(31_004, None);
    world.run_ok(ana, sending(quote_request, "volt"));
    let curious = offer_fixtures::offer(
        "Curious",
        &[NAME, PHONE, INCOME],
        world.wall_clock(volt).after(DAY),
    );
    quote(&mut world, volt, curious).unwrap();
    let seen = found(&mut world, ana, quote_request).remove(0).id;
    let month = Month {
        year: 2026,
        month: 12,
        ends: world.wall_clock(ana).after(DAY),
    };

    let answers = MonthlyAnswers {
        month,
        typed: Vec::new(),
        values: vec![(
            ComputedAnswer::IncomeMonthly,
            Scalar::Text("2000 EUR".into()),
        )],
    };
    let only = |paths: Option<&[&str]>| {
        let only = paths.map(|paths| paths.iter().map(|path| path.parse().unwrap()).collect());
        WithAnswers(
            answers.clone(),
            ChooseOffer {
                only,
                ..choice(quote_request, seen)
            },
        )
    };
    assert!(matches!(
        world.try_run(ana, only(None)),
        Err(Refusal::OfferAsksDelicate { .. })
    ));
    assert!(matches!(
        world.try_run(ana, only(Some(&["contact/me/city"]))),
        Err(Refusal::OfferDoesNotAsk { .. })
    ));
    assert!(world.run_ok(ana, only(Some(&[INCOME, NAME]))));

    world.settle();
    assert_eq!(
        [INCOME, NAME].map(|path| world.text(volt, ana, path)),
        ["2000 EUR", "Anastasia"]
    );
    assert_eq!(world.refused(volt, ana, PHONE), Code::NoGrant);
    assert_eq!(
        world
            .grants(volt, Direction::Held)
            .iter()
            .filter(|grant| grant.mode == Mode::Once)
            .count(),
        1
    );
}

#[test]
fn only_followers_get_standing_offers_with_their_replacements_and_withdrawals() {
    let (mut world, ana, volt, quote_request) = customer(31_005, None);
    let bob = world.person("bob");
    world.pair(volt, bob);
    world.settle();
    let before = world.peer(bob, volt).their_sequence;
    world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Flat")));
    world.run_ok(
        volt,
        offers::PublishOffer(Offer {
            category: Category::Phone,
            ..offer(&world, volt, "Calls")
        }),
    );
    let paris = Offer {
        areas: Area::parse("FR-75").into_iter().collect(),
        ..offer(&world, volt, "Paris")
    };
    world.run_ok(volt, offers::PublishOffer(paris));
    assert!(names(&mut world, ana, quote_request).is_empty());
    follow(&mut world, ana, &[Category::Energy]);
    let old = found(&mut world, ana, quote_request).remove(0).id;
    assert_eq!(
        world.run_ok(ana, quote_requests::ListFollowed)[0]
            .offers
            .len(),
        2
    );

    let night = world
        .run_ok(volt, offers::PublishOffer(offer(&world, volt, "Night")))
        .id;
    world.run_ok(
        volt,
        offers::PublishOffer(offer_fixtures::offer(
            "Flat",
            &[NAME, PHONE],
            world.wall_clock(volt).after(DAY),
        )),
    );
    assert_eq!(names(&mut world, ana, quote_request), ["Flat", "Night"]);
    assert!(matches!(
        world.try_run(ana, choice(quote_request, old)),
        Err(Refusal::NoSuchOffer { .. })
    ));
    world.run_ok(volt, offers::WithdrawOffer(night.short()));
    assert_eq!(names(&mut world, ana, quote_request), ["Flat"]);
    assert_eq!(world.peer(bob, volt).their_sequence, before);

    world.run_ok(volt, ManageDomain::Prove("shop.volt.example".to_owned()));
    world.run_ok(ana, BlockedDomains::Add("Volt.example".to_owned()));
    assert!(names(&mut world, ana, quote_request).is_empty());
    follow(&mut world, ana, &[]);
    world.settle();
    let before = world.peer(ana, volt).their_sequence;
    world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Late")));
    world.settle();
    assert_eq!(
        (
            world.peer(ana, volt).their_sequence,
            world.rows(ana, Table::FollowedOffers)
        ),
        (before, 0)
    );
}

#[test]
fn more_followers_than_one_step_takes_all_get_an_offer_although_the_company_crashes() {
    let mut world = World::seeded(31_006);
    let volt = world.company("volt");
    let people: Vec<NodeId> = (0..52)
        .map(|number| world.person(&format!("p{number}")))
        .collect();
    for person in &people {
        world.pair(volt, *person);
        follow(&mut world, *person, &Vec::from_iter(Category::iter()));
    }

    world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Flat")));
    world.crash(volt);
    world.start(volt);
    world.run_for(Duration::from_secs(60));
    assert!(
        people
            .iter()
            .all(|person| world.rows(*person, Table::FollowedOffers) == 1)
    );
}

#[test]
fn a_restored_company_gets_the_following_and_the_choice_again_and_what_it_lost_ends() {
    let (mut world, ana, volt, quote_request) = customer(31_007, None);
    let flat = world
        .run_ok(volt, offers::PublishOffer(offer(&world, volt, "Flat")))
        .id;
    let copy = backup(&world, volt);
    follow(&mut world, ana, &[Category::Energy]);
    let first = world.run_ok(ana, offer_fixtures::quote_request(None)).id;
    let seen = found(&mut world, ana, first).remove(0).id;
    assert!(world.run_ok(ana, choice(first, seen)));

    world.run_ok(ana, sending(quote_request, "volt"));
    world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Lost")));
    quoted(&mut world, volt, "Lost too");
    assert_eq!(names(&mut world, ana, quote_request).len(), 3);

    world.stop_and_restore_unannounced(volt, copy);
    world.run_for(Duration::from_secs(600));
    assert_eq!(
        names(&mut world, ana, quote_request).len(),
        3,
        "a claim changes nothing"
    );

    world.confirm_restore(ana, volt);
    assert_eq!(names(&mut world, ana, quote_request), ["Flat"]);
    assert!(
        open_at(&mut world, volt).is_empty()
            && world
                .run_ok(ana, quote_requests::ShowQuoteRequest(quote_request.into()))
                .sent
                .is_empty()
    );
    assert_eq!(chosen_by(&mut world, volt, flat), ["ana"]);
}

#[test]
fn a_restored_person_revives_nothing_that_she_ended_and_gets_her_quotes_again() {
    let (mut world, ana, volt, closed) = customer(31_008, None);
    world.run_ok(ana, sending(closed, "volt"));
    let kept = world.run_ok(ana, offer_fixtures::quote_request(None)).id;
    world.run_ok(ana, sending(kept, "volt"));
    follow(&mut world, ana, &[Category::Energy]);
    world.settle();
    let copy = backup(&world, ana);
    world.run_ok(ana, quote_requests::CloseQuoteRequest(closed.into()));
    follow(&mut world, ana, &[]);
    quoted(&mut world, volt, "Quote");
    let later = world.run_ok(ana, offer_fixtures::quote_request(None)).id;
    world.run_ok(ana, sending(later, "volt"));
    world.stop_and_restore(ana, copy);
    world.run_for(Duration::from_secs(600));
    assert_eq!(open_at(&mut world, volt).len(), 1);
    assert_eq!(names(&mut world, ana, kept), ["Quote"]);
    assert_eq!(
        world
            .run_ok(ana, quote_requests::ShowQuoteRequest(closed.into()))
            .state,
        QuoteRequestState::Private
    );
    assert!(world.run_ok(ana, quote_requests::ListFollowed).is_empty());
}

#[test]
fn a_choice_that_she_cancelled_after_her_backup_lends_nothing() {
    let (mut world, ana, volt, quote_request) = customer(31_013, Some(TERMS));
    world.run_ok(volt, SetsTask::Accept(vec![TERMS.to_owned()]));
    world.run_ok(ana, sending(quote_request, "volt"));
    quoted(&mut world, volt, "Quote");
    let seen = found(&mut world, ana, quote_request).remove(0).id;
    world.stop(volt);
    world.run_ok(ana, choice(quote_request, seen));
    let copy = backup(&world, ana);
    world.run_ok(ana, quote_requests::CloseQuoteRequest(quote_request.into()));
    world.stop_and_restore(ana, copy);
    world.start(volt);
    world.run_for(Duration::from_secs(600));
    assert_eq!(
        deal(&mut world, ana, quote_request),
        DealState::Failed(DealFailure::Cancelled)
    );
    assert!(world.grants(volt, Direction::Held).is_empty());
}

#[test]
fn the_end_of_a_relationship_or_of_their_time_leaves_no_quote_requests_and_offers() {
    for is_forgotten in [true, false] {
        let (mut world, ana, volt, quote_request) = customer(31_009, None);
        world.run_ok(ana, sending(quote_request, "volt"));
        follow(&mut world, ana, &[Category::Energy]);
        world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Flat")));
        quoted(&mut world, volt, "Quote");
        assert_eq!(names(&mut world, ana, quote_request).len(), 2);

        if is_forgotten {
            world.forget(volt, ana);
            assert!(names(&mut world, ana, quote_request).is_empty());
            assert_eq!(
                [ana, volt].map(|node| world.rows(node, Table::Cases)),
                [0, 0]
            );
            continue;
        }

        for days in [40, 140] {
            [ana, volt]
                .into_iter()
                .for_each(|node| world.set_clock_ahead(node, days * 86_400_000));
            world.run_for(Duration::from_secs(7_200));
            assert!(open_at(&mut world, volt).is_empty());
        }

        let tables = [
            Table::QuoteRequests,
            Table::FollowedOffers,
            Table::Offers,
            Table::OfferIndex,
            Table::CaseIds,
        ];
        assert!(
            tables
                .iter()
                .all(|table| world.rows(ana, *table) + world.rows(volt, *table) == 0)
        );
    }
}

#[test]
fn a_lying_company_cannot_push_offers_or_change_the_one_that_she_saw() {
    let (mut world, ana, volt, quote_request) = customer(31_010, None);
    world.run_ok(ana, sending(quote_request, "volt"));
    let theirs = open_at(&mut world, volt)[0].id;
    let mut evil = MaliciousPeer::take_over(&mut world, volt, ana);
    let mut offers =
        |world: &mut World, id: u8, quote_request: Option<QuoteRequestId>, asks: &[&str]| {
            let offer = Offer {
                issued: world.wall_clock(volt),
                ..offer_fixtures::offer("Offer", asks, world.wall_clock(volt).after(DAY))
            };
            evil.append_and_send(
                world,
                &Body::Offered(Offered {
                    id: [id; 16].into(),
                    quote_request,
                    takes_quote_request_terms: false,
                    offer,
                }),
                None,
            );
        };
    offers(&mut world, 0, None, &[NAME]);
    offers(&mut world, 0, Some(quote_request), &[NAME]);
    assert!(
        found(&mut world, ana, quote_request).is_empty()
            && world.rows(ana, Table::FollowedOffers) == 0
    );
    (0..5).for_each(|id| offers(&mut world, id, Some(theirs), &[NAME]));
    assert_eq!(found(&mut world, ana, quote_request).len(), 3);

    follow(&mut world, ana, &[Category::Energy]);
    offers(&mut world, 9, None, &[NAME]);
    let seen = found(&mut world, ana, quote_request)
        .into_iter()
        .find(|one| !one.is_quote)
        .unwrap()
        .id;
    offers(&mut world, 9, None, &[NAME, PHONE]);
    assert!(matches!(
        world.try_run(ana, choice(quote_request, seen)),
        Err(Refusal::NoSuchOffer { .. })
    ));
    // Her own entry was never acknowledged, so that session does not last.
    evil = MaliciousPeer::take_over(&mut world, volt, ana);
    let offer = Offer {
        issued: world.wall_clock(volt),
        ..offer(&world, volt, "More")
    };
    let more = |id| Offered {
        id: [id; 16].into(),
        quote_request: None,
        takes_quote_request_terms: false,
        offer: offer.clone(),
    };
    let written: Vec<u64> = (10..70)
        .map(|id| evil.append_entry(&mut world, &Body::Offered(more(id)), None))
        .collect();
    let message = evil.message(&world, evil.entries(&world, written[0]..=written[59]));
    evil.send_sync(&mut world, &message);
    assert_eq!(world.rows(ana, Table::FollowedOffers), offers::STANDING_MAX);
}

#[test]
fn a_lying_customer_cannot_flood_a_company_or_choose_anothers_quote() {
    let (mut world, ana, volt, quote_request) = customer(31_011, None);
    let eve = world.person("eve");
    world.pair(volt, eve);
    world.run_ok(ana, sending(quote_request, "volt"));
    let hers = quoted(&mut world, volt, "For Ana");
    world.run_ok(volt, offers::PublishOffer(offer(&world, volt, "Flat")));
    let mut evil = MaliciousPeer::take_over(&mut world, eve, volt);
    evil.append_and_send(
        &mut world,
        &Body::Chosen(Chosen {
            offer: hers,
            stands: true,
        }),
        None,
    );
    assert!(chosen_by(&mut world, volt, hers).is_empty());

    let area = Area::parse("FR").unwrap();
    let terms = vec![
        PredefinedClause::by_keyword("no-sharing")
            .unwrap()
            .to_clause(),
    ];
    let before = world.peer(volt, eve).our_sequence;
    for id in 0..60 {
        let area = area.clone();
        let terms = terms.clone();
        let category = Category::Energy;
        let body = QuoteRequestSent {
            quote_request: [id; 16].into(),
            category,
            area,
            last_day: u16::MAX,
            terms,
        };
        evil.append_and_send(&mut world, &Body::QuoteRequestSent(body), None);
        let categories = Vec::from_iter((id % 2 == 0).then_some(category));
        evil.append_and_send(&mut world, &Body::Followed(Followed { categories }), None);
    }
    assert_eq!(open_at(&mut world, volt).len(), 1 + 48);
    assert_eq!(
        world.peer(volt, eve).our_sequence,
        before + 4,
        "it answers eight changes of mind a day"
    );
}

#[test]
fn nothing_is_written_to_a_company_whose_program_is_too_old() {
    let (mut world, ana, volt, quote_request) = customer(31_012, None);
    follow(&mut world, ana, &[Category::Phone]);
    world.settle();
    MaliciousPeer::take_over(&mut world, volt, ana).append_and_send(
        &mut world,
        &Body::Speaks(Speaks::default()),
        None,
    );
    let too_old = Some(Refusal::PeerTooOld {
        peer: "volt".to_owned(),
    });
    assert_eq!(
        world.try_run(ana, sending(quote_request, "volt")).err(),
        too_old
    );

    let following = quote_requests::Follow {
        peer: "volt".to_owned(),
        categories: vec![Category::Energy],
    };
    assert_eq!(world.try_run(ana, following).err(), too_old);

    follow(&mut world, ana, &[]);
    assert!(world.run_ok(ana, quote_requests::ListFollowed).is_empty());
    assert_eq!(
        world
            .run_ok(ana, quote_requests::ShowQuoteRequest(quote_request.into()))
            .state,
        QuoteRequestState::Private
    );
}

#[test]
fn a_quote_request_is_in_her_export_and_in_the_answers_to_access_and_erasure() {
    let (mut world, ana, volt, quote_request) = customer(48_501, None);
    world.run_ok(ana, sending(quote_request, "volt"));
    follow(&mut world, ana, &[Category::Energy]);
    let exported = world
        .run_ok(
            ana,
            view::Export {
                kind: None,
                page: full_page(),
            },
        )
        .items;
    let [quote_request] = &Vec::from_iter(
        exported
            .iter()
            .filter(|one| one.record.kind.as_str() == "intent"),
    )[..] else {
        panic!("one")
    };
    assert!(
        quote_request
            .fields
            .iter()
            .any(|(_, field)| field.value.to_string().contains(SAYS))
    );

    quoted(&mut world, volt, "For Ana");
    let access = rights_answers::ask(&mut world, ana, "volt", Right::Access, &[]);
    rights_answers::done(&mut world, volt, access);
    assert!(
        world
            .gifts(ana)
            .values()
            .any(|view| view.value.to_string() == SAYS)
    );
    let erasure = rights_answers::ask(&mut world, ana, "volt", Right::Erase, &[]);
    rights_answers::done(&mut world, volt, erasure);
    assert!(open_at(&mut world, volt).is_empty() && world.rows(volt, Table::Offers) == 0);
}

#[test]
fn a_company_keeps_a_quote_request_for_33_days_at_most_even_if_the_customers_clock_was_ahead() {
    let mut world = World::seeded(91_230_551);
    let (ana, volt) = world.paired("ana", "volt");
    world.set_clock_ahead(ana, 9 * 86_400_000);
    let quote_request = world.run_ok(ana, offer_fixtures::quote_request(None)).id;
    world.run_ok(ana, sending(quote_request, "volt"));
    world.set_clock_ahead(ana, 0);
    assert_eq!(open_at(&mut world, volt).len(), 1);

    world.run_for(34 * DAY);
    assert!(open_at(&mut world, volt).is_empty());
    // The end of a quote request that the company no longer knows does no harm.
    assert!(
        world
            .run_ok(ana, quote_requests::ShowQuoteRequest(quote_request.into()))
            .ended
            .is_none()
    );

    world.run_ok(ana, quote_requests::CloseQuoteRequest(quote_request.into()));
    world.settle();
    assert_eq!(world.peer(ana, volt).queued, 0);
    world.verify(volt);
}

#[test]
#[should_panic(expected = "record_all_writes")]
fn a_disk_that_records_nothing_cannot_be_searched() {
    let (world, _, volt, _) = customer(31_900, None);
    assert!(!has_seen(&world, volt, SAYS));
}
