# chapter: A shop under load
# position: 4700
# summary: Two web servers serve pages and checkouts from a database and two other services.
# keywords: shop, microservices, e-commerce, service dependencies, worker pool, load, web application, app server, database, cache, system design
# digest: 1cb48b3b883a29d7 (world 3, shop 2)

scenario "A shop and its services"
protocol shop
nodes 2
latency 1ms..2ms
client c1
end 6s

# button: "Slow the recommender" set recommendation-time 3s
# button: "Crash the database" crash d1

at 1s say "Users send about 40 requests a second to two web servers." "A page needs the database and recommendations. A checkout needs the payment service." # run: this 57fda57fda
at 4s say "A worker is held for as long as it waits for another service." "Those answer quickly, so most of the 16 workers are idle and no request fails." # point: web # run: this 57fda57fda

expect overall-errors = 0
