//! `phone` serves the app, a relay and an invented shop on loopback, so that anybody can try them
//! in a browser.

use std::{
    io::{self, BufRead, BufReader},
    net::{Ipv4Addr, TcpListener},
    process::{Child, Command, Stdio},
};

use crate::{
    shell::{self, Done, cargo, json_text, output},
    site::Site,
    web::{self, Build},
};

const ASK: &str = "--ask contact/me/name --ask contact/me/street --ask contact/me/postcode --ask contact/me/city \
    --optional contact/me/phone --purpose delivery --for 1y";

/// A program that is ended with this value.
struct Started(Child);

impl Started {
    /// Starts a program, and waits for the line with which it says that it is ready.
    fn new(command: &mut Command) -> Done<Self> {
        let mut started = Self(
            command
                .stdin(Stdio::null())
                .stdout(Stdio::piped())
                .stderr(Stdio::null())
                .spawn()?,
        );
        let printed = started.0.stdout.as_mut().ok_or("It has no output.")?;
        if BufReader::new(printed).read_line(&mut String::new())? == 0 {
            return Err(format!("Failed: {command:?}").into());
        }
        Ok(started)
    }
}

impl Drop for Started {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

pub fn run() -> Done {
    let app = web::build(Build::Quick)?;
    shell::run(&mut cargo("build"))?;
    let homes = shell::target().join("phone-trial");
    shell::empty_folder(&homes)?;
    let allod = |home: &str, line: &str| {
        let mut command = shell::command(shell::target().join("debug/allod"), "--json --home");
        command.arg(homes.join(home)).args(line.split_whitespace());
        command
    };
    let site = Site::serve(&app)?;
    let address = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
    let _relay = Started::new(&mut allod(
        "relay",
        &format!("relay serve --url http://{address} --listen {address}"),
    ))?;
    output(allod("shop", "init --kind company --no-passphrase --name").arg("Corner Shop"))?;
    let _shop = Started::new(&mut allod("shop", "run --listen /ip4/127.0.0.1/tcp/0"))?;
    output(&mut allod(
        "shop",
        &format!("relay add http://{address} --yes"),
    ))?;
    output(&mut allod("shop", &format!("admin app {}", site.url)))?;
    let code = output(&mut allod("shop", &format!("code add {ASK}")))?;
    let page = output(&mut allod("shop", "open --print"))?;
    println!(
        "\nAs the customer, open this link in a narrow browser window. It is what the shop's QR code holds:\n"
    );
    println!(
        "{}\n",
        json_text(&code, "link").ok_or("The shop made no code.")?
    );
    println!(
        "As Corner Shop, open this one within a minute:\n\n{}\n",
        json_text(&page, "url").unwrap_or_default()
    );
    println!(
        "The relay is http://{address}. Only this computer can reach any of them. Press Enter to stop."
    );

    // Without a terminal, it runs until it is killed.
    if io::stdin().read_line(&mut String::new())? == 0 {
        loop {
            std::thread::park();
        }
    }
    Ok(())
}
