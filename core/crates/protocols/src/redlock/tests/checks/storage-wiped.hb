# Storage loses a synced edit, and no node takes another step.
protocol redlock
client c1
at 10ms c1 edit x
at 2s wipe s1
end 3s
expect violated no update is lost
