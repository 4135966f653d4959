// npm install amqplib; node consumer.js
const amqp = require('amqplib')
const fs = require('node:fs')

const QUEUE = 'NAME.listener'

async function handle(id, type, data) {
  // An event can be delivered more than once. Store its id together with your changes, and skip known ids.
  console.log(id, type, data.userId ?? data.orderId)
}

function end(why) {
  console.error(`${QUEUE}: ${why}`)
  process.exit(1)
}

const [ca, cert] = [process.env.BROKER_CA, process.env.BROKER_CERT].map((file) => file && fs.readFileSync(file))

amqp.connect(process.env.BROKER_URI, { ca, cert, key: cert }).then(async (connection) => {
  connection.on('error', end)
  connection.on('close', (failure) => end(failure?.message ?? 'the connection was closed'))
  const channel = await connection.createConfirmChannel()
  channel.on('error', end)
  await channel.prefetch(20)
  await channel.consume(QUEUE, async (message) => {
    if (message === null) end('the broker cancelled the consumer, as after a consumer timeout or the deletion of the queue')
    const { properties, content } = message
    try {
      await handle(properties.messageId, properties.type, JSON.parse(content))
    } catch (failure) {
      console.log(properties.messageId, 'failed:', String(failure))
      const attempts = (properties.headers.attempts ?? 0) + 1
      Object.assign(properties.headers, { attempts, reason: String(failure).slice(0, 1000) })
      channel.publish(QUEUE, QUEUE + (attempts < 10 ? '.retry' : '.dead'), content, properties)
      await channel.waitForConfirms()
    }
    channel.ack(message)
  })
})
