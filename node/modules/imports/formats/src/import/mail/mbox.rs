//! Cuts a file of mail into pieces, and a piece into its mails.
//!
//! A piece is an mbox (RFC 4155) of whole mails, so two pieces in a row are a piece too. A `From `
//! at the start of a line within a mail is escaped with `>`, as in the variant mboxrd. Nothing here
//! decodes a mail, so the node may call [`split`] outside the sandbox.

use std::io::{self, Read};

use itertools::Itertools;
use memchr::memmem;

use crate::import::{
    limits::{MAIL_HEAD_MAX_BYTES, MAIL_MAX_BYTES},
    mail_fields::{HeaderFields, strip_from_line},
};

/// The size from which a piece is worth a request of its own. It holds about fifty mails.
pub const PIECE_BYTES: usize = 4 << 20;
const FROM: &[u8] = b"From ";
const SEPARATOR: &[u8] = b"\nFrom ";

/// Passes an mbox or a single mail to `on_piece`, in memory that does not grow with the file. Of a
/// mail that is too large to be read, only enough is kept to show that.
///
/// # Errors
/// The file can't be read, or `on_piece` fails. Malformed mails are not an error.
pub fn read_pieces(
    mut file: impl Read,
    on_piece: &mut dyn FnMut(&[u8]) -> io::Result<()>,
) -> io::Result<()> {
    let mut buffer = Vec::new();
    let mut is_last = append(&mut file, &mut buffer, PIECE_BYTES)?;
    if !buffer.trim_ascii_start().starts_with(FROM) {
        append(&mut file, &mut buffer, MAIL_MAX_BYTES)?;
        return pass_on(&wrap(&buffer), on_piece);
    }

    while !is_last {
        // The last mail waits for the next block, which has the rest of it.
        let unsearched = buffer
            .len()
            .saturating_sub(PIECE_BYTES + MAIL_HEAD_MAX_BYTES);
        if let Some(start) = find_mail_starts(&buffer[unsearched..]).last() {
            pass_on(&buffer[..unsearched + start], on_piece)?;
            buffer.drain(..unsearched + start);
        }

        let kept = MAIL_MAX_BYTES + MAIL_HEAD_MAX_BYTES;
        if buffer.len() > kept + MAIL_HEAD_MAX_BYTES {
            buffer.drain(kept..buffer.len() - MAIL_HEAD_MAX_BYTES);
        }
        is_last = append(&mut file, &mut buffer, PIECE_BYTES)?;
    }
    pass_on(&buffer, on_piece)
}

/// Reads up to `count` more bytes, and returns whether the file has ended.
fn append(file: &mut impl Read, buffer: &mut Vec<u8>, count: usize) -> io::Result<bool> {
    Ok(file.take(count as u64).read_to_end(buffer)? < count)
}

/// Passes on these bytes from their first mail on, if they have one.
fn pass_on(bytes: &[u8], on_piece: &mut dyn FnMut(&[u8]) -> io::Result<()>) -> io::Result<()> {
    let Some(piece) = all_mail_starts(bytes).next().map(|start| &bytes[start..]) else {
        return Ok(());
    };

    if piece.ends_with(b"\n") {
        on_piece(piece)
    } else {
        on_piece(&[piece, b"\n"].concat())
    }
}

/// The mails of a piece as they were received. Bytes without a `From` header are no mail.
pub fn split(piece: &[u8]) -> impl Iterator<Item = Vec<u8>> {
    all_mail_starts(piece)
        .chain([piece.len()])
        .tuple_windows()
        .map(|(start, end)| unescape(strip_from_line(&piece[start..end]).unwrap_or_default()))
}

fn all_mail_starts(bytes: &[u8]) -> impl Iterator<Item = usize> {
    let first = begins_mail(bytes).then_some(0);
    first.into_iter().chain(find_mail_starts(bytes))
}

/// The offsets at which a mail begins after the end of a line.
fn find_mail_starts(bytes: &[u8]) -> impl Iterator<Item = usize> {
    memmem::find_iter(bytes, SEPARATOR)
        .map(|offset| offset + 1)
        .filter(|start| begins_mail(&bytes[*start..]))
}

/// Some programs don't escape a line such as "From here on", so headers must follow.
fn begins_mail(bytes: &[u8]) -> bool {
    let head = &bytes[..bytes.len().min(MAIL_HEAD_MAX_BYTES)];
    strip_from_line(head).is_some_and(|mail| {
        let fields = HeaderFields::parse(mail);
        fields.raw_values("from").next().is_some()
    })
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|byte| *byte == b'\n')
}

/// Whether a line begins with `From `, behind any number of `>`.
fn is_from_line(line: &[u8]) -> bool {
    let quotes = line.iter().take_while(|byte| **byte == b'>').count();
    line[quotes..].starts_with(FROM)
}

/// Makes a piece of one mail.
fn wrap(mail: &[u8]) -> Vec<u8> {
    let mut piece = b"From -\n".to_vec();
    for line in lines(mail) {
        if is_from_line(line) {
            piece.push(b'>');
        }
        piece.extend_from_slice(line);
    }
    piece
}

fn unescape(escaped: &[u8]) -> Vec<u8> {
    let mut mail = Vec::with_capacity(escaped.len());
    for line in lines(escaped) {
        match line.strip_prefix(b">") {
            Some(rest) if is_from_line(rest) => mail.extend_from_slice(rest),
            _ => mail.extend_from_slice(line),
        }
    }
    mail
}

#[cfg(test)]
mod tests {
    use super::*;

    const MAIL: &str = "From: info@shop.example\r\nSubject: Hello\r\n\r\nHello\r\n";

    fn mails_of(file: &str) -> Vec<Vec<u8>> {
        let mut mails = Vec::new();
        let mut on_piece = |piece: &[u8]| {
            mails.extend(split(piece));
            Ok(())
        };
        read_pieces(file.as_bytes(), &mut on_piece).unwrap();
        mails
    }

    #[test]
    fn a_single_mail_arrives_unchanged_and_can_not_add_another() {
        let mail = format!("{MAIL}From x\nFrom: a@evil.example\n\n>From y\n");
        assert_eq!(mails_of(&mail), [mail.as_bytes()]);
        assert!(mails_of("Subject: nobody wrote this\n\n").is_empty());
    }

    #[test]
    fn no_mail_is_lost_or_doubled_at_the_edge_of_a_block() {
        let one = format!("From x\r\n{MAIL}");
        for before in (0..8).chain([20, 50]) {
            let text = "x".repeat(PIECE_BYTES - one.len() - before);
            let rest = "From here on\n>From x\nFrom: a@quoted.example\n";
            let mails = mails_of(&format!("{one}{text}\n{one}{rest}"));
            assert_eq!(mails.len(), 2, "{before}");
            assert!(mails[0] == format!("{MAIL}{text}\n").as_bytes(), "{before}");
        }
    }

    #[test]
    fn an_oversized_mail_takes_bounded_memory_and_hides_no_other() {
        let text = "x".repeat(MAIL_MAX_BYTES + 4 * PIECE_BYTES);
        let mails = mails_of(&format!("From x\n{MAIL}{text}\nFrom x\n{MAIL}"));
        assert!((MAIL_MAX_BYTES + 1..MAIL_MAX_BYTES + 2 * PIECE_BYTES).contains(&mails[0].len()));
        assert_eq!(mails[1..], [MAIL.as_bytes()]);
    }
}
