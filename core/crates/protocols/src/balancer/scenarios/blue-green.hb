# chapter: Autoscaling and deployment
# position: 4250
# summary: All traffic switches to a second set of servers at once, and switches back when they fail.
# keywords: blue-green deployment, blue/green, red-black, cutover, rollback, standby
# digest: 649a16c9d7f8a89f (world 3, balancer 2)

scenario "Blue-green deployment"
protocol balancer
nodes 6
seed 1
latency 250us
set controllers 1
set spares 3
set rate 40
set strategy blue-green
set defect errors
set keep-old 3s
client c1
at 1s set version 2
at 4s set version 1
end 9s

# button: "Repair version 2" set defect none
# button: "Roll out gradually" set strategy rolling

when start say "The controller starts version 2 on three more servers." "They get no traffic until all three are ready." # run: this 6bc26c43eb
when switch say "All traffic switches to version 2 in one step." "The old servers keep running on standby." # point: n4 n5 n6 # run: this 6bc26c43eb
at 3500ms say "Version 2 passes its health checks, but fails every request." "Blue-green exposes all users at once, so a quick way back is essential." # run: this 6bc26c43eb
at 4100ms say "The operator asks for version 1, and traffic switches back at once." "The old servers are still running, so the rollback needs no start-up time." # point: n1 n2 n3 # run: this 6bc266bc26
when stop say "The broken servers are stopped." "The price of the quick rollback was twice as many machines for a while." # run: this 6bc266bc26

expect overall-errors = 0 at 2500ms
expect goodput = 0 at 4s
expect k1 running 6 at 4s
expect k1 deployed 1 at 4100ms
expect errors = 0 at 5250ms
expect k1 running 3
