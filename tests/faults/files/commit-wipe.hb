protocol commit
client c1
at 1s c1 transfer alice bob
at 5s wipe n2
