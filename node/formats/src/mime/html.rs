//! The words of a mail that comes only as HTML. Links and pictures are left out.

use itertools::Itertools;

/// The entities of European mail that are no accented letter.
const SIGNS: [(&str, char); 16] = [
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

pub(super) fn text(html: &str) -> String {
    let lower = html.to_ascii_lowercase();
    let mut text = String::new();
    let mut at = 0;
    let after = |from: usize, end: &str| {
        lower[from..]
            .find(end)
            .map_or(lower.len(), |found| from + found + end.len())
    };
    while let Some(open) = lower[at..].find('<').map(|found| at + found) {
        text.push_str(&html[at..open].replace(['\r', '\n'], " "));
        let tag = &lower[open + 1..];
        let name = tag
            .split(|letter: char| letter == '>' || letter.is_whitespace())
            .next()
            .unwrap_or_default();
        at = match name {
            _ if tag.starts_with("!--") => after(open, "-->"),
            "style" | "script" | "title" => after(after(open, &format!("</{name}")), ">"),
            _ => after(open, ">"),
        };

        match name.trim_end_matches('/') {
            "br" | "p" | "/p" | "div" | "tr" | "li" | "hr" | "blockquote" | "/h1" | "/h2"
            | "/h3" => text.push('\n'),
            "td" | "th" => text.push(' '),
            _ => {}
        }
    }

    text.push_str(&html[at..].replace(['\r', '\n'], " "));
    text.lines()
        .map(|line| unescaped(&line.split_whitespace().join(" ")))
        .join("\n")
}

fn unescaped(line: &str) -> String {
    let mut pieces = line.split('&');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let known = piece
            .split_once(';')
            .and_then(|(name, rest)| Some((entity(name)?, rest)));
        let (letter, rest) = known.unwrap_or(('&', piece));
        text.push(letter);
        text.push_str(rest);
    }
    text
}

fn entity(name: &str) -> Option<char> {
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
    SIGNS
        .iter()
        .find(|(known, _)| *known == name)
        .map(|(_, sign)| *sign)
        .or_else(accented)
}
