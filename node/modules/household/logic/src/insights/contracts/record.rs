//! One contract, while the evidence about it is put together.

use allod_api::{AnnouncedPriceJson, ContractJson, PriceSource, addressee_id};
use allod_finance::{Books, contracts::Contract};
use allod_household_wording::insights::{contract_json, decimal_text};
use allod_text::sender_names::name_key;
use jiff::civil::Date;
use rust_decimal::Decimal;

use crate::{
    contract_notes::{ContractNote, NoteSubject, next_anniversary},
    letters::cancellations::Cancellation,
};

/// A contract with all that is known about it.
pub struct Record {
    /// What the payments alone show. A chosen offer may have none yet.
    pub observed: Contract,
    /// Whether the pattern of its payments shows it, so that it is in the books.
    pub is_detected: bool,
    /// The same after the newer evidence.
    pub terms: Contract,
    pub source: PriceSource,
    /// The id of the bill, notice or quote request that gave the price.
    pub source_id: Option<String>,
    /// One of its company's ids, or empty if it has none.
    pub company_id: String,
    /// The id under which its company's documents are filed.
    pub documents_id: Option<String>,
    /// The id of the unpaid bill for the next payment.
    pub bill: Option<String>,
    /// Whether that bill states the day.
    pub is_day_stated: bool,
    pub announced: Option<AnnouncedPrice>,
    /// The renewal date that its newest bill prints.
    pub printed_renewal: Option<Date>,
    /// The choice that it came from.
    pub choice: Option<Choice>,
    /// The quote request whose chosen offer replaces it.
    pub replaced_by: Option<String>,
    pub is_switched: bool,
    note: ContractNote,
}

/// A price that does not apply yet.
pub struct AnnouncedPrice {
    pub price: Decimal,
    pub from: Date,
    /// The id of the document that announces it.
    pub document: String,
}

/// The choice of an offer.
pub struct Choice {
    pub quote_request: String,
    pub day: Date,
    /// The `c-` id of the seller.
    pub peer_id: Option<String>,
}

impl Record {
    /// Begins the record of a contract in the books.
    pub fn detected(contract: &Contract) -> Self {
        Self {
            is_detected: true,
            ..Self::assumed(contract.clone())
        }
    }

    /// Begins the record of a contract that an offer or a bill shows.
    pub fn assumed(contract: Contract) -> Self {
        Self {
            is_detected: false,
            terms: contract.clone(),
            source: PriceSource::Payments,
            source_id: None,
            company_id: addressee_id("", &contract.name),
            documents_id: None,
            bill: None,
            is_day_stated: false,
            announced: None,
            printed_renewal: None,
            choice: None,
            replaced_by: None,
            is_switched: false,
            note: ContractNote::default(),
            observed: contract,
        }
    }

    /// Takes a price that applies from `day` on, and that the bill, notice or quote request `id`
    /// gives.
    pub fn set_price(&mut self, price: Decimal, day: Date, source: PriceSource, id: &str) {
        let former = self.terms.price;
        if price != former {
            let is_estimate = matches!(
                self.source,
                PriceSource::Offer | PriceSource::Former | PriceSource::Unknown
            );
            // A bill for a varying amount says what was used, and not what it costs.
            let is_usage = self.terms.is_variable && source == PriceSource::Bill;
            let is_rise = price > former && !is_estimate && !is_usage;
            self.terms.price_rise = is_rise.then_some((former, day));
        }

        self.terms.price = price;
        self.source = source;
        self.source_id = Some(id.to_owned());
    }

    /// Takes the person's corrections. The rhythm applies at once, since documents are matched by
    /// it.
    pub fn set_note(&mut self, note: ContractNote) {
        if let Some(rhythm) = note.rhythm {
            self.terms.rhythm = rhythm;
            self.terms.per_year = rhythm.per_year();
            self.terms.next_day = rhythm.add_intervals(self.terms.last_day, 1);
        }
        self.note = note;
    }

    pub fn note_subject(&self) -> NoteSubject<'_> {
        NoteSubject {
            contract: &self.observed,
            quote_request: self.quote_request(),
        }
    }

    fn quote_request(&self) -> Option<&str> {
        self.choice
            .as_ref()
            .map(|choice| choice.quote_request.as_str())
    }

    /// The id of its last payment, or else of its quote request.
    pub fn id<'r>(&'r self, books: &'r Books) -> &'r str {
        match self.observed.payments.last() {
            Some(index) => &books.payments[*index].record,
            None => self.quote_request().unwrap_or_default(),
        }
    }

    /// Whether this is the id of one of its payments, or of its quote request.
    pub fn has_id(&self, books: &Books, id: &str) -> bool {
        let mut payments = self.observed.payments.iter();
        self.quote_request() == Some(id)
            || payments.any(|index| &*books.payments[*index].record == id)
    }

    /// Whether a cancellation ends it. One from before its offer was chosen was of another
    /// contract.
    pub fn is_ended_by(&self, cancellation: &Cancellation) -> bool {
        if let Some(choice) = &self.choice
            && cancellation.sent_on.date() < choice.day
        {
            return false;
        }

        if self.observed.payments.is_empty() {
            // A seller chooses its own name, so only its id counts.
            cancellation.was_sent_to(std::slice::from_ref(&self.company_id))
        } else {
            cancellation.ends_contract(&self.observed)
        }
    }

    /// Describes it under the person's corrections, without its label and its cancellation.
    pub fn describe(&self, books: &Books, today: Date) -> ContractJson {
        let mut json = ContractJson {
            record: self.id(books).to_owned(),
            name: self.note.name.clone(),
            company_id: self.company_id.clone(),
            peer_id: self.choice.as_ref().and_then(|it| it.peer_id.clone()),
            source: self.source,
            source_id: self.source_id.clone(),
            paid: self.is_detected.then(|| decimal_text(self.observed.price)),
            corrected: self.corrected_members(),
            bill: self.bill.clone(),
            day_is_stated: self.is_day_stated,
            announced: self.announced.as_ref().map(|announced| AnnouncedPriceJson {
                value: decimal_text(announced.price),
                from: announced.from.to_string(),
                document: announced.document.clone(),
            }),
            chosen_for: self.quote_request().map(str::to_owned),
            replaced_by: self.replaced_by.clone(),
            switched: self.is_switched,
            ..contract_json(&self.terms)
        };
        self.correct_price(&mut json);
        self.add_renewal(&mut json, today);
        json
    }

    fn corrected_members(&self) -> Vec<String> {
        let members = [
            ("amount", self.note.price.is_some()),
            ("every", self.note.rhythm.is_some()),
            ("renews", self.note.renews.is_some()),
            ("notice", self.note.notice.is_some()),
        ];
        members
            .into_iter()
            .filter(|(_, is_set)| *is_set)
            .map(|(member, _)| member.to_owned())
            .collect()
    }

    fn correct_price(&self, json: &mut ContractJson) {
        let Some(price) = self.note.price else {
            return;
        };

        if price != self.terms.price {
            if self.source != PriceSource::Unknown {
                json.overruled = Some(json.value.clone());
            }
            json.before = None;
            json.since = None;
        }
        json.value = decimal_text(price);
        json.source = PriceSource::Correction;
        json.source_id = None;
        json.announced = None;
    }

    /// Adds the next renewal, and the last day for notice.
    fn add_renewal(&self, json: &mut ContractJson, today: Date) {
        let stated = if json.can_cancel() {
            self.note.renews.or(self.printed_renewal)
        } else {
            self.note.renews
        };
        let renewal = match stated {
            Some(day) => Some(next_anniversary(day, today)),
            None if json.renews.is_some() => Some(self.next_payment_from(today)),
            None => None,
        };

        json.renews = renewal.map(|day| day.to_string());
        if let Some(notice) = self.note.notice {
            json.notice = Some(notice.to_string());
            json.notice_by = renewal.map(|day| notice.last_day_before(day).to_string());
        }
    }

    /// The first payment that is expected on `today` or later. The statements may be behind.
    fn next_payment_from(&self, today: Date) -> Date {
        let Contract {
            rhythm, next_day, ..
        } = self.terms;
        let passed = rhythm.intervals_between(next_day, today).max(0);
        let nearest = rhythm.add_intervals(next_day, passed);
        if nearest < today {
            rhythm.add_intervals(next_day, passed + 1)
        } else {
            nearest
        }
    }
}

/// Whether the person said that the payments to its payee are no contract.
pub fn is_denied(books: &Books, contract: &Contract) -> bool {
    let company = books.corrections.find(&name_key(&contract.key));
    company.is_some_and(|company| company.is_contract == Some(false))
}
