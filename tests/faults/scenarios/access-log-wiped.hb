# The audit log is destroyed, and its server stays down.
protocol access
client c1
at 0s c1 allow alice read x
at 100ms c1 login alice
at 1s c1 read x
at 4s wipe n1
end 5s
expect violated every access is logged by 4s
