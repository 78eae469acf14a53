//! Routes under `/v1/shards`, which name a company's shards and find the one that has a customer's
//! id.

use allod_api::{FindShard, ListShards, ShardsJson, WhereJson};
use allod_app::{
    server::{Api, Reply, Routes},
    shards::OtherShards,
};
use allod_client::shards::format_shards;
use allod_protocol::{
    exchanges::rights::{Request, RequestId},
    model::{
        id::{AskId, GrantId, RelationshipId},
        refusal::{Code, Refusal},
    },
    peer::{case::Case, relationship::Relationship},
    sharing::{ask::Ask, grant::Grant, terms},
    step::{
        task::Task,
        tx::{StepError, Tx},
    },
};

use super::{HasShards, away, homes_of};

/// The prefix of an id, and its 26 letters.
const WHOLE_LENGTH: usize = 28;

pub fn routes() -> Routes {
    routes!("customers", [list_shards, find_shard])
}

async fn list_shards(api: Api, _: ListShards) -> Reply<ShardsJson> {
    let Some(known) = api.shards() else {
        return Ok(ShardsJson {
            shard: 0,
            shards: vec![0],
        });
    };
    Ok(ShardsJson {
        shard: known.own(),
        shards: known.numbers()?,
    })
}

/// Refuses unless this shard has an id that begins so.
fn find(tx: &mut Tx<'_>, id: String) -> Result<(), StepError> {
    match id.get(..2).unwrap_or_default() {
        RelationshipId::PREFIX => Relationship::resolve(tx, &id).map(drop),
        RequestId::PREFIX => Request::find_by_prefix(tx, &id).map(drop),
        AskId::PREFIX => Ask::find_by_prefix(tx, &id).map(drop),
        GrantId::PREFIX => Grant::find_by_prefix(tx, &id).map(drop),
        _ => Task::run(terms::ShowProposal(id), tx).map(drop),
    }
}

async fn find_shard(
    api: Api,
    mut others: OtherShards,
    FindShard { id }: FindShard,
) -> Reply<WhereJson> {
    let wanted = id.clone();
    let mut found = match api.step(|tx| find(tx, wanted)).await {
        Err(failure) if failure.code == Code::NotFound => Vec::new(),
        // The call that follows says that several ids of this shard fit.
        Err(failure) if failure.code != Code::Usage => return Err(failure),
        _ => vec![others.own_shard()],
    };
    let is_whole = id.len() == WHOLE_LENGTH;
    if let Some((person, shards)) = RelationshipId::parse(&id).zip(api.shards()) {
        let homes = homes_of(person.as_bytes(), &shards.members());
        others.retain(|shard| homes.contains(&shard));
    }

    if found.is_empty() || !is_whole {
        found.extend(
            others
                .forward_request::<WhereJson>()
                .await
                .into_iter()
                .filter_map(|(_, answer)| answer.shard),
        );
    }

    match (&found[..], others.missing().first()) {
        ([], Some(shard)) => Err(away(*shard)),
        ([_, _, ..], _) if !is_whole => Err(Refusal::Ambiguous {
            beginning: id,
            fits: format!("shards {}", format_shards(&found)),
        }
        .into()),
        _ => Ok(WhereJson {
            shard: found.first().copied(),
        }),
    }
}
