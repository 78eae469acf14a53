//! Sends the node who wrote the mails in a mailbox. The command line and the page both do this.

use allod_formats::import::mail::Survey;
use serde_json::json;

use super::routes::ImportedJson;
use crate::client::{Client, ClientError, Url, read};

/// This many senders fit in one request body, even with the longest names.
const SENT_AT_ONCE: usize = 1_000;

/// Sends a survey to the node. The answer is that of an import, with the number of `mails`.
pub async fn send_survey(
    client: &Client,
    name: &str,
    survey: &Survey,
    import: Option<&str>,
    dry_run: bool,
) -> Result<ImportedJson, ClientError> {
    let mut all = ImportedJson { import: import.map(str::to_owned), mails: Some(survey.mails), ..Default::default() };
    let mut senders = survey.senders.values();
    loop {
        let some: Vec<_> = senders.by_ref().take(SENT_AT_ONCE).collect();
        let request = json!({ "name": name, "senders": some, "import": all.import, "dry_run": dry_run });
        let answer = client.post(&Url::new("/v1/senders"), request).await?;
        all.add(name, read(answer)?);
        if senders.len() == 0 {
            return Ok(all);
        }
    }
}
