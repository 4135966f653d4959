name: shop
noun: shop
publishes: [shop.order-placed.v1]
consumes: [shop.order-placed.v1]
database: true
run: java -cp 'target/classes:target/lib/*' com.example.shop.Main
