# Withdrawals at one replica cannot overdraw a balance: the second one is refused.
protocol crdt
latency 5ms
client c1 at n1
at 10ms c1 increment balance 5
at 50ms c1 withdraw balance 3
at 100ms c1 withdraw balance 3
at 150ms c1 get balance
end 400ms

expect n2 balance 2
expect no balance is overdrawn
expect counter reads are within bounds
