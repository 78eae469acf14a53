//! Named pipes that belong to this user and let nobody else in, also not from the network.
//!
//! All users share the names of pipes. So a socket's pipe gets a random one, which nobody can take
//! first. Once a node has ended, somebody else may use its name, so a client checks the pipe's
//! owner before it sends anything.

use std::{
    io::{self, Read},
    os::windows::io::AsRawHandle,
    path::{Path, PathBuf},
    time::Duration,
};

use rand_core::Rng;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::windows::named_pipe::{ClientOptions, NamedPipeServer, ServerOptions},
    sync::Mutex,
};
use windows_sys::Win32::{
    Foundation::{ERROR_PIPE_BUSY, ERROR_SEM_TIMEOUT},
    System::Pipes::{GetNamedPipeServerProcessId, WaitNamedPipeW},
};

use crate::{
    home::{User, open_file, own_user, replace_file},
    win32::{self, Descriptor},
};

/// The longest path of a socket's file that every call of Windows takes.
pub const PATH_MAX_BYTES: usize = 247;
const PIPES: &str = r"\\.\pipe\";

/// Either end of a pipe.
pub trait Pipe: AsyncRead + AsyncWrite + AsRawHandle + Send + Sync + Unpin {}

impl<T: AsyncRead + AsyncWrite + AsRawHandle + Send + Sync + Unpin> Pipe for T {}

/// One end of a connection.
pub type Stream = Box<dyn Pipe>;
/// The name of the pipe in a socket's file.
pub type Identity = PathBuf;

#[derive(Debug)]
pub struct Listener {
    name: PathBuf,
    /// The instance that the next caller gets. There always is one, so the name is never free.
    waiting: Mutex<NamedPipeServer>,
}

impl Listener {
    pub fn bind(path: &Path) -> io::Result<Self> {
        let name = format!("{}{}", unused_name().display(), pipe_suffix(path)?);
        let listener = Self::bind_named(Path::new(&name))?;
        replace_file(path, listener.name.as_os_str().as_encoded_bytes())?;
        Ok(listener)
    }

    pub fn bind_named(name: &Path) -> io::Result<Self> {
        Ok(Self {
            waiting: create_instance(name, Instance::First)?.into(),
            name: name.to_owned(),
        })
    }

    pub async fn accept(&self) -> io::Result<Stream> {
        let mut waiting = self.waiting.lock().await;
        let connected = waiting.connect().await;
        let taken = std::mem::replace(
            &mut *waiting,
            create_instance(&self.name, Instance::Further)?,
        );
        connected.map(|()| Box::new(taken) as Stream)
    }
}

/// Which instance of a named pipe is created.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Instance {
    /// Creating it fails if the pipe exists already.
    First,
    Further,
}

/// Creates an instance of a pipe. Creating the first fails if somebody else has the name.
#[expect(
    unsafe_code,
    reason = "tokio takes a security descriptor only as a pointer"
)]
fn create_instance(name: &Path, instance: Instance) -> io::Result<NamedPipeServer> {
    let private = Descriptor::private()?;
    let mut options = ServerOptions::new();
    let mut attributes = private.attributes();
    options
        .first_pipe_instance(instance == Instance::First)
        .reject_remote_clients(true);
    // SAFETY: the attributes and their descriptor outlive the call.
    unsafe { options.create_with_security_attributes_raw(name, (&raw mut attributes).cast()) }
}

pub async fn connect(path: &Path) -> io::Result<Stream> {
    open(&read_pipe_name(path)?)
}

pub async fn connect_named(name: &Path) -> io::Result<Stream> {
    for _ in 0..100 {
        match open(name) {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => {
                tokio::time::sleep(Duration::from_millis(20)).await
            }
            opened => return opened,
        }
    }
    open(name)
}

/// tokio's options let the server see who calls, but not act as that user.
fn open(name: &Path) -> io::Result<Stream> {
    match ClientOptions::new().open(name) {
        Ok(pipe) => require_owner(Box::new(pipe), &own_user()),
        Err(error) if win32::is_one_of(&error, &[ERROR_PIPE_BUSY]) => {
            Err(io::ErrorKind::WouldBlock.into())
        }
        Err(error) => Err(error),
    }
}

/// Another user's pipe counts as none: the node that had its name has ended.
fn require_owner(pipe: Stream, user: &User) -> io::Result<Stream> {
    if peer_user(&pipe).as_ref() == Some(user) {
        Ok(pipe)
    } else {
        Err(io::ErrorKind::ConnectionRefused.into())
    }
}

#[expect(
    unsafe_code,
    reason = "the standard library can't ask for a pipe without connecting"
)]
/// A named pipe is no file, so any disk will do.
pub fn can_bind(_: &Path) -> bool {
    true
}

pub fn is_listening(path: &Path) -> bool {
    let Ok(name) = read_pipe_name(path).map(win32::wide) else {
        return false;
    };
    // SAFETY: the name has a final zero, and outlives the call.
    match win32::check(unsafe { WaitNamedPipeW(name.as_ptr(), 1) }) {
        Ok(()) => true,
        // The pipe exists, but all its instances are busy.
        Err(error) => win32::is_one_of(&error, &[ERROR_SEM_TIMEOUT]),
    }
}

/// The pipe's owner. For a client that is the server's user. Our pipes let in only their owner, so
/// for a server it is the client's user too.
pub fn peer_user(stream: &Stream) -> Option<User> {
    let descriptor = Descriptor::from_object(&**stream).ok()?;
    descriptor.owner().ok().map(User)
}

#[expect(unsafe_code, reason = "tokio does not tell who serves a pipe")]
pub fn server_process(stream: &Stream) -> Option<u32> {
    let mut process = 0;
    // SAFETY: the handle is open, and `process` outlives the call.
    let returned = unsafe { GetNamedPipeServerProcessId(stream.as_raw_handle(), &raw mut process) };
    win32::check(returned).ok().map(|()| process)
}

pub fn path_for_name(name: &str) -> PathBuf {
    format!("{PIPES}{name}").into()
}

/// A name for a pipe that nobody can guess.
pub fn unused_name() -> PathBuf {
    let mut rng = crate::rng();
    path_for_name(&format!(
        "allod-{:016x}{:016x}",
        rng.next_u64(),
        rng.next_u64()
    ))
}

pub fn identity_at(path: &Path) -> Option<Identity> {
    read_pipe_name(path).ok()
}

/// How the pipe of a socket at this path ends. It names the directory, since a copy of a home has
/// the file too, and its commands must not reach the original.
fn pipe_suffix(path: &Path) -> io::Result<String> {
    let (volume, number) = win32::identity(&path.with_file_name("."))?;
    Ok(format!("-{volume:x}-{number:x}"))
}

/// Reads the pipe's name from a socket's file. Anything but the name of this directory's pipe on
/// this computer is refused.
fn read_pipe_name(path: &Path) -> io::Result<PathBuf> {
    let text = io::read_to_string(open_file(path)?.take(256)).unwrap_or_default();
    let suffix = pipe_suffix(path)?;
    let is_plain = |name: &str| {
        name.bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    let name = text
        .strip_prefix(PIPES)
        .filter(|name| is_plain(name) && name.ends_with(&suffix));
    name.map(path_for_name)
        .ok_or_else(|| io::ErrorKind::ConnectionRefused.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_pipe_lets_in_its_owner_alone_and_a_client_talks_to_no_other_users() {
        let name = unused_name();
        let listener = Listener::bind_named(&name).unwrap();
        let allowed = Descriptor::from_object(&*listener.waiting.lock().await)
            .unwrap()
            .allowed()
            .unwrap();
        assert_eq!(
            Vec::from_iter(allowed.into_iter().map(|(user, _)| User(user))),
            [own_user()]
        );
        assert!(
            require_owner(open(&name).unwrap(), &User(win32::LOCAL_SYSTEM.to_owned())).is_err()
        );
    }

    #[tokio::test]
    async fn a_copy_of_a_home_does_not_lead_to_the_original() {
        let homes = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let [original, copy] = homes
            .each_ref()
            .map(|home| home.path().join("control.sock"));
        let _listener = Listener::bind(&original).unwrap();
        std::fs::copy(&original, &copy).unwrap();
        assert!(connect(&copy).await.is_err() && connect(&original).await.is_ok());
    }

    #[test]
    fn a_sockets_file_leads_to_no_other_computer_and_no_other_file() {
        let file = tempfile::NamedTempFile::new().unwrap();
        for text in [
            r"\\elsewhere\pipe\allod",
            r"\\.\pipe\..\C:\notes",
            r"C:\notes",
            "",
        ] {
            std::fs::write(
                &file,
                format!("{text}{}", pipe_suffix(file.path()).unwrap()),
            )
            .unwrap();
            assert_eq!(
                read_pipe_name(file.path()).unwrap_err().kind(),
                io::ErrorKind::ConnectionRefused,
                "{text}"
            );
        }
    }
}
