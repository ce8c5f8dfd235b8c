# Two clients add to a counter, with retries and idempotency keys.
protocol rpc
nodes 1
loss 2%
set retry until-answered
set keys on
client c1 every 20ms add
client c2 every 20ms add or read
end 250s
