//! Checks each type's merge laws and specification on random executions.

use super::*;
use crate::draw::Purpose;
use crate::rng::Rng;
use crate::test_seeds::random_seeds;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::fmt::Debug;

const REPLICAS: u64 = 3;
const SEEDS: u64 = 100;

/// An update as a user sees it. `is_up` means an increment, an add or a write.
#[derive(Clone)]
struct Update {
    is_up: bool,
    number: u64,
    /// The positions of the updates that its replica had received.
    past: BTreeSet<usize>,
}

/// The updates that a replica has received, with their positions.
type Known<'a> = [(usize, &'a Update)];

trait Tested: Clone + Debug + Default + PartialEq {
    type Op;
    /// Whether `apply` is documented to tolerate any order, and duplicates.
    const TOLERATES: (bool, bool);
    fn update(&mut self, replica: u64, update: &Update) -> Option<Self::Op>;
    fn apply_op(&mut self, operation: &Self::Op);
    fn merged(&self, other: &Self) -> Self;
    fn read(&self) -> BTreeSet<i64>;
    /// The value by definition, from the causal history alone.
    fn specified(known: &Known) -> BTreeSet<i64>;
}

macro_rules! replicates_with {
    ($operation:ty) => {
        type Op = $operation;
        fn apply_op(&mut self, operation: &Self::Op) {
            self.apply(operation);
        }
        fn merged(&self, other: &Self) -> Self {
            let mut merged = self.clone();
            merged.merge(other);
            merged
        }
    };
}

/// The numbers of the adds or writes that no known update cancels.
fn survivors(known: &Known, cancels: fn(&Update, usize, &Update) -> bool) -> BTreeSet<i64> {
    let survives = |(index, update): &&(usize, &Update)| {
        update.is_up && !known.iter().any(|(_, other)| cancels(other, *index, update))
    };
    known.iter().filter(survives).map(|(_, update)| update.number as i64).collect()
}

impl Tested for GCounter<u64> {
    replicates_with!(Increment<u64>);
    const TOLERATES: (bool, bool) = (true, false);
    fn update(&mut self, replica: u64, update: &Update) -> Option<Self::Op> {
        Some(self.increment(replica, update.number))
    }
    fn read(&self) -> BTreeSet<i64> {
        [self.value() as i64].into()
    }
    fn specified(known: &Known) -> BTreeSet<i64> {
        [known.iter().map(|(_, update)| update.number as i64).sum()].into()
    }
}

impl Tested for PnCounter<u64> {
    replicates_with!(CounterOp<u64>);
    const TOLERATES: (bool, bool) = (true, false);
    fn update(&mut self, replica: u64, update: &Update) -> Option<Self::Op> {
        let change = if update.is_up { Self::increment } else { Self::decrement };
        Some(change(self, replica, update.number))
    }
    fn read(&self) -> BTreeSet<i64> {
        [self.value()].into()
    }
    fn specified(known: &Known) -> BTreeSet<i64> {
        let signed = |update: &Update| update.number as i64 * if update.is_up { 1 } else { -1 };
        [known.iter().map(|(_, update)| signed(update)).sum()].into()
    }
}

impl Tested for TwoPhaseSet<u64> {
    replicates_with!(TwoPhaseOp<u64>);
    const TOLERATES: (bool, bool) = (true, true);
    fn update(&mut self, _: u64, update: &Update) -> Option<Self::Op> {
        if update.is_up { Some(self.add(update.number)) } else { self.remove(&update.number) }
    }
    fn read(&self) -> BTreeSet<i64> {
        self.iter().map(|element| *element as i64).collect()
    }
    fn specified(known: &Known) -> BTreeSet<i64> {
        survivors(known, |other, _, add| !other.is_up && other.number == add.number)
    }
}

impl Tested for OrSet<u64, u64> {
    replicates_with!(OrSetOp<u64, u64>);
    const TOLERATES: (bool, bool) = (false, true);
    fn update(&mut self, replica: u64, update: &Update) -> Option<Self::Op> {
        let element = update.number;
        if update.is_up { Some(self.add(replica, element)) } else { self.remove(&element) }
    }
    fn read(&self) -> BTreeSet<i64> {
        self.iter().map(|element| *element as i64).collect()
    }
    fn specified(known: &Known) -> BTreeSet<i64> {
        survivors(known, |other, index, add| {
            !other.is_up && other.number == add.number && other.past.contains(&index)
        })
    }
}

impl Tested for MvRegister<u64, u64> {
    replicates_with!(RegisterOp<u64, u64>);
    const TOLERATES: (bool, bool) = (true, true);
    fn update(&mut self, replica: u64, update: &Update) -> Option<Self::Op> {
        update.is_up.then(|| self.write(replica, update.number))
    }
    fn read(&self) -> BTreeSet<i64> {
        self.values().map(|value| *value as i64).collect()
    }
    fn specified(known: &Known) -> BTreeSet<i64> {
        survivors(known, |other, index, _| other.past.contains(&index))
    }
}

/// Every state that any replica has had, with the updates behind it, and all updates in causal order.
struct Execution<C: Tested> {
    states: Vec<(C, BTreeSet<usize>)>,
    updates: Vec<(Update, C::Op)>,
}

/// Replicas make updates and merge earlier states of any replica, as if messages were delayed.
fn execution<C: Tested>(rng: &mut Rng) -> Execution<C> {
    let mut replicas = alloc::vec![(C::default(), BTreeSet::new()); REPLICAS as usize];
    let mut run = Execution { states: replicas[..1].to_vec(), updates: Vec::new() };
    for _ in 0..30 {
        let replica = rng.between(0, REPLICAS - 1);
        let (state, known) = &mut replicas[replica as usize];
        if rng.percent(55) {
            let (is_up, number) = (rng.percent(55), rng.between(1, 3));
            let update = Update { is_up, number, past: known.clone() };
            if let Some(operation) = state.update(replica, &update) {
                known.insert(run.updates.len());
                run.updates.push((update, operation));
            }
        } else {
            let (other, theirs) = rng.pick(&run.states);
            *state = state.merged(other);
            known.extend(theirs);
        }
        run.states.push((state.clone(), known.clone()));
    }
    run
}

fn for_each_execution<C: Tested>(test: fn(&Execution<C>, &mut Rng, u64)) {
    for seed in random_seeds(0..SEEDS) {
        let mut rng = Rng::new(seed, Purpose::Generate, 0);
        test(&execution(&mut rng), &mut rng, seed);
    }
}

fn merging_is_commutative_associative_and_idempotent<C: Tested>() {
    for_each_execution::<C>(|run, rng, seed| {
        for _ in 0..10 {
            let [a, b, c] = [(); 3].map(|()| &rng.pick(&run.states).0);
            assert_eq!(a.merged(b), b.merged(a), "seed {seed}");
            assert_eq!(a.merged(b).merged(c), a.merged(&b.merged(c)), "seed {seed}");
            assert_eq!(a.merged(a), *a, "seed {seed}");
        }
    });
}

fn a_state_depends_only_on_its_updates_and_grows_with_them<C: Tested>() {
    for_each_execution::<C>(|run, rng, seed| {
        for (state, known) in &run.states {
            let updates: Vec<_> =
                known.iter().map(|&index| (index, &run.updates[index].0)).collect();
            assert_eq!(state.read(), C::specified(&updates), "seed {seed}");
            let (other, theirs) = rng.pick(&run.states);
            if theirs.is_subset(known) {
                assert_eq!(state.merged(other), *state, "seed {seed}");
            }
        }
    });
}

fn operations_give_the_same_state_as_merging<C: Tested>() {
    for_each_execution::<C>(|run, rng, seed| {
        let (tolerates_any_order, tolerates_duplicates) = C::TOLERATES;
        let (mut state, mut applied) = (C::default(), BTreeSet::new());
        while applied.len() < run.updates.len() {
            let index = rng.between(0, run.updates.len() as u64 - 1) as usize;
            let (update, operation) = &run.updates[index];
            let is_ready = tolerates_any_order || update.past.is_subset(&applied);
            if is_ready && (applied.insert(index) || tolerates_duplicates) {
                state.apply_op(operation);
            }
        }
        let merged = run.states.iter().fold(C::default(), |all, (one, _)| all.merged(one));
        assert_eq!(state, merged, "seed {seed}");
    });
}

macro_rules! laws {
    ($($module:ident: $type:ty),*) => {$(
        mod $module {
            use super::*;
            laws!(@tests $type, merging_is_commutative_associative_and_idempotent
                a_state_depends_only_on_its_updates_and_grows_with_them
                operations_give_the_same_state_as_merging);
        }
    )*};
    (@tests $type:ty, $($test:ident)*) => {$(
        #[test]
        fn $test() {
            super::$test::<$type>();
        }
    )*};
}
laws!(g_counter: GCounter<u64>, pn_counter: PnCounter<u64>, two_phase: TwoPhaseSet<u64>);
laws!(observed_remove: OrSet<u64, u64>, multi_value: MvRegister<u64, u64>);

#[test]
fn counters_do_not_overflow() {
    let mut counter = PnCounter::new();
    for replica in [1, 1, 2] {
        counter.increment(replica, u64::MAX);
    }
    assert_eq!((counter.increments().value(), counter.value()), (u64::MAX, i64::MAX));
    counter.decrement(1, u64::MAX);
    counter.decrement(2, u64::MAX - 7);
    assert_eq!(counter.value(), 7);
}

#[test]
fn an_or_set_keeps_no_tombstones() {
    let mut set = OrSet::new();
    for element in 0..100 {
        set.add("a", element);
        set.remove(&element);
    }
    assert_eq!(set, OrSet::from_parts([("a", 100)].into_iter().collect(), []));
}

#[test]
fn an_or_set_can_be_rebuilt_from_its_parts_in_any_order() {
    for_each_execution::<OrSet<u64, u64>>(|run, rng, seed| {
        let set = &rng.pick(&run.states).0;
        let reversed = set.entries().map(|(it, dots)| (*it, dots.iter().rev().copied().collect()));
        let entries: Vec<_> = reversed.collect();
        let rebuilt = OrSet::from_parts(set.context().clone(), entries.into_iter().rev());
        assert_eq!(rebuilt, *set, "seed {seed}");
    });
}
