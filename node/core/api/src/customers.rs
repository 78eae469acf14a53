//! A company's table of customers, and its downloads.

use allod_protocol::{
    back_office::feed::{Activity, ActivityKind},
    model::{
        path::{RecordPath, Selector},
        value::Type,
    },
    step::command::{HeldGrantView, PeerState},
};

use crate::{DoneJson, Items, Listing, Time, Word};

operations! {
    /// Looks for slips in a customer number, before it is given to a customer.
    GET "/v1/customer-numbers/check" CheckCustomerNumber(number: String) -> NumberCheckJson;

    /// Makes a CSV file of the customers that fit and have connected. It is recorded durably before
    /// the answer, and each customer whose values it holds is told.
    #[serde(transparent)]
    POST "/v1/downloads" DownloadCustomers(body: DownloadRequest) -> CustomerFileJson;

    /// The downloads that are not yet deleted: first those that have to be, and then the newest.
    GET "/v1/downloads" ListDownloads -> Items<DownloadJson>;

    /// Declares that a downloaded file and all its copies were deleted. It is then listed no more.
    POST "/v1/downloads/{id}/gone" ForgetDownload[id] -> DoneJson;

    /// The customers: first those who have connected, by what they did last, and then the company's
    /// other contacts, by name. With a purpose, only those who lend for it are listed, with their
    /// values and five of each column. Each of these counts as a use.
    GET "/v1/customers" ListCustomers {
        purpose: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
        /// Parts of a name or a customer number, or beginnings of words in the company's own
        /// contact record. With a purpose, also whole words of lent values.
        search: Option<String>,
        /// Answers without waiting until a large company is read after a start. The answer may then
        /// be `partial`.
        so_far: bool,
        /// It is for a screen, which also shows `POST /v1/customers/names`. The search then finds
        /// whole words of those names, and a value counts once for each employee and day.
        shown: bool,
    } -> CustomerTableJson;

    /// What customers did last, and what waits for the company. It holds no lent value, and counts
    /// no use.
    GET "/v1/customers/news" ShowCustomerNews {
        /// As in `GET /v1/customers`.
        so_far: bool,
    } -> CustomerNewsJson;
}

states! {
    /// What a customer can do.
    pub enum CustomerDeed {
        Joined = "joined",
        Lent = "lent",
        Changed = "changed",
        Removed = "removed",
        TookBack = "took_back",
        Left = "left",
        Returned = "returned",
    }
}

json_structs! {
    /// What speaks against giving a customer this number.
    pub struct NumberCheckJson {
        /// The id of the customer who has it already.
        holder: Option<String>,
        /// How many contacts have it. All of them would become this customer's.
        contacts: usize,
        /// A number of the customer list that differs only by zeros in front, case or punctuation. It
        /// is absent if the list has the number itself.
        listed_as: Option<String>,
    }

    /// Who a customer is.
    #[derive(Clone)]
    pub struct CustomerNameJson {
        /// The whole id of the relationship. It is absent for a customer who has never connected.
        person?: String,
        /// For a customer who connected by a code, `customer-` and their short number.
        name: String,
        /// The customer chose the name, and the company has typed none. A customer number does not
        /// check a name.
        self_named: bool,
        /// For a customer who came without a name: the number to show in place of `name`, such as
        /// `4821`, or `4821-2` if an earlier customer has it too.
        shown_number?: Option<String>,
        /// The short number of the relationship, which their receipt shows.
        number?: Option<u16>,
        /// Another customer has the same short number, so only the six words tell them apart.
        shares_number?: bool,
        /// The customer number, or else the account.
        customer: Option<String>,
    }

    /// One row of the table of customers.
    pub struct ListedCustomerJson {
        who: CustomerNameJson,
        /// How many web orders lend an address now. Only their parcel codes read those.
        open_orders?: Option<usize>,
        /// Whether they have connected, and not left.
        connected: bool,
        /// `paired`, `frozen`, `closed` or `restored`, for one who has ever connected.
        state: Option<Word<PeerState>> as Option<String>,
        since: Option<Time>,
        /// The company's own contact record about them.
        contact?: Option<OwnContactJson>,
        /// Whether a restore, on either side, keeps what they lend away for now.
        paused?: bool,
        /// What may be read now. With a purpose, only what is lent for it.
        lent: Vec<ListedLoanJson>,
        /// The loans that can't be read until the customer is heard again. They have no values.
        lapsed?: Vec<ListedLoanJson>,
        /// What the customer did last.
        last: Option<DeedJson>,
    }

    /// A company's own record of a customer. Nothing that the customer lends is ever in it.
    pub struct OwnContactJson {
        record: String,
        /// `value` and `type` of its number, names, email, phone and address, by field name.
        fields: serde_json::Value as Object,
    }

    /// One loan of a customer.
    pub struct ListedLoanJson {
        purpose: String,
        selectors: Vec<String>,
        /// When it was made, if its values do not follow changes.
        as_of?: Option<Time>,
        ends: Option<Time>,
        /// When it lapses or lapsed because the customer is not heard, if that is before its end.
        lapses?: Option<Time>,
        /// Empty unless a purpose was named.
        values: Vec<LentValueJson>,
    }
}

impl ListedCustomerJson {
    /// Whether the loans for this purpose name an address and lack one of its lines.
    #[must_use]
    pub fn has_incomplete_address(&self, purpose: &str) -> bool {
        let loans = self.lent.iter().filter(|loan| loan.purpose == purpose);
        let selectors: Vec<Selector> = loans
            .flat_map(|loan| &loan.selectors)
            .filter_map(|selector| selector.parse().ok())
            .collect();
        allod_protocol::model::postal::is_incomplete(&selectors)
    }
}

impl ListedLoanJson {
    /// A loan with at most so many values of each column.
    #[must_use]
    pub fn new(loan: &HeldGrantView, column_max: usize) -> Self {
        let mut values = Vec::new();
        for selector in &loan.selectors {
            let is_covered = |record: &RecordPath| match selector {
                Selector::Field(path) => path.record == *record,
                Selector::Column { kind, .. } => *kind == record.kind,
            };
            let covered_values = loan
                .records
                .iter()
                .filter(|(record, _)| is_covered(record))
                .flat_map(|(_, fields)| fields)
                .filter(|(name, _)| name == selector.field());
            for (_, value) in covered_values.take(column_max) {
                values.push(LentValueJson {
                    selector: selector.text(),
                    r#type: value.value_type().into(),
                    value: allod_text::json::to_json(value),
                });
            }
        }

        let selectors = loan.selectors.iter().map(Selector::text).collect();
        Self {
            purpose: loan.purpose.to_string(),
            selectors,
            as_of: loan.as_of.and_then(Time::unless_never),
            ends: loan.ends.and_then(Time::unless_never),
            lapses: loan
                .readable_until
                .filter(|until| loan.ends.is_none_or(|end| *until < end))
                .map(Time),
            values,
        }
    }
}

json_structs! {
    /// One lent value.
    pub struct LentValueJson {
        /// The field, or the column that it is part of.
        selector: String,
        r#type: Word<Type> as String,
        value: serde_json::Value,
    }

    /// A page of the table of customers.
    pub struct CustomerTableJson {
        items: Vec<ListedCustomerJson>,
        /// Give it as `after` to read on; absent on the last page.
        next?: Option<String>,
        /// How many customers fit, on all pages.
        found: usize,
        /// How many of them have never connected.
        unconnected: usize,
        /// Not all customers are read yet, so some may be missing from the rows and the counts.
        partial?: bool,
        /// All purposes that any customer lends for.
        purposes: Vec<String>,
    }
}

impl Listing for CustomerTableJson {
    type Item = ListedCustomerJson;
}

json_structs! {
    /// What a customer did, without any value.
    pub struct DeedJson from activity: &Activity {
        /// `joined`, `returned`, `lent`, `changed`, `removed`, `took_back` or `left`.
        deed: Word<CustomerDeed> as String = CustomerDeed::from(activity.kind).into(),
        selectors: Vec<String> = activity.selectors.iter().map(Selector::text).collect(),
        at: Time,
        /// When the customer tapped, by their clock, if that was while the company was away.
        waited_since?: Option<Time> = activity.waited_since.map(Time),
    }
}

same_cases!(ActivityKind => CustomerDeed: Joined, Lent, Changed, Removed, TookBack, Left, Returned);

json_structs! {
    /// A deed with its customer.
    pub struct CustomerDeedJson {
        who: CustomerNameJson,
        did: DeedJson,
    }

    /// What customers did last, and what waits for the company.
    pub struct CustomerNewsJson {
        /// Not all customers are read yet, so some may be missing from the counts and from what
        /// waits.
        partial?: bool,
        /// How many customers have not left.
        connected: usize,
        /// How many lend something.
        lending: usize,
        /// Newest first, at most 200.
        deeds: Vec<CustomerDeedJson>,
        /// How many rights requests wait for an answer.
        requests: usize,
        /// The three of them that are due first.
        due: Vec<DueRequestJson>,
        /// How many customers wait for an answer to the terms that they proposed.
        proposing: usize,
        /// The ids of up to three open asks of customers.
        asks: Vec<String>,
        /// The ids of up to three customers whose identity is in doubt after a restore.
        doubted: Vec<String>,
        /// How many more asks and doubts there are.
        others: usize,
        /// Set while customers wait to hear that their copies were dropped.
        purges: Option<HeldPurgesJson>,
    }

    /// A request that waits for the company's answer.
    pub struct DueRequestJson {
        request: String,
        who: CustomerNameJson,
        due: Time,
    }

    /// Confirmations that wait for the company's systems.
    pub struct HeldPurgesJson {
        people: usize,
        /// Since when the first has waited.
        since: Time,
        /// The systems that the first hundred of them wait for.
        systems: Vec<String>,
    }

    /// Which customers go into a file.
    #[serde(deny_unknown_fields)]
    pub struct DownloadRequest {
        /// As in `GET /v1/customers`.
        search: Option<String>,
        /// Without one, the file holds no lent value.
        purpose: Option<String>,
        /// Where the file is going to be, for finding it again. By default it gets a name with the
        /// day and its id.
        file: Option<String>,
        /// `en` for commas, or `fr` for semicolons and French headings.
        lang: Option<String>,
    }

    /// A download that is recorded.
    pub struct WrittenFileJson {
        download: String,
        file: String,
        rows: usize,
    }

    /// The same with the file's content.
    pub struct CustomerFileJson {
        recorded: WrittenFileJson,
        csv: String,
    }

    /// A file that the company has not yet deleted.
    pub struct DownloadJson {
        download: String,
        file: String,
        at: Time,
        purpose: Option<String>,
        rows: u64,
        /// Up to twenty customers for whose sake it has to be deleted. It may stay while there is
        /// none.
        delete_for: Vec<CustomerNameJson>,
        /// Whether there are more of them.
        more: bool,
    }
}
