name: shop
noun: shop
publishes: [shop.order-placed.v1]
consumes: [shop.order-placed.v1]
database: true
build: mvn -q package -Dmaven.test.skip=true
run: java -XX:TieredStopAtLevel=1 -jar target/micronaut-shop-1.0-SNAPSHOT.jar
