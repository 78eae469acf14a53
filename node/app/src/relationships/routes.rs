//! The routes that end or resume everything that is lent to a peer.

use allod_api::{
    AcceptBackup, ForgetPeer, ForgottenJson, GrantJson, RecipientJson, ResumePeer, ResumedJson,
    RevokePeer, convert_all, told,
};
use allod_protocol::step::command;

use crate::server::{Api, Reply, Routes, input::selectors};

pub fn routes() -> Routes {
    routes!(
        "peers",
        [
            forget,
            resume,
            accept_backup,
            revoke_peer = |request: RevokePeer| Ok(command::RevokePeer {
                peer: request.name,
                selectors: selectors(&request.selectors)?
            })
        ]
    )
    .merge(super::dealings::routes())
}

async fn forget(api: Api, ForgetPeer { name }: ForgetPeer) -> Reply<ForgottenJson> {
    // Nothing may keep the relationship from ending, so a failure to list its loans is left to that
    // command.
    let loans: Vec<GrantJson> = convert_all(
        crate::peers::loans(&api, Some(name.clone()))
            .await
            .unwrap_or_default(),
    );
    let recipients = RecipientJson::merged(loans.iter().flat_map(|loan| &loan.recipients));
    let (revoked, who) = api.run(command::Forget { peer: name.clone() }).await?;
    Ok(ForgottenJson {
        peer: name,
        revoked,
        told: told(who),
        recipients,
    })
}

async fn resume(api: Api, ResumePeer { name }: ResumePeer) -> Reply<ResumedJson> {
    let grants = api.output(command::Resume { peer: name.clone() }).await?;
    Ok(ResumedJson {
        peer: name,
        resumed: convert_all(grants),
    })
}

async fn accept_backup(api: Api, AcceptBackup { name }: AcceptBackup) -> Reply<ResumedJson> {
    api.run(command::AcceptBackup { peer: name.clone() })
        .await?;
    Ok(ResumedJson {
        peer: name,
        resumed: Vec::new(),
    })
}
