//! Quotes names for the commands that Allod suggests.

/// Quotes a name or a path for the system's shell, if it needs that. On Windows that is PowerShell.
#[must_use]
pub fn quoted(text: &str) -> String {
    if cfg!(windows) {
        quote_for_powershell(text)
    } else {
        quote_for_sh(text)
    }
}

/// Whether a text needs no quotes, since it has only letters, digits and these safe characters.
fn is_plain(text: &str, safe: &str) -> bool {
    !text.is_empty()
        && text
            .chars()
            .all(|character| character.is_alphanumeric() || safe.contains(character))
}

fn quote_for_sh(text: &str) -> String {
    if is_plain(text, "_./@:+,%=-") {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', "'\\''"))
    }
}

/// Double quotes are preferred, since cmd.exe understands them too. PowerShell takes typographic
/// quotes for plain ones.
///
/// Its version 5 passes on a plain double quote or a final backslash so that the argument ends
/// there, and its version 7 does not. No form suits both, so they are left out: such a command
/// finds no name, and does nothing else.
fn quote_for_powershell(text: &str) -> String {
    if is_plain(text, "_./\\:+=-") {
        return text.to_owned();
    }

    let text = text.trim_end_matches('\\').replace('"', "?");
    if !text.contains(['$', '`', '“', '”', '„', '%']) {
        return format!("\"{text}\"");
    }

    // Between single quotes nothing is expanded, and a single quote is written twice.
    let mut escaped = String::new();
    for character in text.chars() {
        if "'‘’‚‛".contains(character) {
            escaped.push(character);
        }
        escaped.push(character);
    }
    format!("'{escaped}'")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn powershell_runs_nothing_that_a_name_holds() {
        for (text, typed) in [
            (r"C:\Users\Zoë\allod", r"C:\Users\Zoë\allod"),
            (r"C:\Users\Zoë Müller", r#""C:\Users\Zoë Müller""#),
            ("a,b; L’Oréal & @co", "\"a,b; L’Oréal & @co\""),
            ("$(calc)", "'$(calc)'"),
            ("”; calc; ’; 'x", "'”; calc; ’’; ''x'"),
            (r#"x" --yes "y\"#, r#""x? --yes ?y""#),
            ("", "\"\""),
        ] {
            assert_eq!(quote_for_powershell(text), typed);
        }
    }
}
