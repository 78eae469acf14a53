//! Finds the files that were added after a commit.
//!
//! A file is old if that commit has it, or if Git's history shows that it was moved from an old
//! one. Git sees a move where one commit removes a file and adds one that is at least half the
//! same. Everything else is new: a copy, an untracked file, and a file that takes the path of one
//! that is gone.

use std::{collections::BTreeSet, path::Path};

use crate::shell::{self, Done};

/// Makes Git list additions, deletions and moves, whatever its user's settings are.
const CHANGES: &str = "--name-status -z --find-renames -l0 --diff-filter=ADR";

/// The paths of the files in a work tree that are newer than the commit `base`, sorted. Links and
/// what Git ignores are left out.
pub fn since(base: &str, tree: &Path) -> Done<Vec<String>> {
    let git = |line: &str| shell::output(shell::command("git", line).current_dir(tree));
    git(&format!("merge-base --is-ancestor {base} HEAD")).map_err(|_| {
        format!(
            "The history lacks commit {base}, which tells new files from old ones.\n\
             try: git fetch --unshallow"
        )
    })?;

    let at_base = git(&format!("ls-tree -r -z --name-only {base}"))?;
    let committed = git(&format!(
        "log --reverse --topo-order --no-merges --no-show-signature --format= {CHANGES} {base}..HEAD"
    ))?;
    let staged = git(&format!("diff --cached {CHANGES}"))?;
    let mut old = at_base.split_terminator('\0').collect();
    follow(&mut old, &committed);
    follow(&mut old, &staged);

    let tracked = git("ls-files -z --deduplicate")?;
    let untracked = git("ls-files -z --others --exclude-standard")?;
    let mut new: Vec<String> = tracked
        .split_terminator('\0')
        .filter(|path| !old.contains(path))
        .chain(untracked.split_terminator('\0'))
        .filter(|path| tree.join(path).is_file() && !tree.join(path).is_symlink())
        .map(str::to_owned)
        .collect();
    new.sort();
    Ok(new)
}

/// Applies a list of [`CHANGES`] to the paths of the old files.
fn follow<'a>(old: &mut BTreeSet<&'a str>, changes: &'a str) {
    let mut words = changes.split_terminator('\0');
    while let (Some(status), Some(path)) = (words.next(), words.next()) {
        let was_old = old.remove(path);
        if status.starts_with('R')
            && let Some(destination) = words.next()
        {
            if was_old {
                old.insert(destination);
            } else {
                old.remove(destination);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::{env, fs, path::PathBuf, process};

    use super::*;

    #[test]
    fn an_old_file_stays_old_through_moves_merges_and_edits() {
        let repository = Repository::new("moves");
        repository.git("switch -q -c side");
        repository.git("mv a b");
        repository.commit();
        repository.write("b/old.py", "Nothing of the first text is left.");
        repository.commit();
        repository.git("switch -q main");
        repository.write("new.py", "new");
        repository.commit();
        repository.git("merge -q --no-edit side");
        assert_eq!(repository.new_files(), ["new.py"]);

        repository.git("mv b/old.py é.py");
        repository.git("mv new.py newer.py");
        repository.write("é.py", "This edit is not staged.");
        assert_eq!(repository.new_files(), ["newer.py"]);

        repository.git("commit -q -m move");
        assert_eq!(repository.new_files(), ["newer.py"]);
    }

    #[test]
    fn a_copy_and_a_namesake_are_new_whether_tracked_or_not() {
        let repository = Repository::new("copies");
        repository.write("a/a copy.py", OLD_TEXT);
        repository.write("b/old.py", "another text");
        assert_eq!(repository.new_files(), ["a/a copy.py", "b/old.py"]);

        repository.commit();
        assert_eq!(repository.new_files(), ["a/a copy.py", "b/old.py"]);
    }

    #[test]
    fn a_file_at_the_path_of_a_moved_or_deleted_one_is_new() {
        for (name, removal) in [("moved", "mv a b"), ("deleted", "rm -q a/old.py")] {
            let repository = Repository::new(name);
            repository.git(removal);
            repository.write("a/old.py", "another text");
            assert_eq!(repository.new_files(), ["a/old.py"]);

            repository.git("commit -q -m removal");
            repository.commit();
            assert_eq!(repository.new_files(), ["a/old.py"]);
        }
    }

    #[test]
    fn ignored_and_deleted_files_are_left_out() {
        let repository = Repository::new("ignored");
        repository.write(".gitignore", "target/");
        repository.write("target/built.js", "built");
        repository.write("gone.py", "gone");
        repository.commit();
        fs::remove_file(repository.tree.join("gone.py")).unwrap();
        assert_eq!(repository.new_files(), [".gitignore"]);
    }

    #[test]
    fn a_history_without_the_base_is_refused() {
        let repository = Repository::new("shallow");
        let error = since(&"1".repeat(40), &repository.tree).unwrap_err();
        assert!(error.to_string().ends_with("try: git fetch --unshallow"));
    }

    const OLD_TEXT: &str = "print('old')\n";

    /// A repository whose tag `base` has one file, `a/old.py`.
    struct Repository {
        tree: PathBuf,
    }

    impl Repository {
        fn new(name: &str) -> Self {
            let tree = env::temp_dir().join(format!("allod-new-files-{}-{name}", process::id()));
            shell::empty_folder(&tree).unwrap();
            let repository = Self { tree };
            repository.git("init -q -b main");
            repository.write("a/old.py", OLD_TEXT);
            repository.commit();
            repository.git("tag base");
            repository
        }

        fn git(&self, line: &str) {
            let line = format!("-c user.name=Ana -c user.email=ana@example.org {line}");
            let mut git = shell::command("git", &line);
            git.current_dir(&self.tree)
                .env("GIT_CONFIG_GLOBAL", self.tree.join("no-settings"));
            shell::run(&mut git).unwrap();
        }

        fn write(&self, path: &str, text: &str) {
            let file = self.tree.join(path);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        }

        fn commit(&self) {
            self.git("add --all");
            self.git("commit -q -m change");
        }

        fn new_files(&self) -> Vec<String> {
            since("base", &self.tree).unwrap()
        }
    }

    impl Drop for Repository {
        fn drop(&mut self) {
            let _ = fs::remove_dir_all(&self.tree);
        }
    }
}
