# chapter: Messaging
# position: 2569
# summary: IDs are drawn at insert but become visible at commit, so a relay that remembers the last ID can miss one.
# keywords: polling publisher, auto-increment, sequence gap, commit order, transactional outbox, lost event
# button: "Poll for unsent events" fix
# button: "Use change data capture" set publish change-capture
# digest: 4418b8b881ecc418 (world 3, outbox 1)

scenario "Polling by ID skips an event"
protocol outbox with bug poll-by-id
nodes 2
latency 30ms
disk 2ms
set publish outbox
set gap 100ms
set n1 gap 900ms
set client-timeout 2s
set poll-interval 300ms
client c1 at n1
client c2 at n2

at 100ms c1 save a paid
at 200ms c2 save b paid
end 2s

when insert say "n1's transaction inserts e1, which gets ID 1." "The ID is drawn now, but the row stays invisible until the commit." # point: e1 # run: buggy 259ef18b84
when insert say "n1's transaction inserts e1." "The row stays invisible until the commit." # point: e1 # run: fixed 2e71137487
when saved of n2 say "n2 started later, but commits e2 first." "n1's slow transaction is still open, so the relay can see only e2." # point: e2 # run: both 259ef259ef 2e7112e711
when marked say "The relay has published e2, and remembers ID 2." "From now on, it asks only for IDs above 2." # run: buggy 259ef259ef
at 1500ms say "e1 is committed, but the relay will never ask for it." "The order of the IDs is not the order of the commits." # point: e1 # run: buggy 259ef259ef
at 1700ms say "The relay has found e1 as well." "It asks for any row that is not marked as sent, so a late commit cannot hide behind a higher ID." # run: fixed 2e7112e711

expect violated every commit has its event
expect violated the copy ends up equal to the source
