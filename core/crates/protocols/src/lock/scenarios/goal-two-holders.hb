# chapter: Challenges
# position: 1830
# summary: Find the faults that give two clients a valid lease at once, and that make storage lose an update.
# keywords: challenge, distributed lock, lease, process pause, virtual machine suspension, mutual exclusion, lost update
# digest: 577d893da4c931b5 (world 3, lock 3)
# button: "Pause c1 for 900 ms" pause c1 for 900ms
# button: "Check fencing tokens" fix

scenario "Make two clients hold the lock"
protocol lock with bug ignore-tokens
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set look off
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 900ms c2 edit file two
at 250ms say "c1 and then c2 will edit the file under a 600 ms lease." "Storage ignores fencing tokens. Can you lose an update, and make both leases valid at once by the clients' own clocks?" # run: similar 5edd0a0670
at 250ms say "c1 and then c2 will edit the file under a 600 ms lease." "Storage now checks fencing tokens. Try to make it lose an update." # run: fixed 398306f6dd
end 4s

goal "Give both clients a valid lease at the same time, each by its own clock." violated one holder at a time
# start: 420ms
# hint: A pause is not enough. A paused client's clock keeps running, so its lease expires by that clock too.
# hint: Suspending a machine stops its clock as well. You can do that from [c1's menu](menu c1), under Process, once [c1 has the lock](at 400ms).
# hint: c1 must still be suspended when c2 gets the lock. Suspend it again as soon as it wakes up.
# solution: at 400ms suspend c1 for 500ms; at 910ms suspend c1 for 500ms
# also: at 400ms suspend c1 for 1500ms
# wrong: at 400ms pause c1 for 900ms
# requires: suspend, drift
# allows: crash, kill, restart, pause, suspend, resume, partition, cut, heal, clog, drop, hold, deliver, delay, request
# explanation: One clock fell behind another. Leases assume that clocks keep pace.
goal "Make one client overwrite the other's edit." violated no update is lost
# start: 420ms
# hint: c1 has to read the file before c2 writes it, and write it afterwards.
# hint: As soon as [c1 has the lock](at 420ms), pause it from [its menu](menu c1). Resume it when c2 has finished.
# solution: at 420ms pause c1; at 1400ms resume c1
# also: at 450ms pause c1 for 900ms
# also: at 400ms suspend c1 for 500ms; at 910ms suspend c1 for 500ms
# also: at 450ms cut c1--s1; at 2s heal
# wrong: at 420ms crash c1
# wrong: set locks off; set work 1s
# allows: crash, kill, restart, pause, suspend, resume, partition, cut, heal, clog, drop, hold, deliver, delay, drift, slow, latency, request
# explanation: A lease ran out in mid-edit. Storage still accepted the late write.
