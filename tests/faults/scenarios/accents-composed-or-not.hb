# The first name is decomposed, and the second is composed.
protocol system
part käufer users
part ผู้ใช้ service
request käufer view -> ผู้ใช้
end 1s
expect availability >= 99%
