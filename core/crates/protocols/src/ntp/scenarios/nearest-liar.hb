# chapter: Physical clocks
# position: 400
# summary: A host that follows the nearest time source inherits that source's error.
# keywords: NTP, falseticker, Marzullo's algorithm, majority, time server
# button: "Require a majority" fix
# digest: a9f9808a236e8e1c (world 3, ntp 2)

scenario "NTP: trusting a single time source"
protocol ntp with bug trust-one
nodes 4
seed 1
latency 20ms
latency n3->n4 5ms
latency n4->n3 5ms
set sources 3
set poll 100ms

at 0s step n3 by 5s
end 200ms

when step of n3 say "n3, the nearest of n4's three sources, is 5 s fast." "The other two sources have the right time, and so does n4." # point: n3 # run: both e576ce576c a6d35a6d35
when step of n4 say "n3 replies first, and n4 steps its clock 5 s ahead." "A short delay means that n4 has read n3's clock accurately. It does not mean that n3's clock is right." # point: offset-n3 correction # run: buggy e576ce576c
at 112ms say "n3 replies first, but n4 does not trust a single source." "It waits until a majority of its sources agree." # run: fixed a6d35a6d35
at 190ms say "n1 and n2 outvote n3, and n4 leaves its clock alone." "With three sources, a host can tolerate one that is wrong." # run: fixed a6d35a6d35

expect n4 offset +5s at 120ms
expect n4 correction step +5s
expect violated clocks agree once synchronised
