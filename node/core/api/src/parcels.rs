//! The orders of a web shop: from a parcel code to a label.

use serde_json::{Map, Value};

use crate::{LentAddressJson, Time};

operations! {
    /// Reads the name and address for the order that holds this parcel code, and tells the
    /// customer. A code serves the first order for which it is used, as often as that needs it. For
    /// another order, or after the loan's end, the customer is asked, and the call gets 409
    /// `parcel-asked` until they answer. An unknown code gets 404. A key needs `read:delivery`.
    POST "/v1/parcels/{code}" ReadParcel[code](
        /// The shop's number of the order, which the customer reads: up to 40 letters, digits and
        /// `-_./`. A leading `#` is dropped.
        order: String,
    ) {
        /// The recipient that the values are handed to, such as a carrier, or `invoice` for the
        /// shop's own invoice. The loan must name it.
        to: Option<String>,
    } -> ParcelLabelJson, is_stable = true;

    /// Works like `POST /v1/parcels/{code}` for staff, who may have mistyped a number. For a code that
    /// has served another order, it gets 409 `parcel-other-order` and asks nobody.
    POST "/v1/parcels/{code}/typed" ReadTypedParcel[code](order: String) {
        to: Option<String>,
        /// The number that was mistyped at an earlier read. `order` takes its place, and the customer
        /// is told.
        corrects: Option<String>,
    } -> ParcelLabelJson;

    /// Gives back the loan that has this parcel code, once its order is delivered. Repeating it
    /// changes nothing. A key needs `read:delivery`.
    DELETE "/v1/parcels/{code}" GiveBackParcel[code] -> ParcelGivenBackJson, is_stable = true;

    /// Whether this node has the loan of any order, running or not.
    GET "/v1/parcels" ShowParcels -> ParcelsJson;
}

impl ParcelLabelJson {
    /// The text of one of its fields, such as `phone`, if that is lent.
    #[must_use]
    pub fn text(&self, field: &str) -> Option<&str> {
        self.fields.get(field)?.as_str()
    }
}

json_structs! {
    /// The name and address for one order. Use them, and keep no copy.
    #[schema(as = ParcelLabel)]
    pub struct ParcelLabelJson {
        person: String,
        /// The code by which this loan is given back. It differs from the order's if the customer
        /// was asked for the loan.
        parcel: String,
        /// Its values by field name, such as `name` and `street`. An empty line has no field.
        fields: Map<String, Value> as Object,
        address: LentAddressJson,
        /// When the loan ends by itself.
        ends: Option<Time>,
        /// The address has changed since the order, so the website's town and an earlier label may
        /// be wrong.
        moved: bool,
        /// The names that `to` may have.
        recipients?: Vec<String>,
    }

    /// The end of an order's loan.
    #[schema(as = ParcelGivenBack)]
    pub struct ParcelGivenBackJson {
        /// This call ended the loan, and the customer is told. It is false if the loan had ended
        /// before.
        told: bool,
    }

    /// Whether there are loans of orders.
    pub struct ParcelsJson {
        any: bool,
    }
}
