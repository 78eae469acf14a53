//! Records that a peer gives unasked, and the decision to accept them.

use allod_protocol::{model::path::Kind, sharing::gift::acceptance::Decision};

use crate::{DeliveryJson, Items, OwedSumJson};

operations! {
    /// Each giver and kind that has records or a decision, by name and kind.
    GET "/v1/gifts" ListGifts -> Items<GiftJson>;

    /// What one giver gives of one kind, also where nothing has come yet.
    GET "/v1/gifts/{name}" ShowGift[name](kind: String) -> GiftJson;

    /// The invoices that connected companies sent and we have not refused. Those to pay come first,
    /// by due date. Of each company, the newest 200 are listed.
    GET "/v1/invoices" ListInvoices -> Items<InvoiceJson>;

    /// What is left to pay of the listed invoices that are due, and whose senders we have accepted.
    /// Those with `account_changed` are left out.
    GET "/v1/invoices/owed" SumInvoices -> OwedSumJson;

    /// Lets what this giver gave and will give of this kind count as our own. A company takes such
    /// gifts only from then on.
    POST "/v1/gifts/{name}/accept" AcceptGift[name, kind] -> GiftJson;

    /// Keeps what this giver gave of this kind apart, and gives back the running gifts that are
    /// then unwanted. It removes nothing.
    POST "/v1/gifts/{name}/refuse" RefuseGift[name, kind] -> GiftJson;
}

json_structs! {
    /// What one giver gives of one kind.
    #[derive(Default)]
    pub struct GiftJson {
        peer: String,
        /// The relationship to which the decision belongs. It is taken wherever a peer is named.
        id: String,
        kind: String,
        /// Records that came unasked. Those that only answer a request of ours are not among them.
        records: u64,
        /// Whether they count in sums, the register and queries.
        accepted: bool,
        /// Whether we said no. If neither is true, the gift waits for a decision.
        refused: bool,
        /// The newest five records; only where one gift is asked for.
        newest?: Vec<String>,
        /// After a no: who was told, if it ended a running gift.
        deliveries?: Vec<DeliveryJson>,
    }
}

json_enums! {
    /// Where an invoice stands. `credit`: money is owed to us. `settled`: nothing is left of it.
    /// `repeated`: an earlier one has its number, so it is in no total.
    #[derive(Default)]
    pub enum InvoiceState { Due, Credit, Paid, Replaced, Repeated, #[default] Settled }
}

json_structs! {
    /// An invoice or a credit note, as a company sent it. Nobody has checked its texts.
    #[derive(Default)]
    pub struct InvoiceJson {
        /// The id of its record, which is of the kind `invoice`.
        invoice: String,
        peer: String,
        /// The relationship with its sender.
        id: String,
        /// Whether we have accepted the invoices of its sender.
        accepted: bool,
        #[schema(inline)]
        state: InvoiceState,
        number: String,
        /// As `2026-12-31`.
        date?: Option<String>,
        due?: Option<String>,
        /// A decimal number, below zero for a credit note.
        total?: Option<String>,
        /// What is left after deposits, credit notes and what was paid on an invoice that it
        /// replaces. Below zero, it is owed to us.
        left?: Option<String>,
        currency: String,
        iban?: String,
        /// How to pay it, if it is due, its sender is accepted, and its account has not changed.
        transfer?: Option<crate::TransferJson>,
        /// It names another account than its sender's first invoice, and than any that was paid.
        account_changed?: bool,
        /// The number of the invoice that it replaces or credits.
        refers_to?: String,
        /// The ids of the later credit notes that lower it, oldest first. To mark it as paid, set
        /// `paid_by` on the last of them, or without any on the invoice itself.
        credit_notes?: Vec<String>,
        /// Whether `/v1/files/{invoice}` has its original, and then its name.
        file_name?: String,
        /// Those of `total`, `payable`, `due` and `iban` that its sender added after delivering it.
        added_later?: Vec<String>,
    }
}

impl GiftJson {
    /// A decision about a giver, with the number of records that it concerns.
    #[must_use]
    pub fn new(decision: Decision, records: u64) -> Self {
        Self {
            peer: decision.peer,
            id: decision.giver.to_full_string(),
            kind: decision.kind.to_string(),
            records,
            accepted: decision.accepted == Some(true),
            refused: decision.accepted == Some(false),
            ..Self::default()
        }
    }

    /// Whether the person can be asked about it, and has not answered.
    #[must_use]
    pub fn awaits_decision(&self) -> bool {
        !self.accepted && !self.refused && !self.is_reserved()
    }

    /// Whether Allod reserves its kind, so that it can't be accepted.
    #[must_use]
    pub fn is_reserved(&self) -> bool {
        Kind::parse(&self.kind).is_ok_and(|kind| kind.is_reserved())
    }
}
