//! Sends saved mail to the node. The command line and the page both do this.

use allod_api::{ImportMail, ImportedJson};
use allod_client::{Body, Client, ClientError};
use allod_formats::import::mail::mbox::PIECE_BYTES;

/// All mail of one command or form. Small pieces are sent together, since a Maildir has a file for
/// each mail.
#[derive(Default)]
pub struct MailUpload {
    /// Whether the node only reports what it would store.
    is_dry_run: bool,
    /// The name of the first file, under which all mail is listed.
    name: Option<String>,
    unsent: Vec<u8>,
    total: ImportedJson,
}

impl MailUpload {
    /// An upload that stores nothing if `is_dry_run`.
    #[must_use]
    pub fn new(is_dry_run: bool) -> Self {
        Self {
            is_dry_run,
            ..Self::default()
        }
    }

    /// Adds a piece of the file `name`. `import` is the whole id of an import that the mail joins,
    /// and is set once there is one.
    ///
    /// # Errors
    /// A request fails. Those before it have taken effect.
    pub async fn add(
        &mut self,
        client: &Client,
        name: &str,
        piece: &[u8],
        import: &mut Option<String>,
    ) -> Result<(), ClientError> {
        self.name.get_or_insert_with(|| name.to_owned());
        self.unsent.extend_from_slice(piece);
        if self.unsent.len() >= PIECE_BYTES {
            self.send(client, import).await?;
        }
        Ok(())
    }

    /// Sends the rest. Returns the name and the sum of the node's answers, unless there was no mail.
    ///
    /// # Errors
    /// As [`Self::add`].
    pub async fn finish(
        mut self,
        client: &Client,
        import: &mut Option<String>,
    ) -> Result<Option<(String, ImportedJson)>, ClientError> {
        if !self.unsent.is_empty() {
            self.send(client, import).await?;
        }
        Ok(self.name.map(|name| (name, self.total)))
    }

    async fn send(
        &mut self,
        client: &Client,
        import: &mut Option<String>,
    ) -> Result<(), ClientError> {
        let name = self.name.as_deref().unwrap_or_default();
        let request = ImportMail::new(name)
            .import(import.as_ref())
            .dry_run(self.is_dry_run);
        let body = Body::from_bytes(std::mem::take(&mut self.unsent));

        self.total.add(name, client.upload(request, body).await?);
        if import.is_none() {
            import.clone_from(&self.total.import);
        }
        Ok(())
    }
}
