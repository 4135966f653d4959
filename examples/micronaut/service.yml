name: shop
noun: shop
publishes: [shop.order-placed.v1]
consumes: [shop.order-placed.v1]
database: true
run: java -jar target/micronaut-shop-1.0-SNAPSHOT.jar
