//! Builds the phone's app as static files.
//!
//! All but five files lie in a folder that is named by their checksums. So a browser never mixes
//! two versions.

use std::{
    env,
    ffi::OsStr,
    fs,
    path::{Path, PathBuf},
};

use crate::{
    shell::{self, Done, cargo, command, output, root},
    systems::{WASM, require_wasm},
};

/// Each crate's library, with the name under which the app loads it.
const MODULES: [(&str, &str); 3] = [
    ("allod_phone", "app"),
    ("allod_phone_sheet", "sheet"),
    ("allod_phone_reader", "qr"),
];
const OF_SHELL: [&str; 6] = [
    "shell.js",
    "early.js",
    "screens.js",
    "storage.js",
    "device.js",
    "reader.js",
];
const OF_PAGE: [&str; 3] = ["page.js", "style.css", "icon.svg"];
const SHELL: &str = "node/ui/phone/web";
/// The notice for the table of countries, which is in the app.
const ADDRESS_NOTICE: &str = "node/system/text/src/address/NOTICE.md";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Build {
    /// For trials and tests. It builds in a few minutes, and is many times as large.
    Quick,
    Shipped,
}

/// Builds the app, and returns its folder.
pub fn build(build: Build) -> Done<PathBuf> {
    build_in(build, &shell::target())
}

fn build_in(build: Build, target: &Path) -> Done<PathBuf> {
    let (profile, compiled, name) = match build {
        Build::Quick => ("dev", "debug", "web-quick"),
        Build::Shipped => ("web", "web", "web"),
    };
    require_wasm()?;
    let bindgen = bindgen()?;
    let scratch = target.join("cross/target");
    let mut compile = cargo(&format!(
        "build --locked --target {WASM} --profile {profile}"
    ));

    for (library, _) in MODULES {
        compile.arg("-p").arg(library.replace('_', "-"));
    }
    compile.arg("--target-dir").arg(&scratch);

    if build == Build::Shipped {
        shell::run(&mut cargo("fetch --quiet --locked"))?;
        compile.env("CARGO_ENCODED_RUSTFLAGS", without_paths()?.join("\x1f"));
    }

    shell::run(&mut compile)?;
    let out = target.join(name);
    let modules = target.join(name).join("modules");
    shell::empty_folder(&out)?;
    for (library, module) in MODULES {
        let wasm = scratch
            .join(WASM)
            .join(compiled)
            .join(library)
            .with_extension("wasm");
        let mut bind = command(
            &bindgen,
            "--target web --no-typescript --remove-name-section --remove-producers-section",
        );
        shell::run(
            bind.args(["--out-name", module, "--out-dir"])
                .arg(&modules)
                .arg(wasm),
        )?;
    }

    assemble(&modules, &out)?;
    Ok(out)
}

/// The compiler's options that keep this machine's paths out of the panic messages.
fn without_paths() -> Done<Vec<String>> {
    let home = env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(env::home_dir()?.join(".cargo")));
    let remap = |from: &Path, to: &str| format!("--remap-path-prefix={}={to}", from.display());
    let library =
        Path::new(&output(&mut command("rustc", "--print sysroot"))?).join("lib/rustlib/src/rust");
    let mut options = vec![remap(root(), "."), remap(&library, "/rust")];
    for registry in fs::read_dir(home.ok_or("Cargo's home is unknown.")?.join("registry/src"))? {
        options.push(remap(&registry?.path(), "/crates"));
    }
    Ok(options)
}

/// The program `wasm-bindgen`, which must have exactly the version of the library. It is installed
/// if it is missing.
fn bindgen() -> Done<PathBuf> {
    let lock = fs::read_to_string("Cargo.lock")?;
    let version = lock
        .split_once("name = \"wasm-bindgen\"\nversion = \"")
        .and_then(|(_, rest)| rest.split('"').next());
    let version = version.ok_or("Cargo.lock lacks wasm-bindgen.")?;
    let folder = shell::target().join("cross/bindgen");
    let program = folder.join("bin/wasm-bindgen");
    if !output(&mut command(&program, "--version")).is_ok_and(|said| said.ends_with(version)) {
        let mut install = cargo(&format!(
            "install --locked --force wasm-bindgen-cli@{version} --bin wasm-bindgen"
        ));
        // It runs for seconds, so optimising it would only cost time.
        shell::run(
            install
                .env("CARGO_PROFILE_DEV_DEBUG", "0")
                .args(["--debug", "--root"])
                .arg(&folder),
        )?;
    }
    Ok(program)
}

/// Adds the shell and the page's files to the modules, and writes the files that name them.
fn assemble(modules: &Path, out: &Path) -> Done {
    for (from, names) in [
        (SHELL, &OF_SHELL[..]),
        ("node/ui/page/src/framework", &OF_PAGE),
    ] {
        names.iter().try_for_each(|name| {
            fs::copy(Path::new(from).join(name), modules.join(name)).map(drop)
        })?;
    }
    fs::copy(ADDRESS_NOTICE, modules.join("NOTICE-addresses.txt"))?;

    let source = |name: &str| fs::read_to_string(Path::new(SHELL).join(name));
    let catalogue =
        |lang: &str| fs::read_to_string(format!("node/core/messages/catalogues/phone.{lang}.ftl"));
    let index = with_sentences(&source("index.html")?, &catalogue("en")?, &catalogue("fr")?)?;
    fs::write(out.join("index.html"), &index)?;
    for name in ["icon.png", "manifest.webmanifest", "push.js", "sw.js"] {
        fs::copy(Path::new(SHELL).join(name), out.join(name))?;
    }

    write_sums(out)?;
    let version = output(command("sha256sum", "SHA256SUMS").current_dir(out))?[..16].to_owned();
    fs::rename(modules, out.join(&version))?;
    fs::write(out.join("index.html"), index.replace("VERSION", &version))?;
    let mut files = String::new();
    for (sum, name) in write_sums(out)?
        .lines()
        .filter_map(|line| line.split_once("  "))
    {
        if name != "sw.js" {
            files += &format!(
                "  \"{}\": \"{sum}\",\n",
                if name == "index.html" { "./" } else { name }
            );
        }
    }

    let worker = source("sw.js")?
        .replace("VERSION", &version)
        .replace("FILES = {}", &format!("FILES = {{\n{files}}}"));
    fs::write(out.join("sw.js"), worker)?;
    write_sums(out).map(drop)
}

/// Writes `SHA256SUMS` for all other files in the folder, and returns its text.
pub fn write_sums(folder: &Path) -> Done<String> {
    let files = shell::files(folder)?;
    let names = files
        .iter()
        .filter_map(|file| file.strip_prefix(folder).ok());
    let names = names.filter(|name| *name != Path::new("SHA256SUMS"));
    let sums = output(command("sha256sum", "").args(names).current_dir(folder))? + "\n";
    fs::write(folder.join("SHA256SUMS"), &sums)?;
    Ok(sums)
}

/// Replaces each `{shell-…}` by that message in both languages. The style sheet shows one of them.
fn with_sentences(page: &str, english: &str, french: &str) -> Done<String> {
    let mut parts = page.split("{shell-");
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part
            .split_once('}')
            .ok_or("index.html has an open brace.")?;
        for (lang, catalogue) in [("en", english), ("fr", french)] {
            let text = catalogue
                .lines()
                .find_map(|line| line.strip_prefix(&format!("shell-{name} = ")));
            let text = text.ok_or_else(|| format!("phone.{lang}.ftl lacks shell-{name}."))?;
            filled += &format!("<span lang=\"{lang}\">{text}</span>");
        }
        filled += rest;
    }
    Ok(filled)
}

/// Writes a `.br` and a `.gz` beside each file that gains by it, for a web server to send as they are.
/// `SHA256SUMS` leaves them out, since they depend on the compressors' versions.
pub fn compress(app: &Path) -> Done {
    let is_compressible = |file: &&PathBuf| {
        let extension = file.extension().unwrap_or_default();
        ["css", "html", "js", "svg", "wasm"]
            .map(OsStr::new)
            .contains(&extension)
    };
    let files = shell::files(app)?;
    let files = Vec::from_iter(files.iter().filter(is_compressible));
    shell::run(command("brotli", "--best --keep --force").args(&files))?;
    shell::run(command("gzip", "--best --keep --force --no-name").args(&files))
}

/// `web`
pub fn publish() -> Done {
    let out = build(Build::Shipped)?;
    compress(&out)?;
    let compiler = output(&mut command("rustc", "--version"))?;
    println!(
        "The app is in {}. The same sources give the same SHA256SUMS with {compiler}.",
        out.display()
    );
    println!("Serve that folder over HTTPS, at the top of a host name that serves nothing else.");
    Ok(())
}

/// Builds the shipped app a second time from nothing, which must give the same files.
pub fn check_reproducible() -> Done {
    let out = build(Build::Shipped)?;
    let again = shell::target().join("web-again");
    shell::empty_folder(&again)?;
    let second = fs::read(build_in(Build::Shipped, &again)?.join("SHA256SUMS"))?;
    if second != fs::read(out.join("SHA256SUMS"))? {
        return Err(format!("A second build, in {}, gave other files.", again.display()).into());
    }
    println!("A second build from nothing gave the same files.");
    Ok(fs::remove_dir_all(again)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shell_has_each_of_its_sentences_in_both_languages() {
        let read = |path: &str| fs::read_to_string(root().join(path)).unwrap();
        let [english, french] = ["en", "fr"]
            .map(|lang| read(&format!("node/core/messages/catalogues/phone.{lang}.ftl")));
        let page = read("node/ui/phone/web/index.html");
        let filled = with_sentences(&page, &english, &french).unwrap();
        assert_eq!(
            filled.matches("<span lang=\"fr\">").count(),
            english.matches("\nshell-").count()
        );
        assert!(with_sentences(&page, &english, "").is_err());
    }
}
