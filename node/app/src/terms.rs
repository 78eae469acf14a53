//! Chooses the terms of a loan, and proposes them where that is needed.

use allod_api::TermsChoiceJson;
use allod_core::failure::Failure;
use allod_protocol::{
    sharing::terms::choice::{Choose, Loan},
    step::command::{Answer, Command},
};

use crate::server::Api;

/// Runs a command that lends. If its terms were never proposed, this proposes them and tries again: a company that
/// accepts them in advance has signed by the time it acknowledges them.
pub async fn lend<C: Command>(
    api: &Api,
    loan: Loan,
    named: Option<String>,
    command: impl Fn() -> C,
) -> Result<Answer<C::Output>, Failure> {
    match api.run(command()).await {
        Err(failure) if failure.id == "terms-not-signed" => {
            api.run(Choose { loan, named, propose: true }).await?;
            api.run(command()).await
        }
        other => other,
    }
}

/// Returns the terms under which an ask would be granted. If there are none, answering the ask reports why.
pub async fn choice_for(api: &Api, ask: &str) -> Option<TermsChoiceJson> {
    Some(api.run(Choose { loan: Loan::Asked(ask.to_owned()), named: None, propose: false }).await.ok()?.0.into())
}
