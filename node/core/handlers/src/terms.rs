//! The user's own terms, the agreements that both sides signed, and receipts.

mod receipt;
pub mod routes;

use allod_api::TermsChoiceJson;
use allod_protocol::{
    model::path::Selector,
    sharing::terms::choice::{ChooseTerms, PlannedGrant},
    step::command::{Answer, Command, WithAnswers},
};
use futures::FutureExt;

use crate::server::{Api, Reply};

/// Runs the command from `make_command`, which makes the grant `loan`, together with the values of
/// any computed answers among `selectors`.
///
/// If the engine refuses because the terms are not signed, this proposes them to the peer and runs
/// the command once more. A company that accepts them in advance has signed by the time it
/// acknowledges the proposal.
pub async fn lend_under_terms<C: Command>(
    api: &Api,
    loan: PlannedGrant,
    terms_name: Option<String>,
    selectors: &[Selector],
    make_command: impl Fn() -> C,
) -> Reply<Answer<C::Output>> {
    let computed_answers = match api.hook(|logic| logic.before_lending) {
        Some(supply) => Some(supply(api, selectors).await?),
        None => None,
    };
    let run = || match computed_answers.clone() {
        Some(values) => api.run(WithAnswers(values, make_command())).left_future(),
        None => api.run(make_command()).right_future(),
    };

    match run().await {
        Err(failure) if failure.id == "terms-not-signed" => {
            api.run(ChooseTerms {
                grant: loan,
                named: terms_name,
                propose: true,
            })
            .await?;
            run().await
        }
        other => other,
    }
}

/// Returns the terms under which an ask would be granted. If there are none, answering the ask
/// reports why.
pub async fn find_choice_for_ask(api: &Api, ask: &str) -> Option<TermsChoiceJson> {
    let choose = ChooseTerms {
        grant: PlannedGrant::Asked(ask.to_owned()),
        named: None,
        propose: false,
    };
    let choice = api.output(choose).await.ok()?;
    Some(choice.into())
}
