//! The person's own assistants, which borrow as companies do.
//!
//! ```text
//! the assistant's program ─stdio─ `allod mcp` ─its own socket─ four tools ─ its engine ─ the person's engine
//! ```

pub mod commands;
pub mod denied;
pub mod folders;
pub mod mcp;
pub mod page;
pub mod preferences;
pub mod question;
pub mod routes;
mod setup;
pub mod shown;
pub mod sockets;
pub mod summary;
pub mod text;
pub mod tools;

use allod_api::AgentJson;

use crate::cli::notes::Notes;

super::commands! {
    Agent(commands::AgentArgs) => commands::agent,
        Notes::items::<AgentJson>()
            .or::<AgentJson>("add")
            .example("allod agent add 'My assistant' --runs-at 'this machine'");
    Mcp(mcp::McpArgs) => mcp::mcp, Notes::keys(r#"{"jsonrpc","id","result"}"#).example("allod mcp 'My assistant'");
}
