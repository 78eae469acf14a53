//! Yields a command's files in order, and shows the progress of reading them.

use std::{
    fs,
    path::PathBuf,
    sync::{Arc, atomic::AtomicU64},
};

use allod_cli::terminal::{CliError, CliResult, progress::with_progress};
use allod_formats::{
    files::{Content, InputFile, InputFiles, UnopenedFile, file_name_of},
    import::opening::Opener,
};
use tokio::task::spawn_blocking;

/// The files of one command, folders in the order of their names. Archives are unpacked one file at
/// a time.
pub struct FileQueue {
    remaining: Option<InputFiles>,
    read_bytes: Arc<AtomicU64>,
    size_bytes: u64,
}

impl FileQueue {
    /// Lists the files at and below these paths. Each is opened only when its turn comes.
    pub fn new(paths: &[PathBuf]) -> Self {
        let read_bytes = Arc::default();
        let mut size_bytes = 0;
        let mut opened = Vec::new();
        let opener = Opener::default();
        for path in paths {
            let files: Vec<_> = UnopenedFile::walk(path, usize::MAX).collect();
            size_bytes += files
                .iter()
                .flat_map(|file| fs::metadata(&file.path))
                .map(|metadata| metadata.len())
                .sum::<u64>();

            let counter = Arc::clone(&read_bytes);
            let opener = opener.clone();
            let contents = files
                .into_iter()
                .flat_map(move |file| file.open(&opener, &counter));

            // The mails of a Maildir are listed under its name.
            let name = file_name_of(path);
            let contents = contents.map(move |mut file| {
                if matches!(file.content, Content::Mail(_)) {
                    file.name.clone_from(&name);
                }
                file
            });
            opened.push(contents);
        }

        Self {
            remaining: Some(Box::new(opened.into_iter().flatten())),
            read_bytes,
            size_bytes,
        }
    }

    /// The next file. Reading mail may take minutes, so it shows its progress and can be
    /// interrupted.
    pub async fn next(&mut self) -> CliResult<Option<InputFile>> {
        let Some(mut remaining) = self.remaining.take() else {
            return Ok(None);
        };

        // The iterator moves to a blocking thread and back.
        let task = spawn_blocking(move || (remaining.next(), remaining));
        let opening = async { task.await.map_err(CliError::internal) };
        let (file, remaining) = with_progress(opening, &self.read_bytes, self.size_bytes).await?;

        self.remaining = Some(remaining);
        Ok(file)
    }
}
