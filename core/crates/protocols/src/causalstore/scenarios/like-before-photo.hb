# chapter: Consistency models
# position: 3120
# summary: A write also depends on what its client has read, so reads belong in the client's context.
# keywords: writes follow reads, causal consistency, client context, dependency, happens-before, COPS
# button: "Add reads to the context" fix
# digest: c3c4508dee92af34 (world 3, causal-store 1)

scenario "Writes follow reads: a like without a photo"
protocol causal-store with bug reads-not-in-context
nodes 4
seed 1
latency 30ms
disk 1ms
latency n2->n4 200ms
client c1 at n1
client c2 at n2

delay n1->n3 replicate #1 by 670ms
at 100ms c1 put photo cat
at 200ms c2 get photo
at 320ms c2 put like photo
end 1100ms

when answer of c2 say "c1 has uploaded a photo, and c2 sees it in the same site." "The photo is delayed on its way to site B." # run: both 7a83d5e12d 1b19588a9e
when write of n2 say "c2 likes the photo, but that write has no dependencies." "c2's context records only its own writes, so the link between the two is lost." # point: n2-like # run: buggy 7a83d7a83d
when show of n4 say "Site B shows a like for a photo that it does not have." "Causality passes from one client to another through reads. Writes follow reads is the guarantee that is missing." # point: n4-like n3 # run: buggy 7a83d7a83d
when write of n2 say "c2 likes the photo, and that write depends on photo@1A." "Reading the photo put it into c2's context, although c1 wrote it." # point: n2-like # run: fixed 1b1951b195
when show of n4 say "Site B shows the like only after the photo." "A write follows everything that its client had read, at every site." # run: fixed 1b1951b195

expect answered 3
expect violated nothing is visible before its cause
