# chapter: Consistency models
# position: 3150
# summary: Causal order says nothing about concurrent writes to one key, so every site must pick the same winner.
# keywords: causal+, convergence, convergent conflict handling, concurrent writes, last write wins, Lamport timestamp, divergence, COPS
# button: "Let the higher version win" fix
# digest: 44592871913bcea9 (world 3, causal-store 1)

scenario "Causal+: concurrent writes must converge"
protocol causal-store with bug last-arrival-wins
nodes 4
seed 1
latency 30ms
disk 1ms
latency n2->n4 300ms
latency n4->n2 300ms
client c1 at n1
client c2 at n3

at 100ms c1 put venue park
at 200ms c2 put venue cafe
end 900ms

when write of n4 say "c1 and c2 choose different venues, in different sites." "Neither has seen the other's choice, so the writes are concurrent. Their versions are 1A and 1B." # point: n2-venue n4-venue # run: both e8448e8448 ede57ede57
when show of n4 say "The park reaches site B, and replaces the cafe." "This shard keeps whichever write arrived last." # point: n4-venue # run: buggy e8448e8448
when show of n2 say "The cafe reaches site A, and replaces the park." "Both sites have both writes, and will disagree for ever. Causal order alone does not prevent that." # point: n2-venue n4-venue # run: buggy e8448e8448
when lose say "The park reaches site B, but loses to the cafe." "The Lamport times are equal, so the site breaks the tie: version 1B is higher than 1A." # run: fixed ede57ede57
when show of n2 say "The cafe replaces the park in site A, and the sites agree." "Causal consistency with a rule that makes conflicts converge is called causal+ consistency." # point: n2-venue n4-venue # run: fixed ede57ede57

expect n2 venue cafe
expect violated sites with the same writes agree
