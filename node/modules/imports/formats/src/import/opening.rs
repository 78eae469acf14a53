//! Opens a file in the sandbox to unpack it if it is an archive, cut it into pieces if it is mail,
//! or else detect its type.
//!
//! The child sends a [`FileAnnouncement`]. For an archive or mail, a [`MemberAnnouncement`] follows
//! for each member or piece, and then its bytes. A health export is streamed too, and its condensed
//! bytes take the place of its own, whether it is a member or not.

use std::io::{self, Read, Seek, SeekFrom};

use allod_platform::sandbox::{Job, Parent, Sandbox, Stopped, Stream};
use serde::{Deserialize, Serialize};

use super::{
    Archive, LooksLike, Member,
    archive::{sniff_unsupported, streaming},
    detect, health,
    limits::{FILE_MAX_BYTES, MEMBER_NAME_MAX_BYTES, OPENER_LIMITS, SNIFF_MAX_BYTES},
    mail::mbox,
    mail_fields,
};

/// The sandbox job that opens a file.
pub static OPEN_JOB: Job = Job::new("open", OPENER_LIMITS, run_in_child);

/// The largest JSON frame with a member's name, in which every byte may be escaped.
const ANNOUNCEMENT_MAX_BYTES: usize = 8 * MEMBER_NAME_MAX_BYTES;

/// What the node asks the child to open.
#[derive(Serialize, Deserialize)]
struct OpenRequest {
    name: String,
    known_bytes: u64,
}

/// The child's first frame, which says what follows.
#[derive(Serialize, Deserialize)]
enum FileAnnouncement {
    Plain(Option<LooksLike>),
    Mail,
    Condensed,
    Archive,
}

/// The frame that begins each member of an archive, with the member's name.
#[derive(Serialize, Deserialize)]
enum MemberAnnouncement {
    File(String),
    Mail(String),
    LeftOut(String, LooksLike),
}

/// What a file turned out to be.
pub enum Opened<F> {
    /// An ordinary file. It has its apparent type if no reader supports it.
    Plain(Option<LooksLike>),
    /// Its pieces, each as a member.
    Mail(Members<F>),
    /// A file to import in its place, since it may be too large itself.
    Condensed(Vec<u8>),
    Archive(Members<F>),
}

/// Opens the files of one command, form or folder in turn, with one child.
#[derive(Clone)]
pub struct Opener(Sandbox);

impl Default for Opener {
    fn default() -> Self {
        Self(Sandbox::new(&OPEN_JOB))
    }
}

impl Opener {
    /// Opens a file in the sandbox, and returns what it turned out to be. This blocks.
    ///
    /// Of a plain file without `size_bytes`, at most the first 128 KiB are read. In an mbox, the
    /// first `known_bytes` are skipped.
    ///
    /// # Errors
    /// [`Stopped`] if the child can't start, exceeds a limit, or sends something malformed.
    pub fn open<F: Read + Seek>(
        &self,
        name: &str,
        file: F,
        size_bytes: Option<u64>,
        known_bytes: u64,
    ) -> Result<Opened<F>, Stopped> {
        let request = OpenRequest {
            name: name.to_owned(),
            known_bytes,
        };
        let stream = self.0.run(&request, file, size_bytes)?;
        receive(stream)
    }
}

/// The members of an archive. The child unpacks each when the one before was taken. Nothing follows
/// an error.
pub struct Members<F>(Option<Stream<F>>);

impl<F: Read + Seek> Iterator for Members<F> {
    type Item = Result<Member, Stopped>;

    fn next(&mut self) -> Option<Self::Item> {
        let mut stream = self.0.take()?;
        let member = receive_member(&mut stream).transpose()?;
        self.0 = member.is_ok().then_some(stream);
        Some(member)
    }
}

/// Reads and validates a child's result for a file.
///
/// # Errors
/// A [`Stopped`] if the child ends early, exceeds a limit, or sends invalid data.
pub fn receive<F: Read + Seek>(mut stream: Stream<F>) -> Result<Opened<F>, Stopped> {
    let opened = match stream.require_json(ANNOUNCEMENT_MAX_BYTES)? {
        FileAnnouncement::Plain(looks_like) => Opened::Plain(looks_like),
        FileAnnouncement::Mail => return Ok(Opened::Mail(Members(Some(stream)))),
        FileAnnouncement::Condensed => Opened::Condensed(stream.require_frame(FILE_MAX_BYTES)?),
        FileAnnouncement::Archive => return Ok(Opened::Archive(Members(Some(stream)))),
    };
    stream.require_end().map(|()| opened)
}

/// Receives and checks the next member of an archive from the child. Returns `None` after the last
/// one.
fn receive_member(stream: &mut Stream<impl Read + Seek>) -> Result<Option<Member>, Stopped> {
    let member = match stream.next_json(ANNOUNCEMENT_MAX_BYTES)? {
        None => return Ok(None),
        Some(MemberAnnouncement::File(name)) => Member {
            name,
            content: Ok(stream.require_frame(FILE_MAX_BYTES)?),
            mail: None,
        },
        Some(MemberAnnouncement::Mail(name)) => Member {
            name,
            content: Err(LooksLike::Mail),
            mail: Some(stream.require_frame(FILE_MAX_BYTES)?),
        },
        Some(MemberAnnouncement::LeftOut(name, looks_like)) => Member::skipped(name, looks_like),
    };
    if member.name.len() > MEMBER_NAME_MAX_BYTES {
        Err(Stopped::Crashed)
    } else {
        Ok(Some(member))
    }
}

/// The main function of the sandboxed child. It detects whether the file is mail, a health export,
/// an archive or an ordinary file, announces that, and then sends the pieces, the condensed bytes
/// or the members.
fn run_in_child(parent: &Parent) -> io::Result<()> {
    let OpenRequest { name, known_bytes } = parent.parameters()?;
    let mut file = parent.file();
    let mut beginning = Vec::new();
    let looks_like = sniff_unsupported(&mut file, &name, &mut beginning);
    let mut on_mail = |name: &str, piece: &[u8]| send_mail(parent, name, piece);

    if looks_like == Some(LooksLike::Mail) {
        let start = &beginning[..beginning.len().min(SNIFF_MAX_BYTES)];
        if known_bytes > 0 && start.starts_with(b"From ") && mail_fields::recognises(start) {
            file.seek(SeekFrom::Start(known_bytes))?;
            // The rest may begin inside a mail. An empty one in front keeps it an mbox.
            beginning = b"From \n\n".to_vec();
        }

        parent.send_json(&FileAnnouncement::Mail)?;
        let read = mbox::read_pieces(beginning.chain(file), &mut |piece| on_mail(&name, piece));
        return read.or_else(|_| send_member(parent, Member::skipped(name, LooksLike::Damaged)));
    }

    if looks_like.is_none() && detect::is_health_export(&beginning, &name) {
        let Ok(bytes) = health::condense(&mut beginning.chain(file)) else {
            return parent.send_json(&FileAnnouncement::Plain(Some(LooksLike::Damaged)));
        };
        parent.send_json(&FileAnnouncement::Condensed)?;
        return parent.send(&bytes);
    }

    match parent.size_bytes() {
        // An exported original is kept as it is, even if it is an archive.
        _ if allod_api::export_layout::is_original(&name) => {}
        Some(size_bytes) => {
            file.rewind()?;
            if let Some(mut archive) = Archive::open(file, size_bytes) {
                parent.send_json(&FileAnnouncement::Archive)?;
                while let Some(member) = archive.next_member(&mut on_mail) {
                    send_member(parent, member)?;
                }
                return Ok(());
            }
        }
        None if streaming::recognises(&beginning) => {
            parent.send_json(&FileAnnouncement::Archive)?;
            let mut on_member = |member| send_member(parent, member);
            let read = streaming::read(beginning.chain(file), &mut on_member, &mut on_mail);
            return read
                .or_else(|_| send_member(parent, Member::skipped(name, LooksLike::Damaged)));
        }
        None => {}
    }
    parent.send_json(&FileAnnouncement::Plain(looks_like))
}

/// Sends one member of an archive to the node: its name, and then its bytes or the reason why it is
/// left out.
fn send_member(parent: &Parent, member: Member) -> io::Result<()> {
    let name = shorten(&member.name);
    match member.content {
        Ok(bytes) => {
            parent.send_json(&MemberAnnouncement::File(name))?;
            parent.send(&bytes)
        }
        // Its pieces were sent while it was read.
        Err(LooksLike::Mail) => Ok(()),
        Err(looks_like) => parent.send_json(&MemberAnnouncement::LeftOut(name, looks_like)),
    }
}

fn send_mail(parent: &Parent, name: &str, piece: &[u8]) -> io::Result<()> {
    parent.send_json(&MemberAnnouncement::Mail(shorten(name)))?;
    parent.send(piece)
}

/// Shortens a long name from the front, since its end says more than its folders.
fn shorten(name: &str) -> String {
    let excess = name.len().saturating_sub(MEMBER_NAME_MAX_BYTES);
    name[name.ceil_char_boundary(excess)..].to_owned()
}

#[cfg(test)]
mod tests {
    use allod_platform::sandbox::encode_frames;

    use super::*;

    fn members(frames: &[&[u8]]) -> Result<Vec<String>, Stopped> {
        let bytes = encode_frames(&[&[&b"\"Archive\""[..]], frames].concat());
        let Opened::Archive(members) = receive(OPEN_JOB.replay(&bytes, b"PK"))? else {
            panic!("no archive")
        };
        members.map(|member| Ok(member?.name)).collect()
    }

    #[test]
    fn members_and_mail_beyond_their_limits_are_refused() {
        let file = br#"{"File":"a"}"#;
        let mail = br#"{"Mail":"b"}"#;
        assert_eq!(members(&[file, b"x", mail, b"From "]).unwrap(), ["a", "b"]);
        assert_eq!(members(&[file]), Err(Stopped::Crashed));
        assert_eq!(members(&[mail]), Err(Stopped::Crashed));

        let long = format!(r#"{{"File":"{}"}}"#, "x".repeat(2_000));
        assert_eq!(members(&[long.as_bytes(), b"x"]), Err(Stopped::Crashed));
        assert_eq!(
            members(&[file, &vec![0; 17 << 20]]),
            Err(Stopped::Output),
            "no file of two bytes holds that"
        );
    }
}
