//! A PostgreSQL server of one test's own, on loopback.
//!
//! The role `postgres` needs no password. Every other role needs one.

use std::{
    fs,
    os::unix::{
        fs::{MetadataExt, chown},
        process::CommandExt,
    },
    path::{Path, PathBuf},
    process::Command,
};

use tempfile::TempDir;

use super::{BackgroundCommand, Outcome};

/// The user and group `nobody`. PostgreSQL refuses to run as root.
const NOBODY: u32 = 65_534;
const ACCESS: &str = "local all all trust\nhost all,replication postgres 127.0.0.0/8 trust\n\
    host all all 127.0.0.0/8 scram-sha-256\n";

/// A server. It is stopped and removed on drop.
pub struct Postgres {
    place: TempDir,
    programs: PathBuf,
    port: u16,
    is_root: bool,
}

impl Postgres {
    /// Whether the server's programs are installed.
    #[must_use]
    pub fn is_installed() -> bool {
        programs().is_some()
    }

    /// Makes and starts a server.
    ///
    /// # Panics
    /// If it is not installed, or does not start.
    #[must_use]
    pub fn start() -> Self {
        Self::start_at(crate::free_port())
    }

    /// The same at this port.
    ///
    /// # Panics
    /// If it is not installed, or does not start.
    #[must_use]
    pub fn start_at(port: u16) -> Self {
        let programs = programs().expect("this test needs PostgreSQL");
        let server = Self::without_data(programs, port);
        server
            .as_owner(
                "initdb",
                &[
                    "-D",
                    "data",
                    "-U",
                    "postgres",
                    "-E",
                    "UTF8",
                    "--no-locale",
                    "--no-sync",
                ],
            )
            .expect_success();
        fs::write(server.place.path().join("data/pg_hba.conf"), ACCESS).expect("initdb made it");
        server.resume();
        server
    }

    /// Makes and starts a replica of this server. It is asynchronous until
    /// `synchronous_standby_names` is set.
    #[must_use]
    pub fn replica(&self) -> Self {
        let replica = Self::without_data(self.programs.clone(), crate::free_port());
        let url = self.url();
        replica
            .as_owner(
                "pg_basebackup",
                &[
                    "-D",
                    "data",
                    "-d",
                    &url,
                    "-R",
                    "--checkpoint=fast",
                    "--no-sync",
                ],
            )
            .expect_success();
        replica.resume();
        replica
    }

    fn without_data(programs: PathBuf, port: u16) -> Self {
        let place = tempfile::Builder::new()
            .prefix("allod-pg-")
            .tempdir()
            .expect("a temporary directory");
        let is_root = place.path().metadata().expect("it was just made").uid() == 0;
        if is_root {
            chown(place.path(), Some(NOBODY), Some(NOBODY)).expect("root may give it away");
        }

        Self {
            place,
            programs,
            port,
            is_root,
        }
    }

    /// Its port at 127.0.0.1.
    #[must_use]
    pub const fn port(&self) -> u16 {
        self.port
    }

    /// The directory of its Unix socket, and of its files.
    #[must_use]
    pub fn directory(&self) -> &Path {
        self.place.path()
    }

    /// The URL of the database `postgres`.
    #[must_use]
    pub fn url(&self) -> String {
        format!("postgresql://postgres@127.0.0.1:{}/postgres", self.port)
    }

    /// Writes that URL to a file, for `allod admin mirror set --url-file`.
    ///
    /// # Panics
    /// When the file can't be written.
    #[must_use]
    pub fn url_file(&self) -> PathBuf {
        let file = self.directory().join("url");
        fs::write(&file, self.url()).expect("the directory is ours");
        file
    }

    /// A client program such as `psql` or `pg_dump`, set up for the database `postgres`.
    #[must_use]
    pub fn client(&self, program: &str) -> Command {
        let mut command = Command::new(self.programs.join(program));
        command.envs(self.environment());
        command
    }

    /// The variables that lead a client program to the database `postgres`.
    #[must_use]
    pub fn environment(&self) -> [(&'static str, String); 5] {
        [
            ("PGHOST", "127.0.0.1".to_owned()),
            ("PGPORT", self.port.to_string()),
            ("PGUSER", "postgres".to_owned()),
            ("PGDATABASE", "postgres".to_owned()),
            ("PGCLIENTENCODING", "UTF8".to_owned()),
        ]
    }

    /// Runs statements through `psql`, up to the first error.
    pub fn try_sql(&self, sql: &str) -> Outcome {
        Outcome::from_command(&mut self.psql(), sql.as_bytes())
    }

    /// The rows that statements give, one a line, with `|` between the columns.
    ///
    /// # Panics
    /// When one fails.
    pub fn sql(&self, sql: &str) -> String {
        self.try_sql(sql)
            .expect_success()
            .stdout_text()
            .trim_end()
            .to_owned()
    }

    /// Locks rows, such as `allod.lent WHERE kind = 'contact'`, until the result is dropped.
    ///
    /// # Panics
    /// When there is no such row.
    #[must_use]
    pub fn lock(&self, rows: &str) -> BackgroundCommand {
        let mut holder = BackgroundCommand::start(&mut self.psql());
        holder.type_in(&format!(
            "BEGIN; SELECT count(*) FROM (SELECT FROM {rows} FOR UPDATE) x;\n"
        ));
        assert_ne!(holder.next_line().trim(), "0", "no row to lock");
        holder
    }

    /// Stops the server at once, as a crash would.
    pub fn stop(&self) {
        self.as_owner("pg_ctl", &["-D", "data", "-m", "immediate", "stop"]);
    }

    /// Starts the stopped server, and waits until it answers.
    ///
    /// # Panics
    /// When it does not start.
    pub fn resume(&self) {
        let options = format!(
            "-p {} -h 127.0.0.1 -k {}",
            self.port,
            self.directory().display()
        );
        let started = self.as_owner(
            "pg_ctl",
            &["-D", "data", "-l", "log", "-o", &options, "start"],
        );
        assert!(
            started.exit == 0,
            "{started}\n{}",
            fs::read_to_string(self.directory().join("log")).unwrap_or_default()
        );
    }

    /// Restarts the server with a certificate for this host name, and returns the file of its root.
    /// It needs `openssl`.
    ///
    /// # Panics
    /// When the certificate can't be made.
    pub fn certify(&self, host: &str) -> PathBuf {
        let script = format!(
            "set -e; umask 077; new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
            $new -subj /CN=root -keyout root.key -out root.pem
            $new -subj /CN=database -keyout data/server.key -out data/server.crt -CA root.pem -CAkey root.key \
                -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:{host}
            echo 'ssl = on' >> data/postgresql.conf"
        );
        self.run_as_owner(Command::new("sh").args(["-c", &script]))
            .expect_success();
        self.stop();
        self.resume();
        self.directory().join("root.pem")
    }

    /// Works like [`Self::certify`], with a certificate that signs itself and has only a common name, as
    /// in PostgreSQL's manual. Returns its file.
    pub fn certify_itself(&self, host: &str) -> PathBuf {
        let script = format!(
            "umask 077; openssl req -new -x509 -days 2 -nodes -subj /CN={host} \
                -keyout data/server.key -out data/server.crt"
        );
        self.run_as_owner(Command::new("sh").args(["-c", &script]))
            .expect_success();
        self.stop();
        self.resume();
        self.directory().join("data/server.crt")
    }

    fn psql(&self) -> Command {
        let mut psql = self.client("psql");
        psql.args(["-XAtq", "-vON_ERROR_STOP=1"]);
        psql
    }

    fn as_owner(&self, program: &str, arguments: &[&str]) -> Outcome {
        self.run_as_owner(Command::new(self.programs.join(program)).args(arguments))
    }

    fn run_as_owner(&self, command: &mut Command) -> Outcome {
        if self.is_root {
            command.uid(NOBODY).gid(NOBODY);
        }
        Outcome::from_command(command.current_dir(self.directory()), b"")
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        self.stop();
    }
}

/// The directory of the server's programs. Debian keeps them off the `PATH`, in one directory for
/// each version.
fn programs() -> Option<PathBuf> {
    let debians = fs::read_dir("/usr/lib/postgresql")
        .into_iter()
        .flatten()
        .flatten()
        .map(|one| one.path().join("bin"));
    let path = std::env::var_os("PATH").unwrap_or_default();
    debians
        .chain(std::env::split_paths(&path))
        .find(|directory| directory.join("initdb").is_file())
}
