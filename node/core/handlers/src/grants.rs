//! Routes that make, list and revoke grants: `/v1/grants`, `/v1/preview`, `/v1/used` and
//! `/v1/access`.

use std::time::Duration;

use allod_api::{
    FieldJson, GaveBackJson, GiveBack, GrantDetailJson, GrantJson, GrantedJson, HeldValueJson,
    Items, Lend, ListGrants, ListHeldValues, ListOlderLoans, ListUses, PreviewGrant,
    PreviewRevocation, RevocationPreviewJson, RevokeGrant, ShowAccess, ShowGrant, ShowUseTotals,
    UsedJson, convert_all, deliveries_json,
};
use allod_protocol::{
    model::{
        path::{FieldPath, Selector},
        postal::{self, Line},
    },
    operations::{held_values, older_grants::ListOlderGrants, view},
    peer::subject::RejectSelfChosenName,
    sharing::{grant::check_lease, terms::choice::PlannedGrant, usage::totals::ReadUseTotals},
    step::command::{self, GrantState, GrantView, Lending, Mode, OnMissingField, Page},
};

use crate::{
    addresses, index,
    log::entry_json,
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{parse_field_path, parse_selectors, require_mode_for, require_purpose},
        parse_optional_timestamp, parse_page,
    },
};

pub fn routes() -> Routes {
    routes!(
        "grants",
        [
            grant,
            grants,
            preview,
            older_loans,
            list_held_values,
            preview_revocation,
            grant_detail,
            revoke,
            give_back,
            used,
            use_totals = |ShowUseTotals { name }| Ok(ReadUseTotals(name)),
            access
        ]
    )
}

/// Handles `POST /v1/grants/{id}/revoke`.
async fn revoke(api: Api, RevokeGrant { id }: RevokeGrant) -> Reply<allod_api::RevokedJson> {
    let revoke = move || command::RevokeGrant { grant: id.clone() };
    let (answer, move_cancelled) = crate::relocation::take_back(&api, revoke).await?;
    Ok(allod_api::RevokedJson {
        move_cancelled,
        ..answer.into()
    })
}

/// Handles `POST /v1/grants`.
pub async fn grant(api: Api, request: Lend) -> Reply<GrantedJson> {
    let lease = request.lease_s.map(Duration::from_secs);
    check_lease(lease)?;

    let named = parse_selectors(&request.selectors)?;
    let mode = require_mode_for(request.mode.as_ref(), [&named, &[]])?;
    let selectors = resolve_selectors(&api, named, mode, request.exact).await?;
    reject_self_chosen_name(&api, &request.peer).await?;
    let lending = Lending {
        peer: request.peer.into(),
        selectors,
        purpose: require_purpose(&request.purpose)?,
        until: parse_optional_timestamp(&request.until)?,
        mode,
        terms: request.terms,
    };

    let loan = PlannedGrant::Unasked {
        peer: lending.peer.clone(),
        purpose: lending.purpose.clone(),
    };
    let address = addresses::parse_choice(request.address.as_deref())?;
    let make_command = || {
        let grant = command::Grant {
            lending: lending.clone(),
            lease,
            address: address.clone(),
        };
        command::Ending(request.end.clone(), grant)
    };

    let terms = lending.terms.clone();
    let granted =
        crate::terms::lend_under_terms(&api, loan, terms, &lending.selectors, make_command).await?;
    Ok(granted.into())
}

/// On a company's node, refuses to lend to a name that a customer chose.
async fn reject_self_chosen_name(api: &Api, name: &str) -> Reply<()> {
    if api.is_company() {
        api.output(RejectSelfChosenName(name.to_owned())).await?;
    }
    Ok(())
}

/// The selectors that a grant lends if its request has `named` these.
///
/// `contact/me/address` stands for the lines of the home address, unless a field has that path. An
/// address gets the lines that it lacks, unless the request `is_exact`. A gift can't be taken back,
/// so it never has a line that was not named or that is filled in later.
async fn resolve_selectors(
    api: &Api,
    mut named: Vec<Selector>,
    mode: Mode,
    is_exact: bool,
) -> Reply<Vec<Selector>> {
    let is_gift = mode == Mode::Give;
    if named.iter().any(postal::is_whole) {
        let filled = load_home_fields(api).await?;
        if !filled.iter().any(postal::is_whole) {
            let mut lines = postal::own_selectors();
            lines.retain(|line| !is_gift || filled.contains(line));
            named = postal::expand_whole(&named, &lines);
        }
    }

    if is_gift || is_exact {
        return Ok(named);
    }
    Ok(postal::widen(&named))
}

/// The fields of `contact/me` that have a value.
async fn load_home_fields(api: &Api) -> Reply<Vec<Selector>> {
    let home = postal::home();
    let list = command::List {
        kind: None,
        record: Some(home.clone()),
        from: None,
        page: Page::ALL,
    };
    let records = api.find(list).await?.into_iter().flat_map(|all| all.items);
    let names = records.flat_map(|record| record.fields);
    Ok(names
        .filter_map(|name| format!("{home}/{name}").parse().ok())
        .collect())
}

/// Handles `POST /v1/older-loans`.
async fn older_loans(api: Api, request: ListOlderLoans) -> Reply<Items<GrantJson>> {
    let named = parse_selectors(&request.selectors)?;
    let mode = request.mode.and_then(|mode| mode.known());
    let mode = mode.unwrap_or(Mode::Follow);
    let selectors = resolve_selectors(&api, named, mode, false).await?;
    let list = ListOlderGrants {
        peer: request.peer,
        selectors,
        purpose: addresses::parse_loan_purpose(Some(&request.purpose)),
        until: parse_optional_timestamp(&request.until)?,
        mode,
        address: addresses::parse_choice(request.address.as_deref())?,
    };
    let older = api.output(list).await?;
    Ok(older.into_iter().map(GrantJson::from).collect())
}

/// Handles `GET /v1/grants`.
async fn grants(api: Api, request: ListGrants) -> Reply<Items<GrantJson>> {
    let direction = request.direction;
    let peer = request.peer;
    let page = parse_page(request.limit, request.after)?;

    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() && peer.is_none() {
        let listing = view::stepwise::Grants(direction);
        return Ok(Items::from_listing(
            crate::listings::read_page(&api, listing, page).await?,
        ));
    }

    api.answer(view::ListGrants {
        direction,
        peer: peer.map(Into::into),
        page,
    })
    .await
}

/// Handles `POST /v1/preview`, which shows the values that a grant of these selectors would
/// disclose.
async fn preview(api: Api, request: PreviewGrant) -> Reply<Items<FieldJson>> {
    let PreviewGrant {
        peer,
        selectors: texts,
        skip_missing,
        mode,
        lease_s,
        exact,
        purpose,
        address,
    } = request;
    check_lease(lease_s.map(Duration::from_secs))?;

    let missing = if skip_missing {
        OnMissingField::Skip
    } else {
        OnMissingField::Refuse
    };
    let named = parse_selectors(&texts)?;
    let mode = require_mode_for(mode.as_ref(), [&named, &[]])?;
    let requested = resolve_selectors(&api, named, mode, exact).await?;
    // With a purpose, it previews a loan that is about to be made.
    if let Some(name) = peer.as_ref().filter(|_| purpose.is_some()) {
        reject_self_chosen_name(&api, name).await?;
    }

    // The engine knows only stored fields. It also gets an empty request, which it refuses.
    let mut stored = requested.clone();
    stored.retain(|selector| !selector.kind().is_computed());
    let mut fields = Vec::new();
    if !stored.is_empty() || requested.is_empty() {
        fields = api
            .output(view::Preview {
                peer,
                selectors: stored,
                missing,
                purpose: addresses::parse_loan_purpose(purpose.as_deref()),
                address: addresses::parse_choice(address.as_deref())?,
            })
            .await?;
    }

    for preview in api.hooks(|logic| logic.preview) {
        preview(&api, missing, &requested, &mut fields).await?;
    }
    Ok(Items::single_page(fields))
}

/// Handles `GET /v1/peers/{name}/held`.
async fn list_held_values(api: Api, request: ListHeldValues) -> Reply<Items<HeldValueJson>> {
    let list = held_values::ListHeldValues {
        peer: request.name.into(),
        grants: request.grants,
    };
    Ok(Items::single_page(api.output(list).await?))
}

/// Handles `POST /v1/peers/{name}/revoke/preview`.
async fn preview_revocation(api: Api, request: PreviewRevocation) -> Reply<RevocationPreviewJson> {
    let preview = held_values::PreviewRevocation {
        peer: request.name.into(),
        selectors: parse_selectors(&request.selectors)?,
    };
    Ok(api.output(preview).await?.into())
}

/// Handles `GET /v1/grants/{id}`.
async fn grant_detail(api: Api, ShowGrant { id, brief }: ShowGrant) -> Reply<GrantDetailJson> {
    if brief {
        let grant = api.output(view::ReadGrant(id)).await?.into();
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

/// Handles `POST /v1/grants/{id}/give-back`, which ends a grant that we hold. With `remove`, the
/// values of a gift are deleted too.
async fn give_back(api: Api, GiveBack { id, remove }: GiveBack) -> Reply<GaveBackJson> {
    let grant = api.output(view::ReadGrant(id.clone())).await?;
    let removes_values = remove && grant.mode == Mode::Give;

    // The values of a gift can also be removed after it has ended.
    let mut deliveries = Vec::new();
    if !removes_values || grant.state == GrantState::Active {
        (_, deliveries) = api
            .run(command::GiveBack {
                grant: id.clone().into(),
            })
            .await?;
    }

    let removed = if removes_values {
        Some(remove_given_values(&api, &id).await?)
    } else {
        None
    };
    Ok(GaveBackJson {
        grant: grant.grant,
        deliveries: deliveries_json(deliveries),
        removed,
    })
}

/// Removes the values that a gift brought, a page at a time, and returns their number.
async fn remove_given_values(api: &Api, grant: &str) -> Reply<u64> {
    let mut total = 0;
    let mut after = None;
    loop {
        let remove = command::RemoveGift {
            grant: grant.to_owned(),
            after,
        };
        let (removed, next) = api.output(remove).await?;
        total += removed;
        after = next;
        if after.is_none() {
            break;
        }
    }

    if total > 0 {
        // The removed values leave memory too.
        index::wipe(api).await;
    }
    Ok(total)
}

/// Handles `GET /v1/used`, which lists the holders' reports of how they used what we lend. It runs
/// steps until the page is full, and sorts the page by time.
async fn used(api: Api, request: ListUses) -> Reply<Items<UsedJson>> {
    let peer = request.peer;
    let since = parse_optional_timestamp(&request.since)?;
    let Page { limit, mut after } = parse_page(request.limit, request.after)?;
    let mut items = Vec::new();

    // One step searches only some of the reports, so that other commands get their turn.
    loop {
        let page = Page {
            limit: limit - items.len(),
            after,
        };
        let found = api
            .output(view::ListUses {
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

/// Handles `GET /v1/access`. It lists the grants under which the field `path` is or was lent, or
/// else all grants with `peer` in both directions.
async fn access(api: Api, request: ShowAccess) -> Reply<Items<GrantJson>> {
    match (request.path, request.peer) {
        (Some(path), None) => {
            let mut grants = load_field_access(&api, parse_field_path(&path)?).await?;
            if path == postal::WHOLE {
                add_address_access(&api, &mut grants).await?;
            }
            grants.sort_by_key(|grant| grant.from);
            Ok(Items::single_page(grants))
        }
        (None, peer @ Some(_)) => {
            api.answer(view::ListGrants {
                direction: None,
                peer: peer.map(Into::into),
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

/// Loads the grants under which a field is or was lent.
async fn load_field_access(api: &Api, path: FieldPath) -> Reply<Vec<GrantView>> {
    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() {
        return crate::listings::collect_all(api, view::stepwise::Access(path)).await;
    }

    api.output(view::AccessField { path }).await
}

/// Adds the grants under which a line of the home address is or was lent. The lines of a grant that
/// still run, or that ended together, make one item.
async fn add_address_access(api: &Api, grants: &mut Vec<GrantView>) -> Reply<()> {
    for line in Line::ALL {
        for grant in load_field_access(api, line.path_in(&postal::home())).await? {
            let same = grants.iter_mut().find(|listed| {
                listed.grant == grant.grant
                    && listed.state == grant.state
                    && listed.ended_at == grant.ended_at
            });
            let Some(listed) = same else {
                grants.push(grant);
                continue;
            };

            for selector in grant.selectors {
                if !listed.selectors.contains(&selector) {
                    listed.selectors.push(selector);
                }
            }
        }
    }
    Ok(())
}
