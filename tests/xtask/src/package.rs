//! `package` makes a `.deb`, a `.tar.gz` and their checksums from the release build, with the usual tools of Linux.

use std::{
    env,
    fs::{self, File},
    path::{Path, PathBuf},
};

use crate::shell::{self, Done, built, cargo, command, output};

/// The project's files that are shipped, each with its path below `/usr`.
const SHIPPED: [(&str, &str); 7] = [
    ("node/package/allod.service", "lib/systemd/user/allod.service"),
    ("node/package/allod.desktop", "share/applications/allod.desktop"),
    ("node/src/page/icon.svg", "share/icons/hicolor/scalable/apps/allod.svg"),
    ("README.md", "share/doc/allod/README.md"),
    ("LICENSE-MIT", "share/doc/allod/LICENSE-MIT"),
    ("LICENSE-APACHE", "share/doc/allod/LICENSE-APACHE"),
    ("node/formats/src/payee/brands/LICENSE-open.md", "share/doc/allod/LICENSE-name-suggestion-index"),
];

/// Where each shell looks for completions.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "share/bash-completion/completions/allod"),
    ("zsh", "share/zsh/vendor-completions/_allod"),
    ("fish", "share/fish/vendor_completions.d/allod.fish"),
];

pub fn run() -> Done {
    let out = shell::target().join("package");
    let (tree, usr) = (out.join("tree"), out.join("tree/usr"));
    shell::empty_folder(&out)?;
    install_program(&usr)?;
    install_files(&usr)?;
    // The modes must not depend on the umask of whoever makes the package.
    shell::run(command("chmod", "-R u=rwX,go=rX").arg(&tree))?;
    let version = output(&mut command(built("allod"), "--version"))?;
    let version = version.split_whitespace().nth(1).ok_or("allod does not tell its version.")?;
    let mut made = vec![format!("allod-{version}-{}.tar.gz", env::consts::ARCH)];
    shell::run(
        command("tar", "--owner=0 --group=0 --sort=name -czf").arg(out.join(&made[0])).arg(".").current_dir(usr),
    )?;
    if shell::has_tool("dpkg-deb") {
        made.push(make_deb(&out, version)?);
    } else {
        println!("dpkg-deb is not installed, so only the .tar.gz was made.");
    }
    fs::remove_dir_all(tree)?;
    let sums = output(command("sha256sum", "").args(made).current_dir(&out))?;
    println!("{sums}");
    Ok(fs::write(out.join("SHA256SUMS"), sums + "\n")?)
}

/// Installs the program, and the manual pages and completions that it writes.
fn install_program(usr: &Path) -> Done {
    let allod = |line: &str| command(built("allod"), &format!("--lang en {line}"));
    install(built("allod"), usr.join("bin/allod"))?;
    shell::run(command("strip", "").arg(usr.join("bin/allod")))?;
    let manual = usr.join("share/man/man1");
    fs::create_dir_all(&manual)?;
    output(allod("man --to").arg(&manual))?;
    shell::run(command("gzip", "-9n").args(shell::files(&manual)?))?;
    for (name, file) in COMPLETIONS {
        output(allod("completions").arg(name).stdout(File::create(with_folder(usr.join(file))?)?))?;
    }
    Ok(())
}

fn install_files(usr: &Path) -> Done {
    SHIPPED.iter().try_for_each(|(from, to)| install(from, usr.join(to)))?;
    let documents = usr.join("share/doc/allod");
    // The guide keeps its path, so that the README's links to it work.
    shell::files(Path::new("docs/guide"))?.iter().try_for_each(|page| install(page, documents.join(page)))?;
    // libdbus and a DejaVu font are compiled into the program, each under a licence of its own.
    let metadata = output(&mut cargo("metadata --format-version 1 --locked --filter-platform host-tuple"))?;
    install(source_of("libdbus-sys", &metadata)?.join("vendor/dbus/COPYING"), documents.join("LICENSE-libdbus"))?;
    let fonts = shell::files(&source_of("dejavu", &metadata)?.join("assets"))?;
    let licence = fonts.iter().find(|file| file.ends_with("LICENSE")).ok_or("The font has no licence file.")?;
    install(licence, documents.join("LICENSE-DejaVu"))
}

/// Makes a `.deb` of the folder `tree` in `out`, and returns its name.
fn make_deb(out: &Path, version: &str) -> Done<String> {
    let machine = output(&mut command("dpkg", "--print-architecture"))?;
    let (size, libc) =
        (output(command("du", "-sk tree/usr").current_dir(out))?, output(&mut command("ldd", "--version"))?);
    let size = size.split_whitespace().next().ok_or("du does not tell a size.")?;
    let libc = libc.lines().next().and_then(|line| line.rsplit(' ').next()).ok_or("ldd does not tell its version.")?;
    let control = format!(
        "Package: allod
Version: {version}
Architecture: {machine}
Maintainer: The Allod project
Section: utils
Priority: optional
Installed-Size: {size}
Depends: libc6 (>= {libc}), libgcc-s1
Recommends: xdg-utils, www-browser
Description: Records about yourself, lent field by field, until you say stop
 A person runs Allod, and a company runs the same program. There is no server
 in the middle.
"
    );
    install("node/package/postrm", out.join("tree/DEBIAN/postrm"))?;
    fs::write(out.join("tree/DEBIAN/control"), control)?;
    shell::run(command("chmod", "755 tree/DEBIAN tree/DEBIAN/postrm").current_dir(out))?;
    shell::run(command("chmod", "644 tree/DEBIAN/control").current_dir(out))?;
    let name = format!("allod_{version}_{machine}.deb");
    output(command("dpkg-deb", "-Zgzip --root-owner-group --build tree").arg(&name).current_dir(out))?;
    Ok(name)
}

/// The folder of a dependency's source, by the output of `cargo metadata`.
fn source_of<'a>(package: &str, metadata: &'a str) -> Done<&'a Path> {
    let manifests = metadata.split("\"manifest_path\":\"").skip(1).filter_map(|rest| rest.split('"').next());
    let is_it = |folder: &&Path| {
        let name = folder.file_name().unwrap_or_default().to_string_lossy();
        name.rsplit_once('-').is_some_and(|(name, _version)| name == package)
    };
    let found = manifests.filter_map(|manifest| Path::new(manifest).parent()).find(is_it);
    Ok(found.ok_or_else(|| format!("{package} is not among the dependencies."))?)
}

fn install(from: impl AsRef<Path>, to: PathBuf) -> Done {
    fs::copy(&from, with_folder(to)?).map_err(|error| format!("{}: {error}", from.as_ref().display()))?;
    Ok(())
}

/// Creates the folder in which this file will lie.
fn with_folder(file: PathBuf) -> Done<PathBuf> {
    fs::create_dir_all(file.parent().unwrap_or(&file))?;
    Ok(file)
}
