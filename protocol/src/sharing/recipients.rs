//! The third parties to which a company passes lent values, such as its carrier
//! (`docs/protocol/lending.md` §10.7).
//!
//! A company lists them for each purpose, and each new ask names those who would get any of its
//! fields. The grant repeats them for what is lent. Only that repetition allows anything, so the
//! list never widens an existing grant.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{NAME_MAX_BYTES, RECIPIENT_SELECTORS_MAX, RECIPIENTS_MAX},
        path::Selector,
        postal,
        purpose::Purpose,
        refusal::Refusal,
    },
    peer::{budget, petname::is_invisible, subject},
    step::{
        command::Recipient,
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::extras::{NamedRecipient, NamedRecipients, is_host, is_recipient_name},
};

impl Recipient {
    /// A recipient to which nothing has been passed yet.
    #[must_use]
    pub fn new(name: String, site: String, selectors: Vec<Selector>) -> Self {
        Self {
            name,
            site,
            selectors,
            passed: Vec::new(),
            passed_at: None,
        }
    }

    /// Whether the recipient gets the values under this selector: one of its own selectors equals
    /// or covers it.
    fn receives(&self, selector: &Selector) -> bool {
        let covers = |own: &Selector| matches!(selector, Selector::Field(path) if own.covers(path));
        self.selectors
            .iter()
            .any(|own| own == selector || covers(own))
    }

    /// Returns a copy of the recipient that lists only the given selectors that it receives. `None`
    /// if it receives none of them.
    fn narrowed_to(&self, selectors: &[&Selector]) -> Option<Self> {
        let received = selectors
            .iter()
            .copied()
            .filter(|selector| self.receives(selector));
        let selectors: Vec<_> = received.take(RECIPIENT_SELECTORS_MAX).cloned().collect();
        if selectors.is_empty() {
            return None;
        }

        let mut passed = self.passed.clone();
        passed.retain(|selector| selectors.contains(selector));
        let passed_at = if passed.is_empty() {
            None
        } else {
            self.passed_at
        };
        Some(Self {
            selectors,
            passed,
            passed_at,
            ..self.clone()
        })
    }
}

/// Returns the recipients that receive any of these selectors, each with its list reduced to these
/// selectors.
pub(crate) fn narrow_to_selectors<'s>(
    recipients: &[Recipient],
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> Vec<Recipient> {
    let selectors: Vec<_> = selectors.into_iter().collect();
    recipients
        .iter()
        .filter_map(|recipient| recipient.narrowed_to(&selectors))
        .collect()
}

/// Lets each recipient of an address have all its lines, as far as its list has room.
pub(crate) fn widen(mut recipients: Vec<Recipient>) -> Vec<Recipient> {
    for recipient in &mut recipients {
        let widened = postal::widen(&recipient.selectors);
        if widened.len() <= RECIPIENT_SELECTORS_MAX {
            recipient.selectors = widened;
        }
    }
    recipients
}

/// Whether each recipient in `required` that receives this selector is also in `listed`, with the
/// same name and site, and receives it there too.
pub(crate) fn are_all_listed(
    required: &[Recipient],
    listed: &[Recipient],
    selector: &Selector,
) -> bool {
    let is_listed = |recipient: &Recipient| {
        listed.iter().any(|other| {
            other.name == recipient.name && other.site == recipient.site && other.receives(selector)
        })
    };
    required
        .iter()
        .filter(|recipient| recipient.receives(selector))
        .all(is_listed)
}

/// Encodes recipients as the extra of an `Asked` or `Granted` entry, which refers to the entry's
/// `selectors` by index. `None` if there are no recipients.
pub(crate) fn to_extra<'s>(
    recipients: &[Recipient],
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> Option<NamedRecipients> {
    if recipients.is_empty() {
        return None;
    }

    let selectors: Vec<_> = selectors.into_iter().collect();
    let mut named = Vec::new();
    for recipient in recipients {
        let received = (0..)
            .zip(&selectors)
            .filter(|(_, selector)| recipient.selectors.contains(selector));
        named.push(NamedRecipient {
            name: recipient.name.clone(),
            site: recipient.site.clone(),
            selectors: received.map(|(index, _)| index).collect(),
        });
    }
    Some(NamedRecipients(named))
}

/// Decodes the recipients from the extra of an `Asked` or `Granted` entry with these selectors. An
/// index that is out of range is ignored, and so is a recipient without a valid index.
pub(crate) fn from_extra<'s>(
    extra: Option<NamedRecipients>,
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> Vec<Recipient> {
    let selectors: Vec<_> = selectors.into_iter().collect();
    let NamedRecipients(all_named) = extra.unwrap_or_default();

    let mut recipients = Vec::new();
    for named in all_named {
        let received: Vec<_> = named
            .selectors
            .iter()
            .filter_map(|index| selectors.get(usize::from(*index)).copied())
            .cloned()
            .collect();
        if !received.is_empty() {
            recipients.push(Recipient::new(named.name, named.site, received));
        }
    }
    recipients
}

/// Returns the bytes that these recipients add to the cost of an ask or a grant in a peer's storage
/// budget.
pub(crate) fn weight(recipients: &[Recipient]) -> u64 {
    recipients
        .iter()
        .map(|recipient| {
            budget::cost_bytes(&recipient.selectors, &[&recipient.name, &recipient.site])
        })
        .sum()
}

/// A company's recipients for one purpose, in ascending order of name.
#[derive(Default, Serialize, Deserialize)]
struct RecipientsRow(Vec<Recipient>);

impl Coded for RecipientsRow {}

fn key(purpose: &str) -> Key {
    Key::meta(&format!("recipients/{purpose}"))
}

/// Loads our recipients for a purpose.
pub(crate) fn load_for_purpose(tx: &Tx<'_>, purpose: &str) -> StoreResult<Vec<Recipient>> {
    let RecipientsRow(recipients) = tx.get(&key(purpose))?.unwrap_or_default();
    Ok(widen(recipients))
}

/// Replaces our recipients for a purpose.
fn save(tx: &mut Tx<'_>, purpose: &str, recipients: Vec<Recipient>) {
    if recipients.is_empty() {
        tx.delete(&key(purpose));
    } else {
        tx.put(&key(purpose), &RecipientsRow(recipients));
    }
    tx.note(Note::CardsChanged);
}

/// Loads our recipients for all purposes, each with its purpose.
fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<(&'static str, Recipient)>> {
    let mut recipients = Vec::new();
    for purpose in Purpose::all() {
        recipients.extend(
            load_for_purpose(tx, purpose)?
                .into_iter()
                .map(|recipient| (purpose, recipient)),
        );
    }
    Ok(recipients)
}

/// Lists or changes a company's recipients. The output is the list afterwards, each with its
/// purpose.
#[derive(Debug)]
pub enum RecipientsTask {
    /// Changes nothing.
    List,
    /// Adds one for a purpose, or replaces the one of the same name there.
    Add(Purpose, Recipient),
    /// Removes the name from all purposes. Existing grants go on naming it.
    Remove(String),
}

impl Task for RecipientsTask {
    type Output = Vec<(&'static str, Recipient)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        subject::require_company(tx)?;
        match self {
            Self::List => {}
            Self::Add(purpose, new) => add(tx, purpose.as_str(), new)?,
            Self::Remove(name) => remove(tx, &name)?,
        }
        Ok(load_all(tx)?)
    }
}

/// Removes the recipient of this name from all purposes.
fn remove(tx: &mut Tx<'_>, name: &str) -> StepResult<()> {
    let mut matches = load_all(tx)?;
    matches.retain(|(_, recipient)| recipient.name == name);
    if matches.is_empty() {
        let name = name.chars().take(NAME_MAX_BYTES).collect();
        return Err(Refusal::NoRecipient { name }.into());
    }

    for (purpose, _) in matches {
        let mut recipients = load_for_purpose(tx, purpose)?;
        recipients.retain(|recipient| recipient.name != name);
        save(tx, purpose, recipients);
    }
    Ok(())
}

/// Validates a recipient, and adds it or replaces the one of the same name.
fn add(tx: &mut Tx<'_>, purpose: &str, new: Recipient) -> StepResult<()> {
    if !is_recipient_name(&new.name)
        || !new.name.contains(char::is_alphanumeric)
        || new.name.contains(is_invisible)
    {
        return Err(Refusal::BadRecipientName {
            most: NAME_MAX_BYTES as u64,
        }
        .into());
    }

    if !is_host(&new.site) || !new.site.contains('.') || new.site.split('.').any(str::is_empty) {
        return Err(Refusal::BadRecipientSite {}.into());
    }

    if !(1..=RECIPIENT_SELECTORS_MAX).contains(&new.selectors.len()) {
        return Err(Refusal::BadRecipientSelection {
            most: RECIPIENT_SELECTORS_MAX as u64,
        }
        .into());
    }

    let mut recipients = load_for_purpose(tx, purpose)?;
    match recipients.binary_search_by(|known| known.name.cmp(&new.name)) {
        Ok(index) => recipients[index] = new,
        Err(_) if recipients.len() >= RECIPIENTS_MAX => {
            return Err(Refusal::TooManyRecipients {
                most: RECIPIENTS_MAX as u64,
            }
            .into());
        }
        Err(index) => recipients.insert(index, new),
    }

    save(tx, purpose, recipients);
    Ok(())
}
