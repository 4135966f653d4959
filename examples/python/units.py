"""Counts the units of the confirmed orders that are not cancelled. A real service keeps the counts in a database."""
from collections import Counter

CONSUMES = ["order.confirmed.v1", "order.cancelled.v1"]
ordered = Counter()
counted = {}  # the items that each known order contributes


def add(items, sign):
    for item in items:
        ordered[item["sku"]] += sign * item["quantity"]


def count(kind, event):
    """An event can arrive twice, and a cancellation can arrive before its confirmation."""
    order = event["orderId"]
    if kind == "order.confirmed.v1" and order not in counted:
        counted[order] = event.get("items", [])
        add(counted[order], 1)
    elif kind == "order.cancelled.v1":
        add(counted.get(order, []), -1)
        counted[order] = []
