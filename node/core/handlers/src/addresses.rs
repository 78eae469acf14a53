//! Routes that write an address whole, and change the one that a loan lends.

use allod_api::{
    AddressLines, AddressesJson, CompleteAddress, ListAddresses, ReplaceAddress, SavedAddressJson,
    SetAddress, WrittenJson, convert_all, deliveries_json,
};
use allod_protocol::{
    model::{path::RecordPath, purpose::Purpose, value::Value},
    operations::addresses,
    step::command::{self, Input, SetItem},
};
use allod_runtime::failure::NodeRefusal;
use allod_text::{
    address::{Address, Country, Line},
    untrusted::plain,
};

use crate::server::{
    Api, Reply, Routes, bad_parameter,
    input::{parse_field_path, parse_purpose, parse_record_path},
};

pub fn routes() -> Routes {
    routes!(
        "records",
        [
            set_address,
            list_addresses,
            replace_address = |ReplaceAddress { id, record }| Ok(command::ReplaceAddress {
                grant: id,
                record: parse_record_path(&record)?,
            }),
            complete_address = |CompleteAddress { id }| Ok(command::CompleteAddress { grant: id })
        ]
    )
}

/// Reads the lines of a request, without the characters that can't be printed, and with the
/// country as its code. `parameter` is their name in the request.
pub fn parse_lines(parameter: &'static str, lines: &AddressLines) -> Reply<Address> {
    if lines.keys().any(|name| Line::parse(name).is_none()) {
        return Err(bad_parameter(parameter, "has an unknown line"));
    }

    let mut address = Address::from_fields(lines.iter().map(|(name, text)| (name, plain(text))));
    address.set(Line::Country, parse_country(address.get(Line::Country))?);
    Ok(address)
}

/// Reads a country that was typed as a name or a code, and returns the code that is stored
/// (`docs/protocol/fields.md` §35.2). A blank text stays empty.
pub fn parse_country(text: &str) -> Reply<&'static str> {
    if text.trim().is_empty() {
        return Ok("");
    }
    let unknown = || NodeRefusal::UnknownCountry {
        text: text.chars().take(64).collect(),
    };
    Ok(Country::find(text).ok_or_else(unknown)?.code)
}

/// Reads the record of the address that a request chooses for a loan.
pub fn parse_choice(record: Option<&str>) -> Reply<Option<RecordPath>> {
    match record {
        Some(record) => Ok(Some(parse_record_path(record)?)),
        None => Ok(None),
    }
}

/// Reads the purpose of a loan that is only being considered. A company may ask for one that is
/// unknown here, and no earlier loan has that.
pub fn parse_loan_purpose(purpose: Option<&str>) -> Option<Purpose> {
    parse_purpose(purpose?).ok()
}

/// The lines of an address as the engine takes them.
pub fn engine_lines(address: &Address) -> Vec<(Line, String)> {
    Line::ALL
        .into_iter()
        .map(|line| (line, address.get(line).to_owned()))
        .filter(|(_, text)| !text.is_empty())
        .collect()
}

/// Handles `POST /v1/address`.
async fn set_address(api: Api, request: SetAddress) -> Reply<WrittenJson> {
    let record = parse_record_path(&request.record)?;
    let address = parse_lines("lines", &request.lines)?;
    if !address.missing().is_empty() {
        return Err(bad_parameter("lines", "lacks one that the post needs"));
    }
    if address.has_wrong_postcode() {
        return Err(bad_parameter(
            "lines",
            "has a postcode that its country can't have",
        ));
    }

    let mut beside = Vec::new();
    for (field, text) in [("label", &request.label), ("recipient", &request.recipient)] {
        let Some(text) = text else { continue };
        beside.push(SetItem {
            path: parse_field_path(&format!("{record}/{field}"))?,
            explicit_type: None,
            schema_type: None,
            input: Input::Typed(Value::text(text)),
        });
    }

    let set = command::SetAddress {
        records: vec![record],
        lines: engine_lines(&address),
        beside,
    };
    let (written, deliveries) = api.run(set).await?;
    Ok(WrittenJson {
        written: convert_all(written),
        deliveries: deliveries_json(deliveries),
    })
}

/// Handles `GET /v1/addresses`.
async fn list_addresses(api: Api, request: ListAddresses) -> Reply<AddressesJson> {
    let list = addresses::ListAddresses {
        peer: request.peer,
        purpose: parse_loan_purpose(request.purpose.as_deref()),
    };
    let (saved, proposed) = api.output(list).await?;
    let items = saved.into_iter().map(|saved| SavedAddressJson {
        record: saved.record.to_string(),
        label: saved.label,
        lines: Address::from_fields(saved.lines.iter().map(|(line, text)| (line.name(), text)))
            .to_map(),
    });
    Ok(AddressesJson {
        items: items.collect(),
        proposed: proposed.to_string(),
    })
}
