//! Words sums, periods and what an import found.

pub mod figures;
pub mod found;
pub mod period;
