//! A stand-in for Mozilla's push service. Firefox holds a WebSocket to it, and relays post to it.
//!
//! It passes a push on only if it is empty, and signed by the key of its subscription (RFC 8292).

use std::{
    collections::HashMap,
    io::{self, BufRead, BufReader, Read, Write},
    net::{TcpListener, TcpStream},
    sync::{Arc, Mutex, MutexGuard},
    thread,
};

use aws_lc_rs::{
    digest::{SHA1_FOR_LEGACY_USE_ONLY, digest},
    signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey},
};
use data_encoding::{BASE64, BASE64URL_NOPAD};
use serde_json::{Value, json};

/// The constant of a WebSocket's handshake (RFC 6455).
const HANDSHAKE_GUID: &str = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
const TEXT_FRAME: u8 = 0x81;

#[derive(Clone)]
pub struct PushService {
    /// The origin of its endpoints.
    pub url: String,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
pub struct State {
    browser: Option<TcpStream>,
    /// The key of each subscription, by its channel.
    pub keys: HashMap<String, String>,
    /// The pushes that were passed on.
    pub delivered: usize,
    /// The headers of the pushes that were refused.
    pub refused: Vec<HashMap<String, String>>,
}

impl PushService {
    pub fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let service = Self {
            url: format!("http://{}", listener.local_addr().unwrap()),
            state: Arc::default(),
        };

        let serving = service.clone();
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let service = serving.clone();
                thread::spawn(move || service.serve(stream));
            }
        });
        service
    }

    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    /// The preferences that make Firefox use it, and allow notifications.
    pub fn firefox_preferences(&self) -> Value {
        json!({
            "dom.push.serverURL": self.url.replace("http:", "ws:"),
            "dom.push.connection.enabled": true,
            "dom.push.testing.allowInsecureServerURL": true,
            "dom.push.testing.ignorePermission": true,
            "permissions.default.desktop-notification": 1,
            "network.manage-offline-status": false,
            "alerts.useSystemBackend": false,
        })
    }

    fn serve(&self, mut stream: TcpStream) -> io::Result<()> {
        let mut reader = BufReader::new(stream.try_clone()?);
        let lines = (&mut reader).lines().map_while(Result::ok);
        let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        let headers: HashMap<String, String> = head
            .iter()
            .filter_map(|line| line.split_once(": "))
            .map(|(name, value)| (name.to_lowercase(), value.to_owned()))
            .collect();

        let Some(nonce) = headers.get("sec-websocket-key") else {
            let channel = head.first().and_then(|line| line.split(['/', ' ']).nth(2));
            let status = self.take_push(channel.unwrap_or_default(), headers);
            let answer = format!("HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: 0");
            return write!(stream, "{answer}\r\n\r\n");
        };

        let proof = format!("{nonce}{HANDSHAKE_GUID}");
        let accept = BASE64.encode(digest(&SHA1_FOR_LEGACY_USE_ONLY, proof.as_bytes()).as_ref());
        write!(
            stream,
            "HTTP/1.1 101 Switching Protocols\r\nupgrade: websocket\r\nconnection: Upgrade\r\n\
             sec-websocket-protocol: push-notification\r\nsec-websocket-accept: {accept}\r\n\r\n"
        )?;
        self.state().browser = Some(stream);
        loop {
            self.answer_browser(read_frame(&mut reader)?);
        }
    }

    fn answer_browser(&self, mut message: Value) {
        let mut state = self.state();
        let channel = message["channelID"].as_str().unwrap_or_default().to_owned();
        match message["messageType"].as_str() {
            Some("hello") => message["uaid"] = "5eed".repeat(8).into(),
            Some("register") => {
                let key = message["key"].as_str().unwrap().trim_end_matches('=');
                state.keys.insert(channel.clone(), key.to_owned());
                message["pushEndpoint"] = format!("{}/{channel}", self.url).into();
            }
            Some("unregister") => drop(state.keys.remove(&channel)),
            _ => return,
        }

        message["status"] = 200.into();
        state.send(&message);
    }

    /// Returns the status line's end.
    fn take_push(&self, channel: &str, headers: HashMap<String, String>) -> &'static str {
        let mut state = self.state();
        let Some(key) = state.keys.get(channel) else {
            return "410 Gone";
        };
        let claims = headers
            .get("authorization")
            .and_then(|header| verify(header, key));
        let is_empty = headers.get("content-length").is_some_and(|it| it == "0");
        let is_for_us = claims.is_some_and(|claims| claims["aud"] == self.url.as_str());
        if !is_for_us || !is_empty || !headers.contains_key("ttl") {
            state.refused.push(headers);
            return "401 Unauthorized";
        }

        state.delivered += 1;
        let version = state.delivered.to_string();
        state.send(
            &json!({ "messageType": "notification", "channelID": channel, "version": version }),
        );
        "201 Created"
    }
}

impl State {
    pub fn is_connected(&self) -> bool {
        self.browser.is_some()
    }

    fn send(&mut self, message: &Value) {
        let text = message.to_string();
        let mut frame = vec![TEXT_FRAME];
        match u8::try_from(text.len()) {
            Ok(length @ ..126) => frame.push(length),
            _ => {
                frame.push(126);
                frame.extend(u16::try_from(text.len()).unwrap().to_be_bytes());
            }
        }

        frame.extend(text.as_bytes());
        // A browser that has ended misses it.
        let _ = self.browser.as_ref().unwrap().write_all(&frame);
    }
}

/// The claims of a header `Authorization`, if this key signed them.
fn verify(header: &str, key: &str) -> Option<Value> {
    let decode = |text: &str| BASE64URL_NOPAD.decode(text.as_bytes()).ok();
    let token = header
        .strip_prefix("vapid t=")?
        .strip_suffix(&format!(", k={key}"))?;
    let (signed, signature) = token.rsplit_once('.')?;
    UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, decode(key)?)
        .verify(signed.as_bytes(), &decode(signature)?)
        .ok()?;

    let (_, claims) = signed.split_once('.')?;
    serde_json::from_slice(&decode(claims)?).ok()
}

/// Reads a masked frame of under 64 KiB. One that holds no JSON gives null.
fn read_frame(reader: &mut impl Read) -> io::Result<Value> {
    let mut pair = [0; 2];
    reader.read_exact(&mut pair)?;
    let mut length = u16::from(pair[1] & 0x7f);
    if length == 126 {
        reader.read_exact(&mut pair)?;
        length = u16::from_be_bytes(pair);
    }

    let mut mask = [0; 4];
    reader.read_exact(&mut mask)?;
    let mut payload = vec![0; length.into()];
    reader.read_exact(&mut payload)?;
    for (byte, mask) in payload.iter_mut().zip(mask.iter().cycle()) {
        *byte ^= mask;
    }
    Ok(serde_json::from_slice(&payload).unwrap_or_default())
}
