//! Pairing, by which two people give their nodes a shared secret (`docs/protocol/core.md` §6).
//!
//! ```text
//! inviter                          scanner
//! Invitation::new  -- QR, text -->  Invitation::parse
//!                  <-- message 1 -- Scanner::start
//! Inviter::on_first -- message 2 -> ScannerAwaitsSecond::on_second
//!                  <-- message 3 --
//! InviterAwaitsThird::on_third  -- message 4 -> ScannerAwaitsFourth::on_fourth  => Paired
//!                  <-- message 5 --
//! InviterAwaitsFifth::on_fifth  => Paired
//! ```
//!
//! Each step consumes the previous state, so no message is answered twice. Both people then compare
//! the [`Sas`] on their screens. Pairing grants no access to data.
//!
//! Whoever scans a counter code needs no handshake, and sends an [`opening`] instead.

pub mod bundle;
pub mod handshake;
pub mod invitation;
pub mod opening;
pub mod words;

pub use bundle::{Bundle, BundleError, BundleSecrets};
pub use handshake::{
    Inviter, InviterAwaitsFifth, InviterAwaitsThird, Paired, PairingRefused, RelationshipKeys,
    Scanner, ScannerAwaitsFourth, ScannerAwaitsSecond, first_message_is_genuine,
};
pub use invitation::{
    AddressError, CodeIdentity, CounterCode, DialAddress, Host, Invitation, InvitationError,
    RelayMailbox, Transport, Ways, code_name, fingerprint,
};
pub use opening::{Prekey, PrekeySecrets};
pub use words::{Emoji, Sas};
