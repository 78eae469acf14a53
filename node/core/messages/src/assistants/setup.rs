//! The settings and commands that make an assistant's program start `allod assistant mcp`.

use allod_api::AgentJson;
use itertools::Itertools;
use serde_json::Value;

use crate::for_shell;

/// Returns four setup snippets: the settings for Claude Desktop, Cursor and LM Studio, the settings
/// for VS Code, the command for Claude Code, and the command for Codex.
pub fn snippets(agent: &AgentJson) -> [String; 4] {
    let settings_file = |top_key: &str, type_line: &str| {
        let server = format!(
            "{type_line}\"command\": {},\n      \"args\": {}",
            Value::from(&*agent.command),
            Value::from(&*agent.args)
        );
        format!("{{\n  \"{top_key}\": {{\n    \"allod\": {{\n      {server}\n    }}\n  }}\n}}")
    };

    let arguments = std::iter::once(&agent.command)
        .chain(&agent.args)
        .map(|word| for_shell(word))
        .join(" ");
    let add_command = |program: &str| format!("{program} mcp add allod -- {arguments}");
    [
        settings_file("mcpServers", ""),
        settings_file("servers", "\"type\": \"stdio\",\n      "),
        add_command("claude"),
        add_command("codex"),
    ]
}
