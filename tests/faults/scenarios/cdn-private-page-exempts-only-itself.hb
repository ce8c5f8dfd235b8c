# A private response for "account" does not excuse three fetches of "page" at once.
protocol cdn with bug no-collapsing
nodes 1
set resolvers 0
client c1
client c2
client c3
at 0s c1 get page
at 1s set cache-control private
at 2s c1 get-as alice account
at 3s set cache-control none
at 20s c1 get page
at 20s c2 get page
at 20s c3 get page
end 21s
expect o1 requests 5
expect violated one fetch per object at a time
