//! Links a company's records to its customers by their number, whichever of the two gets it first.
//!
//! This happens only at the moment when one of them gets the number. So a record that was unlinked
//! by hand stays so.

use std::collections::HashSet;

use allod_protocol::{
    model::{id::RelationshipId, path::RecordPath},
    operations::customer_list::{Label, LinkByNumber, Renumber},
};

use crate::{
    index::with_index,
    server::{Api, Reply, input::parse_record_path},
};

/// How many records the engine links in one step.
const LINKS_PER_STEP: usize = 250;

/// Sets or removes a customer's account or number, and links the records that carry it. Returns the
/// customer's id.
pub async fn renumber(api: &Api, peer: String, label: Label) -> Reply<RelationshipId> {
    let (id, number) = api.output(Renumber { peer, label }).await?;
    link_numbers(api, number.into_iter().collect()).await?;
    Ok(id)
}

/// Links each record that has no subject yet, and carries one of these customer numbers, to the
/// customer with that number.
pub async fn link_numbers(api: &Api, numbers: HashSet<String>) -> Reply<()> {
    if numbers.is_empty() {
        return Ok(());
    }

    let records = with_index(api, move |index| index.unlinked_with_numbers(&numbers)).await?;
    let paths = records.iter().map(|record| parse_record_path(record));
    let paths = paths.collect::<Result<_, _>>()?;
    link_records(api, paths).await
}

/// Links each of these records that has no subject yet to the customer whose number it carries, if
/// exactly one customer has that number.
pub(crate) async fn link_records(api: &Api, records: Vec<RecordPath>) -> Reply<()> {
    for batch in records.chunks(LINKS_PER_STEP) {
        api.run(LinkByNumber(batch.to_vec())).await?;
    }
    Ok(())
}
