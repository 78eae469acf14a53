//! A company's systems: programs that store copies of lent values, such as a CRM or the mirror.
//!
//! The node drops its own copy as soon as a value is revoked. It confirms that to the lender only
//! when every system has confirmed the [`super::feed`] up to that customer's present row. Until
//! then the `Purged` entry waits in [`crate::sharing::purges`].

use std::{fmt, time::Duration};

use serde::{Deserialize, Serialize};

use crate::{
    back_office::{
        api_keys::{self, Scope},
        feed::{self, Cursor, FeedEntry, FeedHead},
    },
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{NAME_MAX_BYTES, SYSTEMS_MAX},
        refusal::Refusal,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{subject, unreviewed::Unreviewed},
    step::{
        job::Job,
        outside_secrets::{SecretKind, SecretSlot},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The name of the built-in system that fills a PostgreSQL database.
pub const MIRROR: &str = "mirror";
/// Most people that a system may leave out of what it confirms.
pub const EXCEPTIONS_MAX: usize = 1_000;

/// How long a webhook's secret still signs after it was replaced.
const SECRET_OVERLAP: Duration = Duration::from_secs(86_400);
/// Most replaced secrets that sign at once. Each makes a header longer.
const FORMER_SECRETS_MAX: usize = 8;

/// The stored row of a system.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct System {
    /// Its unique name.
    pub name: String,
    /// When it was added.
    pub since: Timestamp,
    /// Whether it owes a part of every answer to a rights request.
    pub answers_rights: bool,
    /// The position up to which its copy is equal to what is lent, apart from `except`.
    confirmed_through: u64,
    /// People before that position whose copies it could not bring up to date.
    pub except: Vec<RelationshipId>,
}

impl Coded for System {}

/// A secret that signs beside its successor, while the system changes over.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
struct FormerSecret {
    secret: String,
    until: Timestamp,
}

impl fmt::Debug for FormerSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("FormerSecret(..)")
    }
}

/// All that it takes to notify a system. It is an outside secret as a whole, since its URL may hold
/// one too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WebhookTarget {
    /// The system's name.
    pub system: String,
    /// Its webhook, with the current secret.
    pub webhook: Webhook,
    /// Oldest first.
    former_secrets: Vec<FormerSecret>,
}

impl Coded for WebhookTarget {}

impl WebhookTarget {
    /// Loads a system's webhook. Returns `None` if it has none, or a restore left it out.
    fn load(tx: &Tx<'_>, system: &str) -> StoreResult<Option<Self>> {
        webhook_slot(system).load_parts(tx)
    }

    fn save(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        webhook_slot(&self.system).save_parts(tx, self)
    }

    /// The secrets that sign a notification at this time, the newest first.
    pub fn secrets(&self, now: Timestamp) -> impl Iterator<Item = &str> {
        let former = self
            .former_secrets
            .iter()
            .rev()
            .filter(move |former| now < former.until);
        [self.webhook.secret.as_str()]
            .into_iter()
            .chain(former.map(|former| former.secret.as_str()))
    }
}

/// Where a system is notified that the feed has changed.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Webhook {
    /// The URL to which notifications are posted.
    pub url: String,
    /// The signing secret, as Standard Webhooks writes it.
    pub secret: String,
}

impl Webhook {
    /// Returns a hash that identifies the webhook by its secret and its URL, and reveals neither.
    #[must_use]
    pub fn id(&self) -> [u8; 32] {
        allod_crypto::sha256(&[
            b"allod/webhook/1",
            self.secret.as_bytes(),
            self.url.as_bytes(),
        ])
    }
}

/// Prints no content, since the URL may hold a secret too.
impl fmt::Debug for Webhook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Webhook(..)")
    }
}

impl System {
    /// Loads all systems, sorted by name.
    pub fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut systems = tx.scan_values::<Self>(&Key::table(Table::Systems))?;
        systems.compact_sort_by(|a, b| a.name.cmp(&b.name));
        Ok(systems)
    }

    /// The system of this name.
    ///
    /// # Errors
    /// [`Refusal::NoSystem`].
    pub fn load(tx: &Tx<'_>, name: &str) -> StepResult<Self> {
        Ok(tx.get(&key(tx, name))?.ok_or_else(|| Refusal::NoSystem {
            name: name.to_owned(),
        })?)
    }

    /// Refuses a name that no system has.
    pub fn require_exists(tx: &Tx<'_>, name: &str) -> StepResult<()> {
        Self::load(tx, name).map(drop)
    }

    /// Whether the system has confirmed that its copy includes this customer's latest change in the
    /// feed.
    pub fn has_confirmed(&self, tx: &Tx<'_>, person: RelationshipId) -> StoreResult<bool> {
        let position = tx
            .get::<FeedEntry>(&Key::feed_position_of(person))?
            .map_or(0, |listed| listed.position);
        Ok(position <= self.confirmed_through && !self.except.contains(&person))
    }

    /// Refuses unless this is a company's home with room for one more system.
    pub fn require_capacity(tx: &Tx<'_>) -> StepResult<()> {
        subject::require_company(tx)?;
        if Self::load_all(tx)?.len() >= SYSTEMS_MAX {
            return Err(Refusal::TooManySystems {
                most: SYSTEMS_MAX as u64,
            }
            .into());
        }
        Ok(())
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&key(tx, &self.name), self);
    }

    /// Forgets how far the system has confirmed the feed, so that it has to confirm all of it
    /// again.
    pub(crate) fn reset_progress(mut self, tx: &mut Tx<'_>) {
        self.confirmed_through = 0;
        self.except = Vec::new();
        self.save(tx);
    }
}

fn key(tx: &Tx<'_>, name: &str) -> Key {
    Key::system(tx.petname_tag(name))
}

fn webhook_slot(system: &str) -> SecretSlot {
    SecretSlot::new(SecretKind::Webhook, system)
}

/// Refuses the name of the built-in mirror. Only the tasks of `mirror` may add that system, confirm
/// for it or remove it.
fn reject_mirror(name: &str) -> Result<(), Refusal> {
    if name == MIRROR {
        Err(Refusal::SystemIsMirror {})
    } else {
        Ok(())
    }
}

/// Whether every system has confirmed this customer's present row of the feed. It is never true
/// while the systems wait for the review after a restore.
pub(crate) fn have_all_confirmed(
    tx: &Tx<'_>,
    systems: &[System],
    person: RelationshipId,
) -> StoreResult<bool> {
    if Unreviewed::load_or_default(tx)?.systems {
        return Ok(false);
    }
    for system in systems {
        if !system.has_confirmed(tx, person)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Starts or restarts the job that sends each waiting `Purged` entry once all systems have dropped
/// their copies.
pub(crate) fn schedule_release(tx: &mut Tx<'_>) -> StoreResult<()> {
    if tx.has_any(&Key::table(Table::HeldPurges))? {
        // The job has a fixed id, so there is never more than one.
        let key = Key::job([1; 16]);
        let job = match tx.get(&key)? {
            // A running job finishes its pass and then starts again, so that frequent confirmations
            // can't keep it from reaching the last rows.
            Some(Job::ReleaseConfirmations { after, .. }) => Job::ReleaseConfirmations {
                again: after.is_some(),
                after,
            },
            _ => Job::ReleaseConfirmations {
                after: None,
                again: false,
            },
        };
        tx.put(&key, &job);
        tx.note_job();
    }
    Ok(())
}

/// Registers a system. From then on no purge is confirmed to a lender until this system has
/// confirmed it too, including the purges that already wait.
#[derive(Debug)]
pub struct AddSystem {
    /// Up to 64 ASCII letters, digits, `-`, `_` and `.`.
    pub name: String,
    /// Whether it owes a part of every answer to a rights request.
    pub answers_rights: bool,
    /// Where it is notified of changes, if anywhere.
    pub webhook: Option<Webhook>,
}

impl Task for AddSystem {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        reject_mirror(&self.name)?;
        System::require_capacity(tx)?;
        let name = &self.name;
        let is_plain = name
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
        if !is_plain
            || name.len() > NAME_MAX_BYTES
            || !name.starts_with(|first: char| first.is_alphanumeric())
        {
            return Err(Refusal::BadSystemName {
                name: name.chars().take(NAME_MAX_BYTES).collect(),
            }
            .into());
        }

        if tx.has(&key(tx, name))? {
            return Err(Refusal::SystemNameTaken { name: self.name }.into());
        }

        Ok(self.insert(tx)?)
    }
}

impl AddSystem {
    /// Stores the system without any checks.
    pub fn insert(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if let Some(webhook) = self.webhook {
            let target = WebhookTarget {
                system: self.name.clone(),
                webhook,
                former_secrets: Vec::new(),
            };
            target.save(tx)?;
        }

        let system = System {
            name: self.name,
            since: tx.wall(),
            answers_rights: self.answers_rights,
            confirmed_through: 0,
            except: Vec::new(),
        };
        system.save(tx);
        Ok(())
    }
}

/// Deletes what systems have contributed to answers to rights requests: the rows under `prefix`
/// that `should_shred` accepts. A key rotation then makes their old bytes unreadable.
pub(crate) fn shred_parts(
    tx: &mut Tx<'_>,
    prefix: &Key,
    should_shred: impl Fn(&Key) -> bool,
) -> StoreResult<()> {
    for (key, _) in tx.scan_raw(prefix, None, usize::MAX)? {
        if should_shred(&key) {
            tx.delete(&key);
            Job::schedule_reseal(tx, key.bucket())?;
        }
    }
    Ok(())
}

/// Removes a system, which declares that its copies are gone. The purges that waited for it alone
/// are confirmed, and its parts of open answers are shredded. Its keys end.
#[derive(Debug)]
pub struct RemoveSystem(pub String);

impl Task for RemoveSystem {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        reject_mirror(&self.0)?;
        self.remove(tx)
    }
}

impl RemoveSystem {
    /// Removes the system, even if it is the mirror.
    pub fn remove(self, tx: &mut Tx<'_>) -> StepResult<()> {
        System::require_exists(tx, &self.0)?;
        tx.delete(&key(tx, &self.0));
        webhook_slot(&self.0).shred(tx)?;
        let tag = tx.petname_tag(&self.0);
        shred_parts(tx, &Key::table(Table::SystemParts), |row| {
            row.third_id() == tag
        })?;
        api_keys::remove_keys_of_system(tx, &self.0)?;
        Ok(schedule_release(tx)?)
    }
}

/// Confirms that a system's copy is equal to what is lent, for everybody up to the cursor but
/// `except`. A cursor that is earlier than the last one does not undo any progress.
#[derive(Debug)]
pub struct ConfirmProgress {
    /// The system's name.
    pub system: String,
    /// The position in the feed that it has reached.
    pub cursor: Cursor,
    /// Replaces the earlier exceptions. At most [`EXCEPTIONS_MAX`].
    pub except: Vec<RelationshipId>,
}

impl Task for ConfirmProgress {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        reject_mirror(&self.system)?;
        self.confirm(tx)
    }
}

impl ConfirmProgress {
    /// Stores the progress, even for the mirror, and releases the purges that waited for it.
    pub fn confirm(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let before = System::load(tx, &self.system)?;
        if !FeedHead::load_for_company(tx)?.has_issued(self.cursor) {
            return Err(Refusal::OldCursor {}.into());
        }
        if self.except.len() > EXCEPTIONS_MAX {
            return Err(Refusal::TooMuchToSay {}.into());
        }

        let updated = System {
            confirmed_through: before.confirmed_through.max(self.cursor.position),
            except: self.except,
            ..before.clone()
        };
        if updated != before {
            updated.save(tx);
            // If another system is at or behind this one's former position, it holds back the same
            // purges, so the job would find nothing to send.
            let is_ahead = System::load_all(tx)?.iter().any(|other| {
                other.name != updated.name && other.confirmed_through <= before.confirmed_through
            });
            if !is_ahead || updated.except != before.except {
                schedule_release(tx)?;
            }
        }
        Ok(())
    }
}

/// Resets all that a system confirmed, because its copy went back in time.
#[derive(Debug)]
pub struct ResetProgress(pub String);

impl Task for ResetProgress {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        System::load(tx, &self.0)?.reset_progress(tx);
        Ok(())
    }
}

/// A system, and how far it has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SystemView {
    /// The system.
    pub system: System,
    /// Where it is notified of changes, if anywhere.
    pub webhook: Option<Webhook>,
    /// Whether it had a webhook, which a restore left out.
    pub needs_webhook: bool,
    /// The position up to which it has confirmed.
    pub cursor: Cursor,
    /// How many customers have changes that it has not confirmed. Counting stops at 100,000.
    pub behind: u64,
    /// When the oldest change that it has not confirmed was made.
    pub oldest: Option<Timestamp>,
}

/// Lists the systems, by name.
#[derive(Debug)]
pub struct ListSystems;

impl Task for ListSystems {
    type Output = Vec<SystemView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<SystemView>> {
        let head = FeedHead::load_for_company(tx)?;
        let mut views = Vec::new();
        for system in System::load_all(tx)? {
            views.push(SystemView::load(tx, &head, system)?);
        }
        Ok(views)
    }
}

impl SystemView {
    /// Computes how far a system lags behind the feed.
    fn load(tx: &Tx<'_>, head: &FeedHead, system: System) -> StoreResult<Self> {
        const COUNTED_MAX: usize = 100_000;

        // Exceptions after the confirmed position are counted below, with all other customers
        // there.
        let mut waiting = Vec::new();
        for person in &system.except {
            if let Some(listed) = tx.get::<FeedEntry>(&Key::feed_position_of(*person))?
                && listed.position <= system.confirmed_through
            {
                waiting.push(listed);
            }
        }
        let behind =
            (feed::count_after(tx, system.confirmed_through, COUNTED_MAX)? + waiting.len()) as u64;

        if let Some((_, next_person)) = feed::people_after(tx, system.confirmed_through, 1)?.first()
        {
            waiting.extend(tx.get::<FeedEntry>(&Key::feed_position_of(*next_person))?);
        }
        let oldest = waiting.iter().map(|listed| listed.at).min();

        let slot = webhook_slot(&system.name).load(tx)?;
        Ok(Self {
            webhook: WebhookTarget::load(tx, &system.name)?.map(|target| target.webhook),
            needs_webhook: slot.is_some_and(|content| content.is_missing()),
            cursor: head.cursor_at(system.confirmed_through),
            behind,
            oldest,
            system,
        })
    }
}

/// Returns the end of the feed, and the webhooks of the systems that have not confirmed it. Unlike
/// [`ListSystems`], it does not count the customers that each system lags behind.
///
/// It is refused until a restored company has reviewed its systems, since one may have been removed
/// after the backup.
#[derive(Debug)]
pub struct ListDueWebhooks;

impl Task for ListDueWebhooks {
    type Output = (Cursor, Vec<WebhookTarget>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        if Unreviewed::load_or_default(tx)?.systems {
            return Err(Refusal::SystemsUnreviewed {}.into());
        }
        let mut behind = Vec::new();
        for system in System::load_all(tx)? {
            if let Some(target) = WebhookTarget::load(tx, &system.name)?
                && !feed::people_after(tx, system.confirmed_through, 1)?.is_empty()
            {
                behind.push(target);
            }
        }
        Ok((FeedHead::load_for_company(tx)?.last, behind))
    }
}

/// Returns the webhooks of the systems that have a key with the scope `offers`, and so are notified
/// of new quote requests.
#[derive(Debug)]
pub struct ListQuoteRequestWebhooks;

impl Task for ListQuoteRequestWebhooks {
    type Output = Vec<WebhookTarget>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<WebhookTarget>> {
        let selling = api_keys::systems_with_scope(tx, &Scope::Offers)?;
        let mut targets = Vec::new();
        for system in System::load_all(tx)? {
            if selling.contains(&system.name) {
                targets.extend(WebhookTarget::load(tx, &system.name)?);
            }
        }
        Ok(targets)
    }
}

/// Gives a system's webhook another address, another secret, or both. What the system has confirmed
/// stays.
pub struct ChangeWebhook {
    /// The system's name.
    pub system: String,
    /// The new address. `None` leaves it as it is.
    pub url: Option<String>,
    /// It is taken if `replaces_secret`, or if the system has no webhook.
    pub secret: String,
    /// Whether an existing secret is replaced.
    pub replaces_secret: bool,
}

impl fmt::Debug for ChangeWebhook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ChangeWebhook(..)")
    }
}

/// What became of the secret in a [`ChangeWebhook`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SecretChange {
    /// The existing secret stays.
    Unchanged,
    /// The system had no webhook, and got its first secret.
    First,
    /// The secret was replaced. Notifications are also signed with the former one until this time.
    Replaced(Timestamp),
}

impl Task for ChangeWebhook {
    type Output = SecretChange;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<SecretChange> {
        reject_mirror(&self.system)?;
        System::require_exists(tx, &self.system)?;

        let Some(mut target) = WebhookTarget::load(tx, &self.system)? else {
            let Some(url) = self.url else {
                return Err(Refusal::NoWebhook { name: self.system }.into());
            };
            let secret = self.secret;
            let target = WebhookTarget {
                system: self.system,
                webhook: Webhook { url, secret },
                former_secrets: Vec::new(),
            };
            target.save(tx)?;
            return Ok(SecretChange::First);
        };

        if let Some(url) = self.url {
            target.webhook.url = url;
        }

        let now = tx.wall();
        let former = &mut target.former_secrets;
        former.retain(|former| now < former.until);
        let mut change = SecretChange::Unchanged;
        if self.replaces_secret {
            let secret = std::mem::replace(&mut target.webhook.secret, self.secret);
            let until = now.after(SECRET_OVERLAP);
            former.push(FormerSecret { secret, until });
            former.drain(..former.len().saturating_sub(FORMER_SECRETS_MAX));
            change = SecretChange::Replaced(until);
        }

        target.save(tx)?;
        Ok(change)
    }
}

/// Ends the webhook that has this [`Webhook::id`]. Its system stays, and purges still wait for it.
#[derive(Debug)]
pub struct EndWebhook(pub [u8; 32]);

impl Task for EndWebhook {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        for system in System::load_all(tx)? {
            let target = WebhookTarget::load(tx, &system.name)?;
            if target.is_some_and(|target| target.webhook.id() == self.0) {
                webhook_slot(&system.name).shred(tx)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    #[test]
    fn each_replaced_secret_signs_for_a_day_from_its_own_replacement() {
        Ours::with(Side::Inviter, &[], PeerState::Paired)
            .0
            .sees(|tx| {
                let webhook = Some(Webhook {
                    url: "https://crm.example".into(),
                    secret: "a".into(),
                });
                AddSystem {
                    name: "crm".into(),
                    answers_rights: false,
                    webhook,
                }
                .insert(tx)
                .unwrap();

                for secret in ["b", "c"] {
                    tx.now.wall = tx.wall().after(SECRET_OVERLAP / 2);
                    let system = "crm".into();
                    let secret = secret.into();
                    ChangeWebhook {
                        system,
                        url: None,
                        secret,
                        replaces_secret: true,
                    }
                    .run(tx)
                    .unwrap();
                }

                let bell = WebhookTarget::load(tx, "crm").unwrap().unwrap();
                let signing = |halves: u32| {
                    String::from_iter(bell.secrets(tx.wall().after(SECRET_OVERLAP / 2 * halves)))
                };
                assert_eq!([0, 1, 2].map(signing), ["cba", "cb", "c"]);
            });
    }
}
