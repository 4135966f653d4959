name: shop
noun: shop
publishes: [shop.reserve.v1, shop.release.v1, shop.ship.v1, shop.done.v1, shop.refused.v1]
consumes: [shop.reserve.v1, shop.release.v1, shop.ship.v1]
handlers:
  saga.checkout: [shop.done.v1, shop.refused.v1]
database: true
run: java -cp 'target/classes:target/lib/*' com.example.shop.Main
