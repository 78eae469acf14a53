//! The end-to-end tests of the household.

pub mod bill_parsing;
pub mod bills;
pub mod computed_answers;
pub mod insights;
pub mod letters;
pub mod mail_accounts;
pub mod mail_reading;
pub mod mailed_letters;
pub mod moving_house;
pub mod notices;
pub mod payment_pairing;
pub mod register;
pub mod statements;
pub mod unsubscribing;
pub mod year;
