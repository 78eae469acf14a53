//! Talks to a mail provider: reads by IMAP and sends by SMTP, always over verified TLS.
