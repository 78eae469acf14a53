//! Speaks Marionette, the form of WebDriver that Firefox serves itself. Debian has no geckodriver.

use std::{
    io::{self, BufRead, BufReader, Read, Write},
    net::TcpStream,
};

use serde_json::{Value, json};

/// One connection, which has one session.
pub(crate) struct Marionette(BufReader<TcpStream>);

impl Marionette {
    pub(crate) fn connect(port: u16) -> io::Result<Self> {
        let mut connection = Self(BufReader::new(TcpStream::connect(("127.0.0.1", port))?));
        // Firefox greets first.
        connection.receive()?;
        Ok(connection)
    }

    /// Runs the command that WebDriver has at this path of a session, and returns its value.
    pub(crate) fn order(&mut self, path: &str, mut body: Value) -> Result<Value, String> {
        let parts: Vec<&str> = path.split('/').skip(1).collect();
        if let ["element", id, _] = parts[..] {
            body["id"] = id.into();
        }
        let command = match parts[..] {
            [] => "NewSession",
            ["execute", "sync"] => "ExecuteScript",
            ["url"] => "Navigate",
            ["actions"] => "PerformActions",
            ["element", _, "click"] => "ElementClick",
            ["element", _, "value"] => "ElementSendKeys",
            _ => return Err(format!("{path} is not translated for Firefox")),
        };

        let message = json!([0, 1, format!("WebDriver:{command}"), body]).to_string();
        let packet = format!("{}:{message}", message.len());
        let sent = self.0.get_mut().write_all(packet.as_bytes());
        let mut answer = sent
            .and_then(|()| self.receive())
            .map_err(|error| error.to_string())?;
        if answer[2].is_null() {
            Ok(answer[3]["value"].take())
        } else {
            Err(answer[2]["message"].to_string())
        }
    }

    /// Reads a packet, which is its length in digits, a colon, and JSON.
    fn receive(&mut self) -> io::Result<Value> {
        let mut digits = Vec::new();
        self.0.read_until(b':', &mut digits)?;
        digits.pop();
        let length = String::from_utf8_lossy(&digits).parse();

        let mut packet = vec![0; length.map_err(io::Error::other)?];
        self.0.read_exact(&mut packet)?;
        Ok(serde_json::from_slice(&packet)?)
    }
}
