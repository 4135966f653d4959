name: stock
noun: stock
consumes: [order.confirmed.v1, order.cancelled.v1]
answers: [stock.count.v1]
run: node stock.js
