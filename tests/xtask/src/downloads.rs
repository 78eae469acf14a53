//! Checks a release's tag, and gathers what the other tasks made as its downloads.

use std::{
    env, fs,
    path::{Path, PathBuf},
};

use crate::{
    package::install,
    shell::{self, Done, command},
    web::write_sums,
};

/// The workspace's version, which this crate shares.
const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Fails unless this is the tag of the workspace's version, such as `v0.1.0`.
pub fn check_tag(tag: &str) -> Done {
    if tag.strip_prefix('v') == Some(VERSION) {
        return Ok(());
    }
    Err(format!(
        "The tag is {tag}, but Cargo.toml has version {VERSION}.\ntry: the tag v{VERSION}, or change the version"
    )
    .into())
}

/// Gathers the packages, the image, the phone's app and the book in `target/downloads`, with one
/// `SHA256SUMS`. It builds nothing, and fails if one of them is missing.
pub fn gather() -> Done {
    let machine = env::consts::ARCH;
    let packages = [
        format!("allod_{VERSION}_amd64.deb"),
        format!("allod_{VERSION}_arm64.deb"),
        format!("allod-{VERSION}-{machine}.tar.gz"),
        format!("allod-{VERSION}-aarch64.tar.gz"),
        format!("allod-{VERSION}-x64.msi"),
    ];
    let out = shell::target().join("downloads");
    shell::empty_folder(&out)?;

    for name in packages {
        let package = made_by("release", &format!("package/{name}"))?;
        install(package, out.join(name))?;
    }
    install(
        made_by("image", &format!("image/allod-{VERSION}-{machine}.tar"))?,
        out.join(format!("allod-image-{VERSION}-{machine}.tar")),
    )?;

    for (task, name) in [("web", "app"), ("book", "book")] {
        let archive = out.join(format!("allod-{name}-{VERSION}.tar.gz"));
        pack_site(&made_by(task, task)?, &archive)?;
    }

    print!("{}", write_sums(&out)?);
    Ok(())
}

/// Packs a site for a web server.
///
/// The files keep their times. A server tells a changed file by its time and size, and the app's
/// `sw.js` has the same size in each version. With a fixed time, no phone would get an update.
fn pack_site(site: &Path, archive: &Path) -> Done {
    let mut tar = command(
        "tar",
        "--sort=name --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX -czf",
    );
    tar.arg(archive).args(shell::names_in(site)?);
    shell::run(tar.current_dir(site))
}

/// The file or folder that this task makes at this path below `target`. It must be there.
fn made_by(task: &str, path: &str) -> Done<PathBuf> {
    let made = shell::target().join(path);
    if fs::exists(&made)? {
        return Ok(made);
    }
    Err(format!("{} is missing.\ntry: cargo xtask {task}", made.display()).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_tag_of_the_workspace_s_version_passes() {
        assert!(check_tag(&format!("v{VERSION}")).is_ok());
        for wrong in [VERSION, "v0.0.1", &format!("v{VERSION}-rc1"), ""] {
            assert!(check_tag(wrong).is_err(), "{wrong}");
        }
    }

    /// Whoever can move a tag could otherwise change the files that are published.
    #[test]
    fn each_action_of_a_third_party_is_pinned_to_a_commit() {
        for workflow in shell::files(&shell::root().join(".github/workflows")).unwrap() {
            let text = fs::read_to_string(&workflow).unwrap();
            for rest in text.split("uses: ").skip(1) {
                let action = rest.split_whitespace().next().unwrap();
                let (name, version) = action.split_once('@').unwrap();
                let is_commit =
                    version.len() == 40 && version.chars().all(|c| c.is_ascii_hexdigit());
                assert!(is_commit || name.starts_with("actions/"), "{action}");
            }
        }
    }

    #[test]
    fn a_packed_site_keeps_the_times_of_its_files_and_leaves_the_top_folder_alone() {
        let place = env::temp_dir().join(format!("allod-site-{}", std::process::id()));
        let site = place.join("site");
        let archive = place.join("site.tar.gz");
        shell::empty_folder(&site).unwrap();
        shell::run(command("touch", "-d 2027-01-03T12:00Z sw.js").current_dir(&site)).unwrap();

        pack_site(&site, &archive).unwrap();
        let listed = shell::output(command("tar", "--utc -tvf").arg(&archive)).unwrap();
        fs::remove_dir_all(place).unwrap();
        assert_eq!(listed.lines().count(), 1, "{listed}");
        assert!(listed.ends_with("2027-01-03 12:00 sw.js"), "{listed}");
    }
}
