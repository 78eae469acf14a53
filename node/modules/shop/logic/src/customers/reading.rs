//! Reads what customers lend, in short steps and within a limit for each.

use allod_handlers::server::{Api, Reply};
use allod_protocol::{
    model::{codec::Coded, id::RelationshipId, purpose::Purpose},
    step::command::{self, PersonView, Usage},
};

/// People that are read in one step, which then takes a few milliseconds.
pub const CUSTOMERS_PER_STEP: usize = 50;

/// Reads all these people from the engine, in their order, with at most 512 KiB of the values of
/// each.
pub async fn read_customers(
    api: &Api,
    people: &[RelationshipId],
    purposes: Option<Vec<Purpose>>,
    usage: &Usage,
) -> Reply<Vec<PersonView>> {
    let mut views = Vec::new();
    while views.len() < people.len() {
        let people = people[views.len()..]
            .iter()
            .take(CUSTOMERS_PER_STEP)
            .copied()
            .collect();
        let command = command::ReadPeople {
            people,
            purposes: purposes.clone(),
            usage: usage.clone(),
        };
        views.extend(api.output(command).await?.into_iter().map(truncate_values));
    }
    Ok(views)
}

/// Leaves out the values beyond what a row can show, since any stranger can lend megabytes.
fn truncate_values(mut view: PersonView) -> PersonView {
    const PERSON_MAX_BYTES: usize = 512 * 1024;
    /// What a value takes in memory besides its own bytes.
    const OVERHEAD_BYTES: usize = 64;

    let mut spent_bytes = 0;
    for grant in &mut view.grants {
        grant.records.retain_mut(|(_, fields)| {
            fields.retain(|(_, value)| {
                spent_bytes += value.encode().len() + OVERHEAD_BYTES;
                spent_bytes <= PERSON_MAX_BYTES
            });
            !fields.is_empty()
        });
        grant.records.shrink_to_fit();
    }

    view.is_truncated |= spent_bytes > PERSON_MAX_BYTES;
    view
}
