//! Prompts for a confirmation, a line or a passphrase.
//!
//! Without a terminal a prompt fails at once. Questions go to stderr and answers come from the terminal, so that pipes
//! stay free for data. Each prompt runs on its own thread, so that Ctrl-C can end the command while it waits.

use std::{
    fs::File,
    io::{self, BufRead, IsTerminal, Read, Write},
    path::{Path, PathBuf},
};

use allod_api::ShowStatus;
use allod_core::failure::{Failure, NodeRefusal};
use allod_crypto::Phrase;
use allod_home::passphrase::{CREDENTIAL, Prompt, read_file};
use allod_messages::Message;
use allod_platform::{
    file::{others_can_read, secret_text},
    service, terminal,
};
use allod_protocol::model::refusal::Code;
use zeroize::Zeroizing;

use super::{
    Session,
    error::{CliError, Done},
    screen::Screen,
};

/// The most that is read of a recovery phrase, far more than 24 words take.
const PHRASE_MAX_BYTES: u64 = 4_096;

/// How a command gets its confirmation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consent {
    /// `--yes`.
    Given,
    /// There is a person to ask.
    Asked,
    /// There is no `--yes` and no terminal. Other errors are reported first.
    Missing,
}

impl Consent {
    /// Fails if there is neither `--yes` nor a person to ask.
    pub fn required(self) -> Done<Self> {
        if self == Self::Missing { Err(CliError::usage("cli-needs-yes")) } else { Ok(self) }
    }

    /// Like [`Consent::required`], but a node that is not running is reported first.
    pub async fn required_by_node(self, session: &Session) -> Done<Self> {
        if self == Self::Missing {
            session.json(ShowStatus::new()).await?;
        }
        self.required()
    }
}

/// Whether stdin and stderr are a terminal, so that a person can answer questions.
#[must_use]
pub fn has_terminal() -> bool {
    io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Whether the command was started at a terminal, with some of its streams redirected or not.
#[must_use]
pub fn is_attended() -> bool {
    io::stdin().is_terminal() || io::stderr().is_terminal()
}

/// Whether a terminal can show a question and take an answer, whatever stdin is.
fn has_keyboard() -> bool {
    io::stderr().is_terminal() && terminal::is_present()
}

/// Asks for the passphrase when the daemon needs it, if there is someone to ask.
#[must_use]
pub fn prompt(question: String) -> Option<Prompt> {
    has_keyboard().then(|| -> Prompt {
        Box::new(move || terminal::interrupted_after(|| ask_unseen(&question)).map(Zeroizing::new))
    })
}

/// Whether `--yes` was given or a person can be asked.
#[must_use]
pub fn consent(yes: bool) -> Consent {
    match (yes, has_terminal()) {
        (true, _) => Consent::Given,
        (false, true) => Consent::Asked,
        (false, false) => Consent::Missing,
    }
}

/// Asks yes or no, and takes an empty answer as no. Fails without asking if the preceding output was not read.
pub async fn confirm(session: &Session, message: impl Into<Message>) -> Done<bool> {
    let screen = &session.screen;
    screen.still_read().map_err(|_| CliError::failed(Code::Failed, "cli-question-unseen"))?;
    let question = format!("{} {} ", screen.text(message), screen.text("ask-yes-no"));
    loop {
        let answer = line(question.clone()).await?.trim().to_lowercase();
        match answer.as_str() {
            "" | "n" | "no" | "non" => return Ok(false),
            "y" | "yes" | "o" | "oui" => return Ok(true),
            _ => screen.note(&screen.text("ask-again")),
        }
    }
}

/// Like [`confirm`], but asks nothing after `--yes`, and fails on a no.
pub async fn confirm_or_end(session: &Session, consent: Consent, message: impl Into<Message>) -> Done {
    if consent.required()? == Consent::Given || confirm(session, message).await? {
        return Ok(());
    }
    Err(CliError::failed(Code::Declined, "cli-not-confirmed"))
}

/// Asks for a line, with echo.
pub async fn line(question: String) -> Done<String> {
    blocking(move || {
        // Stderr is not locked during the wait, since Ctrl-C prints to it too.
        write!(io::stderr(), "{question}")?;
        io::stderr().flush()?;
        let mut answer = String::new();
        if io::stdin().lock().read_line(&mut answer)? == 0 {
            return Err(io::ErrorKind::Interrupted.into());
        }
        Ok(answer.trim_end_matches(['\n', '\r']).to_owned())
    })
    .await
}

/// Where a passphrase comes from.
#[derive(Clone, Debug)]
pub enum Source {
    File(PathBuf),
    Terminal,
}

impl Source {
    /// The file that was named, else systemd's credential, else the terminal.
    pub fn find(file: Option<&Path>) -> Done<Self> {
        if let Some(file) = file {
            return Ok(Self::File(file.to_owned()));
        }
        let credential = service::credentials().map(|directory| directory.join(CREDENTIAL));
        if let Some(credential) = credential.filter(|path| path.exists()) {
            return Ok(Self::File(credential));
        }
        if has_keyboard() {
            return Ok(Self::Terminal);
        }
        Err(CliError::failed(Code::Locked, "cli-no-terminal"))
    }

    /// Like [`Source::find`], for a new passphrase. `option` is the option that would name its file.
    pub fn find_new(file: Option<&Path>, option: &'static str) -> Done<Self> {
        Self::find(file).map_err(|_| CliError::failed(Code::Locked, msg!("cli-no-new-passphrase", option)))
    }

    /// Reads the passphrase of an existing vault.
    pub async fn read(&self, screen: &Screen, question: String) -> Done<Zeroizing<String>> {
        match self {
            Self::File(path) => {
                warn_of_open_file(screen, path);
                Ok(read_file(path)?)
            }
            Self::Terminal => hidden(question).await,
        }
    }

    /// Reads a new passphrase, which must be typed twice at a terminal.
    ///
    /// # Errors
    /// As [`Source::read`], and if the passphrase is invalid or the two entries differ.
    pub async fn read_new(&self, screen: &Screen) -> Done<Zeroizing<String>> {
        let new = allod_home::passphrase::checked(self.read(screen, screen.text("ask-new-passphrase")).await?)?;
        if matches!(self, Self::Terminal) && hidden(screen.text("ask-passphrase-again")).await? != new {
            return Err(CliError::failed(Code::Locked, "cli-passphrases-differ"));
        }
        Ok(new)
    }
}

/// Warns if other users can read this passphrase file.
pub fn warn_of_open_file(screen: &Screen, path: &Path) {
    if others_can_read(path) {
        screen.remark(msg!("passphrase-file-open", path = path.display().to_string()));
    }
}

/// Asks for a secret, without echo.
pub async fn hidden(question: String) -> Done<Zeroizing<String>> {
    blocking(move || terminal::unseen(|| ask_unseen(&question)).map(Zeroizing::new)).await
}

fn ask_unseen(question: &str) -> io::Result<String> {
    terminal::write(question).and_then(|()| rpassword::read_password())
}

/// Reads the 24 words from this file, or else from the terminal or a piped stdin.
pub async fn phrase(session: &Session, file: Option<&Path>) -> Done<Zeroizing<String>> {
    let read = |from: &mut dyn Read| {
        // The buffer is allocated once, since growing would leave unwiped copies in memory.
        let mut bytes = Zeroizing::new(Vec::with_capacity(PHRASE_MAX_BYTES as usize + 1));
        from.take(PHRASE_MAX_BYTES).read_to_end(&mut bytes)?;
        secret_text(&bytes).ok_or_else(|| io::Error::new(io::ErrorKind::InvalidData, "it is not UTF-8"))
    };
    if let Some(path) = file {
        return File::open(path).and_then(|mut file| read(&mut file)).map_err(|error| CliError::file(path, &error));
    }
    if io::stdin().is_terminal() {
        if !io::stderr().is_terminal() {
            return Err(CliError::failed(Code::Locked, "cli-no-terminal"));
        }
        let text = hidden(session.screen.text("ask-phrase")).await?;
        // A typing mistake is reported before the person chooses a new passphrase.
        Phrase::parse(&text).map_err(|error| Failure::from(NodeRefusal::bad_phrase(error)))?;
        return Ok(text);
    }
    Ok(read(&mut io::stdin().lock())?)
}

async fn blocking<T: Send + 'static>(ask: impl FnOnce() -> io::Result<T> + Send + 'static) -> Done<T> {
    let asked = tokio::task::spawn_blocking(ask).await;
    Ok(asked.map_err(|_| CliError::Interrupted)??)
}

/// The prompt for the passphrase, which names the home.
pub fn passphrase_question(session: &Session) -> String {
    session.screen.text(msg!("ask-passphrase", home = session.home.display().to_string()))
}
