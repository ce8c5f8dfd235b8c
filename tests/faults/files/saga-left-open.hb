# The orchestrator crashes after the card is charged, so the order stays open.
protocol saga
seed 2
client c1
at 40ms c1 order 25
at 180ms crash n1
end 2s
