//! The routes that resume a restored person's loans to several peers in one step.

use allod_api::{ResumeLoans, ResumptionJson, ShowResumption, to_texts};
use allod_protocol::{
    operations::restore::early_resume::{ListEarlyResumes, ResumeWhenHeard},
    step::command::{self, PeerState},
};

use crate::server::{Api, Reply, Routes};

pub fn routes() -> Routes {
    routes!("peers", [resumption, resume_loans])
}

/// Handles `GET /v1/resume`.
async fn resumption(api: Api, _: ShowResumption) -> Reply<ResumptionJson> {
    Ok(ResumptionJson {
        when_heard: to_texts(api.output(ListEarlyResumes).await?),
    })
}

/// Handles `POST /v1/resume`.
async fn resume_loans(api: Api, request: ResumeLoans) -> Reply<ResumptionJson> {
    for peer in request.peers {
        if api.output(ResumeWhenHeard(peer.clone())).await? {
            continue;
        }

        let view = api
            .output(command::Peer {
                name: peer.clone().into(),
            })
            .await?;
        if view.state == PeerState::Restored {
            api.output(command::Resume { peer }).await?;
        }
    }
    resumption(api, ShowResumption::new()).await
}
