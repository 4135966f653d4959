const amqp = require('amqplib')
const http = require('node:http')
const announce = require('./heartbeats')
const { ordered, count, consumes } = require('./units')
const env = process.env

// Exit, so that the service never looks ready without consuming. amqplib's option `recovery` would restore a lost
// connection, but not a closed channel or a cancelled consumer.
function exit(reason) {
  console.error(`Stopped consuming: ${reason}`)
  process.exit(1)
}

async function start() {
  const [hostname, port] = env.RABBITMQ_ADDRESSES.split(',')[0].split(':')
  const connection = await amqp.connect({
    hostname, port, vhost: env.RABBITMQ_VIRTUAL_HOST, username: env.RABBITMQ_USERNAME, password: env.RABBITMQ_PASSWORD
  })
  connection.on('error', exit)
  const channel = await connection.createChannel()
  channel.on('error', exit)
  const onClose = () => exit('the channel or its connection was closed')
  channel.on('close', onClose)
  await channel.prefetch(100)
  await channel.consume('stock.events', (message) => {
    if (!message) exit('the broker cancelled the consumer')
    count(message.properties.type, JSON.parse(message.content))
    channel.ack(message)
  })
  const self = { service: 'stock', address: env.MICRONAUT_SERVER_HOST, port: Number(env.MICRONAUT_SERVER_PORT) }
  http.createServer((request, response) => {
    response.statusCode = ['/', '/health/readiness'].includes(request.url) ? 200 : 404
    response.end(JSON.stringify(response.statusCode === 200 ? Object.fromEntries(ordered) : {}))
  }).listen(self.port, self.address)

  const leave = announce(channel, { ...self, consumes })
  process.once('SIGTERM', () => {
    leave()
    channel.off('close', onClose)
    channel.close().finally(() => process.exit())
  })
}

start()
