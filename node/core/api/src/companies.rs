//! The register of companies that hold the person's data, the public lists, and newsletters.

use std::collections::BTreeSet;

use allod_protocol::model::time::Timestamp;
use allod_text::sender_names::name_key;

use crate::{CorrectionJson, FieldJson, Items, Means, OrText, Sender, Time, Word};

/// The prefix of a company's id, unless the company is only a peer. A petname cannot contain `/`.
pub const ID_PREFIX: &str = "company/";
/// What names the CNIL's list in place of an address.
pub const CNIL: &str = "cnil";
/// An address whose local part contains one of these handles privacy requests, and cannot end a
/// contract.
const PRIVACY_MAILBOXES: [&str; 10] = [
    "privacy",
    "dpo",
    "dpd",
    "rgpd",
    "gdpr",
    "cnil",
    "datenschutz",
    "dataprotection",
    "donnees",
    "vieprivee",
];

operations! {
    /// Who has something of the person: contracts first and shops last, each by name.
    GET "/v1/companies" ListCompanies {
        /// Only those that have or may have this: a word like `address`, or a path
        has: Option<String>,
        /// Only those that are not connected, without the public list
        brief: bool,
    } -> Items<CompanyJson>;

    /// One company, by its name, its domain or its id. A name that fits a peer and another company
    /// is refused.
    GET "/v1/companies/{who}" ShowCompany[who] {
        /// Also finds what was taken off the list, and those who got no spending
        all: bool,
        /// Adds `values` and `changed` to each item of `holds`.
        values: bool,
    } -> CompanyJson;

    /// Adds a company, or says where the letters to a known one go, which confirms that recipient.
    /// A peer is meant only by its `c-` id, or after a merge.
    /// What is left out stays as it is, and an empty text clears it.
    POST "/v1/companies" AddCompany(name: String) {
        email: Option<String>,
        address: Option<String>,
        web: Option<String>,
        contract_email: Option<String>,
        contract_address: Option<String>,
        number: Option<String>,
    } -> CompanyJson;

    /// Notes what a company has, or does not have.
    POST "/v1/companies/{who}/note" NoteCompany[who](what: Vec<String>) {
        /// The company does not have these. This ends a note or a guess, but not what is proven.
        not: bool,
        /// Since when it has them, RFC 3339; now unless given.
        #[schema(value_type = Option<String>)]
        since: Option<OrText<Timestamp>>,
    } -> CompanyJson;

    /// The companies that mail and payments show, and which of them are new since the last time
    /// that this was asked.
    POST "/v1/discover" DiscoverCompanies -> Items<CompanyJson>;

    /// Searches the public list on this computer.
    GET "/v1/directory" SearchDirectory { q: Option<String> } -> DirectoryJson;

    /// Fetches the public list, or reads it or the CNIL's from a file.
    POST "/v1/directory" UpdateDirectory {
        /// A URL, an absolute path or `cnil`; the list of datenanfragen.de unless given.
        from: Option<String>,
    } -> DirectoryJson;

    /// Which public lists are here, and which were here before a restore.
    GET "/v1/directory/lists" ShowDirectoryLists -> DirectoryListsJson;

    /// Calls each agreed site at which a sender of this company offers to unsubscribe. If one
    /// fails, the others are still called.
    POST "/v1/companies/{who}/unsubscribe" Unsubscribe[who] {
        /// The sites that the person agreed to call. A mail that came since the question may name
        /// another one.
        hosts: Vec<String>,
        /// Only says which sites would be called.
        dry_run: bool,
    } -> UnsubscribeJson;

    /// The senders whose newsletters the person left, and whether they go on.
    GET "/v1/unsubscribed" ListUnsubscribed -> Items<UnsubscribedJson>;
}

json_structs! {
    /// A company of a public list.
    #[derive(Clone)]
    pub struct ListedCompanyJson {
        company: String,
        email: Option<String>,
        address: Option<String>,
        /// Its form for requests, or else its site.
        web: Option<String>,
        domain: Option<String>,
        /// Other services for which it answers.
        runs: Vec<String>,
        /// Where it answers for them: country codes, or `all`.
        countries: Vec<String>,
        /// What to type for it in the person's register, if it is there.
        known_as?: Option<String>,
    }

    /// The state of the two lists: that of datenanfragen.de, and the CNIL's.
    pub struct DirectoryListsJson {
        here: Vec<bool>,
        /// It was here once. A backup does not hold it, so a restore loses it.
        lost: Vec<bool>,
    }

    /// The payments between the person and one company.
    #[derive(Clone)]
    pub struct PaidJson {
        /// What it is called in the sums.
        name: String,
        /// The person's payments to it.
        payments: u64,
        /// Its salaries to the person.
        salaries: u64,
        first: String,
        last: String,
        means: BTreeSet<Means> as Vec<Means>,
        /// The first direct debit or salary, which proves that it has the person's bank account.
        account_since: Option<String>,
        /// Whether the person said that it is a contract, or else whether a rhythm, a direct debit,
        /// a salary or the rent suggests one.
        contract: bool,
    }
}

impl PaidJson {
    /// Adds the payments under another spelling of the name.
    pub fn add(&mut self, more: Self) {
        if more.payments > self.payments {
            self.name = more.name;
        }

        self.payments += more.payments;
        self.salaries += more.salaries;
        self.means.extend(more.means);
        let starts = [self.account_since.take(), more.account_since];
        self.account_since = starts.into_iter().flatten().min();
        self.contract |= more.contract;
        self.extend_period(more.first, more.last);
    }

    /// Extends the period of the payments to include these days.
    pub fn extend_period(&mut self, first: String, last: String) {
        self.first = first.min(self.first.clone());
        self.last = last.max(self.last.clone());
    }

    /// Whether it was only ever paid by card at a till, which tells it nothing about the person.
    #[must_use]
    pub fn is_at_a_till(&self) -> bool {
        !self.contract && self.means.iter().all(|means| *means == Means::Card)
    }

    /// Whether any payment may have shown it the person's account.
    #[must_use]
    pub fn may_show_account(&self) -> bool {
        self.means
            .iter()
            .any(|means| !matches!(means, Means::Card | Means::Online))
    }
}

json_structs! {
    /// What Allod guessed about the payments to a company, or what the person said instead.
    #[derive(Clone, Default)]
    pub struct PayeeGuessJson {
        /// That of most of its payments; `own` for the person's own account. Absent if the person
        /// never paid it.
        category?: Option<String>,
        #[serde(default)]
        category_guessed: bool,
        /// The price of each regular payment that counts as a contract.
        contracts?: Vec<ContractPriceJson>,
        /// The currencies in which it was paid.
        #[serde(skip)]
        currencies: BTreeSet<String>,
    }

    /// An amount of money.
    #[derive(Clone)]
    pub struct ContractPriceJson {
        amount: String,
        currency: String,
    }

    /// A company, and how to reach it.
    #[derive(Clone, Default)]
    pub struct Who {
        company: String,
        /// It names this company alone: `company/…`, or the `c-` id of a peer that was merged with
        /// nothing.
        #[serde(default)]
        id: String,
        /// What to type as WHO: its name, or its id where the name fits another company too.
        #[serde(default, rename = "who")]
        handle: String,
        /// The peer that gets its requests.
        peer?: Option<String>,
        /// The `c-` id of that peer.
        relationship?: Option<String>,
        /// Its name in the public list.
        legal_name: Option<String>,
        email: Option<String>,
        /// A postal address, which may have several lines.
        address: Option<String>,
        web: Option<String>,
        /// Where notices about a contract go, if the person said so. The addresses above are for
        /// questions about data.
        contract_email?: Option<String>,
        contract_address?: Option<String>,
        /// The person's customer or contract number there.
        number?: Option<String>,
        /// Whether `email`, `address` and `web` come from the public list or from its mail, and are
        /// not confirmed.
        guessed: bool,
        /// Where several domains write under its name, none is guessed, and all are here.
        claims?: Vec<SenderClaimJson>,
        /// The public list has an address for some countries, and `contact/me/country` is empty.
        needs_country?: bool,
    }
}

impl Who {
    /// Returns it with the addresses for a contract. Without those, the others serve unless they
    /// are for privacy requests, as all of the public list are. That holds even if the person
    /// confirmed them, which was for data.
    #[must_use]
    pub fn with_contract_addresses(mut self) -> Self {
        if self.contract_email.is_some() || self.contract_address.is_some() {
            self.set_addresses(self.contract_email.clone(), self.contract_address.clone());
            self.claims.clear();
        } else if self.legal_name.is_some() {
            self.set_addresses(None, None);
        } else if self.email.as_deref().is_some_and(is_privacy_mailbox) {
            self.email = None;
            self.guessed = false;
        }

        for claim in &mut self.claims {
            claim.email.take_if(|email| is_privacy_mailbox(email));
        }
        self.needs_country = false;
        self
    }

    /// Replaces all that says where letters go, whether it was guessed or from the public list.
    fn set_addresses(&mut self, email: Option<String>, address: Option<String>) {
        self.email = email;
        self.address = address;
        self.legal_name = None;
        self.web = None;
        self.guessed = false;
    }

    /// Whether any way to send it a letter is known or guessed.
    #[must_use]
    pub fn is_reachable(&self) -> bool {
        self.destination().is_some()
    }

    /// Where its letters go: the email address, or else the postal address, or else the web site.
    #[must_use]
    pub fn destination(&self) -> Option<&String> {
        self.email
            .as_ref()
            .or(self.address.as_ref())
            .or(self.web.as_ref())
    }

    /// Whether the user confirmed a postal address and no email address.
    #[must_use]
    pub fn answers_by_post(&self) -> bool {
        !self.guessed && self.email.is_none() && self.address.is_some()
    }

    /// Whether the person said where its letters go.
    #[must_use]
    pub fn is_confirmed(&self) -> bool {
        self.is_reachable() && !self.guessed
    }

    /// Returns the argument for `company add`, which accepts a peer only by its id.
    #[must_use]
    pub fn letter_handle(&self) -> &str {
        if self.id.starts_with(ID_PREFIX) {
            &self.handle
        } else {
            &self.id
        }
    }

    /// Lists the senders that use its name, separated by commas.
    #[must_use]
    pub fn claimed_by(&self) -> String {
        let senders = self
            .claims
            .iter()
            .map(|claim| claim.email.as_deref().unwrap_or(&claim.sender));
        senders.collect::<Vec<_>>().join(", ")
    }
}

/// Whether this mail address is meant for privacy requests, by its name.
#[must_use]
pub fn is_privacy_mailbox(email: &str) -> bool {
    let name = name_key(email.split('@').next().unwrap_or_default());
    PRIVACY_MAILBOXES.iter().any(|word| name.contains(word))
}

/// The id of the company to which a letter went. Older letters have only its name.
#[must_use]
pub fn addressee_id(id: &str, name: &str) -> String {
    if id.is_empty() {
        format!("{ID_PREFIX}{}", name_key(name))
    } else {
        id.to_owned()
    }
}

json_structs! {
    /// One of several domains that write under a company's name.
    #[derive(Clone)]
    pub struct SenderClaimJson {
        sender: String,
        /// The address that seems to take replies.
        email: Option<String>,
    }

    /// The public list, and what was found in it.
    pub struct DirectoryJson {
        /// How many it has; 0 until it is fetched.
        companies: usize,
        date: Option<String>,
        /// How many fit. The closest 200 are listed.
        found: usize,
        items: Vec<ListedCompanyJson>,
    }
}

json_enums! {
    pub enum UnsubscribeState {
        /// The answer to a dry run, or to a request that named none of the sites.
        Offered,
        Unsubscribed,
        NotOffered,
    }
}

json_structs! {
    pub struct UnsubscribeJson {
        company: String,
        id: String,
        state: UnsubscribeState,
        lists: Vec<MailingListJson>,
    }

    /// A sender, and the site at which its newsletters are left.
    pub struct MailingListJson {
        sender: String,
        host: String,
    }

    /// A sender whose newsletters the person left.
    pub struct UnsubscribedJson {
        company: String,
        id: String,
        sender: String,
        at: Time,
        /// When its last newsletter arrived, if that was more than two days later.
        goes_on: Option<Time>,
        /// Whether the person has written an objection to the company.
        objected: bool,
    }

    /// A company of the register.
    #[derive(Clone)]
    pub struct CompanyJson {
        #[serde(flatten)]
        who: Who,
        /// Any of `mail`, `bank`, `typed` and `peer`.
        known_by: Vec<Word<KnownBy>> as Vec<String>,
        first: Option<String>,
        last: Option<String>,
        holds: Vec<HoldJson>,
        /// How many requests the person made to it.
        requests: u64,
        agreement?: Option<String>,
        mail: Vec<Sender>,
        bank: Option<PaidJson>,
        #[serde(flatten)]
        guess: PayeeGuessJson,
        /// It is a payee or a peer that is not on the list of companies.
        unlisted?: bool,
        /// What the person corrected, the newest first.
        corrections?: Vec<CorrectionJson>,
        /// It was only paid by card at a till, so nothing shows that it knows the person.
        #[serde(default)]
        shop: bool,
        /// Every id that names it.
        #[serde(default)]
        ids: Vec<String>,
        /// The petnames of all of its peers.
        peers?: Vec<String>,
        /// The names of the entries that the person merged into this one.
        merged?: Vec<String>,
        /// The ids of other entries that its name fits.
        namesakes?: Vec<String>,
        /// In the answer of `discover`: no earlier one has listed it.
        new?: Option<bool>,
    }
}

impl CompanyJson {
    /// Contracts come first and shops last, each by name.
    #[must_use]
    pub fn sort_key(&self) -> (bool, bool, String) {
        let has_contract = self.bank.as_ref().is_some_and(|paid| paid.contract);
        (self.shop, !has_contract, name_key(&self.who.company))
    }

    /// Returns the message id and count for its mails, payments and salaries. Counts of zero are
    /// left out.
    #[must_use]
    pub fn counts(&self) -> Vec<(&'static str, u64)> {
        let (payments, salaries) = self
            .bank
            .as_ref()
            .map_or((0, 0), |paid| (paid.payments, paid.salaries));
        let all = [
            ("companies-by-mail", self.mail_count()),
            ("companies-by-bank", payments),
            ("companies-by-salary", salaries),
        ];
        all.into_iter().filter(|(_, count)| *count > 0).collect()
    }

    /// Whether this name, from a bank statement or typed by the person, is one of its own. A peer
    /// has no such name until the person merges it with a company.
    #[must_use]
    pub fn is_called(&self, name: &str) -> bool {
        self.ids.contains(&addressee_id("", name))
    }

    #[must_use]
    pub fn mail_count(&self) -> u64 {
        self.mail.iter().map(|sender| u64::from(sender.mails)).sum()
    }
}

states! {
    /// The evidence that a company knows the person.
    pub enum KnownBy { Mail = "mail", Bank = "bank", Typed = "typed", Peer = "peer", Bill = "bill" }

    /// What a company was told of the person's move.
    pub enum MoveNotice {
        /// The move is still to come.
        Announced = "announced",
        /// The move has taken place, so the company has the present address.
        Moved = "moved",
    }
}

json_structs! {
    /// Something that a company has, or may have.
    #[derive(Clone)]
    pub struct HoldJson {
        /// One of `name email phone address birthday bank_account`, a selector, or the person's own
        /// words.
        what: String,
        since: Option<String>,
        sure: bool,
        lent: bool,
        /// `mail`, `bank`, `typed`, `peer`, or `bill` if one of its bills prints it.
        by: Word<KnownBy> as String,
        /// For the address of a company that was told of a move: `announced` before the move, and
        /// `moved` after it.
        move_notice?: Option<Word<MoveNotice>> as Option<String>,
        /// If asked for: the person's details as they were when the company got them. One that she
        /// entered only later has its first value.
        values?: Vec<FieldJson>,
        /// One of `values` has changed since.
        changed?: bool,
    }
}

impl HoldJson {
    /// Whether this is the email address at which the company's mail arrives.
    #[must_use]
    pub fn is_email_from_mail(&self) -> bool {
        self.by == KnownBy::Mail && self.what == "email"
    }
}
