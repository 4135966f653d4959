name: loyalty
noun: loyalty
consumes: [order.confirmed.v1, order.items-returned.v1, order.cancelled.v1]
publishes: [loyalty.points-earned.v1, loyalty.points-revoked.v1]
database: true
# Maven keeps the copies of deleted and renamed files. mvn clean would also delete the jar that is running.
build: rm -rf target/classes && mvn -q package -Dmaven.test.skip=true
run: java -XX:TieredStopAtLevel=1 -jar target/loyalty-1.0-SNAPSHOT.jar
