//! Reads a recovery sheet, which has a home's 24 words and the relays that keep its backup.
//!
//! A sheet is plain text in any language, as it was saved, copied from a printout or typed:
//!
//! - If most of the numbers 1 to 24 stand before a word, those are the words, in whatever order
//!   they come. Each URL is a relay, and the rest is ignored. A number in a sentence, as in "these
//!   24 words", yields to the same number in a list. So the output of `allod init` is a sheet too.
//! - Otherwise everything is a word, except numbers and the addresses of relays, which then need
//!   no scheme.

use std::collections::BTreeMap;

use allod_protocol::model::relay::RelayUrl;
use futures::future::join_all;
use itertools::Itertools;
use zeroize::Zeroizing;

use crate::{
    failure::{Failure, NodeRefusal},
    restore::{UnlockedBackup, fetch_backup, read_backup},
    system::Environment,
};

const WORD_COUNT: usize = 24;
/// A home keeps its backup at three chosen relays and three of its own, at most.
const SHEET_RELAYS_MAX: usize = 6;

/// What a sheet says. Its words are checked only when they are used.
pub struct RecoverySheet {
    /// Separated by spaces.
    pub words: Zeroizing<String>,
    /// In the sheet's order.
    pub relays: Vec<RelayUrl>,
}

/// The newest backup that the relays of a sheet have.
pub struct FetchedBackup {
    pub bytes: Vec<u8>,
    /// The relay that it comes from.
    pub relay: String,
    /// All relays that had a backup which these words open, in the sheet's order.
    pub holders: Vec<String>,
}

impl RecoverySheet {
    /// Finds the words and the relays in a text.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let mut found = Vec::new();
        let mut addresses = Vec::new();
        let mut number = None;

        for token in text.split(|letter: char| letter.is_whitespace() || letter == ',') {
            let token = token.trim_start_matches('\u{feff}');
            let rest = token.trim_start_matches(|letter: char| letter.is_ascii_digit());
            if rest.len() < token.len() {
                number = token[..token.len() - rest.len()].parse::<usize>().ok();
            }

            let word = rest.trim_matches(['.', ')', ':']);
            if word.is_empty() {
                continue;
            }
            let position = number.take();
            if word.contains(['.', '/']) {
                addresses.push(token.trim_end_matches('.'));
                continue;
            }
            let position = position.filter(|position| (1..=WORD_COUNT).contains(position));
            found.push((position, word));
        }

        let numbered = by_position(&found);
        let mut all_words = found.iter().map(|(_, word)| *word).collect_vec();
        if numbered.len() > WORD_COUNT / 2 {
            all_words = numbered.into_values().collect();
            addresses.retain(|address| address.contains("://"));
        }
        let relays = addresses.into_iter().filter_map(RelayUrl::parse).unique();
        Self {
            words: Zeroizing::new(all_words.join(" ")),
            relays: relays.take(SHEET_RELAYS_MAX).collect(),
        }
    }

    /// The words and the relays on one line, which [`Self::parse`] reads.
    #[must_use]
    pub fn to_line(&self) -> Zeroizing<String> {
        Zeroizing::new(format!("{} {}", *self.words, self.relays.iter().join(" ")))
    }

    /// Asks all its relays for the backup, and returns the newest that its words open.
    ///
    /// # Errors
    /// If the words are malformed or it names no relay. If no relay has such a backup, the
    /// failure at the first one.
    pub async fn fetch_backup(
        &self,
        environment: &'static dyn Environment,
    ) -> Result<FetchedBackup, Failure> {
        allod_crypto::Phrase::parse(&self.words).map_err(NodeRefusal::bad_phrase)?;
        let fetches = self
            .relays
            .iter()
            .map(|relay| fetch_backup(environment, relay.as_str(), &self.words))
            .collect_vec();

        let mut found = Vec::new();
        let mut first_failure = None;
        for fetched in join_all(fetches).await {
            let dated = fetched.and_then(|(bytes, relay)| {
                let closed = read_backup(bytes.as_slice(), &relay)?;
                let opened = UnlockedBackup::new(closed, relay.clone(), &self.words)?;
                let created_at = opened.about.created_at;
                drop(opened);
                Ok((created_at, bytes, relay))
            });
            match dated {
                Ok(backup) => found.push(backup),
                Err(failure) => first_failure = first_failure.or(Some(failure)),
            }
        }

        let holders = found.iter().map(|(.., relay)| relay.clone()).collect();
        match found.into_iter().max_by_key(|(created_at, ..)| *created_at) {
            Some((_, bytes, relay)) => Ok(FetchedBackup {
                bytes,
                relay,
                holders,
            }),
            None => Err(first_failure.unwrap_or_else(|| NodeRefusal::SheetWithoutRelay {}.into())),
        }
    }
}

/// Picks a word for each position: the first that stands beside another numbered word, or else the
/// first at all.
fn by_position<'t>(found: &[(Option<usize>, &'t str)]) -> BTreeMap<usize, &'t str> {
    let in_lists = found
        .windows(2)
        .filter(|pair| pair.iter().all(|(position, _)| position.is_some()))
        .flatten();

    let mut numbered = BTreeMap::new();
    for &(position, word) in in_lists.chain(found) {
        if let Some(position) = position {
            numbered.entry(position).or_insert(word);
        }
    }
    numbered
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words() -> Vec<String> {
        ('a'..='x').map(|letter| format!("word{letter}")).collect()
    }

    #[track_caller]
    fn assert_reads(text: &str, relays: &[&str]) {
        let sheet = RecoverySheet::parse(text);
        assert_eq!(*sheet.words, words().join(" "));
        assert_eq!(
            sheet.relays.iter().map(RelayUrl::as_str).collect_vec(),
            relays
        );
    }

    #[test]
    fn a_saved_sheet_is_read_without_its_prose_and_the_apps_host() {
        let list = (1..)
            .zip(words())
            .map(|(n, word)| format!("{n}. {word}"))
            .join("\r\n");
        assert_reads(
            &format!(
                "\u{feff}Fiche de secours\n{list}\nhttps://one.example\nhttps://two.example:8443\n\
                 Ne tapez ces 24 mots que sur app.example."
            ),
            &["https://one.example", "https://two.example:8443"],
        );
    }

    #[test]
    fn the_two_columns_of_a_printout_are_read_by_their_numbers() {
        let words = words();
        let rows = (0..12).map(|row| {
            format!(
                "{} {} {}.{}",
                row + 1,
                words[row],
                row + 13,
                words[row + 12]
            )
        });
        assert_reads(&rows.collect_vec().join("\n"), &[]);
    }

    #[test]
    fn typed_words_need_no_numbers_and_their_relay_no_scheme() {
        let typed = words().join(", ");
        assert_reads(&typed, &[]);
        assert_reads(&format!("{typed}. 1st.example"), &["https://1st.example"]);
        assert_reads(
            &format!("http://127.0.0.1:80 {typed}"),
            &["http://127.0.0.1:80"],
        );
    }

    #[test]
    fn a_sheet_makes_only_a_few_relays_be_called() {
        let many = (0..100).map(|n| format!("https://m{n}.example")).join(" ");
        assert_eq!(RecoverySheet::parse(&many).relays.len(), SHEET_RELAYS_MAX);
    }

    #[test]
    fn a_number_in_a_sentence_yields_to_the_list() {
        let list = (1..).zip(words()).map(|(at, word)| format!("{at} {word}"));
        let text = format!(
            "Ready, Studio 5. Your data is in /home/a. You need these 24 words to open it.\n{}\nThe end",
            list.format(" ")
        );
        assert_reads(&text, &[]);
    }
}
