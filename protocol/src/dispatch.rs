//! Checks each entry of a peer's log, and passes it to the handler of its kind.

pub mod admission;
pub mod capability_entries;
pub mod cases;
pub mod kinds;
#[cfg(test)]
pub(crate) mod test_versions;
