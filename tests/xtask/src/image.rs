//! Makes a container image that runs without root, as an archive for `podman load` and
//! `docker load`.
//!
//! The image has no base and no shell. It holds the program, and this computer's copies of the
//! libraries that the program needs and of the root certificates. So making it needs no registry,
//! no engine and no privilege.

use std::{
    env, fs,
    path::{Path, PathBuf},
};

use crate::{
    package::{install, install_licences, version_of},
    shell::{self, Done, command, output},
};

/// The number of the image's user and group. No usual system gives it to a person.
const USER: u32 = 65_532;
/// That user's folder. It is the only one that the program needs to write.
const STATE: &str = "var/lib/allod";
const ROOTS: &str = "/etc/ssl/certs/ca-certificates.crt";
/// Debian's packages from which files are taken.
const TAKEN_FROM: [&str; 3] = ["libc6", "libgcc-s1", "ca-certificates"];

/// Makes the image of a program for this computer, in a folder that is emptied first. Returns the
/// archive's path.
///
/// # Errors
/// If this is not Debian or one of its family, or if a tool fails.
pub fn make(program: &Path, folder: &Path) -> Done<PathBuf> {
    shell::empty_folder(folder)?;
    let work = folder.join("work");
    let version = version_of(program)?;
    fill(program, &work.join("tree"))?;
    // With fixed times and order, the same files give the same image.
    let tar = |line: &str| {
        shell::run(
            command(
                "tar",
                &format!("--sort=name --mtime=@0 --numeric-owner {line}"),
            )
            .current_dir(&work),
        )
    };
    tar("--owner=0 --group=0 --mode=u=rwX,go=rX -cf layer.tar -C tree .")?;
    fs::create_dir_all(work.join("tree").join(STATE))?;
    tar(&format!(
        "--owner={USER} --group={USER} --mode=0700 -rf layer.tar -C tree ./{STATE}"
    ))?;
    fs::create_dir(work.join("tree/tmp"))?;
    tar("--owner=0 --group=0 --mode=1777 -rf layer.tar -C tree ./tmp")?;

    let sum = output(command("sha256sum", "layer.tar").current_dir(&work))?;
    fs::write(
        work.join("config.json"),
        config(sum.split(' ').next().unwrap_or_default())?,
    )?;
    let manifest = format!(
        r#"[{{"Config":"config.json","RepoTags":["allod:{version}"],"Layers":["layer.tar"]}}]"#
    );
    fs::write(work.join("manifest.json"), manifest)?;
    let name = format!("allod-{version}-{}.tar", env::consts::ARCH);
    tar(&format!(
        "--owner=0 --group=0 --mode=0644 -cf ../{name} manifest.json config.json layer.tar"
    ))?;
    fs::remove_dir_all(work)?;
    Ok(folder.join(name))
}

/// Writes the files that belong to root.
fn fill(program: &Path, tree: &Path) -> Done {
    install(program, tree.join("usr/bin/allod"))?;
    shell::run(command("strip", "").arg(tree.join("usr/bin/allod")))?;
    install_licences(&tree.join("usr"))?;
    let linked = output(command("ldd", "").arg(program))?;
    let libraries = linked
        .split_whitespace()
        .filter(|word| word.starts_with('/'))
        .map(str::to_owned);
    let licences = TAKEN_FROM.map(|package| format!("/usr/share/doc/{package}/copyright"));
    for file in libraries.chain(licences).chain([ROOTS.to_owned()]) {
        install(&file, tree.join(&file[1..]))?;
    }

    fs::write(
        tree.join("etc/passwd"),
        format!("allod:x:{USER}:{USER}::/{STATE}:/usr/sbin/nologin\n"),
    )?;
    fs::write(tree.join("etc/group"), format!("allod:x:{USER}:\n"))?;
    fs::write(tree.join("etc/nsswitch.conf"), "hosts: files dns\n")?;
    Ok(fs::create_dir_all(tree.join("var/lib"))?)
}

/// The image's settings. The user is a number, since only then can Kubernetes see that it is not
/// root.
fn config(layer_sum: &str) -> Done<String> {
    let architecture = output(&mut command("dpkg", "--print-architecture"))?;
    Ok(format!(
        r#"{{
  "architecture": "{architecture}",
  "os": "linux",
  "config": {{
    "User": "{USER}:{USER}",
    "Env": ["PATH=/usr/bin", "HOME=/{STATE}"],
    "WorkingDir": "/{STATE}",
    "Volumes": {{"/{STATE}": {{}}}},
    "Entrypoint": ["allod"],
    "Cmd": ["run"]
  }},
  "rootfs": {{"type": "layers", "diff_ids": ["sha256:{layer_sum}"]}},
  "history": [{{"created_by": "cargo xtask image"}}]
}}
"#
    ))
}
