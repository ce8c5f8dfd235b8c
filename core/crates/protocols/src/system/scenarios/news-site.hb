# chapter: System design
# position: 5560
# summary: A CDN answers most requests, and serves stale pages while the origin is down.
# keywords: system design, CDN, edge cache, origin, stale-if-error, stale-while-revalidate, time to live, bounded staleness
# digest: 0a76d10a2a670025 (world 3, system 1)

scenario "A news site behind a CDN"
protocol system

part readers users
part editors users
part edge cdn
part origin service
part articles database

request readers read 100% -> edge -> origin
request editors edit 100% -> origin
on origin read: get articles
on origin edit: put articles

set warm-up 2s
set max-staleness 7s
set readers rate 150
set readers keys 10
set editors rate 2
set editors keys 10
set edge instances 2
set edge ttl 2s
set edge stale-if-error 4s
set origin workers 4
set origin time 40ms

at 5s kill origin
at 8s restart origin
end 12s

# button: "Never serve expired pages" set edge stale-if-error off
# button: "Purge after each edit" on origin edit: put articles, delete edge

at 3s say "The CDN answers most reads itself." "Each edge keeps a page for 2 s. The origin alone could serve only about half of these readers." # point: edge # run: this ed9f44de57
at 6500ms say "The origin is down, but readers still get their pages." "When a fetch fails, the edge serves its expired copy. Only the editors see errors." # point: origin # run: this ed9f44e6a7
at 10s say "The origin is back, and the edges fetch new copies." "The site stayed up for readers because it allows a page to be a few seconds old." # run: this ed9f4ed9f4

expect readers p99 < 300ms
expect readers availability >= 99.9%
expect editors errors > 0 from 5s to 8s
expect staleness is bounded
