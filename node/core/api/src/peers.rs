//! Paired peers: their state, their names, and ending or resuming a relationship.

use allod_protocol::{
    model::{purpose::Purpose, value::Type},
    operations::peer_overview::PeerOverview,
    step::command::{
        Concern, Delivery, DoubtView, PeerState, PeerView, UndeliveredRevocations, Via,
    },
    wire::body::NodeKind,
};
use allod_text::time_text;

use crate::{
    AskJson, DeliveryJson, DomainJson, DoneJson, FieldJson, GrantJson, Items, OptionalWord, OrText,
    ProposalJson, RequestJson, RestoreCheckJson, RevokedJson, Time, Word, convert_all,
    field::IntoField,
};

operations! {
    /// All peers.
    GET "/v1/peers" ListPeers -> Items<PeerJson>, is_stable = true;

    /// The companies that the node tried and failed to reach.
    GET "/v1/unreachable" ListUnreachable {
        /// The most companies to list, by name. 100 unless given.
        limit: Option<usize>,
    } -> Items<PeerJson>;

    /// The peers that have not heard that something was taken back.
    GET "/v1/undelivered-revocations" ListUndeliveredRevocations -> Items<UndeliveredPeerJson>;

    /// The peers whose name, state, grants, asks or logs changed after a revision.
    GET "/v1/changes" ListChanges { after: Option<u64> } -> ChangesJson;

    /// One peer.
    GET "/v1/peers/{name}" ShowPeer[name] -> PeerJson, is_stable = true;

    /// Gives a peer another name, which only we see.
    POST "/v1/peers/{name}/rename" RenamePeer[name](to: String) -> DoneJson, is_stable = true;

    /// On a company's node: sets or removes the account of a customer. Records stay about whom they
    /// are.
    POST "/v1/peers/{name}/account" SetPeerAccount[name] {
        /// 128 bytes at most, and neither `everybody` nor `nobody`. Without it the peer has no
        /// account.
        account: Option<String>,
    } -> PeerJson, is_for_computers = true;

    /// On a company's node: links a customer to one of its customer numbers, or takes the number
    /// away. Records stay about whom they are.
    POST "/v1/peers/{name}/customer" SetPeerCustomer[name] {
        /// 128 bytes at most, and neither `everybody` nor `nobody`. Without it the peer has no
        /// customer number.
        customer: Option<String>,
    } -> PeerJson, is_for_computers = true;

    /// Tries to reach a peer, or all of them, at once. Answers with how it stands then.
    POST "/v1/sync" SyncPeers {
        /// All peers unless given.
        peer: Option<String>,
    } -> Items<PeerJson>, is_stable = true;

    /// The asks, requests, terms and records of one peer. No other peer's rows are read.
    GET "/v1/peers/{name}/dealings" ShowDealings[name] -> DealingsJson;

    /// On a company's node: all that a customer lends for one purpose, with each address under its
    /// own grant. It counts as one use of each field.
    POST "/v1/peers/{name}/read" ReadLent[name](
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
    ) {
        /// A few words for the lender, 128 bytes at most.
        reason: String,
        /// It is for a screen. Without a reason, each field then counts once for each employee and
        /// day.
        shown: bool,
        /// Only the loan with this id. Other loans for its purpose add the name, phone and email
        /// that it lacks.
        grant: Option<String>,
    } -> ReadLentJson, is_for_computers = true;

    /// Closes the relationship: revokes everything, both ways.
    POST "/v1/peers/{name}/forget" ForgetPeer[name] -> ForgottenJson, is_stable = true;

    /// Resumes the grants to a peer that our restore suspended, at once or else as soon as it
    /// believes that restore.
    POST "/v1/peers/{name}/resume" ResumePeer[name] -> ResumedJson;

    /// The peers whose grants resume as soon as they are reached.
    GET "/v1/resume" ShowResumption -> ResumptionJson;

    /// After our own restore: resumes the grants to these peers, at once or else as soon as each is
    /// reached.
    POST "/v1/resume" ResumeLoans(peers: Vec<String>) -> ResumptionJson;

    /// Says yes to a node that claims to be this peer, restored from a backup. It takes the peer's
    /// place when it next connects, and gets all that is lent.
    POST "/v1/peers/{name}/accept-backup" AcceptBackup[name] {
        /// The six words that the claimant shows, with spaces between them. They are required if
        /// the claim is contested or was declined.
        words: String,
        /// The `words` of the doubt that the user was shown. Without `words`, the yes is refused if
        /// another claim has taken that one's place.
        shown: String,
    } -> AcceptedBackupJson;

    /// Says no to all nodes that claim to be this peer. Only the peer's domain, or a yes with the
    /// claimant's words, can then let one in.
    POST "/v1/peers/{name}/decline-backup" DeclineBackup[name] -> DoneJson;

    /// Lets this one relationship use relays that the peer has named. This request is the consent
    /// to contact them.
    POST "/v1/peers/{name}/relays" FollowRelays[name](
        /// Some of its `unaccepted_relays`. Only the first three count. One without a public
        /// address is left out, and stays among `unaccepted_relays`. If that leaves none, the
        /// request is refused.
        relays: Vec<String>,
    ) -> PeerJson;

    /// Takes back what is lent to a peer, all of it or some selectors, durably, before it answers.
    POST "/v1/peers/{name}/revoke" RevokePeer[name] {
        /// All that is lent to the peer where none is named, also by other copies of this node.
        /// `revoked` lists only the grants that this copy knows, and may then be empty.
        selectors: Vec<String>,
    } -> RevokedJson, is_stable = true;
}

json_structs! {
    /// One relationship.
    pub struct PeerJson from peer: PeerView {
        /// Never changes; it is taken wherever a peer is named.
        id: String,
        /// Our own name for it.
        peer: String,
        /// `person` or `company`, as it says itself.
        kind: Option<Word<NodeKind>> as Option<String>,
        /// Its own name for itself, which nothing proves.
        calls_itself: String = peer.announced_name,
        /// The account that our invitation named, or that was set here since.
        account?: Option<String>,
        /// On a company's node: its own number for this customer, who never sees it.
        customer?: Option<String>,
        /// On a company's node: the company is not known to have chosen `peer`, so `about` does not
        /// take that name.
        self_named?: bool,
        /// For a customer who came without a name: the number to show in place of `peer`, such as
        /// `4821`, or `4821-2` if an earlier customer has it too.
        shown_number?: Option<String>,
        /// It began with a counter code or a chosen offer, so nobody compared the words then.
        by_code?: bool,
        /// It is another device of the same person, as `GET /v1/devices` lists them.
        device?: bool = peer.is_device,
        /// With `by_code`: the six words that both sides keep, to compare before the company links
        /// an account.
        words?: Vec<String>,
        /// Four digits that both sides show at the counter. Several customers may have the same,
        /// and it proves nothing. After a counter code, it comes with the company's first answer.
        number?: Option<u16>,
        /// The six words that link it to an account. They are empty until both sides have all their
        /// parts.
        receipt_words: Vec<String>,
        domain?: Option<DomainJson> = None,
        restore_check?: Option<RestoreCheckJson>,
        since: Time,
        online: bool,
        /// `direct` or `relay`: the way that its connection takes. It is null while there is none.
        via: Option<Word<Via>> as Option<String>,
        /// The relays at which both sides have a mailbox.
        relays?: Vec<String>,
        /// The other relays that it has signed or lists at its proven domain, which this node does
        /// not contact.
        other_relays?: Vec<String>,
        /// Up to three of those that are worth following, because no direct connection works.
        offered_relays?: Vec<String> = Vec::new(),
        /// It is offline, and only a relay that this node does not use yet could reach it.
        needs_relay?: bool = false,
        /// This node calls it by then. It is not connected, because nothing is open with it or it
        /// has many customers, but news goes to it at once.
        next_visit?: Option<Time>,
        last_seen: Option<Time>,
        /// Until when what it lends may be read without hearing from it.
        lease_until: Option<Time>,
        theirs: PositionJson = PositionJson { seq: peer.their_sequence },
        mine: PositionJson = PositionJson { seq: peer.our_sequence },
        /// `paired`, `pending`, `frozen`, `closed`, or `restored`: this node was restored from a
        /// backup, and what it lends is suspended.
        state: Word<PeerState> as String,
        /// On a company's node: it has not been heard since the restore, so it can't be resumed
        /// yet.
        away?: bool = peer.is_away,
        /// It is frozen since this node is an older copy than the peer knows.
        knows_newer?: bool,
        /// It may hold loans that another copy of this node has made. Taking back everything ends
        /// those too.
        may_hold_unlisted?: bool,
        /// With `may_hold_unlisted`: when everything was taken back, if it has signed that it has
        /// heard of that. What another copy has lent since is not covered.
        all_taken_back?: Option<Time> = peer.all_revoked_at.into_field(),
        /// The relay that has lost its messages to us. It has not been heard since, and may have
        /// taken something back.
        lost_mailbox_at?: Option<String>,
        /// It is a company that has not said that it reads requests.
        needs_letters?: bool,
        /// Doubts about who one of the two sides is, after somebody restored a backup.
        doubts?: Vec<DoubtJson>,
        /// Entries of ours that it has not acknowledged.
        queued: u64,
        /// Fields whose newest version it does not have yet.
        due: u64,
        addresses: Vec<String>,
        /// Why it was not reached last.
        last_problem: Option<ProblemJson> = None,
        /// Why its relays and addresses were not reached, the most telling first.
        failed_paths?: Vec<FailedPathJson> = Vec::new(),
        /// Problems that do not stop the relationship.
        concerns?: Vec<ConcernJson>,
        /// What was taken back, if it has not heard of that.
        undelivered?: Option<UndeliveredRevocationsJson> = peer.undelivered_revocations.into_field(),
    }
}

/// All hosts that a company names.
pub(crate) fn list_hosts(
    addresses: &[String],
    relays: &[String],
    domain: Option<&DomainJson>,
) -> Vec<String> {
    let domain = domain.map(|domain| &domain.name);
    let hosts = addresses.iter().chain(relays).chain(domain);
    hosts.cloned().collect()
}

impl PeerJson {
    /// Whether news goes to it at once: it is connected, or is dialled as soon as there is any.
    #[must_use]
    pub fn is_within_reach(&self) -> bool {
        self.online || self.next_visit.is_some()
    }

    /// Whether it is known to be out of reach. A phone that a code has started tries none of its other
    /// companies, and so knows nothing of them.
    #[must_use]
    pub fn is_out_of_reach(&self) -> bool {
        let was_tried =
            !allod_protocol::model::target::IS_PHONE_BUILD || self.last_problem.is_some();
        was_tried && !self.is_within_reach()
    }

    /// Its addresses, its relays and the domain that it names.
    #[must_use]
    pub fn hosts(&self) -> Vec<String> {
        list_hosts(&self.addresses, &self.relays, self.domain.as_ref())
    }

    /// Whether it has the doubt with this id.
    #[must_use]
    pub fn has_doubt(&self, id: &str) -> bool {
        self.doubts.iter().any(|doubt| doubt.id == id)
    }

    /// The doubt about a node that says that it is this peer, restored from a backup, unless we
    /// have said yes to it.
    #[must_use]
    pub fn open_claim(&self) -> Option<&DoubtJson> {
        self.doubts.iter().find(|doubt| doubt.is_claim())
    }

    /// Whether such a node exists, and the one that we know has not contested it.
    #[must_use]
    pub fn may_be_restored(&self) -> bool {
        self.open_claim()
            .is_some_and(|claim| claim.id != DoubtJson::HOME_RUNS)
    }

    /// The doubt that says what our own restore waits for at this peer.
    #[must_use]
    pub fn objection(&self) -> Option<&DoubtJson> {
        self.doubts.iter().find(|doubt| doubt.is_objection())
    }

    /// Whether its proven domain can still confirm its restore.
    #[must_use]
    pub fn awaits_domain(&self) -> bool {
        self.restore_check
            .as_ref()
            .is_some_and(|check| check.confirmed.is_none())
    }

    /// The check of its domain, unless that would seem to vouch for a restore that the domain has
    /// not confirmed.
    #[must_use]
    pub fn domain_to_show(&self) -> Option<&DomainJson> {
        let domain = self.domain.as_ref()?;
        if self.awaits_domain() && !domain.is_denied() {
            None
        } else {
            Some(domain)
        }
    }

    /// Whether it may hold grants that are not listed here, and has not received a revocation of
    /// all grants.
    #[must_use]
    pub fn needs_sweep(&self) -> bool {
        self.may_hold_unlisted && self.all_taken_back.is_none()
    }

    /// Whether it is a company that does not answer, and no doubt explains why. It may have been
    /// restored from a backup that is older than this relationship. Nobody is told so while a
    /// revocation waits, since connecting again would not deliver it.
    #[must_use]
    pub fn may_have_lost_us(&self) -> bool {
        let is_open = self.state == PeerState::Paired || self.state == PeerState::Restored;
        // One that has yet to answer an opening has never known us.
        let has_known_us = self.number.is_some();
        let is_settled = self.doubts.is_empty() && self.undelivered.is_none();
        is_open && has_known_us && self.is_unreachable_company() && is_settled
    }

    /// Whether it is a company that the node tried and failed to reach.
    #[must_use]
    pub fn is_unreachable_company(&self) -> bool {
        self.kind.is(NodeKind::Company) && !self.online && self.last_problem.is_some()
    }
}

json_structs! {
    /// The outcome of a yes to a restored peer.
    pub struct AcceptedBackupJson {
        /// False if no stored claim has these words. A flood may have pushed that claim out, so the
        /// yes waits for it for 30 days.
        is_listed: bool,
    }
}

json_structs! {
    /// One thing that is wrong with a peer.
    pub struct ConcernJson from concern: Concern {
        /// `concern-` and `clock-ahead`, `clock-behind`, `false-claim`, `old-keys`, `older`,
        /// `newer` or `over-quota`: its key in the message catalogues.
        id: String = concern.message().0.into(),
        /// The minutes by which its clock differs, or the age of the keys in days; else 0.
        count: u64 = concern.message().1,
    }

    /// Where a log stands.
    pub struct PositionJson {
        seq: u64,
    }

    /// Something that went wrong, and when.
    #[derive(Clone)]
    pub struct ProblemJson {
        /// Its key in the message catalogues.
        id: String,
        /// In English.
        message: String,
        at: Time,
        /// With whom, where that is not said beside it.
        peer?: Option<String>,
    }

    /// One doubt.
    #[derive(Clone)]
    pub struct DoubtJson from doubt: DoubtView {
        /// Ours about the peer: `doubt-paused`, `doubt-backup-waits`, `doubt-claim-home-runs`,
        /// `doubt-claim-twice`, `doubt-claim-declined`, `doubt-claim-approved`, `doubt-rival`,
        /// `doubt-contested`, `doubt-loans-ended`, `doubt-restore-waits`. The peer's about us begin
        /// with `doubt-we-`.
        id: String,
        /// The end of the pause, the date of the backup, or when the second computer was seen.
        at: Option<String> = doubt.at.map(time_text::rfc3339),
        /// The six words of a claim that nobody contests, or of our own.
        words?: Vec<String>,
    }
}

impl DoubtJson {
    /// A person's restore is believed at the time `at`, unless somebody contests it.
    pub const PAUSED: &str = "doubt-paused";
    /// A restore of the peer is believed only by a yes or through its domain.
    pub const BACKUP_WAITS: &str = "doubt-backup-waits";
    /// A restore of the peer from before our upgrade is believed only by a yes. It has no words.
    pub const RESTORE_WAITS: &str = "doubt-restore-waits";
    /// Somebody has restored a backup of the peer, whose own node still runs.
    pub const HOME_RUNS: &str = "doubt-claim-home-runs";
    /// Several nodes have restored a backup of the peer.
    pub const TWICE: &str = "doubt-claim-twice";
    /// We have said no to a restore of the peer.
    pub const DECLINED: &str = "doubt-claim-declined";
    /// We have said yes to a restore of the peer, which has not connected since.
    pub const APPROVED: &str = "doubt-claim-approved";
    /// Our loans to the peer have ended, because both sides were restored.
    pub const LOANS_ENDED: &str = "doubt-loans-ended";
    /// The peer knows a newer state of this node, so this is an older copy.
    pub const WE_ARE_OLDER: &str = "doubt-we-are-older";
    /// The peer believes our restore after a yes, or at the time `at`.
    pub const WE_ARE_PAUSED: &str = "doubt-we-are-paused";
    /// The peer believes our restore only after a yes, or through our domain.
    pub const WE_NEED_A_YES: &str = "doubt-we-need-a-yes";
    /// Our restore is contested, so a yes must name its words.
    pub const WE_NEED_WORDS: &str = "doubt-we-need-words";

    /// Whether it is about a restore of the peer, which a yes would let in.
    #[must_use]
    pub fn is_claim(&self) -> bool {
        let claims = [
            Self::PAUSED,
            Self::BACKUP_WAITS,
            Self::RESTORE_WAITS,
            Self::HOME_RUNS,
            Self::TWICE,
            Self::DECLINED,
        ];
        claims.contains(&self.id.as_str())
    }

    /// Whether it says that the peer does not believe our own restore yet.
    #[must_use]
    pub fn is_objection(&self) -> bool {
        [
            Self::WE_ARE_PAUSED,
            Self::WE_NEED_A_YES,
            Self::WE_NEED_WORDS,
        ]
        .contains(&self.id.as_str())
    }
}

json_structs! {
    /// What was taken back from a peer that has not heard of it.
    pub struct UndeliveredRevocationsJson from undelivered: UndeliveredRevocations {
        /// It may be empty with `everything`.
        selectors: Vec<String>,
        /// All was taken back, and the peer may hold more than `selectors` from another copy of
        /// this node.
        everything?: bool = undelivered.is_everything,
        /// `queued` (not sent yet) or `relayed` (waiting at a relay), for the one that has come
        /// least far.
        delivery?: Option<Word<Delivery>> as Option<String> = Some(undelivered.delivery.into()),
        /// The relays that were offered the last post, if none of them took it.
        failing_relays?: Vec<String> = crate::to_texts(undelivered.failing_relays),
        /// The relays through which it can't leave until their proxy has its login again.
        needs_login?: Vec<String> = crate::to_texts(undelivered.relays_lacking_login),
        /// A node says that it is the peer, restored. Its answer counts only once it is believed.
        paused?: bool = undelivered.is_paused,
        /// It follows another copy of this node, which may get its answer.
        superseded?: bool = undelivered.is_superseded,
        /// When the peer was last heard.
        since: Time,
        /// Until when its node lets it read them, which may have passed; `null` if it can until it
        /// hears.
        readable_until: Option<Time> = Time::unless_never(undelivered.readable_until),
    }

    /// What changed.
    pub struct ChangesJson {
        /// The `after` of the next request. It counts from the start of this process.
        revision: u64,
        /// Their ids; `null` if any of them may have changed.
        peers: Option<Vec<String>>,
        /// Changes whenever the list of open asks may have.
        asks: u64,
    }

    /// A peer that has not heard that something was taken back.
    pub struct UndeliveredPeerJson {
        peer: String,
        undelivered: UndeliveredRevocationsJson,
        /// On a person's node: why its relays and addresses were not reached.
        failed_paths?: Vec<FailedPathJson>,
    }

    /// A relay or an address, and why the last connection to it failed.
    pub struct FailedPathJson {
        host: String,
        /// `relay`, `proxied_relay` (with its own proxy), `local` (a private address) or `other`.
        kind: String,
        /// `offline`, `bad_proxy`, `proxy_login`, `proxy_unreachable`, `unchecked` (only the proxy
        /// could look the name up), `proxy_refused`, `lookup`, `certificate`, `not_public`,
        /// `server_error`, `beyond_proxy`, `broken`, `refused`, `no_answer` or `no_route`.
        cause: String,
        /// The proxy without its login, or the IP families that were tried. It may be empty.
        via: String,
        /// Why a direct connection failed after the proxy, or `none`.
        direct: String,
        /// The attempt ended on this computer, its network or its proxy.
        our_side: bool,
    }

    /// What goes on with one peer besides grants. Each list has at most 50 items: the open ones,
    /// and then the newest.
    pub struct DealingsJson from all: PeerOverview {
        asks: Vec<AskJson>,
        requests: Vec<RequestJson> = convert_all(all.requests),
        proposals: Vec<ProposalJson> = convert_all(all.proposals),
        /// On a company's node: the fields of each of the 20 records about this customer that
        /// changed last.
        records: Vec<Vec<FieldJson>> = all.records.into_iter().map(convert_all).collect(),
        /// On a company's node: the fields of its contact record about this customer.
        contact?: Vec<FieldJson> = convert_all(all.contact),
        /// How many records are about this customer. Counting stops at 1,000.
        record_count: u64,
        /// The systems for which the confirmation of a purge waits.
        waits_for: Vec<String>,
        /// How many other customers have this one's customer number.
        sharing_number: u64,
        /// What this customer chose among the company's standing offers and its 200 newest others,
        /// newest first.
        chosen?: Vec<ChosenOfferJson> = Vec::new(),
    }

    /// An offer that a customer chose.
    pub struct ChosenOfferJson {
        offer: String,
        name: String,
        at: Time,
        /// The whole offer, as its file.
        file: serde_json::Value as Object,
    }

    /// What a customer lends for one purpose.
    #[derive(Default)]
    pub struct ReadLentJson {
        values: Vec<ReadValueJson>,
        /// What is lent without a copy, so that only `/v1/fields` reads it.
        live: Vec<String>,
        /// Whether values were left out, because there are more than one answer holds.
        is_cut: bool,
    }

    /// One lent value.
    pub struct ReadValueJson {
        path: String,
        r#type: Word<Type> as String,
        value: serde_json::Value,
        /// When it was lent, if it does not follow changes.
        as_of?: Option<Time>,
        /// The whole id of the grant that lends it. Two grants may lend different addresses.
        grant?: Option<String>,
    }

    /// A relationship that is closed.
    pub struct ForgottenJson {
        peer: String,
        /// The grants that ended with it.
        revoked: Vec<String>,
        deliveries: Vec<DeliveryJson>,
        /// Those to whom the peer was ever allowed to pass anything on. Ending does not reach them.
        recipients?: Vec<crate::RecipientJson>,
        /// This node was moving to another device, and has cancelled that first. Absent otherwise.
        move_cancelled?: bool,
    }

    /// What is still to be resumed after a restore.
    pub struct ResumptionJson {
        /// The ids of the peers whose grants resume as soon as they are reached.
        when_heard: Vec<String>,
    }

    /// The result of resuming after a restore.
    pub struct ResumedJson {
        peer: String,
        /// The grants that were resumed.
        resumed: Vec<GrantJson>,
        /// The peer has not believed our restore yet. The grants resume as soon as it does.
        when_heard?: bool,
    }
}
