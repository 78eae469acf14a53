//! Routes that make, list and revoke grants: `/v1/grants`, `/v1/preview`, `/v1/used` and
//! `/v1/access`.

use std::time::Duration;

use allod_api::{
    FieldJson, GaveBackJson, GiveBack, GrantDetailJson, GrantJson, GrantedJson, Items, Lend,
    ListGrants, ListUses, PreviewGrant, RevokeGrant, ShowAccess, ShowGrant, ShowUseTotals,
    UsedJson, convert_all, told,
};
use allod_protocol::{
    operations::view,
    sharing::{terms::choice::Loan, usage::totals::UseTotals},
    step::command::{self, GrantState, Lending, Missing, Mode, Page},
};

use crate::{
    books,
    log::entry_json,
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{field_path, read_mode_for, read_purpose, selectors},
        page, read_optional_time,
    },
};

pub fn routes() -> Routes {
    routes!(
        "grants",
        [
            grant,
            grants,
            preview,
            grant_detail,
            revoke = |RevokeGrant { id }| Ok(command::RevokeGrant { grant: id }),
            give_back,
            used,
            use_totals = |ShowUseTotals { name }| Ok(UseTotals(name)),
            access
        ]
    )
}

async fn grant(api: Api, request: Lend) -> Reply<GrantedJson> {
    let selectors = selectors(&request.selectors)?;
    let mode = read_mode_for(request.mode.as_deref(), [&selectors, &[]])?;
    let lending = Lending {
        peer: request.peer,
        selectors,
        purpose: read_purpose(&request.purpose)?,
        until: read_optional_time(&request.until)?,
        mode,
        terms: request.terms,
    };

    let loan = Loan::Unasked {
        peer: lending.peer.clone(),
        purpose: lending.purpose.clone(),
    };
    let lease = request.lease_s.map(Duration::from_secs);
    let command = || command::Grant {
        lending: lending.clone(),
        lease,
    };

    Ok(crate::terms::lend(
        &api,
        loan,
        lending.terms.clone(),
        &lending.selectors,
        command,
    )
    .await?
    .into())
}

async fn grants(
    api: Api,
    ListGrants {
        direction,
        peer,
        limit,
        after,
    }: ListGrants,
) -> Reply<Items<GrantJson>> {
    let page = page(limit, after)?;
    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() && peer.is_none() {
        return Ok(Items::of(
            crate::listings::page(&api, view::stepwise::Grants(direction), page).await?,
        ));
    }

    api.answer(view::Grants {
        direction,
        peer,
        page,
    })
    .await
}

async fn preview(api: Api, request: PreviewGrant) -> Reply<Items<FieldJson>> {
    let PreviewGrant {
        peer,
        selectors: texts,
        skip_missing,
        as_lent,
    } = request;
    let missing = if skip_missing {
        Missing::Skipped
    } else {
        Missing::Refused
    };
    let all = selectors(&texts)?;
    let mut fields = Vec::new();
    let mut stored = all.clone();
    stored.retain(|selector| !selector.kind().is_computed());

    if !stored.is_empty() || all.is_empty() {
        fields = api
            .output(view::Preview {
                peer: peer.clone(),
                selectors: stored,
                missing,
            })
            .await?;
    }

    if let Some(preview) = api.host.hooks.preview {
        preview(&api, missing, &all, &mut fields).await?;
    }

    if let Some(peer) = peer
        && as_lent
        && let Some(replace) = api.host.hooks.preview_as_lent
    {
        replace(&api, peer, &all, &mut fields).await?;
    }
    Ok(Items::all(fields))
}

async fn grant_detail(api: Api, ShowGrant { id, brief }: ShowGrant) -> Reply<GrantDetailJson> {
    if brief {
        let grant = api.output(view::OneGrant(id)).await?.into();
        return Ok(GrantDetailJson {
            grant,
            entries: Vec::new(),
            used: Vec::new(),
        });
    }

    let (grant, entries, used) = api.output(view::GrantDetail { grant: id }).await?;
    Ok(GrantDetailJson {
        grant: grant.into(),
        entries: entries.into_iter().map(entry_json).collect(),
        used: convert_all(used),
    })
}

async fn give_back(api: Api, GiveBack { id, remove }: GiveBack) -> Reply<GaveBackJson> {
    let grant = api.output(view::OneGrant(id.clone())).await?;
    let removes = remove && grant.mode == Mode::Give;
    let mut answer = GaveBackJson {
        grant: grant.grant,
        told: Vec::new(),
        removed: removes.then_some(0),
    };
    if !removes || grant.state == GrantState::Active {
        let (_, peers) = api.run(command::GiveBack { grant: id.clone() }).await?;
        answer.told = told(peers);
    }

    let mut after = None;
    while let Some(sum) = &mut answer.removed {
        let (removed, next) = api
            .output(command::RemoveGift {
                grant: id.clone(),
                after,
            })
            .await?;
        *sum += removed;
        after = next;
        if after.is_none() {
            break;
        }
    }

    if answer.removed.is_some_and(|removed| removed > 0) {
        // The removed values leave memory too.
        books::forget(&api).await;
    }
    Ok(answer)
}

async fn used(api: Api, request: ListUses) -> Reply<Items<UsedJson>> {
    let peer = request.peer;
    let since = read_optional_time(&request.since)?;
    let Page { limit, mut after } = page(request.limit, request.after)?;
    let mut items = Vec::new();

    // A step searches only some reports for those since a time, so that other commands get their
    // turn.
    loop {
        let page = Page {
            limit: limit - items.len(),
            after,
        };
        let found = api
            .output(view::Used {
                peer: peer.clone(),
                since,
                page,
            })
            .await?;
        items.extend(found.items);
        after = found.next;

        if after.is_none() || items.len() == limit {
            items.sort_by_key(|used| used.at);
            return Ok(Items {
                items: convert_all(items),
                next: after,
            });
        }
    }
}

async fn access(api: Api, request: ShowAccess) -> Reply<Items<GrantJson>> {
    match (request.path, request.peer) {
        #[cfg(not(target_arch = "wasm32"))]
        (Some(path), None) if api.is_company() => {
            let mut grants =
                crate::listings::all(&api, view::stepwise::Access(field_path(&path)?)).await?;
            grants.sort_by_key(|grant| grant.from);
            Ok(Items::all(grants))
        }
        (Some(path), None) => {
            api.answer(view::AccessField {
                path: field_path(&path)?,
            })
            .await
        }
        (None, peer @ Some(_)) => {
            api.answer(view::Grants {
                direction: None,
                peer,
                page: Page::ALL,
            })
            .await
        }
        _ => Err(bad_parameter(
            "path",
            "or else \"peer\" is needed, and not both",
        )),
    }
}
