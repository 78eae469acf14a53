//! The `code` command, which makes, shows and withdraws a company's counter codes.

use std::path::PathBuf;

use allod_api::{AddCode, CodeJson, ListCodes, RemoveCode, ReviewJson};
use allod_protocol::model::{id::some_of, refusal::Refusal};
use clap::{Args, Subcommand};

use crate::{
    pairing::{RequestArgs, pictures::Pictures},
    review,
    terminal::{CliError, Done, Pages, PagingArgs, Row, Screen, Session, answers, forms, joined::Joined, notes::Notes},
};

commands! {
    Code(CodeArgs) => code,
        Notes::items::<CodeJson>().example("allod code add --ask contact/me/email --purpose delivery --png code.png");
}

#[derive(Args)]
pub struct CodeArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long, value_name = "FILE", global = true)]
    png: Option<PathBuf>,
    #[arg(long, value_name = "FILE", global = true)]
    svg: Option<PathBuf>,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
enum Action {
    Add {
        #[command(flatten)]
        request: Box<RequestArgs>,
        #[arg(long, value_name = "MULTIADDR")]
        front: Vec<String>,
    },
    Show {
        code: String,
    },
    Remove {
        code: String,
    },
}

async fn code(session: &Session, args: CodeArgs) -> Done {
    run(session, args).await?;
    review::say(session, &ReviewJson { codes: review::to_mention(session).await.codes, ..ReviewJson::default() })
}

async fn run(session: &Session, args: CodeArgs) -> Done {
    let answer = match &args.action {
        Some(Action::Add { request, front }) => session.json(AddCode::new().ask(request.json()?).front(front)).await?,
        Some(Action::Show { code }) => named(session, Some(code)).await?,
        Some(Action::Remove { code }) => return session.order(RemoveCode::new(code), "code-removed").await,
        None if args.png.is_some() || args.svg.is_some() => named(session, None).await?,
        None => return Pages::whole(session, ListCodes::new(), &args.page).show(row, "code-none").await,
    };
    let code: CodeJson = answers::read(&answer)?;
    let text = forms::text(&code.code);
    let pictures = Pictures::of(&text, args.png.as_deref(), args.svg.as_deref())?;
    session.end_if_json(&answer)?;
    if review::to_mention(session).await.codes.iter().any(|off| off.code == code.id) {
        return pictures.show(session, format!("{text}\n"), "code-too-small");
    }
    let id = forms::short(&code.id);
    let (how, reach) = (session.text(msg!("code-how", id)), session.text(format!("code-reach-{}", code.reach)));
    let risk = code.risk.as_ref().map(|risk| session.text(format!("code-risk-{risk}")) + "\n").unwrap_or_default();
    pictures.show(session, format!("{text}\n\n{how}\n{reach}\n{risk}"), "code-too-small")
}

/// The code whose id begins like this, or else the only one.
async fn named(session: &Session, beginning: Option<&str>) -> Done<serde_json::Value> {
    let mut codes = session.call(ListCodes::new()).await?.items;
    codes.retain(|code| code.id.starts_with(beginning.unwrap_or_default()));
    let fits = some_of(codes.iter().map(|code| code.id.clone()));
    match (&codes[..], beginning.map(str::to_owned)) {
        ([code], _) => answers::to_json(code),
        ([], Some(id)) => Err(Refusal::NoSuchCode { id }.into()),
        (_, Some(beginning)) => Err(Refusal::Ambiguous { beginning, fits }.into()),
        ([], None) => Err(CliError::usage("code-none-to-draw")),
        ([newest, ..], None) => Err(CliError::usage(msg!("code-which", id = forms::short(&newest.id)))),
    }
}

fn row(screen: &Screen, code: &CodeJson) -> Row {
    let asked = code.ask.iter().flat_map(|ask| {
        let optional = |selector| screen.text(msg!("optional", selector = forms::text(selector)));
        ask.selectors.iter().map(forms::text).chain(ask.optional.iter().map(optional))
    });
    let risk = code.risk.iter().map(|risk| screen.term("code-only", risk.as_str()));
    let reach = [screen.term("code-from", &code.reach)].into_iter().chain(risk).joined(", ");
    row! {
        "code-column-id" => forms::short(&code.id),
        "column-since" => screen.day(&code.made),
        "code-column-asks" => forms::cell(asked.joined(", ")),
        "column-purpose" => code.ask.as_ref().map(|ask| screen.purpose(&ask.purpose)).unwrap_or_default(),
        "code-column-reach" => reach,
    }
}
