# chapter: Autoscaling and deployment
# position: 4260
# summary: A deployment skips a server that is down, which then comes back with the old version and gets traffic.
# keywords: version skew, partial deployment, mixed versions, configuration drift, Knight Capital
# digest: bab2545e6601a5dd (world 3, balancer 2)

scenario "Deploying while a server is down"
protocol balancer with bug one-left-behind
nodes 5
seed 1
latency 250us
set controllers 1
set spares 1
set rate 40
client c1
at 600ms crash n3
at 1500ms set version 2
at 7s restart n3
end 10s

# button: "Replace n3 as well" fix

at 1500ms say "The deployment of version 2 begins while n3 is down." # point: n3 # run: both b83dcf93e5 ee2b88cb7d
when drain say "The controller replaces the servers that answer, and skips n3." "n3 stays on the list of servers in service." # run: buggy b83dcf93e5
when restart say "n3 comes back, and starts the version that is on its disk." # run: both b83dcb83dc ee2b8ee2b8
at 9s say "The deployment is reported as complete, but n3 still runs version 1." "In 2012, Knight Capital left one of eight servers on old code, and lost about $460 million." # point: n3 # run: buggy b83dcb83dc
when deployed say "Every server in service runs version 2." "The controller took n3 out of service first, and stopped its old version as soon as it was back." # run: fixed ee2b8ee2b8

expect violated a deployment ends with one version
expect n3 version 1
expect b1 healthy 4 at 9s
