//! Sends the senders of a mailbox to the node. The command line and the page both do this.

use allod_api::{ImportSenders, ImportedJson};
use allod_formats::import::mail::Survey;

use crate::{Client, ClientError};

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
    let mut all = ImportedJson {
        import: import.map(str::to_owned),
        mails: Some(survey.mails),
        ..Default::default()
    };
    let mut senders = survey.senders.values();
    loop {
        let some = Vec::from_iter(senders.by_ref().take(SENT_AT_ONCE).cloned());
        let request = ImportSenders::new(name, some)
            .import(all.import.as_ref())
            .dry_run(dry_run);
        all.add(name, client.call(request).await?);
        if senders.len() == 0 {
            return Ok(all);
        }
    }
}
