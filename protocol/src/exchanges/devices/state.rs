//! What a device shows to those that are linked with it: its details, and a list of its grants
//! without their values.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::GrantId,
        limits::{DEVICE_DETAIL_MAX_BYTES, DEVICE_GRANTS_MAX_BYTES, SELECTORS_MAX},
        path::{FieldPath, Selector},
        purpose::Purpose,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{case::Case, petname::is_valid_petname, relationship::Relationship},
    record,
    sharing::{grant::Grant, status::DeliveryEvidence},
    step::{
        command::{Delivery, NodeKind},
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
    wire::extras::{UndeliveredGrant, WithinLimits},
};

/// The fields of `contact/me` that are shown. The list is fixed, so that nothing sensitive is
/// copied to a phone.
pub const DETAILS: [&str; 14] = [
    "name",
    "given_name",
    "family_name",
    "email",
    "phone",
    "street",
    "address_extra",
    "post_office_box",
    "postcode",
    "city",
    "region",
    "country",
    "birthday",
    "organisation",
];

/// The payload of [`super::DeviceEntry::State`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeviceState {
    /// Those of [`DETAILS`] that have a value, in that order.
    pub details: Vec<Detail>,
    /// Its grants, the newest first.
    pub loans: Vec<ListedGrant>,
    /// How many older grants did not fit.
    pub unlisted: u32,
}

impl Coded for DeviceState {
    const MAX_BYTES: usize = DEVICE_GRANTS_MAX_BYTES + 2 * DETAILS.len() * DEVICE_DETAIL_MAX_BYTES;
}

/// One of [`DETAILS`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Detail {
    /// The field's name.
    pub field: String,
    /// The value as it is typed.
    pub value: String,
    /// When it was last written, by the clock of its device.
    pub at: Timestamp,
}

/// A grant of that device that is active, or whose end has not reached its holder.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedGrant {
    /// Its id.
    pub grant: GrantId,
    /// The holder's name on that device.
    pub peer: String,
    /// What the holder may still read.
    pub selectors: Vec<Selector>,
    /// What it is lent for.
    pub purpose: Purpose,
    /// When it expires. `None` if it has no end.
    pub until: Option<Timestamp>,
}

impl Coded for ListedGrant {}

impl DeviceState {
    /// Builds the state of this device, and lists which of its grants have not reached their
    /// holders.
    pub(super) fn load_own(tx: &Tx<'_>) -> StoreResult<(Self, Vec<UndeliveredGrant>)> {
        let mut state = Self {
            details: load_details(tx)?,
            ..Self::default()
        };
        let mut undelivered = Vec::new();
        let mut size_bytes = 0;
        for (holder, grant) in undelivered_revocations(tx)?
            .into_iter()
            .chain(active_grants(tx)?)
        {
            let evidence = DeliveryEvidence::load(tx, &holder)?;
            let is_revoked = grant.ended.is_some();
            // What was revoked stays listed for as long as the holder may read it.
            let is_end_undelivered = evidence.is_end_undelivered(&grant, tx.wall());
            let shown = grant
                .selectors
                .iter()
                .filter(|lent| lent.revoked_at.is_none() || (is_end_undelivered && !lent.purged));
            let listed = ListedGrant {
                grant: grant.id,
                peer: holder.petname,
                selectors: shown.map(|lent| lent.selector.clone()).collect(),
                purpose: grant.purpose.clone(),
                until: grant.not_after,
            };

            size_bytes += listed.encoded_len();
            if size_bytes > DEVICE_GRANTS_MAX_BYTES {
                state.unlisted += 1;
                continue;
            }
            state.loans.push(listed);

            let delivery = evidence.grant_delivery(tx, &grant)?;
            if delivery < Delivery::Delivered {
                undelivered.push(UndeliveredGrant {
                    grant: grant.id,
                    is_taken_back: is_revoked,
                    is_relayed: delivery == Delivery::Relayed,
                });
            }
        }
        Ok((state, undelivered))
    }
}

impl WithinLimits for DeviceState {
    fn is_within_limits(&self) -> bool {
        // Each known field may come once, in the order of the list.
        let mut known = DETAILS.iter();
        let is_valid = |detail: &Detail| {
            known.any(|field| *field == detail.field)
                && detail.value.len() <= DEVICE_DETAIL_MAX_BYTES
        };
        self.details.iter().all(is_valid)
            && self.loans.iter().all(|listed| {
                is_valid_petname(&listed.peer) && listed.selectors.len() <= SELECTORS_MAX
            })
    }
}

impl Detail {
    /// Its path, such as `contact/me/city`.
    #[must_use]
    pub fn path(&self) -> FieldPath {
        Self::path_of(&self.field)
    }

    fn path_of(field: &str) -> FieldPath {
        format!("contact/me/{field}")
            .parse()
            .expect("each of `DETAILS` is the name of a field")
    }
}

/// Loads our own details, without those that are too long to send.
pub(super) fn load_details(tx: &Tx<'_>) -> StoreResult<Vec<Detail>> {
    let mut details = Vec::new();
    for field in DETAILS {
        let Some(present) = record::current_value(tx, &Detail::path_of(field))? else {
            continue;
        };

        let detail = Detail {
            field: field.to_owned(),
            value: present.value.to_string(),
            at: present.at,
        };
        if detail.value.len() <= DEVICE_DETAIL_MAX_BYTES {
            details.push(detail);
        }
    }
    Ok(details)
}

/// Our active grants with their holders, newest first. Grants to assistants are left out, since
/// other devices neither see nor revoke them.
pub(super) fn active_grants(tx: &Tx<'_>) -> StoreResult<Vec<(Relationship, Grant)>> {
    let mut grants = Vec::new();
    for grant in Grant::load_all_open(tx)? {
        if !grant.is_lending(tx.wall()) {
            continue;
        }

        let holder = Relationship::load(tx, grant.relationship)?;
        if holder.their_profile.kind != NodeKind::Agent {
            grants.push((holder, grant));
        }
    }

    grants.compact_sort_by_key(|(_, grant)| std::cmp::Reverse((grant.not_before, grant.id)));
    Ok(grants)
}

/// Our revoked grants whose end has not reached their holders.
fn undelivered_revocations(tx: &Tx<'_>) -> StoreResult<Vec<(Relationship, Grant)>> {
    let mut grants = Vec::new();
    for key in tx.scan_keys(&Key::table(Table::Recalls))? {
        let id = key.relationship_id();
        let evidence = DeliveryEvidence::load(tx, &Relationship::load(tx, id)?)?;
        for grant in Grant::load_all_with(tx, id)? {
            if grant.ended.is_some() && evidence.is_end_undelivered(&grant, tx.wall()) {
                grants.push((Relationship::load(tx, id)?, grant));
            }
        }
    }

    grants.retain(|(holder, _)| holder.their_profile.kind != NodeKind::Agent);
    Ok(grants)
}
