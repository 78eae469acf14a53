//! A copy of an engine's files, so that a failed open can be rolled back.
//!
//! If sled can't read part of its log, even briefly, it overwrites that part and all that follows.
//! So every byte is read before sled starts, which reveals a failing disk while nothing is lost.
//! Stores of moderate size are also kept in memory, and restored if the open fails.

use std::{
    fs::{self, File},
    io,
    path::{Path, PathBuf},
};

use allod_platform::{
    file::{self, Positioned},
    home,
};

/// The largest store that is kept in memory. Larger ones are only read.
pub(super) const COPY_MAX_BYTES: u64 = 64 * 1024 * 1024;
/// The size of the chunks in which files are read, compared and written.
const CHUNK_BYTES: usize = 1024 * 1024;

/// A directory's files with their content, unless they were too large to be copied.
pub(super) struct RollbackCopy {
    dir: PathBuf,
    files: Option<Vec<(PathBuf, Vec<u8>)>>,
}

impl RollbackCopy {
    /// Reads all files in `dir`. If this fails, the engine must not be opened.
    pub(super) fn read(dir: &Path) -> io::Result<Self> {
        let mut paths = Vec::new();
        for entry in fs::read_dir(dir)? {
            let entry = entry?;
            if entry.file_type()?.is_file() {
                paths.push((entry.path(), entry.metadata()?.len()));
            }
        }

        let fits_in_memory = paths.iter().map(|(_, length)| length).sum::<u64>() <= COPY_MAX_BYTES;
        let mut files = Vec::new();
        for (path, _) in paths {
            let mut content = Vec::new();
            for_each_chunk(&File::open(&path)?, |chunk, _| {
                if fits_in_memory {
                    content.extend_from_slice(chunk);
                }
                Ok(())
            })?;
            files.push((path, content));
        }

        Ok(Self {
            dir: dir.to_owned(),
            files: fits_in_memory.then_some(files),
        })
    }

    /// Whether the files were small enough to be copied.
    pub(super) fn has_content(&self) -> bool {
        self.files.is_some()
    }

    /// Restores the files as far as the disk allows. It follows another failure, so it ignores its
    /// own errors.
    pub(super) fn restore(&self) {
        let Some(files) = &self.files else { return };
        for entry in fs::read_dir(&self.dir).into_iter().flatten().flatten() {
            let is_new = files.iter().all(|(path, _)| *path != entry.path());
            if is_new && entry.file_type().is_ok_and(|kind| kind.is_file()) {
                let _ = fs::remove_file(entry.path());
            }
        }

        for (path, content) in files {
            let _ = write_back(path, content);
        }
        let _ = home::sync_directory(&self.dir);
    }
}

/// Rewrites only the chunks that differ, in place, so that it works on a full disk.
fn write_back(path: &Path, content: &[u8]) -> io::Result<()> {
    let file = file::private().read(true).open(path)?;
    file.set_len(content.len() as u64)?;
    let mut differing = Vec::new();
    for_each_chunk(&file, |chunk, offset| {
        let start = usize::try_from(offset).map_err(io::Error::other)?;
        if content.get(start..start + chunk.len()) != Some(chunk) {
            differing.push(start);
        }
        Ok(())
    })?;

    for start in differing {
        let end = (start + CHUNK_BYTES).min(content.len());
        file.write_all_at(&content[start..end], start as u64)?;
    }
    file.sync_all()
}

/// Passes each chunk of a file, with its offset, to `visit`.
fn for_each_chunk(
    file: &File,
    mut visit: impl FnMut(&[u8], u64) -> io::Result<()>,
) -> io::Result<()> {
    let mut chunk = vec![0; CHUNK_BYTES];
    let mut offset = 0;
    loop {
        let mut filled = 0;
        while filled < chunk.len() {
            match file.read_at(&mut chunk[filled..], offset + filled as u64) {
                Ok(0) => break,
                Ok(count) => filled += count,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }

        if filled == 0 {
            return Ok(());
        }

        visit(&chunk[..filled], offset)?;
        offset += filled as u64;
    }
}

#[cfg(test)]
mod tests {
    use allod_platform::isolation::{is_alone, passes_alone};

    use super::*;

    /// The number of bytes that this process has read so far.
    fn read_bytes() -> u64 {
        let told = fs::read_to_string("/proc/self/io").unwrap();
        told.lines()
            .find_map(|line| line.strip_prefix("rchar: "))
            .unwrap()
            .parse()
            .unwrap()
    }

    #[test]
    fn whatever_was_done_to_the_files_they_are_put_back() {
        let dir = tempfile::tempdir().unwrap();
        let path = |name: &str| dir.path().join(name);
        let long: Vec<u8> = (0..3 * CHUNK_BYTES + 5)
            .map(|number| (number / 7) as u8)
            .collect();
        let content = [
            ("db", long.clone()),
            ("snap.1", b"old".to_vec()),
            ("conf", b"c".to_vec()),
        ];
        for (name, content) in &content {
            fs::write(path(name), content).unwrap();
        }

        let former = RollbackCopy::read(dir.path()).unwrap();
        fs::write(path("db"), [&long[..CHUNK_BYTES], &[0; 9]].concat()).unwrap();
        fs::remove_file(path("snap.1")).unwrap();
        fs::write(path("snap.2"), "new").unwrap();
        fs::write(path("conf"), "longer").unwrap();
        former.restore();
        for (name, content) in &content {
            assert!(fs::read(path(name)).unwrap() == *content, "{name}");
        }
        assert_eq!(fs::read_dir(dir.path()).unwrap().count(), content.len());
    }

    #[test]
    fn what_is_too_large_to_keep_is_read_and_left_alone() {
        if !is_alone() {
            passes_alone(
                ":",
                "rollback::tests::what_is_too_large_to_keep_is_read_and_left_alone",
            );
            return;
        }

        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("db");
        File::create(&path)
            .unwrap()
            .set_len(COPY_MAX_BYTES + 1)
            .unwrap();
        let before = read_bytes();
        let former = RollbackCopy::read(dir.path()).unwrap();
        assert!(
            read_bytes() - before > COPY_MAX_BYTES,
            "what the disk refuses would be known only to sled"
        );

        fs::write(&path, "x").unwrap();
        former.restore();
        assert_eq!(fs::read(&path).unwrap(), b"x");
    }
}
