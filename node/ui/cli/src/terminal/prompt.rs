//! Prompts for a confirmation, a line or a passphrase.
//!
//! Without a terminal a prompt fails at once. Questions go to stderr and answers come from the
//! terminal, so that pipes stay free for data. Each prompt runs on its own thread, so that Ctrl-C
//! can end the command while it waits.

use std::{
    fs::File,
    io::{self, BufRead, IsTerminal, Read, Write},
    path::{Path, PathBuf},
};

use allod_api::{MAIL_ACCOUNT_CA_MAX_BYTES, ShowStatus};
use allod_crypto::Phrase;
use allod_data_folder::passphrase::{CREDENTIAL, Prompt, read_file};
use allod_messages::Message;
use allod_platform::{
    file::{decode_secret, others_can_read},
    service, terminal,
};
use allod_protocol::model::refusal::Code;
use allod_runtime::failure::NodeRefusal;
use tokio::task::spawn_blocking;
use zeroize::Zeroizing;

use super::{
    Session,
    error::{AtPath, CliError, CliResult},
    screen::{
        eprint_lines, eprint_message, eprint_unless_json, is_json, print_lines,
        require_stdout_open, translate,
    },
};
use crate::terminal::prompt;

/// The most that is read of a recovery phrase, far more than 24 words take.
const PHRASE_MAX_BYTES: usize = 4_096;

/// How a command gets its confirmation: from `--yes`, or else from a person at the terminal.
#[derive(clap::Args, Clone, Copy, Default)]
pub struct Consent {
    #[arg(long, short)]
    pub yes: bool,
}

impl Consent {
    /// Counts as `--yes` if there is nothing to confirm, as in a dry run.
    #[must_use]
    pub fn waived_if(self, is_harmless: bool) -> Self {
        Self {
            yes: self.yes || is_harmless,
        }
    }

    /// Whether a person will be asked.
    #[must_use]
    pub fn will_prompt(self) -> bool {
        !self.yes && has_terminal()
    }

    /// Whether there is neither `--yes` nor a person to ask. Other errors are reported first.
    #[must_use]
    pub fn is_missing(self) -> bool {
        !self.yes && !has_terminal()
    }

    /// Whether a person reads the output, or will be asked to confirm.
    #[must_use]
    pub fn has_human_reader(self) -> bool {
        self.will_prompt() || !is_json()
    }

    /// Fails if there is neither `--yes` nor a person to ask.
    pub fn require_obtainable(self) -> CliResult<Self> {
        if self.is_missing() {
            Err(CliError::usage("cli-needs-yes"))
        } else {
            Ok(self)
        }
    }

    /// Like [`Consent::require_obtainable`], but a node that is not running is reported first.
    pub async fn require_node_and_obtainable(self, session: &Session) -> CliResult<Self> {
        if self.is_missing() {
            session.call_raw(ShowStatus::new()).await?;
        }
        self.require_obtainable()
    }

    /// Prints what is to be confirmed. With `--json` it goes to stderr, and only if a person will
    /// be asked.
    pub fn preview(self, lines: &[String]) -> CliResult {
        if !is_json() {
            print_lines(lines)?;
        } else if self.will_prompt() {
            eprint_lines(lines);
        }
        Ok(())
    }

    /// Like [`require_yes`], but asks nothing after `--yes`.
    pub async fn confirm(self, question: impl Into<Message>) -> CliResult {
        if self.require_obtainable()?.yes {
            Ok(())
        } else {
            require_yes(question).await
        }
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
fn can_prompt_for_secret() -> bool {
    io::stderr().is_terminal() && terminal::is_present()
}

/// Returns a callback with which the daemon asks for the passphrase, or `None` without a terminal.
#[must_use]
pub fn passphrase_prompt(question: String) -> Option<Prompt> {
    if !can_prompt_for_secret() {
        return None;
    }
    Some(Box::new(move || {
        terminal::hidden_prompt_with_signals(|| read_without_echo(&question)).map(Zeroizing::new)
    }))
}

/// Asks yes or no, and takes an empty answer as no. Fails without asking if the preceding output
/// was not read.
pub async fn ask_yes_no(message: impl Into<Message>) -> CliResult<bool> {
    require_stdout_open().map_err(|_| CliError::failed(Code::Failed, "cli-question-unseen"))?;
    let question = format!("{} {} ", translate(message), translate("ask-yes-no"));
    loop {
        let answer = ask_line(question.clone()).await?;
        match answer.trim().to_lowercase().as_str() {
            "" | "n" | "no" | "non" => return Ok(false),
            "y" | "yes" | "o" | "oui" => return Ok(true),
            _ => eprint_message("ask-again"),
        }
    }
}

/// Like [`ask_yes_no`], but fails on a no.
pub async fn require_yes(question: impl Into<Message>) -> CliResult {
    if ask_yes_no(question).await? {
        Ok(())
    } else {
        Err(CliError::failed(Code::Declined, "cli-not-confirmed"))
    }
}

/// Asks for a line, with echo.
pub async fn ask_line(question: String) -> CliResult<String> {
    run_blocking_prompt(move || {
        // Stderr is not locked during the wait, since Ctrl-C prints to it too.
        write!(io::stderr(), "{question}")?;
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
pub enum PassphraseSource {
    File(PathBuf),
    Terminal,
}

impl PassphraseSource {
    /// Chooses `file` if there is one, else systemd's credential, else the terminal.
    ///
    /// # Errors
    /// None of the three is available.
    pub fn find(file: Option<&Path>) -> CliResult<Self> {
        if let Some(file) = file {
            return Ok(Self::File(file.to_owned()));
        }

        let credential =
            service::credentials_directory().map(|directory| directory.join(CREDENTIAL));
        if let Some(credential) = credential.filter(|path| path.exists()) {
            return Ok(Self::File(credential));
        }

        if can_prompt_for_secret() {
            return Ok(Self::Terminal);
        }
        Err(CliError::failed(Code::Locked, "cli-no-terminal"))
    }

    /// Like [`PassphraseSource::find`], for a new passphrase. `option` is the option that would
    /// name its file.
    pub fn find_new(
        no_passphrase: bool,
        file: Option<&Path>,
        option: &'static str,
    ) -> CliResult<Option<Self>> {
        if no_passphrase {
            return Ok(None);
        }
        match Self::find(file) {
            Ok(source) => Ok(Some(source)),
            Err(_) => Err(CliError::failed(
                Code::Locked,
                msg!("cli-no-new-passphrase", option),
            )),
        }
    }

    /// Reads the passphrase of an existing vault.
    pub async fn read(&self, question: String) -> CliResult<Zeroizing<String>> {
        match self {
            Self::File(path) => {
                warn_if_others_can_read(path);
                Ok(read_file(path)?)
            }
            Self::Terminal => ask_secret(question).await,
        }
    }
}

/// Reads a new passphrase, if it has a source. At a terminal it must be typed twice.
///
/// # Errors
/// As [`PassphraseSource::read`], and if the passphrase is invalid or the two entries differ.
pub async fn read_new_passphrase(
    source: Option<&PassphraseSource>,
) -> CliResult<Option<Zeroizing<String>>> {
    let Some(source) = source else {
        return Ok(None);
    };

    let entered = source.read(translate("ask-new-passphrase")).await?;
    let passphrase = allod_data_folder::passphrase::validate(entered)?;

    if matches!(source, PassphraseSource::Terminal) {
        let repeated = ask_secret(translate("ask-passphrase-again")).await?;
        if repeated != passphrase {
            return Err(CliError::failed(Code::Locked, "cli-passphrases-differ"));
        }
    }
    Ok(Some(passphrase))
}

/// Warns if other users can read this passphrase file.
pub fn warn_if_others_can_read(path: &Path) {
    if others_can_read(path) {
        eprint_unless_json(msg!("passphrase-file-open", path = path.display()));
    }
}

/// Asks for a secret, without echo.
pub async fn ask_secret(question: String) -> CliResult<Zeroizing<String>> {
    run_blocking_prompt(move || {
        terminal::hidden_prompt(|| read_without_echo(&question)).map(Zeroizing::new)
    })
    .await
}

fn read_without_echo(question: &str) -> io::Result<String> {
    terminal::write(question).and_then(|()| rpassword::read_password())
}

/// Reads the 24 words from this file, or else from the terminal or a piped stdin.
pub async fn read_recovery_phrase(file: Option<&Path>) -> CliResult<Zeroizing<String>> {
    if let Some(path) = file {
        return File::open(path)
            .and_then(|file| read_secret(file, PHRASE_MAX_BYTES))
            .at_path(path);
    }

    if io::stdin().is_terminal() {
        if !io::stderr().is_terminal() {
            return Err(CliError::failed(Code::Locked, "cli-no-terminal"));
        }
        let text = ask_secret(translate("ask-phrase")).await?;
        // A typing mistake is reported before the person chooses a new passphrase.
        Phrase::parse(&text).map_err(NodeRefusal::bad_phrase)?;
        return Ok(text);
    }
    Ok(read_secret(io::stdin().lock(), PHRASE_MAX_BYTES)?)
}

/// Reads a secret text, or its beginning if it is longer.
pub fn read_secret(reader: impl Read, max_bytes: usize) -> io::Result<Zeroizing<String>> {
    // The buffer is allocated once, since growing would leave unwiped copies in memory.
    let mut bytes = Zeroizing::new(Vec::with_capacity(max_bytes + 1));
    reader.take(max_bytes as u64).read_to_end(&mut bytes)?;
    decode_secret(&bytes)
        .ok_or_else(|| io::Error::new(io::ErrorKind::InvalidData, "it is not UTF-8"))
}

async fn run_blocking_prompt<T: Send + 'static>(
    ask: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> CliResult<T> {
    let answer = spawn_blocking(ask)
        .await
        .map_err(|_| CliError::Interrupted)?;
    Ok(answer?)
}

/// The prompt for the passphrase, which names the home.
pub fn passphrase_question(session: &Session) -> String {
    translate(msg!("ask-passphrase", home = session.home.display()))
}

/// Reads one byte more than the node takes, so that it refuses a file that was cut here.
pub fn read_secret_file(path: &Path) -> CliResult<Zeroizing<String>> {
    File::open(path)
        .and_then(|file| prompt::read_secret(file, MAIL_ACCOUNT_CA_MAX_BYTES + 1))
        .at_path(path)
}
