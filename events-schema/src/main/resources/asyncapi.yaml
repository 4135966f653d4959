asyncapi: 3.0.0
info:
  title: Warren
  version: 1.0.0
  description: |-
    The messages that the services exchange over RabbitMQ. Every message is a CloudEvent 1.0 in binary mode: its
    attributes are headers, and its data is the body.

    Read the event type from the message properties. Do not use the routing key, because it changes when a message
    is retried.

    Events are delivered at least once and in any order. Use `id` to detect duplicates, and `sequence` to order the
    events of one subject.

    A version of an event can gain optional fields and enum values, so a consumer must tolerate both.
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
    description: The broker that `./warren up` finds or starts.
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
  order.fulfilled.v1:
    address: order.fulfilled.v1
    messages:
      order.fulfilled.v1:
        $ref: "#/components/messages/order.fulfilled.v1"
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
  order.shipped.v1:
    address: order.shipped.v1
    messages:
      order.shipped.v1:
        $ref: "#/components/messages/order.shipped.v1"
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
  order.shipment-corrected.v1:
    address: order.shipment-corrected.v1
    messages:
      order.shipment-corrected.v1:
        $ref: "#/components/messages/order.shipment-corrected.v1"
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
  order.items-returned.v1:
    address: order.items-returned.v1
    messages:
      order.items-returned.v1:
        $ref: "#/components/messages/order.items-returned.v1"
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
  order.address-changed.v1:
    address: order.address-changed.v1
    messages:
      order.address-changed.v1:
        $ref: "#/components/messages/order.address-changed.v1"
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
  order.free-confirmed.v1:
    address: order.free-confirmed.v1
    messages:
      order.free-confirmed.v1:
        $ref: "#/components/messages/order.free-confirmed.v1"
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
  order.free-cancelled.v1:
    address: order.free-cancelled.v1
    messages:
      order.free-cancelled.v1:
        $ref: "#/components/messages/order.free-cancelled.v1"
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
  payment.charged-back.v1:
    address: payment.charged-back.v1
    messages:
      payment.charged-back.v1:
        $ref: "#/components/messages/payment.charged-back.v1"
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
  payment.refund-cancelled.v1:
    address: payment.refund-cancelled.v1
    messages:
      payment.refund-cancelled.v1:
        $ref: "#/components/messages/payment.refund-cancelled.v1"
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
  order.approval-requested.v1:
    address: order.approval-requested.v1
    messages:
      order.approval-requested.v1:
        $ref: "#/components/messages/order.approval-requested.v1"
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
  order-approval.granted.v1:
    address: order-approval.granted.v1
    messages:
      order-approval.granted.v1:
        $ref: "#/components/messages/order-approval.granted.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: order-approval.events
          type: topic
          durable: true
          autoDelete: false
          vhost: warren
        bindingVersion: 0.3.0
  order-approval.refused.v1:
    address: order-approval.refused.v1
    messages:
      order-approval.refused.v1:
        $ref: "#/components/messages/order-approval.refused.v1"
    bindings:
      amqp:
        is: routingKey
        exchange:
          name: order-approval.events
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
    description: The routing key is the reply-to property of the request.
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
    description: The routing key is the reply-to property of the request.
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
    description: The routing key is the reply-to property of the request.
  order.open.v1.question:
    address: order.open.v1
    messages:
      order.open.v1.question:
        $ref: "#/components/messages/order.open.v1.question"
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
  order.open.v1.answer:
    address: null
    messages:
      order.open.v1.answer:
        $ref: "#/components/messages/order.open.v1.answer"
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
    description: The routing key is the reply-to property of the request.
  payment.open.v1.question:
    address: payment.open.v1
    messages:
      payment.open.v1.question:
        $ref: "#/components/messages/payment.open.v1.question"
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
  payment.open.v1.answer:
    address: null
    messages:
      payment.open.v1.answer:
        $ref: "#/components/messages/payment.open.v1.answer"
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
    description: The routing key is the reply-to property of the request.
  payment.holds.v1.question:
    address: payment.holds.v1
    messages:
      payment.holds.v1.question:
        $ref: "#/components/messages/payment.holds.v1.question"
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
  payment.holds.v1.answer:
    address: null
    messages:
      payment.holds.v1.answer:
        $ref: "#/components/messages/payment.holds.v1.answer"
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
    description: The routing key is the reply-to property of the request.
  user.address-store.v1.question:
    address: user.address-store.v1
    messages:
      user.address-store.v1.question:
        $ref: "#/components/messages/user.address-store.v1.question"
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
  user.address-store.v1.answer:
    address: null
    messages:
      user.address-store.v1.answer:
        $ref: "#/components/messages/user.address-store.v1.answer"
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
    description: The routing key is the reply-to property of the request.
  user.address-lookup.v1.question:
    address: user.address-lookup.v1
    messages:
      user.address-lookup.v1.question:
        $ref: "#/components/messages/user.address-lookup.v1.question"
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
  user.address-lookup.v1.answer:
    address: null
    messages:
      user.address-lookup.v1.answer:
        $ref: "#/components/messages/user.address-lookup.v1.answer"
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
    description: The routing key is the reply-to property of the request.
  order.taxes.v1.question:
    address: order.taxes.v1
    messages:
      order.taxes.v1.question:
        $ref: "#/components/messages/order.taxes.v1.question"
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
  order.taxes.v1.answer:
    address: null
    messages:
      order.taxes.v1.answer:
        $ref: "#/components/messages/order.taxes.v1.answer"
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
    description: The routing key is the reply-to property of the request.
operations:
  order-service.says.order.placed.v1:
    action: send
    channel:
      $ref: "#/channels/order.placed.v1"
    summary: order-service publishes this event.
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
    summary: order-service publishes this event.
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
    summary: order-service publishes this event.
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
    summary: order-service publishes this event.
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
    summary: order-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.fulfilled.v1:
    action: send
    channel:
      $ref: "#/channels/order.fulfilled.v1"
    summary: order-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.shipped.v1:
    action: send
    channel:
      $ref: "#/channels/order.shipped.v1"
    summary: order-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.shipment-corrected.v1:
    action: send
    channel:
      $ref: "#/channels/order.shipment-corrected.v1"
    summary: order-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.items-returned.v1:
    action: send
    channel:
      $ref: "#/channels/order.items-returned.v1"
    summary: order-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.address-changed.v1:
    action: send
    channel:
      $ref: "#/channels/order.address-changed.v1"
    summary: order-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.free-confirmed.v1:
    action: send
    channel:
      $ref: "#/channels/order.free-confirmed.v1"
    summary: Only earlier releases of order-service publish this event. Queues and the journal can still contain it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.free-cancelled.v1:
    action: send
    channel:
      $ref: "#/channels/order.free-cancelled.v1"
    summary: Only earlier releases of order-service publish this event. Queues and the journal can still contain it.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.says.order.approval-requested.v1:
    action: send
    channel:
      $ref: "#/channels/order.approval-requested.v1"
    summary: order-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  order-service.hears.order-approval.granted.v1:
    action: receive
    channel:
      $ref: "#/channels/order-approval.granted.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.order-approval.refused.v1:
    action: receive
    channel:
      $ref: "#/channels/order-approval.refused.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.action-required.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.action-required.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.captured.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.captured.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.charged-back.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.charged-back.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.declined.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.declined.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.dispute-closed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.dispute-closed.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.disputed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.disputed.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.refund-cancelled.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-cancelled.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.refund-failed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-failed.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.refund-succeeded.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-succeeded.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.refunded.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refunded.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.payment.settling.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.settling.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.user.credit-refused.v1:
    action: receive
    channel:
      $ref: "#/channels/user.credit-refused.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.user.credit-released.v1:
    action: receive
    channel:
      $ref: "#/channels/user.credit-released.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.hears.user.credit-reserved.v1:
    action: receive
    channel:
      $ref: "#/channels/user.credit-reserved.v1"
    summary: order-service consumes this event from the queue order-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: order-service publishes this event.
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
    summary: order-service consumes this event from the queue registry.order-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  order-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: order-service publishes this event.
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
    summary: order-service consumes this event from the queue registry.order-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.says.user.registered.v1:
    action: send
    channel:
      $ref: "#/channels/user.registered.v1"
    summary: user-service publishes this event.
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
    summary: user-service publishes this event.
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
    summary: user-service publishes this event.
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
    summary: user-service publishes this event.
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
    summary: user-service publishes this event.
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
    summary: user-service publishes this event.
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
    summary: user-service publishes this event.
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
    summary: user-service consumes this event from the queue user-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.hears.order.confirmed.v1:
    action: receive
    channel:
      $ref: "#/channels/order.confirmed.v1"
    summary: user-service consumes this event from the queue user-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.hears.order.placed.v1:
    action: receive
    channel:
      $ref: "#/channels/order.placed.v1"
    summary: user-service consumes this event from the queue user-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.hears.order.placed.v2:
    action: receive
    channel:
      $ref: "#/channels/order.placed.v2"
    summary: user-service consumes this event from the queue user-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: user-service publishes this event.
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
    summary: user-service consumes this event from the queue registry.user-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  user-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: user-service publishes this event.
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
    summary: user-service consumes this event from the queue registry.user-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.says.payment.captured.v1:
    action: send
    channel:
      $ref: "#/channels/payment.captured.v1"
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.charged-back.v1:
    action: send
    channel:
      $ref: "#/channels/payment.charged-back.v1"
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  payment-service.says.payment.refund-cancelled.v1:
    action: send
    channel:
      $ref: "#/channels/payment.refund-cancelled.v1"
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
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
    summary: payment-service publishes this event.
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
    summary: payment-service consumes this event from the queue payment-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.hears.order.items-returned.v1:
    action: receive
    channel:
      $ref: "#/channels/order.items-returned.v1"
    summary: payment-service consumes this event from the queue payment-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.hears.order.payment-requested.v1:
    action: receive
    channel:
      $ref: "#/channels/order.payment-requested.v1"
    summary: payment-service consumes this event from the queue payment-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: payment-service publishes this event.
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
    summary: payment-service consumes this event from the queue registry.payment-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  payment-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: payment-service publishes this event.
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
    summary: payment-service consumes this event from the queue registry.payment-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.says.notification.sent.v1:
    action: send
    channel:
      $ref: "#/channels/notification.sent.v1"
    summary: notification-service publishes this event.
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
    summary: notification-service publishes this event.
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
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.order.confirmed.v1:
    action: receive
    channel:
      $ref: "#/channels/order.confirmed.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.order.free-cancelled.v1:
    action: receive
    channel:
      $ref: "#/channels/order.free-cancelled.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.order.free-confirmed.v1:
    action: receive
    channel:
      $ref: "#/channels/order.free-confirmed.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.order.shipment-corrected.v1:
    action: receive
    channel:
      $ref: "#/channels/order.shipment-corrected.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.order.shipped.v1:
    action: receive
    channel:
      $ref: "#/channels/order.shipped.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.payment.refund-cancelled.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-cancelled.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.payment.refund-failed.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-failed.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.payment.refund-succeeded.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.refund-succeeded.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.payment.settling.v1:
    action: receive
    channel:
      $ref: "#/channels/payment.settling.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.user.erased.v1:
    action: receive
    channel:
      $ref: "#/channels/user.erased.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.user.registered.v1:
    action: receive
    channel:
      $ref: "#/channels/user.registered.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.hears.user.updated.v1:
    action: receive
    channel:
      $ref: "#/channels/user.updated.v1"
    summary: notification-service consumes this event from the queue notification-service.events.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.says.registry.heartbeat.v1:
    action: send
    channel:
      $ref: "#/channels/registry.heartbeat.v1"
    summary: notification-service publishes this event.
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
    summary: notification-service consumes this event from the queue registry.notification-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  notification-service.says.registry.left.v1:
    action: send
    channel:
      $ref: "#/channels/registry.left.v1"
    summary: notification-service publishes this event.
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
    summary: notification-service consumes this event from the queue registry.notification-service.<uuid>.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  approver.hears.order.approval-requested.v1:
    action: receive
    channel:
      $ref: "#/channels/order.approval-requested.v1"
    summary: Each service in the setting orders.approvals consumes this event from its own queue.
    bindings:
      amqp:
        ack: true
        bindingVersion: 0.3.0
  approver.says.order-approval.granted.v1:
    action: send
    channel:
      $ref: "#/channels/order-approval.granted.v1"
    summary: An approver publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  approver.says.order-approval.refused.v1:
    action: send
    channel:
      $ref: "#/channels/order-approval.refused.v1"
    summary: An approver publishes this event.
    bindings:
      amqp:
        deliveryMode: 2
        mandatory: true
        timestamp: true
        bindingVersion: 0.3.0
  user-service.answers.user.lookup.v1:
    action: receive
    summary: user-service replies to this request.
    channel:
      $ref: "#/channels/user.lookup.v1.question"
    reply:
      channel:
        $ref: "#/channels/user.lookup.v1.answer"
  user-service.answers.user.search.v1:
    action: receive
    summary: user-service replies to this request.
    channel:
      $ref: "#/channels/user.search.v1.question"
    reply:
      channel:
        $ref: "#/channels/user.search.v1.answer"
  payment-service.answers.payment.search.v1:
    action: receive
    summary: payment-service replies to this request.
    channel:
      $ref: "#/channels/payment.search.v1.question"
    reply:
      channel:
        $ref: "#/channels/payment.search.v1.answer"
  order-service.answers.order.open.v1:
    action: receive
    summary: order-service replies to this request.
    channel:
      $ref: "#/channels/order.open.v1.question"
    reply:
      channel:
        $ref: "#/channels/order.open.v1.answer"
  payment-service.answers.payment.open.v1:
    action: receive
    summary: payment-service replies to this request.
    channel:
      $ref: "#/channels/payment.open.v1.question"
    reply:
      channel:
        $ref: "#/channels/payment.open.v1.answer"
  payment-service.answers.payment.holds.v1:
    action: receive
    summary: payment-service replies to this request.
    channel:
      $ref: "#/channels/payment.holds.v1.question"
    reply:
      channel:
        $ref: "#/channels/payment.holds.v1.answer"
  user-service.answers.user.address-store.v1:
    action: receive
    summary: user-service replies to this request.
    channel:
      $ref: "#/channels/user.address-store.v1.question"
    reply:
      channel:
        $ref: "#/channels/user.address-store.v1.answer"
  user-service.answers.user.address-lookup.v1:
    action: receive
    summary: user-service replies to this request.
    channel:
      $ref: "#/channels/user.address-lookup.v1.question"
    reply:
      channel:
        $ref: "#/channels/user.address-lookup.v1.answer"
  order-service.answers.order.taxes.v1:
    action: receive
    summary: order-service replies to this request.
    channel:
      $ref: "#/channels/order.taxes.v1.question"
    reply:
      channel:
        $ref: "#/channels/order.taxes.v1.answer"
components:
  securitySchemes:
    user:
      type: userPassword
      description: Each service has a separate broker user with the permissions that it needs.
  correlationIds:
    order:
      description: The ID of the order that the event is about.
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
      summary: A user registered. The event contains personal data. Events with personal data are never stored in the journal.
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
      summary: "A user's name or email address changed. The event always carries both current values, which are personal data. Events with personal data are never stored in the journal."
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
      summary: "A user's credit limit was set, changed or removed."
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
      summary: A user's personal data was erased. Every consumer that stores a copy must delete it.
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
      summary: "Part of the user's credit was reserved for an order, until the order is confirmed or cancelled."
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
      summary: The credit for a cancelled order was released and is available again.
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
      summary: "No credit was reserved for an order, so the order will be cancelled."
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
      summary: An order was accepted. This is an older version of order.placed.v2 and is published only if configured.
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
      summary: "Credit was reserved for the order, and payment-service should now capture the amount."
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
      summary: "The order was confirmed because its payment was captured, or because its total is zero."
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
      summary: "The order was cancelled. Any reserved credit will be released, and whatever remains of its payment refunded."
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
    order.fulfilled.v1:
      name: order.fulfilled.v1
      title: Order fulfilled
      summary: The shop has shipped or otherwise delivered a confirmed order. The customer can no longer cancel it.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.fulfilled.v1"
      bindings:
        amqp:
          messageType: order.fulfilled.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
    order.shipped.v1:
      name: order.shipped.v1
      title: Order shipped
      summary: Some or all units of a confirmed order were shipped. The customer can no longer cancel it.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.shipped.v1"
      bindings:
        amqp:
          messageType: order.shipped.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            total:
              amount: "64.40"
              currency: EUR
            shipment: 1
            items:
              - line: 1
                sku: TEA-DARJEELING-250G
                name: "Darjeeling, 250 g"
                quantity: 3
            tracking:
              carrier: DHL
              trackingNumber: "00340434161094042557"
              trackingUrl: https://tracking.example.org/00340434161094042557
            units:
              revision: 1
              articles:
                - sku: TEA-DARJEELING-250G
                  open: 0
                  removed: 3
                - sku: TEAPOT-CAST-IRON
                  open: 1
                  removed: 0
            reference: cart-1042
            locale: de-DE
            addressId: 5f0c2d7e-3b1a-4c86-9e54-a7d18b6f20c3
    order.shipment-corrected.v1:
      name: order.shipment-corrected.v1
      title: Shipment corrected
      summary: The tracking of a shipment was replaced.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.shipment-corrected.v1"
      bindings:
        amqp:
          messageType: order.shipment-corrected.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            total:
              amount: "64.40"
              currency: EUR
            shipment: 1
            items:
              - line: 1
                sku: TEA-DARJEELING-250G
                name: "Darjeeling, 250 g"
                quantity: 3
            tracking:
              carrier: DHL
              trackingNumber: "00340434161094042575"
              trackingUrl: https://tracking.example.org/00340434161094042575
            reference: cart-1042
            locale: de-DE
            addressId: 5f0c2d7e-3b1a-4c86-9e54-a7d18b6f20c3
    order.items-returned.v1:
      name: order.items-returned.v1
      title: Items returned
      summary: "Units of a confirmed order were returned, or cancelled before they were shipped."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.items-returned.v1"
      bindings:
        amqp:
          messageType: order.items-returned.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            total:
              amount: "64.40"
              currency: EUR
            number: 1
            items:
              - line: 1
                sku: TEA-DARJEELING-250G
                quantity: 1
                shipped: true
                amount:
                  amount: "12.50"
                  currency: EUR
            restock: true
            refund:
              amount: "12.50"
              currency: EUR
            units:
              revision: 2
              articles:
                - sku: TEA-DARJEELING-250G
                  open: 0
                  removed: 2
                - sku: TEAPOT-CAST-IRON
                  open: 1
                  removed: 0
            reference: cart-1042
    order.address-changed.v1:
      name: order.address-changed.v1
      title: Address changed
      summary: The order has a new delivery address.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.address-changed.v1"
      bindings:
        amqp:
          messageType: order.address-changed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            addressId: 5f0c2d7e-3b1a-4c86-9e54-a7d18b6f20c3
    order.free-confirmed.v1:
      name: order.free-confirmed.v1
      title: Free order confirmed
      summary: "An order with a total of zero was accepted and confirmed in one step, without credit or a payment. Only earlier releases publish this event, instead of order.confirmed.v1."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.free-confirmed.v1"
      bindings:
        amqp:
          messageType: order.free-confirmed.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            items:
              - sku: TEA-SAMPLE
                quantity: 1
                unitPrice:
                  amount: "0.00"
                  currency: EUR
                taxRate: "0.07"
            total:
              amount: "0.00"
              currency: EUR
            deliveryCountry: DE
    order.free-cancelled.v1:
      name: order.free-cancelled.v1
      title: Free order cancelled
      summary: "An order with a total of zero was cancelled. There is nothing to release or refund. Only earlier releases publish this event, instead of order.cancelled.v1."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.free-cancelled.v1"
      bindings:
        amqp:
          messageType: order.free-cancelled.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            total:
              amount: "0.00"
              currency: EUR
            reason: BY_CUSTOMER
    payment.captured.v1:
      name: payment.captured.v1
      title: Payment captured
      summary: The payment provider captured the total of the order.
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
      summary: "The payment was declined. No money was captured for the order, and none will be."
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
      summary: The payment provider refunded the payment of a cancelled order.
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
    payment.charged-back.v1:
      name: payment.charged-back.v1
      title: Payment charged back
      summary: "Nothing remains of a cancelled order's payment, and lost disputes have taken all or part of it. This event is published instead of payment.refunded.v1."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.charged-back.v1"
      bindings:
        amqp:
          messageType: payment.charged-back.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            paymentId: 019b2f51-0b2d-7a94-8e16-3d70c5f1b9ea
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            amount:
              amount: "64.40"
              currency: EUR
            providerReference: du_019b2f510b2d7a94
    payment.action-required.v1:
      name: payment.action-required.v1
      title: Action required
      summary: The customer must act before the payment can be completed.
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
      summary: "The bank is processing the payment, which can take days."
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
      summary: A manually requested refund succeeded. The refund of a cancelled order is published as payment.refunded instead.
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
      summary: A refund did not reach the customer. It may have been reported as successful earlier.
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
    payment.refund-cancelled.v1:
      name: payment.refund-cancelled.v1
      title: Refund cancelled
      summary: The shop cancelled a refund at the payment provider. It may have been reported as successful earlier.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.refund-cancelled.v1"
      bindings:
        amqp:
          messageType: payment.refund-cancelled.v1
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
    payment.disputed.v1:
      name: payment.disputed.v1
      title: Payment disputed
      summary: The customer disputed the payment with their bank.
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
      summary: The customer's bank decided a dispute.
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
      summary: The user was notified of the outcome of the order.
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
      summary: "The user could not be notified, and there will be no further attempt."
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
    order.approval-requested.v1:
      name: order.approval-requested.v1
      title: Approval requested
      summary: "The order waits until every approver has granted it. The request can be repeated, and can arrive after the cancellation."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.approval-requested.v1"
      bindings:
        amqp:
          messageType: order.approval-requested.v1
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
            deliveryCountry: DE
            reference: cart-1042
    order-approval.granted.v1:
      name: order-approval.granted.v1
      title: Approval granted
      summary: An approver approved the order. The order continues when every approver has done so.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order-approval.granted.v1"
      bindings:
        amqp:
          messageType: order-approval.granted.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            approver: stock
    order-approval.refused.v1:
      name: order-approval.refused.v1
      title: Approval refused
      summary: "An approver refused the order, which is then cancelled without a payment."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order-approval.refused.v1"
      bindings:
        amqp:
          messageType: order-approval.refused.v1
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            approver: stock
            code: out-of-stock
    registry.heartbeat.v1:
      name: registry.heartbeat.v1
      title: Heartbeat
      summary: An instance of a service is running. Published when the instance starts and then once per interval.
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
              paused: false
              checksTokens: true
            deadLetters: 0
    registry.left.v1:
      name: registry.left.v1
      title: Left
      summary: An instance of a service is stopping. Do not send it further requests.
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
      title: User lookup request
      summary: "Looks up a user's name, email address and credit."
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
      title: User lookup reply
      summary: "The user's current data. It includes personal data, which is sent only to the requester and is not stored."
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
      title: User search request
      summary: Searches for users by email address or name.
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
      title: User search reply
      summary: The users who match the search. Erased users are not included.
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
      title: Payment search request
      summary: Finds the order that a payment belongs to.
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
      title: Payment search reply
      summary: The orders whose payment matches the search.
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
    order.open.v1.question:
      name: order.open.v1.question
      title: Open orders request
      summary: Lists a user's orders that are not finished.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.open.v1.question"
      bindings:
        amqp:
          messageType: order.open.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
    order.open.v1.answer:
      name: order.open.v1.answer
      title: Open orders reply
      summary: The orders that were found.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.open.v1.answer"
      bindings:
        amqp:
          messageType: order.open.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            ids:
              - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
    payment.open.v1.question:
      name: payment.open.v1.question
      title: Open payments request
      summary: "Lists a user's orders whose payment, refund or dispute is open."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.open.v1.question"
      bindings:
        amqp:
          messageType: payment.open.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
    payment.open.v1.answer:
      name: payment.open.v1.answer
      title: Open payments reply
      summary: The orders that were found.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.open.v1.answer"
      bindings:
        amqp:
          messageType: payment.open.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            ids:
              - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
    payment.holds.v1.question:
      name: payment.holds.v1.question
      title: Payment holds request
      summary: "Asks which of these orders must not be shipped, because their money has gone back or is contested."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.holds.v1.question"
      bindings:
        amqp:
          messageType: payment.holds.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderIds:
              - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              - 019b2f52-41d7-7a03-9c6e-2e8b5d7f1a34
    payment.holds.v1.answer:
      name: payment.holds.v1.answer
      title: Payment holds reply
      summary: The orders that must not be shipped. An order is in at most one of refunded and disputed.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/payment.holds.v1.answer"
      bindings:
        amqp:
          messageType: payment.holds.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            refunded:
              - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
            disputed:
              - 019b2f52-41d7-7a03-9c6e-2e8b5d7f1a34
            unassigned:
              - orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
                amount:
                  amount: "12.50"
                  currency: EUR
            otherMode:
              - 019b2f53-7a10-7c42-8d1b-4f6a0c3e9d57
    user.address-store.v1.question:
      name: user.address-store.v1.question
      title: Address store request
      summary: "Stores a delivery address. Equal addresses of one user get the same ID, so the request can be repeated."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.address-store.v1.question"
      bindings:
        amqp:
          messageType: user.address-store.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            address:
              name: Ada Lovelace
              line1: Musterstrasse 1
              postalCode: "10115"
              city: Berlin
              country: DE
    user.address-store.v1.answer:
      name: user.address-store.v1.answer
      title: Address store reply
      summary: The ID under which the address is stored.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.address-store.v1.answer"
      bindings:
        amqp:
          messageType: user.address-store.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            addressId: 5f0c2d7e-3b1a-4c86-9e54-a7d18b6f20c3
    user.address-lookup.v1.question:
      name: user.address-lookup.v1.question
      title: Address lookup request
      summary: Asks for one of a user's delivery addresses.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.address-lookup.v1.question"
      bindings:
        amqp:
          messageType: user.address-lookup.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            addressId: 5f0c2d7e-3b1a-4c86-9e54-a7d18b6f20c3
    user.address-lookup.v1.answer:
      name: user.address-lookup.v1.answer
      title: Address lookup reply
      summary: "The address. It is personal data, which is sent only to the requester."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/user.address-lookup.v1.answer"
      bindings:
        amqp:
          messageType: user.address-lookup.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            address:
              name: Ada Lovelace
              line1: Musterstrasse 1
              postalCode: "10115"
              city: Berlin
              country: DE
    order.taxes.v1.question:
      name: order.taxes.v1.question
      title: Order taxes request
      summary: "Asks for the tax of these orders, by rate."
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.taxes.v1.question"
      bindings:
        amqp:
          messageType: order.taxes.v1.question
          bindingVersion: 0.3.0
      examples:
        - payload:
            orderIds:
              - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
    order.taxes.v1.answer:
      name: order.taxes.v1.answer
      title: Order taxes reply
      summary: The tax of the orders and of their returns.
      contentType: application/json
      traits:
        - $ref: "#/components/messageTraits/event"
      payload:
        $ref: "#/components/schemas/order.taxes.v1.answer"
      bindings:
        amqp:
          messageType: order.taxes.v1.answer
          bindingVersion: 0.3.0
      examples:
        - payload:
            orders:
              - orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
                reference: cart-1042
                deliveryCountry: DE
                taxes:
                  - rate: "0.07"
                    net:
                      amount: "35.05"
                      currency: EUR
                    tax:
                      amount: "2.45"
                      currency: EUR
                    gross:
                      amount: "37.50"
                      currency: EUR
                  - rate: "0.19"
                    net:
                      amount: "22.61"
                      currency: EUR
                    tax:
                      amount: "4.29"
                      currency: EUR
                    gross:
                      amount: "26.90"
                      currency: EUR
                returns:
                  - number: 1
                    gross:
                      - amount: "12.50"
                        currency: EUR
                      - amount: "0.00"
                        currency: EUR
                      - amount: "0.00"
                        currency: EUR
                    tax:
                      - amount: "0.82"
                        currency: EUR
                      - amount: "0.00"
                        currency: EUR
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
          description: "The ID of the event, a UUIDv7. It stays the same when the event is published again."
        cloudEvents:source:
          type: string
          description: The service that published the event.
        cloudEvents:type:
          type: string
          description: "The event type, including the version of its data."
        cloudEvents:subject:
          type: string
          format: uuid
          description: The ID of the entity that the event belongs to. The events of one subject are numbered in sequence.
        cloudEvents:time:
          type: string
          format: date-time
        cloudEvents:dataschema:
          type: string
          format: uri
          description: "The $id of the JSON Schema, which order-service serves at /schemas/{type}."
        cloudEvents:sequence:
          type: string
          description: "The position of the event among those of its subject. It starts at 1 and has no gaps, except in an approver's answers."
          pattern: "^[1-9][0-9]*$"
        cloudEvents:correlationid:
          type: string
          format: uuid
          description: "The ID of the order that the event is about, if any."
        cloudEvents:causationid:
          type: string
          description: The ID of the event that caused this one.
        traceparent:
          type: string
          description: The W3C trace context.
    userId:
      type: string
      description: "The ID of the user, as a lowercase UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    orderId:
      type: string
      description: "The ID of the order, as a lowercase UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    paymentId:
      type: string
      description: "The ID of the payment, as a lowercase UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    notificationId:
      type: string
      description: "The ID of the notification, as a lowercase UUID."
      pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    money:
      title: Money
      type: object
      description: An amount of money. The amount is never negative and has exactly as many decimals as its currency.
      required:
        - amount
        - currency
      properties:
        amount:
          type: string
          description: "A decimal number as a string, for example 12.50."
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
      title: Positive money
      type: object
      description: An amount of money that is greater than zero.
      properties:
        amount:
          type: string
          pattern: "[1-9]"
      allOf:
        - $ref: "#/components/schemas/money"
    name:
      type: string
      description: The user's name. This is personal data.
      minLength: 1
      maxLength: 200
      pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
    email:
      type: string
      description: The user's email address. This is personal data.
      maxLength: 254
      pattern: "^[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\]+@[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\]+$"
    paymentMethod:
      type: string
      description: "The payment provider's token for the payment method, in lowercase."
      pattern: "^[a-z0-9_]{1,64}$"
    providerReference:
      type: string
      description: The payment provider's ID for the transaction.
      minLength: 1
      maxLength: 200
      pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
    channel:
      description: "How the notification is delivered. With record, it is only stored in the database and not sent."
      enum:
        - email
        - record
    template:
      description: The kind of message that the notification contains.
      enum:
        - order-confirmed
        - order-cancelled
    user.registered.v1:
      title: User registered
      description: A user registered. The event contains personal data.
      type: object
      required:
        - userId
        - name
        - email
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        name:
          $ref: "#/components/schemas/name"
        email:
          $ref: "#/components/schemas/email"
    user.updated.v1:
      title: User updated
      description: "A user's name or email address changed. The event always carries both current values, which are personal data."
      type: object
      required:
        - userId
        - name
        - email
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        name:
          $ref: "#/components/schemas/name"
        email:
          $ref: "#/components/schemas/email"
    user.credit-limit-changed.v1:
      title: Credit limit changed
      description: "A user's credit limit was set, changed or removed."
      type: object
      required:
        - userId
        - creditLimit
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        creditLimit:
          description: "The maximum total of the user's unpaid orders, or zero if the user has no limit."
          allOf:
            - $ref: "#/components/schemas/money"
        unlimited:
          type: boolean
          description: True if the user has no limit. Otherwise absent.
    user.erased.v1:
      title: User erased
      description: A user's personal data was erased. Every consumer that stores a copy must delete it.
      type: object
      required:
        - userId
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
    user.credit-reserved.v1:
      title: Credit reserved
      description: "Part of the user's credit was reserved for an order, until the order is confirmed or cancelled."
      type: object
      required:
        - orderId
        - userId
        - amount
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: "The reserved amount, which is the total of the order."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        waived:
          type: boolean
          description: "True if the user has no limit or the shop runs without credit limits, so that nothing counts against a limit. Otherwise absent."
    user.credit-released.v1:
      title: Credit released
      description: The credit for a cancelled order was released and is available again.
      type: object
      required:
        - orderId
        - userId
        - amount
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: "The released amount, or zero if the order held none, as after its payment."
          allOf:
            - $ref: "#/components/schemas/money"
    user.credit-refused.v1:
      title: Credit refused
      description: "No credit was reserved for an order, so the order will be cancelled."
      type: object
      required:
        - orderId
        - userId
        - reason
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        reason:
          description: Why no credit was reserved.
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
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        items:
          type: array
          description: The ordered items. All of them have the same currency.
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
                description: The shop's identifier of the product (stock keeping unit).
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
              unitPrice:
                description: "The price of one unit, in the currency of the order."
                allOf:
                  - $ref: "#/components/schemas/money"
        total:
          description: "The total of the order, which is the sum of its items."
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
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        items:
          type: array
          description: The ordered items. All of them have the same currency.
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
                description: The shop's identifier of the product (stock keeping unit).
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
              unitPrice:
                description: "The price of one unit, in the currency of the order."
                allOf:
                  - $ref: "#/components/schemas/money"
              taxRate:
                type: string
                description: "The tax rate, as a decimal such as 0.19. It is for information only, and is 0 if there is no tax or the rate is unknown."
                pattern: "^0(\\.[0-9]{1,4})?$"
        total:
          description: "The total of the order, which is the sum of its items."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        paymentMethod:
          title: Payment method
          type: object
          description: The payment method of the order.
          required:
            - kind
            - token
          properties:
            kind:
              description: The kind of payment method that the token represents.
              enum:
                - CARD
            token:
              type: string
              description: "The payment provider's token for the payment method, in lowercase."
              pattern: "^[a-z0-9_]{1,64}$"
            exactToken:
              type: string
              description: The token in its original case. Present only if it has uppercase letters; the token field holds the lowercase form.
              pattern: "^[A-Za-z0-9_]{1,64}$"
            returnUrl:
              type: string
              description: The page to which the customer returns after authenticating the payment. Absent if the shop's default applies.
              pattern: "^[!-~]{1,2000}$"
        deliveryCountry:
          type: string
          description: "The delivery country, as an ISO 3166-1 alpha-2 code such as DE, or ZZ if it is unknown."
          pattern: "^[A-Z]{2}$"
    order.payment-requested.v1:
      title: Payment requested
      description: "Credit was reserved for the order, and payment-service should now capture the amount."
      type: object
      required:
        - orderId
        - userId
        - amount
        - paymentMethod
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: "The amount to capture, which is the total of the order."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        paymentMethod:
          $ref: "#/components/schemas/paymentMethod"
        exactToken:
          type: string
          description: The token in its original case. Present only if it has uppercase letters; paymentMethod holds the lowercase form.
          pattern: "^[A-Za-z0-9_]{1,64}$"
        returnUrl:
          type: string
          description: The page to which the customer returns after authenticating the payment. Absent if the shop's default applies.
          pattern: "^[!-~]{1,2000}$"
        checkoutHash:
          type: string
          description: A SHA-256 hash of the user and the order's idempotency key. An order that is placed again after a restore lost it has the same hash. Absent if the order has no key.
          pattern: "^[0-9a-f]{64}$"
        reference:
          type: string
          description: The shop's own cart or order number. Absent if the order has none.
          pattern: "^[ -~]{1,64}$"
        locale:
          type: string
          description: "The customer's language, such as de or de-DE. Absent if the order has none."
          pattern: "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?$"
    order.confirmed.v1:
      title: Order confirmed
      description: "The order was confirmed because its payment was captured, or because its total is zero."
      type: object
      required:
        - orderId
        - userId
        - total
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          description: "The total of the order, which may be zero."
          allOf:
            - $ref: "#/components/schemas/money"
        items:
          type: array
          description: "The ordered items, whose sum is the total. Events of earlier releases do not have them."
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
                description: The shop's identifier of the product (stock keeping unit).
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
              unitPrice:
                description: "The price of one unit, in the currency of the order."
                allOf:
                  - $ref: "#/components/schemas/money"
              taxRate:
                type: string
                description: "The tax rate, as a decimal such as 0.19. It is for information only, and is 0 if there is no tax or the rate is unknown."
                pattern: "^0(\\.[0-9]{1,4})?$"
        deliveryCountry:
          type: string
          description: "The delivery country, as an ISO 3166-1 alpha-2 code such as DE, or ZZ if it is unknown. Events of earlier releases do not have it."
          pattern: "^[A-Z]{2}$"
        reference:
          type: string
          description: The shop's own cart or order number. Absent if the order has none.
          pattern: "^[ -~]{1,64}$"
        locale:
          type: string
          description: "The customer's language, such as de or de-DE. Absent if the order has none."
          pattern: "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?$"
        addressId:
          type: string
          description: "The ID of the delivery address, for user.address-lookup.v1. Absent if the order has none."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        lines:
          type: array
          description: "The exact lines, of which items is a projection. The goods come first, and the first line has the number 1. Absent if the items say the same."
          minItems: 1
          maxItems: 100
          items:
            title: Order line
            type: object
            description: "One line of the receipt. Its amount is quantity times unitPrice, less discount."
            required:
              - kind
              - quantity
              - unitPrice
            properties:
              kind:
                description: What the line is for. TAX is a tax that is added to the prices of other lines.
                enum:
                  - GOODS
                  - SHIPPING
                  - FEE
                  - TAX
              sku:
                type: string
                description: The shop's identifier of the product (stock keeping unit). Present only for goods.
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              name:
                type: string
                description: The name of the product or charge. Absent if it is unknown.
                minLength: 1
                maxLength: 200
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: "The number of units, which is 1 unless the line is goods."
                minimum: 1
                maximum: 10000
              unitPrice:
                description: The price of one unit before the discount. It includes the tax of the line's own rate.
                allOf:
                  - $ref: "#/components/schemas/money"
              discount:
                description: "The discount for the whole line, including its share of the order's discount."
                allOf:
                  - $ref: "#/components/schemas/positiveMoney"
              taxRate:
                type: string
                description: "The rate that the price includes, or that a TAX line adds, such as 0.19. Absent if it is unknown."
                pattern: "^0(\\.[0-9]{1,6})?$"
              covers:
                type: array
                description: The lines on which a TAX line is levied. Absent for the other kinds.
                minItems: 1
                maxItems: 100
                items:
                  type: integer
                  description: "The number of the order's line, from 1."
                  minimum: 1
                  maximum: 100
    order.cancelled.v1:
      title: Order cancelled
      description: "The order was cancelled. Any reserved credit will be released, and whatever remains of its payment refunded."
      type: object
      required:
        - orderId
        - userId
        - total
        - reason
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          description: "The total of the order, which may be zero."
          allOf:
            - $ref: "#/components/schemas/money"
        reason:
          description: Why the order was cancelled.
          enum:
            - UNKNOWN_USER
            - INSUFFICIENT_CREDIT
            - CURRENCY_MISMATCH
            - CREDIT_TIMEOUT
            - PAYMENT_TIMEOUT
            - PAYMENT_DECLINED
            - BY_CUSTOMER
            - BY_STAFF
            - APPROVAL_REFUSED
            - APPROVAL_TIMEOUT
            - PAYMENT_ABANDONED
        byStaff:
          type: boolean
          description: "True if support or an operator cancelled the order, an approver refused it or its approval timed out, and otherwise absent. In events of earlier releases, the reason is then BY_CUSTOMER."
        reference:
          type: string
          description: The shop's own cart or order number. Absent if the order has none.
          pattern: "^[ -~]{1,64}$"
        locale:
          type: string
          description: "The customer's language, such as de or de-DE. Absent if the order has none."
          pattern: "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?$"
        units:
          title: Stock units
          type: object
          description: "Where all units of the order are. The numbers are cumulative: apply them unless you have seen a higher revision. Absent unless the order has a shipment or a return."
          required:
            - revision
            - articles
          properties:
            revision:
              type: integer
              description: "Rises with each shipment, each return, the fulfillment and the cancellation."
              minimum: 0
              maximum: 2147483647
            articles:
              type: array
              description: One entry for each SKU of the order.
              minItems: 1
              maxItems: 100
              items:
                title: Article
                type: object
                description: "The units of one SKU, on all of its lines."
                required:
                  - sku
                  - open
                  - removed
                properties:
                  sku:
                    type: string
                    description: The shop's identifier of the product (stock keeping unit).
                    minLength: 1
                    maxLength: 64
                    pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
                  open:
                    type: integer
                    description: The units that are still to be shipped.
                    minimum: 0
                    maximum: 1000000
                  removed:
                    type: integer
                    description: "The units that have left the stock: shipped and not restocked, or cancelled without a restock."
                    minimum: 0
                    maximum: 1000000
    order.fulfilled.v1:
      title: Order fulfilled
      description: The shop has shipped or otherwise delivered a confirmed order. The customer can no longer cancel it.
      type: object
      required:
        - orderId
        - userId
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        units:
          title: Stock units
          type: object
          description: "Where all units of the order are. The numbers are cumulative: apply them unless you have seen a higher revision. Absent unless the order has a shipment or a return."
          required:
            - revision
            - articles
          properties:
            revision:
              type: integer
              description: "Rises with each shipment, each return, the fulfillment and the cancellation."
              minimum: 0
              maximum: 2147483647
            articles:
              type: array
              description: One entry for each SKU of the order.
              minItems: 1
              maxItems: 100
              items:
                title: Article
                type: object
                description: "The units of one SKU, on all of its lines."
                required:
                  - sku
                  - open
                  - removed
                properties:
                  sku:
                    type: string
                    description: The shop's identifier of the product (stock keeping unit).
                    minLength: 1
                    maxLength: 64
                    pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
                  open:
                    type: integer
                    description: The units that are still to be shipped.
                    minimum: 0
                    maximum: 1000000
                  removed:
                    type: integer
                    description: "The units that have left the stock: shipped and not restocked, or cancelled without a restock."
                    minimum: 0
                    maximum: 1000000
    order.shipped.v1:
      title: Order shipped
      description: Some or all units of a confirmed order were shipped. The customer can no longer cancel it.
      type: object
      required:
        - orderId
        - userId
        - total
        - shipment
        - items
        - tracking
        - units
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          description: "The total of the order, which may be zero."
          allOf:
            - $ref: "#/components/schemas/money"
        shipment:
          type: integer
          description: "The number of the shipment within its order, from 1."
          minimum: 1
          maximum: 2147483647
        items:
          type: array
          description: The units in the shipment.
          minItems: 1
          maxItems: 100
          items:
            title: Shipped units
            type: object
            description: The units of one line.
            required:
              - line
              - sku
              - quantity
            properties:
              line:
                type: integer
                description: "The number of the order's line, from 1."
                minimum: 1
                maximum: 100
              sku:
                type: string
                description: The shop's identifier of the product (stock keeping unit).
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              name:
                type: string
                description: The name of the product. Absent if it is unknown.
                minLength: 1
                maxLength: 200
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
        tracking:
          title: Tracking
          type: object
          description: How the customer can follow the shipment. It may be empty.
          properties:
            carrier:
              type: string
              description: The name of the carrier.
              minLength: 1
              maxLength: 64
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            trackingNumber:
              type: string
              description: The carrier's number for the shipment.
              minLength: 1
              maxLength: 128
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            trackingUrl:
              type: string
              description: An absolute HTTP or HTTPS URL without a user name or password.
              pattern: "^[Hh][Tt][Tt][Pp][Ss]?://[!\"$-.0->A-~]+([/?#][!-~]*)?$"
              maxLength: 2000
        units:
          title: Stock units
          type: object
          description: "Where all units of the order are. The numbers are cumulative: apply them unless you have seen a higher revision."
          required:
            - revision
            - articles
          properties:
            revision:
              type: integer
              description: "Rises with each shipment, each return, the fulfillment and the cancellation."
              minimum: 0
              maximum: 2147483647
            articles:
              type: array
              description: One entry for each SKU of the order.
              minItems: 1
              maxItems: 100
              items:
                title: Article
                type: object
                description: "The units of one SKU, on all of its lines."
                required:
                  - sku
                  - open
                  - removed
                properties:
                  sku:
                    type: string
                    description: The shop's identifier of the product (stock keeping unit).
                    minLength: 1
                    maxLength: 64
                    pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
                  open:
                    type: integer
                    description: The units that are still to be shipped.
                    minimum: 0
                    maximum: 1000000
                  removed:
                    type: integer
                    description: "The units that have left the stock: shipped and not restocked, or cancelled without a restock."
                    minimum: 0
                    maximum: 1000000
        reference:
          type: string
          description: The shop's own cart or order number. Absent if the order has none.
          pattern: "^[ -~]{1,64}$"
        locale:
          type: string
          description: "The customer's language, such as de or de-DE. Absent if the order has none."
          pattern: "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?$"
        addressId:
          type: string
          description: "The ID of the delivery address, for user.address-lookup.v1. Absent if the order has none."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    order.shipment-corrected.v1:
      title: Shipment corrected
      description: The tracking of a shipment was replaced.
      type: object
      required:
        - orderId
        - userId
        - total
        - shipment
        - items
        - tracking
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          description: "The total of the order, which may be zero."
          allOf:
            - $ref: "#/components/schemas/money"
        shipment:
          type: integer
          description: "The number of the shipment within its order, from 1."
          minimum: 1
          maximum: 2147483647
        items:
          type: array
          description: The units in the shipment.
          minItems: 1
          maxItems: 100
          items:
            title: Shipped units
            type: object
            description: The units of one line.
            required:
              - line
              - sku
              - quantity
            properties:
              line:
                type: integer
                description: "The number of the order's line, from 1."
                minimum: 1
                maximum: 100
              sku:
                type: string
                description: The shop's identifier of the product (stock keeping unit).
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              name:
                type: string
                description: The name of the product. Absent if it is unknown.
                minLength: 1
                maxLength: 200
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
        tracking:
          title: Tracking
          type: object
          description: How the customer can follow the shipment. It may be empty.
          properties:
            carrier:
              type: string
              description: The name of the carrier.
              minLength: 1
              maxLength: 64
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            trackingNumber:
              type: string
              description: The carrier's number for the shipment.
              minLength: 1
              maxLength: 128
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            trackingUrl:
              type: string
              description: An absolute HTTP or HTTPS URL without a user name or password.
              pattern: "^[Hh][Tt][Tt][Pp][Ss]?://[!\"$-.0->A-~]+([/?#][!-~]*)?$"
              maxLength: 2000
        reference:
          type: string
          description: The shop's own cart or order number. Absent if the order has none.
          pattern: "^[ -~]{1,64}$"
        locale:
          type: string
          description: "The customer's language, such as de or de-DE. Absent if the order has none."
          pattern: "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?$"
        addressId:
          type: string
          description: "The ID of the delivery address, for user.address-lookup.v1. Absent if the order has none."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    order.items-returned.v1:
      title: Items returned
      description: "Units of a confirmed order were returned, or cancelled before they were shipped."
      type: object
      required:
        - orderId
        - userId
        - total
        - number
        - items
        - restock
        - refund
        - units
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          description: "The total of the order, which may be zero."
          allOf:
            - $ref: "#/components/schemas/money"
        number:
          type: integer
          description: "The number of the return within its order, from 1."
          minimum: 1
          maximum: 2147483647
        items:
          type: array
          description: The units that were returned or cancelled.
          minItems: 1
          maxItems: 100
          items:
            title: Returned units
            type: object
            description: The units of one line.
            required:
              - line
              - quantity
              - shipped
              - amount
            properties:
              line:
                type: integer
                description: "The number of the order's line, from 1."
                minimum: 1
                maximum: 100
              sku:
                type: string
                description: The shop's identifier of the product (stock keeping unit). Absent for shipping or a fee.
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
              shipped:
                type: boolean
                description: "True if the units were returned, and false if they were cancelled before they were shipped."
              amount:
                description: "What was paid for the units, with their share of added tax. It may be zero."
                allOf:
                  - $ref: "#/components/schemas/money"
        restock:
          type: boolean
          description: Whether the units go back into stock.
        refund:
          description: "What payment-service should refund, as far as the payment has it left. It may be zero, and less than the units' worth if an operator chose so."
          allOf:
            - $ref: "#/components/schemas/money"
        units:
          title: Stock units
          type: object
          description: "Where all units of the order are. The numbers are cumulative: apply them unless you have seen a higher revision."
          required:
            - revision
            - articles
          properties:
            revision:
              type: integer
              description: "Rises with each shipment, each return, the fulfillment and the cancellation."
              minimum: 0
              maximum: 2147483647
            articles:
              type: array
              description: One entry for each SKU of the order.
              minItems: 1
              maxItems: 100
              items:
                title: Article
                type: object
                description: "The units of one SKU, on all of its lines."
                required:
                  - sku
                  - open
                  - removed
                properties:
                  sku:
                    type: string
                    description: The shop's identifier of the product (stock keeping unit).
                    minLength: 1
                    maxLength: 64
                    pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
                  open:
                    type: integer
                    description: The units that are still to be shipped.
                    minimum: 0
                    maximum: 1000000
                  removed:
                    type: integer
                    description: "The units that have left the stock: shipped and not restocked, or cancelled without a restock."
                    minimum: 0
                    maximum: 1000000
        reference:
          type: string
          description: The shop's own cart or order number. Absent if the order has none.
          pattern: "^[ -~]{1,64}$"
        unassigned:
          description: What had gone back of the payment without naming units when the return was accepted. Absent if that was not recorded.
          allOf:
            - $ref: "#/components/schemas/money"
    order.address-changed.v1:
      title: Address changed
      description: The order has a new delivery address.
      type: object
      required:
        - orderId
        - userId
        - addressId
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        addressId:
          type: string
          description: "The ID of the new delivery address, for user.address-lookup.v1."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    order.free-confirmed.v1:
      title: Free order confirmed
      description: "An order with a total of zero was accepted and confirmed in one step, without credit or a payment. Only earlier releases publish this event, instead of order.confirmed.v1."
      type: object
      required:
        - orderId
        - userId
        - items
        - total
        - deliveryCountry
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        items:
          type: array
          description: The ordered items. All of them have the same currency.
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
                description: The shop's identifier of the product (stock keeping unit).
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
              unitPrice:
                description: "The price of one unit, in the currency of the order."
                allOf:
                  - $ref: "#/components/schemas/money"
              taxRate:
                type: string
                description: "The tax rate, as a decimal such as 0.19. It is for information only, and is 0 if there is no tax or the rate is unknown."
                pattern: "^0(\\.[0-9]{1,4})?$"
        total:
          type: object
          description: "The total of the order, which is zero."
          properties:
            amount:
              type: string
              description: "Zero, with the decimals of the currency."
              pattern: "^[0.]+$"
          allOf:
            - $ref: "#/components/schemas/money"
        deliveryCountry:
          type: string
          description: "The delivery country, as an ISO 3166-1 alpha-2 code such as DE, or ZZ if it is unknown."
          pattern: "^[A-Z]{2}$"
    order.free-cancelled.v1:
      title: Free order cancelled
      description: "An order with a total of zero was cancelled. There is nothing to release or refund. Only earlier releases publish this event, instead of order.cancelled.v1."
      type: object
      required:
        - orderId
        - userId
        - total
        - reason
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        total:
          type: object
          description: "The total of the order, which is zero."
          properties:
            amount:
              type: string
              description: "Zero, with the decimals of the currency."
              pattern: "^[0.]+$"
          allOf:
            - $ref: "#/components/schemas/money"
        reason:
          description: Why the order was cancelled.
          enum:
            - UNKNOWN_USER
            - INSUFFICIENT_CREDIT
            - CURRENCY_MISMATCH
            - CREDIT_TIMEOUT
            - PAYMENT_TIMEOUT
            - PAYMENT_DECLINED
            - BY_CUSTOMER
            - BY_STAFF
            - APPROVAL_REFUSED
            - APPROVAL_TIMEOUT
            - PAYMENT_ABANDONED
        byStaff:
          type: boolean
          description: "True if support or an operator cancelled the order, and otherwise absent. In events of earlier releases, the reason is then BY_CUSTOMER."
    payment.captured.v1:
      title: Payment captured
      description: The payment provider captured the total of the order.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The captured amount.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: The payment provider's ID for the capture.
          allOf:
            - $ref: "#/components/schemas/providerReference"
        paymentMethod:
          type: string
          description: The provider's token for the payment method that paid. Absent if the first attempt paid.
          pattern: "^[A-Za-z0-9_]{1,64}$"
    payment.declined.v1:
      title: Payment declined
      description: "The payment was declined. No money was captured for the order, and none will be."
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - reason
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The amount that would have been captured.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        reason:
          description: Why the payment was declined.
          enum:
            - DECLINED_BY_PROVIDER
            - ORDER_CANCELLED
        abandoned:
          type: boolean
          description: "True if the customer did not complete a step such as 3-D Secure in time, and otherwise absent."
    payment.refunded.v1:
      title: Payment refunded
      description: The payment provider refunded the payment of a cancelled order.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: "The refunded amount, which is the full captured amount."
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: The payment provider's ID for the refund.
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.charged-back.v1:
      title: Payment charged back
      description: "Nothing remains of a cancelled order's payment, and lost disputes have taken all or part of it. This event is published instead of payment.refunded.v1."
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The amount that lost disputes have taken. The rest of the payment has been refunded.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: The payment provider's ID for the last lost dispute.
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.action-required.v1:
      title: Action required
      description: The customer must act before the payment can be completed.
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
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The amount to be paid.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        action:
          description: "What the customer must do. GET /payments/{id} returns the URL at which to do it."
          enum:
            - AUTHENTICATE
            - CHOOSE_ANOTHER_METHOD
        until:
          type: string
          description: "The payment is declined if the customer has not acted by this time (RFC 3339, in UTC)."
          pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z$"
    payment.settling.v1:
      title: Payment settling
      description: "The bank is processing the payment, which can take days."
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - until
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The amount to be paid.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        until:
          type: string
          description: "The time by which the bank's decision is expected (RFC 3339, in UTC)."
          pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z$"
        reference:
          type: string
          description: The shop's own cart or order number. Absent if the order has none.
          pattern: "^[ -~]{1,64}$"
        locale:
          type: string
          description: "The customer's language, such as de or de-DE. Absent if the order has none."
          pattern: "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?$"
    payment.refund-succeeded.v1:
      title: Refund succeeded
      description: A manually requested refund succeeded. The refund of a cancelled order is published as payment.refunded instead.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The amount of this refund.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: The payment provider's ID for the refund.
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.refund-failed.v1:
      title: Refund failed
      description: A refund did not reach the customer. It may have been reported as successful earlier.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The amount of the refund that is still owed to the customer.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: "The payment provider's ID for the refund. It is absent if the provider created no refund, and in events of earlier releases."
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.refund-cancelled.v1:
      title: Refund cancelled
      description: The shop cancelled a refund at the payment provider. It may have been reported as successful earlier.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - providerReference
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The amount of the cancelled refund.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        providerReference:
          description: The payment provider's ID for the refund.
          allOf:
            - $ref: "#/components/schemas/providerReference"
    payment.disputed.v1:
      title: Payment disputed
      description: The customer disputed the payment with their bank.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - until
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The disputed amount.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        until:
          type: string
          description: "The shop's deadline to respond to the dispute (RFC 3339, in UTC)."
          pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z$"
    payment.dispute-closed.v1:
      title: Dispute closed
      description: The customer's bank decided a dispute.
      type: object
      required:
        - paymentId
        - orderId
        - userId
        - amount
        - outcome
      properties:
        paymentId:
          description: "The ID of the payment, as a lowercase UUID. An order has at most one payment."
          allOf:
            - $ref: "#/components/schemas/paymentId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        amount:
          description: The disputed amount.
          allOf:
            - $ref: "#/components/schemas/positiveMoney"
        outcome:
          description: "Whether the shop won or lost. If it lost, the amount was returned to the customer."
          enum:
            - WON
            - LOST
    notification.sent.v1:
      title: Notification sent
      description: The user was notified of the outcome of the order.
      type: object
      required:
        - notificationId
        - orderId
        - userId
        - channel
        - template
      properties:
        notificationId:
          description: "The ID of the notification, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/notificationId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        channel:
          $ref: "#/components/schemas/channel"
        template:
          $ref: "#/components/schemas/template"
    notification.failed.v1:
      title: Notification failed
      description: "The user could not be notified, and there will be no further attempt."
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
          description: "The ID of the notification, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/notificationId"
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        channel:
          $ref: "#/components/schemas/channel"
        template:
          $ref: "#/components/schemas/template"
        reason:
          description: Why the user could not be notified.
          enum:
            - NO_ADDRESS
            - UNKNOWN_USER
            - ERASED_USER
            - REFUSED_BY_MAIL_SERVER
    order.approval-requested.v1:
      title: Approval requested
      description: "The order waits until every approver has granted it. The request can be repeated, and can arrive after the cancellation."
      type: object
      required:
        - orderId
        - userId
        - items
        - total
        - deliveryCountry
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        userId:
          description: "The ID of the user who placed the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        items:
          type: array
          description: "The ordered goods, without shipping, fees and added tax. All of them have the same currency."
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
                description: The shop's identifier of the product (stock keeping unit).
                minLength: 1
                maxLength: 64
                pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
              quantity:
                type: integer
                description: The number of units.
                minimum: 1
                maximum: 10000
              unitPrice:
                description: "The price of one unit, in the currency of the order."
                allOf:
                  - $ref: "#/components/schemas/money"
              taxRate:
                type: string
                description: "The tax rate, as a decimal such as 0.19. It is for information only, and is 0 if there is no tax or the rate is unknown."
                pattern: "^0(\\.[0-9]{1,4})?$"
        total:
          description: "The sum of the items, which may be zero. It is the total of the order unless orderTotal is present."
          allOf:
            - $ref: "#/components/schemas/money"
        deliveryCountry:
          type: string
          description: "The delivery country, as an ISO 3166-1 alpha-2 code such as DE, or ZZ if it is unknown."
          pattern: "^[A-Z]{2}$"
        reference:
          type: string
          description: "The text that the customer sent with the order, such as a cart number. Check that whatever it names belongs to the user."
          pattern: "^[ -~]{1,64}$"
        orderTotal:
          description: "What the customer pays, including shipping, fees and added tax. Absent if the order has none of these."
          allOf:
            - $ref: "#/components/schemas/money"
    order-approval.granted.v1:
      title: Approval granted
      description: An approver approved the order. The order continues when every approver has done so.
      type: object
      required:
        - orderId
        - approver
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        approver:
          type: string
          description: "The name of the service that answers, as it is listed in orders.approvals."
          pattern: "^[a-z][a-z0-9-]{0,39}$"
    order-approval.refused.v1:
      title: Approval refused
      description: "An approver refused the order, which is then cancelled without a payment."
      type: object
      required:
        - orderId
        - approver
        - code
      properties:
        orderId:
          description: "The ID of the order, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/orderId"
        approver:
          type: string
          description: "The name of the service that answers, as it is listed in orders.approvals."
          pattern: "^[a-z][a-z0-9-]{0,39}$"
        code:
          type: string
          description: "Why the order is refused, such as out-of-stock. The customer can read it. The code timeout is reserved."
          pattern: "^[a-z][a-z0-9-]{0,39}$"
          not:
            const: timeout
        sku:
          type: string
          description: "The article that caused the refusal, if any. The customer can read it."
          minLength: 1
          maxLength: 64
          pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
    registry.heartbeat.v1:
      title: Heartbeat
      description: An instance of a service is running. Published when the instance starts and then once per interval.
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
          description: "The id of the instance, as a lower-case UUID. It changes with each start."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        service:
          type: string
          description: "The name of the service, for example order-service."
          minLength: 1
        address:
          type: string
          description: The host name or IP address at which the instance serves HTTP.
          minLength: 1
        port:
          type: integer
          description: The port on which the instance serves HTTP.
          minimum: 1
          maximum: 65535
        version:
          type: string
          description: The version of the service that the instance runs.
        startedAt:
          type: string
          description: "When the instance started, in UTC (RFC 3339)."
          format: date-time
          pattern: Z$
        interval:
          type: string
          description: "The time until the next heartbeat (ISO 8601 duration), at most one hour. If that heartbeat is overdue, the instance is marked SUSPECT."
          pattern: "^PT([0-9]+H)?([0-9]+M)?([0-9]+([.][0-9]{1,9})?S)?$"
        routes:
          type: array
          description: "URI templates (RFC 6570) of the paths that are specific to this service. Paths that every service has are not listed. If absent, the instance declares no routes."
          maxItems: 1000
          items:
            type: string
            minLength: 1
            maxLength: 500
        deadLetters:
          type: integer
          description: "The number of the service's parked dead letters, up to 10,000. If absent, it is unknown."
          minimum: 0
        profile:
          type: object
          description: "The readiness and capabilities of the instance. If absent, the instance counts as ready."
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
              description: Whether the instance is ready to receive traffic.
            foreign:
              type: boolean
              description: Whether another instance publishes the heartbeats on behalf of this one.
            publishes:
              type: array
              description: The event types that the instance publishes.
              items:
                type: string
            consumes:
              type: array
              description: The event types that the instance consumes.
              items:
                type: string
            answers:
              type: array
              description: The request types that the instance handles.
              items:
                type: string
            documents:
              type: object
              description: "Links to API descriptions, under the keys openapi and asyncapi. The key console holds the path of the instance's console."
              additionalProperties:
                type: string
            paused:
              type: boolean
              description: "Whether an operator has paused the instance's decider. If absent, it is not paused."
            checksTokens:
              type: boolean
              description: "Whether the instance verifies the token of each request that needs one. If absent, it does not."
    registry.left.v1:
      title: Left
      description: An instance of a service is stopping. Do not send it further requests.
      type: object
      required:
        - instanceId
        - service
      properties:
        instanceId:
          type: string
          description: "The id of the instance, as a lower-case UUID."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        service:
          type: string
          description: "The name of the service, for example order-service."
          minLength: 1
    user.lookup.v1.question:
      title: User lookup request
      description: "Looks up a user's name, email address and credit."
      type: object
      required:
        - userId
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
    user.lookup.v1.answer:
      title: User lookup reply
      description: "The user's current data. It includes personal data, which is sent only to the requester and is not stored."
      type: object
      required:
        - id
        - name
        - email
        - credit
      properties:
        id:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        name:
          $ref: "#/components/schemas/name"
        email:
          $ref: "#/components/schemas/email"
        credit:
          type: object
          description: The user's credit.
          required:
            - limit
            - reserved
            - available
          properties:
            limit:
              description: "The maximum total of the user's unpaid orders, or zero if the user has no limit."
              allOf:
                - $ref: "#/components/schemas/money"
            reserved:
              description: The amount that is reserved for unpaid orders.
              allOf:
                - $ref: "#/components/schemas/money"
            available:
              description: "The amount that remains for new orders, or zero if the user has no limit."
              allOf:
                - $ref: "#/components/schemas/money"
            unlimited:
              type: boolean
              description: True if the user has no limit. Otherwise absent.
    user.search.v1.question:
      title: User search request
      description: Searches for users by email address or name.
      type: object
      required:
        - text
      properties:
        text:
          type: string
          description: "The beginning of an email address, or the beginnings of words in a name. This is personal data."
          minLength: 1
          maxLength: 254
    user.search.v1.answer:
      title: User search reply
      description: The users who match the search. Erased users are not included.
      type: object
      required:
        - ids
      properties:
        ids:
          type: array
          description: "The IDs of the matching users. If there are 201, the list may be incomplete; narrow the search."
          maxItems: 201
          items:
            $ref: "#/components/schemas/userId"
    payment.search.v1.question:
      title: Payment search request
      description: Finds the order that a payment belongs to.
      type: object
      required:
        - text
      properties:
        text:
          type: string
          description: "The ID of a payment, or the payment provider's reference for it."
          minLength: 1
          maxLength: 254
    payment.search.v1.answer:
      title: Payment search reply
      description: The orders whose payment matches the search.
      type: object
      required:
        - ids
      properties:
        ids:
          type: array
          description: "The IDs of the matching orders. If there are 201, the list may be incomplete; narrow the search."
          maxItems: 201
          items:
            $ref: "#/components/schemas/orderId"
    order.open.v1.question:
      title: Open orders request
      description: Lists a user's orders that are not finished.
      type: object
      required:
        - userId
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
    order.open.v1.answer:
      title: Open orders reply
      description: The orders that were found.
      type: object
      required:
        - ids
      properties:
        ids:
          type: array
          description: "The IDs of the orders. If there are 201, the list may be incomplete."
          maxItems: 201
          items:
            $ref: "#/components/schemas/orderId"
    payment.open.v1.question:
      title: Open payments request
      description: "Lists a user's orders whose payment, refund or dispute is open."
      type: object
      required:
        - userId
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
    payment.open.v1.answer:
      title: Open payments reply
      description: The orders that were found.
      type: object
      required:
        - ids
      properties:
        ids:
          type: array
          description: "The IDs of the orders. If there are 201, the list may be incomplete."
          maxItems: 201
          items:
            $ref: "#/components/schemas/orderId"
    payment.holds.v1.question:
      title: Payment holds request
      description: "Asks which of these orders must not be shipped, because their money has gone back or is contested."
      type: object
      required:
        - orderIds
      properties:
        orderIds:
          type: array
          description: The IDs of the orders.
          minItems: 1
          maxItems: 500
          items:
            $ref: "#/components/schemas/orderId"
    payment.holds.v1.answer:
      title: Payment holds reply
      description: The orders that must not be shipped. An order is in at most one of refunded and disputed.
      type: object
      required:
        - refunded
        - disputed
      properties:
        refunded:
          type: array
          description: "The orders whose whole payment has been refunded, or is being refunded."
          items:
            $ref: "#/components/schemas/orderId"
        disputed:
          type: array
          description: "The orders that have an open dispute, or of whose payment nothing remains after a lost one."
          items:
            $ref: "#/components/schemas/orderId"
        unassigned:
          type: array
          description: One entry for each order whose payment has money that went back without naming units.
          items:
            title: Unassigned
            type: object
            description: "The money of one payment that went back without naming units, such as a refund by amount or a chargeback."
            required:
              - orderId
              - amount
            properties:
              orderId:
                description: "The ID of the order, as a lowercase UUID."
                allOf:
                  - $ref: "#/components/schemas/orderId"
              amount:
                description: The sum of that money.
                allOf:
                  - $ref: "#/components/schemas/money"
        otherMode:
          type: array
          description: "The orders that were paid in the provider's test mode while the shop is live, or the reverse."
          items:
            $ref: "#/components/schemas/orderId"
    user.address-store.v1.question:
      title: Address store request
      description: "Stores a delivery address. Equal addresses of one user get the same ID, so the request can be repeated."
      type: object
      required:
        - userId
        - address
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        address:
          title: Address
          type: object
          description: A delivery address. This is personal data.
          required:
            - name
            - line1
            - city
            - country
          properties:
            name:
              type: string
              description: The name of the recipient.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            company:
              type: string
              description: The company.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            line1:
              type: string
              description: The street and number.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            line2:
              type: string
              description: "A further line, such as the floor."
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            postalCode:
              type: string
              description: The postal code.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            city:
              type: string
              description: The city.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            region:
              type: string
              description: The state or province.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            country:
              type: string
              description: An ISO 3166-1 alpha-2 code such as DE.
              pattern: "^[A-Z]{2}$"
            phone:
              type: string
              description: A phone number for the carrier.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
    user.address-store.v1.answer:
      title: Address store reply
      description: The ID under which the address is stored.
      type: object
      properties:
        addressId:
          type: string
          description: The ID of the address. Absent if the user is unknown or erased.
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    user.address-lookup.v1.question:
      title: Address lookup request
      description: Asks for one of a user's delivery addresses.
      type: object
      required:
        - userId
        - addressId
      properties:
        userId:
          description: "The ID of the user, as a lowercase UUID."
          allOf:
            - $ref: "#/components/schemas/userId"
        addressId:
          type: string
          description: "The ID of the address, as a lowercase UUID."
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
    user.address-lookup.v1.answer:
      title: Address lookup reply
      description: "The address. It is personal data, which is sent only to the requester."
      type: object
      properties:
        address:
          title: Address
          type: object
          description: A delivery address. This is personal data. Absent if it has been erased.
          required:
            - name
            - line1
            - city
            - country
          properties:
            name:
              type: string
              description: The name of the recipient.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            company:
              type: string
              description: The company.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            line1:
              type: string
              description: The street and number.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            line2:
              type: string
              description: "A further line, such as the floor."
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            postalCode:
              type: string
              description: The postal code.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            city:
              type: string
              description: The city.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            region:
              type: string
              description: The state or province.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
            country:
              type: string
              description: An ISO 3166-1 alpha-2 code such as DE.
              pattern: "^[A-Z]{2}$"
            phone:
              type: string
              description: A phone number for the carrier.
              minLength: 1
              maxLength: 200
              pattern: "^[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*$"
    order.taxes.v1.question:
      title: Order taxes request
      description: "Asks for the tax of these orders, by rate."
      type: object
      required:
        - orderIds
      properties:
        orderIds:
          type: array
          description: The IDs of the orders.
          minItems: 1
          maxItems: 200
          items:
            $ref: "#/components/schemas/orderId"
    order.taxes.v1.answer:
      title: Order taxes reply
      description: The tax of the orders and of their returns.
      type: object
      required:
        - orders
      properties:
        orders:
          type: array
          description: "The orders, without the unknown ones."
          maxItems: 200
          items:
            title: Taxes of an order
            type: object
            description: The tax of one order.
            required:
              - orderId
              - deliveryCountry
              - taxes
              - returns
            properties:
              orderId:
                description: "The ID of the order, as a lowercase UUID."
                allOf:
                  - $ref: "#/components/schemas/orderId"
              reference:
                type: string
                description: The shop's own cart or order number. Absent if the order has none.
                pattern: "^[ -~]{1,64}$"
              deliveryCountry:
                type: string
                description: "The delivery country, as an ISO 3166-1 alpha-2 code such as DE, or ZZ if it is unknown."
                pattern: "^[A-Z]{2}$"
              taxes:
                type: array
                description: One row for each rate. Lines without a known tax are in no row.
                items:
                  title: Tax amount
                  type: object
                  description: What the order costs at one rate.
                  required:
                    - net
                    - tax
                    - gross
                  properties:
                    rate:
                      type: string
                      description: "The rate, such as 0.19. Absent for an added tax whose rate is unknown."
                      pattern: "^0(\\.[0-9]{1,6})?$"
                    net:
                      description: The amount without tax.
                      allOf:
                        - $ref: "#/components/schemas/money"
                    tax:
                      description: The tax.
                      allOf:
                        - $ref: "#/components/schemas/money"
                    gross:
                      description: The sum of net and tax.
                      allOf:
                        - $ref: "#/components/schemas/money"
              returns:
                type: array
                description: The returns of the order.
                items:
                  title: Taxes of a return
                  type: object
                  description: What the units of one return were paid.
                  required:
                    - number
                    - gross
                    - tax
                  properties:
                    number:
                      type: integer
                      description: "The number of the return within its order, from 1."
                      minimum: 1
                      maximum: 2147483647
                    gross:
                      type: array
                      description: "One amount for each row of taxes, and a last one for the lines without a row."
                      minItems: 1
                      items:
                        $ref: "#/components/schemas/money"
                    tax:
                      type: array
                      description: "The part of gross that is tax, for each row of taxes."
                      items:
                        $ref: "#/components/schemas/money"
