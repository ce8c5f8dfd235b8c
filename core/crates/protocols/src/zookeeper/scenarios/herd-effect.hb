# chapter: Zab and ZooKeeper
# position: 3350
# summary: If every waiter watches the holder, each release wakes all of them although only one can proceed.
# keywords: herd effect, thundering herd, ZooKeeper, watch, lock recipe, notification
# button: "Watch the predecessor" fix
# digest: f786061dc70dd4b0 (world 3, registry 2)

scenario "The herd effect"
protocol registry with bug all-watch-one
nodes 3
seed 1
latency 20ms
set workers 0
set stores 0
set work 500ms
client c1 at n1
client c2 at n1
client c3 at n2
client c4 at n2

at 500ms c1 acquire x
at 520ms c2 acquire x
at 540ms c3 acquire x
at 560ms c4 acquire x
end 1500ms

when acquire of c1 say "c1 holds the lock, and three clients queue behind it." "Each of them sets one watch and waits." # run: both ac779ac779 6d5c06d5c0
when wait of c4 say "All three waiters watch c1's znode." "That is safe, but only c2 can get the lock next." # point: /lock-x/1 # run: buggy ac779ac779
when release of c1 say "c1 releases the lock by deleting its znode." "The servers notify every client that watches that znode." # run: both ac779ac779 6d5c06d5c0
when acquire of c2 say "Three clients were woken, but only c2 gets the lock." "The work grows quadratically: ten contenders need 45 notifications, where 9 would do." # point: c2 # run: buggy ac779ac779
when wake of c2 say "Only c2 is woken, because only c2 watched c1's znode." "Each waiter watches its predecessor, so a release costs one notification however long the queue is." # run: fixed 6d5c06d5c0

expect violated a release wakes only the next in line
expect no more holders than permits
