//! A company proves its domain to a real node, over HTTPS, in a network of their own.

use std::{fs, process::Command};

use allod_tests::process::{Engine, Outcome, Running, World, has_tool, pair, until};

/// Serves the folder `www`. The certificate holds for all hosts but `wrong.example`.
const WEB: &str = r#"
set -e
ip link set lo up
ip addr add 203.0.113.7/32 dev lo
printf '203.0.113.7 shop.example wrong.example moved.example\n127.0.0.1 inside.example\n' > hosts
mount --bind hosts /etc/hosts
new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
$new -subj /CN=root -keyout root.key -out root.pem
$new -subj /CN=web -keyout web.key -out web.pem -CA root.pem -CAkey root.key -addext basicConstraints=CA:FALSE \
    -addext subjectAltName=DNS:shop.example,DNS:moved.example,DNS:inside.example
mkdir -p www/.well-known
cd www
exec python3 -uc '
import http.server, socketserver, ssl
class Handler(http.server.SimpleHTTPRequestHandler):
    def do_GET(self):
        if self.headers["Host"] != "moved.example":
            return super().do_GET()
        self.wfile.write(b"HTTP/1.0 302 Found\r\nContent-Length: 0\r\nLocation: https://shop.example/.well-known/allod.json\r\n\r\n")
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("../web.pem", "../web.key")
server = socketserver.TCPServer(("", 443), Handler)
server.socket = tls.wrap_socket(server.socket, server_side=True)
print("ready")
server.serve_forever()'
"#;

#[test]
fn a_domain_is_proven_only_while_its_own_file_names_the_key() {
    if !["unshare", "nsenter", "ip", "openssl", "python3"].into_iter().all(has_tool)
        || Outcome::of(Command::new("unshare").args(["-nm", "true"]), b"").exit != 0
    {
        return println!("skipped: network namespaces need root");
    }
    let world = World::new(Engine::Sled);
    let mut web = Running::start(Command::new("unshare").args(["-nm", "sh", "-c", WEB]).current_dir(world.place()));
    web.line_with("ready");
    let [ana, shop, fake] = [("ana", "person"), ("shop", "vendor"), ("fake", "vendor")].map(|(name, kind)| {
        let mut node = world.home(name, kind);
        node.inside = ["nsenter", "-n", "-m", "-t", &web.id().to_string()].map(str::to_owned).to_vec();
        node.environment.push(("SSL_CERT_FILE".to_owned(), world.place().join("root.pem").display().to_string()));
        node.started()
    });
    let file = world.place().join("www/.well-known/allod.json");
    let own = shop.does("domain prove shop.example");
    assert_eq!(own["state"], "denied");
    let text = own["file"].as_str().unwrap();
    fs::write(&file, text).unwrap();
    for (host, state) in [("wrong", "unchecked"), ("inside", "unchecked"), ("moved", "denied"), ("shop", "proven")] {
        assert_eq!(shop.does(&format!("domain prove {host}.example"))["state"], state, "{host}");
    }

    // One names its domain while pairing and the other later. Both are checked without a command.
    pair(&shop, &ana);
    pair(&fake, &ana);
    fake.does("domain prove shop.example");
    ana.does("set contact/me/city=Lyon");
    for (name, state, said) in
        [("shop", "proven", "is shop.example, checked"), ("fake", "denied", "does not confirm it")]
    {
        until(state, 60, || ana.does(&format!("peers show {name}"))["domain"]["state"] == state);
        let shown = ana.types(&format!("grant {name} contact/me/city --purpose delivery --yes")).good().said();
        assert!(shown.contains(said), "{shown}");
    }

    let check = || ana.does("domain check shop")["domain"]["state"].clone();
    for (served, state) in [("{}", "gone"), (text, "proven"), (&format!("{text:17000}"), "gone"), (text, "proven")] {
        fs::write(&file, served).unwrap();
        assert_eq!(check(), state);
    }
    web.kill();
    assert_eq!(check(), "stale");
}
