//! Where the assistants' folders and sockets are in a home.

use std::{
    fs,
    path::{Path, PathBuf},
};

use allod_protocol::sharing::agent::AgentId;

/// The file name of the socket in an assistant's folder.
pub const SOCKET: &str = "mcp.sock";

/// Where an assistant's socket is.
pub fn socket_path(home: &Path, id: AgentId) -> PathBuf {
    home.join(id.short()).join(SOCKET)
}

/// Lists the assistants' folders in a home. There are none if the home cannot be read.
pub fn list_folders(home: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(home).into_iter().flatten().flatten();
    entries
        .filter(|entry| {
            entry
                .file_name()
                .to_string_lossy()
                .starts_with(AgentId::PREFIX)
        })
        .map(|entry| entry.path())
}
