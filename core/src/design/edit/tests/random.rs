//! Random edits in any order give a valid design or a refusal, and lose nothing on the way.

use super::*;
use crate::design::edit::{TableChange, parsed};
use crate::design::{Design, PartKind, Setting, Verb};
use crate::draw::Purpose;
use crate::rng::Rng;
use crate::run::Run;
use crate::test_seeds::test_seeds;
use alloc::string::ToString;

const EDITS_PER_SEED: u64 = 30;

fn random_edit(rng: &mut Rng, design: &Design, fresh: String) -> DesignEdit {
    let name = |part: usize| design.parts[part].name.clone();
    let (any, other) = (rng.pick(&design.parts), rng.pick(&design.parts).name.clone());
    let call = *rng.pick(&design.calls());
    let types: Vec<_> = design.reached().into_iter().filter(|it| it.0 == call.from).collect();
    let (part, request) = (name(call.from), design.types[rng.pick(&types).1].clone());
    let route = rng.pick(&design.routes);
    let (users, made) = (name(route.users), design.types[route.request_type].clone());
    let table = design.tables.get(rng.between(0, 1) as usize).map(|it| it.name.clone());
    let database =
        design.parts.iter().find(|it| it.kind == PartKind::Database).map(|it| it.name.clone());
    match rng.between(0, 24) {
        18 | 19 if database.is_some() => {
            let verb = rng.pick(&["take", "add", "insert"]).to_string();
            AddStep { part, request, verb, target: table.or(database) }
        }
        20 | 21 => {
            let change = *rng.pick(&[
                StepChange::Join(Join::With),
                StepChange::Undo(true),
                StepChange::Undo(false),
            ]);
            Step { part, request, index: rng.between(0, 3) as usize, change }
        }
        22 => KeyFrom { users, request: made, table, is_new: rng.percent(50) },
        23 | 24 if let Some(table) = table => Table {
            table,
            change: rng
                .pick(&[TableChange::Remove, TableChange::Rename(fresh), TableChange::Keys(5)])
                .clone(),
        },
        0..=3 => add_near(rng.pick(PartKind::ALL).word(), &any.name),
        4 | 5 => remove(&any.name),
        6 => rename(&any.name, &fresh),
        7 | 8 => connect(&part, &other),
        9 => disconnect(&part, &name(call.to)),
        10 => {
            let own: Vec<_> = Setting::ALL.iter().filter(|it| it.applies_to(any.kind)).collect();
            let setting = rng.pick(&own);
            set(&any.name, setting.word(), setting.range().0 + rng.between(0, 1))
        }
        11 if any.kind == PartKind::Database => set(&any.name, "replicas", rng.between(0, 2)),
        11 => Set { part, to: Some(name(call.to)), setting: "attempts".into(), value: 2 },
        12 => {
            AddStep { part, request, verb: rng.pick(Verb::ALL).word().into(), target: Some(other) }
        }
        13 | 14 => {
            let join = StepChange::Join(*rng.pick(&[Join::Then, Join::And, Join::Else]));
            let change =
                *rng.pick(&[StepChange::Remove, StepChange::Earlier, StepChange::Later, join]);
            Step { part, request, index: rng.between(0, 2) as usize, change }
        }
        15 if rng.percent(50) => AddRequest { users },
        15 => RemoveRequest { users, request: made },
        16 => RenameRequest { request, name: fresh },
        _ => Share { users, request: made, share_ppm: rng.between(1, 99) * 10_000 },
    }
}

fn comments(text: &str) -> Vec<&str> {
    text.lines().filter_map(|line| Some(&line[line.find('#').or(line.find("//"))?..])).collect()
}

#[test]
fn random_edits_keep_a_design_valid() {
    for seed in test_seeds(60) {
        let mut rng = Rng::new(seed, Purpose::Generate, 0);
        let mut text = if seed % 2 == 0 { format!("{NEW}end   6s\n") } else { SHOP.into() };
        let mut design = parsed(&text).unwrap().design().unwrap();
        let mut accepted = 0;
        for round in 0..EDITS_PER_SEED {
            let edit = random_edit(&mut rng, &design, format!("name{round}"));
            let about = |part: &str| format!("at {}ms isolate {part}\n", round + 1);
            if let Remove { part } | Rename { part, .. } = &edit {
                text += &about(part);
            }
            let context = format!("seed {seed}, {edit:?} of\n{text}");
            let after = match apply(&text, &edit) {
                Ok(after) => after.text,
                Err(why) => {
                    // Only a step that the user has spelled out may be left for the parser to refuse.
                    let is_own =
                        !why.starts_with("That is not possible") || matches!(edit, AddStep { .. });
                    assert!(is_own && !why.starts_with("Fix line"), "{why}\n{context}");
                    assert!(!matches!(edit, Rename { .. }), "{why}\n{context}");
                    continue;
                }
            };
            design = parsed(&after).expect(&context).design().unwrap();
            assert_eq!(comments(&after), comments(&text), "{context}");
            assert!(after.contains("\nend   6s\n"), "{context}");
            match &edit {
                Rename { name, .. } => {
                    assert!(after.ends_with(&about(name)), "{context}");
                    assert_eq!(after.lines().count(), text.lines().count(), "{context}");
                }
                Remove { part } => {
                    assert!(design.part_named(part).is_none(), "{context}");
                    assert!(!after.contains(&about(part)), "{context}");
                }
                Connect { from, to } | Disconnect { from, to } => {
                    let ends = [from, to].map(|it| design.part_named(it).unwrap());
                    let is_connected = design.calls().iter().any(|it| [it.from, it.to] == ends);
                    assert_eq!(is_connected, matches!(edit, Connect { .. }), "{context}");
                }
                _ => {}
            }
            (text, accepted) = (after, accepted + 1);
        }
        assert!(accepted >= EDITS_PER_SEED / 5, "seed {seed}: only {accepted} edits were accepted");
        Run::new(&text).unwrap_or_else(|errors| panic!("seed {seed}: {errors:?}")).seek(100_000);
    }
}
