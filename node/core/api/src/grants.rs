//! Grants: lending, revoking, and who has or used what.

pub use allod_protocol::step::command::Direction as GrantDirection;
use allod_protocol::{
    model::postal::LINE_NAMES,
    model::{limits::OPENING_PATIENCE, path::Selector, purpose::Purpose, time::Timestamp},
    operations::held_values::{self, HeldValue},
    sharing::usage::totals::TotalsView,
    step::command::{
        Answer, Delivery, GrantState, GrantView, GrantedView, Mode, Parcel, PurgeState,
        RevokedGrant, RevokedView, UnconfirmedPurge, UnusualUse, UsedView,
    },
};

use crate::{
    DeliveryJson, EntryJson, FieldJson, Items, OrText, RecipientJson, Time, Word, deliveries_json,
    field::IntoField, word::DirectionSchema,
};

operations! {
    /// Lends without being asked.
    POST "/v1/grants" Lend(
        peer: String,
        /// Fields and columns. Street, postcode and city together stand for all seven lines of
        /// their address, and so does `contact/me/address` unless a field has that path. A gift
        /// gets no further lines, and for `contact/me/address` only those that have a value.
        selectors: Vec<String>,
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
    ) {
        /// RFC 3339.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// `follow` unless given, `once` or `reference`. With a computed answer it is always
        /// `once`.
        #[schema(value_type = Option<String>)]
        mode: Option<Word<Mode>>,
        /// How long after our last word it may still be read, in seconds.
        #[serde(deserialize_with = "allod_text::json::integer")]
        lease_s: Option<u64>,
        /// The terms to lend under; the person's default unless given.
        terms: Option<String>,
        /// The record whose address this loan lends, such as `address/office`; the one that
        /// `GET /v1/addresses` proposes unless given.
        address: Option<String>,
        /// The ids of older loans that end in the same step, such as those of
        /// `POST /v1/older-loans`.
        end: Vec<String>,
        /// Adds no lines to a street, a postcode and a city. The holder then sees that address as
        /// incomplete.
        exact: bool,
    } -> GrantedJson, is_stable = true;

    /// The values that would leave if `POST /v1/grants` got these selectors. The peer and the
    /// purpose decide which address that is.
    POST "/v1/preview" PreviewGrant(selectors: Vec<String>) {
        /// Who would get it. On a company's node it decides what leaves; without it, what anybody
        /// would get is shown.
        peer: Option<String>,
        /// Leaves out fields that are not there, or not for this peer; they are refused unless it
        /// is true.
        skip_missing: bool,
        /// The loan's mode. It is refused if the loan would be.
        #[schema(value_type = Option<String>)]
        mode: Option<Word<Mode>>,
        /// The loan's lease, in seconds. It is refused if the loan would be.
        #[serde(deserialize_with = "allod_text::json::integer")]
        lease_s: Option<u64>,
        /// As in `POST /v1/grants`.
        exact: bool,
        /// The loan's purpose, by which an address is proposed.
        purpose: Option<String>,
        /// The record whose address the loan lends, in place of the proposed one.
        address: Option<String>,
    } -> Items<FieldJson>;

    /// The running loans to a peer that share a field with a new loan and outlast it: they end
    /// later, stay up to date while it does not, or lend another address for its purpose.
    POST "/v1/older-loans" ListOlderLoans(peer: String, selectors: Vec<String>, purpose: String) {
        /// When the new loan ends, in RFC 3339; never unless given.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// `follow` unless given, `once` or `reference`.
        #[schema(value_type = Option<String>)]
        mode: Option<Word<Mode>>,
        /// The record whose address it lends, in place of the proposed one.
        address: Option<String>,
    } -> Items<GrantJson>;

    /// Every grant and its state. A company with more than 1,000 customers lists them one after the
    /// other.
    GET "/v1/grants" ListGrants {
        /// Whether we gave a grant or hold it.
        #[schema(value_type = Option<DirectionSchema>)]
        direction: Option<GrantDirection>,
        peer: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<GrantJson>, is_stable = true;

    /// One grant with its entries and uses. Of the peer's entries, it has those in the last 64 KiB
    /// of its log.
    GET "/v1/grants/{id}" ShowGrant[id] {
        /// Leaves out the entries and the uses.
        brief: bool,
    } -> GrantDetailJson, is_stable = true;

    /// Ends a grant that we hold: gives back what was lent, or refuses what a company gives.
    POST "/v1/grants/{id}/give-back" GiveBack[id] {
        /// Also removes the values that a grant in mode `give` brought. This works after its end
        /// too.
        remove: bool,
    } -> GaveBackJson, is_stable = true;

    /// Takes a grant back, durably, before it answers.
    POST "/v1/grants/{id}/revoke" RevokeGrant[id] -> RevokedJson, is_stable = true;

    /// The values that a peer holds under our active and suspended grants, in the order of lending.
    /// What was lent once has the value of that moment.
    GET "/v1/peers/{name}/held" ListHeldValues[name] {
        /// Only under the grants with these ids.
        grants: Vec<String>,
    } -> Items<HeldValueJson>;

    /// What a peer would lose and keep if these selectors were taken back. A selector that is not
    /// lent is skipped, and a field that is lent as a part of a column brings that column.
    POST "/v1/peers/{name}/revoke/preview" PreviewRevocation[name] {
        /// All that is lent to the peer where none is named.
        selectors: Vec<String>,
    } -> RevocationPreviewJson;

    /// How what is lent was used. It lists one peer after the other, and each page is in the order
    /// of time.
    GET "/v1/used" ListUses {
        #[schema(value_type = Option<String>)]
        since: Option<OrText<Timestamp>>,
        peer: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<UsedJson>, is_stable = true, is_for_computers = true;

    /// The totals of the uses that one peer has reported. They cost the same however many these
    /// are.
    GET "/v1/used/{name}" ShowUseTotals[name] -> UseTotalsJson;

    /// Who holds this field, or what this peer holds: both directions.
    GET "/v1/access" ShowAccess {
        /// A field; `contact/me/address` also covers each line of the address. This or `peer`, and
        /// not both
        path: Option<String>,
        /// A peer's name here
        peer: Option<String>,
    } -> Items<GrantJson>, is_for_computers = true;
}

states! {
    /// How long a holder that has not heard of a grant's end can read its copy. The words select
    /// message variants.
    pub enum CopyAccess { Over = "over", Until = "until", Open = "open" }
}

impl CopyAccess {
    /// How a copy that is readable until this time stands `now`.
    #[must_use]
    pub fn at(now: Timestamp, readable_until: Option<Time>) -> Self {
        match readable_until {
            None => Self::Open,
            Some(until) if until.0 <= now => Self::Over,
            Some(_) => Self::Until,
        }
    }
}

json_structs! {
    /// What makes a grant the loan of one order at a web shop.
    #[derive(Clone)]
    pub struct LoanParcelJson from parcel: Parcel {
        /// The parcel code, `XXXX-XXXX-XXXX`, which the order holds in place of name and street.
        code: String = parcel.code.to_string(),
        /// The shop's number of the order, once its staff have used the code or asked for it.
        order?: Option<String>,
        /// The shop has made a label, for itself or for a carrier. An invoice is among the
        /// grant's `recipients`.
        labelled?: bool = parcel.is_labelled,
    }

    /// One grant.
    #[derive(Clone)]
    pub struct GrantJson from grant: GrantView {
        grant: String,
        peer: String,
        /// `given` or `held`.
        direction: Word<GrantDirection> as String,
        selectors: Vec<String>,
        /// Selectors that were revoked while the rest of the grant stays active.
        taken_back: Vec<String> = grant.revoked_selectors.into_field(),
        purpose: String,
        mode: Word<Mode> as String,
        from: Time,
        until: Option<Time>,
        lease_until: Option<Time>,
        /// When an active grant lapses or lapsed because its lender is not heard, if that is before
        /// its end. It can be read again once the lender is heard.
        lapses?: Option<Time>,
        /// `active`, `suspended`, `revoked` or `expired`.
        state: Word<GrantState> as String,
        ended_at: Option<Time>,
        /// Its holder ended it.
        given_back: bool,
        /// Our clock ran ahead and ended it. `ended_at` is the end that was agreed, which has not
        /// come yet.
        ended_early?: bool,
        /// `none`, `awaited` or `confirmed`: whether the holder said that it dropped keys and
        /// values.
        purge: Word<PurgeState> as String,
        purged_at: Option<Time>,
        /// While the purge is awaited: `undelivered` if the end has not arrived, `heard` if it has,
        /// `lost` if the holder has no record of the grant since a restore.
        /// It is `unanswered` if the end is at the relay of a company that has never answered.
        unconfirmed?: Option<Word<UnconfirmedPurge>> as Option<String>,
        /// For a grant of ours: how far it has come, or its end once any of it was taken back.
        /// `queued` (not sent yet), `relayed` (waiting at a relay), `delivered`, or `confirmed`
        /// (the holder says that it removed its copy).
        delivery?: Option<Word<Delivery>> as Option<String>,
        /// For a grant of ours that has ended, in whole or in part: how far that end has come, in
        /// the words of `delivery`. It is `delivered` at once if the holder has no copy to remove.
        end_delivery?: Option<Word<Delivery>> as Option<String>,
        /// Hex of the agreement's hash.
        agreement: String,
        last_delivery: Option<Time>,
        last_use: Option<Time>,
        uses: u64,
        /// Those to whom the holder may hand some of it.
        recipients?: Vec<RecipientJson>,
        /// For a grant of ours: the record whose address it lends under the paths of `contact/me`,
        /// if that is another one.
        address?: Option<String>,
        /// Grants of one lender with the same number lend the same address. It is absent for the
        /// first address that the holder was lent.
        address_number?: Option<u32> = Some(grant.address_number).filter(|number| *number > 0),
        /// It is a running grant of ours that keeps a line of `contact/me` up to date, so that
        /// another address can take its place.
        can_replace_address?: bool,
        /// It is a running grant of ours that lacks lines of its address, and no other gives the
        /// holder that address whole for its purpose. Of several, only the oldest has this.
        can_complete_address?: bool,
        /// Present if it is the loan of one order at a web shop.
        parcel?: Option<LoanParcelJson>,
    }
}

impl GrantJson {
    /// For our loan of an order: whether the shop has made no label, and may be unable to make one.
    /// It has given the loan back, or has not received it for days.
    #[must_use]
    pub fn is_order_stranded(&self, now: Timestamp) -> bool {
        let lacks_label = self.parcel.as_ref().is_some_and(|parcel| !parcel.labelled);
        let delivery = self.delivery.as_ref().and_then(Word::known);
        let is_overdue = self.is_open()
            && delivery.is_some_and(|delivery| delivery < Delivery::Delivered)
            && self.from.0.after(OPENING_PATIENCE) < now;
        lacks_label && (self.given_back || is_overdue)
    }

    /// For the loan of an order: the shop's number of it, or else its parcel code.
    #[must_use]
    pub fn order_name(&self) -> Option<&str> {
        let parcel = self.parcel.as_ref()?;
        Some(parcel.order.as_ref().unwrap_or(&parcel.code))
    }

    /// Whether it is an open grant of ours that lends the saved address in this record.
    #[must_use]
    pub fn lends_saved_address(&self, record: &str) -> bool {
        let is_line = |selector: &String| match selector.rsplit_once('/') {
            Some(("contact/me", name)) => {
                self.address.as_deref() == Some(record) && LINE_NAMES.contains(&name)
            }
            Some((own, name)) => own == record && LINE_NAMES.contains(&name),
            None => false,
        };
        self.is_open() && !self.is_held() && self.selectors.iter().any(is_line)
    }

    /// Its recipients, without the one that stands for the invoice of an order.
    pub fn other_companies(&self) -> impl Iterator<Item = &RecipientJson> {
        let recipients = self.recipients.iter();
        recipients.filter(|recipient| self.parcel.is_none() || !recipient.is_invoice())
    }

    /// For the loan of an order: whether the shop has reported that the address is on an invoice.
    #[must_use]
    pub fn is_invoiced(&self) -> bool {
        let mut recipients = self.recipients.iter();
        recipients.any(|recipient| recipient.is_invoice() && !recipient.passed.is_empty())
    }

    /// For a grant of ours: the record that fills its lines of `contact/me`.
    #[must_use]
    pub fn address_record(&self) -> &str {
        self.address.as_deref().unwrap_or("contact/me")
    }

    /// Whether it has not ended.
    #[must_use]
    pub fn is_open(&self) -> bool {
        matches!(
            self.state.known(),
            Some(GrantState::Active | GrantState::Suspended)
        )
    }

    /// Whether it can't be read `now`, because its lender has not been heard for too long.
    #[must_use]
    pub fn has_lapsed(&self, now: Timestamp) -> bool {
        self.lapses.is_some_and(|lapse| lapse.0 < now)
    }

    #[must_use]
    pub fn is_gift(&self) -> bool {
        self.mode == Mode::Give
    }

    /// Whether we are its holder.
    #[must_use]
    pub fn is_held(&self) -> bool {
        self.direction == GrantDirection::Held
    }

    /// Returns until when a holder that was not notified of the end can read its copy. `None` means
    /// until it is notified.
    #[must_use]
    pub fn readable_until(&self) -> Option<Time> {
        self.lease_until.or(self.until)
    }
}

json_structs! {
    /// What a peer holds under one selector. If it has several of our addresses, each has its own
    /// lines.
    pub struct HeldValueJson from held: HeldValue {
        selector: String,
        /// For a line of `contact/me`: the record that fills it, if that is another one.
        address?: Option<String>,
        /// The open grants that lend it, oldest first.
        grants: Vec<String>,
        /// One of them is kept up to date. `field` then has the present value, and the grant's
        /// `delivery` says whether that has arrived.
        follows: bool,
        /// Absent for a column other than of `only_for`, for an empty field, and for a value that
        /// we have removed since.
        field?: Option<FieldJson>,
    }

    /// What a revocation would change.
    pub struct RevocationPreviewJson from preview: held_values::RevocationPreview {
        /// The selectors with which `POST /v1/peers/{name}/revoke` takes back exactly `ending`.
        selectors: Vec<String>,
        /// What the peer would lose.
        ending: Vec<HeldValueJson>,
        /// What it would still have.
        staying: Vec<HeldValueJson>,
    }

    /// How often a field was handed out to a purpose, in a period.
    pub struct UsedJson from used: UsedView {
        at: Time,
        peer: String,
        direction: Word<GrantDirection> as String,
        grant: String,
        /// A line of an address that we lend is named in the record that fills it.
        path: String,
        purpose: String,
        count: u64,
        from: Time,
        to: Time,
        /// Why it was read, in the reader's words.
        reason: Option<String>,
        /// The reader keeps it in its own database, where reads are not counted.
        kept: bool,
        /// The reader downloaded it into a file, which taking back does not reach. Absent
        /// otherwise.
        downloaded?: bool,
        /// The reader handed it to the recipient of this name.
        passed_to?: Option<String>,
        unusual?: Option<UnusualJson>,
    }

    /// In the month of a report (UTC), the peer used our things more than three times as often as
    /// usual.
    pub struct UnusualJson from month: UnusualUse {
        count: u64,
        usual: u64,
    }

    /// How a peer has used what we lend, by its own reports.
    pub struct UseTotalsJson {
        /// The months that had a use, oldest first. The fields of a record that were read together
        /// count once.
        months: Vec<UseMonthJson>,
        /// The uses in the last of these months. After 64 lines, further uses are counted without
        /// their reason.
        tallies: Vec<UseTallyJson>,
        /// The selectors of running loans whose values the peer keeps in its own database.
        kept: Vec<String>,
        /// The selectors that the peer has ever downloaded into a file.
        downloads: Vec<UseDownloadJson>,
    }

    /// The uses of one month.
    pub struct UseMonthJson {
        /// `YYYY-MM`, in UTC.
        month: String,
        count: u64,
        unusual?: Option<UnusualJson>,
    }

    /// How often a field was used for one purpose and reason.
    pub struct UseTallyJson {
        path: String,
        purpose: String,
        reason?: Option<String>,
        count: u64,
    }

    /// When a field was last downloaded.
    pub struct UseDownloadJson {
        path: String,
        at: Time,
    }

    /// What was lent.
    pub struct GrantedJson from granted: GrantedView {
        grant: String,
        /// A second grant, which lends the computed answers among `selectors` once.
        answers_grant?: Option<String>,
        mode: Word<Mode> as String,
        peer: String,
        selectors: Vec<String>,
        /// The record that fills its lines of `contact/me`, if that is another one.
        address?: Option<String>,
        until: Option<Time>,
        lease_until: Option<Time>,
        /// The id of its agreement, unless that is the built-in one.
        signed?: Option<String>,
        /// For an answer to an ask: the required selectors that are not lent.
        left_out?: Vec<String> = Vec::new(),
        deliveries: Vec<DeliveryJson> = Vec::new(),
    }
}

impl From<Answer<TotalsView>> for UseTotalsJson {
    fn from((totals, _): Answer<TotalsView>) -> Self {
        let months = totals.months.into_iter().map(|month| UseMonthJson {
            month: format!("{:04}-{:02}", month.year, month.month),
            count: month.count,
            unusual: month.unusual.map(Into::into),
        });
        let tallies = totals
            .tallies
            .into_iter()
            .map(|((path, purpose, reason), count)| UseTallyJson {
                path,
                purpose: purpose.to_string(),
                reason: (!reason.is_empty()).then_some(reason),
                count,
            });

        Self {
            months: months.collect(),
            tallies: tallies.collect(),
            kept: totals.kept.iter().map(Selector::text).collect(),
            downloads: totals
                .downloads
                .into_iter()
                .map(|(path, at)| UseDownloadJson { path, at: Time(at) })
                .collect(),
        }
    }
}

impl UseTotalsJson {
    /// The uses of a usual month, if the newest month is far above that.
    #[must_use]
    pub fn exceeded_usual_count(&self) -> Option<u64> {
        Some(self.months.last()?.unusual.as_ref()?.usual)
    }
}

impl From<Answer<GrantedView>> for GrantedJson {
    fn from((granted, deliveries): Answer<GrantedView>) -> Self {
        Self {
            deliveries: deliveries_json(deliveries),
            ..granted.into()
        }
    }
}

json_structs! {
    /// A grant, what passed under it, and how it was used.
    pub struct GrantDetailJson {
        #[serde(flatten)]
        grant: GrantJson,
        entries: Vec<EntryJson>,
        used: Vec<UsedJson>,
    }

    /// What was taken back. What was read before stays known.
    pub struct RevokedJson from view: RevokedView {
        revoked: Vec<RevokedGrantJson>,
        /// What the peer still gets under another grant.
        still_lent: Vec<StillLentJson>,
        /// If an order's loan has ended: the other orders at that shop whose loans go on.
        open_orders?: Vec<String>,
        deliveries: Vec<DeliveryJson> = Vec::new(),
        /// `awaited` or `confirmed`.
        purge: Word<PurgeState> as String,
        /// Until when an honest node that hears nothing may still read. Absent if no date is certain.
        lease_until: Option<Time>,
        /// The peer has reported that it downloaded some of this into a file. Absent otherwise.
        downloaded?: bool,
        /// Another copy of this node may have sent the peer what this one has not. Absent
        /// otherwise.
        may_hold_unlisted?: bool,
        /// This node was moving to another device, and has cancelled that first. Absent otherwise.
        move_cancelled?: bool = false,
        /// Those who were allowed to get any of it. Taking back does not reach them.
        recipients?: Vec<RecipientJson>,
    }
}

impl From<Answer<RevokedView>> for RevokedJson {
    fn from((view, deliveries): Answer<RevokedView>) -> Self {
        Self {
            deliveries: deliveries_json(deliveries),
            ..view.into()
        }
    }
}

json_structs! {
    /// One grant that was taken back, in whole or in part.
    pub struct RevokedGrantJson from revoked: RevokedGrant {
        grant: String,
        mode: Word<Mode> as String,
        selectors: Vec<String>,
        /// The record that fills its lines of `contact/me`, if that is another one.
        address?: Option<String>,
        /// Present if it is the loan of an order at a web shop.
        is_for_order?: bool = revoked.order.is_some(),
        /// That order's number, or else its parcel code.
        order?: Option<String>,
        at: Time,
        /// The newest version that was handed over; 0 if none was.
        delivered_through: u64,
    }

    /// A selector that another grant to the same peer covers.
    pub struct StillLentJson from still: (String, Selector) {
        grant: String = still.0,
        selector: String = still.1.to_string(),
    }

    /// A grant that its holder ended.
    pub struct GaveBackJson {
        grant: String,
        deliveries: Vec<DeliveryJson>,
        /// How many values were removed, if that was asked for.
        removed?: Option<u64>,
    }
}
