# Two users keep working with short tokens, while an administrator gives and takes a role.
protocol access
nodes 3
latency 5ms
set revocation list
set poll-interval 1s
set token-lifetime 5s
client c1 every 100ms read wiki or write wiki n3
client c2 every 100ms read wiki
client c3 every 1s assign bob editor or unassign bob editor
at 0s c3 allow editor any wiki
at 0s c3 assign alice editor
at 0s c1 login alice
at 0s c2 login bob
end 120s
