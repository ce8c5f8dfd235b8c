//! Display names and places.

use super::*;
use crate::run::Run;

fn name(part: &str, name: &str) -> DesignEdit {
    Name { part: part.into(), name: name.into() }
}

fn place(part: &str, is_replica: bool, at: (u16, u16)) -> DesignEdit {
    Place { part: part.into(), is_replica, at }
}

fn arranged() -> String {
    let places = [place("db", false, (1, 2)), place("db", true, (900, 1_000))];
    let text = edited(SHOP, &places);
    edited(&text, &[place("db", false, (625, 100)), name("db", "Orders v2.1")])
}

#[test]
fn names_and_places_are_comments_that_leave_the_run_alone() {
    let notes = "# place: db 62.5% 10%\n# place: db replica 90% 100%\n# name: db Orders v2.1\n";
    assert_eq!(arranged(), SHOP.replace("mailer worker\n", &format!("mailer worker\n{notes}")));
    let [plain, noted] = [SHOP, &arranged()].map(|text| {
        let mut run = Run::new(text).unwrap();
        run.seek(1_500_000);
        run
    });
    assert_eq!((noted.digest(), noted.warnings().len()), (plain.digest(), plain.warnings().len()));
    let cards = noted.diagram().map.cards.into_iter().filter(|card| card.part == "db");
    assert!(cards.map(|card| (card.title, card.place)).eq([
        ("Orders v2.1 primary".into(), Some((625, 100))),
        ("Orders v2.1 replica".into(), Some((900, 1_000))),
    ]));
}

#[test]
fn notes_follow_their_part() {
    let notes = |edit| -> Vec<String> {
        let text = edited(&arranged(), &[edit]);
        text.lines().filter(|it| it.starts_with('#') && it.contains(':')).map(Into::into).collect()
    };
    assert_eq!(
        notes(rename("db", "sql"))[1..],
        ["# place: sql replica 90% 100%", "# name: sql Orders v2.1"]
    );
    assert_eq!(
        notes(set("db", "replicas", 0)),
        ["# place: db 62.5% 10%", "# name: db Orders v2.1"]
    );
    assert_eq!(notes(ResetPlaces { part: Some("app".into()) }).len(), 3);
    assert_eq!(notes(ResetPlaces { part: None }), ["# name: db Orders v2.1"]);
    assert_eq!(notes(name("db", "Orders"))[2], "# name: db Orders");
    assert_eq!((notes(name("db", "db")).len(), notes(remove("db")).len()), (2, 0));
}

#[test]
fn a_typed_name_is_an_identifier_if_it_can_be() {
    assert_eq!(edited(SHOP, &[name("app", "web")]), edited(SHOP, &[rename("app", "web")]));
    for typed in ["\"Quoted\"", "<b>C# & \\ co</b>", "else", "replica 1"] {
        let run = Run::new(&edited(NEW, &[name("app", typed)])).unwrap();
        assert_eq!(run.diagram().map.cards[1].title, typed);
    }
}

#[test]
fn a_bad_name_or_place_is_refused() {
    for (edit, reason) in [
        (name("app", "a\nend 1s"), "control character"),
        (name("app", "a # digest: 0"), "cannot contain “#”"),
        (name("app", &"a ".repeat(30)), "the limit is 48"),
        (name("app", "Orders v2.1"), "already called"),
        (place("app", false, (0, 1_001)), "up to 100%"),
        (place("app", true, (0, 0)), "app has no replicas"),
    ] {
        let refusal = apply(&arranged(), &edit).unwrap_err();
        assert!(refusal.contains(reason), "{edit:?}: {refusal}");
    }
}

#[test]
fn a_mistaken_note_gets_a_warning() {
    let warnings = |lines| Run::new(&format!("{NEW}{lines}\n")).unwrap().warnings();
    for (lines, reason) in [
        ("# place: ap 1% 2%", "there is no part “ap”"),
        ("# place: app 10 20", "two percentages"),
        ("# place: app 1% 2%\n# place: app 3% 4%", "an earlier line"),
        ("# name: app", "the name is missing"),
        ("end 1s # name: app Shop", "a line of its own"),
    ] {
        assert!(format!("{:?}", warnings(lines)).contains(reason), "{lines}");
    }
    assert!(warnings("# place: our data centre\n# name: my test").is_empty());
}
