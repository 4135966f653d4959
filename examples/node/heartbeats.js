// Lists this process in the service registry, by publishing heartbeats as CloudEvents.
const SECONDS = 5
const instanceId = crypto.randomUUID()
const startedAt = new Date().toISOString()
let sequence = 0

/** Starts the heartbeats, and returns a function that deregisters the process. */
module.exports = function announce(channel, { service, address, port, consumes }) {
  function publish(type, data) {
    const id = crypto.randomUUID()
    const attributes = { specversion: '1.0', id, source: `/${service}`, type, sequence: String(++sequence) }
    const headers = Object.fromEntries(Object.entries(attributes).map(([name, value]) => [`cloudEvents:${name}`, value]))
    const body = Buffer.from(JSON.stringify({ instanceId, service, ...data }))
    channel.publish('registry', type, body, { messageId: id, type, contentType: 'application/json', headers })
  }
  const profile = { ready: true, foreign: false, publishes: [], consumes, answers: [], documents: {} }
  const beat = () => publish('registry.heartbeat.v1', { address, port, version: '1.0', startedAt, interval: `PT${SECONDS}S`, profile })
  beat()
  const timer = setInterval(beat, SECONDS * 1000)
  return () => {
    clearInterval(timer)
    publish('registry.left.v1', {})
  }
}
