//! The handler for SQL queries.

use std::{num::NonZeroUsize, time::Duration};

use allod_api::{Items, QueryRowJson, RunQuery};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply, Routes, bad_parameter, internal_failure},
};
use allod_runtime::failure::NodeRefusal;
use rusqlite::ErrorCode;

const QUERY_TIMEOUT: Duration = Duration::from_secs(20);

pub fn routes() -> Routes {
    routes!("insights", [run_query])
}

/// Runs a read-only query on the person's records. The cursor `after` is the number of rows to
/// skip.
async fn run_query(api: Api, request: RunQuery) -> Reply<Items<QueryRowJson>> {
    let RunQuery { sql, limit, after } = request;
    let limit = limit.map_or(usize::MAX, NonZeroUsize::get);
    let skip: usize = match after {
        Some(after) => after
            .parse()
            .map_err(|_| bad_parameter("after", "is not a cursor"))?,
        None => 0,
    };

    let query = with_index(&api, move |index| index.prepare_query(&sql)).await?;
    let query = query.map_err(|error| NodeRefusal::Internal {
        what: format!("the index: {error}"),
    })?;

    let stopping = api.stopping();
    let must_end = move || *stopping.borrow();
    let task = tokio::task::spawn_blocking(move || query.run(skip, limit, QUERY_TIMEOUT, must_end));
    let (rows, has_more) = match task.await.map_err(|_| internal_failure("query"))? {
        Ok(page) => page,
        Err(_) if *api.stopping().borrow() => return Err(NodeRefusal::Stopping {}.into()),
        Err(error) => return Err(refusal_for(error).into()),
    };

    let next = has_more.then(|| (skip + rows.len()).to_string());
    Ok(Items {
        items: rows.into_iter().map(QueryRowJson).collect(),
        next,
    })
}

/// Converts SQLite's error into the refusal that the person sees.
fn refusal_for(error: rusqlite::Error) -> NodeRefusal {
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
