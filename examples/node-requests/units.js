// Counts the units of the confirmed orders that are not cancelled. A real service keeps both maps in a database.
const ordered = new Map()
const counted = new Map() // the items that each known order contributes

function add(items, sign) {
  for (const { sku, quantity } of items) ordered.set(sku, (ordered.get(sku) ?? 0) + sign * quantity)
}

/** An event can arrive twice, and a cancellation can arrive before its confirmation. */
function count(type, { orderId, items = [] }) {
  if (type === 'order.confirmed.v1' && !counted.has(orderId)) {
    add(items, 1)
    counted.set(orderId, items)
  } else if (type === 'order.cancelled.v1') {
    add(counted.get(orderId) ?? [], -1)
    counted.set(orderId, [])
  }
}

module.exports = { ordered, count, consumes: ['order.confirmed.v1', 'order.cancelled.v1'] }
