# chapter: Raft
# position: 1020
# summary: After fsync fails, a retry can report success even though the data never reached the disk.
# keywords: Raft, fsync failure, fsyncgate, durability, crash recovery
# digest: 6081cc664628c5af (world 3, raft 2)

scenario "Raft: retrying a failed fsync"
protocol raft with bug sync-again
nodes 3
seed 4
latency 20ms..40ms
client c1 at n1

at 50ms timeout n1
at 300ms partition n1 n2 | n3
at 350ms disk n2 fails for 110ms
at 400ms c1 put x 1
at 700ms crash n2
at 750ms restart n2
end 1s

when disk say "{node}'s disk fails for a moment." "During that time, fsync returns an error and the data that it should have stored is lost." # point: {node} # run: both 1c8fa59ac2 2c7cee6c3b
at 455ms say "n2's sync of the new entry has failed, so it tries again." "That is the bug: n2 should stop, and find out what is on its disk when it restarts." # point: n2 # run: buggy 1c8fab83c4
when answer say "The retry succeeded, so n2 acknowledged the entry to n1." "But the operating system had marked the lost data as clean, and the retry skipped it. c1's write is on one disk only." # run: buggy 1c8fab83c4
when exit say "{node} finds a hole in its log and refuses to start." "The entry that it acknowledged was never on its disk." # point: {node} # run: buggy 1c8fa1c8fa
when exit say "n2's sync fails, so n2 stops instead of trying again." "After a failed fsync, a process cannot know what is on its disk." # point: n2 # run: fixed 2c7ce37c8e
when restart of n2 say "n2 restarts and reads what is really on its disk." "It never acknowledged the lost entry, so the leader sends it again." # point: n2 # run: fixed 2c7ce2c7ce
when answer say "n2 has now stored the entry, and c1's write is committed." "The write took longer, but it really is on two disks." # point: n2 # run: fixed 2c7ce2c7ce

expect answered 1 at 650ms
expect violated acknowledged writes are on disk
