//! Fixtures for the program's tests: a node with a scripted engine, and a client of its control
//! API.

#[path = "../core/data-folder/src/fixtures.rs"]
mod homes;
#[path = "../core/daemon/src/fixtures.rs"]
mod scripted;

use std::{os::unix::net::UnixStream as Plain, path::Path, sync::Arc};

use allod::runtime::{
    daemon::{Daemon, DaemonConfig, Passphrase},
    process::Process,
};
use allod_data_folder::passphrase::PassphraseSources;
use allod_page::framework::Page;
use axum::body::Body;
use http_body_util::{BodyExt, Full};
use hyper::{Request, body::Bytes, client::conn::http1};
use hyper_util::rt::TokioIo;
use serde_json::Value;
use tokio::net::UnixStream;

use crate::{ALL_MODULES, control, modules, process::Program};

pub use self::{homes::TestHome, scripted::*};

impl TestHome {
    pub fn socket(&self) -> std::path::PathBuf {
        self.dir().join(allod_platform::home::SOCKET)
    }

    /// The program's process, with a new page of this home.
    pub fn process(&self) -> Arc<dyn Process> {
        ALL_MODULES.install();
        let page = Page::for_home(&self.dir(), Default::default(), modules::screens());
        Arc::new(Program {
            page,
            fence: None,
            restarter: None,
        })
    }

    /// The inputs for starting a daemon in this home, on loopback ports.
    pub fn parts(&self, script: &Arc<Script>, passphrase: Option<&str>) -> DaemonConfig {
        serve_jobs();
        let file = passphrase.map(|text| {
            let path = self.outside.path().join("passphrase");
            std::fs::write(&path, text).unwrap();
            path
        });
        DaemonConfig {
            listen: vec!["/ip4/127.0.0.1/tcp/0".to_owned()],
            passphrase: Passphrase::Sources(PassphraseSources { file, prompt: None }),
            modules: control::logic(),
            process: self.process(),
            make_opener: {
                let script = Arc::clone(script);
                Box::new(move |_, _| make_opener(&script))
            },
            ..DaemonConfig::new(self.dir())
        }
    }

    pub async fn start(&self, script: &Arc<Script>, passphrase: Option<&str>) -> Daemon {
        Daemon::start(self.parts(script, passphrase)).await.unwrap()
    }
}

/// A caller of the control API, with one connection.
pub struct Caller {
    sender: http1::SendRequest<Full<Bytes>>,
}

impl Caller {
    pub async fn connect(socket: &Path) -> Self {
        let stream = UnixStream::connect(socket).await.unwrap();
        let (sender, connection) = http1::handshake(TokioIo::new(stream)).await.unwrap();
        tokio::spawn(connection);
        Self { sender }
    }

    /// The status and the JSON of one call; `None` if the connection broke before there was an
    /// answer.
    pub async fn try_call(
        &mut self,
        method: &str,
        path: &str,
        body: impl Into<Bytes>,
    ) -> Option<(u16, Value)> {
        let request = Request::builder()
            .method(method)
            .uri(path)
            .header("host", "allod");
        let response = self
            .sender
            .send_request(request.body(Full::new(body.into())).unwrap())
            .await
            .ok()?;
        let status = response.status().as_u16();
        let bytes = response.into_body().collect().await.ok()?.to_bytes();
        Some((
            status,
            serde_json::from_slice(&bytes).unwrap_or(Value::Null),
        ))
    }

    pub async fn call(&mut self, method: &str, path: &str, body: &Value) -> (u16, Value) {
        let body = if body.is_null() {
            Vec::new()
        } else {
            body.to_string().into_bytes()
        };
        self.try_call(method, path, body).await.expect("an answer")
    }

    /// Requests an endless answer, and returns its body as a stream.
    pub async fn stream(&mut self, path: &str, last_id: Option<&str>) -> Body {
        let mut request = Request::builder().uri(path).header("host", "allod");
        if let Some(last_id) = last_id {
            request = request.header("last-event-id", last_id);
        }

        let response = self
            .sender
            .send_request(request.body(Full::default()).unwrap())
            .await
            .unwrap();
        assert_eq!(response.status(), 200);
        Body::new(response.into_body())
    }
}

/// One call on a connection of its own.
pub async fn call(socket: &Path, method: &str, path: &str, body: Value) -> (u16, Value) {
    Caller::connect(socket)
        .await
        .call(method, path, &body)
        .await
}

/// Opens a connection that sends nothing.
pub fn silent(socket: &Path) -> Plain {
    Plain::connect(socket).unwrap()
}

fn serve_jobs() {
    ALL_MODULES.install();
    allod_platform::sandbox::start_children_as_test(
        "fixtures::each_job_has_a_name_of_its_own",
        control::jobs().leak(),
    );
}

#[test]
fn each_job_has_a_name_of_its_own() {
    serve_jobs();
    let jobs = control::jobs();
    assert_eq!(
        std::collections::BTreeSet::from_iter(jobs.iter().map(|job| job.name())).len(),
        jobs.len()
    );
}
