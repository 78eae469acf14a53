//! Sorts every test into a tier, and runs the tiers above `cargo test` with nextest.
//!
//! `cargo test` runs the default members of the workspace, and the group `simulation` all tests of
//! the simulator. Any other test belongs to the first of these that names it: [`CI`],
//! [`ON_REQUEST`], [`FULL`]. The last group of `FULL` takes the rest, so that no test can be left
//! out. Only the [`LONG_FORMS`] of tests that are in a tier are left to `cargo xtask long`.
//!
//! The lists are written as nextest's filtersets: <https://nexte.st/docs/filtersets/>.

use std::{
    fs,
    path::PathBuf,
    process::{Command, Stdio},
    time::Instant,
};

use crate::{
    shell::{self, Done, cargo, command, root},
    systems,
    web::{self, Build},
};

/// The tests of the default members that `cargo test` ignores, since they need more than cargo.
const IGNORED: [&str; 3] = [TRACED_EXPORT, SAMPLES, SWAP];
const TRACED_EXPORT: &str =
    "test(streams::a_file_of_everything_is_on_the_disk_before_it_takes_its_name)";
const SAMPLES: &str = "test(::shared_samples_)";
const SWAP: &str = "test(daemon::keys_are_kept_out_of_the_swap)";

/// What CI runs beside the unit tests.
const CI: &[&str] = &[
    TRACED_EXPORT,
    "binary(claims) | binary(documents) | binary(second_implementation) | binary(sizes)",
    "test(a_node_killed_at_any_moment_has_whatever_it_acknowledged)",
    "test(after_a_power_cut_a_node_has_whatever_it_acknowledged)",
    "test(/^older_home::(data_folders|other_formats|plain)::/)",
    "test(every_kept_archive_is_listed)",
    // One main end-to-end test for each of these: the browser, routers, mail, and PostgreSQL as a
    // mirror and as a store. The phone has none, since its app takes too long to build.
    "test(browser::the_main_job_with_a_link_that_the_browser_opens)",
    "test(browser::demo::a_newcomer_lends_sees_it_at_the_shop_and_takes_it_back_in_english)",
    "test(script::a_form_that_folds_and_reloads)",
    "test(routers::two_homes_behind_the_hardest_routers)",
    "test(mailed_letters::a_letter_goes_once_as_it_was_shown)",
    "test(mirror::a_purge_waits_for_a_locked_row)",
    "test(gateway::standby::a_standby_answers_for_its_writer)",
];

/// The unit tests that are too slow for CI.
const SLOW_UNITS: &[&str] = &[
    "package(allod-qr)",
    "package(allod-store) & test(/^tests::damage::/)",
];

/// These repeat two browser tests at a much larger size.
const LONG_FORMS: &str =
    "test(all_screens_with_every_combination) | test(a_thousand_hostile_names)";

/// The tests that search a running node's memory for secrets. What is left there depends on the
/// optimiser.
const MEMORY_SEARCHES: &str =
    "test(c13_no_plaintext_anywhere::) | test(::a_locked_node_has_no_key_in_its_memory)";

/// The simulation runs that `full` requires.
const RUNS: u32 = 300;

/// A part of `cargo xtask full` that can run alone.
pub struct Group {
    pub name: &'static str,
    pub about: &'static str,
    /// Its tests, unless an earlier list has them.
    tests: &'static [&'static str],
    /// Runs the group, given the filterset of its tests.
    run: fn(&str) -> Done,
}

/// The groups that run only when they are named, since they need something that can't be installed.
pub static ON_REQUEST: &[Group] = &[
    Group {
        name: "samples",
        about: "Other programs' files. It needs them in ../shared.",
        tests: &[SAMPLES],
        run: run_tests,
    },
    Group {
        name: "woocommerce",
        about: "Orders in WooCommerce. It needs the folders WORDPRESS and WOOCOMMERCE.",
        tests: &["test(/^shop::checkout_site::woocommerce::/)"],
        run: run_tests,
    },
    Group {
        name: "swap",
        about: "Keys stay out of swap. It needs `ulimit -l unlimited`.",
        tests: &[SWAP],
        run: run_tests,
    },
];

/// The groups that `cargo xtask full` runs.
pub static FULL: &[Group] = &[
    Group {
        name: "units",
        about: "The slowest unit tests.",
        tests: SLOW_UNITS,
        run: run_tests,
    },
    Group {
        name: "simulation",
        about: "The simulator's scenarios and claims, and its first 300 runs.",
        tests: &[],
        run: |_| simulate(),
    },
    Group {
        name: "systems",
        about: "Clippy on node/system/platform for Windows and macOS.",
        tests: &[],
        run: |_| systems::lint_platform(),
    },
    Group {
        name: "shipped",
        about: "The optimised program: its memory, the demo and the whole job.",
        tests: &[],
        run: |_| shipped(),
    },
    Group {
        name: "web",
        about: "The phone's app as it is shipped: its size, WebKitGTK and thirty kills.",
        tests: &["test(/^phone::shipped::/)"],
        run: |tests| run_with_app(tests, Build::Shipped),
    },
    Group {
        name: "checkout",
        about: "Orders with the phone's app in a real web shop, django-oscar.",
        tests: &["test(/^phone::web_shop::/)"],
        run: |tests| run_with_app(tests, Build::Quick),
    },
    Group {
        name: "phone",
        about: "The phone's app in Chromium, and its notifications in Firefox.",
        tests: &["test(/^phone::/)"],
        run: |tests| run_with_app(tests, Build::Quick),
    },
    Group {
        name: "browser",
        about: "The page in Chromium.",
        tests: &["test(/^browser::/)"],
        run: run_tests,
    },
    Group {
        name: "redb",
        about: "Kills, full disks, damage and backups on redb.",
        tests: &["test(::on_redb::)"],
        run: run_tests,
    },
    Group {
        name: "faults",
        about: "Bad disks, clocks and networks, and hostile peers and files.",
        tests: &[
            "binary(faults)",
            "test(/^(detachment|faults|full_disk|resource_limits)::/)",
            "test(/^(household::bill_parsing|imports::reader_process)::/)",
            "test(/^older_home::interruptions::/)",
        ],
        run: run_tests,
    },
    Group {
        name: "network",
        about: "Addresses, routers, domains, relays and offers.",
        tests: &[
            "test(/^(market|domain|relay|relay_backup|network_paths|reachability)::/)",
            "test(/^(local_discovery|neighbours|revocation_delivery|routers|session_limits)::/)",
        ],
        run: run_tests,
    },
    Group {
        name: "mail",
        about: "Mail accounts, bills and letters.",
        tests: &[
            "test(/^household::(bills|year|letters|mail_reading|mail_accounts)::/)",
            "test(/^household::(mailed_letters|unsubscribing)::/)",
        ],
        run: run_tests,
    },
    Group {
        name: "postgres",
        about: "The mirror, and a store with standbys.",
        tests: &[
            "test(/^(older_home::two_shards|outside_secrets)::/)",
            "test(/^shop::(gateway::standby|large_shard|mirror|standby|store_migration)::/)",
        ],
        run: run_tests,
    },
    Group {
        name: "company",
        about: "The counter, customers, employees and the gateway.",
        tests: &[
            "test(/^shop::(company_page|counter|counter_codes|customer_isolation|customer_linking)::/)",
            "test(/^shop::(examples|gateway|operations|rights_answers|staff)::/)",
        ],
        run: run_tests,
    },
    Group {
        name: "website",
        about: "A web shop's files, its script in Chromium, and its plugin in WordPress.",
        tests: &["test(/^shop::checkout_site::/)"],
        run: run_tests,
    },
    Group {
        name: "hosting",
        about: "A relay's certificate from Pebble, the app behind Caddy and nginx, and a sign's test.",
        tests: &["test(/^hosting::/)"],
        run: run_tests,
    },
    Group {
        name: "clients",
        about: "Python and TypeScript clients, generated from the stable OpenAPI documents.",
        tests: &["test(/^generated_clients::/)"],
        run: run_tests,
    },
    Group {
        name: "processes",
        about: "All other end-to-end tests between real processes.",
        tests: &["all()"],
        run: run_tests,
    },
];

/// Runs the tests that CI adds to `cargo test`.
pub fn ci() -> Done {
    run_tests(&ci_filter())?;
    shell::run(&mut cargo("test --quiet --workspace --doc"))
}

/// Runs the groups that are named, or all of [`FULL`] if none is. A failed group does not stop the
/// others.
pub fn full(names: &[&str]) -> Done {
    let mut groups = names
        .iter()
        .map(|name| find_group(name))
        .collect::<Done<Vec<_>>>()?;
    if groups.is_empty() {
        groups.extend(FULL);
    }

    let mut failed = Vec::new();
    for group in groups {
        println!("\n== {}", group.name);
        let began = Instant::now();
        match (group.run)(&group.filter()) {
            Ok(()) => println!(
                "== {} passed in {} s",
                group.name,
                began.elapsed().as_secs()
            ),
            Err(error) => {
                eprintln!("{error}");
                failed.push(group.name);
            }
        }
    }

    if failed.is_empty() {
        return Ok(());
    }
    Err(format!(
        "These groups failed: {}.\ntry: cargo xtask full {}",
        failed.join(", "),
        failed.join(" ")
    )
    .into())
}

/// Prints the tests of a group, or with `ci` those that CI adds.
pub fn list(name: &str) -> Done {
    let filter = if name == "ci" {
        ci_filter()
    } else {
        find_group(name)?.filter()
    };
    shell::run(&mut select("list", &filter)?)
}

/// Runs the [`LONG_FORMS`] on the optimised program.
pub fn long_forms() -> Done {
    let program = shell::build_shipped()?;
    check_tests(select("run --profile long", LONG_FORMS)?.env("ALLOD_BIN", program))
}

/// Builds the phone's app, and runs the tests of a filterset with it.
pub fn run_with_app(filter: &str, build: Build) -> Done {
    let mut tests = select("run", filter)?;
    check_tests(tests.env("ALLOD_APP", web::build(build)?))
}

impl Group {
    /// The filterset of the tests that belong to this group and to no earlier list.
    fn filter(&self) -> String {
        let mut taken = vec![quick_filter(), ci_filter(), LONG_FORMS.to_owned()];
        let earlier = all_groups().take_while(|group| group.name != self.name);
        taken.extend(earlier.map(|group| any_of(group.tests)));
        format!("{} - ({})", any_of(self.tests), taken.join(" | "))
    }
}

fn all_groups() -> impl Iterator<Item = &'static Group> {
    ON_REQUEST.iter().chain(FULL)
}

fn find_group(name: &str) -> Done<&'static Group> {
    let found = all_groups().find(|group| group.name == name);
    Ok(found.ok_or_else(|| format!("There is no group \"{name}\".\ntry: cargo xtask --help"))?)
}

/// The filterset of what `cargo test` runs.
fn default_packages() -> String {
    let name = |folder: &PathBuf| {
        let manifest =
            fs::read_to_string(folder.join("Cargo.toml")).expect("a member has a manifest");
        between(&manifest, "name = \"", "\"").to_owned()
    };
    let names = Vec::from_iter(default_members().iter().map(name));
    format!("package(/^({})$/)", names.join("|"))
}

fn default_members() -> Vec<PathBuf> {
    let manifest = fs::read_to_string(root().join("Cargo.toml")).unwrap();
    let quoted = between(&manifest, "default-members = [", "]").split('"');
    quoted
        .skip(1)
        .step_by(2)
        .map(|folder| root().join(folder))
        .collect()
}

fn between<'a>(text: &'a str, open: &str, close: &str) -> &'a str {
    let (_, rest) = text.split_once(open).unwrap();
    rest.split_once(close).unwrap().0
}

fn quick_filter() -> String {
    format!("({} - {})", default_packages(), any_of(&IGNORED))
}

fn ci_filter() -> String {
    let units = format!(
        "not (package(allod-tests) | {} | {SAMPLES} | {})",
        default_packages(),
        any_of(SLOW_UNITS)
    );
    format!("({} | {units})", any_of(CI))
}

fn any_of(filters: &[&str]) -> String {
    if filters.is_empty() {
        "none()".to_owned()
    } else {
        format!("({})", filters.join(" | "))
    }
}

fn run_tests(filter: &str) -> Done {
    check_tests(&mut select("run", filter)?)
}

/// Runs nextest. Unlike [`shell::run`] it does not quote a failed command, whose filterset would
/// fill a screen.
fn check_tests(nextest: &mut Command) -> Done {
    if nextest.status()?.success() {
        Ok(())
    } else {
        Err("The tests did not pass: see above.".into())
    }
}

/// A command of nextest for the tests of a filterset, in any crate but the simulator.
fn select(verb: &str, filter: &str) -> Done<Command> {
    let mut command = nextest(&format!("{verb} --workspace --exclude allod-sim"))?;
    command.args(["--filterset", filter]);
    Ok(command)
}

fn nextest(line: &str) -> Done<Command> {
    if !shell::has_tool("cargo-nextest") {
        return Err("cargo-nextest is not installed.\ntry: .ci/tools full".into());
    }
    Ok(cargo(&format!("nextest {line} --run-ignored all")))
}

fn shipped() -> Done {
    let mut searches = select("run", MEMORY_SEARCHES)?;
    let program = shell::build_shipped()?;
    println!(
        "The shipped program has {:.1} MB.",
        fs::metadata(&program)?.len() as f64 / 1e6
    );

    check_tests(searches.env("ALLOD_BIN", &program))?;
    shell::run(command(&program, "demo").stdin(Stdio::null()))?;
    shell::run(command("python3", "-B tests/systems/job.py --kills 3").arg(&program))
}

/// Runs the simulator's tests, and then its random runs.
fn simulate() -> Done {
    check_tests(&mut nextest("run --cargo-profile sim --package allod-sim")?)?;
    shell::run(&mut cargo(&format!("simulate --seeds {RUNS}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_tier_is_the_default_members_of_the_workspace() {
        let filter = default_packages();
        assert!(filter.contains("|allod-household-ui|") && !filter.contains("allod-store"));
        assert_eq!(filter.split('|').count(), default_members().len());
    }

    #[test]
    fn the_weekly_workflow_has_a_job_for_each_group() {
        let workflow = fs::read_to_string(root().join(".github/workflows/weekly.yml")).unwrap();
        let names: Vec<_> = FULL.iter().map(|group| group.name).collect();
        assert_eq!(between(&workflow, "group: [", "]"), names.join(", "));
    }

    /// Otherwise a renamed end-to-end test would leave CI unnoticed.
    #[test]
    fn each_name_in_a_list_is_a_test_or_a_module() {
        let sources =
            sources_in(&["node", "tests/harness", "tests/tests"].map(|folder| root().join(folder)));
        let of_groups = all_groups().flat_map(|group| group.tests);
        for filter in of_groups.chain(CI).chain(&[LONG_FORMS, MEMORY_SEARCHES]) {
            for name in names_in(filter) {
                let declarations = [
                    format!("mod {name};"),
                    format!("mod {name} {{"),
                    format!("fn {name}"),
                ];
                assert!(
                    declarations.iter().any(|text| sources.contains(text)),
                    "nothing is called {name}"
                );
            }
        }
    }

    /// Otherwise the higher tiers would leave it to `cargo test`, which does not run it.
    #[test]
    fn each_test_that_cargo_test_ignores_is_in_a_higher_tier() {
        let members = default_members();
        let mut folders: Vec<_> = members
            .iter()
            .flat_map(|member| [member.join("src"), member.join("tests")])
            .collect();
        folders.retain(|folder| folder.exists());
        let listed: Vec<_> = IGNORED.into_iter().flat_map(names_in).collect();
        for ignored in sources_in(&folders).split("#[ignore").skip(1) {
            let name = between(ignored, "fn ", "(");
            assert!(
                listed.iter().any(|start| name.starts_with(start)),
                "{name} is in no tier"
            );
        }
    }

    /// The modules and functions that the `test(…)` terms of a filterset name.
    fn names_in(filter: &str) -> impl Iterator<Item = &str> {
        let terms = filter
            .split(' ')
            .filter_map(|term| term.strip_prefix("test("));
        terms
            .flat_map(|term| term.split(['/', '^', '(', ')', '|', ':']))
            .filter(|name| !name.is_empty())
    }

    fn sources_in(folders: &[PathBuf]) -> String {
        let files = folders
            .iter()
            .flat_map(|folder| shell::files(folder).unwrap());
        let sources = files.filter(|file| file.extension() == Some("rs".as_ref()));
        sources
            .map(|file| fs::read_to_string(file).unwrap())
            .collect()
    }
}
