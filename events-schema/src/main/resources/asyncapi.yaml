asyncapi: 3.0.0
info:
  title: Warren
  version: 1.0.0
  description: |-
    What the services tell each other over RabbitMQ. Every message is a CloudEvent 1.0 in binary mode: the attributes are headers, the body
    is the data. The type is in the properties, never in the routing key, which changes on the way through retry queues. Events come at
    least once and in any order: `id` tells duplicates, `sequence` orders the events of one subject.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
defaultContentType: application/json
servers:
  local:
    host: 127.0.0.1:5672
    pathname: /warren
    protocol: amqp
    protocolVersion: 0.9.1
    description: the broker that `./warren up` finds or starts
    security:
      - $ref: "#/components/securitySchemes/user"
channels:
  user.registered.v1:
    address: user.registered.v1
    messages:
      user.registered.v1:
        $ref: "#/components/messages/user.registered.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: user.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.updated.v1:
    address: user.updated.v1
    messages:
      user.updated.v1:
        $ref: "#/components/messages/user.updated.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: user.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.credit-limit-changed.v1:
    address: user.credit-limit-changed.v1
    messages:
      user.credit-limit-changed.v1:
        $ref: "#/components/messages/user.credit-limit-changed.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: user.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.erased.v1:
    address: user.erased.v1
    messages:
      user.erased.v1:
        $ref: "#/components/messages/user.erased.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: user.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.credit-reserved.v1:
    address: user.credit-reserved.v1
    messages:
      user.credit-reserved.v1:
        $ref: "#/components/messages/user.credit-reserved.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: user.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.credit-released.v1:
    address: user.credit-released.v1
    messages:
      user.credit-released.v1:
        $ref: "#/components/messages/user.credit-released.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: user.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.credit-refused.v1:
    address: user.credit-refused.v1
    messages:
      user.credit-refused.v1:
        $ref: "#/components/messages/user.credit-refused.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: user.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  order.placed.v1:
    address: order.placed.v1
    messages:
      order.placed.v1:
        $ref: "#/components/messages/order.placed.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: order.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  order.placed.v2:
    address: order.placed.v2
    messages:
      order.placed.v2:
        $ref: "#/components/messages/order.placed.v2"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: order.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  order.payment-requested.v1:
    address: order.payment-requested.v1
    messages:
      order.payment-requested.v1:
        $ref: "#/components/messages/order.payment-requested.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: order.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  order.confirmed.v1:
    address: order.confirmed.v1
    messages:
      order.confirmed.v1:
        $ref: "#/components/messages/order.confirmed.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: order.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  order.cancelled.v1:
    address: order.cancelled.v1
    messages:
      order.cancelled.v1:
        $ref: "#/components/messages/order.cancelled.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: order.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.captured.v1:
    address: payment.captured.v1
    messages:
      payment.captured.v1:
        $ref: "#/components/messages/payment.captured.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.declined.v1:
    address: payment.declined.v1
    messages:
      payment.declined.v1:
        $ref: "#/components/messages/payment.declined.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.refunded.v1:
    address: payment.refunded.v1
    messages:
      payment.refunded.v1:
        $ref: "#/components/messages/payment.refunded.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.action-required.v1:
    address: payment.action-required.v1
    messages:
      payment.action-required.v1:
        $ref: "#/components/messages/payment.action-required.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.settling.v1:
    address: payment.settling.v1
    messages:
      payment.settling.v1:
        $ref: "#/components/messages/payment.settling.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.refund-succeeded.v1:
    address: payment.refund-succeeded.v1
    messages:
      payment.refund-succeeded.v1:
        $ref: "#/components/messages/payment.refund-succeeded.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.refund-failed.v1:
    address: payment.refund-failed.v1
    messages:
      payment.refund-failed.v1:
        $ref: "#/components/messages/payment.refund-failed.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.disputed.v1:
    address: payment.disputed.v1
    messages:
      payment.disputed.v1:
        $ref: "#/components/messages/payment.disputed.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.dispute-closed.v1:
    address: payment.dispute-closed.v1
    messages:
      payment.dispute-closed.v1:
        $ref: "#/components/messages/payment.dispute-closed.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: payment.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  notification.sent.v1:
    address: notification.sent.v1
    messages:
      notification.sent.v1:
        $ref: "#/components/messages/notification.sent.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: notification.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  notification.failed.v1:
    address: notification.failed.v1
    messages:
      notification.failed.v1:
        $ref: "#/components/messages/notification.failed.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: notification.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  registry.heartbeat.v1:
    address: registry.heartbeat.v1
    messages:
      registry.heartbeat.v1:
        $ref: "#/components/messages/registry.heartbeat.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: registry
          type: fanout
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  registry.left.v1:
    address: registry.left.v1
    messages:
      registry.left.v1:
        $ref: "#/components/messages/registry.left.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: registry
          type: fanout
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.lookup.v1.question:
    address: user.lookup.v1
    messages:
      user.lookup.v1.question:
        $ref: "#/components/messages/user.lookup.v1.question"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: requests
          type: direct
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.lookup.v1.answer:
    address: null
    messages:
      user.lookup.v1.answer:
        $ref: "#/components/messages/user.lookup.v1.answer"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: replies
          type: direct
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
    description: The routing key is the question's reply-to.
  user.search.v1.question:
    address: user.search.v1
    messages:
      user.search.v1.question:
        $ref: "#/components/messages/user.search.v1.question"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: requests
          type: direct
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  user.search.v1.answer:
    address: null
    messages:
      user.search.v1.answer:
        $ref: "#/components/messages/user.search.v1.answer"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: replies
          type: direct
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
    description: The routing key is the question's reply-to.
  payment.search.v1.question:
    address: payment.search.v1
    messages:
      payment.search.v1.question:
        $ref: "#/components/messages/payment.search.v1.question"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: requests
          type: direct
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  payment.search.v1.answer:
    address: null
    messages:
      payment.search.v1.answer:
        $ref: "#/components/messages/payment.search.v1.answer"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: replies
          type: direct
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
    description: The routing key is the question's reply-to.
operations:
  order-service.says.order.placed.v1:
    action: send
    channel:
      $ref: "#/channels/order.placed.v1"
    summary: order-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.placed.v2:
    action: send
    channel:
      $ref: "#/channels/order.placed.v2"
    summary: order-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.payment-requested.v1:
    action: send
    channel:
      $ref: "#/channels/order.payment-requested.v1"
    summary: order-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.confirmed.v1:
    action: send
    channel:
      $ref: "#/channels/order.confirmed.v1"
    summary: order-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.cancelled.v1:
    action: send
    channel:
      $ref: "#/channels/order.cancelled.v1"
    summary: order-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.hears.payment.action-required.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.action-required.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.captured.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.captured.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.declined.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.declined.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.dispute-closed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.dispute-closed.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.disputed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.disputed.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.refund-failed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-failed.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.refund-succeeded.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-succeeded.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.refunded.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refunded.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.settling.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.settling.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.user.credit-refused.v1:
    action: receive
    channel:
      $ref: "#/channels/user.credit-refused.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.user.credit-released.v1:
    action: receive
    channel:
      $ref: "#/channels/user.credit-released.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.user.credit-reserved.v1:
    action: receive
    channel:
      $ref: "#/channels/user.credit-reserved.v1"
    summary: "order-service consumes it, on the queue order-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: order-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  order-service.hears.registry.heartbeat.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: "order-service consumes it, on the queue registry.order-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: order-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  order-service.hears.registry.left.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: "order-service consumes it, on the queue registry.order-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.says.user.registered.v1:
    action: send
    channel:
      $ref: "#/channels/user.registered.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.says.user.updated.v1:
    action: send
    channel:
      $ref: "#/channels/user.updated.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.says.user.credit-limit-changed.v1:
    action: send
    channel:
      $ref: "#/channels/user.credit-limit-changed.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.says.user.erased.v1:
    action: send
    channel:
      $ref: "#/channels/user.erased.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.says.user.credit-reserved.v1:
    action: send
    channel:
      $ref: "#/channels/user.credit-reserved.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.says.user.credit-released.v1:
    action: send
    channel:
      $ref: "#/channels/user.credit-released.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.says.user.credit-refused.v1:
    action: send
    channel:
      $ref: "#/channels/user.credit-refused.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.hears.order.cancelled.v1:
    action: receive
    channel:
      $ref: "#/channels/order.cancelled.v1"
    summary: "user-service consumes it, on the queue user-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.hears.order.placed.v1:
    action: receive
    channel:
      $ref: "#/channels/order.placed.v1"
    summary: "user-service consumes it, on the queue user-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.hears.order.placed.v2:
    action: receive
    channel:
      $ref: "#/channels/order.placed.v2"
    summary: "user-service consumes it, on the queue user-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  user-service.hears.registry.heartbeat.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: "user-service consumes it, on the queue registry.user-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: user-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  user-service.hears.registry.left.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: "user-service consumes it, on the queue registry.user-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.says.payment.captured.v1:
    action: send
    channel:
      $ref: "#/channels/payment.captured.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.declined.v1:
    action: send
    channel:
      $ref: "#/channels/payment.declined.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.refunded.v1:
    action: send
    channel:
      $ref: "#/channels/payment.refunded.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.action-required.v1:
    action: send
    channel:
      $ref: "#/channels/payment.action-required.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.settling.v1:
    action: send
    channel:
      $ref: "#/channels/payment.settling.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.refund-succeeded.v1:
    action: send
    channel:
      $ref: "#/channels/payment.refund-succeeded.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.refund-failed.v1:
    action: send
    channel:
      $ref: "#/channels/payment.refund-failed.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.disputed.v1:
    action: send
    channel:
      $ref: "#/channels/payment.disputed.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.dispute-closed.v1:
    action: send
    channel:
      $ref: "#/channels/payment.dispute-closed.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.hears.order.cancelled.v1:
    action: receive
    channel:
      $ref: "#/channels/order.cancelled.v1"
    summary: "payment-service consumes it, on the queue payment-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.hears.order.payment-requested.v1:
    action: receive
    channel:
      $ref: "#/channels/order.payment-requested.v1"
    summary: "payment-service consumes it, on the queue payment-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.hears.registry.heartbeat.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: "payment-service consumes it, on the queue registry.payment-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: payment-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.hears.registry.left.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: "payment-service consumes it, on the queue registry.payment-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.says.notification.sent.v1:
    action: send
    channel:
      $ref: "#/channels/notification.sent.v1"
    summary: notification-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  notification-service.says.notification.failed.v1:
    action: send
    channel:
      $ref: "#/channels/notification.failed.v1"
    summary: notification-service publishes it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  notification-service.hears.order.cancelled.v1:
    action: receive
    channel:
      $ref: "#/channels/order.cancelled.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.order.confirmed.v1:
    action: receive
    channel:
      $ref: "#/channels/order.confirmed.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.payment.refund-failed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-failed.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.payment.refund-succeeded.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-succeeded.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.payment.settling.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.settling.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.user.erased.v1:
    action: receive
    channel:
      $ref: "#/channels/user.erased.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.user.registered.v1:
    action: receive
    channel:
      $ref: "#/channels/user.registered.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.user.updated.v1:
    action: receive
    channel:
      $ref: "#/channels/user.updated.v1"
    summary: "notification-service consumes it, on the queue notification-service.events."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: notification-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  notification-service.hears.registry.heartbeat.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: "notification-service consumes it, on the queue registry.notification-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: notification-service publishes it.
    bindings:
      amqp:
        deliveryMode: 1
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
  notification-service.hears.registry.left.v1:
    action: receive
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: "notification-service consumes it, on the queue registry.notification-service.<uuid>."
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.answers.user.lookup.v1:
    action: receive
    summary: user-service answers it.
    channel:
      $ref: "#/channels/user.lookup.v1.question"
    reply:
      channel:
        $ref: "#/channels/user.lookup.v1.answer"
  user-service.answers.user.search.v1:
    action: receive
    summary: user-service answers it.
    channel:
      $ref: "#/channels/user.search.v1.question"
    reply:
      channel:
        $ref: "#/channels/user.search.v1.answer"
  payment-service.answers.payment.search.v1:
    action: receive
    summary: payment-service answers it.
    channel:
      $ref: "#/channels/payment.search.v1.question"
    reply:
      channel:
        $ref: "#/channels/payment.search.v1.answer"
components:
  securitySchemes:
    user:
      type: userPassword
      description: "one broker user for each service, with the rights that it needs"
  correlationIds:
    order:
      description: the order that it is about
      location: $message.header#/cloudEvents:correlationid
  messageTraits:
    event:
      correlationId:
        $ref: "#/components/correlationIds/order"
      headers:
        $ref: "#/components/schemas/cloudEvent"
  messages:
    user.registered.v1:
      name: user.registered.v1
      title: User registered
      summary: "An account was opened. Personal data: never kept in the journal. Personal data: never in the journal."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.registered.v1"
      bindings:
        amqp:
          messageType: user.registered.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            name: Ada Lovelace
            email: ada.lovelace@example.org
    user.updated.v1:
      name: user.updated.v1
      title: User updated
      summary: "A name or an address changed; both are told. Personal data: never kept in the journal. Personal data: never in the journal."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.updated.v1"
      bindings:
        amqp:
          messageType: user.updated.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            name: "Ada King, Countess of Lovelace"
            email: ada.king@example.org
    user.credit-limit-changed.v1:
      name: user.credit-limit-changed.v1
      title: Credit limit changed
      summary: A user may have open orders up to another amount.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.credit-limit-changed.v1"
      bindings:
        amqp:
          messageType: user.credit-limit-changed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            creditLimit:
              amount: "500.00"
              currency: EUR
    user.erased.v1:
      name: user.erased.v1
      title: User erased
      summary: The personal data of a user is gone; whoever holds a copy deletes it.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.erased.v1"
      bindings:
        amqp:
          messageType: user.erased.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
    user.credit-reserved.v1:
      name: user.credit-reserved.v1
      title: Credit reserved
      summary: Part of the credit is set aside for an order.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.credit-reserved.v1"
      bindings:
        amqp:
          messageType: user.credit-reserved.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
    user.credit-released.v1:
      name: user.credit-released.v1
      title: Credit released
      summary: "The answer to a cancelled order: what was set aside is free again."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.credit-released.v1"
      bindings:
        amqp:
          messageType: user.credit-released.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "0.00"
              currency: EUR
    user.credit-refused.v1:
      name: user.credit-refused.v1
      title: Credit refused
      summary: No credit was set aside for an order.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.credit-refused.v1"
      bindings:
        amqp:
          messageType: user.credit-refused.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            reason: INSUFFICIENT_CREDIT
    order.placed.v1:
      name: order.placed.v1
      title: Order placed
      summary: "An order was accepted. An older version of order.placed.v2, published by configuration only."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.placed.v1"
      bindings:
        amqp:
          messageType: order.placed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            items:
              - sku: TEA-DARJEELING-250G
                quantity: 3
                unitPrice:
                  amount: "12.50"
                  currency: EUR
              - sku: TEAPOT-CAST-IRON
                quantity: 1
                unitPrice:
                  amount: "26.90"
                  currency: EUR
            total:
              amount: "64.40"
              currency: EUR
            paymentMethod: pm_card_visa
    order.placed.v2:
      name: order.placed.v2
      title: Order placed
      summary: An order was accepted.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.placed.v2"
      bindings:
        amqp:
          messageType: order.placed.v2
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            items:
              - sku: TEA-DARJEELING-250G
                quantity: 3
                unitPrice:
                  amount: "12.50"
                  currency: EUR
                taxRate: "0.07"
              - sku: TEAPOT-CAST-IRON
                quantity: 1
                unitPrice:
                  amount: "26.90"
                  currency: EUR
                taxRate: "0.19"
            total:
              amount: "64.40"
              currency: EUR
            paymentMethod:
              kind: CARD
              token: pm_card_visa
            deliveryCountry: DE
    order.payment-requested.v1:
      name: order.payment-requested.v1
      title: Payment requested
      summary: "The credit is set aside: the amount is to be captured."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.payment-requested.v1"
      bindings:
        amqp:
          messageType: order.payment-requested.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            paymentMethod: pm_card_visa
    order.confirmed.v1:
      name: order.confirmed.v1
      title: Order confirmed
      summary: "The payment is captured: the order stands."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.confirmed.v1"
      bindings:
        amqp:
          messageType: order.confirmed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            total:
              amount: "64.40"
              currency: EUR
    order.cancelled.v1:
      name: order.cancelled.v1
      title: Order cancelled
      summary: "The order will not be: its credit is released and its payment refunded."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.cancelled.v1"
      bindings:
        amqp:
          messageType: order.cancelled.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            total:
              amount: "64.40"
              currency: EUR
            reason: PAYMENT_DECLINED
    payment.captured.v1:
      name: payment.captured.v1
      title: Payment captured
      summary: The provider took the money.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.captured.v1"
      bindings:
        amqp:
          messageType: payment.captured.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            providerReference: cap_019b2f510b2d7a94
    payment.declined.v1:
      name: payment.declined.v1
      title: Payment declined
      summary: Nothing was or will be taken for the order.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.declined.v1"
      bindings:
        amqp:
          messageType: payment.declined.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            reason: DECLINED_BY_PROVIDER
    payment.refunded.v1:
      name: payment.refunded.v1
      title: Payment refunded
      summary: The provider gave the money back.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.refunded.v1"
      bindings:
        amqp:
          messageType: payment.refunded.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            providerReference: ref_019b2f510b2d7a94
    payment.action-required.v1:
      name: payment.action-required.v1
      title: Action required
      summary: The payment waits for the customer.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.action-required.v1"
      bindings:
        amqp:
          messageType: payment.action-required.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            action: AUTHENTICATE
            until: "2026-02-14T12:15:00Z"
    payment.settling.v1:
      name: payment.settling.v1
      title: Payment settling
      summary: "The bank has the payment, and may take days."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.settling.v1"
      bindings:
        amqp:
          messageType: payment.settling.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            until: "2026-02-14T12:15:00Z"
    payment.refund-succeeded.v1:
      name: payment.refund-succeeded.v1
      title: Refund succeeded
      summary: Money was given back at somebody's wish. The refund of a cancellation is payment.refunded.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.refund-succeeded.v1"
      bindings:
        amqp:
          messageType: payment.refund-succeeded.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            providerReference: re_3Nk1x2LkdIwHu7ix
    payment.refund-failed.v1:
      name: payment.refund-failed.v1
      title: Refund failed
      summary: "A refund has not reached the customer, though it may have succeeded before."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.refund-failed.v1"
      bindings:
        amqp:
          messageType: payment.refund-failed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
    payment.disputed.v1:
      name: payment.disputed.v1
      title: Payment disputed
      summary: The customer has asked their bank for the money.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.disputed.v1"
      bindings:
        amqp:
          messageType: payment.disputed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            until: "2026-02-14T12:15:00Z"
    payment.dispute-closed.v1:
      name: payment.dispute-closed.v1
      title: Dispute closed
      summary: The bank has decided.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.dispute-closed.v1"
      bindings:
        amqp:
          messageType: payment.dispute-closed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            outcome: WON
    notification.sent.v1:
      name: notification.sent.v1
      title: Notification sent
      summary: The user was told how the order ended.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/notification.sent.v1"
      bindings:
        amqp:
          messageType: notification.sent.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            notificationId: 019b2f51-0f73-7d18-a4c9-95e2b6074d3f
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            channel: email
            template: order-confirmed
    notification.failed.v1:
      name: notification.failed.v1
      title: Notification failed
      summary: The user was not told and will not be.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/notification.failed.v1"
      bindings:
        amqp:
          messageType: notification.failed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            notificationId: 019b2f51-0f73-7d18-a4c9-95e2b6074d3f
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            channel: email
            template: order-cancelled
            reason: NO_ADDRESS
    registry.heartbeat.v1:
      name: registry.heartbeat.v1
      title: Heartbeat
      summary: An instance of a service is alive. Said at once when it starts and then once per interval.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/registry.heartbeat.v1"
      bindings:
        amqp:
          messageType: registry.heartbeat.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            instanceId: 019b2f51-0a11-7b42-8c53-2d64e5f60718
            service: order-service
            address: 127.0.0.1
            port: 8080
            version: 0.1.0
            startedAt: "2025-12-18T07:30:00.123Z"
            interval: PT5S
            routes:
              - /orders
              - "/orders/{id}"
            profile:
              ready: true
              foreign: false
              publishes:
                - order.placed.v2
              consumes:
                - payment.captured.v1
              answers: []
              documents:
                openapi: /openapi
    registry.left.v1:
      name: registry.left.v1
      title: Left
      summary: An instance of a service is stopping and must not be asked any more.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/registry.left.v1"
      bindings:
        amqp:
          messageType: registry.left.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            instanceId: 019b2f51-0a11-7b42-8c53-2d64e5f60718
            service: order-service
    user.lookup.v1.question:
      name: user.lookup.v1.question
      title: "User lookup: question"
      summary: Who is this user?
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.lookup.v1.question"
      bindings:
        amqp:
          messageType: user.lookup.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
    user.lookup.v1.answer:
      name: user.lookup.v1.answer
      title: "User lookup: answer"
      summary: "The user as it is known now. Personal data: travels to whoever asked and is kept nowhere."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.lookup.v1.answer"
      bindings:
        amqp:
          messageType: user.lookup.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            id: 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
            name: Ada Lovelace
            email: ada@example.org
            credit:
              limit:
                amount: "500.00"
                currency: EUR
              reserved:
                amount: "37.00"
                currency: EUR
              available:
                amount: "463.00"
                currency: EUR
    user.search.v1.question:
      name: user.search.v1.question
      title: "User search: question"
      summary: Who has this address or name?
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.search.v1.question"
      bindings:
        amqp:
          messageType: user.search.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            text: ada@example.org
    user.search.v1.answer:
      name: user.search.v1.answer
      title: "User search: answer"
      summary: "The users, of whom none is erased."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.search.v1.answer"
      bindings:
        amqp:
          messageType: user.search.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            ids:
              - 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
    payment.search.v1.question:
      name: payment.search.v1.question
      title: "Payment search: question"
      summary: Which order has this payment?
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.search.v1.question"
      bindings:
        amqp:
          messageType: payment.search.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            text: pi_3Nk1x2LkdIwHu7ix
    payment.search.v1.answer:
      name: payment.search.v1.answer
      title: "Payment search: answer"
      summary: The orders.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.search.v1.answer"
      bindings:
        amqp:
          messageType: payment.search.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            ids:
              - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
  schemas:
    cloudEvent:
      title: Attributes of a CloudEvent
      type: object
      required:
        - cloudEvents:specversion
        - cloudEvents:id
        - cloudEvents:source
        - cloudEvents:type
        - cloudEvents:subject
        - cloudEvents:time
        - cloudEvents:dataschema
        - cloudEvents:sequence
      properties:
        cloudEvents:specversion:
          type: string
          const: "1.0"
        cloudEvents:id:
          type: string
          format: uuid
          description: a UUIDv7; the same whenever the same event is said again
        cloudEvents:source:
          type: string
          description: the service that says it
        cloudEvents:type:
          type: string
          description: "what happened, and the version of its data"
        cloudEvents:subject:
          type: string
          format: uuid
          description: whose event it is; the events of one subject are numbered
        cloudEvents:time:
          type: string
          format: date-time
        cloudEvents:dataschema:
          type: string
          format: uri
          description: "the $id of the schema, which order-service serves at /schemas/{type}"
        cloudEvents:sequence:
          type: string
          description: "the subject's version, from 1, without a gap"
          pattern: "^[1-9][0-9]*$"
        cloudEvents:correlationid:
          type: string
          format: uuid
          description: "the order that it is about, if there is one"
        cloudEvents:causationid:
          type: string
          description: the id of the event that it answers
        traceparent:
          type: string
          description: W3C trace context
    userId:
      type: string
      description: "The user, as a lower-case UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    orderId:
      type: string
      description: "The order, as a lower-case UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    paymentId:
      type: string
      description: "The payment, as a lower-case UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    notificationId:
      type: string
      description: "The notification, as a lower-case UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    money:
      title: Money
      type: object
      description: An amount in a currency. Never negative; the amount has exactly the decimals of its currency.
      required:
        - amount
        - currency
      properties:
        amount:
          type: string
          description: "A decimal number as text, for example 12.50."
        currency:
          type: string
          description: "An ISO 4217 code, for example EUR."
      oneOf:
        - title: Currencies without decimals
          properties:
            currency:
              enum:
                - ADP
                - BEF
                - BIF
                - BYR
                - CLP
                - DJF
                - ESP
                - GNF
                - GRD
                - ISK
                - ITL
                - JPY
                - KMF
                - KRW
                - LUF
                - PTE
                - PYG
                - RWF
                - UGX
                - UYI
                - VND
                - VUV
                - XAF
                - XOF
                - XPF
            amount:
              type: string
              pattern: "^(0|[1-9][0-9]{0,14})$"
        - title: Currencies with two decimals
          properties:
            currency:
              enum:
                - AED
                - AFN
                - ALL
                - AMD
                - ANG
                - AOA
                - ARS
                - ATS
                - AUD
                - AWG
                - AZN
                - BAM
                - BBD
                - BDT
                - BGN
                - BMD
                - BND
                - BOB
                - BOV
                - BRL
                - BSD
                - BTN
                - BWP
                - BYN
                - BZD
                - CAD
                - CDF
                - CHE
                - CHF
                - CHW
                - CNY
                - COP
                - COU
                - CRC
                - CUC
                - CUP
                - CVE
                - CYP
                - CZK
                - DEM
                - DKK
                - DOP
                - DZD
                - EEK
                - EGP
                - ERN
                - ETB
                - EUR
                - FIM
                - FJD
                - FKP
                - FRF
                - GBP
                - GEL
                - GHS
                - GIP
                - GMD
                - GTQ
                - GYD
                - HKD
                - HNL
                - HRK
                - HTG
                - HUF
                - IDR
                - IEP
                - ILS
                - INR
                - IRR
                - JMD
                - KES
                - KGS
                - KHR
                - KPW
                - KYD
                - KZT
                - LAK
                - LBP
                - LKR
                - LRD
                - LSL
                - LTL
                - LVL
                - MAD
                - MDL
                - MGA
                - MKD
                - MMK
                - MNT
                - MOP
                - MRO
                - MRU
                - MTL
                - MUR
                - MVR
                - MWK
                - MXN
                - MXV
                - MYR
                - MZN
                - NAD
                - NGN
                - NIO
                - NLG
                - NOK
                - NPR
                - NZD
                - PAB
                - PEN
                - PGK
                - PHP
                - PKR
                - PLN
                - QAR
                - RON
                - RSD
                - RUB
                - RUR
                - SAR
                - SBD
                - SCR
                - SDG
                - SEK
                - SGD
                - SHP
                - SIT
                - SKK
                - SLE
                - SLL
                - SOS
                - SRD
                - SSP
                - STD
                - STN
                - SVC
                - SYP
                - SZL
                - THB
                - TJS
                - TMT
                - TOP
                - TRY
                - TTD
                - TWD
                - TZS
                - UAH
                - USD
                - USN
                - UYU
                - UZS
                - VEF
                - VES
                - WST
                - XCD
                - XCG
                - YER
                - ZAR
                - ZMW
                - ZWG
                - ZWL
            amount:
              type: string
              pattern: "^(0|[1-9][0-9]{0,14})\\.[0-9]{2}$"
        - title: Currencies with three decimals
          properties:
            currency:
              enum:
                - BHD
                - IQD
                - JOD
                - KWD
                - LYD
                - OMR
                - TND
            amount:
              type: string
              pattern: "^(0|[1-9][0-9]{0,14})\\.[0-9]{3}$"
        - title: Currencies with four decimals
          properties:
            currency:
              enum:
                - CLF
            amount:
              type: string
              pattern: "^(0|[1-9][0-9]{0,13})\\.[0-9]{4}$"
    positiveMoney:
      title: "Money, more than zero"
      type: object
      description: "As money, but more than zero."
      properties:
        amount:
          type: string
          pattern: "[1-9]"
      allOf:
        - $ref: "#/components/schemas/money"
    name:
      type: string
      description: "Personal data: what the user is called."
      minLength: 1
      maxLength: 200
      pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
    email:
      type: string
      description: "Personal data: where the user gets mail."
      maxLength: 254
      pattern: "^[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\]+@[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\]+$"
    paymentMethod:
      type: string
      description: "How the user pays, in the words of the payment provider."
      pattern: "^[a-z0-9_]{1,64}$"
    providerReference:
      type: string
      description: What the payment provider calls it.
      minLength: 1
      maxLength: 200
      pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
    channel:
      description: The way the notification takes; record is written down only.
      enum:
        - email
        - record
    template:
      description: What the notification tells.
      enum:
        - order-confirmed
        - order-cancelled
    user.registered.v1:
      title: User registered
      description: "An account was opened. Personal data: never kept in the journal."
      type: object
      required:
        - userId
        - name
        - email
      properties:
        userId:
          description: "The user it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        name:
          $ref: "#/components/schemas/name"
        email:
          $ref: "#/components/schemas/email"
    user.updated.v1:
      title: User updated
      description: "A name or an address changed; both are told. Personal data: never kept in the journal."
      type: object
      required:
        - userId
        - name
        - email
      properties:
        userId:
          description: "The user it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        name:
          $ref: "#/components/schemas/name"
        email:
          $ref: "#/components/schemas/email"
    user.credit-limit-changed.v1:
      title: Credit limit changed
      description: A user may have open orders up to another amount.
      type: object
      required:
        - userId
        - creditLimit
      properties:
        userId:
          description: "The user it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        creditLimit:
          description: How much may be reserved for open orders at once.
          allOf:
            - $ref: "#/components/schemas/money"
    user.erased.v1:
      title: User erased
      description: The personal data of a user is gone; whoever holds a copy deletes it.
      type: object
      required:
        - userId
      properties:
        userId:
          description: "The user it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
    user.credit-reserved.v1:
      title: Credit reserved
      description: Part of the credit is set aside for an order.
      type: object
      required:
        - orderId
        - userId
        - amount
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: "What was set aside: the total of the order."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
    user.credit-released.v1:
      title: Credit released
      description: "The answer to a cancelled order: what was set aside is free again."
      type: object
      required:
        - orderId
        - userId
        - amount
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What is free again; zero if nothing had been set aside.
          allOf:
            - $ref: "#/components/schemas/money"
    user.credit-refused.v1:
      title: Credit refused
      description: No credit was set aside for an order.
      type: object
      required:
        - orderId
        - userId
        - reason
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        reason:
          description: Why not.
          enum:
            - UNKNOWN_USER
            - INSUFFICIENT_CREDIT
            - CURRENCY_MISMATCH
    order.placed.v1:
      title: Order placed
      description: An order was accepted.
      type: object
      required:
        - orderId
        - userId
        - items
        - total
        - paymentMethod
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        items:
          type: array
          description: "What is ordered, all in one currency."
          minItems: 1
          maxItems: 100
          items:
            title: Order item
            type: object
            description: One line of the order.
            required:
              - sku
              - quantity
              - unitPrice
            properties:
              sku:
                type: string
                description: "The article, in the words of the shop."
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: How many pieces.
                minimum: 1
                maximum: 10000
              unitPrice:
                description: "The price of one piece, in the currency of the order."
                allOf:
                  - $ref: "#/components/schemas/money"
        total:
          description: "What the whole order costs: the sum of its items."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        paymentMethod:
          $ref: "#/components/schemas/paymentMethod"
    order.placed.v2:
      title: Order placed
      description: An order was accepted.
      type: object
      required:
        - orderId
        - userId
        - items
        - total
        - paymentMethod
        - deliveryCountry
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        items:
          type: array
          description: "What is ordered, all in one currency."
          minItems: 1
          maxItems: 100
          items:
            title: Order item
            type: object
            description: One line of the order.
            required:
              - sku
              - quantity
              - unitPrice
              - taxRate
            properties:
              sku:
                type: string
                description: "The article, in the words of the shop."
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: How many pieces.
                minimum: 1
                maximum: 10000
              unitPrice:
                description: "The price of one piece, in the currency of the order."
                allOf:
                  - $ref: "#/components/schemas/money"
              taxRate:
                type: string
                description: "The share of the price that is tax, for information only, as a decimal such as 0.19; 0 if there is none or it is not known."
                pattern: "^0(\\.[0-9]{1,4})?$"
        total:
          description: "What the whole order costs: the sum of its items."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        paymentMethod:
          title: Payment method
          type: object
          description: How the user pays.
          required:
            - kind
            - token
          properties:
            kind:
              description: What the token stands for.
              enum:
                - CARD
            token:
              type: string
              description: What the payment provider calls it.
              pattern: "^[a-z0-9_]{1,64}$"
            exactToken:
              type: string
              description: "The token as the provider spells it, if it has capitals; token is then the same in lower case."
              pattern: "^[A-Za-z0-9_]{1,64}$"
        deliveryCountry:
          type: string
          description: "Where it goes, as an ISO 3166-1 alpha-2 code such as DE; ZZ if it is not known."
          pattern: "^[A-Z]{2}$"
    order.payment-requested.v1:
      title: Payment requested
      description: "The credit is set aside: the amount is to be captured."
      type: object
      required:
        - orderId
        - userId
        - amount
        - paymentMethod
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: "What is to be captured: the total of the order."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        paymentMethod:
          $ref: "#/components/schemas/paymentMethod"
        exactToken:
          type: string
          description: "The token as the provider spells it, if it has capitals; paymentMethod is then the same in lower case."
          pattern: "^[A-Za-z0-9_]{1,64}$"
    order.confirmed.v1:
      title: Order confirmed
      description: "The payment is captured: the order stands."
      type: object
      required:
        - orderId
        - userId
        - total
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          description: What the whole order costs.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
    order.cancelled.v1:
      title: Order cancelled
      description: "The order will not be: its credit is released and its payment refunded."
      type: object
      required:
        - orderId
        - userId
        - total
        - reason
      properties:
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          description: What the whole order costs.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        reason:
          description: Why.
          enum:
            - UNKNOWN_USER
            - INSUFFICIENT_CREDIT
            - CURRENCY_MISMATCH
            - CREDIT_TIMEOUT
            - PAYMENT_TIMEOUT
            - PAYMENT_DECLINED
            - BY_CUSTOMER
    payment.captured.v1:
      title: Payment captured
      description: The provider took the money.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What was taken.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: What the payment provider calls the capture.
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.declined.v1:
      title: Payment declined
      description: Nothing was or will be taken for the order.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - reason
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What was to be taken.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        reason:
          description: Why not.
          enum:
            - DECLINED_BY_PROVIDER
            - ORDER_CANCELLED
    payment.refunded.v1:
      title: Payment refunded
      description: The provider gave the money back.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: "What was given back: all that was taken."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: What the payment provider calls the refund.
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.action-required.v1:
      title: Action required
      description: The payment waits for the customer.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - action
        - until
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What is to be paid.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        action:
          description: "What the customer has to do; GET /payments/{id} tells them where."
          enum:
            - AUTHENTICATE
            - CHOOSE_ANOTHER_METHOD
        until:
          type: string
          description: "When the payment is declined otherwise. RFC 3339, in UTC."
          pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z$"
    payment.settling.v1:
      title: Payment settling
      description: "The bank has the payment, and may take days."
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - until
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What is to be paid.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        until:
          type: string
          description: "When the bank is expected to have decided. RFC 3339, in UTC."
          pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z$"
    payment.refund-succeeded.v1:
      title: Refund succeeded
      description: Money was given back at somebody's wish. The refund of a cancellation is payment.refunded.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What this refund gave back.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: What the payment provider calls the refund.
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.refund-failed.v1:
      title: Refund failed
      description: "A refund has not reached the customer, though it may have succeeded before."
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What the customer is still owed of it.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
    payment.disputed.v1:
      title: Payment disputed
      description: The customer has asked their bank for the money.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - until
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What is disputed.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        until:
          type: string
          description: "Until when the shop may answer. RFC 3339, in UTC."
          pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z$"
    payment.dispute-closed.v1:
      title: Dispute closed
      description: The bank has decided.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - outcome
      properties:
        paymentId:
          description: "The payment, as a lower-case UUID. There is one per order."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: What was disputed.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        outcome:
          description: "For the shop: of a lost dispute the customer has the amount back."
          enum:
            - WON
            - LOST
    notification.sent.v1:
      title: Notification sent
      description: The user was told how the order ended.
      type: object
      required:
        - notificationId
        - orderId
        - userId
        - channel
        - template
      properties:
        notificationId:
          description: "The notification, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/notificationId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        channel:
          $ref: "#/components/schemas/channel"
        template:
          $ref: "#/components/schemas/template"
    notification.failed.v1:
      title: Notification failed
      description: The user was not told and will not be.
      type: object
      required:
        - notificationId
        - orderId
        - userId
        - channel
        - template
        - reason
      properties:
        notificationId:
          description: "The notification, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/notificationId"
        orderId:
          description: "The order it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The user who ordered, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        channel:
          $ref: "#/components/schemas/channel"
        template:
          $ref: "#/components/schemas/template"
        reason:
          description: Why not.
          enum:
            - NO_ADDRESS
            - UNKNOWN_USER
            - ERASED_USER
            - REFUSED_BY_MAIL_SERVER
    registry.heartbeat.v1:
      title: Heartbeat
      description: An instance of a service is alive. Said at once when it starts and then once per interval.
      type: object
      required:
        - instanceId
        - service
        - address
        - port
        - version
        - startedAt
        - interval
      properties:
        instanceId:
          type: string
          description: "The instance, as a lower-case UUID; new with every start."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        service:
          type: string
          description: "The service that it is an instance of, for example order-service."
          minLength: 1
        address:
          type: string
          description: The host name or address under which it answers HTTP.
          minLength: 1
        port:
          type: integer
          description: The port on which it answers HTTP.
          minimum: 1
          maximum: 65535
        version:
          type: string
          description: The version of the service that runs.
        startedAt:
          type: string
          description: "When it started, in UTC (RFC 3339)."
          format: date-time
          pattern: Z$
        interval:
          type: string
          description: "Time until the next heartbeat (ISO 8601 duration), at most an hour: who is silent for longer is suspect."
          pattern: "^PT([0-9]+H)?([0-9]+M)?([0-9]+([.][0-9]{1,9})?S)?$"
        routes:
          type: array
          description: "URI templates (RFC 6570) of the paths that it answers and not every instance does; left out, it tells none."
          maxItems: 1000
          items:
            type: string
            minLength: 1
            maxLength: 500
        profile:
          type: object
          description: "What else it tells of itself; left out, it counts as ready."
          required:
            - ready
            - foreign
            - publishes
            - consumes
            - answers
            - documents
          properties:
            ready:
              type: boolean
              description: Whether it wants to be called.
            foreign:
              type: boolean
              description: Whether another instance announces it.
            publishes:
              type: array
              description: Types of events.
              items:
                type: string
            consumes:
              type: array
              description: Types of events.
              items:
                type: string
            answers:
              type: array
              description: Types of requests.
              items:
                type: string
            documents:
              type: object
              description: "Links by their kind, openapi or asyncapi."
              additionalProperties:
                type: string
    registry.left.v1:
      title: Left
      description: An instance of a service is stopping and must not be asked any more.
      type: object
      required:
        - instanceId
        - service
      properties:
        instanceId:
          type: string
          description: "The instance, as a lower-case UUID."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        service:
          type: string
          description: "The service that it was an instance of, for example order-service."
          minLength: 1
    user.lookup.v1.question:
      title: "User lookup: question"
      description: Who is this user?
      type: object
      required:
        - userId
      properties:
        userId:
          description: "The user it is about, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
    user.lookup.v1.answer:
      title: "User lookup: answer"
      description: "The user as it is known now. Personal data: travels to whoever asked and is kept nowhere."
      type: object
      required:
        - id
        - name
        - email
        - credit
      properties:
        id:
          description: "The user, as a lower-case UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        name:
          $ref: "#/components/schemas/name"
        email:
          $ref: "#/components/schemas/email"
        credit:
          type: object
          description: How much of the user's orders may be open at once.
          required:
            - limit
            - reserved
            - available
          properties:
            limit:
              description: What all the user's orders may cost together.
              allOf:
                - $ref: "#/components/schemas/money"
            reserved:
              description: "Reserved for open orders, and spent by confirmed ones."
              allOf:
                - $ref: "#/components/schemas/money"
            available:
              description: What further orders may take.
              allOf:
                - $ref: "#/components/schemas/money"
    user.search.v1.question:
      title: "User search: question"
      description: Who has this address or name?
      type: object
      required:
        - text
      properties:
        text:
          type: string
          description: "Personal data: the beginning of an address, or of words of a name."
          minLength: 1
          maxLength: 254
    user.search.v1.answer:
      title: "User search: answer"
      description: "The users, of whom none is erased."
      type: object
      required:
        - ids
      properties:
        ids:
          type: array
          description: With 201 of them there may be more.
          maxItems: 201
          items:
            $ref: "#/components/schemas/userId"
    payment.search.v1.question:
      title: "Payment search: question"
      description: Which order has this payment?
      type: object
      required:
        - text
      properties:
        text:
          type: string
          description: "A payment's id, or what the provider calls it."
          minLength: 1
          maxLength: 254
    payment.search.v1.answer:
      title: "Payment search: answer"
      description: The orders.
      type: object
      required:
        - ids
      properties:
        ids:
          type: array
          description: With 201 of them there may be more.
          maxItems: 201
          items:
            $ref: "#/components/schemas/orderId"
