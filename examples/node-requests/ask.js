const [type, question] = process.argv.slice(2)
const end = (code, text) => { console.log(String(text)); process.exit(code) }

require('amqplib').connect(process.env.BROKER_URI).then(async (broker) => {
  broker.on('error', (failure) => end(1, failure))
  const channel = await broker.createChannel()
  channel.on('error', (failure) => end(1, failure))
  const replyTo = `replies.${new URL(process.env.BROKER_URI).username}.${crypto.randomUUID()}`
  await channel.assertQueue(replyTo, { exclusive: true, durable: false })
  await channel.bindQueue(replyTo, 'replies', replyTo)
  await channel.consume(replyTo, (reply) => end(reply.properties.headers.status === 'OK' ? 0 : 1, reply.content), { noAck: true })
  channel.on('return', () => end(1, `no service handles ${type}`))
  channel.publish('requests', type, Buffer.from(question), {
    type, replyTo, correlationId: crypto.randomUUID(), contentType: 'application/json',
    mandatory: true, expiration: '10000', headers: { 'time-allowed-ms': '10000' }
  })
  setTimeout(end, 10000, 1, 'timed out')
})
