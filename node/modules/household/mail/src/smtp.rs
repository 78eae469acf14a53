//! Sends one mail by SMTP.
//!
//! The commands are sent one by one, since that is the only way to tell "certainly not sent" from
//! "maybe sent".

mod transport;

use std::{error::Error as _, io, net::Ipv4Addr};

use lettre::{
    Address,
    transport::smtp::{
        self,
        authentication::{Credentials, Mechanism},
        client::AsyncSmtpConnection,
        commands::{Data, Mail, Rcpt},
        extension::{ClientId, Extension, MailBodyParameter, MailParameter},
    },
};
use tokio::time::timeout;

use crate::{
    Account, Error, LoginRefusal, is_address,
    limits::{COMMAND_TIMEOUT, LOGIN_TIMEOUT, LOGOUT_TIMEOUT, SILENCE_MAX},
};

/// Recipients can read this name, so it is not the computer's.
const CLIENT_ID: ClientId = ClientId::Ipv4(Ipv4Addr::LOCALHOST);
const MECHANISMS: [Mechanism; 2] = [Mechanism::Plain, Mechanism::Login];

/// A connection that is logged in.
pub struct Smtp {
    connection: AsyncSmtpConnection,
    from: String,
}

/// Logs in, and sends a whole message to one recipient.
///
/// # Errors
/// As [`Smtp::connect`] and [`Smtp::send`].
pub async fn send(account: &Account, to: &str, mail: &[u8]) -> Result<(), Error> {
    Smtp::connect(account).await?.send(to, mail).await
}

impl Smtp {
    /// Connects with TLS and logs in.
    ///
    /// # Errors
    /// If the account has no SMTP server, or that is unreachable or untrusted, or refuses the
    /// login.
    pub async fn connect(account: &Account) -> Result<Self, Error> {
        let connection = timeout(LOGIN_TIMEOUT, Box::pin(log_in(account))).await??;
        Ok(Self {
            connection,
            from: account.address.clone(),
        })
    }

    /// Sends a whole message. After any error but [`Error::OutcomeUnknown`], it was surely not
    /// sent.
    ///
    /// # Errors
    /// [`Error::OutcomeUnknown`] if the mail was transmitted and no answer came. Any other if the
    /// server refused the mail, or the connection failed earlier.
    pub async fn send(mut self, to: &str, mail: &[u8]) -> Result<(), Error> {
        timeout(SILENCE_MAX, self.send_envelope(to, mail)).await??;

        let content = with_crlf(mail);
        let sending = timeout(COMMAND_TIMEOUT, self.connection.message(&content));
        let outcome = match sending.await {
            Ok(Ok(answer)) if answer.has_code(250) => Ok(()),
            Ok(Err(error)) if error.status().is_some() => Err(command_error(&error)),
            _ => return Err(Error::OutcomeUnknown),
        };
        self.quit().await;
        outcome
    }

    /// Says goodbye, without waiting long for the answer.
    pub async fn quit(mut self) {
        let _ = timeout(LOGOUT_TIMEOUT, self.connection.quit()).await;
    }

    /// Sends `MAIL`, `RCPT` and `DATA`, after which the server expects the mail.
    async fn send_envelope(&mut self, to: &str, mail: &[u8]) -> Result<(), Error> {
        let address = |text: &str| match text.parse::<Address>() {
            Ok(address) if is_address(text) => Ok(address),
            _ => Err(Error::rejected(b"501 bad address")),
        };
        let from = address(&self.from)?;
        let to = address(to)?;

        let connection = &mut self.connection;
        let mut options = Vec::new();
        if !mail.is_ascii()
            && connection
                .server_info()
                .supports_feature(Extension::EightBitMime)
        {
            options.push(MailParameter::Body(MailBodyParameter::EightBitMime));
        }

        connection
            .command(Mail::new(Some(from), options))
            .await
            .map_err(|error| command_error(&error))?;
        connection
            .command(Rcpt::new(to, Vec::new()))
            .await
            .map_err(|error| command_error(&error))?;
        let answer = connection
            .command(Data)
            .await
            .map_err(|error| command_error(&error))?;

        // The code 354 asks for the mail's content.
        // After any other answer, the server would take the mail's lines for commands.
        if answer.has_code(354) {
            Ok(())
        } else {
            Err(Error::Misbehaved)
        }
    }
}

/// Connects to the account's SMTP server with TLS, and logs in with its password.
async fn log_in(account: &Account) -> Result<AsyncSmtpConnection, Error> {
    let password = account.password.as_ref().ok_or(Error::NoPassword)?;
    let server = account.smtp.as_ref().ok_or(Error::Unreachable)?;
    let transport = Box::new(transport::open(server, account.ca.as_deref()).await?);
    let connecting = AsyncSmtpConnection::connect_with_transport(transport, &CLIENT_ID);
    let mut connection = connecting.await.map_err(|error| connection_error(&error))?;

    let server_info = connection.server_info();
    if server_info.get_auth_mechanism(&MECHANISMS).is_none() {
        let has_oauth = server_info.supports_auth_mechanism(Mechanism::Xoauth2);
        return Err(if has_oauth {
            Error::NeedsOauth
        } else {
            Error::Misbehaved
        });
    }

    let credentials = Credentials::new(account.user.clone(), password.0.clone());
    match connection.auth(&MECHANISMS, &credentials).await {
        Ok(_) => Ok(connection),
        Err(error) => Err(match command_error(&error) {
            Error::Rejected(reason) => {
                Error::login_refused(classify_refusal(&reason), &reason, &account.user, password)
            }
            other => other,
        }),
    }
}

/// Reads the code with which the reason for a refused login begins (RFC 4954).
fn classify_refusal(reason: &str) -> LoginRefusal {
    if reason.starts_with("535") {
        LoginRefusal::Credentials
    } else if reason.starts_with('4') {
        LoginRefusal::Busy
    } else {
        LoginRefusal::Unclear
    }
}

/// The error for a command that failed, with the server's reason if it gave one.
fn command_error(error: &smtp::Error) -> Error {
    let Some(code) = error.status() else {
        return connection_error(error);
    };
    let reason = error.source().map(ToString::to_string).unwrap_or_default();
    Error::rejected(format!("{code} {reason}").as_bytes())
}

/// Classifies an SMTP failure by its cause: an I/O or TLS error, a malformed response, or else an
/// unreachable server.
fn connection_error(error: &smtp::Error) -> Error {
    let mut causes = std::iter::successors(error.source(), |cause| (*cause).source());
    match causes.find_map(|cause| cause.downcast_ref::<io::Error>()) {
        Some(cause) => Error::from_handshake(cause),
        None if error.is_response() => Error::Misbehaved,
        None => Error::Unreachable,
    }
}

/// Ends each line with CRLF. Servers refuse a bare CR or LF, or disagree on what it means.
pub fn with_crlf(mail: &[u8]) -> Vec<u8> {
    let mut lines = Vec::with_capacity(mail.len());
    for (index, byte) in mail.iter().enumerate() {
        match byte {
            b'\r' if mail.get(index + 1) == Some(&b'\n') => {}
            b'\r' | b'\n' => lines.extend(b"\r\n"),
            _ => lines.push(*byte),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use tokio::{
        io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
        net::TcpListener,
    };

    use super::*;

    /// Sends to a server that gives these answers after `MAIL FROM`, and then hangs up. Also
    /// returns what it heard.
    async fn outcome(to: &str, answers: &[&str]) -> (Result<(), Error>, String) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let server = async {
            let mut stream = BufReader::new(listener.accept().await.unwrap().0);
            let mut heard = String::new();
            for answer in ["220 hello", "250 hello", "250 ok"].iter().chain(answers) {
                let _ = stream.write_all(format!("{answer}\r\n").as_bytes()).await;
                let end = if answer.starts_with("354") {
                    "\r\n.\r\n"
                } else {
                    "\n"
                };
                while stream.read_line(&mut heard).await.unwrap_or(0) > 0 && !heard.ends_with(end) {
                }
            }
            heard
        };

        let client = async {
            let connecting = AsyncSmtpConnection::connect_tokio1(
                listener.local_addr()?,
                None,
                &CLIENT_ID,
                None,
                None,
            );
            let smtp = Smtp {
                connection: connecting.await.unwrap(),
                from: "ana@post.example".into(),
            };
            smtp.send(to, b"A: b\n\n.\rQUIT\n").await
        };
        tokio::join!(client, server)
    }

    #[test]
    fn only_one_code_means_a_wrong_password() {
        let reasons = [
            "535 5.7.8 wrong",
            "454 4.7.0 too many logins",
            "534 5.7.14 use a browser",
        ];
        assert_eq!(
            reasons.map(classify_refusal),
            [
                LoginRefusal::Credentials,
                LoginRefusal::Busy,
                LoginRefusal::Unclear
            ]
        );
    }

    #[tokio::test]
    async fn the_outcome_is_unknown_only_once_the_mail_was_handed_over() {
        let to = "privacy@shop.example";
        let (sent, heard) = outcome(to, &["250 ok", "354 go on", "250 queued"]).await;
        assert!(
            sent.is_ok() && heard.contains("DATA\r\nA: b\r\n\r\n..\r\nQUIT\r\n.\r\n"),
            "{heard}"
        );
        assert_eq!(
            outcome(to, &["250 ok", "354 go on"]).await.0,
            Err(Error::OutcomeUnknown)
        );
        assert_eq!(
            outcome(to, &["250 ok", "354 go on", "451 later"]).await.0,
            Err(Error::Rejected("451 later".into()))
        );
        assert_eq!(
            outcome(to, &["550 who?"]).await.0,
            Err(Error::Rejected("550 who?".into()))
        );

        for answers in [&["250 ok"][..], &["250 ok", "250 no data"]] {
            let (sent, heard) = outcome(to, answers).await;
            assert!(
                sent == Err(Error::Misbehaved) && !heard.contains("A: b"),
                "{sent:?}"
            );
        }

        let (sent, heard) = outcome("a@b.example>\r\nRCPT TO:<c@d.example", &[]).await;
        assert!(sent.is_err() && !heard.contains("RCPT"));
    }
}
