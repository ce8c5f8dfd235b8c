//! Anomalies, consistency models, and which anomalies rule out which models. The relations come
//! from Elle's `consistency_model.clj`, which cites the literature. Only the models that these
//! anomalies can distinguish are included.

use alloc::vec::Vec;

/// The shape of a dependency cycle (Adya 1999; G-nonadjacent is from Elle).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shape {
    /// A write cycle: only write dependencies.
    G0,
    /// Circular information flow: only write and read dependencies.
    G1c,
    /// Read skew: exactly one anti-dependency. This also covers a cycle with none that relies on a
    /// version order inferred from real time, because the opposite order would imply a stale read.
    GSingle,
    /// Several anti-dependencies, no two of which are adjacent.
    GNonadjacent,
    /// Write skew: adjacent anti-dependencies on individual items.
    G2Item,
}

/// The ordering constraints that a cycle needs in addition to data dependencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Order {
    /// Data dependencies alone.
    Data,
    /// The order of transactions within each process.
    Process,
    /// Real-time order.
    RealTime,
}

/// A kind of anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Anomaly {
    /// A transaction's read contradicts its own earlier operations.
    Internal,
    /// A transaction sees its own write before it makes it.
    FutureRead,
    /// Aborted read: a transaction read a write of an aborted transaction.
    G1a,
    /// Intermediate read: a transaction read a value that its writer overwrote before committing.
    G1b,
    /// A transaction read a value that was never written.
    GarbageRead,
    /// A list holds an element more than once.
    DuplicateElements,
    /// The reads of a list are not consistent with any single order of appends.
    IncompatibleOrder,
    /// A committed write builds on an aborted one.
    DirtyUpdate,
    /// Several transactions read the same version and wrote the next.
    LostUpdate,
    /// A transaction saw one of another's writes, and then missed a second (Bailis et al. 2013).
    ObservedVanishes,
    /// A transaction missed one of another's writes, and then saw a second (Bailis et al. 2014).
    FracturedRead,
    /// A read of a register returned a value that had already been overwritten in real time.
    StaleRead,
    /// A cycle of dependencies.
    Cycle(Shape, Order),
    /// Every order of the versions gives a cycle.
    NoSerialOrder(Order),
    /// Every order of the versions gives a cycle in which no two anti-dependencies are adjacent.
    NoSnapshotOrder(Order),
}

impl Anomaly {
    /// The anomaly's name, taken from the literature where it has one.
    pub fn name(self) -> &'static str {
        match self {
            Anomaly::Internal => "internal",
            Anomaly::FutureRead => "future-read",
            Anomaly::G1a => "G1a",
            Anomaly::G1b => "G1b",
            Anomaly::GarbageRead => "garbage-read",
            Anomaly::DuplicateElements => "duplicate-elements",
            Anomaly::IncompatibleOrder => "incompatible-order",
            Anomaly::DirtyUpdate => "dirty-update",
            Anomaly::LostUpdate => "lost-update",
            Anomaly::ObservedVanishes => "observed-transaction-vanishes",
            Anomaly::FracturedRead => "fractured-read",
            Anomaly::StaleRead => "stale-read",
            Anomaly::NoSerialOrder(Order::Data) => "no-serial-order",
            Anomaly::NoSerialOrder(Order::Process) => "no-serial-order-process",
            Anomaly::NoSerialOrder(Order::RealTime) => "no-serial-order-realtime",
            Anomaly::NoSnapshotOrder(Order::Data) => "no-snapshot-order",
            Anomaly::NoSnapshotOrder(Order::Process) => "no-snapshot-order-process",
            Anomaly::NoSnapshotOrder(Order::RealTime) => "no-snapshot-order-realtime",
            Anomaly::Cycle(shape, order) => {
                let [data, process, real_time] = match shape {
                    Shape::G0 => ["G0", "G0-process", "G0-realtime"],
                    Shape::G1c => ["G1c", "G1c-process", "G1c-realtime"],
                    Shape::GSingle => ["G-single", "G-single-process", "G-single-realtime"],
                    Shape::GNonadjacent => [
                        "G-nonadjacent-item",
                        "G-nonadjacent-item-process",
                        "G-nonadjacent-item-realtime",
                    ],
                    Shape::G2Item => ["G2-item", "G2-item-process", "G2-item-realtime"],
                };
                match order {
                    Order::Data => data,
                    Order::Process => process,
                    Order::RealTime => real_time,
                }
            }
        }
    }

    /// The weakest models that this anomaly rules out.
    fn directly(self) -> &'static [Model] {
        use Model::*;
        match self {
            Anomaly::Internal | Anomaly::FracturedRead => &[ReadAtomic],
            Anomaly::FutureRead
            | Anomaly::G1a
            | Anomaly::G1b
            | Anomaly::GarbageRead
            | Anomaly::IncompatibleOrder
            | Anomaly::DirtyUpdate => &[ReadCommitted],
            Anomaly::DuplicateElements => &[ReadUncommitted],
            Anomaly::LostUpdate => &[CursorStability],
            Anomaly::ObservedVanishes => &[MonotonicAtomicView],
            Anomaly::StaleRead => &[StrongSnapshotIsolation],
            Anomaly::NoSerialOrder(Order::Data) => &[Serializable],
            Anomaly::NoSerialOrder(Order::Process) => &[StrongSessionSerializable],
            Anomaly::NoSerialOrder(Order::RealTime) => &[StrictSerializable],
            Anomaly::NoSnapshotOrder(Order::Data) => &[SnapshotIsolation],
            Anomaly::NoSnapshotOrder(Order::Process) => &[StrongSessionSnapshotIsolation],
            Anomaly::NoSnapshotOrder(Order::RealTime) => &[StrongSnapshotIsolation],
            Anomaly::Cycle(shape, Order::Data) => match shape {
                Shape::G0 => &[ReadUncommitted],
                Shape::G1c => &[ReadCommitted],
                Shape::GSingle => &[ConsistentView, RepeatableRead],
                Shape::GNonadjacent => &[SnapshotIsolation, RepeatableRead],
                Shape::G2Item => &[RepeatableRead],
            },
            Anomaly::Cycle(shape, Order::Process) => match shape {
                Shape::G0 => &[StrongSessionReadUncommitted],
                Shape::G1c => &[StrongSessionReadCommitted],
                Shape::GSingle | Shape::GNonadjacent => &[StrongSessionSnapshotIsolation],
                Shape::G2Item => &[StrongSessionSerializable],
            },
            Anomaly::Cycle(shape, Order::RealTime) => match shape {
                Shape::G0 => &[StrongReadUncommitted],
                Shape::G1c => &[StrongReadCommitted],
                Shape::GSingle | Shape::GNonadjacent => &[StrongSnapshotIsolation],
                Shape::G2Item => &[StrictSerializable],
            },
        }
    }
}

/// A consistency model. The variants are ordered so that a model implies only earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Model {
    /// Adya's PL-1, which forbids write cycles.
    ReadUncommitted,
    /// Adya's PL-2, which also forbids aborted reads, intermediate reads and circular information
    /// flow.
    ReadCommitted,
    /// Once a transaction has seen one of another's writes, it sees them all (Bailis et al. 2014).
    MonotonicAtomicView,
    /// A transaction sees either all of another's writes or none (Cerone et al. 2015).
    ReadAtomic,
    /// Adya's PL-CS: read committed without lost updates.
    CursorStability,
    /// Adya's PL-2+: read committed without cycles that have exactly one anti-dependency.
    ConsistentView,
    /// Adya's PL-2.99: read committed without anti-dependency cycles on individual items.
    RepeatableRead,
    /// Adya's PL-SI, in the generalized form that allows a snapshot to be stale.
    SnapshotIsolation,
    /// Adya's PL-3: the transactions appear to run in some serial order.
    Serializable,
    /// Read uncommitted that also respects the order within each process.
    StrongSessionReadUncommitted,
    /// Read committed that also respects the order within each process.
    StrongSessionReadCommitted,
    /// Snapshot isolation that also respects the order within each process.
    StrongSessionSnapshotIsolation,
    /// Serializability that also respects the order within each process.
    StrongSessionSerializable,
    /// Read uncommitted that also respects real-time order.
    StrongReadUncommitted,
    /// Read committed that also respects real-time order.
    StrongReadCommitted,
    /// Snapshot isolation that also respects real-time order.
    StrongSnapshotIsolation,
    /// Adya's PL-SS: serializability that also respects real-time order.
    StrictSerializable,
}

impl Model {
    /// All models, ordered so that a model implies only earlier ones.
    pub const ALL: [Model; 17] = [
        Model::ReadUncommitted,
        Model::ReadCommitted,
        Model::MonotonicAtomicView,
        Model::ReadAtomic,
        Model::CursorStability,
        Model::ConsistentView,
        Model::RepeatableRead,
        Model::SnapshotIsolation,
        Model::Serializable,
        Model::StrongSessionReadUncommitted,
        Model::StrongSessionReadCommitted,
        Model::StrongSessionSnapshotIsolation,
        Model::StrongSessionSerializable,
        Model::StrongReadUncommitted,
        Model::StrongReadCommitted,
        Model::StrongSnapshotIsolation,
        Model::StrictSerializable,
    ];

    /// The model's name in the literature.
    pub fn name(self) -> &'static str {
        match self {
            Model::ReadUncommitted => "read uncommitted",
            Model::ReadCommitted => "read committed",
            Model::MonotonicAtomicView => "monotonic atomic view",
            Model::ReadAtomic => "read atomic",
            Model::CursorStability => "cursor stability",
            Model::ConsistentView => "consistent view",
            Model::RepeatableRead => "repeatable read",
            Model::SnapshotIsolation => "snapshot isolation",
            Model::Serializable => "serializable",
            Model::StrongSessionReadUncommitted => "strong session read uncommitted",
            Model::StrongSessionReadCommitted => "strong session read committed",
            Model::StrongSessionSnapshotIsolation => "strong session snapshot isolation",
            Model::StrongSessionSerializable => "strong session serializable",
            Model::StrongReadUncommitted => "strong read uncommitted",
            Model::StrongReadCommitted => "strong read committed",
            Model::StrongSnapshotIsolation => "strong snapshot isolation",
            Model::StrictSerializable => "strict serializable",
        }
    }

    /// The strongest models that it implies.
    pub fn implies(self) -> &'static [Model] {
        use Model::*;
        match self {
            ReadUncommitted => &[],
            ReadCommitted => &[ReadUncommitted],
            MonotonicAtomicView | CursorStability => &[ReadCommitted],
            ReadAtomic => &[MonotonicAtomicView],
            ConsistentView => &[CursorStability],
            RepeatableRead => &[CursorStability, MonotonicAtomicView],
            SnapshotIsolation => &[ConsistentView, ReadAtomic],
            Serializable => &[RepeatableRead, SnapshotIsolation],
            StrongSessionReadUncommitted => &[ReadUncommitted],
            StrongSessionReadCommitted => &[ReadCommitted, StrongSessionReadUncommitted],
            StrongSessionSnapshotIsolation => &[SnapshotIsolation, StrongSessionReadCommitted],
            StrongSessionSerializable => &[Serializable, StrongSessionSnapshotIsolation],
            StrongReadUncommitted => &[StrongSessionReadUncommitted],
            StrongReadCommitted => &[StrongSessionReadCommitted, StrongReadUncommitted],
            StrongSnapshotIsolation => &[StrongSessionSnapshotIsolation, StrongReadCommitted],
            StrictSerializable => &[StrongSnapshotIsolation, StrongSessionSerializable],
        }
    }
}

/// All models that these anomalies rule out, in the order of [`Model`].
pub(super) fn ruled_out(anomalies: impl Iterator<Item = Anomaly>) -> Vec<Model> {
    let mut out: Vec<Model> = Vec::new();
    let direct: Vec<Model> = anomalies.flat_map(|anomaly| anomaly.directly()).copied().collect();
    for model in Model::ALL {
        // The models that this one implies come earlier in `ALL`, so they are already decided.
        if direct.contains(&model) || model.implies().iter().any(|weaker| out.contains(weaker)) {
            out.push(model);
        }
    }
    out
}

/// The weakest of the ruled-out models: those that imply no other one in the list. The rest are
/// ruled out as a consequence.
pub fn weakest(ruled_out: &[Model]) -> Vec<Model> {
    let mut weakest = ruled_out.to_vec();
    weakest.retain(|model| {
        let mut implied = model.implies().to_vec();
        while let Some(weaker) = implied.pop() {
            if ruled_out.contains(&weaker) {
                return false;
            }
            implied.extend_from_slice(weaker.implies());
        }
        true
    });
    weakest
}
