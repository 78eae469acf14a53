//! Rewords an error for a program, which can call the gateway and can't type a command.
//!
//! The catalogues are written for people. An error that a program is likely to meet has its own
//! advice here, and any other line that names a command or an option is replaced by a general one.
//! Like all of the API, this is only in English.

use allod_api::ErrorBody;
use allod_protocol::model::refusal::Code;

const CHECK_SCHEMA: &str = "compare the call with GET /v1/openapi.json";
const ASK_OPERATOR: &str = "tell whoever runs this Allod, with the X-Request-Id of this response";
const RETRY_LATER: &str = "call again after the seconds in Retry-After";

/// Replaces the lines that are not for a program.
pub fn reword(error: &mut ErrorBody) {
    let code = error.code.known().unwrap_or(Code::Failed);
    let (general_message, general_advice) = general_wording(code);

    if let Some(specific) = specific_message(&error.id) {
        error.message = specific.to_owned();
    } else if names_a_command(&error.message) {
        error.message = general_message.to_owned();
    }

    if let Some(specific) = specific_advice(&error.id) {
        error.r#try = specific.to_owned();
    } else if names_a_command(&error.r#try) {
        error.r#try = general_advice.to_owned();
    }
}

fn names_a_command(line: &str) -> bool {
    line.split([' ', '(', ')', ',', ';'])
        .any(|word| word == "allod" || word.starts_with("--") || word.starts_with("command"))
}

/// The message for programs that the error with this id has, if any.
fn specific_message(id: &str) -> Option<&'static str> {
    Some(match id {
        "bad-account" => "An account can’t be called “everybody” or “nobody”.",
        "rights-owes-no-part" => "This key’s system doesn’t contribute to replies.",
        _ => return None,
    })
}

/// The advice for programs that the error with this id has, if any.
fn specific_advice(id: &str) -> Option<&'static str> {
    Some(match id {
        "node-bad-body" | "node-bad-parameter" => CHECK_SCHEMA,
        "node-no-method" => "one of the methods in the header Allow",
        "node-gateway-away" | "node-gateway-shard-away" => RETRY_LATER,
        "node-outcome-unknown" => {
            "repeat the call if it had an Idempotency-Key; otherwise look first whether it was \
             carried out"
        }
        "keys-unauthorized" => {
            "send the header \"Authorization: Bearer SECRET\"; after a restore, the owner has to \
             turn the key on again"
        }
        "node-gateway-lacks-scope" => "a key that has this scope",
        "node-gateway-needs-system" => "a key that was made for your system",
        "rights-owes-no-part" => {
            "the key of a system that GET /v1/rights names under \"waiting_for\""
        }
        "bad-account" => "another \"account\"",
        "bad-path" | "needs-field" => {
            "a path with three parts, such as contact/me/email, whose last is in lower case"
        }
        "bad-end" => "an \"until\" in the future, or \"lasts_s\"",
        "bad-expiry" => "an \"expires_s\" within these limits",
        "unknown-purpose" => "one of these as \"purpose\"",
        "terms-unknown" => "leave \"terms\" out, or name terms that the company has",
        "give-taken" => "another id for the record",
        "give-refused" => "send it to the customer in another way",
        "parcel-asked" | "parcel-not-heard" => {
            "repeat this call later, and hold the order until then"
        }
        "parcel-relays-unread" => RETRY_LATER,
        "parcel-recipient-not-named" => "leave \"to\" out, and read \"recipients\" in the answer",
        "several-addresses" => "name the loan of this order in \"grant\"",
        "no-readable-grant" => "GET /v1/people/{person} lists the loans that can be read",
        "no-grant" | "taken-back" | "grant-expired" | "recipient-not-named" => {
            "ask for it with POST /v1/people/{person}/asks"
        }
        "lease-over" | "lent-not-heard" | "not-arrived" | "not-heard-yet" | "peer-restored" => {
            "call again when GET /v1/feed lists this person"
        }
        "too-many-asks" => "ask again once the customer has answered",
        "too-many-open" => {
            "cancel one by sending {\"same\":false} to POST /v1/pairings/{id}/confirm, or let it \
             expire"
        }
        "peer-closed" | "no-such-pairing" => "make a new invitation with POST /v1/invitations",
        "peer-pending" | "pairing-unheard" => "follow the pairing with GET /v1/pairings/{id}",
        "code-not-found" | "code-too-many" => "list the codes with GET /v1/codes",
        "no-such-case" | "case-is-over" => {
            "a whole id from GET /v1/rights, GET /v1/received-quote-requests or GET /v1/offers"
        }
        "node-offers-quote-request-over" | "trade-too-many-quotes" => {
            "another quote request from GET /v1/received-quote-requests"
        }
        "trade-too-many-offers" => "withdraw one with DELETE /v1/offers/{id}",
        _ => return None,
    })
}

/// The message and the advice that suit any error with this code.
fn general_wording(code: Code) -> (&'static str, &'static str) {
    match code {
        Code::Usage | Code::Invalid | Code::TooLarge => {
            ("The call isn’t one that Allod accepts.", CHECK_SCHEMA)
        }
        Code::NotFound => (
            "The call names something that doesn’t exist.",
            "check the ids and names in the call",
        ),
        _ => ("Allod can’t carry out this call.", ASK_OPERATOR),
    }
}

#[cfg(test)]
mod tests {
    use allod_messages::failure::error_json;
    use allod_protocol::model::refusal::{Fact, Refusal};
    use allod_runtime::failure::{Failure, NodeRefusal};

    use super::*;

    #[test]
    fn no_error_that_exists_speaks_of_the_command_line_at_the_gateway() {
        let all = Refusal::CASES
            .iter()
            .zip(Refusal::CODES)
            .chain(NodeRefusal::CASES.iter().zip(NodeRefusal::CODES));
        let mut reworded = 0;
        for ((id, facts), code) in all {
            // These words choose between the variants of the messages that the gateway gives most.
            for word in [
                "x",
                "",
                "locked",
                "shard",
                "no-gateway",
                "no-answer",
                "certificate",
            ] {
                let facts = facts
                    .iter()
                    .map(|name| (*name, Fact::Text(word.to_owned())))
                    .collect();
                let mut error = error_json(&Failure {
                    id,
                    code: *code,
                    facts,
                    table: None,
                })
                .error;
                let before = error.r#try.clone();
                reword(&mut error);
                reworded += usize::from(error.r#try != before);
                let said = format!(" {} {} ", error.message, error.r#try);
                assert!(
                    !["allod ", " --", "command"]
                        .iter()
                        .any(|sign| said.contains(sign)),
                    "{id}: {said}"
                );
            }
        }
        assert!(reworded > 1_000, "{reworded}");
    }
}
