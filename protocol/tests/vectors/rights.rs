//! Vectors for a request for each right, and for one part of an answer sealed to its request's key.

use allod_crypto::XWingSecret;
use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::rights::{AnswerKey, Contents, Item, PartBinding, Requested, Right},
    model::{codec::DecodeError, value::Value},
};
use serde_json::json;
use strum::IntoEnumIterator;

use crate::{Stuck, bodies::at, bytes16, bytes32, check, hex, home::tag, shown};

#[test]
fn requests_and_a_sealed_part_keep_to_their_vectors() {
    let seed = bytes32("answer key");
    let request = bytes16("request").into();
    let secret = || XWingSecret::from_bytes(&seed);
    let place = PartBinding {
        tag: &tag(),
        request,
        part: 1,
    };
    let path = "order/7/item".parse().unwrap();
    let pseudonym = Some(bytes16("pseudonym").into());
    let contents = Contents(vec![Item {
        path,
        pseudonym,
        value: Value::text("lamp"),
    }]);
    let sealed = contents
        .seal(&AnswerKey(secret().public().to_vec()), place, &mut Stuck(7))
        .unwrap();
    assert_eq!(
        Contents::open(&sealed, secret(), place).as_ref(),
        Some(&contents)
    );

    for elsewhere in [
        PartBinding { part: 0, ..place },
        PartBinding {
            tag: &[0; 32],
            ..place
        },
        PartBinding {
            request: [0; 16].into(),
            ..place
        },
    ] {
        assert_eq!(Contents::open(&sealed, secret(), elsewhere), None);
    }

    let bodies = Right::iter().map(|right| Requested {
        request,
        right,
        paths: Vec::new(),
        text: String::new(),
        asked: at(1),
        received: None,
        extended: false,
    });
    let mut requests = Vec::new();
    let mut refused = Vec::new();

    for body in bodies {
        let shown = shown(&body);
        let body = Body::RightRequested(body);
        let mut bytes = body.encode();
        requests.push(json!({ "body": shown, "bytes": hex(&bytes) }));

        // Versions 1 and 2 change places.
        bytes[0] = 3 - bytes[0];
        assert_eq!(
            Body::decode(body.kind(), &bytes),
            Err(DecodeError::Malformed)
        );
        refused
            .push(json!({ "right": shown["right"], "bytes": hex(&bytes), "refusal": "malformed" }));
    }

    let part = json!({
        "tag": hex(&tag()), "seed": hex(&seed), "request": hex(&bytes16("request")), "part": 1,
        "contents": shown(&contents), "sealed": hex(&sealed),
    });
    check(
        "rights.json",
        "A request for each right, a sealed part of an answer, and each request under the wrong version.",
        json!({ "requests": requests, "part": part, "refused": refused }),
    );
}
