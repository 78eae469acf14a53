//! A minimal HTTP client for the page and WebDriver, which reads only answers that state their length.

use std::{
    io::{self, BufRead, BufReader, Read, Write},
    net::TcpStream,
    time::Duration,
};

use super::control::Response;

/// A connection that stays open, as a browser's does.
pub struct Http {
    host: String,
    stream: BufReader<TcpStream>,
    /// What the server set last.
    pub cookie: String,
    /// Further headers of each request, each with its line ending.
    pub headers: String,
}

impl Http {
    /// Connects to `NAME:PORT` on this machine.
    pub fn to(host: &str) -> io::Result<Self> {
        let stream = TcpStream::connect(format!("127.0.0.1:{}", host.rsplit(':').next().unwrap_or_default()))?;
        stream.set_read_timeout(Some(Duration::from_secs(120)))?;
        Ok(Self {
            host: host.to_owned(),
            stream: BufReader::new(stream),
            cookie: String::new(),
            headers: String::new(),
        })
    }

    /// Follows a one-time link of the page.
    pub fn entering(link: &str) -> Self {
        let (host, path) = link.trim_start_matches("http://").split_once('/').expect("a link");
        let mut http = Self::to(host).expect("the page listens");
        http.get(&format!("/{path}"));
        http
    }

    /// A screen. A connection that the server has closed is made again.
    pub fn get(&mut self, path: &str) -> Response {
        self.send("GET", path, "").unwrap_or_else(|_| {
            self.stream = Self::to(&self.host).expect("it listens").stream;
            self.send("GET", path, "").expect("it answers")
        })
    }

    /// Sends a form of the page with the token that stands on `screen`.
    pub fn submit(&mut self, screen: &str, path: &str, form: &str) -> Response {
        let screen = self.get(screen).body;
        let token = screen.split_once("token=").and_then(|(_, rest)| rest.split('"').next()).expect("a form");
        self.send("POST", &format!("{path}?token={token}"), form).expect("it answers")
    }

    /// One request, with JSON, a form, or files between lines of `--part` as its body.
    pub fn send(&mut self, method: &str, path: &str, body: &str) -> io::Result<Response> {
        let (host, cookie, headers, length) = (&self.host, &self.cookie, &self.headers, body.len());
        let kind = match body {
            _ if body.starts_with('{') => "application/json",
            _ if body.starts_with("--part") => "multipart/form-data; boundary=part",
            _ => "application/x-www-form-urlencoded",
        };
        let request = format!(
            "{method} {path} HTTP/1.1\r\nHost: {host}\r\nOrigin: http://{host}\r\nCookie: {cookie}\r\n\
             {headers}Content-Type: {kind}\r\nContent-Length: {length}\r\n\r\n{body}"
        );
        self.stream.get_mut().write_all(request.as_bytes())?;
        let mut head = String::new();
        while self.stream.read_line(&mut head)? > 2 {}
        let header = |name: &str| {
            head.lines().filter_map(|line| line.split_once(':')).find(|(known, _)| known.eq_ignore_ascii_case(name))
        };
        if let Some((_, cookie)) = header("set-cookie") {
            self.cookie = cookie.split(';').next().unwrap_or_default().trim().to_owned();
        }
        let mut body =
            vec![0; header("content-length").and_then(|(_, length)| length.trim().parse().ok()).unwrap_or(0)];
        self.stream.read_exact(&mut body)?;
        let status =
            head.split(' ').nth(1).and_then(|status| status.parse().ok()).ok_or(io::ErrorKind::UnexpectedEof)?;
        Ok(Response { status, head, body: String::from_utf8_lossy(&body).into_owned() })
    }
}
