//! Searches the values that a peer lends.
//!
//! None of them enters the index, and each result counts as an ordinary read.

use allod_protocol::{
    model::{
        path::{FieldPath, Kind, Path},
        purpose::Purpose,
        value::Type,
    },
    peer::relationship::Relationship,
    sharing::reading::{self, ReadOutcome},
    step::{
        command::{self, FieldView, Page, ReadContext},
        tx::{StepResult, Tx},
    },
};
use allod_search::{NumberSearch, terms};

use crate::server::{Api, Reply};

/// Records that one step of the engine looks through.
const RECORDS_PER_STEP: usize = 100;

/// A search in what one peer lends.
#[derive(Clone)]
pub struct LentSearch {
    pub peer: String,
    pub text: String,
    pub kind: Option<Kind>,
    pub purpose: Option<Purpose>,
    pub after: Option<String>,
}

/// The paths that match, each with the length of its value.
type Matches = Vec<(usize, FieldPath)>;

impl LentSearch {
    /// Searches one page of the records that the peer lends. Returns the paths of the matching
    /// fields, each with the length of its text, and the cursor of the next page.
    fn search_page(self, tx: &mut Tx<'_>) -> StepResult<(Matches, Option<String>)> {
        let peer = Relationship::resolve(tx, &self.peer)?;
        let purpose = self.purpose.as_ref();
        let page = Page {
            limit: RECORDS_PER_STEP,
            after: self.after,
        };
        let listed = reading::list(tx, &peer, self.kind.as_ref(), None, purpose, None, &page)?;
        let query = terms::words(&self.text);
        let number =
            NumberSearch::parse(&self.text).filter(|number| number.other_words().is_empty());
        let mut found = Vec::new();

        for record in &listed.items {
            for field in &record.fields {
                let Ok(path) = format!("{}/{field}", record.id).parse::<FieldPath>() else {
                    continue;
                };
                // What is lent by reference has no copy here to look through.
                let ReadOutcome::Value { view, .. } =
                    reading::read(tx, &peer, &path, purpose, None)?
                else {
                    continue;
                };

                let text = view.value.to_string();
                let terms = terms::of_value(path.field.as_str(), &text);
                let is_match = matches_query(&terms, &query)
                    || number.as_ref().is_some_and(|number| number.is_in(&text));
                if view.value.value_type() != Type::Bytes && is_match {
                    found.push((text.len(), path));
                }
            }
        }
        Ok((found, listed.next))
    }

    /// Searches all that the peer lends. Returns `limit` matching fields after the first `skip`,
    /// shortest first, and whether more follow. The returned fields are read again with an ordinary
    /// `Get`, so that they count as used.
    pub async fn run(
        mut self,
        api: &Api,
        skip: usize,
        limit: usize,
    ) -> Reply<(Vec<FieldView>, bool)> {
        let mut found = Vec::new();
        loop {
            let search = self.clone();
            let (more, next) = api.step(|tx| search.search_page(tx)).await?;
            found.extend(more);
            self.after = next;
            if self.after.is_none() {
                break;
            }
        }

        found.sort_by_key(|(length, _)| *length);
        let has_more = found.len() > skip.saturating_add(limit);
        let paths = found
            .into_iter()
            .skip(skip)
            .take(limit)
            .map(|(_, path)| Path::Field(path))
            .collect();
        let why = ReadContext {
            purpose: self.purpose,
            ..ReadContext::default()
        };

        let fields = api
            .output(command::Get {
                paths,
                from: Some(self.peer),
                why,
            })
            .await?;
        Ok((fields, has_more))
    }
}

/// Whether each word of the query begins one of a value's terms, or the whole query is one of them.
/// An empty query matches nothing.
fn matches_query(value_terms: &[String], query: &[String]) -> bool {
    let begins_a_term = |word: &String| value_terms.iter().any(|term| term.starts_with(word));
    let is_a_term = |whole: &String| value_terms.contains(whole);
    !query.is_empty()
        && (query.iter().all(begins_a_term) || terms::of_search(query).iter().any(is_a_term))
}
