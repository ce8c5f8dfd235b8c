# chapter: Order
# position: 750
# summary: Why the earliest message that one knows need not be the earliest.
# keywords: total order broadcast, Lamport timestamp, acknowledgement, message stability
# digest: 0822d93dc4d8b4f4 (world 3, broadcast 2)

scenario "Delivered before the others were heard"
protocol broadcast with bug deliver-unheard
nodes 3
seed 1
latency 20ms..40ms
set order total
client c1 at n1
client c2 at n2

at 100ms c1 post red
at 100ms c2 post blue
end 500ms

when deliver of n2 say "c2 says blue. n2 delivers it: the earliest message that it knows." "It knows nothing of red, which is earlier. It should wait for a later time from everybody." # run: buggy db1fbdb1fb
when deliver of n1 say "n1 delivers red first. Now the two have different orders." # run: buggy db1fbdb1fb
when wait of n2 say "n2 has the message blue, but does not deliver it yet." "An earlier message may still be in flight, so n2 waits for a later timestamp from every node." # run: fixed 108c2108c2
when deliver of n2 say "n2 delivers red first, because red has the earlier timestamp." # run: fixed 108c2108c2
when deliver of n1 say "n1 also delivers red first, so the two orders agree." # run: fixed 108c2108c2

expect violated the same order everywhere
