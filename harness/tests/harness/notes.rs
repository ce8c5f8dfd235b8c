//! What a node says about itself is in the report, and a node can be spared from faults.

use crate::library::ms;
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};

/// Adds up its operations, and complains about each five times.
#[derive(Debug)]
struct Till {
    sum: u64,
}

impl Node for Till {
    type Message = ();
    type Timer = ();

    fn start(_: &mut Io<Self>) -> Self {
        Till { sum: 0 }
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        io.describe_step(format_args!("A customer pays\n{choice}."));
        (0..5).for_each(|_| io.log("out of change"));
        io.log("done");
        self.sum += choice;
    }
}

#[test]
fn an_operation_describes_itself_and_equal_lines_are_folded() {
    let text = "protocol library\nnodes 2\nseed 1\nat 1s tell n2 operation 7\nend 2s";
    let test =
        Harness::<Cluster<Till>>::new("till").scenario(text).always("It is empty", |nodes| {
            if nodes.up().all(|(_, it)| it.sum == 0) { Ok(()) } else { Err("It is not.".into()) }
        });
    let failure = test.try_run().expect_err("a customer pays");
    assert!(failure.steps[0].contains("A customer pays 7. sum: 0 → 7."), "{failure}");
    let texts = Vec::from_iter(failure.log.iter().map(|line| line.split_once("n2  ").unwrap().1));
    assert_eq!(texts, ["out of change", "out of change  (5 times in a row)", "done"]);
}

#[test]
fn a_spared_node_has_no_fault_in_plain_or_varied_runs() {
    let test = |watched: u16| {
        let test = Harness::<Cluster<Till>>::new("spared").spare(NodeId(1)).shrinking(ms(0));
        test.chaos(10..=10, "").seeds(0..20).always("It is well", move |nodes| {
            let it = nodes.world().kernel.node(NodeId(watched));
            let has_fault =
                nodes.world().kernel.open_faults().any(|it| it.node() == Some(NodeId(watched)));
            let now_us = nodes.now().as_micros() as u64;
            let is_well = !has_fault && it.incarnation == 1 && it.clock.local_us(now_us) == now_us;
            if is_well { Ok(()) } else { Err("It has a fault.".into()) }
        })
    };
    test(1).run();
    test(0).try_run().expect_err("the others have faults");
}
