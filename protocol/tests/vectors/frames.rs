//! Vectors for the frames that carry a link through a relay.

use allod_protocol::{
    model::{codec::DecodeError, relay::MailboxName},
    wire::frame::{Frame, LinkEnd, PAIR_BODY_MAX_BYTES, Part},
};
use serde_json::{Value, json};

use crate::{bytes16, check, hex, shown};

fn frame(part: Part, body: &[u8]) -> Frame {
    let to = if part == Part::Open {
        LinkEnd::NONE
    } else {
        LinkEnd(bytes16("their end"))
    };
    Frame {
        to,
        from: LinkEnd(bytes16("our end")),
        reply: MailboxName(bytes16("our box")),
        part,
        body: body.to_vec(),
    }
}

fn accepted(frame: &Frame) -> Value {
    assert_eq!(Frame::decode(&frame.encode()).as_ref(), Ok(frame));
    let head =
        json!({ "to": shown(&frame.to), "from": shown(&frame.from), "reply": shown(&frame.reply) });
    json!({ "head": head, "part": shown(&frame.part), "body": hex(&frame.body), "bytes": hex(&frame.encode()) })
}

/// `zeros` more bytes of zero follow `bytes`.
fn refused((name, bytes, zeros): (&str, Vec<u8>, usize)) -> Value {
    let word = match Frame::decode(&[&bytes[..], &vec![0; zeros]].concat()).expect_err(name) {
        DecodeError::TooLarge => "too_large",
        DecodeError::Newer(_) => "newer",
        DecodeError::Unknown | DecodeError::Malformed => "malformed",
    };
    json!({ "name": name, "bytes": hex(&bytes), "zeros": zeros, "refused": word })
}

#[test]
fn every_part_of_a_frame_has_one_encoding() {
    let frames = [
        frame(Part::Open, b""),
        frame(Part::Opened, b""),
        frame(Part::PairRequest(1), b"first"),
        frame(Part::SessionRequest(300), b"hello"),
        frame(Part::Answer(300), b"welcome"),
        frame(Part::Refuse(u64::MAX), b""),
        frame(Part::Close, b""),
        Frame {
            from: LinkEnd::NONE,
            ..frame(Part::Close, b"")
        },
        frame(Part::Ping, b""),
        frame(Part::Pong, b""),
    ];
    let ping = frame(Part::Ping, b"");
    let head = ping.encode()[..50].to_vec();

    let broken = [
        (
            "a newer version",
            [&[2, 0], &ping.encode()[2..]].concat(),
            0,
        ),
        ("cut short", head.clone(), 0),
        ("an unknown part", [&head[..], &[9]].concat(), 0),
        (
            "an over-long number",
            [&head[..], &[4, 251, 1, 0]].concat(),
            0,
        ),
        ("a ping with a body", ping.encode(), 1),
        (
            "a pairing request over its cap",
            frame(Part::PairRequest(1), b"").encode(),
            PAIR_BODY_MAX_BYTES + 1,
        ),
        (
            "an Open to an end",
            Frame {
                part: Part::Open,
                ..ping.clone()
            }
            .encode(),
            0,
        ),
        (
            "a ping to no end",
            Frame {
                to: LinkEnd::NONE,
                ..ping.clone()
            }
            .encode(),
            0,
        ),
        (
            "a ping from no end",
            Frame {
                from: LinkEnd::NONE,
                ..ping
            }
            .encode(),
            0,
        ),
    ];

    let parts =
        json!({ "frames": frames.each_ref().map(accepted), "refused": broken.map(refused) });
    check(
        "frames.json",
        "The frames of a link through a relay (section 28).",
        parts,
    );
}
