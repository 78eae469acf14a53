//! The `checkout` command, which sets up a web shop's checkout and writes the files for its website.

use std::{
    fs,
    io::ErrorKind,
    path::{Path, PathBuf},
};

use allod_api::{CheckoutJson, RemoveCheckout, SetCheckout, ShowCheckout, SiteFileJson};
use allod_cli::terminal::{
    CliResult, Consent, Session,
    error::AtPath,
    formatting::{parse_duration_option, safe_text},
    new_file::reject_home_file,
    screen::{end_if_json, print, print_message},
};
use clap::{Args, Subcommand};

use crate::{commands::review, wordpress_plugin};

/// Where `set` writes the files if no place is named.
const DEFAULT_FOLDER: &str = "well-known";
const DAY_S: u64 = 86_400;

#[derive(Args)]
pub struct CheckoutArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    places: Places,
}

// Where the files are written.
#[derive(Args)]
struct Places {
    #[arg(long = "to", value_name = "DIR", global = true)]
    folder: Option<PathBuf>,
    #[arg(long, value_name = "ZIP", global = true)]
    wordpress: Option<PathBuf>,
}

#[derive(Subcommand)]
enum Action {
    Set {
        page: String,
        #[arg(long = "for", value_name = "DURATION")]
        lasts: Option<String>,
        #[arg(long)]
        invoices: bool,
    },
    Remove {
        #[command(flatten)]
        consent: Consent,
    },
}

pub async fn checkout(session: &Session, args: CheckoutArgs) -> CliResult {
    let mut places = args.places;

    let checkout = match args.action {
        Some(Action::Remove { consent }) => return remove(session, &consent, &places).await,
        Some(Action::Set {
            page,
            lasts,
            invoices,
        }) => {
            if places.wordpress.is_none() {
                places.folder.get_or_insert_with(|| DEFAULT_FOLDER.into());
            }
            let lasts = parse_duration_option("--for", lasts.as_deref())?;
            let request = SetCheckout::new(page)
                .lasts_s(lasts.map(|lasts| lasts.as_secs()))
                .invoices(invoices);
            session.call(request).await?
        }
        None => session.call(ShowCheckout::new().unchecked(true)).await?,
    };
    places.write(&checkout.files)?;

    // The folder may be the website's own, so the check comes after the writing.
    let checkout = session.call_or_print_json(ShowCheckout::new()).await?;
    print_settings(&checkout)?;
    places.print_written()?;
    print_check(&checkout, &places)?;
    review::print_pending_codes(&review::fetch_pending(session).await)
}

async fn remove(session: &Session, consent: &Consent, places: &Places) -> CliResult {
    consent.confirm("checkout-remove-ask").await?;
    let removed = session.call(RemoveCheckout::new()).await?;
    places.write(&removed.files)?;
    end_if_json(&removed)?;

    print_message("checkout-removed")?;
    if removed.files.is_empty() {
        return Ok(());
    }
    places.print_written()
}

fn print_settings(checkout: &CheckoutJson) -> CliResult {
    let days = checkout.lasts_s.div_ceil(DAY_S);
    print_message(msg!("checkout-summary", page = &checkout.page, days))?;

    if checkout.carriers.is_empty() {
        print_message("checkout-no-carrier")?;
    } else {
        let names = checkout.carriers.join(", ");
        print_message(msg!("checkout-carriers", names))?;
    }
    if checkout.invoices {
        print_message("checkout-with-invoices")?;
    }
    Ok(())
}

/// Prints the tag, what the website serves, and what is left to do.
fn print_check(checkout: &CheckoutJson, places: &Places) -> CliResult {
    if places.wordpress.is_none() {
        print_message("checkout-tag")?;
        print(&format!("  {}", safe_text(&checkout.tag)))?;
    }

    let Some((id, url)) = checkout.first_problem() else {
        return print_message(msg!("checkout-published", site = &checkout.site));
    };
    print_message(msg!(id, url))?;
    if places.folder.is_none() && places.wordpress.is_none() {
        print_message("checkout-write-again")
    } else {
        print_message("checkout-check-later")
    }
}

impl Places {
    fn write(&self, files: &[SiteFileJson]) -> CliResult {
        if files.is_empty() {
            return Ok(());
        }

        if let Some(folder) = &self.folder {
            fs::create_dir_all(folder).at_path(folder)?;
            for file in files {
                write_site_file(folder, file)?;
            }
        }

        if let Some(path) = &self.wordpress {
            reject_home_file(path)?;
            fs::write(path, wordpress_plugin::pack(files)).at_path(path)?;
        }
        Ok(())
    }

    fn print_written(&self) -> CliResult {
        if let Some(folder) = &self.folder {
            print_message(msg!("checkout-wrote-files", folder = folder.display()))?;
        }
        if let Some(file) = &self.wordpress {
            print_message(msg!("checkout-wrote-plugin", file = file.display()))?;
        }
        Ok(())
    }
}

/// Writes a file that a web server must be able to read, so it is not made private.
fn write_site_file(folder: &Path, file: &SiteFileJson) -> CliResult {
    let path = folder.join(Path::new(&file.name).file_name().unwrap_or_default());
    if file.name != SiteFileJson::HTACCESS {
        return fs::write(&path, &file.text).at_path(&path);
    }

    let existing = match fs::read_to_string(&path) {
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        read => read.at_path(&path)?,
    };
    fs::write(&path, with_block(&existing, &file.text)).at_path(&path)
}

/// Adds a block to a file that may have other settings. It replaces an earlier block, which it
/// knows by its first and last line.
fn with_block(existing: &str, block: &str) -> String {
    let first = block.lines().next().unwrap_or_default();
    let last = block.lines().last().unwrap_or_default();

    if let Some((before, rest)) = existing.split_once(first)
        && let Some((_, after)) = rest.split_once(last)
    {
        return format!("{before}{}{after}", block.trim_end());
    }
    if existing.is_empty() || existing.ends_with('\n') {
        format!("{existing}{block}")
    } else {
        format!("{existing}\n{block}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shops_own_apache_settings_are_kept() {
        let once = with_block("own", "# BEGIN\nold\n# END\n") + "later\n";
        assert_eq!(
            with_block(&once, "# BEGIN\nnew\n# END\n"),
            "own\n# BEGIN\nnew\n# END\nlater\n"
        );
    }
}
