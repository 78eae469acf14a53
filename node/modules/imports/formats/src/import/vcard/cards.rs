//! Splits a vCard file into cards, and cards into properties with their line numbers.
//!
//! A property continues over indented lines, soft breaks of quoted-printable, and bare lines of
//! Base64. A card without its END is reported and skipped, since importing half a card would lose
//! the missing fields.

use super::property::TransferEncoding;
use crate::import::{Reason, limits::PROPERTIES_PER_CARD_MAX};

pub(super) struct Card<'b> {
    /// The line of BEGIN.
    pub(super) line: u64,
    pub(super) lines: Vec<Line<'b>>,
}

/// One property, folded as it was, without the last line end.
pub(super) struct Line<'b> {
    pub(super) number: u64,
    pub(super) raw: &'b [u8],
}

/// A card, or a stretch of the file that is skipped.
pub(super) enum Piece<'b> {
    Card(Card<'b>),
    Broken { line: u64, why: Reason },
}

pub(super) fn begins_card(line: &str) -> bool {
    is_delimiter(line.as_bytes(), b"BEGIN")
}

/// `BEGIN:VCARD` or `END:VCARD`, in any case and with blanks around the colon, as some phones write
/// it.
fn is_delimiter(line: &[u8], word: &[u8]) -> bool {
    if line.len() > 64 {
        return false;
    }
    let Some(colon) = line.iter().position(|byte| *byte == b':') else {
        return false;
    };
    let left = line[..colon].trim_ascii();
    let right = line[colon + 1..].trim_ascii();
    left.eq_ignore_ascii_case(word) && right.eq_ignore_ascii_case(b"VCARD")
}

/// An iterator over a file's cards, which holds one at a time.
pub(super) struct Cards<'b> {
    body: &'b [u8],
    offset: usize,
    line_number: u64,
    /// The line of a BEGIN that has already been read, where the next card begins.
    begun_at: Option<u64>,
}

/// A property that the next line may continue. `start` and `end` are offsets in the file.
struct OpenProperty {
    number: u64,
    start: usize,
    end: usize,
    transfer_encoding: TransferEncoding,
    /// Whether the card of an `AGENT:` is being read, up to that card's END.
    in_agent: bool,
}

impl<'b> Cards<'b> {
    pub(super) fn new(body: &'b [u8]) -> Self {
        Self {
            body,
            offset: 0,
            line_number: 0,
            begun_at: None,
        }
    }

    /// Advances to the next line. Returns its number, and the offsets of its start and its end
    /// without the line break.
    fn next_line(&mut self) -> Option<(u64, usize, usize)> {
        if self.offset >= self.body.len() {
            return None;
        }

        let start = self.offset;
        let end = self.body[start..]
            .iter()
            .position(|byte| *byte == b'\n')
            .map_or(self.body.len(), |at| start + at);
        self.offset = end + 1;
        self.line_number += 1;
        let end = if end > start && self.body[end - 1] == b'\r' {
            end - 1
        } else {
            end
        };
        Some((self.line_number, start, end))
    }

    /// Reads the properties of the card whose `BEGIN` was on line `begin`, up to its `END`. The
    /// card is broken if it has too many properties, or if the file ends or another card begins
    /// first.
    fn read_card(&mut self, begin: u64) -> Piece<'b> {
        let body = self.body;
        let mut lines: Vec<Line<'b>> = Vec::new();
        let mut open: Option<OpenProperty> = None;
        let close = |lines: &mut Vec<Line<'b>>, open: &mut Option<OpenProperty>| {
            if let Some(open) = open.take()
                && lines.len() <= PROPERTIES_PER_CARD_MAX
            {
                lines.push(Line {
                    number: open.number,
                    raw: &body[open.start..open.end],
                });
            }
        };

        while let Some((number, start, end)) = self.next_line() {
            let line = &body[start..end];
            if let Some(open) = &mut open
                && open.is_continued_by(body, line)
                && (open.in_agent || !is_delimiter(line, b"END"))
            {
                open.end = end;
                open.in_agent &= !is_delimiter(line, b"END");
                continue;
            }

            if is_delimiter(line, b"END") {
                close(&mut lines, &mut open);
                if lines.len() > PROPERTIES_PER_CARD_MAX {
                    let most = PROPERTIES_PER_CARD_MAX as u64;
                    return Piece::Broken {
                        line: begin,
                        why: Reason::CardTooLong { most },
                    };
                }
                return Piece::Card(Card { line: begin, lines });
            }

            if is_delimiter(line, b"BEGIN") {
                if let Some(open) = &mut open
                    && is_empty_agent(&body[open.start..open.end])
                {
                    open.end = end;
                    open.in_agent = true;
                    continue;
                }
                self.begun_at = Some(number);
                break;
            }

            close(&mut lines, &mut open);
            if !line.trim_ascii().is_empty() {
                let head = line.split(|byte| *byte == b':').next().unwrap_or_default();
                open = Some(OpenProperty {
                    number,
                    start,
                    end,
                    transfer_encoding: TransferEncoding::from_parameters(head),
                    in_agent: false,
                });
            }
        }

        Piece::Broken {
            line: begin,
            why: Reason::CardCutOff {},
        }
    }
}

impl<'b> Iterator for Cards<'b> {
    type Item = Piece<'b>;

    /// Returns the next card, or a report of a broken card or of lines outside any card.
    fn next(&mut self) -> Option<Piece<'b>> {
        if let Some(begin) = self.begun_at.take() {
            return Some(self.read_card(begin));
        }

        let mut stray: Option<(u64, u64)> = None;
        let outside = |(line, lines): (u64, u64)| Piece::Broken {
            line,
            why: Reason::OutsideCards { lines },
        };
        while let Some((number, start, end)) = self.next_line() {
            let line = &self.body[start..end];
            if is_delimiter(line, b"BEGIN") {
                let Some(stray) = stray else {
                    return Some(self.read_card(number));
                };
                self.begun_at = Some(number);
                return Some(outside(stray));
            }
            if !line.trim_ascii().is_empty() {
                let (first, count) = stray.unwrap_or((number, 0));
                stray = Some((first, count + 1));
            }
        }
        stray.map(outside)
    }
}

impl OpenProperty {
    /// Whether `line` continues this property, whose offsets refer to `body`. It does if it is
    /// indented, follows a soft line break of quoted-printable, is bare Base64, or lies within an
    /// `AGENT`'s card.
    fn is_continued_by(&self, body: &[u8], line: &[u8]) -> bool {
        if self.in_agent || line.starts_with(b" ") || line.starts_with(b"\t") {
            return true;
        }
        match self.transfer_encoding {
            TransferEncoding::QuotedPrintable => body[self.start..self.end].ends_with(b"="),
            TransferEncoding::Base64 => {
                let is_digit = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/=".contains(byte);
                !line.is_empty() && line.iter().all(is_digit)
            }
            TransferEncoding::Plain => false,
        }
    }
}

/// Whether a property is an `AGENT:` without a value. In vCard 2.1 a nested card follows it.
fn is_empty_agent(raw: &[u8]) -> bool {
    let raw = raw.trim_ascii();
    raw.len() >= 6
        && raw[..5].eq_ignore_ascii_case(b"AGENT")
        && raw.ends_with(b":")
        && !raw.contains(&b'\n')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pieces(file: &str) -> Vec<String> {
        let shown = |piece| match piece {
            Piece::Card(card) => {
                let lines: Vec<_> = card
                    .lines
                    .iter()
                    .map(|line| line.number.to_string())
                    .collect();
                format!("card {}: {}", card.line, lines.join(" "))
            }
            Piece::Broken { line, why } => format!("{line}: {why:?}"),
        };
        Cards::new(file.as_bytes()).map(shown).collect()
    }

    #[test]
    fn properties_go_on_over_folds_soft_breaks_and_bare_base64() {
        let file = "BEGIN:VCARD\nNOTE:a\n b\n\tc\nX;ENCODING=QUOTED-PRINTABLE:a=\nb=\nc\nKEY;BASE64:\nAAAA\nBB==\n\nFN:x\nEND:VCARD\n";
        assert_eq!(pieces(file), ["card 1: 2 5 8 12"]);
    }

    #[test]
    fn a_card_that_is_cut_off_is_named_by_its_line() {
        let cut = "CardCutOff";
        assert_eq!(
            pieces("BEGIN:VCARD\nFN:a\nBEGIN:VCARD\nFN:b\nEND:VCARD\nBEGIN:VCARD\nFN:c"),
            [
                format!("1: {cut}"),
                "card 3: 4".to_owned(),
                format!("6: {cut}")
            ]
        );
    }

    #[test]
    fn lines_outside_of_cards_are_named_once() {
        assert_eq!(
            pieces("x\ny\n\nBEGIN:VCARD\nEND:VCARD\nz\n"),
            [
                "1: OutsideCards { lines: 2 }",
                "card 4: ",
                "6: OutsideCards { lines: 1 }"
            ]
        );
    }

    #[test]
    fn the_card_of_an_agent_is_part_of_the_card() {
        let file = "BEGIN:VCARD\nAGENT:\nBEGIN:VCARD\nFN:b\nEND:VCARD\nFN:a\nEND:VCARD\n";
        assert_eq!(pieces(file), ["card 1: 2 6"]);
    }
}
