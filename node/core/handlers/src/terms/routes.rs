//! Routes under `/v1/terms`, `/v1/proposals` and `/v1/agreements`, and the route for a grant's
//! receipt.

use allod_api::{
    AcceptTerms, AddTerms, AgreementJson, AnswerProposal, Items, ListAgreements, ListProposals,
    ListTerms, ProposalJson, ProposeTerms, SetDefaultTerms, ShowLoanTerms, ShowProposal,
    ShowReceipt, ShowTerms, TermsAnswerWord, TermsChoiceJson, TermsJson, deliveries_json,
};
use allod_messages::{Lang, terms::title};
use allod_protocol::{
    sharing::{
        terms,
        terms::{
            ProposalView, Response,
            choice::{ChooseTerms, PlannedGrant},
            receipt::IssueReceipt,
            sets,
            sets::SetsTask,
        },
    },
    step::command::Answer,
};
use serde_json::Value;

use super::receipt;
use crate::{
    peers::resolve_petname,
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{parse_page, require_purpose},
        parse_optional_timestamp,
    },
};

pub fn routes() -> Routes {
    routes!(
        "terms",
        [
            list_terms,
            new_terms,
            show_terms,
            default_terms,
            accept_terms,
            list_proposals,
            propose_terms,
            show_proposal,
            answer_proposal,
            list_agreements,
            terms_for_loan,
            show_receipt
        ]
    )
}

/// Runs a command that lists or changes the user's named sets of terms. Returns the sets that it
/// concerns, each with its English title.
async fn run_sets_command(api: &Api, task: SetsTask) -> Reply<Items<TermsJson>> {
    let sets = api.output(task).await?.into_iter();
    Ok(sets
        .map(|listed| TermsJson::new(title(&listed.set.name, Lang::English), listed))
        .collect())
}

/// Handles `GET /v1/terms`.
async fn list_terms(api: Api, _: ListTerms) -> Reply<Items<TermsJson>> {
    run_sets_command(&api, SetsTask::List).await
}

/// Handles `POST /v1/terms`.
async fn new_terms(api: Api, request: AddTerms) -> Reply<TermsJson> {
    let task = SetsTask::New {
        name: request.name,
        clauses: request.clauses,
        replace: request.replace,
    };
    Ok(run_sets_command(&api, task).await?.items.remove(0))
}

/// Handles `GET /v1/terms/{name}`.
pub async fn show_terms(api: Api, ShowTerms { name }: ShowTerms) -> Reply<TermsJson> {
    Ok(run_sets_command(&api, SetsTask::Show(name))
        .await?
        .items
        .remove(0))
}

/// Handles `POST /v1/terms/{name}/default`.
async fn default_terms(api: Api, request: SetDefaultTerms) -> Reply<TermsJson> {
    let task = SetsTask::Default {
        name: request.name,
        scope: request.scope.unwrap_or_else(|| sets::ALL.to_owned()),
    };
    Ok(run_sets_command(&api, task).await?.items.remove(0))
}

/// Handles `POST /v1/accepted-terms`, which sets the terms that a company signs without being
/// asked.
async fn accept_terms(api: Api, request: AcceptTerms) -> Reply<Items<TermsJson>> {
    run_sets_command(&api, SetsTask::Accept(request.terms)).await
}

/// Reads a proposal again after a step, since the peer's answer can have come with its
/// acknowledgement.
async fn reload_proposal(
    api: &Api,
    (view, deliveries): Answer<ProposalView>,
) -> Reply<ProposalJson> {
    let current = api
        .output(terms::ShowProposal(view.proposal.shown_id.into()))
        .await?;
    Ok(ProposalJson {
        deliveries: deliveries_json(deliveries),
        ..current.into()
    })
}

/// Handles `POST /v1/proposals`.
async fn propose_terms(api: Api, request: ProposeTerms) -> Reply<ProposalJson> {
    let until = parse_optional_timestamp(&request.until)?;
    let peer = resolve_petname(&api, request.who).await?;
    let propose = terms::Propose {
        peer: peer.into(),
        terms: request.terms,
        until,
    };
    reload_proposal(&api, api.run(propose).await?).await
}

async fn resolve_optional_peer(api: &Api, who: Option<String>) -> Reply<Option<String>> {
    let Some(name) = who else { return Ok(None) };
    Ok(Some(resolve_petname(api, name).await?))
}

/// Handles `GET /v1/proposals`.
async fn list_proposals(api: Api, request: ListProposals) -> Reply<Items<ProposalJson>> {
    let state = request.state.map(Into::into);
    let peer = resolve_optional_peer(&api, request.who).await?;
    let page = parse_page(request.limit, request.after)?;

    api.answer(terms::ListProposals { peer, state, page }).await
}

/// Handles `GET /v1/proposals/{id}`.
async fn show_proposal(api: Api, ShowProposal { id }: ShowProposal) -> Reply<ProposalJson> {
    Ok(api.output(terms::ShowProposal(id.into())).await?.into())
}

/// Handles `POST /v1/proposals/{id}/answer`.
async fn answer_proposal(api: Api, request: AnswerProposal) -> Reply<ProposalJson> {
    let response = match (request.answer, request.terms) {
        (TermsAnswerWord::Accept, None) => Response::Accept,
        (TermsAnswerWord::Decline, None) => Response::Decline,
        (TermsAnswerWord::Counter, Some(name)) => Response::Counter(name),
        _ => {
            return Err(bad_parameter(
                "terms",
                "goes with counter, and only with it",
            ));
        }
    };

    let reply = terms::Reply {
        id: request.id,
        response,
    };
    reload_proposal(&api, api.run(reply).await?).await
}

/// Handles `GET /v1/peers/{name}/terms`, which shows the terms that a grant to this peer would have
/// if the peer did not ask for it. Nothing is proposed.
async fn terms_for_loan(api: Api, request: ShowLoanTerms) -> Reply<TermsChoiceJson> {
    let loan = PlannedGrant::Unasked {
        peer: request.name.into(),
        purpose: require_purpose(&request.purpose)?,
    };
    let choose = ChooseTerms {
        grant: loan,
        named: None,
        propose: false,
    };
    Ok(api.output(choose).await?.into())
}

/// Handles `GET /v1/agreements`.
async fn list_agreements(api: Api, request: ListAgreements) -> Reply<Items<AgreementJson>> {
    let peer = resolve_optional_peer(&api, request.who).await?;
    let page = parse_page(request.limit, request.after)?;
    api.answer(terms::ListProposals {
        peer,
        state: Some(terms::NegotiationState::Accepted),
        page,
    })
    .await
}

/// Handles `GET /v1/grants/{id}/receipt`.
async fn show_receipt(api: Api, ShowReceipt { id }: ShowReceipt) -> Reply<Value> {
    Ok(receipt::to_json_ld(&api.output(IssueReceipt(id)).await?))
}
