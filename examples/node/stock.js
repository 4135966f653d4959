const amqp = require('amqplib')
const http = require('http')
const env = process.env
const ordered = {}

// amqplib does not reconnect. Exit, so that the service never looks ready without consuming.
function exit(reason) {
  console.error(`Stopped consuming: ${reason}`)
  process.exit(1)
}

async function start() {
  const [hostname, port] = env.RABBITMQ_ADDRESSES.split(',')[0].split(':')
  const connection = await amqp.connect({
    hostname, port, vhost: env.RABBITMQ_VIRTUAL_HOST, username: env.RABBITMQ_USERNAME, password: env.RABBITMQ_PASSWORD
  })
  const channel = await connection.createChannel()
  channel.on('close', () => exit('the channel or its connection was closed'))
  await channel.prefetch(100)
  await channel.consume('stock.events', (message) => {
    if (!message) exit('the broker cancelled the consumer')
    for (const { sku, quantity } of JSON.parse(message.content).items) ordered[sku] = (ordered[sku] ?? 0) + quantity
    channel.ack(message)
  })
  http.createServer((request, response) => response.end(JSON.stringify(ordered)))
    .listen(env.MICRONAUT_SERVER_PORT, env.MICRONAUT_SERVER_HOST)
}

start()
