//! The words of a mail that comes only as HTML. Links and pictures are left out.

use itertools::Itertools;

/// The entities of European mail that are no accented letter.
const NAMED_ENTITIES: [(&str, char); 16] = [
    ("amp", '&'),
    ("lt", '<'),
    ("gt", '>'),
    ("quot", '"'),
    ("apos", '\''),
    ("nbsp", ' '),
    ("rsquo", '’'),
    ("lsquo", '‘'),
    ("ldquo", '“'),
    ("rdquo", '”'),
    ("laquo", '«'),
    ("raquo", '»'),
    ("ndash", '–'),
    ("euro", '€'),
    ("szlig", 'ß'),
    ("oelig", 'œ'),
];
const ACCENTS: [(&str, char); 6] = [
    ("grave", '\u{300}'),
    ("acute", '\u{301}'),
    ("circ", '\u{302}'),
    ("tilde", '\u{303}'),
    ("uml", '\u{308}'),
    ("cedil", '\u{327}'),
];

/// Strips the tags, and begins a new line at each block element.
pub(super) fn to_text(html: &str) -> String {
    let lower = html.to_ascii_lowercase();
    let mut text = String::new();
    let mut position = 0;
    let end_of = |from: usize, end: &str| {
        lower[from..]
            .find(end)
            .map_or(lower.len(), |found| from + found + end.len())
    };

    while let Some(tag_start) = lower[position..].find('<').map(|found| position + found) {
        text.push_str(&html[position..tag_start].replace(['\r', '\n'], " "));
        let tag = &lower[tag_start + 1..];
        let name = tag
            .split(|letter: char| letter == '>' || letter.is_whitespace())
            .next()
            .unwrap_or_default();
        position = match name {
            _ if tag.starts_with("!--") => end_of(tag_start, "-->"),
            "style" | "script" | "title" => end_of(end_of(tag_start, &format!("</{name}")), ">"),
            _ => end_of(tag_start, ">"),
        };

        match name.trim_end_matches('/') {
            "br" | "p" | "/p" | "div" | "tr" | "li" | "hr" | "blockquote" | "/h1" | "/h2"
            | "/h3" => text.push('\n'),
            "td" | "th" => text.push(' '),
            _ => {}
        }
    }

    text.push_str(&html[position..].replace(['\r', '\n'], " "));
    text.lines()
        .map(|line| decode_entities(&line.split_whitespace().join(" ")))
        .join("\n")
}

/// Replaces the HTML entities in a line by their characters. An unknown entity stays as it is.
fn decode_entities(line: &str) -> String {
    let mut pieces = line.split('&');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let known = piece
            .split_once(';')
            .and_then(|(name, rest)| Some((decode_entity(name)?, rest)));
        let (letter, rest) = known.unwrap_or(('&', piece));
        text.push(letter);
        text.push_str(rest);
    }
    text
}

/// The character of an HTML entity, given without `&` and `;`. It may be a number such as `#233`, a
/// known name such as `amp`, or a letter with an accent such as `eacute`.
fn decode_entity(name: &str) -> Option<char> {
    if let Some(number) = name.strip_prefix('#') {
        let hexadecimal = number
            .strip_prefix(['x', 'X'])
            .map(|digits| u32::from_str_radix(digits, 16));
        return char::from_u32(hexadecimal.unwrap_or_else(|| number.parse()).ok()?);
    }

    let accented = || {
        let (_, accent) = ACCENTS
            .iter()
            .find(|(known, _)| name.get(1..) == Some(known))?;
        unicode_normalization::char::compose(name.chars().next()?, *accent)
    };
    NAMED_ENTITIES
        .iter()
        .find(|(known, _)| *known == name)
        .map(|(_, sign)| *sign)
        .or_else(accented)
}
