//! The gateway's calls about one customer: what they lend, their number, a use, and a record for
//! them.

use allod_api::{
    ChangedPersonJson, GatewayGiveRecord, GatewayPassed, GatewayReadPerson, GatewaySendInvoice,
    GatewaySetCustomer, GatewayUsed, GivenJson, LentRecordJson, PassedJson, PausedLoanJson,
    PersonJson, PersonState, Time, convert_all,
};
use allod_app::server::{
    Api, Reply, bad_parameter,
    input::{parse_field_path, parse_purpose, require_purpose},
    internal_failure,
};
use allod_core::failure::NodeRefusal;
use allod_formats::json;
use allod_messages::Lang;
use allod_protocol::{
    operations::checks::ListChecks,
    operations::customer_list::Label,
    peer::petname::EVERYBODY,
    sharing::{api_keys::Scope, idempotency::HasChanged},
    step::command::{self, HeldGrantView, PersonView, Usage},
};
use axum::Extension;

use super::{
    caller::{Caller, person, told_to},
    idempotency::Repeated,
};
use crate::give;

async fn read(api: &Api, command: command::ReadPeople) -> Reply<PersonView> {
    api.output(command)
        .await?
        .pop()
        .ok_or_else(|| internal_failure("people"))
}

fn lent(loan: HeldGrantView) -> impl Iterator<Item = LentRecordJson> {
    let HeldGrantView {
        grant,
        purpose,
        as_of,
        ends,
        readable_until,
        records,
        ..
    } = loan;
    records
        .into_iter()
        .map(move |(record, fields)| LentRecordJson {
            grant: grant.clone(),
            purpose: purpose.to_string(),
            record: record.to_string(),
            fields: fields
                .iter()
                .map(|(name, value)| (name.to_string(), json::to_json(value)))
                .collect(),
            as_of: as_of.and_then(Time::unless_never),
            ends: ends.and_then(Time::unless_never),
            readable_until: readable_until.and_then(Time::unless_never),
        })
}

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
    let people = vec![person(&api, request.person).await?];
    let purposes = Some(caller.key.purposes());

    let PersonView {
        id,
        customer,
        state,
        grants: loans,
        is_truncated: is_cut,
        is_paused,
        withheld,
        ..
    } = read(
        &api,
        command::ReadPeople {
            people,
            purposes,
            usage,
        },
    )
    .await?;
    let lent = loans.into_iter().flat_map(lent).collect();
    let reads_age = caller
        .key
        .scopes
        .contains(&Scope::Read(parse_purpose("AgeVerification")?));
    let checked = if reads_age {
        Some(convert_all(api.output(ListChecks(id.long())).await?))
    } else {
        None
    };
    let paused = Vec::from_iter(withheld.into_iter().map(|loan| PausedLoanJson {
        grant: loan.grant,
        purpose: loan.purpose.to_string(),
        paths: loan.selectors.iter().map(ToString::to_string).collect(),
    }));
    let state = PersonState::new(state, is_paused);

    Ok(PersonJson {
        person: id.long(),
        customer,
        state,
        lent,
        paused,
        cut: is_cut,
        checked,
    })
}

pub async fn passed(
    api: Api,
    caller: Caller,
    repeated: Option<Extension<Repeated>>,
    request: GatewayPassed,
) -> Reply<PassedJson> {
    let id = person(&api, request.person).await?;
    let purposes = Some(caller.key.purposes());
    let usage = match repeated {
        None => Usage::Passed {
            to: request.to,
            reason: request.reason,
        },
        Some(_) => Usage::PassedAgain { to: request.to },
    };

    let PersonView {
        grants: loans,
        is_truncated: is_cut,
        ..
    } = read(
        &api,
        command::ReadPeople {
            people: vec![id],
            purposes,
            usage,
        },
    )
    .await?;

    // She was told once, about the values of that time. This comes after the read, so no change
    // slips in between.
    if let Some(Extension(Repeated(feed))) = repeated
        && api.output(HasChanged(id, feed)).await?
    {
        return Err(NodeRefusal::CallOutdated {}.into());
    }

    Ok(PassedJson {
        lent: loans.into_iter().flat_map(lent).collect(),
        cut: is_cut,
    })
}

pub async fn set_customer(api: Api, request: GatewaySetCustomer) -> Reply<ChangedPersonJson> {
    let peer = person(&api, request.person).await?.long();
    let id = allod_app::customer_numbers::renumber(&api, peer, Label::Customer(request.customer))
        .await?;
    let again = command::ReadPeople {
        people: vec![id],
        purposes: Some(Vec::new()),
        usage: Usage::NoValues,
    };
    Ok(ChangedPersonJson {
        person: id.long(),
        customer: read(&api, again).await?.customer,
    })
}

pub async fn used(api: Api, caller: Caller, request: GatewayUsed) -> Reply<GivenJson> {
    let purpose = require_purpose(&request.purpose)?;
    let needed = Scope::Read(purpose.clone());
    if !caller.key.scopes.contains(&needed) {
        return Err(NodeRefusal::LacksScope {
            scope: needed.to_string(),
        }
        .into());
    }

    let paths = request
        .paths
        .iter()
        .map(|path| parse_field_path(path))
        .collect::<Result<_, _>>()?;
    let id = person(&api, request.person).await?;
    let ((), told) = api
        .run(command::ReportUse {
            peer: id.long(),
            paths,
            purpose,
            reason: request.reason,
        })
        .await?;

    Ok(GivenJson {
        told: told_to(id, told),
    })
}

pub async fn give_record(api: Api, request: GatewayGiveRecord) -> Reply<GivenJson> {
    let GatewayGiveRecord {
        person: whom,
        kind,
        id,
        fields,
    } = request;
    let to = if whom == EVERYBODY {
        None
    } else {
        Some(person(&api, whom.clone()).await?)
    };
    let told = give::give(&api, whom, &format!("{kind}/{id}"), fields, Lang::English).await?;
    Ok(GivenJson {
        told: to.map(|to| told_to(to, told)).unwrap_or_default(),
    })
}

pub async fn send_invoice(api: Api, request: GatewaySendInvoice) -> Reply<GivenJson> {
    let to = person(&api, request.person).await?;
    Ok(GivenJson {
        told: told_to(to, give::invoice(&api, to.long(), &request.body).await?),
    })
}
