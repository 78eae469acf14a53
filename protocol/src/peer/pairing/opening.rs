//! Makes the relationship of an opening, on the customer's side and on the company's
//! (`docs/protocol/counter-codes.md` §6.5).
//!
//! She has all its keys at her tap, from the card's prekey. The company derives the same when it
//! reads her header, which may be weeks later. It takes each header once, and remembers that for
//! good, so no replay makes a second relationship.

use allod_crypto::{
    AgreementIdentity, KeySchedule, Role, SigningIdentity,
    pairing::{
        Prekey, PrekeySecrets, code_name,
        opening::{Header, Hello, SideIds},
    },
};
use serde::{Deserialize, Serialize};

use super::{code::CodeRow, prekeys::Prekeys};
use crate::{
    model::{
        address::any_is_open_to_all,
        codec::Coded,
        id::{LogId, RelationshipId, RouteId},
        limits::{PENDING_LIFETIME, PETNAME_MAX_BYTES, SHORT_NUMBERS},
        local_network::LocalPlace,
        refusal::Refusal,
        relay::RelayUrl,
        target::IS_PHONE_BUILD,
    },
    peer::{
        arrival::{Arrival, CodeArrival},
        capabilities, card_key, company_key, domain,
        mailboxes::{MailboxNeed, RelationshipMailboxes},
        naming,
        petname::{find_free_petname, numbered_name, petname_from_own_name},
        relationship::{NewRelationship, Relationship, SentOpening, Side},
        relays, subject,
    },
    step::{
        command::NodeKind,
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        body::Profile,
        card::{Card, Entrance},
        header::Hash,
        opening::{Greeting, commit_to},
        post::Post,
        recall::{Recall, RecallBinding},
    },
};

/// How many numbers a company draws in search of a free one. With 8,000 of the 9,000 taken, it
/// still finds one in most cases.
const NUMBER_DRAWS_MAX: usize = 16;

/// A customer's decision to connect by the card of a counter code.
pub(crate) struct Connection<'a> {
    /// The id that the relationship is to have.
    pub(crate) id: RelationshipId,
    pub(crate) card: &'a Card,
    pub(crate) entrance: &'a Entrance,
    /// The id in the code.
    pub(crate) code: [u8; 16],
    /// The relays of the code that she has accepted.
    pub(crate) relays: &'a [RelayUrl],
    /// The private address at which the card was fetched.
    pub(crate) place: Option<&'a LocalPlace>,
    pub(crate) own_profile: &'a Profile,
}

impl Connection<'_> {
    /// Stores the relationship, with the header that opens it. The card stands for the company's
    /// confirmation, so it is paired as soon as the caller has appended our `Paired`.
    ///
    /// # Errors
    /// [`Refusal::CodeNotProved`] if the card's prekey is unusable.
    pub(crate) fn create_relationship(&self, tx: &mut Tx<'_>) -> StepResult<Relationship> {
        let prekey =
            Prekey::from_bytes(&self.entrance.prekey).map_err(|_| Refusal::CodeNotProved {})?;
        let signing = SigningIdentity::random(tx.rng);
        let agreement = AgreementIdentity::random(tx.rng);
        let nonce = tx.random_bytes();
        let hello = Hello {
            verify_key: signing.public(),
            agreement: agreement.public(),
            greeting: self.greeting(&nonce).encode(),
        };
        let (header, agreed) = prekey.begin_opening(&self.card.card_key(), &hello, tx.rng);

        let name = &self.card.body.preview.name;
        naming::free_name_of_company(tx, name, &self.card.keys[0].key)?;
        let new = NewRelationship {
            side: Side::Scanner,
            petname: petname_from_own_name(tx, name)?,
            their_profile: Profile {
                name: name.clone(),
                kind: NodeKind::Company,
                addresses: self.entrance.addresses.clone(),
                hint_topic: 0,
            },
            tag: agreed.tag,
            my_route: RouteId::from_bytes(agreed.scanner.route_id),
            their_route: RouteId::from_bytes(agreed.inviter.route_id),
            my_log: LogId::from_bytes(agreed.scanner.log_id),
            their_log: LogId::from_bytes(agreed.inviter.log_id),
            signing,
            agreement,
            their_verify_key: prekey.verify_key.to_bytes(),
            their_static_key: prekey.agreement,
            keys: agreed.secret.into_key_schedule(),
        };
        let pending_until = tx.wall().after(PENDING_LIFETIME);
        let mut peer = Relationship::create_with_id(tx, new, pending_until, Some(self.id))?;

        peer.confirmed_there = true;
        peer.number = None;
        peer.opening = Some(Box::new(SentOpening {
            header,
            slot: tx.random_bytes(),
            at: tx.wall(),
        }));
        self.learn_from_card(tx, &mut peer)?;
        peer.save(tx);

        let by_code = CodeArrival {
            name: code_name(&self.code),
            commitment: commit_to(&nonce),
            nonce: Some(nonce),
            salt: None,
            first_ask: None,
        };
        Arrival::by_code(by_code).save(tx, peer.id);
        Ok(peer)
    }

    fn greeting(&self, nonce: &[u8; 32]) -> Greeting {
        let kind = self.own_profile.kind;
        let name = match kind {
            NodeKind::Company => self.own_profile.name.clone(),
            NodeKind::Person | NodeKind::Agent => String::new(),
        };
        Greeting {
            code: self.code,
            commitment: commit_to(nonce),
            kind,
            name,
        }
    }

    /// Takes from the card all that the company's first entry would say.
    fn learn_from_card(&self, tx: &mut Tx<'_>, peer: &mut Relationship) -> StoreResult<()> {
        peer.their_domain = self.card.domain.clone();
        peer.their_terms = self.card.body.preview.accepted_terms.clone();
        peer.their_counter = self.entrance.counter.clone();
        if !subject::is_company(tx)? {
            peer.set_first_place(self.place);
        }
        let mailboxes = self.plan_mailboxes(tx)?;
        peer.set_new_mailboxes(tx, mailboxes);

        capabilities::set_peer_capabilities(tx, peer.id, self.entrance.speaks.clone())?;
        company_key::remember(tx, peer.id, self.card.keys[0].key)?;
        card_key::remember(tx, peer.id, self.card.card_key())?;
        domain::schedule_check(tx, peer)
    }

    /// The mailboxes of both sides. Those for openings stand for the company's until it answers.
    fn plan_mailboxes(&self, tx: &Tx<'_>) -> StoreResult<RelationshipMailboxes> {
        let our_relays = relays::load_ours(tx)?;
        let mut mailboxes = RelationshipMailboxes::default();
        mailboxes.peer_mailboxes = self.entrance.mailboxes.clone();
        mailboxes.allow_relays(self.relays);

        let is_public = any_is_open_to_all(&self.entrance.addresses)
            || any_is_open_to_all(&self.own_profile.addresses);
        if !is_public || !self.relays.is_empty() {
            mailboxes.mark_needed(&our_relays);
        }
        mailboxes.update_own_relays(&our_relays, MailboxNeed::Open);
        Ok(mailboxes)
    }
}

/// An opening that this company has taken, with its relationship. It has none if it was recalled
/// before it arrived.
#[derive(Serialize, Deserialize)]
struct TakenOpening(Option<RelationshipId>);

impl Coded for TakenOpening {}

/// What the header of an opening means to this company.
pub(crate) enum Examined {
    /// It opens under none of our prekeys, names no code of ours, or was recalled.
    Void,
    /// It has made this relationship.
    Known(RelationshipId),
    New(Box<Newcomer>),
}

/// Looks a header up, and opens it if it is new.
pub(crate) fn examine(tx: &Tx<'_>, header: &[u8]) -> StoreResult<Examined> {
    // Only a company has prekeys.
    if IS_PHONE_BUILD {
        return Ok(Examined::Void);
    }

    let Some(header) = Header::parse(header) else {
        return Ok(Examined::Void);
    };
    if let Some(TakenOpening(peer)) = tx.get(&row_key(tx, &header.name()))? {
        return Ok(peer.map_or(Examined::Void, Examined::Known));
    }

    let Some(prekey) = Prekeys::load(tx)?.into_named(&header.prekey) else {
        return Ok(Examined::Void);
    };
    let secrets = prekey.secrets();
    let Ok((hello, agreed)) = secrets.open_header(&prekey.card_key, &header) else {
        return Ok(Examined::Void);
    };
    let Ok(greeting) = Greeting::decode(&hello.greeting) else {
        return Ok(Examined::Void);
    };
    let has_seen_code = CodeRow::find_by_name(tx, &code_name(&greeting.code))?.is_some();
    if !has_seen_code || greeting.name.len() > PETNAME_MAX_BYTES {
        return Ok(Examined::Void);
    }

    Ok(Examined::New(Box::new(Newcomer {
        name: header.name(),
        secrets,
        hello,
        greeting,
        tag: agreed.tag,
        ours: agreed.inviter,
        hers: agreed.scanner,
        keys: agreed.secret.into_key_schedule(),
    })))
}

fn row_key(tx: &Tx<'_>, name: &[u8; 16]) -> Key {
    Key::opening(tx.invitation_tag(name))
}

/// A customer whose header has opened, and who has no relationship yet.
pub(crate) struct Newcomer {
    /// The name of her opening.
    pub(crate) name: [u8; 16],
    secrets: PrekeySecrets,
    hello: Hello,
    greeting: Greeting,
    tag: Hash,
    ours: SideIds,
    hers: SideIds,
    keys: KeySchedule,
}

impl Newcomer {
    /// Whether the post behind her header is a recall of hers. Only a node that can't continue her
    /// log sends one there, such as a restored one.
    pub(crate) fn is_recalled_by(&self, post: &[u8]) -> bool {
        let Ok(Post::Relayed { sealed, .. }) = Post::decode(post) else {
            return false;
        };
        let binding = RecallBinding {
            tag: self.tag,
            lender: Role::Scanner,
            restore_psk: self.keys.restore_psk.duplicate(),
        };
        Recall::open(&sealed, &binding, &self.hello.verify_key).is_some()
    }

    /// Stores that her opening makes no relationship, whatever follows its header later.
    pub(crate) fn void(self, tx: &mut Tx<'_>) {
        tx.put(&row_key(tx, &self.name), &TakenOpening(None));
    }

    /// Stores her relationship, which is pending until her `Paired` is verified.
    pub(crate) fn create_relationship(self, tx: &mut Tx<'_>) -> StoreResult<Relationship> {
        let Greeting {
            code,
            commitment,
            kind,
            name,
        } = self.greeting;
        let number = draw_number(tx)?;
        let petname = match kind {
            NodeKind::Company => petname_from_own_name(tx, &name)?,
            NodeKind::Person | NodeKind::Agent => find_free_petname(tx, &numbered_name(number))?,
        };

        let new = NewRelationship {
            side: Side::Inviter,
            petname,
            their_profile: Profile {
                name,
                kind,
                addresses: Vec::new(),
                hint_topic: 0,
            },
            tag: self.tag,
            my_route: RouteId::from_bytes(self.ours.route_id),
            their_route: RouteId::from_bytes(self.hers.route_id),
            my_log: LogId::from_bytes(self.ours.log_id),
            their_log: LogId::from_bytes(self.hers.log_id),
            signing: self.secrets.signing,
            agreement: self.secrets.agreement,
            their_verify_key: self.hello.verify_key.to_bytes(),
            their_static_key: self.hello.agreement,
            keys: self.keys,
        };
        let mut peer = Relationship::create(tx, new, tx.wall().after(PENDING_LIFETIME))?;
        peer.number = Some(number);
        peer.save(tx);

        let by_code = CodeArrival {
            name: code_name(&code),
            commitment,
            nonce: None,
            salt: Some(tx.random_bytes()),
            first_ask: None,
        };
        Arrival::by_code(by_code).save(tx, peer.id);
        tx.put(&row_key(tx, &self.name), &TakenOpening(Some(peer.id)));
        Ok(peer)
    }
}

/// Draws a short number, if possible one that no customer has.
fn draw_number(tx: &mut Tx<'_>) -> StoreResult<u16> {
    let mut number = *SHORT_NUMBERS.start();
    for _ in 0..NUMBER_DRAWS_MAX {
        let drawn = tx.rng.next_u32() as usize % SHORT_NUMBERS.len();
        number = SHORT_NUMBERS.start() + u16::try_from(drawn).expect("it is below 9,000");
        if !tx.has(&Key::petname(tx.petname_tag(&numbered_name(number))))? {
            break;
        }
    }
    Ok(number)
}
