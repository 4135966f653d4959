name: stock
noun: stock
consumes: [order.placed.v2]
run: node stock.js
