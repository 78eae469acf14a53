//! The gateway's calls about one customer: reading what they lend, setting their number, reporting
//! a use, and giving them a record.

use allod_api::{
    ChangedPersonJson, GatewayGiveRecord, GatewayPassed, GatewayReadPerson, GatewaySendInvoice,
    GatewaySetCustomer, GatewayUsed, GivenJson, LapsedLoanJson, LentRecordJson, PassedJson,
    PausedLoanJson, PersonJson, PersonState, Time, convert_all, to_texts,
};
use allod_handlers::{
    index::customer_numbers::renumber,
    server::{
        Api, Reply, bad_parameter,
        input::{parse_field_path, parse_purpose, require_purpose},
    },
};
use allod_messages::Lang;
use allod_protocol::{
    back_office::api_keys::Scope,
    model::{id::RelationshipId, lookup::PeerLookup, purpose::Purpose},
    operations::{checks::ListChecks, customer_list::Label},
    peer::petname::EVERYBODY,
    step::command::{self, HeldGrantView, PersonView, Usage},
};
use allod_runtime::failure::NodeRefusal;
use allod_shop_engine::idempotency::HasChanged;
use allod_text::json;
use axum::Extension;

use super::{
    caller::{Caller, deliveries_by_id, find_customer},
    idempotency::RepeatedCall,
};
use crate::{give, lent_address};

/// Reads what one customer lends for these purposes, or under one `grant` for them.
async fn read_one_customer(
    api: &Api,
    id: RelationshipId,
    purposes: Vec<Purpose>,
    grant: Option<String>,
    usage: Usage,
) -> Reply<PersonView> {
    let command = command::ReadPerson {
        person: id,
        purposes: Some(purposes),
        grant,
        usage,
    };
    api.output(command).await
}

/// The records of the grants that one read returned, each with its grant's purpose and times.
fn lent_records_json(loans: &[HeldGrantView]) -> Vec<LentRecordJson> {
    let mut records = Vec::new();
    for loan in loans {
        for (record, fields) in &loan.records {
            let (address, until) = lent_address::describe_among(loans, loan, record, fields);
            records.push(LentRecordJson {
                grant: loan.grant.clone(),
                purpose: loan.purpose.to_string(),
                record: record.to_string(),
                fields: fields
                    .iter()
                    .map(|(name, value)| (name.to_string(), json::to_json(value)))
                    .collect(),
                address,
                as_of: loan.as_of.and_then(Time::unless_never),
                ends: loan.ends.and_then(Time::unless_never),
                readable_until: until.and_then(Time::unless_never),
            });
        }
    }
    records
}

/// Reads what a customer lends for the key's purposes. That counts as a use, unless the key belongs
/// to a system, which reports its uses itself.
pub async fn read_person(
    api: Api,
    caller: Caller,
    request: GatewayReadPerson,
) -> Reply<PersonJson> {
    let usage = match (&caller.key.system, request.reason) {
        (None, reason) => Usage::Counted {
            reason: reason.unwrap_or_default(),
        },
        (Some(_), None) => Usage::Retained,
        (Some(_), Some(_)) => {
            return Err(bad_parameter(
                "reason",
                "is not for a system, which calls `used`",
            ));
        }
    };
    let id = find_customer(&api, request.person).await?;
    let view = read_one_customer(&api, id, caller.key.purposes(), request.grant, usage).await?;

    let age_scope = Scope::Read(parse_purpose("AgeVerification")?);
    let checked = if caller.key.scopes.contains(&age_scope) {
        Some(convert_all(api.output(ListChecks(view.id.into())).await?))
    } else {
        None
    };
    let paused = view.withheld.into_iter().map(|grant| PausedLoanJson {
        grant: grant.grant,
        purpose: grant.purpose.to_string(),
        paths: to_texts(&grant.selectors),
    });

    let lapsed = view.lapsed.into_iter().map(|grant| LapsedLoanJson {
        grant: grant.grant,
        purpose: grant.purpose.to_string(),
        paths: to_texts(&grant.selectors),
        since: grant.readable_until.map(Time),
    });

    Ok(PersonJson {
        person: view.id.to_full_string(),
        customer: view.customer,
        state: PersonState::new(view.state, view.is_paused),
        lent: lent_records_json(&view.grants),
        paused: paused.collect(),
        lapsed: lapsed.collect(),
        cut: view.is_truncated,
        checked,
    })
}

/// Reads the values that may be passed to a recipient, and notifies the customer
/// (`docs/protocol/lending.md` §10.7).
pub async fn passed(
    api: Api,
    caller: Caller,
    repeated: Option<Extension<RepeatedCall>>,
    request: GatewayPassed,
) -> Reply<PassedJson> {
    let id = find_customer(&api, request.person).await?;
    let usage = match repeated {
        None => Usage::Passed {
            to: request.to,
            reason: request.reason,
        },
        Some(_) => Usage::PassedAgain { to: request.to },
    };

    let view = read_one_customer(&api, id, caller.key.purposes(), request.grant, usage).await?;

    // The customer was notified once, about the values of that time, so a repetition must not
    // return newer ones. Checking after the read leaves no gap for a change.
    if let Some(Extension(RepeatedCall(feed))) = repeated
        && api.output(HasChanged(id, feed)).await?
    {
        return Err(NodeRefusal::CallOutdated {}.into());
    }

    Ok(PassedJson {
        lent: lent_records_json(&view.grants),
        cut: view.is_truncated,
    })
}

/// Sets a customer's number.
pub async fn set_customer(api: Api, request: GatewaySetCustomer) -> Reply<ChangedPersonJson> {
    let customer = find_customer(&api, request.person).await?;
    let id = renumber(&api, customer.into(), Label::Customer(request.customer)).await?;

    let view = read_one_customer(&api, id, Vec::new(), None, Usage::NoValues).await?;
    Ok(ChangedPersonJson {
        person: id.to_full_string(),
        customer: view.customer,
    })
}

/// Reports to a customer that lent fields were used (`docs/protocol/core.md` §14).
pub async fn used(api: Api, caller: Caller, request: GatewayUsed) -> Reply<GivenJson> {
    let purpose = require_purpose(&request.purpose)?;
    caller.require_purpose(purpose.clone())?;

    let paths = request
        .paths
        .iter()
        .map(|path| parse_field_path(path))
        .collect::<Result<_, _>>()?;
    let id = find_customer(&api, request.person).await?;
    let ((), deliveries) = api
        .run(command::ReportUse {
            peer: id.into(),
            paths,
            purpose,
            grant: request.grant,
            reason: request.reason,
        })
        .await?;

    Ok(GivenJson {
        deliveries: deliveries_by_id(id, deliveries),
    })
}

/// Gives a record to one customer, or to everybody.
pub async fn give_record(api: Api, request: GatewayGiveRecord) -> Reply<GivenJson> {
    let GatewayGiveRecord {
        person: receiver,
        kind,
        id,
        fields,
    } = request;
    let customer = if receiver == EVERYBODY {
        None
    } else {
        Some(find_customer(&api, receiver).await?)
    };

    let peer = customer.map_or_else(|| EVERYBODY.into(), PeerLookup::Id);
    let record = format!("{kind}/{id}");
    let deliveries = give::give_fields(&api, peer, &record, fields, Lang::English).await?;
    let deliveries = match customer {
        Some(customer) => deliveries_by_id(customer, deliveries),
        None => Vec::new(),
    };
    Ok(GivenJson { deliveries })
}

/// Gives an invoice to a customer.
pub async fn send_invoice(api: Api, request: GatewaySendInvoice) -> Reply<GivenJson> {
    let customer = find_customer(&api, request.person).await?;
    let deliveries = give::give_invoice(&api, customer.into(), &request.body).await?;
    Ok(GivenJson {
        deliveries: deliveries_by_id(customer, deliveries),
    })
}
