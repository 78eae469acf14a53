//! Tests that terms bind only when both sides signed the same text, and survive restores and the
//! relationship's end.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    model::{limits::PROOF_RETENTION, refusal::Refusal},
    peer::relationship::Relationship,
    sharing::{
        agreement,
        grant::hex,
        terms::{
            DomainSignature, ListProposals, Negotiation, NegotiationState, PROPOSALS_MAX, Parties,
            Proposal, Propose, Reply, Response, SIGNED_AS, ShowProposal, Verb,
            receipt::{IssueReceipt, LoanSigned},
            sets::SetsTask,
        },
    },
    step::command::{self, Command, NodeKind},
};
use allod_sim::{
    World,
    malicious_peer::MaliciousPeer,
    network::NodeId,
    node::Reach,
    scenario::{GrantOptions, full_page},
};

use super::restore::backup;

const CITY: &str = "contact/me/city";
const STRICT: &str = "SD-BASE-DP";
const LAX: &str = "SD-BASE-ATP-DP";
const A_WHILE: Duration = Duration::from_secs(900);

fn paired(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let alice = world.node("alice", NodeKind::Person, Reach::Anyone);
    let shop = world.company("shop");
    world.pair(alice, shop);
    world.set(alice, CITY, "Lyon");
    world.settle();
    (world, alice, shop)
}

fn propose(world: &mut World, alice: NodeId, terms: &str) -> String {
    let task = Propose {
        peer: "shop".into(),
        terms: terms.to_owned(),
        until: None,
    };
    world
        .try_run(alice, task)
        .unwrap()
        .proposal
        .shown_id
        .to_full_string()
}

fn reply(world: &mut World, node: NodeId, id: &str, response: Response) -> Result<String, Refusal> {
    world
        .try_run(
            node,
            Reply {
                id: id.to_owned(),
                response,
            },
        )
        .map(|view| view.proposal.shown_id.to_full_string())
}

fn show(world: &mut World, node: NodeId, id: &str) -> Proposal {
    world
        .try_run(node, ShowProposal(id.into()))
        .unwrap()
        .proposal
}

fn count(world: &mut World, node: NodeId) -> usize {
    world
        .try_run(
            node,
            ListProposals {
                peer: None,
                state: None,
                page: full_page(),
            },
        )
        .unwrap()
        .items
        .len()
}

fn counter() -> Response {
    Response::Counter(LAX.to_owned())
}

fn prefer(world: &mut World, alice: NodeId, name: &str, scope: &str) {
    world
        .try_run(
            alice,
            SetsTask::Default {
                name: name.to_owned(),
                scope: scope.to_owned(),
            },
        )
        .unwrap();
}

/// The agreement that a command lends under, or the id of its refusal.
fn lent(
    world: &mut World,
    alice: NodeId,
    command: impl Command<Output = command::GrantedView>,
) -> Result<String, &'static str> {
    let granted = world
        .try_run(alice, command)
        .map_err(|refusal| refusal.id())?;
    Ok(world.grant_of(alice, &granted.grant).agreement)
}

fn lend(world: &mut World, alice: NodeId, to: NodeId) -> Result<String, &'static str> {
    let command = world.grant_command(alice, to, &[CITY], &GrantOptions::default());
    lent(world, alice, command)
}

#[test]
fn a_counter_offer_is_refused_and_the_persons_own_terms_end_up_signed() {
    let (mut world, alice, shop) = paired(2_201);
    prefer(&mut world, alice, STRICT, "all");
    assert_eq!(lend(&mut world, alice, shop), Err("terms-not-signed"));

    let id = propose(&mut world, alice, STRICT);
    assert_eq!(lend(&mut world, alice, shop), Err("terms-awaited"));
    assert!(matches!(
        reply(&mut world, alice, &id, Response::Accept),
        Err(Refusal::OtherSidesStep { .. })
    ));

    reply(&mut world, shop, &id, counter()).unwrap();
    assert_eq!(lend(&mut world, alice, shop), Err("terms-differ"));
    reply(&mut world, alice, &id, Response::Decline).unwrap();
    assert!(matches!(
        reply(&mut world, shop, &id, counter()),
        Err(Refusal::OneCounterOffer { .. })
    ));

    reply(&mut world, shop, &id, Response::Accept).unwrap();
    let [hers, its] = [alice, shop].map(|node| show(&mut world, node, &id));
    assert_eq!(
        (&hers.body, hers.body.text()),
        (&its.body, &hers.body.first)
    );
    assert_eq!(
        lend(&mut world, alice, shop),
        Ok(hex(&its.agreement.unwrap()))
    );
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
}

#[test]
fn the_narrowest_default_decides_and_nothing_falls_back_to_weaker_terms() {
    let (mut world, alice, shop) = paired(2_202);
    world
        .try_run(shop, SetsTask::Accept(vec![LAX.to_owned()]))
        .unwrap();
    let [lax, strict] = [LAX, STRICT].map(|terms| propose(&mut world, alice, terms));
    assert_eq!(
        world.inspect(alice, |tx| Relationship::resolve(tx, "shop")
            .unwrap()
            .their_terms
            .0),
        [LAX]
    );

    reply(&mut world, shop, &strict, Response::Decline).unwrap();
    prefer(&mut world, alice, LAX, "all");
    prefer(&mut world, alice, STRICT, "promotion");
    assert_eq!(
        lend(&mut world, alice, shop),
        Ok(hex(&show(&mut world, shop, &lax).agreement.unwrap()))
    );

    prefer(&mut world, alice, STRICT, "everyday");
    assert_eq!(lend(&mut world, alice, shop), Err("terms-refused"));
    let posing = world.node("posing", NodeKind::Agent, Reach::Anyone);
    world.pair(alice, posing);
    assert_eq!(lend(&mut world, alice, posing), Err("terms-cannot-sign"));

    world
        .try_run(
            alice,
            SetsTask::New {
                name: "mine".into(),
                clauses: vec!["no-ads".into()],
                replace: false,
            },
        )
        .unwrap();
    prefer(&mut world, alice, "mine", "delivery");
    world.remove(alice, "terms/mine");
    assert_eq!(lend(&mut world, alice, shop), Err("terms-default-gone"));
}

#[test]
fn the_terms_of_an_ask_are_its_one_counter_offer_and_hold_for_it_alone() {
    let (mut world, alice, shop) = paired(2_203);
    let mut lending = world
        .grant_command(shop, alice, &[CITY], &GrantOptions::default())
        .lending;
    lending.terms = Some(LAX.to_owned());
    world.run_ok(
        shop,
        command::Ask {
            lending,
            optional: Vec::new(),
            reason: None,
            benefit: None,
            lease: None,
        },
    );
    let ask = world.asks(alice).remove(0).ask;

    let answer = || command::AnswerAsk {
        ask: ask.clone(),
        only: Vec::new(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: None,
    };
    assert_eq!(lent(&mut world, alice, answer()), Err("terms-differ"));

    let hers = reply(&mut world, alice, &ask, Response::Decline).unwrap();
    assert!(matches!(
        reply(&mut world, shop, &hers, counter()),
        Err(Refusal::OneCounterOffer { .. })
    ));
    assert_eq!(lent(&mut world, alice, answer()), Err("terms-awaited"));

    let its = reply(&mut world, alice, &ask, Response::Accept).unwrap();
    assert_eq!(
        lent(&mut world, alice, answer()),
        Ok(hex(&show(&mut world, shop, &its).agreement.unwrap()))
    );
    assert_eq!(
        lend(&mut world, alice, shop),
        Ok(hex(&agreement::built_in_hash()))
    );
}

#[test]
fn a_company_gets_nothing_agreed_that_the_person_did_not_sign() {
    let (mut world, alice, shop) = paired(2_204);
    let id = propose(&mut world, alice, STRICT);
    reply(&mut world, shop, &id, counter()).unwrap();
    reply(&mut world, alice, &id, Response::Decline).unwrap();
    let honest = show(&mut world, alice, &id).body;
    let peer = world.inspect(shop, |tx| Relationship::resolve(tx, "alice").unwrap());
    let now = world.wall_clock(shop);
    let then = |verb, change: &dyn Fn(&mut Negotiation)| {
        let mut body = honest.clone();
        change(&mut body);
        body.sign(&Parties::new(&peer, false), verb, now, |bytes| {
            peer.signing_identity().sign(SIGNED_AS, bytes)
        });
        body
    };
    let mut vouched = then(Verb::Accept, &|_| {});
    let key = peer.my_key().to_bytes();
    vouched.steps[3].domain = Some(DomainSignature {
        domain: "bank.example".into(),
        key,
        signature: vec![0; 64],
    });
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);

    for (lie, body) in [
        ("a second counter-offer", then(Verb::Counter, &|_| {})),
        (
            "another sentence",
            then(Verb::Accept, &|body| {
                body.first.clauses[0].sentences[1].1.push('!')
            }),
        ),
        (
            "another end",
            then(Verb::Accept, &|body| body.until = Some(now)),
        ),
        (
            "her yes in its own hand",
            then(Verb::Accept, &|body| body.steps.truncate(2)),
        ),
        (
            "an earlier state",
            then(Verb::Counter, &|body| body.steps.truncate(1)),
        ),
        (
            "her signatures on another proposal",
            then(Verb::Accept, &|body| body.first.salt = [7; 16]),
        ),
        ("a domain that did not sign", vouched),
    ] {
        evil.append_and_send(&mut world, &Body::Terms(body), None);
        assert!(
            show(&mut world, alice, &id).body == honest && count(&mut world, alice) == 1,
            "{lie}"
        );
    }

    for verb in [Verb::Accept, Verb::Decline] {
        evil.append_and_send(&mut world, &Body::Terms(then(verb, &|_| {})), None);
        assert_eq!(
            show(&mut world, alice, &id).body.state(),
            NegotiationState::Accepted,
            "a yes is final"
        );
    }

    let grant = world.grant(alice, shop, [CITY]);
    let loan = world
        .try_run(alice, IssueReceipt(grant.clone()))
        .unwrap()
        .grant;
    evil.append_and_send(
        &mut world,
        &Body::LoanSigned(LoanSigned {
            grant: loan.grant,
            signature: vec![0; 64],
        }),
        None,
    );
    assert_eq!(
        world
            .try_run(alice, IssueReceipt(grant))
            .unwrap()
            .signatures[1],
        None
    );
}

#[test]
fn a_person_cannot_fill_a_companys_store_with_proposals() {
    let (mut world, alice, shop) = paired(2_205);
    let id = propose(&mut world, alice, STRICT);
    let mut body = show(&mut world, alice, &id).body;
    body.first.clauses.truncate(1);
    let peer = world.inspect(alice, |tx| Relationship::resolve(tx, "shop").unwrap());
    let now = world.wall_clock(alice);
    let mut evil = MaliciousPeer::take_over(&mut world, alice, shop);
    for number in 0..PROPOSALS_MAX {
        body.first.salt = (number as u128).to_le_bytes();
        body.steps = Vec::new();
        body.sign(&Parties::new(&peer, true), Verb::Proffer, now, |bytes| {
            peer.signing_identity().sign(SIGNED_AS, bytes)
        });
        evil.append_and_send(&mut world, &Body::Terms(body.clone()), None);
    }
    assert_eq!(count(&mut world, shop), PROPOSALS_MAX);
}

#[test]
fn a_restored_side_gets_the_agreement_back_and_a_company_its_receipt() {
    let (mut world, alice, shop) = paired(2_206);
    let [hers, its] = [alice, shop].map(|node| backup(&world, node));
    let id = propose(&mut world, alice, STRICT);
    reply(&mut world, shop, &id, counter()).unwrap();
    reply(&mut world, alice, &id, Response::Accept).unwrap();
    let grant = world.grant(alice, shop, [CITY]);
    let before = world.try_run(alice, IssueReceipt(grant.clone())).unwrap();
    assert!(!before.signatures.contains(&None));

    world.stop_and_restore(shop, its);
    world.run_for(A_WHILE);
    world.settle();
    assert_eq!(
        world.try_run(shop, IssueReceipt(grant)).unwrap().signatures,
        before.signatures
    );

    world.stop_and_restore(alice, hers);
    world.run_for(A_WHILE);
    world.settle();
    for node in [alice, shop] {
        assert_eq!(
            show(&mut world, node, &id).agreement,
            Some(before.grant.agreement)
        );
    }
}

#[test]
fn an_agreement_is_kept_until_five_years_after_the_end() {
    let (mut world, alice, shop) = paired(2_207);
    let [signed, _] = [STRICT, LAX].map(|terms| propose(&mut world, alice, terms));
    reply(&mut world, shop, &signed, Response::Accept).unwrap();
    let kept_after = |world: &mut World, span| {
        [alice, shop].into_iter().for_each(|node| world.stop(node));
        world.run_for(span);
        [shop, alice].into_iter().for_each(|node| world.start(node));
        world.run_for(A_WHILE);
        [alice, shop].map(|node| count(world, node))
    };
    let month = Duration::from_secs(30 * 86_400);
    assert_eq!(
        kept_after(&mut world, PROOF_RETENTION),
        [1, 1],
        "only the unanswered proposal goes"
    );

    kept_after(&mut world, month * 2);
    world.forget(alice, shop);
    world.run_for(A_WHILE);
    assert_eq!(kept_after(&mut world, PROOF_RETENTION - month), [1, 1]);
    assert_eq!(kept_after(&mut world, month * 2), [0, 0]);
}
