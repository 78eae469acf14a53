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

use super::{HasShards, candidate_shards, no_answer_from};

/// The length of a whole id: its prefix, and 26 letters.
const WHOLE_ID_LENGTH: usize = 28;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("customers", [list_shards, find_shard])
}

async fn list_shards(api: Api, _: ListShards) -> Reply<ShardsJson> {
    let Some(shards) = api.shards() else {
        return Ok(ShardsJson {
            shard: 0,
            shards: vec![0],
        });
    };
    Ok(ShardsJson {
        shard: shards.own_shard(),
        shards: shards.numbers()?,
    })
}

/// Refuses unless this shard has a customer or a case whose id begins with `id`.
fn require_known_id(tx: &mut Tx<'_>, id: String) -> Result<(), StepError> {
    match id.get(..2).unwrap_or_default() {
        RelationshipId::PREFIX => Relationship::resolve(tx, &id).map(drop),
        RequestId::PREFIX => Request::find_by_prefix(tx, &id).map(drop),
        AskId::PREFIX => Ask::find_by_prefix(tx, &id).map(drop),
        GrantId::PREFIX => Grant::find_by_prefix(tx, &id).map(drop),
        _ => Task::run(terms::ShowProposal(id.into()), tx).map(drop),
    }
}

async fn find_shard(
    api: Api,
    mut others: OtherShards,
    FindShard { id }: FindShard,
) -> Reply<WhereJson> {
    let prefix = id.clone();
    let mut found = match api.step(|tx| require_known_id(tx, prefix)).await {
        Err(failure) if failure.code == Code::NotFound => Vec::new(),
        // The code `Usage` means that several ids of this shard match. The caller's next call
        // reports that.
        Err(failure) if failure.code != Code::Usage => return Err(failure),
        _ => vec![others.own_shard()],
    };

    if let Some(customer) = RelationshipId::parse(&id)
        && let Some(shards) = api.shards()
    {
        let candidates = candidate_shards(customer.as_bytes(), &shards.members());
        others.retain(|shard| candidates.contains(&shard));
    }

    let is_whole = id.len() == WHOLE_ID_LENGTH;
    if found.is_empty() || !is_whole {
        for (_, answer) in others.forward_request::<WhereJson>().await {
            found.extend(answer.shard);
        }
    }

    match (&found[..], others.missing().first()) {
        ([], Some(shard)) => Err(no_answer_from(*shard)),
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
