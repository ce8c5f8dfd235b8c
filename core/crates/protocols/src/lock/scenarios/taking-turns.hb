# chapter: Locks, leases and fencing
# position: 1540
# summary: Two clients take turns editing a file, because a lock service lets only one of them hold its lock.
# keywords: distributed lock, lock service, mutual exclusion, critical section, read-modify-write, coordination service, ZooKeeper, etcd, Chubby
# digest: 0b3901326349b808 (world 3, lock 3)
# button: "Turn the locks off" set locks off
# button: "Crash the leader" crash leader

scenario "A distributed lock"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 2s
set work 300ms
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 400ms c2 edit file two
end 3500ms

when leader say "n1, n2 and n3 form a lock service, and n1 is its leader." "They record who holds each lock in a Raft log, so the service survives the crash of one server." # run: this a938eaa7e9
when request of c1 say "c1 asks for the lock so that it can edit a file." "An edit reads the file, adds a word and writes it back. If two edits overlapped, one would overwrite the other." # run: this a938ee562f
when hold of c1 say "c1 gets the lock and reads the file from storage." "The leader sent the grant only after a majority of the servers had stored it." # point: holder # run: this a938ee562f
when queue of n1 say "c2 asks for the same lock and has to wait." "This is mutual exclusion: only one client at a time may hold the lock." # run: this a938ea938e
when answer of c1 say "c1 has written “one” and releases the lock." "The service can now grant the lock to the next client in the queue." # run: this a938ea938e
when hold of c2 say "c2 gets the lock and reads the file." "It sees c1's edit, because c1 finished writing before it released the lock." # run: this a938ea938e
when answer of c2 say "c2 finishes, and the file contains “{value}”." "Both edits survive, because the lock made them happen one after the other." # run: this a938ea938e

expect answered 2
expect s1 file one two
expect one holder at a time
expect no update is lost
expect linearizable
