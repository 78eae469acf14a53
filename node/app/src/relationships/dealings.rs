//! The routes behind the screen of one peer: what goes on with it, and the values that a customer lends.

use allod_api::{DealingsJson, ReadLent, ReadLentJson, ReadValueJson, ShowDealings, Time, to_texts};
use allod_formats::json;
use allod_protocol::{
    operations::dealings::DealingsWith,
    step::command::{self, Mode, Usage},
};

use crate::server::{Api, Reply, Routes, input::read_purpose};

pub fn routes() -> Routes {
    routes!("peers", [dealings, read_lent])
}

async fn dealings(api: Api, ShowDealings { name }: ShowDealings) -> Reply<DealingsJson> {
    Ok(api.output(DealingsWith(name)).await?.into())
}

async fn read_lent(api: Api, request: ReadLent) -> Reply<ReadLentJson> {
    let (purposes, usage) = (Some(vec![read_purpose(&request.purpose)?]), Usage::Counted { reason: request.reason });
    let people = vec![api.output(command::Peer { name: request.name }).await?.id];
    let read = api.output(command::ReadPeople { people, purposes, usage }).await?;
    let is_cut = read.iter().any(|person| person.is_cut);
    let mut answer = ReadLentJson { values: Vec::new(), live: Vec::new(), is_cut };
    for loan in read.into_iter().flat_map(|person| person.loans) {
        if loan.mode == Mode::Reference {
            answer.live.extend(to_texts(loan.selectors));
        }
        for (record, fields) in loan.records {
            answer.values.extend(fields.into_iter().map(|(name, value)| ReadValueJson {
                path: record.field(name).to_string(),
                r#type: value.kind_of().into(),
                value: json::to_json(&value),
                as_of: loan.as_of.and_then(Time::unless_never),
            }));
        }
    }
    Ok(answer)
}
