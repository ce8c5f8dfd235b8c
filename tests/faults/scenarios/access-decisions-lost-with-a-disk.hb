# n2 allows three reads while it cannot reach the audit log, and then loses its disk. The log ends with
# one of four accesses.
protocol access
nodes 2
client c1
at 0s c1 allow alice read x
at 100ms c1 login alice
at 900ms cut n2->n1
at 1s c1 read x
at 2s c1 read x
at 3s c1 read x
at 4s wipe n2
at 5s restart n2
at 5s heal
at 6s c1 read x
end 10s
expect n1 audited 1
expect violated every access is logged
