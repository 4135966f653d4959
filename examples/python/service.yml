name: stock
noun: stock
consumes: [order.confirmed.v1, order.cancelled.v1]
run: python3 stock.py
