//! Makes packages and their checksums from optimised builds, with the usual tools of Linux.

use std::{
    env,
    fs::{self, File},
    path::{Path, PathBuf},
};

use crate::shell::{self, Done, cargo, command, output, root};

/// The project's files that are shipped, each with its path below `/usr`.
const SHIPPED: [(&str, &str); 9] = [
    (
        "node/package/allod.service",
        "lib/systemd/user/allod.service",
    ),
    (
        "node/package/allod-company.service",
        "lib/systemd/system/allod-company.service",
    ),
    (
        "node/package/allod-relay.service",
        "lib/systemd/system/allod-relay.service",
    ),
    ("node/package/sysusers.conf", "lib/sysusers.d/allod.conf"),
    ("node/package/tmpfiles.conf", "lib/tmpfiles.d/allod.conf"),
    (
        "node/package/allod.desktop",
        "share/applications/allod.desktop",
    ),
    (
        "node/ui/page/src/framework/icon.svg",
        "share/icons/hicolor/scalable/apps/allod.svg",
    ),
    ("README.md", "share/doc/allod/README.md"),
    ("CHANGELOG.md", "share/doc/allod/CHANGELOG.md"),
];

/// The licences among the project's files, likewise.
const LICENCES: [(&str, &str); 4] = [
    ("LICENSE-MIT", "share/doc/allod/LICENSE-MIT"),
    ("LICENSE-APACHE", "share/doc/allod/LICENSE-APACHE"),
    (
        "node/modules/household/finance/src/payee/brands/LICENSE-open.md",
        "share/doc/allod/LICENSE-name-suggestion-index",
    ),
    (
        "node/system/text/src/address/NOTICE.md",
        "share/doc/allod/NOTICE-addresses",
    ),
];

/// Where each shell looks for completions.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "share/bash-completion/completions/allod"),
    ("zsh", "share/zsh/vendor-completions/_allod"),
    ("fish", "share/fish/vendor_completions.d/allod.fish"),
];

/// The project's files from which the installer for Windows is made.
const IN_INSTALLER: [&str; 7] = [
    "node/package/allod.wxs",
    "node/package/allod.ico",
    "README.md",
    "LICENSE-MIT",
    "LICENSE-APACHE",
    "node/modules/household/finance/src/payee/brands/LICENSE-open.md",
    "node/system/text/src/address/NOTICE.md",
];

const PATH_QUERIES: [&str; 4] = [
    "CREATE TABLE `Environment` (`Environment` CHAR(72) NOT NULL, `Name` CHAR(255) NOT NULL LOCALIZABLE, \
     `Value` CHAR(255) LOCALIZABLE, `Component_` CHAR(72) NOT NULL PRIMARY KEY `Environment`)",
    "INSERT INTO `Environment` (`Environment`, `Name`, `Value`, `Component_`) \
     VALUES ('Path', '=-Path', '[~];[INSTALLDIR]', 'Program')",
    "INSERT INTO `InstallExecuteSequence` (`Action`, `Sequence`) VALUES ('RemoveEnvironmentStrings', 3300)",
    "INSERT INTO `InstallExecuteSequence` (`Action`, `Sequence`) VALUES ('WriteEnvironmentStrings', 5200)",
];

/// The level of gzip with which packages are shipped.
pub(crate) const SMALLEST: u8 = 9;

/// A processor for which Linux packages are made.
pub(crate) struct Machine {
    /// Its name for `uname`.
    name: &'static str,
    /// Its name for Debian, unless it is this computer's.
    debian: Option<&'static str>,
    strip: &'static str,
}

pub(crate) const OWN: Machine = Machine {
    name: env::consts::ARCH,
    debian: None,
    strip: "strip",
};
pub(crate) const ARM: Machine = Machine {
    name: "aarch64",
    debian: Some("arm64"),
    strip: "aarch64-linux-gnu-strip",
};

/// Makes the packages of a program for this computer, in a folder that is emptied first.
/// `gzip_level` is from 1, the quickest, to 9, the smallest.
///
/// # Errors
/// If a tool is missing or fails.
pub fn make(program: &Path, folder: &Path, gzip_level: u8) -> Done {
    let out = Out {
        gzip_level,
        ..Out::new(program, folder)?
    };
    out.for_linux(program, &OWN)?;
    out.finish()
}

/// The folder in which the tasks make packages.
pub(crate) fn folder() -> PathBuf {
    shell::target().join("package")
}

/// A folder, while packages are made in it.
pub(crate) struct Out {
    folder: PathBuf,
    /// This computer's own program, which writes the manual for all.
    own: PathBuf,
    version: String,
    gzip_level: u8,
}

impl Out {
    /// Empties the folder.
    pub fn new(own: &Path, folder: &Path) -> Done<Self> {
        shell::empty_folder(folder)?;
        Ok(Self {
            folder: folder.to_owned(),
            own: own.to_owned(),
            version: version_of(own)?,
            gzip_level: SMALLEST,
        })
    }

    /// Makes a `.tar.gz`, and a `.deb` if the tool for it is there. Returns that one's path.
    pub fn for_linux(&self, program: &Path, machine: &Machine) -> Done<Option<PathBuf>> {
        let tree = self.folder.join("tree");
        let usr = self.folder.join("tree/usr");
        install(program, usr.join("bin/allod"))?;
        shell::run(command(machine.strip, "").arg(usr.join("bin/allod")))?;
        install_manual(&self.own, &usr)?;
        install_files(&usr)?;

        // The modes must not depend on the umask of whoever makes the package.
        shell::run(command("chmod", "-R u=rwX,go=rX").arg(&tree))?;
        let archive = self
            .folder
            .join(format!("allod-{}-{}.tar.gz", self.version, machine.name));
        let mut tar = command("tar", "--owner=0 --group=0 --sort=name -I");
        shell::run(
            tar.arg(format!("gzip -{}", self.gzip_level))
                .arg("-cf")
                .arg(archive)
                .args(shell::names_in(&usr)?)
                .current_dir(usr),
        )?;
        let deb = shell::has_tool("dpkg-deb")
            .then(|| make_deb(self, machine))
            .transpose()?;
        if deb.is_none() {
            println!("dpkg-deb is not installed, so only the .tar.gz was made.");
        }

        fs::remove_dir_all(tree)?;
        Ok(deb)
    }

    /// Makes the installer of the two programs in this folder, and returns its path.
    pub fn for_windows(&self, programs: &Path) -> Done<PathBuf> {
        let tree = self.folder.join("tree");
        let installer = self.folder.join(format!("allod-{}-x64.msi", self.version));
        for program in ["allod.exe", "allodw.exe"] {
            install(programs.join(program), tree.join(program))?;
            shell::run(command("x86_64-w64-mingw32-strip", "").arg(tree.join(program)))?;
        }

        install(licences()?.font, tree.join("LICENSE-DejaVu"))?;
        for file in IN_INSTALLER {
            install(
                file,
                tree.join(Path::new(file).file_name().unwrap_or_default()),
            )?;
        }

        let mut wixl = command(
            "wixl",
            &format!("-a x64 allod.wxs -D Version={} -o", self.version),
        );
        shell::run(wixl.arg(&installer).current_dir(&tree))?;

        // wixl has no element for this table, which adds the folder to the user's PATH until Allod
        // is removed.
        let mut edit = command("msibuild", "");
        edit.arg(&installer)
            .args(PATH_QUERIES.iter().flat_map(|query| ["-q", query]));
        shell::run(&mut edit)?;
        fs::remove_dir_all(tree)?;
        Ok(installer)
    }

    /// Writes and prints the checksums of all that was made.
    pub fn finish(self) -> Done {
        let made = shell::files(&self.folder)?;
        let names = made.iter().filter_map(|file| file.file_name());
        let sums = output(
            command("sha256sum", "")
                .args(names)
                .current_dir(&self.folder),
        )?;
        println!("{sums}");
        Ok(fs::write(self.folder.join("SHA256SUMS"), sums + "\n")?)
    }
}

pub(crate) fn version_of(program: &Path) -> Done<String> {
    let told = output(&mut command(program, "--version"))?;
    Ok(told
        .split_whitespace()
        .nth(1)
        .ok_or("allod does not tell its version.")?
        .to_owned())
}

/// Installs the manual pages and completions that the program writes.
fn install_manual(program: &Path, usr: &Path) -> Done {
    let allod = |line: &str| command(program, &format!("--lang en {line}"));
    let manual = usr.join("share/man/man1");
    fs::create_dir_all(&manual)?;
    output(allod("man --to").arg(&manual))?;
    shell::run(command("gzip", "-9n").args(shell::files(&manual)?))?;
    for (name, file) in COMPLETIONS {
        output(
            allod("completions")
                .arg(name)
                .stdout(File::create(with_folder(usr.join(file))?)?),
        )?;
    }
    Ok(())
}

fn install_files(usr: &Path) -> Done {
    SHIPPED
        .iter()
        .try_for_each(|(from, to)| install(from, usr.join(to)))?;
    let documents = usr.join("share/doc/allod");

    // The documents keep their paths, so that the links between them work.
    for page in shell::files(&root().join("docs"))? {
        install(&page, documents.join(page.strip_prefix(root())?))?;
    }
    install_licences(usr)
}

/// Installs the licences of all that is in the program.
pub(crate) fn install_licences(usr: &Path) -> Done {
    LICENCES
        .iter()
        .try_for_each(|(from, to)| install(from, usr.join(to)))?;
    let Licences { libdbus, font } = licences()?;
    let documents = usr.join("share/doc/allod");
    install(libdbus, documents.join("LICENSE-libdbus"))?;
    install(font, documents.join("LICENSE-DejaVu"))
}

/// A DejaVu font is compiled into the program, and on Linux libdbus too. Each has a licence of its
/// own.
struct Licences {
    libdbus: PathBuf,
    font: PathBuf,
}

fn licences() -> Done<Licences> {
    let metadata = output(
        cargo("metadata --format-version 1 --locked --filter-platform host-tuple")
            .current_dir(root()),
    )?;
    let fonts = shell::files(&source_of("dejavu", &metadata)?.join("assets"))?;
    let font = fonts
        .into_iter()
        .find(|file| file.ends_with("LICENSE"))
        .ok_or("The font has no licence file.")?;
    Ok(Licences {
        libdbus: source_of("libdbus-sys", &metadata)?.join("vendor/dbus/COPYING"),
        font,
    })
}

/// Makes a `.deb` of the folder `tree` in `out`.
fn make_deb(
    Out {
        folder: out,
        version,
        gzip_level,
        ..
    }: &Out,
    machine: &Machine,
) -> Done<PathBuf> {
    let own = || output(&mut command("dpkg", "--print-architecture"));
    let machine = machine
        .debian
        .map_or_else(own, |name| Ok(name.to_owned()))?;
    let size = output(command("du", "-sk tree/usr").current_dir(out))?;
    let size = size
        .split_whitespace()
        .next()
        .ok_or("du does not tell a size.")?;
    let needed = output(command("readelf", "-V tree/usr/bin/allod").current_dir(out))?;
    let minors = needed
        .split("Name: GLIBC_2.")
        .skip(1)
        .filter_map(|rest| rest.split(['.', ' ']).next()?.parse().ok());
    let libc: u32 = minors
        .max()
        .ok_or("The program names no version of the C library.")?;

    let control = format!(
        "Package: allod
Version: {version}
Architecture: {machine}
Maintainer: The Allod project
Section: utils
Priority: optional
Installed-Size: {size}
Depends: libc6 (>= 2.{libc}), libgcc-s1, ca-certificates
Recommends: xdg-utils, www-browser
Description: Records about yourself, lent field by field, until you say stop
 A person runs Allod, and a company runs the same program. There is no server
 in the middle.
"
    );

    for script in ["postinst", "prerm", "postrm"] {
        install(
            format!("node/package/{script}"),
            out.join("tree/DEBIAN").join(script),
        )?;
    }

    fs::write(out.join("tree/DEBIAN/control"), control)?;
    shell::run(command("chmod", "-R 755 tree/DEBIAN").current_dir(out))?;
    shell::run(command("chmod", "644 tree/DEBIAN/control").current_dir(out))?;
    let name = format!("allod_{version}_{machine}.deb");
    let line = format!("-Zgzip -z{gzip_level} --root-owner-group --build tree {name}");
    output(command("dpkg-deb", &line).current_dir(out))?;
    Ok(out.join(name))
}

/// The folder of a dependency's source, by the output of `cargo metadata`.
fn source_of<'a>(package: &str, metadata: &'a str) -> Done<&'a Path> {
    let manifests = metadata
        .split("\"manifest_path\":\"")
        .skip(1)
        .filter_map(|rest| rest.split('"').next());
    let is_it = |folder: &&Path| {
        let name = folder.file_name().unwrap_or_default().to_string_lossy();
        name.rsplit_once('-')
            .is_some_and(|(name, _version)| name == package)
    };
    let found = manifests
        .filter_map(|manifest| Path::new(manifest).parent())
        .find(is_it);
    Ok(found.ok_or_else(|| format!("{package} is not among the dependencies."))?)
}

/// Copies a file. A relative path begins at the project's root.
pub(crate) fn install(from: impl AsRef<Path>, to: PathBuf) -> Done {
    fs::copy(root().join(&from), with_folder(to)?)
        .map_err(|error| format!("{}: {error}", from.as_ref().display()))?;
    Ok(())
}

/// Creates the folder in which this file will lie.
fn with_folder(file: PathBuf) -> Done<PathBuf> {
    fs::create_dir_all(file.parent().unwrap_or(&file))?;
    Ok(file)
}
