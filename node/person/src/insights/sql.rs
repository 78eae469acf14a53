//! The handler for SQL queries.

use std::{num::NonZeroUsize, time::Duration};

use allod_api::{Items, QueryRowJson, RunQuery};
use allod_app::{
    index::with_index,
    server::{Api, Reply, Routes, bad_parameter, internal_failure},
};
use allod_core::failure::NodeRefusal;
use rusqlite::ErrorCode;

const QUERY_WITHIN: Duration = Duration::from_secs(20);

pub fn routes() -> Routes {
    routes!("insights", [run_query])
}

async fn run_query(api: Api, request: RunQuery) -> Reply<Items<QueryRowJson>> {
    let RunQuery { sql, limit, after } = request;
    let skip = after
        .map_or(Ok(0), |after| after.parse())
        .map_err(|_| bad_parameter("after", "is not a cursor"))?;
    let query = with_index(&api, move |index| index.prepare_query(&sql)).await?;
    let query = query.map_err(|error| NodeRefusal::Internal {
        what: format!("the index: {error}"),
    })?;
    let stopping = api.stopping();
    let must_end = move || *stopping.borrow();
    let limit = limit.map_or(usize::MAX, NonZeroUsize::get);
    let run = tokio::task::spawn_blocking(move || query.run(skip, limit, QUERY_WITHIN, must_end));

    let refuse = |error: rusqlite::Error| {
        if *api.stopping().borrow() {
            NodeRefusal::Stopping {}
        } else {
            refusal(error)
        }
    };
    let (rows, has_more) = run
        .await
        .map_err(|_| internal_failure("query"))?
        .map_err(refuse)?;
    let next = has_more.then(|| (skip + rows.len()).to_string());
    Ok(Items {
        items: rows.into_iter().map(QueryRowJson).collect(),
        next,
    })
}

fn refusal(error: rusqlite::Error) -> NodeRefusal {
    use rusqlite::Error::{InvalidQuery, MultipleStatement, SqlInputError};
    match (error.sqlite_error_code(), error) {
        (Some(ErrorCode::AuthorizationForStatementDenied), _)
        | (_, InvalidQuery | MultipleStatement) => NodeRefusal::QueryOnlyReads {},
        (Some(ErrorCode::OperationInterrupted | ErrorCode::TooBig), _) => {
            NodeRefusal::QueryTooLarge {}
        }
        (_, SqlInputError { msg, .. }) => NodeRefusal::BadQuery { why: msg },
        (_, other) => NodeRefusal::BadQuery {
            why: other.to_string(),
        },
    }
}
