# The hand-written part of the AsyncAPI document. The rest is generated from the event catalog and from the events that
# each service consumes.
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
channels: {}
operations: {}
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
  messages: {}
  schemas:
    cloudEvent:
      title: Attributes of a CloudEvent
      type: object
      required:
        - "cloudEvents:specversion"
        - "cloudEvents:id"
        - "cloudEvents:source"
        - "cloudEvents:type"
        - "cloudEvents:subject"
        - "cloudEvents:time"
        - "cloudEvents:dataschema"
        - "cloudEvents:sequence"
      properties:
        "cloudEvents:specversion":
          type: string
          const: "1.0"
        "cloudEvents:id":
          type: string
          format: uuid
          description: The ID of the event, a UUIDv7. It stays the same when the event is published again.
        "cloudEvents:source":
          type: string
          description: The service that published the event.
        "cloudEvents:type":
          type: string
          description: The event type, including the version of its data.
        "cloudEvents:subject":
          type: string
          format: uuid
          description: The ID of the entity that the event belongs to. The events of one subject are numbered in sequence.
        "cloudEvents:time":
          type: string
          format: date-time
        "cloudEvents:dataschema":
          type: string
          format: uri
          description: The $id of the JSON Schema, which order-service serves at /schemas/{type}.
        "cloudEvents:sequence":
          type: string
          description: The position of the event among those of its subject. It starts at 1 and has no gaps, except in an approver's answers.
          pattern: "^[1-9][0-9]*$"
        "cloudEvents:correlationid":
          type: string
          format: uuid
          description: The ID of the order that the event is about, if any.
        "cloudEvents:causationid":
          type: string
          description: The ID of the event that caused this one.
        traceparent:
          type: string
          description: The W3C trace context.
