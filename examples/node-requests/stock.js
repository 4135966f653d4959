const { BROKER_URI, MICRONAUT_SERVER_HOST, MICRONAUT_SERVER_PORT, TOKEN, EDGE = 'http://127.0.0.1:8080' } = process.env
const port = Number(MICRONAUT_SERVER_PORT)
const { ordered, count, consumes } = require('./units')

async function registry(method, path, body) {
  const headers = { 'Content-Type': 'application/json', ...(TOKEN && { Authorization: `Bearer ${TOKEN}` }) }
  const answer = await fetch(`${EDGE}/registry/stock${path}`, { method, headers, body: JSON.stringify(body) })
  if (!answer.ok) throw new Error(await answer.text())
  return body && answer.json()
}

// Exit, so that the service never looks ready without consuming. amqplib's option `recovery` would restore a lost
// connection, but not a closed channel or a cancelled consumer.
function exit(reason) {
  console.error(`Stopped consuming: ${reason}`)
  process.exit(1)
}
const unlessCancelled = (handle) => (message) => message ? handle(message) : exit('the broker cancelled a consumer')

require('amqplib').connect(BROKER_URI).then(async (broker) => {
  broker.on('error', exit)
  const channel = await broker.createChannel()
  channel.on('error', exit)
  channel.on('close', () => exit('the channel or its connection was closed'))
  await channel.prefetch(100)
  await channel.consume('stock.events', unlessCancelled((event) => {
    count(event.properties.type, JSON.parse(event.content))
    channel.ack(event)
  }))
  await channel.consume('stock.requests', unlessCancelled(({ content, properties: { replyTo, correlationId } }) => {
    const reply = (status, contentType, body) =>
      channel.publish('replies', replyTo, Buffer.from(JSON.stringify(body)), { correlationId, contentType, headers: { status } })
    try {
      reply('OK', 'application/json', { ordered: ordered.get(JSON.parse(content).sku) ?? 0 })
    } catch {
      reply('BAD_REQUEST', 'application/problem+json', { status: 400, code: 'BAD_REQUEST', detail: 'send {"sku": "…"}' })
    }
  }), { noAck: true })

  let lease
  const renew = () => registry('PUT', '', { port, version: '1.0.0', consumes, answers: ['stock.count.v1'] })
    .then((granted) => lease = granted, (problem) => console.error(`not registered: ${problem.message}`))
  require('node:http').createServer((request, response) => response.end(JSON.stringify({ port, ordered: Object.fromEntries(ordered) })))
    .listen(port, MICRONAUT_SERVER_HOST, renew)
  setInterval(renew, 5000)
  process.on('SIGTERM', () => registry('DELETE', `/${lease?.id}`).finally(() => process.exit()))
})
