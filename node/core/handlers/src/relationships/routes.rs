//! The routes that end or resume everything that is lent to a peer.

use allod_api::{
    AcceptBackup, AcceptedBackupJson, DeclineBackup, DoneJson, ForgetPeer, ForgottenJson,
    GrantJson, RecipientJson, ResumePeer, ResumedJson, RevokePeer, RevokedJson, convert_all,
    deliveries_json,
};
use allod_protocol::{operations::restore::early_resume::ResumeWhenHeard, step::command};

use crate::{
    relocation::take_back,
    server::{Api, Reply, Routes, input::parse_selectors},
};

pub fn routes() -> Routes {
    routes!(
        "peers",
        [forget, resume, accept_backup, decline_backup, revoke_peer]
    )
    .merge(super::overview::routes())
    .merge(super::resumption::routes())
}

/// Handles `POST /v1/peers/{name}/revoke`.
async fn revoke_peer(api: Api, request: RevokePeer) -> Reply<RevokedJson> {
    let selectors = parse_selectors(&request.selectors)?;
    let revoke = move || command::RevokePeer {
        peer: request.name.as_str().into(),
        selectors: selectors.clone(),
    };
    let (answer, move_cancelled) = take_back(&api, revoke).await?;
    Ok(RevokedJson {
        move_cancelled,
        ..answer.into()
    })
}

/// Handles `POST /v1/peers/{name}/forget`, which ends a relationship and revokes its grants. The
/// answer also names the third parties that these grants listed as recipients.
async fn forget(api: Api, ForgetPeer { name }: ForgetPeer) -> Reply<ForgottenJson> {
    // Nothing may prevent the relationship from ending, so a failure to list its grants is ignored.
    let grants = crate::peers::load_given_grants(&api, Some(name.as_str().into())).await;
    let grants: Vec<GrantJson> = convert_all(grants.unwrap_or_default());
    let recipients = RecipientJson::merge_all(grants.iter().flat_map(|grant| &grant.recipients));

    let peer = name.clone();
    let forget = move || command::Forget {
        peer: peer.as_str().into(),
    };
    let ((revoked, deliveries), move_cancelled) = take_back(&api, forget).await?;
    Ok(ForgottenJson {
        peer: name,
        revoked,
        deliveries: deliveries_json(deliveries),
        recipients,
        move_cancelled,
    })
}

/// Handles `POST /v1/peers/{name}/resume`, which resumes the suspended grants to a peer.
async fn resume(api: Api, ResumePeer { name }: ResumePeer) -> Reply<ResumedJson> {
    let when_heard = api.output(ResumeWhenHeard(name.clone())).await?;
    let grants = if when_heard {
        Vec::new()
    } else {
        api.output(command::Resume { peer: name.clone() }).await?
    };
    Ok(ResumedJson {
        peer: name,
        resumed: convert_all(grants),
        when_heard,
    })
}

/// Handles `POST /v1/peers/{name}/accept-backup`.
async fn accept_backup(api: Api, request: AcceptBackup) -> Reply<AcceptedBackupJson> {
    let yes = command::AcceptBackup {
        peer: request.name,
        words: request.words,
        shown: request.shown,
    };
    Ok(AcceptedBackupJson {
        is_listed: api.output(yes).await? == command::ClaimMatch::Listed,
    })
}

/// Handles `POST /v1/peers/{name}/decline-backup`.
async fn decline_backup(api: Api, DeclineBackup { name }: DeclineBackup) -> Reply<DoneJson> {
    api.run(command::DeclineBackup { peer: name }).await?;
    Ok(DoneJson::done())
}
