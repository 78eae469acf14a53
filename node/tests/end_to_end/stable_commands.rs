//! Runs each stable command, and holds its `--json` to the stable OpenAPI document.

use std::{collections::BTreeSet, fs};

use allod_cli::stable::{self, PRINTING_AN_ANSWER, PRINTING_EVENTS, PRINTING_OWN_KEYS};
use allod_harness::{Engine, Node, World, alice_and_shop, control::request, eventually, root};
use serde_json::Value;

/// Runs commands, and remembers which it has checked.
struct Checker {
    document: Value,
    checked: BTreeSet<&'static str>,
}

impl Checker {
    /// Runs a stable command, whose JSON must be the answer of its operation.
    #[track_caller]
    fn run(&mut self, node: &Node, line: &str) -> Value {
        let (name, route) = PRINTING_AN_ANSWER
            .into_iter()
            .filter(|(name, _)| format!("{line} ").starts_with(&format!("{name} ")))
            .max_by_key(|(name, _)| name.len())
            .expect("the command is stable");
        let operation = &self.document["paths"][route.path][route.method.to_lowercase()];
        assert!(operation.is_object(), "{name} has an unstable operation");

        let printed = node.run(line);
        assert_ne!(printed["items"], Value::Array(Vec::new()), "{line}");
        let schema = &operation["responses"]["200"]["content"][route.media_type]["schema"];
        self.assert_fits(&printed, schema, line);
        self.checked.insert(name);
        printed
    }

    /// Checks that a value has the schema's type, its required keys, and no key that it lacks.
    fn assert_fits(&self, value: &Value, schema: &Value, place: &str) {
        if let Some(reference) = schema["$ref"].as_str() {
            let named = self.document.pointer(&reference[1..]).unwrap();
            return self.assert_fits(value, named, place);
        }
        if let Some(cases) = schema.get("oneOf") {
            return self.assert_fits(value, &cases[usize::from(value.is_null())], place);
        }
        let Some(types) = schema.get("type") else {
            return;
        };
        assert!(
            types.to_string().contains(type_of(value)),
            "{place}: {value} is no {types}"
        );

        for item in value.as_array().into_iter().flatten() {
            self.assert_fits(item, &schema["items"], place);
        }
        let (Some(object), Some(declared)) = (value.as_object(), schema.get("properties")) else {
            return;
        };
        for key in schema["required"].as_array().into_iter().flatten() {
            let is_there = object.contains_key(key.as_str().unwrap());
            assert!(is_there, "{place} lacks {key}");
        }
        for (key, member) in object {
            let place = format!("{place}, {key}");
            assert!(declared[key].is_object(), "{place} is not promised");
            self.assert_fits(member, &declared[key], &place);
        }
    }
}

fn type_of(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "integer",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

fn text(value: &Value) -> &str {
    value.as_str().expect("it is a string")
}

#[test]
fn a_stable_command_prints_the_answer_of_a_stable_operation() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let mut check = Checker {
        document: request(&alice, "GET", "/v1/openapi-stable.json", "").json(),
        checked: BTreeSet::new(),
    };

    check.run(&shop, &format!("peer rename {} Alice", names.inviter));
    for line in [
        "status",
        "peer list",
        "peer show shop",
        "peer sync",
        "set plant/fern/height=30 plant/fern/room=hall",
        "get plant/fern",
        "data list",
        "data history plant/fern/height",
        "data remove plant/fern/room --yes",
    ] {
        check.run(&alice, line);
    }

    let code = check.run(&shop, "code add --ask contact/me/city --purpose care");
    check.run(&shop, "code list");
    check.run(&shop, &format!("code remove {}", text(&code["id"])));
    request(&shop, "POST", "/v1/invitations", "");
    check.run(&shop, "peer invitation list");
    check.run(&shop, "peer invitation cancel");

    let [answered, declined, withdrawn] = ["city", "email", "street"].map(|field| {
        let asked = check.run(
            &shop,
            &format!("ask Alice contact/me/{field} --purpose care"),
        );
        let id = text(&asked["ask"]).to_owned();
        eventually("the request arrives", 30, || {
            alice.try_run(&format!("request show {id}")).ok()
        });
        id
    });
    check.run(&alice, "request list");
    check.run(&alice, &format!("request show {answered}"));
    let city = check.run(&alice, &format!("request answer {answered} --yes"));
    check.run(&alice, &format!("request decline {declined}"));
    check.run(&shop, &format!("request withdraw {withdrawn}"));

    let fern = check.run(&alice, "lend shop plant/fern/height --purpose care --yes");
    shop.wait_for_value("contact/me/city", "Alice", "Paris");
    check.run(&shop, "get contact/me/city --from Alice");
    eventually("the use is reported", 30, || {
        alice.items("loans used").pop()
    });
    for line in ["loans", "loans list", "loans used"] {
        check.run(&alice, line);
    }
    check.run(&alice, &format!("loans show {}", text(&city["grant"])));
    check.run(&shop, &format!("loans give-back {}", text(&city["grant"])));
    check.run(&alice, &format!("take-back {}", text(&fern["grant"])));
    check.run(&alice, "lend shop plant/fern/height --purpose care --yes");
    check.run(&alice, "take-back shop --yes");

    let folder = world.directory().join("backups");
    fs::create_dir(&folder).unwrap();
    for line in [
        &format!("backup schedule '{}'", folder.display()),
        "backup list",
        "backup stop",
        "peer forget shop --yes",
        "lock",
        "unlock",
        "stop",
    ] {
        check.run(&alice, line);
    }

    let all = BTreeSet::from(PRINTING_AN_ANSWER.map(|(name, _)| name));
    assert_eq!(check.checked, all);
    assert!(PRINTING_EVENTS.1.is_stable);
}

#[test]
fn a_stable_command_without_an_operation_keeps_its_keys() {
    let world = World::new(Engine::Sled);
    let mut checked = BTreeSet::new();
    let mut check = |name: &'static str, printed: &Value, keys: &str| {
        for key in keys.split(' ') {
            assert!(printed.get(key).is_some(), "{name} lacks {key}: {printed}");
        }
        checked.insert(name);
    };

    let mut ana = world.uninitialised_node("ana");
    let made = ana.run("init --name ana --no-passphrase");
    check("init", &made, "node name phrase home");
    check("run", &ana.start(), "ready listen socket");
    check(
        "start",
        &ana.run("start"),
        "ready listen socket started vault",
    );

    for (invite, accept) in [("peer invite", "peer accept"), ("pair", "pair")] {
        let friend = world.person(&accept.replace(' ', "-"));
        let mut inviting = ana.spawn(&format!("{invite} --yes --json"));
        let shown = inviting.next_json();
        check(invite, &shown, "invitation expires");
        let accepted = friend.run(&format!("{accept} {} --yes", text(&shown["invitation"])));
        check(accept, &accepted, "peer words emoji confirmed");
        check(invite, &inviting.next_json(), "peer words emoji confirmed");
    }

    let file = world.directory().join("ana.backup");
    let saved = ana.run(&format!("backup create '{}'", file.display()));
    check("backup create", &saved, "file bytes records at");
    let words = Vec::from_iter(made["phrase"].as_array().unwrap().iter().map(text));
    let restored = world.uninitialised_node("restored").run_with_stdin(
        &format!("backup restore '{}' --no-passphrase --json", file.display()),
        &words.join(" "),
    );
    let restored = restored.expect_success().json().unwrap();
    check(
        "backup restore",
        &restored,
        "home node name at records peers",
    );

    assert_eq!(checked, BTreeSet::from(PRINTING_OWN_KEYS));
}

#[test]
fn the_help_and_the_book_say_which_commands_are_stable() {
    let world = World::new(Engine::Sled);
    let nobody = world.uninitialised_node("nobody");
    let help = |name: &str| {
        let outcome = nobody.run_text(&format!("{name} --help"));
        outcome.expect_success().stdout_text()
    };
    for name in stable::names() {
        assert!(help(name).contains("This command is stable."), "{name}");
    }
    for name in ["today", "ask everybody", "loans access", "admin store join"] {
        assert!(help(name).contains("This command is unstable."), "{name}");
    }

    let page = fs::read_to_string(root().join("docs/reference/compatibility.md")).unwrap();
    let (_, table) = page.split_once("| stable commands |").unwrap();
    let rows = table.lines().skip(1).take_while(|row| !row.is_empty());
    let cells = rows.filter_map(|row| row.rsplit('|').nth(1));
    let listed = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    assert_eq!(
        BTreeSet::from_iter(listed),
        BTreeSet::from_iter(stable::names())
    );
}
