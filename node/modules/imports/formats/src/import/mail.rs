//! Reads the headers of mail, whether it is in a mail account or in a file.
//!
//! Each mail gives one [`HeaderSummary`], which says who wrote it. A file of mail can have
//! gigabytes, so [`mbox`] cuts it into pieces that are sent to the node one by one.

mod alias;
mod authentication;
mod author;
pub mod mbox;
mod summary;
#[cfg(test)]
mod tests;

pub use self::summary::{HEADERS_JOB, HeaderReader, HeaderSummary};
pub use self::{
    authentication::{Provider, ResultsHeader},
    author::{as_company, is_no_reply},
};
