// A client that knows nothing about Warren: it sends orders as plain JSON and prints each shipment once.
import amqp from 'amqplib'

const [uri, orders, shipments] = process.argv.slice(2)
const connection = await amqp.connect(uri)
const channel = await connection.createConfirmChannel()
for (let i = 0; i < Number(orders); i++) {
  channel.publish('orders', 'order.new', Buffer.from(JSON.stringify({ reference: `node-${i}` })), { persistent: true })
}
await channel.waitForConfirms()

const seen = new Set()
await new Promise((done) => channel.consume('node.shipped', (message) => {
  seen.add(JSON.parse(message.content).reference)
  if (seen.size === Number(shipments)) done()
}, { noAck: true }))
await connection.close()
console.log([...seen].join('\n'))
