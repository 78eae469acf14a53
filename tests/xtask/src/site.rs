//! Serves a folder of static files on loopback, as the host of the phone's app would.

use std::{
    fs,
    io::{self, BufRead, BufReader, Write},
    net::{Ipv4Addr, TcpListener, TcpStream},
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    thread,
};

/// The content types that a browser insists on.
const TYPES: [(&str, &str); 8] = [
    ("html", "text/html; charset=utf-8"),
    ("js", "text/javascript"),
    ("wasm", "application/wasm"),
    ("css", "text/css"),
    ("svg", "image/svg+xml"),
    ("png", "image/png"),
    ("txt", "text/plain; charset=utf-8"),
    ("webmanifest", "application/manifest+json"),
];

/// A server that runs until the program ends. A file with `.br` added to its name is sent in place
/// of the plain one.
pub struct Site {
    /// Such as `http://localhost:4321`.
    pub url: String,
    shared: Arc<Mutex<Shared>>,
}

struct Shared {
    folder: Option<PathBuf>,
    asked: Vec<String>,
}

impl Site {
    /// Serves a folder on a free port.
    ///
    /// # Errors
    /// If no port is free.
    pub fn serve(folder: &Path) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let shared = Arc::new(Mutex::new(Shared {
            folder: Some(folder.to_owned()),
            asked: Vec::new(),
        }));
        let site = Self {
            url: format!("http://localhost:{}", listener.local_addr()?.port()),
            shared: shared.clone(),
        };

        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let shared = shared.clone();
                thread::spawn(move || answer(&stream, &shared));
            }
        });
        Ok(site)
    }

    /// Serves another folder from now on. With `None`, every connection is dropped.
    pub fn switch_to(&self, folder: Option<&Path>) {
        self.shared.lock().expect("no thread panics").folder = folder.map(Path::to_owned);
    }

    /// The heads of all requests so far.
    pub fn asked(&self) -> Vec<String> {
        self.shared.lock().expect("no thread panics").asked.clone()
    }
}

fn answer(mut stream: &TcpStream, shared: &Mutex<Shared>) -> io::Result<()> {
    let lines = BufReader::new(stream)
        .lines()
        .map_while(Result::ok)
        .take_while(|line| !line.is_empty());
    let head = Vec::from_iter(lines).join("\n");
    let folder = {
        let mut shared = shared.lock().expect("no thread panics");
        shared.asked.push(head.clone());
        shared.folder.clone()
    };
    let Some(folder) = folder else {
        return Ok(());
    };
    let Some(path) = head.split(' ').nth(1) else {
        return Ok(());
    };

    let name = path
        .split('?')
        .next()
        .unwrap_or_default()
        .trim_start_matches('/');
    let name = if name.is_empty() { "index.html" } else { name };
    let kind = TYPES
        .iter()
        .find(|(end, _)| name.rsplit('.').next() == Some(end) && !name.contains(".."));
    let packed =
        fs::read(folder.join(format!("{name}.br"))).map(|body| ("content-encoding: br\r\n", body));

    let (Some((_, kind)), Ok((encoding, body))) = (
        kind,
        packed.or_else(|_| Ok::<_, io::Error>(("", fs::read(folder.join(name))?))),
    ) else {
        return stream.write_all(
            b"HTTP/1.1 404 Not Found\r\nconnection: close\r\ncontent-length: 0\r\n\r\n",
        );
    };

    let head = format!(
        "content-type: {kind}\r\n{encoding}content-length: {}\r\n",
        body.len()
    );
    write!(stream, "HTTP/1.1 200 OK\r\nconnection: close\r\n{head}\r\n")?;
    stream.write_all(&body)
}
