//! The settings and commands that make an assistant's program start `allod mcp`.

use allod_api::AgentJson;
use itertools::Itertools;
use serde_json::Value;

use crate::for_shell;

/// Returns four setup snippets: the settings for Claude Desktop, Cursor and LM Studio, the settings
/// for VS Code, the command for Claude Code, and the command for Codex.
pub fn snippets(agent: &AgentJson) -> [String; 4] {
    let file = |top: &str, kind: &str| {
        let server = format!(
            "{kind}\"command\": {},\n      \"args\": {}",
            Value::from(&*agent.command),
            Value::from(&*agent.args)
        );
        format!("{{\n  \"{top}\": {{\n    \"allod\": {{\n      {server}\n    }}\n  }}\n}}")
    };

    let words = std::iter::once(&agent.command)
        .chain(&agent.args)
        .map(|word| for_shell(word))
        .join(" ");
    let typed = |program: &str| format!("{program} mcp add allod -- {words}");
    [
        file("mcpServers", ""),
        file("servers", "\"type\": \"stdio\",\n      "),
        typed("claude"),
        typed("codex"),
    ]
}
