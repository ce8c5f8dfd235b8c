# chapter: Transactions and isolation
# position: 2100
# summary: A transfer changes two accounts, and an audit at the same time sees both changes or neither.
# keywords: transaction, ACID, atomicity, isolation, commit, bank transfer, serializability
# button: "Run it without isolation" set control read-uncommitted
# button: "Abort the transfer" c1 abort
# digest: bb14de21d28af57b (world 3, transactions 1)

scenario "A transaction: all or nothing"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control locking
client c1
client c2

at 10ms c1 begin
at 100ms c1 write x 70
at 170ms c2 audit
at 290ms c1 write y 130
at 400ms c1 commit
end 560ms

at 35ms say "c1 begins transaction T1, to move 30 from x to y." "A transaction groups several reads and writes, so that they take effect together or not at all." # run: this 1f0cc69d76
at 125ms say "T1 has taken 30 from x, but has not yet added it to y." "The dashed version is uncommitted. Anyone who added up the accounts now would find 30 missing." # point: row-x # run: this 1f0cc1daec
at 220ms say "c2 starts an audit of both accounts, and has to wait." "T1 holds a lock on x. Isolation means that no other transaction sees its half-finished work." # point: c2 # run: this 1f0ccfed92
at 315ms say "T1 adds the 30 to y." "The client could still abort, and then both writes would be discarded. That is atomicity." # point: row-y # run: this 1f0cc43674
at 425ms say "T1 commits, and both writes take effect together." "The commit is on disk before the client hears of it, so a crash cannot undo it. That is durability." # point: row-x row-y # run: this 1f0cc1f0cc
when answer of c2 say "The audit finishes and finds a total of {value}." "The result is the same as if the transfer had run first and the audit afterwards." # run: this 1f0cc1f0cc

expect c2 answer 200
expect n1 x 70
expect n1 y 130
