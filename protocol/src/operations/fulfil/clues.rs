//! Gathers what could identify the asker of a request among a company's records that are about
//! nobody.
//!
//! The asker chooses the name, what is lent, the message and the corrections, so each clue says
//! whether it is only their own claim. A clue never links or includes a record. It only leads to a
//! guess that the company decides about.

use super::holdings::{self, HeldRecord};
use crate::{
    exchanges::rights::{Request, Right},
    model::path::FieldName,
    peer::{case::Case, chosen_labels::ChosenLabels, relationship::Relationship},
    sharing::reading,
    step::{
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most clues from the company, and most from the asker. Each costs a search.
const CLUES_MAX: usize = 24;
/// No name, number or address is longer.
const CLUE_MAX_BYTES: usize = 256;

/// What a clue is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClueKind {
    /// A customer number, an account, or a number in the request's text.
    Number,
    /// An email address.
    Email,
    /// A phone number.
    Phone,
    /// A person's name.
    Name,
    /// A postcode.
    Postcode,
}

/// One thing that is known or claimed of the asker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Clue {
    /// Whether it comes from the asker alone.
    pub is_self_reported: bool,
    /// What the text is.
    pub kind: ClueKind,
    /// The text to search for, of at most 256 bytes.
    pub text: String,
}

impl Clue {
    /// A clue that comes from the asker alone.
    fn claimed(kind: ClueKind, text: &str) -> Self {
        Self {
            is_self_reported: true,
            kind,
            text: text.trim().to_owned(),
        }
    }

    /// A clue that comes from the company.
    fn known(kind: ClueKind, text: &str) -> Self {
        Self {
            is_self_reported: false,
            ..Self::claimed(kind, text)
        }
    }
}

/// What is known of the asker of one request.
#[derive(Debug, Default)]
pub struct Clues {
    /// The labels that the company chose for the asker.
    pub labels: ChosenLabels,
    /// What the request is about. An empty list means everything.
    pub paths: Vec<String>,
    /// `None` unless the request is for access, portability or erasure.
    pub clues: Option<Vec<Clue>>,
}

/// Gathers the clues for the request with this id prefix. There are none if it is ours or is over.
#[derive(Debug)]
pub struct GatherClues(pub String);

impl Task for GatherClues {
    type Output = Clues;

    const READS_LENT_VALUES: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Clues> {
        let request = Request::find_by_prefix(tx, &self.0)?;
        if request.is_ours || request.is_over() {
            return Ok(Clues::default());
        }

        let peer = Relationship::load(tx, request.relationship)?;
        let labels = ChosenLabels::load_or_default(tx, peer.id)?;
        let clues = if covers_all_records(request.body.right) {
            Some(gather_clues(tx, &peer, &labels, &request)?)
        } else {
            None
        };
        Ok(Clues {
            labels,
            paths: request.body.paths,
            clues,
        })
    }
}

/// Whether the answer discloses or erases all records about the asker.
pub(super) fn covers_all_records(right: Right) -> bool {
    right.brings_records() || right == Right::Erase
}

/// Collects the names, numbers and addresses that could identify the customer who made a request,
/// from their profile, our labels, the request's text and contact records. The result is sorted and
/// has no duplicates, and the company's own clues come before the customer's claims.
fn gather_clues(
    tx: &Tx<'_>,
    peer: &Relationship,
    labels: &ChosenLabels,
    request: &Request,
) -> StepResult<Vec<Clue>> {
    let mut clues = vec![Clue::claimed(ClueKind::Name, &peer.their_profile.name)];
    clues.extend(clues_in_labels(labels));
    clues.extend(clues_in_text(&request.body.text));

    // A value that was corrected at the customer's request is in the company's record, but is still
    // only their claim.
    let corrected = corrected_fields(tx, peer)?;
    for holding in holdings::load_own(tx, peer)? {
        if holding.record.kind.as_str() == "contact" {
            clues.extend(clues_in_card(&holding, |field| corrected.contains(field)));
        }
    }

    for (grant, copies) in holdings::load_lent(tx, peer)? {
        // A record that matches a value gives that value away.
        if !reading::may_read_now(tx, peer, &grant)? {
            continue;
        }
        for copy in copies {
            if copy.record.to_string() == "contact/me" {
                clues.extend(clues_in_card(&copy, |_| true));
            }
        }
    }

    clues.retain(|clue| (1..=CLUE_MAX_BYTES).contains(&clue.text.len()));
    clues.sort();
    clues.dedup();
    Ok(clues
        .chunk_by(|one, next| one.is_self_reported == next.is_self_reported)
        .flat_map(|same_source| same_source.iter().take(CLUES_MAX).cloned())
        .collect())
}

/// The clues in the labels that the company gave a customer: their customer number, account and
/// name.
fn clues_in_labels(labels: &ChosenLabels) -> Vec<Clue> {
    let mut clues = Vec::new();
    for number in labels.customer.iter().chain(&labels.account) {
        let kind = if number.contains('@') {
            ClueKind::Email
        } else {
            ClueKind::Number
        };
        // Beside a customer number, the account is a login that the customer may have chosen.
        let is_login = labels
            .customer
            .as_ref()
            .is_some_and(|customer| customer != number);
        clues.push(if is_login {
            Clue::claimed(kind, number)
        } else {
            Clue::known(kind, number)
        });
    }

    if let Some(name) = &labels.name {
        clues.push(Clue::known(ClueKind::Name, name));
    }
    clues
}

/// The email addresses and the numbers of three or more digits in a request's text.
fn clues_in_text(text: &str) -> Vec<Clue> {
    let mut clues = Vec::new();
    for word in text.split_whitespace() {
        let word = word.trim_matches(|end: char| !end.is_alphanumeric());
        if word.contains('@') {
            clues.push(Clue::claimed(ClueKind::Email, word));
        } else if word.bytes().filter(u8::is_ascii_digit).count() > 2 {
            clues.push(Clue::claimed(ClueKind::Number, word));
        }
    }
    clues
}

/// The names of the fields that were corrected at this customer's request.
fn corrected_fields(tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<FieldName>> {
    Ok(Request::load_all_with(tx, peer.id)?
        .into_iter()
        .filter(|request| request.body.right == Right::Rectify)
        .filter_map(|request| request.outcome)
        .flat_map(|outcome| outcome.done)
        .flat_map(|tally| tally.fields)
        .collect())
}

/// The clues in a contact card. Its given and family names are joined into one.
fn clues_in_card(card: &HeldRecord, is_claimed: impl Fn(&FieldName) -> bool) -> Vec<Clue> {
    let mut clues = Vec::new();
    let mut full_name = Clue::known(ClueKind::Name, "");
    for (field, value) in &card.fields {
        let text = value.to_string();
        let unnumbered = field
            .as_str()
            .trim_end_matches(|last: char| last.is_ascii_digit() || last == '_');
        let kind = match unnumbered {
            "email" => ClueKind::Email,
            "phone" => ClueKind::Phone,
            "name" => ClueKind::Name,
            "postcode" => ClueKind::Postcode,
            "given_name" | "family_name" => {
                full_name.is_self_reported |= is_claimed(field);
                full_name.text = format!("{} {text}", full_name.text);
                continue;
            }
            _ => continue,
        };
        clues.push(Clue {
            is_self_reported: is_claimed(field),
            kind,
            text,
        });
    }

    clues.push(full_name);
    clues
}
