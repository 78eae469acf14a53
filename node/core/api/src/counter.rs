//! What a company's screens show of the customers whom it serves: who waits, their names and their
//! labels.

use crate::{CustomerDeedJson, DoneJson, Items, ReadLentJson, Time};

operations! {
    /// The customers who have connected or scanned again, and are not marked as served. It holds no
    /// lent value, and counts no use.
    GET "/v1/customers/queue" ShowQueue -> QueueJson;

    /// Takes customers off the queue until they scan again.
    POST "/v1/customers/queue/served" MarkServed(
        /// A scan that arrived after this time stays in the queue.
        until: Time,
    ) {
        /// A customer's whole id. Without it, all are marked.
        person: Option<String>,
    } -> DoneJson;

    /// The names of those of these customers who connected without one: that in the company's own
    /// record, or else the one that they lend now. A lent name counts as one use for each employee
    /// and day.
    POST "/v1/customers/names" ShowCustomerNames(
        /// Whole ids, 200 at most. One that is unknown, or has no such name, is left out.
        people: Vec<String>,
    ) -> Items<KnownNameJson>;

    /// On a company's node: the name, address, phone and email that a customer lends, for the
    /// purpose that has most of them. Each counts as one use for each employee and day. Each address
    /// is under its own grant.
    POST "/v1/peers/{name}/label" ShowLabel[name] {
        /// Only the loan with this id. Other loans for its purpose add the name, phone and email that
        /// it lacks.
        grant: Option<String>,
    } -> AddressLabelJson;
}

json_structs! {
    /// The customers who wait to be served.
    pub struct QueueJson {
        /// The latest scan of each, in the order of arrival.
        scans: Vec<CustomerDeedJson>,
        /// More customers wait, who came earlier. They are listed as these are served.
        is_cut?: bool,
    }

    /// The name of a customer who connected without one.
    pub struct KnownNameJson {
        /// The customer's whole id.
        person: String,
        name: String,
        /// The customer lends it, so nobody has checked it, and it must not be stored. Otherwise it
        /// is from the company's own record.
        lent?: bool,
    }

    /// What a customer lends for a parcel or a call.
    pub struct AddressLabelJson {
        /// What it may be used for. It is absent if the customer lends nothing of the kind.
        purpose?: Option<String>,
        lent: ReadLentJson,
    }
}
