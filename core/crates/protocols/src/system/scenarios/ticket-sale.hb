# chapter: System design
# position: 5570
# summary: The load quadruples faster than new instances can start, so the service sheds what it cannot serve.
# keywords: system design, autoscaling, traffic spike, flash sale, start-up time, load shedding, headroom
# digest: 35c2291a17736aeb (world 3, system 1)

scenario "Autoscaling for a ticket sale"
protocol system

part fans users
part gateway balancer
part shop service
part seats database

request fans browse 80% -> gateway -> shop
request fans buy 20% -> gateway -> shop
on shop browse: get seats
on shop buy: put seats

set fans rate 40
set shop instances 2
set shop max-instances 8
set shop start-up 3s
set shop workers 4
set shop time 70ms
set shop distribution constant
set shop shed-after 200ms

at 4s set fans rate 160
end 16s

# button: "Do not shed load" set shop shed-after off
# button: "Scale out in advance" set shop instances 6

at 1s say "Two instances are enough before the sale." "Together they can serve about 100 requests a second." # point: shop # run: this 12ee0e2125
at 5500ms say "The sale has begun, and new instances take 3 s to start." "Until then the shop refuses requests that have waited for 200 ms, so that the others stay fast." # point: shop # run: this 12ee012ee0
at 13s say "The autoscaler has caught up, and every request succeeds." "Only instances that were already running could have saved the first seconds of the sale." # run: this 12ee012ee0

expect p99 < 400ms
expect availability >= 85%
expect errors > 100 from 4s to 9s
expect errors = 0 from 12s to 16s
expect no acknowledged write is lost
