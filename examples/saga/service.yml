name: shop
noun: shop
publishes: [shop.reserve.v1, shop.release.v1, shop.ship.v1, shop.done.v1, shop.refused.v1]
consumes: [shop.reserve.v1, shop.release.v1, shop.ship.v1]
handlers:
  saga.checkout: [shop.done.v1, shop.refused.v1]
database: true
# Maven keeps the copies of deleted and renamed files. mvn clean would also delete the jar that is running.
build: rm -rf target/classes && mvn -q package -Dmaven.test.skip=true
run: java -XX:TieredStopAtLevel=1 -jar target/saga-shop-1.0-SNAPSHOT.jar
