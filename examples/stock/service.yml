name: stock
noun: stock
consumes:
  - order.approval-requested.v1
  - order.cancelled.v1
  - order.free-cancelled.v1
  - order.fulfilled.v1
  - order.items-returned.v1
  - order.shipped.v1
  - stock.not-shipped.v1
  - stock.recheck-due.v1
publishes: [order-approval.granted.v1, order-approval.refused.v1, stock.not-shipped.v1, stock.recheck-due.v1]
database: true
# Maven keeps the copies of deleted and renamed files. mvn clean would also delete the jar that is running.
build: rm -rf target/classes && mvn -q package -Dmaven.test.skip=true
run: java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/stock-1.0-SNAPSHOT.jar
