//! Lending: asks, grants, delivery and reading of values, and revocation (`docs/protocol/core.md`
//! §10).
//!
//! # How a revocation travels
//!
//! The *lender* made a grant, and the *holder* reads under it. A revocation stops what comes next
//! and makes an unchanged holder delete its copy. It cannot undo what the holder has already read.
//!
//! ## Its three forms
//!
//! - The **`Revoked` entry** names a grant and some of its selectors in the lender's signed log
//!   (`docs/protocol/core.md` §15). A log arrives only in order, and from one copy of a node.
//! - The **recall** says the same outside the log (`docs/protocol/recalls.md`). It needs only keys
//!   from the pairing, so a node that was restored from a backup can send it too.
//! - The **sweep** is a part of a recall that ends all the lender's grants except gifts, including
//!   those that only another copy of her node knows. A person's node adds one when she takes
//!   everything back or disconnects. `sharing/sweeps.rs` makes sure that it acts only once.
//!
//! ## The steps
//!
//! 1. `allod take-back` reaches `engine/command/revoking.rs`, which selects the grants. In one
//!    durable step, `sharing/revocation.rs` appends `Revoked`, lists the recall, destroys the field
//!    keys, and drops the payloads that the holder has not acknowledged.
//! 2. The revocation takes up to three routes, and the first to arrive ends the grant:
//!    - A **session** carries the entry (`engine/sync.rs`). `engine/recall_delivery.rs` sends the
//!      recall over the same connection, after five seconds if the log should be enough.
//!    - If the holder does not answer, its **mailbox at a relay** gets the entry in a relayed
//!      message (`engine/relayed_messages.rs`), and the recall in a post of its own.
//!    - The recall is also posted to the holder's former mailboxes and to its **counter**, the
//!      mailbox behind a company's counter codes, which accepts the recall of any customer.
//! 3. The holder receives the entry in `sharing/grant_entries.rs`, or the recall in
//!    `sharing/recalls.rs`. Either way, `sharing/holding.rs` destroys the keys in that step, moves
//!    the customer to the end of the company's feed, and starts a job (`engine/jobs.rs`) that
//!    deletes the remaining cells.
//! 4. When the cells are gone, `sharing/purges.rs` appends `Purged` to the holder's log. If the
//!    company has systems with copies of their own, such as a CRM or the mirror, the entry waits
//!    until each has confirmed that change in the feed (`back_office/systems.rs`).
//! 5. The lender records the purge from that entry, or from the signed receipt with which the
//!    holder answers a recall over a connection. Until then `sharing/recalls.rs` keeps the recall
//!    listed and the engine resends it, unless the holder has lost the grant in a restore.
//!
//! ## What the user sees
//!
//! `sharing/status.rs` derives the status from whichever of the entry and the recall came further.
//!
//! | status | meaning |
//! |---|---|
//! | Not sent yet | Nobody has acknowledged it. It goes out only while the lender's node runs. |
//! | Waiting at the relay | A relay says that it stores the entry or the recall for the holder. |
//! | Delivered | The holder has acknowledged the entry, or its receipt says that the grant ended. |
//! | Confirmed | The holder has signed that its copies are gone. That is a statement, not a proof. |

pub mod agent;
pub mod agreement;
pub mod ask;
pub mod ask_everybody;
pub mod cell;
pub mod clauses;
pub mod delivery;
pub(crate) mod expiry;
pub(crate) mod field_keys;
pub mod flight;
pub mod gift;
pub(crate) mod give_back;
pub mod grant;
pub(crate) mod grant_case;
pub(crate) mod grant_entries;
pub(crate) mod grant_history;
pub(crate) mod holding;
pub mod lending;
pub(crate) mod lent_address;
pub(crate) mod live_read;
pub mod lost_mailboxes;
pub mod parcels;
pub mod purges;
pub mod reading;
pub(crate) mod reassign;
pub(crate) mod recalls;
pub mod recipients;
pub(crate) mod revocation;
pub(crate) mod revocation_scope;
pub(crate) mod status;
pub mod summary;
pub(crate) mod suspended;
pub(crate) mod sweeps;
pub mod terms;
pub mod usage;
