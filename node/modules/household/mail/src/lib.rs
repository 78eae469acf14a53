//! Talks to a mail provider: reads by IMAP and sends by SMTP, always over verified TLS.
//!
//! An [`Account`] says where and as whom. [`Imap`] reads and changes nothing, except that it can
//! add a copy to Sent. [`Smtp`] sends one mail. [`provider`] finds the servers of an address. This
//! crate stores nothing and logs nothing, and it passes on the headers and bodies of mails without
//! parsing them.

mod account;
mod error;
mod imap;
mod limits;
pub mod provider;
mod smtp;
mod tls;

pub use self::{
    account::{Account, Password, Security, Server, Service, is_address, is_user_name},
    error::{Error, LoginRefusal},
    imap::{Folder, FolderStatus, Imap, MailSummary},
    limits::BATCH_MAX,
    smtp::{Smtp, send},
    tls::is_certificate_bundle,
};
pub use allod_text::mail_folder::Role;
