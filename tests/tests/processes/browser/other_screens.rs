//! Browser tests of the screens outside the main job, in their empty, full, late and failing
//! states.

use std::fs;

use allod_harness::{control::request, desktop::Desktop, eventually, until};
use serde_json::json;

use super::{ANA, BUTTON, PASSPHRASE, Visit};

const CHANGE_NAME: &str = "a[href^='/set?'][href$=name]";
const LOCK_BUTTON: &str = "[action^='/lock'] button";
const OPEN_BUTTON: &str = "details[open] button";

impl Visit {
    #[track_caller]
    pub fn see(&self, path: &str, name: &str) {
        self.browser.go(path);
        self.browser.audit_screen(name);
    }

    pub fn empty_screens(&self) {
        self.see("/happened", "happened-empty");
        self.see("/link", "link");
        self.see("/companies/nobody", "trouble");
        self.see("/companies", "companies-empty");
    }

    pub fn other_screens(&mut self) {
        self.say_no();
        self.bring_in_files();
        self.own_data();
        self.other_pairings();
        self.company_is_away();
        self.choose_a_backup_folder();
        self.lock_and_open();
        self.move_to_another_computer();
    }

    fn say_no(&self) {
        let browser = &self.browser;
        self.shop.run(&format!(
            "ask '{ANA}' contact/me/phone address/home/city --purpose DirectMarketing"
        ));
        browser.go("/");
        browser.wait_for_text("#todo", "");
        browser.audit_screen("today");
        self.see("/companies", "companies");
        browser.follow("a[href^='/asks/']");

        // A similar value is only a guess, so it is offered unticked.
        assert_eq!(
            browser.run_script("return document.querySelector('.if-ticked input').value"),
            "Lyon"
        );
        assert_eq!(
            browser.run_script("return document.querySelector('[value$=city]').checked"),
            false
        );

        browser.click("input[value$=city]");
        browser.audit_screen("ask-missing");
        browser.click("#no summary");
        browser.audit_screen("ask-no");
        browser.fill("#why", "No calls.");
        browser.follow("#no button");
        until("the shop has the reason", 60, || {
            self.shop
                .run("request list --out")
                .to_string()
                .contains("No calls.")
        });
        self.see("/happened?q=ponts", "happened");
        browser.find(".rows li time");
    }

    fn bring(&self, name: &str, text: &str) {
        let browser = &self.browser;
        let file = self.world.directory().join(name);
        fs::write(&file, text).unwrap();
        browser.go("/import");
        if name.ends_with(".csv") {
            browser.run_script("document.querySelector('#kind').value = 'transaction'");
        }

        if browser.habits.scripts && !browser.habits.narrow {
            browser.drop_file(&file);
        } else {
            browser.choose_file(&file);
            browser.follow(BUTTON);
        }
        browser.wait_for_value("location.pathname == '/import/done'");
    }

    fn bring_in_files(&self) {
        let browser = &self.browser;
        let ana = &self.desktop.node;
        let card = |phone| {
            format!(
                "BEGIN:VCARD\nVERSION:3.0\nUID:urn:uuid:4fbe8971-0bc3\nFN:Chloé Besson\nTEL:{phone}\nEND:VCARD\n"
            )
        };
        self.bring("photo.gif", "GIF89a\0\0");
        browser.audit_screen("import-nothing");
        self.bring(
            "contacts.vcf",
            &(card("0639980001") + "BEGIN:VCARD\nVERSION:3.0\nFN:Léo Garnier\nPHOTO;ENCODING=b:AA"),
        );
        browser.audit_screen("import-result");
        let phone = request(ana, "GET", "/v1/search?q=0639980001", "").json()["items"][0]["path"]
            .as_str()
            .unwrap()
            .to_owned();
        ana.run(&format!(
            "lend 'Trois Ponts' {phone} --purpose delivery --yes"
        ));
        self.bring("contacts.vcf", &card("0639980002"));
        browser.follow("a[href='/import/held']");
        browser.audit_screen("import-held");
        assert_eq!(ana.get(&phone), "0639980001");

        browser.click("input[value=then]");
        browser.follow(BUTTON);
        self.shop.wait_for_value(&phone, ANA, "0639980002");
        self.bring(
            "bank.csv",
            "Date,Description,Amount,Currency\n2026-01-05,Loyer Lyon,-1250.50,EUR\n2026-01-16,Boulangerie,-4.20,EUR\n",
        );
        self.see("/data", "data");
        self.see("/search?q=lyon", "search");
        assert_eq!(browser.texts("#payments li").len(), 1);
        assert_eq!(browser.texts("#data li").len(), 1);
        browser.go("/search?q=ponts");
        assert_eq!(browser.texts("#companies .name"), ["Trois Ponts"]);

        self.see("/data/transaction", "data-kind");
        browser.wait_for_text("tbody", self.says("1,250.50", "1\u{202f}250,50"));
        assert_eq!(browser.texts("tbody .name"), ["Boulangerie", "Loyer Lyon"]);

        self.see("/import", "import");
        browser.go("/import/done");
        browser.click(".top details.more summary");
        browser.follow("a[href$=undo]");
        browser.audit_screen("import-undo");
        browser.follow(BUTTON);
        browser.go("/search?q=lyon");
        assert_eq!(browser.texts("main .rows li").len(), 1);
    }

    fn own_data(&self) {
        let browser = &self.browser;
        browser.go("/data/contact/me");
        browser.audit_screen("record");
        browser.follow(CHANGE_NAME);
        browser.fill("#value", "Ana Morel");
        browser.follow(BUTTON);
        self.shop
            .wait_for_value("contact/me/name", ANA, "Ana Morel");
        browser.audit_screen("record-saved");
        browser.follow(CHANGE_NAME);
        browser.wait_for_text("#history", ANA);
        browser.audit_screen("value");
        self.see("/add", "add-what");
        self.see("/add?kind=document", "add");
        browser.fill("#title", "Lampe");
        browser.fill("#amount", "a lot");
        browser.follow(BUTTON);
        browser.audit_screen("not-kept");
        browser.fill(
            "[aria-invalid][value='a lot']:focus",
            self.says("49.95", "49,95"),
        );
        browser.follow(BUTTON);
        assert_eq!(
            self.desktop
                .node
                .get("document/lampe/amount")
                .to_string()
                .trim_matches('"'),
            "49.95"
        );

        browser.click(".top details.more summary");
        browser.follow(".top a[href^='/remove']");
        browser.audit_screen("remove");
        browser.follow(BUTTON);
        self.desktop.node.expect_refusal("get document/lampe");
    }

    fn other_pairings(&self) {
        let browser = &self.browser;
        let library = self.world.company("Tanneurs");
        browser.go("/connect?text=ALLOD:ABC");
        browser.follow(BUTTON);
        browser.audit_screen("connect-wrong");
        for (same, screen) in [
            ("[value=no]", "connect-stopped"),
            ("[value=yes]", "connect-waiting"),
        ] {
            browser.go("/connect");
            // Tests stay on loopback, so the box that opens the node to other computers is left
            // out.
            browser.run_script("document.querySelector('#reach').required = false");
            browser.follow("[action^='/connect/show'] button");
            browser.audit_screen("connect-code");
            let accepted = request(
                &library,
                "POST",
                "/v1/accept",
                &json!({ "text": browser.texts(".code")[0] }).to_string(),
            )
            .json();
            browser.wait_for_text(".words", accepted["words"][0].as_str().unwrap());
            browser.fill("#name", "Library");
            browser.follow(same);
            browser.audit_screen(screen);

            request(
                &library,
                "POST",
                &format!("/v1/pairings/{}/confirm", accepted["id"].as_str().unwrap()),
                r#"{"same":true}"#,
            );
        }

        browser.wait_for_text("#said", "Library");
        browser.click(".top details.more summary");
        browser.follow("a[href$='/end']");
        browser.audit_screen("end");
        browser.follow(BUTTON);
        assert_eq!(browser.texts("tbody .name"), ["Trois Ponts"]);
    }

    fn company_is_away(&mut self) {
        self.shop.stop();
        let browser = &self.browser;
        browser.wait_for_text("tbody", self.says("Unreachable", "Injoignable"));
        browser.audit_screen("companies-away");
        browser.follow("tbody .name a");
        browser.follow("#lent a[href$=name]");
        browser.follow(BUTTON);
        browser.wait_for_text(
            "#steps",
            self.says(
                "may be able to read its copy until",
                "peut lire sa copie jusqu’au",
            ),
        );
        browser.audit_screen("taken-back-late");
        self.shop.start();
        self.desktop.node.run("peer sync");
        browser.wait_for_text("#steps li:last-child .good", "");
    }

    fn choose_a_backup_folder(&self) {
        let browser = &self.browser;
        let stick = self.world.directory().join("stick");
        fs::create_dir_all(stick.join("Allod copies")).unwrap();
        browser.go("/settings");
        browser.follow("a[href='/settings/copies']");
        browser.audit_screen("folder-places");

        self.see(
            &format!("/settings/copies?in={}", stick.display()),
            "folder",
        );
        browser.follow(".rows a");
        browser.follow(BUTTON);
        browser.wait_for_text("#copies", "Allod copies");
        assert_ne!(fs::read_dir(stick.join("Allod copies")).unwrap().count(), 0);

        // An absent disk leaves its mount point behind.
        let unplugged = self.world.directory().join("unplugged");
        fs::rename(stick.join("Allod copies"), &unplugged).unwrap();
        fs::create_dir(stick.join("Allod copies")).unwrap();
        browser.go("/");
        browser.wait_for_text(
            "#todo",
            self.says("disk connected?", "disque est-il branché"),
        );
        browser.audit_screen("today-no-disk");
        fs::rename(&unplugged, stick.join("Allod copies")).unwrap();
    }

    fn lock_and_open(&self) {
        let browser = &self.browser;
        self.see("/settings/check", "settings-check");
        self.see("/settings/relays", "settings-relays");
        self.see("/settings", "settings");
        browser.follow(LOCK_BUTTON);
        browser.wait_for_text(
            ".top",
            self.says("can’t reach you", "ne peuvent pas vous joindre"),
        );
        self.see("/data", "locked");
        browser.fill("#pass", PASSPHRASE.trim());
        browser.follow(BUTTON);
        browser.audit_screen("locked-wrong");
        browser.fill("#pass[aria-invalid]", PASSPHRASE);
        browser.follow(BUTTON);
        browser.wait_for_value("location.pathname == '/data'");
        browser.follow(LOCK_BUTTON);
        browser.click("summary");
        self.words_and_a_new_passphrase();
        browser.follow(OPEN_BUTTON);
        assert_eq!(
            request(
                &self.desktop.node,
                "POST",
                "/v1/unlock",
                r#"{"passphrase":"another one"}"#
            )
            .status,
            200
        );
    }

    fn words_and_a_new_passphrase(&self) {
        self.browser.fill("#words", &self.words.join("\n"));
        self.browser.fill("#p1", "another one");
        self.browser.fill("#p2", "another one");
    }

    fn move_to_another_computer(&self) {
        let browser = &self.browser;
        browser.go("/settings");
        browser.click("[action^='/settings/copy?'] button");
        let copy = eventually("the copy is saved", 60, || {
            let mut files = fs::read_dir(self.world.directory())
                .unwrap()
                .map(|file| file.unwrap().path());
            files.find(|file| file.extension().is_some_and(|ending| ending == "backup"))
        });
        browser.go("/");
        self.desktop.node.run("stop");
        if browser.habits.scripts {
            browser.find("#stopped");
            browser.audit_screen("stopped");
        }

        let other = Desktop::new(&self.world, "laptop");
        browser.go(&other.launch(&[]));
        browser.follow(self.says("[form=before][value=en]", "[form=before][value=fr]"));
        browser.audit_screen("restore");
        browser.follow("a[href='/first/restore/relay']");
        browser.audit_screen("restore-relay");
        browser.go("/first/restore");

        // A file that is no backup is refused before she types any word.
        let letter = self.world.directory().join("letter.txt");
        fs::write(&letter, "Dear Ana").unwrap();
        browser.choose_file(&letter);
        browser.follow(BUTTON);
        browser.wait_for_text("#said", "letter.txt");
        browser.choose_file(&copy);
        browser.follow(BUTTON);
        browser.audit_screen("restore-words");

        // A wrong word does not make her choose the file again.
        self.words_and_a_new_passphrase();
        browser.fill("#words", &self.words[1..].join(" "));
        browser.follow(BUTTON);
        browser.find("#said");
        self.words_and_a_new_passphrase();
        browser.follow(BUTTON);
        assert_eq!(other.node.get("contact/me/city"), "Lyon");
        self.see("/companies/Trois%20Ponts", "company-restored");
    }
}
