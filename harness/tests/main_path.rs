//! The harness from end to end: a correct store passes, and a bug in it is found and shrunk. This
//! is a binary of its own, because `npm test` runs it and the others take long to compile.

use happens_before_test::clients::{Operation, Request, StateMachine, Store, WithClients};
use happens_before_test::{Harness, Io, Node, NodeId};

/// A single server with a write-ahead log.
#[derive(Debug, Default)]
struct Server<const WAITS_FOR_SYNC: bool>(StateMachine);

impl<const WAITS_FOR_SYNC: bool> Node for Server<WAITS_FOR_SYNC> {
    type Message = ();
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        let mut server = Server::default();
        io.records().for_each(|request| _ = server.0.apply(request));
        server
    }
    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}
    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}
}

impl<const WAITS_FOR_SYNC: bool> Store for Server<WAITS_FOR_SYNC> {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        if request.operation != Operation::Get {
            io.write(request.clone());
        }
        let answer = self.0.apply(&request);
        match WAITS_FOR_SYNC {
            true => io.reply(request.id, answer),
            false => io.reply_at_once(request.id, answer),
        }
    }
}

fn test<const WAITS_FOR_SYNC: bool>() -> Harness<WithClients<Server<WAITS_FOR_SYNC>>> {
    Harness::new("one server").nodes(1..=1)
}

#[test]
fn a_correct_store_passes_and_a_reply_before_the_sync_is_found_and_shrunk() {
    assert!(test::<true>().seeds(0..3).run().runs >= 3);

    let failure = test::<false>().try_run().expect_err("an acknowledged write is lost");
    assert_eq!(failure.check, "Clients see one copy");
    assert!(failure.shrunk.lines().count() < failure.text.lines().count(), "{failure}");
    assert!(test::<false>().scenario(&failure.shrunk).try_run().is_err(), "{failure}");
    assert!(test::<true>().scenario(&failure.shrunk).try_run().is_ok(), "{failure}");
}
