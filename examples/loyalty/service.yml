name: loyalty
noun: loyalty
consumes: [order.confirmed.v1]
publishes: [loyalty.points-earned.v1]
database: true
run: java -jar target/loyalty-1.0-SNAPSHOT.jar
