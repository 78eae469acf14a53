//! An invented customer, with whom a company tries its own programs.
//!
//! Her node is an ordinary one, since it has to reach the company.

use allod_api::{AcceptInvitation, ConfirmPairing, ConfirmRequest, PairingState};
use allod_cli::terminal::{
    CliError, CliResult, ExplainError, Session, error::Failure, screen::print_json_or_message,
};
use allod_client::Client;
use allod_messages::for_shell;
use allod_protocol::model::refusal::Code;
use rand_core::Rng;
use serde::Serialize;

use super::{
    actors::{ANA, BEN, CHLOE, DRISS, Person},
    node::{DemoError, DemoNode},
};

const PEOPLE: [&Person; 4] = [&ANA, &BEN, &CHLOE, &DRISS];

#[derive(Serialize)]
struct CustomerJson {
    home: String,
    name: String,
    words: Vec<String>,
}

/// Starts a person's node in a temporary folder, accepts the invitation, and confirms the pairing
/// words.
///
/// It does not wait for the company to confirm, so that one script can play both sides. After a
/// failure the node is stopped and its folder removed.
pub async fn run(session: &Session, invitation: String) -> CliResult {
    let folder = tempfile::Builder::new()
        .prefix("allod-demo-")
        .tempdir()
        .map_err(|error| to_cli_error(error.into()))?;

    let person = PEOPLE[allod_platform::rng().next_u32() as usize % PEOPLE.len()];
    let node = DemoNode {
        name: person.name(),
        home: folder.path().join("customer"),
    };

    node.run(&["init", "--name", &node.name, "--no-passphrase"])
        .map_err(to_cli_error)?;
    node.run(&["start"]).map_err(to_cli_error)?;

    if let Err(error) = pair_with_company(session, &node, person, invitation).await {
        // The first failure is the one to report.
        let _ = node.run(&["stop"]);
        return Err(error);
    }
    // The running node needs its home.
    let _ = folder.keep();
    Ok(())
}

async fn pair_with_company(
    session: &Session,
    node: &DemoNode,
    person: &Person,
    invitation: String,
) -> CliResult {
    node.set_details(person).map_err(to_cli_error)?;

    let client = Client::new(&node.home);
    let mut pairing = client
        .call(AcceptInvitation::new(invitation))
        .await
        .explain_error(session)?;
    if pairing.stage == PairingState::Comparing {
        let answer = ConfirmRequest {
            same: true,
            account: pairing.account,
        };
        let confirm = ConfirmPairing::new(pairing.id, answer);
        pairing = client.call(confirm).await.explain_error(session)?;
    }
    if pairing.stage == PairingState::Ended {
        return Err(Failure::from_json(&pairing.error.unwrap_or_default())?.into());
    }

    let home = node.home.display().to_string();
    let name = node.name.clone();
    let message = msg!(
        "demo-customer-runs",
        name = &name,
        words = pairing.words.join(" "),
        home = for_shell(&home)
    );
    let answer = CustomerJson {
        home,
        name,
        words: pairing.words,
    };
    print_json_or_message(&answer, message)
}

fn to_cli_error(why: DemoError) -> CliError {
    CliError::failed(
        Code::Failed,
        msg!("demo-customer-failed", why = why.to_string()),
    )
}
