//! Sanitises untrusted text, and finds the registered part of a host name.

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

/// The registered domain of a host by the Public Suffix List, such as `example.co.uk` for
/// `www.example.co.uk`.
///
/// The list has international names in Punycode. A host that writes its domain in Unicode stands
/// for itself, since two strangers under a suffix such as `公司.cn` would otherwise count as one.
#[must_use]
pub fn registered_domain(host: &str) -> Option<&str> {
    let domain = str::from_utf8(psl2::compat::domain_str(host)?.as_bytes()).ok()?;
    Some(if domain.is_ascii() { domain } else { host })
}

#[cfg(test)]
mod tests {
    #[test]
    fn strangers_under_one_public_suffix_have_different_domains_however_it_is_written() {
        for (host, domain) in [
            ("www.example.co.uk", Some("example.co.uk")),
            ("www.example.org.", Some("example.org")),
            ("bücher.example.org", Some("example.org")),
            ("www.shop.xn--55qx5d.cn", Some("shop.xn--55qx5d.cn")),
            ("shop.公司.cn", Some("shop.公司.cn")),
            ("co.uk", None),
            ("", None),
        ] {
            assert_eq!(super::registered_domain(host), domain);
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
