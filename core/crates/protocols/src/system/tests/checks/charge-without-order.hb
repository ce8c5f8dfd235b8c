protocol system
part users users
part app service
part db database
part bank third-party
table orders in db
request users buy -> app
on app buy: call bank, insert orders
set db errors 10%
end 2s
expect violated parts agree in the end
