//! Routes that write an address whole, and choose the one that a peer gets.

use allod_api::{
    AddressLines, AddressesJson, ChooseAddress, CompleteAddress, ListAddresses, SavedAddressJson,
    SetAddress, WrittenJson, convert_all, deliveries_json,
};
use allod_formats::{
    address::{Address, Line},
    text::plain,
};
use allod_protocol::{
    model::value::Value,
    operations::addresses,
    step::command::{self, Input, SetItem},
};

use crate::server::{
    Api, Reply, Routes, bad_parameter,
    input::{parse_field_path, parse_record_path},
};

pub fn routes() -> Routes {
    routes!(
        "records",
        [
            set_address,
            list_addresses,
            choose_address = |ChooseAddress { name, record }| Ok(addresses::ChooseAddress {
                peer: name,
                record: parse_record_path(&record)?,
            }),
            complete_address = |CompleteAddress { id }| Ok(command::CompleteAddress { grant: id })
        ]
    )
}

/// Reads the lines of a request, without the characters that can't be printed. `parameter` is their
/// name in the request.
pub fn parse_lines(parameter: &'static str, lines: &AddressLines) -> Reply<Address> {
    if lines.keys().any(|name| Line::parse(name).is_none()) {
        return Err(bad_parameter(parameter, "has an unknown line"));
    }
    Ok(Address::from_fields(
        lines.iter().map(|(name, text)| (name, plain(text))),
    ))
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

    let mut beside = Vec::new();
    if let Some(label) = &request.label {
        beside.push(SetItem {
            path: parse_field_path(&format!("{record}/label"))?,
            explicit_type: None,
            schema_type: None,
            input: Input::Typed(Value::text(label)),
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
        told: deliveries_json(deliveries),
    })
}

/// Handles `GET /v1/addresses`.
async fn list_addresses(api: Api, ListAddresses { peer }: ListAddresses) -> Reply<AddressesJson> {
    let (saved, chosen) = api.output(addresses::ListAddresses { peer }).await?;
    let items = saved.into_iter().map(|saved| SavedAddressJson {
        record: saved.record.to_string(),
        label: saved.label,
        lines: Address::from_fields(saved.lines.iter().map(|(line, text)| (line.name(), text)))
            .to_map(),
    });
    Ok(AddressesJson {
        items: items.collect(),
        chosen: chosen.to_string(),
    })
}
