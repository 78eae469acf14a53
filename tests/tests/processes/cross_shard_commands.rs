//! A test that the commands of one shard's node reach the customers of all, or say whom they leave
//! out.

use allod_harness::{Company, Engine, Member, Node, World, postgres::Postgres, until};
use serde_json::{Value, json};

use super::{company_page::customer, rights_answers::asks};

/// A company of two shards, with Ana on the first, and Ben and Cleo on the second. All lend an
/// address.
pub fn two_shards(world: &World, company: &Company) -> ([Member; 2], [Node; 3]) {
    let shop = company.start_first_shard("shop");
    let second = company.new_shard("second").started();
    for node in [&shop, &second] {
        until("each shard reaches the other", 60, || {
            let knows = node
                .run_text("peer list")
                .stderr
                .contains("only covers shard");
            knows
                && node
                    .try_run("customer list")
                    .is_ok_and(|all| all["missing"].is_null())
        });
    }

    let ben = customer(world, &second, "Ben", ["3 quai des Tanneurs", "Lyon"]);
    let ana = customer(world, &shop, "Ana", ["12 rue Oberkampf", "Paris"]);
    let cleo = customer(world, &second, "Cleo", ["8 rue des Glycines", "Lyon"]);
    ([shop, second], [ana, ben, cleo])
}

fn names(listing: &Value) -> Vec<&str> {
    listing["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|row| row["who"]["name"].as_str().unwrap())
        .collect()
}

/// The pages of a listing, one item at a time.
fn one_by_one(node: &Node, command: &str) -> Value {
    let mut page = node.run(&format!("{command} --limit 1"));
    let mut items = Vec::new();
    loop {
        items.extend(page["items"].as_array().unwrap().clone());
        let Some(next) = page["next"].as_str() else {
            return json!({ "items": items });
        };
        page = node.run(&format!("{command} --limit 1 --after {next}"));
    }
}

#[test]
fn one_shards_commands_reach_all_customers_or_say_whom_they_leave_out() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let ([shop, mut second], [ana, ben, cleo]) =
        two_shards(&world, &Company::at(&world, &postgres.url()));
    assert_eq!(
        names(&one_by_one(&shop, "customer list")),
        ["Cleo", "Ana", "Ben"]
    );
    let found = shop.run("customer list --purpose delivery --search lyon");
    assert_eq!(names(&found), ["Cleo", "Ben"]);
    for (node, name) in [(&*second, "Yan"), (&*shop, "Zoe"), (&*second, "Xia")] {
        node.run(&format!("set contact/{name}/name={name}"));
    }
    let all = one_by_one(&shop, "customer list");
    let expected = ["Cleo", "Ana", "Ben", "Zoe", "Xia", "Yan"];
    assert_eq!(
        [names(&all), names(&second.run("customer list"))],
        [expected; 2]
    );
    assert_eq!(shop.items("customer list --search yan")[0]["shard"], 1);
    shop.run("data remove contact/Zoe --yes");
    let his = found["items"][1]["who"]["person"].as_str().unwrap();

    // Ana gets his name on her own shard, where a command that went on by name would meet her.
    shop.run("peer rename Ana Ben");
    shop.run(&format!("set invoice/7/total=42 --about {}", &his[..10]));
    assert_eq!(
        (
            shop.items("data list invoice").len(),
            second.items("data list invoice").len()
        ),
        (0, 1)
    );
    assert!(
        shop.run_text("peer forget Cleo --yes")
            .stderr
            .contains("only looked up on this shard")
    );

    let requests = [asks(&ben, &shop, "access"), asks(&ana, &second, "access")];
    let listed = one_by_one(&shop, "letter list --in");
    assert_eq!(
        Vec::from_iter(
            listed["items"]
                .as_array()
                .unwrap()
                .iter()
                .map(|one| &one["request"])
        ),
        [&requests[0], &requests[1]]
    );
    shop.run(&format!("letter answer {} done --yes", requests[0]));
    until("Ben has his invoice", 30, || {
        ben.run_text("export").stdout_text().contains("invoice")
    });

    let file = world.directory().join("round.csv");
    assert_eq!(
        shop.run(&format!(
            "customer list --purpose delivery --csv {}",
            file.display()
        ))["rows"],
        3
    );
    assert!(
        std::fs::read_to_string(file)
            .unwrap()
            .contains("8 rue des Glycines")
    );
    cleo.run("revoke shop --yes");
    until("the file is due", 30, || {
        shop.items("customer download list")[0]["delete_for"][0]["name"] == "Cleo"
    });
    let [download] = &shop.items("customer download list")[..] else {
        panic!("one file is one line")
    };
    assert_eq!(download["rows"], 3);
    shop.run(&format!(
        "customer download gone {}",
        download["download"].as_str().unwrap()
    ));
    assert!(second.items("customer download list").is_empty());
    let ask = "ask everybody contact/me/phone --purpose delivery --yes";
    assert_eq!(shop.run(ask)["asked"], 3);

    second.stop();
    let rest = shop.run("customer list");
    assert_eq!((names(&rest).len(), &rest["missing"]), (1, &json!([1])));
    assert!(
        shop.run_text("letter list")
            .expect_success()
            .stderr
            .contains("Shard 1 isn’t responding")
    );
    for line in [
        format!("peer show {his}"),
        format!("letter show {}", requests[0]),
    ] {
        assert_eq!(shop.expect_refusal(&line).code, "unreachable");
    }
    let leak = "admin report-breach contact/me/city --text Stolen --yes";
    for line in [ask, leak] {
        let outcome = shop.run_text(line);
        assert!(
            outcome.exit == 8 && outcome.stderr.contains("Customers on shard 1"),
            "{}",
            outcome.stderr
        );
    }
    second.start();
    until("all are told", 60, || shop.try_run(leak).is_ok());
    for person in [&ana, &ben] {
        until("each has the notice once", 90, || {
            person.items("company breach list").len() == 1
        });
    }
    shop.run(&format!("peer forget {his} --yes"));
    assert_eq!(
        [&shop, &second].map(|node| node.run("peer show Ben")["state"].clone()),
        ["paired", "closed"]
    );
}
