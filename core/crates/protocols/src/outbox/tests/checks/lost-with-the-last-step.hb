# The service crashes between its commit and its event, and no node takes another step.
protocol outbox
nodes 1
latency 30ms
set publish after-commit
set gap 400ms
client c1
at 100ms c1 save order paid
at 450ms crash n1
end 600ms

expect violated every commit has its event
expect violated the copy ends up equal to the source
