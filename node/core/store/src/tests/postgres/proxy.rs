//! A proxy in front of the database, which fails at a chosen statement.

use std::{
    io::{Read, Write},
    net::{Shutdown, TcpListener, TcpStream},
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering::SeqCst},
    },
    thread,
};

/// The bytes by which the proxy knows the statement to fail at.
pub const MARK: &[u8] = b"<marked>";

/// Where the connection is cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cut {
    /// The statement stays with the proxy.
    Before,
    /// The server's answer is lost.
    After,
}

pub struct Proxy {
    pub port: u16,
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    is_down: AtomicBool,
    cut: Mutex<Option<Cut>>,
    /// The statement that did not arrive, and the connection that it was meant for.
    kept: Mutex<Option<(TcpStream, Vec<u8>)>>,
}

impl Proxy {
    pub fn before(server_port: u16) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let proxy = Self {
            port: listener.local_addr().unwrap().port(),
            shared: Arc::default(),
        };
        let shared = proxy.shared.clone();
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let server = TcpStream::connect(("127.0.0.1", server_port)).unwrap();
                let shared = shared.clone();
                thread::spawn(move || shared.pass(&client, &server));
            }
        });
        proxy
    }

    /// While it is down, each connection is cut at the next thing that its client sends.
    pub fn set_down(&self, is_down: bool) {
        self.shared.is_down.store(is_down, SeqCst);
    }

    /// Cuts the connection at the next statement with the [`MARK`], and is down from then on.
    pub fn cut(&self, cut: Cut) {
        *self.shared.cut.lock().unwrap() = Some(cut);
    }

    /// Sends the statement that did not arrive, as a network may do long afterwards.
    pub fn deliver_late(&self) {
        let mut kept = self.shared.kept.lock().unwrap();
        let (server, statement) = kept.as_mut().unwrap();
        server.write_all(statement).unwrap();
    }
}

impl Shared {
    fn pass(&self, mut client: &TcpStream, mut server: &TcpStream) {
        let is_answer_lost = &AtomicBool::new(false);
        thread::scope(|scope| {
            scope.spawn(move || {
                let mut bytes = [0; 16_384];
                while let Ok(count @ 1..) = server.read(&mut bytes) {
                    if is_answer_lost.load(SeqCst) || client.write_all(&bytes[..count]).is_err() {
                        break;
                    }
                }
                let _ = client.shutdown(Shutdown::Both);
            });
            let mut bytes = [0; 16_384];

            while let (Ok(count @ 1..), false) =
                (client.read(&mut bytes), self.is_down.load(SeqCst))
            {
                let bytes = &bytes[..count];
                let cut = self
                    .cut
                    .lock()
                    .unwrap()
                    .take_if(|_| bytes.windows(MARK.len()).any(|part| part == MARK));
                self.is_down.fetch_or(cut.is_some(), SeqCst);
                is_answer_lost.store(cut.is_some(), SeqCst);
                if cut == Some(Cut::Before) {
                    *self.kept.lock().unwrap() =
                        Some((server.try_clone().unwrap(), bytes.to_vec()));
                    return client.shutdown(Shutdown::Both).unwrap();
                }
                let _ = server.write_all(bytes);
            }
            let _ = server.shutdown(Shutdown::Both);
        });
    }
}
