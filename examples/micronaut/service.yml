name: shop
noun: shop
publishes: [shop.order-placed.v1]
consumes: [shop.order-placed.v1]
database: true
# Maven keeps the copies of deleted and renamed files. mvn clean would also delete the jar that is running.
build: rm -rf target/classes && mvn -q package -Dmaven.test.skip=true
run: java -XX:TieredStopAtLevel=1 -jar target/micronaut-shop-1.0-SNAPSHOT.jar
