name: forwarder
noun: forwarder
handlers:
  # The events of Forwarded.java.
  webhook: [order.confirmed.v1, order.free-confirmed.v1, order.cancelled.v1, order.free-cancelled.v1,
            order.address-changed.v1, order.shipped.v1, order.shipment-corrected.v1, order.fulfilled.v1,
            order.items-returned.v1]
database: true
# Maven keeps the copies of deleted and renamed files. mvn clean would also delete the jar that is running.
build: rm -rf target/classes && mvn -q package -Dmaven.test.skip=true
run: java -XX:TieredStopAtLevel=1 -jar target/forwarder-1.0-SNAPSHOT.jar
