# The disk is lost after the write was acknowledged, and no node takes another step.
protocol commit-wait
client c1
at 10ms c1 put x 1
at 500ms wipe n1
end 1s
expect violated acknowledged writes survive
