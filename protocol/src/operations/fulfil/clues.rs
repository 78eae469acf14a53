//! Gathers what could identify the asker of a request among a company's records that are about
//! nobody.
//!
//! The asker chooses the name, what is lent, the message and the corrections, so each clue says
//! whether it is only their own word. A clue never links or includes a record. It only leads to a
//! guess that the company decides about.

use super::holdings::{self, Holding};
use crate::{
    exchanges::rights::{Request, Right},
    model::path::FieldName,
    peer::{case::Case, chosen::Chosen, relationship::Relationship},
    step::{
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most clues from each side. Each costs a search.
const CLUES_MAX: usize = 24;
/// No name, number or address is longer.
const CLUE_MAX_BYTES: usize = 256;

/// What a clue is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sort {
    Number,
    Email,
    Phone,
    Name,
    Postcode,
}

/// One thing that is known or claimed of the asker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Clue {
    /// Whether it comes from the asker alone.
    pub is_own_word: bool,
    pub sort: Sort,
    pub text: String,
}

/// What is known of the asker of one request.
#[derive(Debug, Default)]
pub struct Clues {
    /// The labels that the company chose for the asker.
    pub chosen: Chosen,
    /// What the request is about. An empty list means everything.
    pub paths: Vec<String>,
    /// `None` unless the request is for access, portability or erasure.
    pub clues: Option<Vec<Clue>>,
}

/// Gathers the clues for the request with this id prefix. There are none if it is ours or is over.
#[derive(Debug)]
pub struct Gather(pub String);

impl Task for Gather {
    type Output = Clues;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Clues> {
        let request = Request::named(tx, &self.0)?;
        if request.is_ours || request.is_over() {
            return Ok(Clues::default());
        }

        let peer = Relationship::load(tx, request.relationship)?;
        let chosen = Chosen::of(tx, peer.id)?;
        let clues = takes_records(request.body.right)
            .then(|| gather(tx, &peer, &chosen, &request))
            .transpose()?;
        Ok(Clues {
            chosen,
            paths: request.body.paths,
            clues,
        })
    }
}

/// Whether the answer hands over or erases all records about the asker.
pub(super) fn takes_records(right: Right) -> bool {
    right.brings_records() || right == Right::Erase
}

fn gather(
    tx: &Tx<'_>,
    peer: &Relationship,
    chosen: &Chosen,
    request: &Request,
) -> StepResult<Vec<Clue>> {
    let clue = |is_own_word, sort, text: &str| Clue {
        is_own_word,
        sort,
        text: text.trim().to_owned(),
    };
    let mut all = vec![clue(true, Sort::Name, &peer.their_profile.name)];
    for number in chosen.customer.iter().chain(&chosen.account) {
        // Beside a customer number, the account is a login that the customer may have chosen.
        let is_own_word = chosen
            .customer
            .as_ref()
            .is_some_and(|customer| customer != number);
        all.push(clue(
            is_own_word,
            if number.contains('@') {
                Sort::Email
            } else {
                Sort::Number
            },
            number,
        ));
    }

    all.extend(chosen.name.iter().map(|name| clue(false, Sort::Name, name)));
    // What the customer had corrected stands in the company's record, and is still only their word.
    let corrections = Request::with(tx, peer.id)?
        .into_iter()
        .filter(|one| one.body.right == Right::Rectify);
    let tallies = corrections
        .filter_map(|one| one.outcome)
        .flat_map(|outcome| outcome.done);
    let corrected: Vec<FieldName> = tallies.flat_map(|tally| tally.fields).collect();
    for card in holdings::own(tx, peer)?
        .iter()
        .filter(|one| one.record.kind.as_str() == "contact")
    {
        all.extend(of_card(card, |field| corrected.contains(field)));
    }

    for (_, copies) in holdings::lent(tx, peer)? {
        let cards = copies
            .iter()
            .filter(|one| one.record.to_string() == "contact/me");
        all.extend(cards.flat_map(|card| of_card(card, |_| true)));
    }

    for word in request
        .body
        .text
        .split_whitespace()
        .map(|word| word.trim_matches(|end: char| !end.is_alphanumeric()))
    {
        if word.contains('@') {
            all.push(clue(true, Sort::Email, word));
        } else if word.bytes().filter(u8::is_ascii_digit).count() > 2 {
            all.push(clue(true, Sort::Number, word));
        }
    }

    all.retain(|one| (1..=CLUE_MAX_BYTES).contains(&one.text.len()));
    all.sort();
    all.dedup();
    Ok(all
        .chunk_by(|one, next| one.is_own_word == next.is_own_word)
        .flat_map(first)
        .collect())
}

fn first(clues: &[Clue]) -> Vec<Clue> {
    clues[..clues.len().min(CLUES_MAX)].to_vec()
}

fn of_card(card: &Holding, is_hers: impl Fn(&FieldName) -> bool) -> Vec<Clue> {
    let mut clues = Vec::new();
    let mut split = Clue {
        is_own_word: false,
        sort: Sort::Name,
        text: String::new(),
    };
    for (field, value) in &card.fields {
        let is_own_word = is_hers(field);
        let text = value.to_string();
        let sort = match field
            .as_str()
            .trim_end_matches(|last: char| last.is_ascii_digit() || last == '_')
        {
            "email" => Sort::Email,
            "phone" => Sort::Phone,
            "name" => Sort::Name,
            "postcode" => Sort::Postcode,
            "given_name" | "family_name" => {
                split.is_own_word |= is_own_word;
                split.text = format!("{} {text}", split.text);
                continue;
            }
            _ => continue,
        };

        clues.push(Clue {
            is_own_word,
            sort,
            text,
        });
    }

    clues.push(split);
    clues
}
