//! Makes text that a stranger wrote safe for a terminal, a screen or a spreadsheet.

/// Strips untrusted text of characters that could move a cursor, change colours or reverse text.
/// Line ends become spaces.
#[must_use]
pub fn plain(text: &str) -> String {
    text.chars()
        .filter_map(|character| match character {
            '\n' | '\r' | '\t' | '\u{2028}' | '\u{2029}' => Some(' '),
            character if is_unsafe(character) => None,
            character => Some(character),
        })
        .collect()
}

/// Like [`plain`], but keeps line ends and tabs, for a value that is shown alone.
#[must_use]
pub fn plain_lines(text: &str) -> String {
    text.chars()
        .filter(|character| matches!(character, '\n' | '\t') || !is_unsafe(*character))
        .collect()
}

/// Escapes in a line of JSON all that [`plain`] strips, so that it is safe to print and still reads
/// the same.
#[must_use]
pub fn plain_json(json: &str) -> String {
    let mut escaped = String::with_capacity(json.len());
    for character in json.chars() {
        if is_unsafe(character) {
            for unit in character.encode_utf16(&mut [0; 2]) {
                escaped.push_str(&format!("\\u{unit:04x}"));
            }
        } else {
            escaped.push(character);
        }
    }
    escaped
}

/// Whether a character controls a terminal, changes the direction of text, or is invisible.
fn is_unsafe(character: char) -> bool {
    character.is_control()
        || matches!(
            character,
            '\u{061c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}'
                | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{fff9}'..='\u{fffb}'
                | '\u{e0000}'..='\u{e007f}' | '\u{2028}' | '\u{2029}'
        )
}

/// The characters at which a spreadsheet may begin a new cell or row. French ones split at
/// semicolons and ignore our quotes.
const SEPARATORS: [char; 4] = [';', '\t', '\n', '\r'];

/// Puts `'` before each part that a spreadsheet could run as a formula, but leaves amounts and
/// phone numbers alone. Anybody who pays a cent can choose a text in a bank statement.
pub fn escape_formulas(cell: &str) -> String {
    let mut safe = String::with_capacity(cell.len());
    for part in cell.split_inclusive(SEPARATORS) {
        let trimmed = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        let may_run = match trimmed.chars().next() {
            Some('=' | '@' | '＝' | '＠') => true,
            // Right behind a separator, even a plain number would run on into the next cells of the
            // line.
            Some('+' | '-' | '＋' | '－') => {
                part.chars().any(|c| c.is_alphabetic() || "\"&".contains(c))
                    || !(safe.is_empty() || part.starts_with(' '))
            }
            _ => false,
        };

        if may_run {
            safe.push('\'');
        }
        safe.push_str(part);
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::escape_formulas;

    #[test]
    fn no_formula_begins_behind_a_separator_either() {
        for (cell, safe) in [
            ("x;=SUM(A1:A9);", "x;'=SUM(A1:A9);"),
            ("x\t@A1\r\n-A1\r+A1", "x\t'@A1\r\n'-A1\r'+A1"),
            ("x;\"=A1\"; =A1", "x;'\"=A1\";' =A1"),
            ("x;+1", "x;'+1"),
            ("-1&\"", "'-1&\""),
            ("=1+1", "'=1+1"),
            ("\t=A1", "\t'=A1"),
        ] {
            assert_eq!(escape_formulas(cell), safe);
        }
        for plain in ["-12.50", "+33 1; +33 2", "a;b", "a@b.example", ""] {
            assert_eq!(escape_formulas(plain), plain);
        }
    }

    #[test]
    fn json_that_is_printed_has_no_character_that_a_terminal_obeys_and_reads_the_same() {
        let value = serde_json::json!({ "name": "a\u{9b}31m\u{202e}b\u{e0041}\u{7f}é" });
        let printed = super::plain_json(&value.to_string());
        assert_eq!(printed, super::plain(&printed));
        assert_eq!(
            serde_json::from_str::<serde_json::Value>(&printed).unwrap(),
            value
        );
    }
}
