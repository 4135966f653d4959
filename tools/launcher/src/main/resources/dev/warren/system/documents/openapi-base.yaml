# The hand-written part of the OpenAPI document. The rest is generated from the code. A parameter or schema in this file
# replaces the generated one with the same name.
openapi: 3.1.0
info:
  title: Warren
  summary: Accepts orders and processes each one until it is confirmed or cancelled.
  description: |-
    An order is accepted immediately and then processed asynchronously through events. Fetch the order to see its
    progress.

    Each service has its own routes, and order-service is the main entry point. Every service also provides `/services`,
    `/traces`, `/dead-letters` and the paths under *Management*; these are handled by the instance that receives the
    request.

    Errors are returned as problem details (RFC 9457). Clients should act on the `code` field. If a path does not
    support a method, the response is 405 and its `Allow` header lists the supported methods.

    An operation refuses a field that it does not read, with 400 `UNKNOWN_FIELD`. An operation without a request body
    accepts no body or `{}`. Responses can gain fields and enum values, so a client must tolerate both.

    Wherever a body is `application/json`, you can use `application/cbor` instead by setting `Content-Type` and
    `Accept`.
  version: 1.0.0
  license:
    name: Apache-2.0
    identifier: Apache-2.0
# The URLs are relative, so they are correct wherever this document is served.
servers:
  - url: .
    description: The service that serves this document. It forwards requests to the other services.
  - url: services/order-service
    description: order-service, through the gateway of the service that serves this document
  - url: services/user-service
    description: user-service, through the gateway of the service that serves this document
  - url: services/payment-service
    description: payment-service, through the gateway of the service that serves this document
  - url: services/notification-service
    description: notification-service, through the gateway of the service that serves this document
tags:
  - name: Orders
    description: Place, cancel and read orders. Placing and cancelling return before processing finishes. Handled by order-service.
  - name: Prices
    description: Product prices and the periods in which they apply. Handled by order-service.
  - name: Users
    description: User accounts and their credit limits. Handled by user-service.
  - name: Events
    description: The live feed of events. Handled by order-service.
  - name: Payments
    description: Payments and their refunds. Handled by payment-service.
  - name: Notifications
    description: Notifications to users and their delivery status. Handled by notification-service.
  - name: Services
    description: The service registry, which lists the running instances based on their heartbeats. Available on every service.
  - name: Traces
    description: Traces that show how long each step of an order took. Any service returns the spans of all services. For operators.
  - name: Dead letters
    description: Messages that a service could not handle. Each service manages only its own dead letters. For operators.
  - name: Simulated provider
    description: Controls for the simulated payment provider. Handled by payment-service. For operators.
  - name: Documents
    description: The OpenAPI and AsyncAPI documents and the event schemas. Handled by order-service.
  - name: Management
    description: Health, version, metrics and log levels. Each instance reports only its own.
paths:
  /health:
    get:
      operationId: health
      summary: Returns the health of the service and of each of its dependencies.
      security: []
      responses:
        "200": &health
          description: The check passed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "503": &ill
          description: The check failed. The body describes the cause.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
  /health/liveness:
    get:
      operationId: liveness
      summary: Checks whether the process is alive. Restart the process if this check fails.
      security: []
      responses:
        "200": *health
        "503": *ill
  /health/readiness:
    get:
      operationId: readiness
      summary: Checks whether the service is ready to accept requests.
      security: []
      responses:
        "200": *health
        "503": *ill
  /info:
    get:
      operationId: info
      security: [{bearer: [operator]}]
      summary: Returns the name and version of the service.
      responses:
        "200":
          description: The build information.
          content:
            application/json:
              schema:
                type: object
  /prometheus:
    get:
      operationId: metrics
      security: [{bearer: [operator]}]
      summary: Returns all metrics in the Prometheus text format.
      responses:
        "200":
          description: The current metrics.
          content:
            text/plain:
              schema:
                type: string
  /loggers:
    get:
      operationId: loggers
      security: [{bearer: [operator]}]
      summary: Lists the loggers and their levels.
      responses:
        "200":
          description: Every logger with its level.
          content:
            application/json:
              schema:
                type: object
                required:
                  - levels
                  - loggers
                properties:
                  levels:
                    type: array
                    description: The levels that can be set.
                    items: &level
                      type: string
                      enum: [ALL, TRACE, DEBUG, INFO, WARN, ERROR, "OFF", NOT_SPECIFIED]
                  loggers:
                    type: object
                    additionalProperties:
                      $ref: "#/components/schemas/Logger"
  /loggers/{name}:
    get:
      operationId: logger
      security: [{bearer: [operator]}]
      summary: Returns the level of one logger.
      parameters: &logger
        - name: name
          in: path
          required: true
          description: The name of the logger, such as dev.warren. The logger does not have to have logged anything yet.
          schema:
            type: string
      responses:
        "200":
          description: The level of the logger.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Logger"
    post:
      operationId: setLogger
      security: [{bearer: [operator]}]
      summary: Sets the level of a logger and its descendants until the instance stops.
      parameters: *logger
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - type: object
                  additionalProperties: false
                  properties:
                    configuredLevel:
                      description: The new level, or null to clear the configured level.
                      enum: [ALL, TRACE, DEBUG, INFO, WARN, ERROR, "OFF", NOT_SPECIFIED, null]
                - type: "null"
      responses:
        "200":
          description: The level was changed.
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: >-
        Each operation lists the roles that may call it; one of them is sufficient. When security is disabled, no token
        is required, and a service listens only on the loopback interface.
  parameters:
    id:
      name: id
      in: path
      required: true
      description: The ID of the resource.
      schema: &id
        type: string
        format: uuid
        pattern: ^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$
        examples:
          - 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
    traceId:
      name: traceId
      in: path
      required: true
      description: The ID of the trace, as shown in an order's timeline.
      schema:
        type: string
        pattern: ^[0-9a-f]{32}$
        examples:
          - 4bf92f3577b34da6a3ce929d0e0e4736
    userId:
      name: userId
      in: query
      description: Returns only the items that belong to this user.
      schema: *id
    orderId:
      name: orderId
      in: query
      description: Returns only the items that belong to this order.
      schema: *id
    limit:
      name: limit
      in: query
      description: The maximum number of items to return.
      schema:
        type: integer
        minimum: 1
        maximum: 200
        default: 50
    cursor:
      name: cursor
      in: query
      description: The unchanged `nextCursor` of the previous page. Omit it for the first page.
      schema:
        type: string
        pattern: ^[A-Za-z0-9_-]{22}$
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: A key that the client chooses so that it can retry safely. A repeated request with the same key is executed only once and returns the same resource. A refund with an amount, a return and a shipment with items require it.
      schema:
        type: string
        pattern: ^[!-~]{1,128}$
        examples:
          - cart-4711
    Prefer:
      name: Prefer
      in: header
      description: >-
        With `wait=N`, the response is sent when the order is confirmed, is cancelled or waits for its customer or
        bank, or after at most N seconds. N counts up to 30. Check `status`, because the order can still be open.
        Behind a gateway, the wait ends half a second before the timeout in `X-Envoy-Expected-Rq-Timeout-Ms`, which is
        after 9.5 seconds with Warren's own. If that gateway could retry the request on another instance, the wait ends
        after 2.5 seconds by default. An instance does not wait while it stops, or while 2,000 requests wait in it.
        Fewer can wait if their orders have 10,000 lines together.
      schema:
        type: string
        examples:
          - wait=10
    If-Match:
      name: If-Match
      in: header
      description: The ETag of the version that the client last read. If the resource has changed since then, the request fails with 412 and changes nothing.
      schema:
        type: string
        pattern: ^(\*|(W/)?"[!#-~]*"( *, *(W/)?"[!#-~]*")*)$
        examples:
          - '"3"'
    If-None-Match:
      name: If-None-Match
      in: header
      description: The ETag of the version that the client has. If the resource is unchanged, the response is 304 without a body.
      schema:
        type: string
        pattern: ^(\*|(W/)?"[!#-~]*"( *, *(W/)?"[!#-~]*")*)$
        examples:
          - '"3"'
  headers:
    ETag:
      description: The version of the resource, for If-Match and If-None-Match.
      schema:
        type: string
    Idempotent-Replayed:
      description: Present if an earlier request with the same idempotency key has created the resource.
      schema:
        type: string
        enum: ["true"]
    Location:
      description: The path of the resource.
      schema:
        type: string
  responses:
    BadRequest:
      description: The request has an invalid or unknown parameter or field. `field` and `errors` identify it.
    Unauthorized:
      description: The token is missing or invalid.
    Forbidden:
      description: The token does not permit this operation or one of its fields. While security is disabled, a request from a foreign page or for a foreign host name is refused.
    NotFound:
      description: The resource does not exist, or the caller is not allowed to see it.
    NotAcceptable:
      description: The response is not available in any media type that the `Accept` header lists.
    BodyTooLarge:
      description: The request body is larger than 64 KB.
    UnsupportedMediaType:
      description: The `Content-Type` of the request is not supported. Send JSON or CBOR.
    TooManyRequests:
      description: The caller has exceeded a rate or connection limit.
      headers:
        Retry-After:
          description: The number of seconds to wait before retrying.
          schema:
            type: integer
            minimum: 1
    HeadersTooLarge:
      description: The request headers are larger than 8 KB.
    Internal:
      description: The service failed unexpectedly. An operator can find the request by its `X-Request-Id`.
    BadGateway:
      description: The request was forwarded to the service that handles this path, and that service failed.
    GatewayTimeout:
      description: The service that handles this path did not respond in time.
    Unavailable:
      description: The service is temporarily unable to handle the request. Nothing was changed.
      headers:
        Retry-After:
          description: The number of seconds to wait before retrying.
          schema:
            type: integer
            minimum: 1
  schemas:
    Id: *id
    Money:
      type: object
      description: An amount in a currency, such as 12.50 EUR.
      required:
        - amount
        - currency
      properties:
        amount:
          type: string
          description: A decimal number with at most as many decimals as the currency. Responses always include all decimals.
          pattern: ^-?(0|[1-9][0-9]{0,14})(\.[0-9]{1,4})?$
        currency:
          type: string
          description: An ISO 4217 currency code.
          pattern: ^[A-Z]{3}$
      examples:
        - amount: "12.50"
          currency: EUR
    TaxRate:
      type: string
      description: A tax rate, as a decimal such as 0.19.
      pattern: ^0(\.[0-9]{1,4})?$
      examples:
        - "0.19"
    ExactRate:
      type: string
      description: A tax rate, as a decimal with at most six places, such as 0.19 or 0.08875.
      pattern: ^0(\.[0-9]{1,6})?$
      examples:
        - "0.19"
    Channel:
      type: string
      description: How a notification is delivered. With `record`, it is only stored in the database and not sent.
      enum:
        - email
        - record
    Template:
      type: string
      description: The kind of message that a notification contains.
      enum:
        - order-confirmed
        - order-cancelled
    EventPage:
      type: object
      description: A page of events, oldest first.
      properties:
        items:
          type: array
          description: The events on this page. May be empty even if there are more.
          items:
            $ref: "#/components/schemas/CloudEvent"
        position:
          type: string
          description: The value to store, and to pass as `after` for the next page.
        more:
          type: boolean
          description: Whether to request the next page at once.
    CloudEvent:
      type: object
      description: An event in the structured JSON format of CloudEvents. It can have further attributes.
      required:
        - id
        - type
        - source
        - data
      properties:
        specversion:
          type: string
          description: The version of the CloudEvents specification.
        id:
          type: string
          description: Identifies the event. Skip an id that you have processed.
        type:
          type: string
          description: The event type, such as `order.confirmed.v1`.
        source:
          type: string
          description: The service that published the event.
        subject:
          type: string
          description: The id of the entity that the event is about.
        time:
          type: string
          format: date-time
          description: When the event occurred.
        sequence:
          type: string
          description: A number that orders the events of one source about one subject.
        correlationid:
          type: string
          description: The id of the order that the event belongs to.
        data:
          description: The event's fields, which `GET /schemas/{type}` describes.
    Health:
      type: object
      required:
        - status
      properties:
        name:
          type: string
        status:
          type: string
          enum:
            - UP
            - DOWN
            - UNKNOWN
        details:
          type: object
    Logger:
      type: object
      required:
        - configuredLevel
        - effectiveLevel
      properties:
        configuredLevel:
          <<: *level
          description: The level that is set on this logger, or NOT_SPECIFIED if none is set.
        effectiveLevel:
          <<: *level
          description: The level in effect, which is inherited from the nearest ancestor if this logger has none.
      examples:
        - configuredLevel: NOT_SPECIFIED
          effectiveLevel: INFO
    FieldError:
      type: object
      description: An error in one field of the request.
      required:
        - field
        - code
        - message
      properties:
        field:
          type: string
          description: The path of the field, for example `items[0].quantity`.
        value:
          description: The rejected value. Omitted if it is personal data.
        code:
          $ref: "#/components/schemas/Code"
        message:
          type: string
    Code:
      type: string
      description: A stable, machine-readable error code.
      pattern: ^[A-Z][A-Z_]*$
      examples:
        - INVALID_VALUE
    Problem:
      type: object
      description: The details of an error (RFC 9457).
      required:
        - type
        - title
        - status
        - code
        - detail
        - instance
      properties:
        type:
          type: string
          description: Always `about:blank`.
        title:
          type: string
          description: The reason phrase of the HTTP status.
        status:
          type: integer
          minimum: 400
          maximum: 599
        code:
          $ref: "#/components/schemas/Code"
        detail:
          type: string
          description: A human-readable explanation of what went wrong and what to do about it.
        field:
          type: string
          description: The first invalid field.
        value:
          description: The rejected value of that field. Omitted if it is personal data.
        errors:
          type: array
          description: All invalid fields, if several were found.
          items:
            $ref: "#/components/schemas/FieldError"
        instance:
          type: string
          description: The path of the request.
        price:
          $ref: "#/components/schemas/Money"
          description: The item's current price. Present only if the code is `PRICE_CHANGED`.
      examples:
        - type: about:blank
          title: Bad Request
          status: 400
          code: INVALID_VALUE
          detail: limit must be a whole number between 1 and 200
          field: limit
          value: "201"
          instance: /orders
