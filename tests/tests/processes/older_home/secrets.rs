//! The secrets in the data folders still open what they opened. `data_folders` tests the mirror's.

use std::{
    io::{BufRead, BufReader, Read},
    net::TcpListener,
    process::Command,
};

use allod_harness::{BackgroundCommand, Gateway, eventually, require_tools};
use data_encoding::BASE64;
use standardwebhooks::Webhook;

use super::archive::Archive;
use crate::shop::staff::Tablet;

/// Prints what its IMAP clients send, up to their login. Its argument is the port.
const MAIL_SERVER: &str = r#"
import contextlib, socket, ssl, sys
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("server.pem", "server.key")
server = tls.wrap_socket(socket.create_server(("127.0.0.1", int(sys.argv[1]))), server_side=True)
print("ready")
while True:
    with contextlib.suppress(OSError), server.accept()[0] as client:
        client.sendall(b"* OK ready\r\n")
        for line in client.makefile():
            print(line.strip())
            if line.rstrip().endswith("}"):
                client.sendall(b"+ go on\r\n")
                continue
            client.sendall(f"* CAPABILITY IMAP4rev1\r\n{line.split()[0]} OK done\r\n".encode())
"#;

for_archives!(a_proxy_gets_its_login);
for_archives!(the_shops_login_key_and_webhook_work);
for_archives!(her_mail_server_gets_her_password: redb_5cbe43c3, redb_085e5124, redb_9288f7e3);

fn a_proxy_gets_its_login(name: &str) {
    let archive = Archive::open(name);
    let login = BASE64.encode(archive.text("/proxy/login").as_bytes());
    for home in ["alice", "shop"] {
        let proxy = TcpListener::bind(archive.text("/proxy/address")).unwrap();
        let _node = archive.node(home).started();

        let request = Request::next_at(&proxy);
        let sent = request.header("proxy-authorization");
        assert_eq!(sent, format!("Basic {login}"), "{home}");
    }
}

fn the_shops_login_key_and_webhook_work(name: &str) {
    let archive = Archive::open(name);
    let receiver = TcpListener::bind(archive.text("/webhook/address")).unwrap();
    let shop = archive.node("shop").started();

    let (mut tablet, _) = Tablet::at(&shop);
    assert_eq!(tablet.signs_in("sam", &archive.read("sam.password")), 303);

    let gateway = Gateway {
        address: archive.text("/gateway/address").to_owned(),
    };
    let customer = shop.run("peer show alice");
    let person = customer["id"].as_str().unwrap();
    let lent = gateway.lent_values(archive.text("/gateway/key"), person);
    assert_eq!(lent["text"], "4711", "{lent}");

    // Her waiting changes move the feed.
    let _alice = archive.node("alice").started();
    let request = Request::next_at(&receiver);
    let seconds = request.header("webhook-timestamp").parse().unwrap();
    let signature = Webhook::new(archive.text("/webhook/secret"))
        .unwrap()
        .sign(request.header("webhook-id"), seconds, &request.body)
        .unwrap();
    assert_eq!(request.head[0], "POST /bell HTTP/1.1");
    assert_eq!(request.header("webhook-signature"), signature);
}

fn her_mail_server_gets_her_password(name: &str) {
    require_tools(&["python3"]);
    let archive = Archive::open(name);
    let port = archive.expected["mail"]["port"].to_string();
    let mut server = BackgroundCommand::start(
        Command::new("python3")
            .args(["-uc", MAIL_SERVER, &port])
            .current_dir(archive.file("")),
    );
    server.wait_for_line("ready");

    let alice = archive.node("alice").started();
    let _syncing = alice.spawn("mail sync");
    server.wait_for_line(archive.text("/mail/password"));
}

/// An HTTP request that gets no answer.
struct Request {
    head: Vec<String>,
    body: Vec<u8>,
}

impl Request {
    fn next_at(listener: &TcpListener) -> Self {
        listener.set_nonblocking(true).unwrap();
        let (stream, _) = eventually("a request arrives", 60, || listener.accept().ok());
        stream.set_nonblocking(false).unwrap();

        let mut reader = BufReader::new(stream);
        let lines = reader.by_ref().lines().map(Result::unwrap);
        let mut request = Self {
            head: lines.take_while(|line| !line.is_empty()).collect(),
            body: Vec::new(),
        };
        let length = request.header("content-length").parse().unwrap_or(0);
        reader.take(length).read_to_end(&mut request.body).unwrap();
        request
    }

    /// It is empty if the request has no such header.
    fn header(&self, name: &str) -> &str {
        let mut headers = self.head.iter().filter_map(|line| line.split_once(": "));
        let found = headers.find(|(other, _)| other.eq_ignore_ascii_case(name));
        found.map_or("", |(_, value)| value)
    }
}
