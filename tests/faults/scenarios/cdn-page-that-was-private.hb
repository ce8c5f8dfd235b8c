# Once a page may be shared again, its fetches are judged again.
protocol cdn with bug no-collapsing
nodes 1
set resolvers 0
client c1
client c2
at 1s set cache-control no-store
at 2s c1 get page
at 3s set cache-control none
at 4s c1 get page
at 200s c1 get page
at 200s c2 get page
end 201s
expect violated one fetch per object at a time
