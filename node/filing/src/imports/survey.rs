//! Sends the senders that a mail archive shows to the node. The command line and the page both do
//! this.

use allod_api::{ImportSenders, ImportedJson};
use allod_client::{Client, ClientError};
use allod_formats::import::mail::Survey;

/// This many senders fit in one request body, even with the longest names.
const SENDERS_PER_REQUEST: usize = 1_000;

/// Whether the node stores what it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SurveyMode {
    /// It stores the senders.
    Store,
    /// It only reports what it would store.
    DryRun,
}

/// Sends a survey to the node. The answer is that of an import, with the number of `mails`.
///
/// `import` is the whole id of an import that the senders join.
///
/// # Errors
/// One of the requests fails. Those before it have taken effect.
pub async fn send_survey(
    client: &Client,
    name: &str,
    survey: &Survey,
    import: Option<&str>,
    mode: SurveyMode,
) -> Result<ImportedJson, ClientError> {
    let mut total = ImportedJson {
        import: import.map(str::to_owned),
        mails: Some(survey.mails),
        ..Default::default()
    };

    let mut senders = survey.senders.values();
    loop {
        let batch: Vec<_> = senders
            .by_ref()
            .take(SENDERS_PER_REQUEST)
            .cloned()
            .collect();
        let request = ImportSenders::new(name, batch)
            .import(total.import.as_ref())
            .dry_run(mode == SurveyMode::DryRun);
        total.add(name, client.call(request).await?);
        if senders.len() == 0 {
            return Ok(total);
        }
    }
}
