//! Operations on a postal address as a whole.

use std::collections::BTreeMap;

use crate::{GrantedJson, WrittenJson};

/// The lines of a postal address by the names of their fields: `street`, `address_extra`,
/// `post_office_box`, `postcode`, `city`, `region` and `country`. Empty lines are left out.
pub type AddressLines = BTreeMap<String, String>;

operations! {
    /// Replaces the address in a record in one step, so that no holder reads half of it. The lines
    /// that are left out are emptied. It must have those that its country's post needs.
    POST "/v1/address" SetAddress(
        /// `contact/me`, or another record of the kind `contact` or `address`.
        record: String,
        /// By the names of their fields, each of up to 512 bytes.
        lines: BTreeMap<String, String>,
    ) {
        /// What the address is called, such as "Office".
        label: Option<String>,
        /// For a saved address: the name on the label of an order that goes there.
        recipient: Option<String>,
    } -> WrittenJson;

    /// The person's home address, and those that she has saved.
    GET "/v1/addresses" ListAddresses {
        /// The peer for which an address is `proposed`.
        peer: Option<String>,
        /// The purpose of the loan for which it is proposed.
        purpose: Option<String>,
    } -> AddressesJson;

    /// Ends a loan, and makes a new one on the same terms that lends another address. No other loan
    /// changes.
    POST "/v1/grants/{id}/replace-address" ReplaceAddress[id](
        /// `contact/me`, or a record of the kind `address`.
        record: String,
    ) -> GrantedJson;

    /// Lends whole an address of which a loan lacks lines, in a new loan on the same terms.
    POST "/v1/grants/{id}/complete-address" CompleteAddress[id] -> GrantedJson;
}

json_structs! {
    pub struct AddressesJson {
        /// The home address comes first, unless it is empty.
        items: Vec<SavedAddressJson>,
        /// The record that a new loan lends unless another is chosen: that of an earlier loan to the
        /// peer, for the same purpose if there is one, or else `contact/me`.
        proposed: String,
    }

    /// One of a person's addresses.
    pub struct SavedAddressJson {
        record: String,
        /// It may be empty.
        label: String,
        lines: BTreeMap<String, String>,
    }
}
