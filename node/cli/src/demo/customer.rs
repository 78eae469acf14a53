//! An invented customer, with whom a company tries its own programs.

use allod_api::{AcceptInvitation, ConfirmPairing, ConfirmRequest, PairingState, SetFields, SetItemJson};
use allod_client::Client;
use allod_messages::for_shell;
use allod_protocol::model::refusal::Code;
use rand_core::Rng;
use serde::Serialize;

use super::{DemoError, Node};
use crate::terminal::{CliError, Done, Explained, Session, error::Failure, screen::json_or_say};

/// Each customer's given name, family name, street, postcode and city.
const PEOPLE: [[&str; 5]; 4] = [
    ["Ana", "Martin", "12 rue des Lilas", "75019", "Paris"],
    ["Ben", "Moreau", "3 quai des Saules", "69002", "Lyon"],
    ["Chloé", "Petit", "48 allée des Tilleuls", "44000", "Nantes"],
    ["Driss", "Laurent", "7 place des Ormes", "59000", "Lille"],
];

#[derive(Serialize)]
struct CustomerJson {
    home: String,
    name: String,
    words: Vec<String>,
}

/// Starts a person's node in a temporary folder, accepts the invitation, and says that the words are the same.
///
/// It does not wait for the company to confirm, so that one script can play both sides. After a failure nothing stays.
pub async fn run(session: &Session, invitation: String) -> Done {
    let failed = |why: DemoError| CliError::failed(Code::Failed, msg!("demo-customer-failed", why = why.to_string()));
    let place = tempfile::Builder::new().prefix("allod-demo-").tempdir().map_err(|error| failed(error.into()))?;
    let [given, family, street, postcode, city] = PEOPLE[allod_platform::rng().next_u32() as usize % PEOPLE.len()];
    let mut node = Node::new(place.path(), "customer").map_err(|error| failed(error.into()))?;
    let name = format!("{given} {family}");
    node.json(&["init", "--name", &name, "--no-passphrase"]).and_then(|_| node.start()).map_err(failed)?;

    let client = Client::new(&node.home);

    let email = format!("{}@example.org", family.to_lowercase());
    let fields = [
        ("name", &*name),
        ("given_name", given),
        ("family_name", family),
        ("email", &email),
        // France reserves this number for fiction.
        ("phone", "+33 6 39 98 12 34"),
        ("street", street),
        ("postcode", postcode),
        ("city", city),
        ("country", "FR"),
    ];
    let items = fields.map(|(field, value)| SetItemJson::new(format!("contact/me/{field}"), value));
    client.call(SetFields::new(Vec::from(items))).await.explained(session)?;
    let mut pairing = client.call(AcceptInvitation::new(invitation)).await.explained(session)?;
    if pairing.stage == PairingState::Comparing {
        pairing =
            client.call(ConfirmPairing::new(pairing.id, ConfirmRequest { same: true })).await.explained(session)?;
    }
    if pairing.stage == PairingState::Ended {
        return Err(Failure::from_json(&pairing.error.unwrap_or_default())?.into());
    }

    let home = node.home.display().to_string();
    let message = msg!("demo-customer-runs", name = &name, words = pairing.words.join(" "), home = for_shell(&home));
    json_or_say(&CustomerJson { home, name, words: pairing.words }, message)?;
    node.keep();
    // The running node needs its home.
    let _ = place.keep();
    Ok(())
}
