//! A user's protocol keeps its other names and the units of its parameters in the harness.

use crate::store::{Node, Store};
use happens_before_test::Harness;
use happens_before_test::happens_before::kit::*;
use happens_before_test::happens_before::machine::{Command, KeyValue};

config! {
    #[allow(dead_code, reason = "only its table is used")]
    struct Settings {
        share: u8 = count("share", 0, 0..=100, "How much of it.").percent(),
        tries: u8 = count("tries", 0, 0..=100, "A percentage in words alone."),
        is_eager: bool = switch("eager", "Whether it hurries."),
    }
}

struct Named;

impl Protocol for Named {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration =
        &Declaration { name: "named", parameters: Settings::TABLE, ..*Store::DECLARATION };
    const NAMES: Names =
        Names::aliases(&["alias"]).modes(&[Mode::new("named", "eager", "on", &["eager-store"])]);

    fn config(_: &Setup) {}

    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        Store::request(call, fresh)
    }
}

#[test]
fn the_harness_accepts_declared_names_and_units() {
    for name in ["alias", "eager-store"] {
        let scenario = format!("protocol {name}\nseed 1\nclient c1 every 50ms get x\nend 200ms");
        let harness = Harness::<Named>::new(name).scenario(&scenario).line("set share 50%");
        assert_eq!(harness.run().runs, 1);
    }
}

#[test]
#[should_panic(expected = "a plain number")]
fn a_unit_is_not_guessed_from_the_description() {
    Harness::<Named>::new("tries").nodes(1..=1).line("set tries 50%").run();
}
