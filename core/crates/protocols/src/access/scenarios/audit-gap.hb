# chapter: Security
# position: 5320
# summary: A decision is sent to the audit log only once, and the message is lost.
# keywords: audit log, audit trail, accountability, log shipping, at-least-once delivery
# button: "Retry until it is logged" fix
# digest: 4e46af3ce0520fa8 (world 3, access 1)

scenario "A gap in the audit log"
protocol access with bug audit-without-retry
nodes 2
latency 30ms
disk 2ms
client c1
client c2
drop n2->n1 audit #1

at 0s c2 allow alice any payroll
at 100ms c1 login alice
at 200ms c1 write payroll
at 750ms c1 read payroll
end 1s

when lost say "alice writes the payroll, and n2's report to the audit log is lost." "The access itself has succeeded, so she notices nothing." # point: n2 # run: both 19606d4a4a fc95036404
at 850ms say "Her read is logged, but her write never will be." "The numbers of n2's decisions show the gap, but not what was in it." # point: n1 # run: buggy 1960619606
at 850ms say "n2 has sent the report again, and both accesses are logged." "It keeps each decision on disk until n1 acknowledges it." # point: n1 # run: fixed fc950fc950

expect n1 audited 1
expect violated every access is logged
