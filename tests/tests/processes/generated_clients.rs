//! Generates clients from the two stable OpenAPI documents, and calls real nodes with them.
//!
//! The calls are in `tests/clients`. `.ci/tools full` installs the generator and the libraries.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use allod_harness::{
    Engine, Node, World, binary,
    control::{HEADERS, request},
    http::Client,
    require_tools, root,
};

/// A person, a shop with a gateway, and a folder with their stable documents.
struct Setup {
    ana: Node,
    shop: Node,
    gateway: String,
    folder: PathBuf,
}

impl Setup {
    fn new(world: &World) -> Self {
        let ana = world.person("ana");
        let mut shop = world.home("shop", "company");
        shop.run_with = vec!["--gateway".to_owned(), "127.0.0.1:0".to_owned()];
        let gateway = shop.start()["gateway"].as_str().unwrap().to_owned();

        let folder = world.directory().join("clients");
        fs::create_dir(&folder).unwrap();
        let document = request(&ana, "GET", "/v1/openapi-stable.json", "");
        fs::write(folder.join("control.json"), document.body).unwrap();
        let client = Client::tcp(&gateway.replace("http://", ""), Duration::from_secs(100));
        let document = client.unwrap().call("GET /v1/openapi.json", HEADERS, "");
        fs::write(folder.join("gateway.json"), document.unwrap().body).unwrap();

        Self {
            ana,
            shop,
            gateway,
            folder,
        }
    }

    /// Runs the generator on both documents. `options` may name the document as `NAME`.
    fn generate(&self, options: &str) {
        require_tools(&["java"]);
        for name in ["control", "gateway"] {
            let line = format!("generate -i NAME.json {options}").replace("NAME", name);
            self.run(Command::new(tool("bin/openapi-generator-cli")).args(line.split(' ')));
        }
    }

    /// Puts the calls and the book's adapter for the socket beside the generated code.
    fn copy_sources(&self, extension: &str) {
        for source in ["tests/clients/calls", "docs/examples/unix_socket"] {
            let source = root().join(source).with_extension(extension);
            fs::copy(&source, self.folder.join(source.file_name().unwrap())).unwrap();
        }
    }

    /// Runs the program that makes the calls, and checks what it has left behind.
    fn make_calls(&self, program: &mut Command) {
        let scopes = "connect ask feed read:delivery give offers messages";
        let key = self
            .shop
            .run(&format!("admin key add all --scope {scopes}"));
        program
            .args([&self.ana, &self.shop].map(|node| node.home.join("control.sock")))
            .args([&self.gateway, key["secret"].as_str().unwrap()])
            .env("no_proxy", "*");
        self.run(program);

        let loans = self.ana.items("loans --given");
        let mut states = Vec::from_iter(loans.iter().map(|loan| loan["state"].as_str().unwrap()));
        states.sort_unstable();
        assert_eq!(states, ["active", "revoked"]);
    }

    /// Runs a program in the folder. It has no time limit, since Java is slow on a busy machine.
    fn run(&self, command: &mut Command) {
        let output = command.current_dir(&self.folder).output().unwrap();
        assert!(
            output.status.success(),
            "{command:?}\n{}\n{}",
            String::from_utf8_lossy(&output.stdout),
            String::from_utf8_lossy(&output.stderr)
        );
    }
}

/// A file that `.ci/tools full` has installed for these tests.
fn tool(file: &str) -> PathBuf {
    let target = binary().parent().and_then(Path::parent).unwrap();
    let path = target.join("tools-clients").join(file);
    assert!(
        path.exists(),
        "{} is not installed.\ntry: .ci/tools full",
        path.display()
    );
    path
}

#[test]
fn the_python_clients_pair_lend_read_give_and_revoke() {
    let world = World::new(Engine::Sled);
    let setup = Setup::new(&world);
    setup.generate("-g python --package-name allod_NAME -p generateSourceCodeOnly=true");
    setup.copy_sources("py");

    setup.make_calls(Command::new(tool("bin/python")).arg("calls.py"));
}

#[test]
fn the_typescript_clients_compile_strictly_and_pair_lend_read_give_and_revoke() {
    require_tools(&["node"]);
    let world = World::new(Engine::Sled);
    let setup = Setup::new(&world);
    setup.generate("-g typescript-fetch -o allod_NAME");
    setup.copy_sources("ts");

    let options = "calls.ts --strict --target es2022 --module commonjs --types node --typeRoots";
    setup.run(
        Command::new(tool("node_modules/.bin/tsc"))
            .args(options.split(' '))
            .arg(tool("node_modules/@types")),
    );
    setup.make_calls(Command::new("node").arg("calls.js"));
}
