# Alice sends a payment whenever Bob has accepted her previous record.
protocol handshake
latency 2ms..4ms
at 1ms tell n1 call-bob
when accept of n2 again: tell n1 pay
end 10s
