//! Parses the command line, runs the command, and returns the exit code.

mod help;
mod usage;

use std::{
    cell::RefCell, ffi::OsString, path::PathBuf, process::ExitCode, sync::Arc, time::Duration,
};

use allod::runtime::daemon::{DaemonConfig, Passphrase};
use allod_cli::{
    CliCommand, Runnable, Running, asks, assistants,
    node::RunArgs,
    relays,
    terminal::{
        Session, cancel_interrupted_command,
        error::{CliError, CliResult},
        prompt::{self, passphrase_question},
        screen::{
            self, OutputFormat, eprint_line, eprint_line_unless_json, is_json, join_with_hint,
            lang, translate,
        },
    },
};
use allod_client::Client;
use allod_connect::system_proxy::Variables;
use allod_data_folder::{
    config::{GatewaySettings, Settings},
    passphrase::PassphraseSources,
};
use allod_messages::{Messages, failure::error_json};
use allod_platform::{
    desktop, process, sandbox,
    signals::{ShutdownCause, Signals, StopSignal},
};
use allod_runtime::failure::{Failure, NodeRefusal};
use allod_text::untrusted::plain_json;
use clap::{ArgMatches, Command, FromArgMatches, Parser, Subcommand, ValueEnum};
use tokio::runtime;

use crate::{
    control,
    demo::{DemoAction, DemoArgs, DemoCommand, story as demo},
    modules::{self, Modules},
    rescue,
    restart::Restarter,
    run::{Ending, RunOptions},
};

#[derive(Parser)]
#[command(
    name = "allod",
    version,
    disable_help_subcommand = true,
    subcommand_required = true,
    arg_required_else_help = true
)]
struct Arguments {
    #[arg(long, global = true, value_name = "DIR")]
    home: Option<PathBuf>,
    #[arg(long, global = true)]
    json: bool,
    #[arg(long, global = true, ignore_case = true)]
    lang: Option<Language>,
}

/// A language of sentences and tables.
#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
enum Language {
    En,
    Fr,
}

/// The commands that describe all others.
#[derive(Subcommand)]
enum HelpCommand {
    Completions(help::Completions),
    Man(help::Man),
}

/// Runs the program with these modules and the process's arguments.
pub fn main(modules: &'static Modules) -> ExitCode {
    modules.install();
    let raw_arguments: Vec<OsString> = std::env::args_os().skip(1).collect();
    if let [verb, job] = raw_arguments.as_slice()
        && verb == sandbox::VERB
    {
        sandbox::serve(&control::jobs(), &job.to_string_lossy());
    }

    process::prepare();
    let mut typed = usage::with_help_as_option(allod_platform::shell::arguments());
    // A start without arguments on a desktop opens the page.
    if typed.len() == 1 && desktop::has_display() {
        typed.push("open".into());
    }

    let form = if usage::has_json_flag(&typed) {
        OutputFormat::Json
    } else {
        OutputFormat::Text
    };
    let language =
        usage::find_lang_option(&typed).unwrap_or_else(allod_data_folder::language::of_system);
    screen::init(form, language);

    // A panic is printed once, in the requested form, by the code that catches it.
    std::panic::set_hook(Box::new(|_| ()));
    let outcome = std::panic::catch_unwind(|| parse_and_run(typed))
        .unwrap_or_else(|payload| Err(CliError::internal(panic_message(&payload))));
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            print_error(&error);
            ExitCode::from(error.exit_code())
        }
    }
}

fn panic_message(payload: &Box<dyn std::any::Any + Send>) -> String {
    if let Some(text) = payload.downcast_ref::<String>() {
        return text.clone();
    }
    match payload.downcast_ref::<&str>() {
        Some(text) => (*text).to_owned(),
        None => String::new(),
    }
}

/// Prints an error on stderr, as two lines or as one JSON object.
fn print_error(error: &CliError) {
    match error {
        CliError::Failed(failure) if is_json() => {
            eprint_line(&plain_json(&failure.to_json().to_string()))
        }
        CliError::Failed(failure) => eprint_line(&join_with_hint(failure.message_and_hint(lang()))),
        CliError::Interrupted | CliError::Terminated(_) => {
            eprint_line_unless_json(&format!("\n{}", translate("interrupted")))
        }
        CliError::Finished | CliError::PipeClosed | CliError::Reported(_) => {}
    }
}

/// Parses the command line. Returns the typed arguments, and clap's raw matches too.
fn parse(
    command: &mut Command,
    typed: &[OsString],
) -> Result<(Arguments, ArgMatches), clap::Error> {
    let matches = command.try_get_matches_from_mut(typed)?;
    Ok((Arguments::from_arg_matches(&matches)?, matches))
}

/// Parses the arguments, and runs the command that they name.
fn parse_and_run(typed: Vec<OsString>) -> CliResult {
    let lang = lang();
    // Formatting the help takes longer than most commands do, so only a line that needs it pays for
    // it.
    let Ok((arguments, matches)) = parse(&mut help::grammar(), &typed) else {
        let mut command = if typed.iter().any(|word| word == "--help") {
            help::detailed_command(lang)
        } else {
            help::localized_command(lang)
        };
        let error = parse(&mut command, &typed)
            .err()
            .expect("the texts change no rule");
        return usage::handle_parse_error(&error, &typed, &command);
    };

    let home = resolve_home(arguments.home)?;
    // Some commands connect by themselves.
    allod_daemon::server::system_proxy::recall(&home);
    let session = Session {
        client: Client::for_command(&home)
            .with_lang(lang)
            .with_system_proxy(proxy_variables()),
        home,
        on_interrupt: RefCell::new(None),
    };
    match HelpCommand::from_arg_matches(&matches) {
        Ok(HelpCommand::Completions(args)) => return help::print_completions(args),
        Ok(HelpCommand::Man(args)) => return help::run_man(args),
        Err(_) => {}
    }
    if let Ok(DemoCommand::Demo(args)) = DemoCommand::from_arg_matches(&matches) {
        return run_demo(&session, args);
    }

    let words = usage::command_words(&matches);
    if handles_secrets(&words.join(" ")) {
        process::protect_memory().map_err(CliError::internal)?;
    }
    if let Some(commands) = modules::find_commands(&words) {
        let running = run_with_hooks(&session, &words, commands.run(&session, &matches));
        return run_client_command(&session, running);
    }

    match CliCommand::from_arg_matches(&matches).map_err(CliError::internal)? {
        CliCommand::Run(args) => run_daemon(&session, args),
        // A relay watches for signals itself. Its fetches of sellers' files are not waited for.
        CliCommand::Relay(args) if args.is_serve() => {
            let runtime = multi_thread_runtime()?;
            let outcome = runtime.block_on(relays::relay(&session, args));
            runtime.shutdown_background();
            outcome
        }
        command => run_client_command(&session, async {
            if rescue::is_needed(&session, &command).await {
                return unless_finished(rescue::run(&session, command).await);
            }
            run_with_hooks(&session, &words, CliCommand::run(&session, command)).await
        }),
    }
}

/// Whether the passphrase, the recovery phrase or a company's secret passes through this process.
fn handles_secrets(command: &str) -> bool {
    let commands = [
        "init",
        "start",
        "restart",
        "unlock",
        "passphrase",
        "backup restore",
        "device move",
        "admin store",
    ];
    commands.iter().any(|words| command.starts_with(words))
}

/// Runs a node in this process until it stops. It watches for signals itself.
fn run_daemon(session: &Session, args: RunArgs) -> CliResult {
    if args.check {
        Settings::load(&session.home)?;
        return Ok(());
    }

    let runtime = multi_thread_runtime()?;
    let is_shard =
        Settings::load(&session.home).is_ok_and(|settings| settings.store.postgres.is_some());
    let has_parent = args.first_visit && is_json();

    let options = run_options(session, args);
    process::leave_working_folder();
    let outcome = runtime.block_on(crate::run::run(options));
    let outcome = outcome.map_err(|failure| match failure.id {
        // The usual advice is a new home from a backup, which would stand outside the company.
        "damaged" | "node-store-damaged" if is_shard => {
            let column = "sealed".to_owned();
            NodeRefusal::DatabaseDamaged { column }.into()
        }
        _ => failure,
    });

    // The runtime waits for its threads, and one of them may be waiting for a reader.
    sandbox::stop_all();
    if is_shard {
        // Another may be waiting for a database that hangs.
        runtime.shutdown_timeout(Duration::from_secs(1));
    }

    match outcome {
        Ok(Ending::Restart(mut command)) => {
            process::replace_with(&mut command).map_err(CliError::internal)
        }
        Ok(Ending::Stop(ShutdownCause::Interrupted)) => Err(CliError::Interrupted),
        Ok(Ending::Stop(ShutdownCause::Requested | ShutdownCause::Terminated)) => Ok(()),
        Err(failure) if has_parent => Err(report_to_parent(&failure)),
        Err(failure) => Err(failure.into()),
    }
}

/// Runs an ordinary command on one thread, until it is done or a signal ends it.
fn run_client_command(session: &Session, command: impl Future<Output = CliResult>) -> CliResult {
    let runtime = runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(CliError::internal)?;
    let outcome = runtime.block_on(async {
        tokio::select! {
            outcome = command => outcome,
            error = wait_for_stop_signal() => {
                cancel_interrupted_command(session).await;
                Err(error)
            }
        }
    });

    // A thread that waits for a line from the terminal is not waited for.
    runtime.shutdown_background();
    allod_platform::terminal::restore_terminal();
    outcome
}

/// Runs a command with the steps around it. Before, it asks for the passphrase if an assistant
/// makes that necessary. Afterwards, it reminds of open asks.
async fn run_with_hooks(session: &Session, words: &[&str], command: Running<'_>) -> CliResult {
    assistants::prompt_for_passphrase_if_needed(session, &words.join(" ")).await?;

    let outcome = unless_finished(command.await);
    if outcome.is_ok() && modules::notes(words).reminds_of_asks {
        asks::remind_of_open_asks(session).await;
    }
    outcome
}

/// A command that ends early after printing its JSON has succeeded.
fn unless_finished(outcome: CliResult) -> CliResult {
    match outcome {
        Err(CliError::Finished) => Ok(()),
        other => other,
    }
}

/// Runs `demo`, which never calls the node of the session's home.
fn run_demo(session: &Session, args: DemoArgs) -> CliResult {
    let runtime = multi_thread_runtime()?;
    let outcome = match args.action {
        Some(DemoAction::Customer { invitation }) => {
            runtime.block_on(demo::customer::run(session, invitation))
        }
        Some(DemoAction::Host) => runtime
            .block_on(crate::demo_host::run_host())
            .map_err(|failure| report_to_parent(&failure)),
        None => runtime.block_on(async {
            let afterwards = if args.keep {
                demo::DemoEnding::Keep
            } else {
                demo::DemoEnding::from_environment()
            };
            tokio::select! {
                biased;
                error = wait_for_stop_signal() => Err(error),
                outcome = demo::run(afterwards) => outcome,
            }
        }),
    };

    // A step that was interrupted, or a file that is being read, is not waited for.
    sandbox::stop_all();
    runtime.shutdown_background();
    outcome
}

/// Prints a failure for the command that started this process. With its id and facts, that command
/// can tell it from others, and say it in the user's language.
fn report_to_parent(failure: &Failure) -> CliError {
    eprint_line(&serde_json::json!(error_json(failure)).to_string());
    CliError::Reported(failure.code.exit_code())
}

/// Returns when a signal ends the command.
async fn wait_for_stop_signal() -> CliError {
    let Ok(mut signals) = Signals::listen() else {
        return std::future::pending().await;
    };
    match signals.next().await {
        StopSignal::Interrupt => CliError::Interrupted,
        // By convention, the exit code is 128 plus the signal's number.
        StopSignal::Terminate => CliError::Terminated(143),
        StopSignal::HangUp => CliError::Terminated(129),
    }
}

/// The daemon's runtime. It has two threads even on one core, so that answers do not wait for the
/// network's work.
fn multi_thread_runtime() -> CliResult<runtime::Runtime> {
    const THREADS_MIN: usize = 2;
    let threads = std::thread::available_parallelism()
        .map_or(THREADS_MIN, |cores| cores.get().max(THREADS_MIN));
    runtime::Builder::new_multi_thread()
        .worker_threads(threads)
        .enable_all()
        .build()
        .map_err(CliError::internal)
}

/// `--home`, else `ALLOD_HOME`, else the platform's data directory.
fn resolve_home(typed: Option<PathBuf>) -> CliResult<PathBuf> {
    let named = typed.or_else(|| std::env::var_os("ALLOD_HOME").map(PathBuf::from));
    if let Some(home) = named.filter(|home| !home.as_os_str().is_empty()) {
        return Ok(independent_path(home));
    }
    allod_platform::home::default_path().ok_or_else(|| CliError::usage("cli-no-home-directory"))
}

/// Makes a path absolute, so that it still leads there when the working folder's disk is gone.
fn independent_path(path: PathBuf) -> PathBuf {
    let path = std::path::absolute(&path).unwrap_or(path);
    // Only the part up to the last `..` is resolved, since the rest may not exist yet.
    let detour = path.ancestors().find(|part| part.ends_with(".."));
    let direct = detour.and_then(|detour| {
        let rest = path.strip_prefix(detour).ok()?;
        Some(allod_platform::file::canonical(detour).ok()?.join(rest))
    });
    direct.unwrap_or(path)
}

/// Turns the arguments of `run` into the options of a node.
fn run_options(session: &Session, mut args: RunArgs) -> RunOptions {
    // From here on a panic goes to the log, with its location.
    drop(std::panic::take_hook());
    if let Some(file) = &args.passphrase_file {
        prompt::warn_if_others_can_read(file);
    }

    // The node leaves the working folder.
    for path in [
        &mut args.passphrase_file,
        &mut args.tls_cert,
        &mut args.tls_key,
    ] {
        *path = path.take().map(independent_path);
    }
    let restarter = Restarter::new(&session.home, &args, lang(), is_json());

    let parts = DaemonConfig {
        gateway: GatewaySettings {
            address: args.gateway,
            tls_cert: args.tls_cert,
            tls_key: args.tls_key,
            announce: args.gateway_announce,
            private_webhooks: false,
        },
        listen: args.listen,
        announce: args.announce,
        passphrase: Passphrase::Sources(PassphraseSources {
            file: args.passphrase_file,
            prompt: prompt::passphrase_prompt(passphrase_question(session)),
        }),
        locked: args.locked,
        standby: args.standby,
        ..DaemonConfig::new(session.home.clone())
    };

    let mut options = RunOptions {
        config: parts,
        warn: None,
        json: is_json(),
        lang: lang(),
        first_visit: args.first_visit,
        restarter: restarter.map(Arc::new),
    };
    if !is_json() {
        options.warn = Some(Box::new(warn_of_older_copy));
    }
    options
}

/// Warns on stderr that this home is older than a state which these peers have seen. The log says
/// so too, but in English and without names.
fn warn_of_older_copy(peers: &[String]) {
    eprint_line(&join_with_hint(
        Messages::of(lang()).two_lines(msg!("doctor-peers-older", peers = peers.join(", "))),
    ));
}

/// This process's proxy variables, as the daemon reads them.
fn proxy_variables() -> String {
    let variables = Variables::from_environment();
    variables
        .as_ref()
        .map(Variables::encode)
        .unwrap_or_default()
}
