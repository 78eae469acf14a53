//! Those to whom a company hands lent values, such as its carrier (docs/PROTOCOL.md §10.7).
//!
//! A company lists them for each purpose, and each new ask names those who would get any of its
//! fields. The grant repeats them for what is lent. Only that repetition allows anything, so the
//! list never widens a running loan.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{NAME_MAX_BYTES, RECIPIENT_SELECTORS_MAX, RECIPIENTS_MAX},
        path::Selector,
        purpose::Purpose,
        refusal::Refusal,
    },
    peer::{about, budget, petname::is_unseen},
    step::{
        command::Recipient,
        shared::{self, Sort},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::extras::{NamedRecipient, NamedRecipients, is_host, is_recipient_name},
};

impl Recipient {
    /// A recipient that has been handed nothing yet.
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

    fn gets(&self, selector: &Selector) -> bool {
        let covers = |own: &Selector| matches!(selector, Selector::Field(path) if own.covers(path));
        self.selectors
            .iter()
            .any(|own| own == selector || covers(own))
    }
}

/// Those of the recipients who get any of these selectors, each with only these.
pub(crate) fn of_selectors<'s>(
    all: &[Recipient],
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> Vec<Recipient> {
    let selectors = Vec::from_iter(selectors);
    let narrow = |one: &Recipient| {
        let own = selectors
            .iter()
            .copied()
            .filter(|selector| one.gets(selector));
        let own = Vec::from_iter(own.take(RECIPIENT_SELECTORS_MAX).cloned());
        let passed = Vec::from_iter(
            one.passed
                .iter()
                .filter(|passed| own.contains(passed))
                .cloned(),
        );
        let passed_at = if passed.is_empty() {
            None
        } else {
            one.passed_at
        };

        (!own.is_empty()).then(|| Recipient {
            selectors: own,
            passed,
            passed_at,
            ..one.clone()
        })
    };
    all.iter().filter_map(narrow).collect()
}

/// Whether everybody among `wanted` who gets this selector is also among `known` for it.
pub(crate) fn are_among(wanted: &[Recipient], known: &[Recipient], selector: &Selector) -> bool {
    let is_known = |one: &Recipient| {
        known
            .iter()
            .any(|other| other.name == one.name && other.site == one.site && other.gets(selector))
    };
    wanted.iter().filter(|one| one.gets(selector)).all(is_known)
}

/// The extra for a body with these selectors, if there is any recipient.
pub(crate) fn extra<'s>(
    all: &[Recipient],
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> Option<NamedRecipients> {
    let selectors = Vec::from_iter(selectors);
    let named = |one: &Recipient| {
        let places = (0..)
            .zip(&selectors)
            .filter(|(_, selector)| one.selectors.contains(selector));
        let selectors = places.map(|(place, _)| place).collect();
        NamedRecipient {
            name: one.name.clone(),
            site: one.site.clone(),
            selectors,
        }
    };
    (!all.is_empty()).then(|| NamedRecipients(all.iter().map(named).collect()))
}

/// Reads the extra of a body with these selectors. An index without a selector names nothing.
pub(crate) fn heard<'s>(
    extra: Option<NamedRecipients>,
    selectors: impl IntoIterator<Item = &'s Selector>,
) -> Vec<Recipient> {
    let selectors = Vec::from_iter(selectors);
    let read = |one: NamedRecipient| {
        let own = one
            .selectors
            .iter()
            .filter_map(|place| selectors.get(usize::from(*place)).copied());
        let own = Vec::from_iter(own.cloned());
        (!own.is_empty()).then(|| Recipient::new(one.name, one.site, own))
    };

    extra
        .unwrap_or_default()
        .0
        .into_iter()
        .filter_map(read)
        .collect()
}

/// What they add to the weight of an ask or a grant in a peer's budget.
pub(crate) fn weight(all: &[Recipient]) -> u64 {
    all.iter()
        .map(|one| budget::weight(&one.selectors, &[&one.name, &one.site]))
        .sum()
}

/// A company's recipients for one purpose, in ascending order of name.
#[derive(Default, Serialize, Deserialize)]
struct Row(Vec<Recipient>);

impl Coded for Row {}

fn key(purpose: &str) -> Key {
    Key::meta(&format!("recipients/{purpose}"))
}

/// Our recipients for a purpose.
pub(crate) fn ours(tx: &Tx<'_>, purpose: &str) -> StoreResult<Vec<Recipient>> {
    Ok(tx.get::<Row>(&key(purpose))?.unwrap_or_default().0)
}

fn save(tx: &mut Tx<'_>, purpose: &str, all: Vec<Recipient>) {
    if all.is_empty() {
        tx.delete(&key(purpose));
    } else {
        tx.put(&key(purpose), &Row(all));
    }
    SHARED.changed(tx, purpose);
}

fn listed(tx: &Tx<'_>) -> StoreResult<Vec<(&'static str, Recipient)>> {
    let mut all = Vec::new();
    for purpose in Purpose::all() {
        all.extend(ours(tx, purpose)?.into_iter().map(|one| (purpose, one)));
    }
    Ok(all)
}

/// All shards of a company have the same list for each purpose.
pub(crate) const SHARED: Sort = Sort {
    word: "recipients",
    rank: 15,
    ids: |tx| {
        let mut purposes = Vec::from_iter(
            listed(tx)?
                .into_iter()
                .map(|(purpose, _)| purpose.to_owned()),
        );
        purposes.dedup();
        Ok(purposes)
    },
    read: |tx, purpose| Ok(tx.get::<Row>(&key(purpose))?.map(|row| row.encode())),
    adopt: |tx, purpose, bytes| {
        save(
            tx,
            purpose,
            bytes
                .map(shared::decode::<Row>)
                .transpose()?
                .unwrap_or_default()
                .0,
        );
        Ok(())
    },
};

/// Lists or changes a company's recipients. The output is the list afterwards, each with its
/// purpose.
#[derive(Debug)]
pub enum OurRecipients {
    List,
    /// Adds one for a purpose, or replaces the one of the same name there.
    Add(Purpose, Recipient),
    /// Removes the name from all purposes. Running loans go on naming it.
    Remove(String),
}

impl Task for OurRecipients {
    type Output = Vec<(&'static str, Recipient)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        about::require_company(tx)?;
        match self {
            Self::List => {}
            Self::Add(purpose, new) => add(tx, purpose.as_str(), new)?,
            Self::Remove(name) => {
                let mut fitting = listed(tx)?;
                fitting.retain(|(_, one)| one.name == name);
                if fitting.is_empty() {
                    return Err(Refusal::NoRecipient {
                        name: name.chars().take(NAME_MAX_BYTES).collect(),
                    }
                    .into());
                }

                for (purpose, _) in fitting {
                    let mut all = ours(tx, purpose)?;
                    all.retain(|one| one.name != name);
                    save(tx, purpose, all);
                }
            }
        }
        Ok(listed(tx)?)
    }
}

fn add(tx: &mut Tx<'_>, purpose: &str, new: Recipient) -> StepResult<()> {
    if !is_recipient_name(&new.name)
        || !new.name.contains(char::is_alphanumeric)
        || new.name.contains(is_unseen)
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

    let mut all = ours(tx, purpose)?;
    match all.binary_search_by(|known| known.name.cmp(&new.name)) {
        Ok(index) => all[index] = new,
        Err(_) if all.len() >= RECIPIENTS_MAX => {
            return Err(Refusal::TooManyRecipients {
                most: RECIPIENTS_MAX as u64,
            }
            .into());
        }
        Err(index) => all.insert(index, new),
    }

    save(tx, purpose, all);
    Ok(())
}
