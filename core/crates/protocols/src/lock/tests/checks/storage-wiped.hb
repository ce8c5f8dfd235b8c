# Storage loses a synced edit and its highest token, and no client comes back to notice.
protocol lock
client c1
at 500ms c1 edit x
at 2s wipe s1
end 3s
expect violated no update is lost
expect violated the store keeps its highest token
