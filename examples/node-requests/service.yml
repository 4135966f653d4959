name: stock
noun: stock
consumes: [order.placed.v2]
answers: [stock.count.v1]
run: node stock.js
