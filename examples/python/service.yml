name: stock
noun: stock
consumes: [order.placed.v2]
run: python3 stock.py
