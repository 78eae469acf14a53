//! The end-to-end tests of the shop.

pub mod checkout_site;
pub mod company_page;
pub mod counter;
pub mod counter_codes;
pub mod customer_isolation;
pub mod customer_linking;
pub mod erasures;
pub mod examples;
pub mod gateway;
pub mod large_shard;
pub mod lost_customer;
pub mod mirror;
pub mod operations;
pub mod rights_answers;
pub mod staff;
pub mod standby;
pub mod store_migration;
