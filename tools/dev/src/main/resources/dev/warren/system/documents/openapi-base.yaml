# What the OpenAPI document says besides what is generated from the code. A parameter or schema here replaces the generated one of that name.
openapi: 3.1.0
info:
  title: Warren
  summary: Takes orders and carries each one to its end.
  description: |-
    Orders are taken at once and travel on as events; ask for an order to see how far it is. Each service answers for itself, and
    order-service is the front door. `/services`, `/traces`, `/dead-letters` and the paths under *Management* are at every service, each about the
    instance that is asked. Errors are problems (RFC 9457): programs decide by `code`.
    A method that a path does not have is answered 405 with those that it has in `Allow`.
    Wherever a body is `application/json` it may be `application/cbor`, by `Content-Type` and `Accept`.
  version: 1.0.0
  license:
    name: Apache-2.0
    identifier: Apache-2.0
# Relative, so that they are right wherever this document was read.
servers:
  - url: .
    description: where this document was read; it answers for all of them
  - url: services/order-service
    description: order-service, by way of whoever is asked
  - url: services/user-service
    description: user-service, by way of whoever is asked
  - url: services/payment-service
    description: payment-service, by way of whoever is asked
  - url: services/notification-service
    description: notification-service, by way of whoever is asked
security:
  - bearer: []
  - {}
tags:
  - name: Orders
    description: Placed and cancelled without waiting for what follows, and read at any time. Answered by order-service.
  - name: Prices
    description: What articles cost, and when. Answered by order-service.
  - name: Users
    description: Who may order, and for how much. Answered by user-service.
  - name: Events
    description: What happens, as it happens. Answered by order-service.
  - name: Payments
    description: What became of payments. Answered by payment-service.
  - name: Notifications
    description: Who was told what. Answered by notification-service.
  - name: Services
    description: Who is alive, as heartbeats tell. Answered by every service.
  - name: Traces
    description: Where the time of an order went. Answered by every service, for all of them; for operators.
  - name: Dead letters
    description: What a service could not handle. Answered by every service, each for itself; for operators.
  - name: Simulated provider
    description: The switches of the payment provider that is none. Answered by payment-service; for operators.
  - name: Documents
    description: The contracts themselves. Answered by order-service.
  - name: Management
    description: How a service is. Answered by every service, each for itself.
paths:
  /health:
    get:
      operationId: health
      summary: Whether the service is well, and each part that it needs.
      security: []
      responses:
        "200": &health
          description: it is
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "503": &ill
          description: it is not; the answer says what is the matter
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
  /health/liveness:
    get:
      operationId: liveness
      summary: Whether the process is alive; if not, start it again.
      security: []
      responses:
        "200": *health
        "503": *ill
  /health/readiness:
    get:
      operationId: readiness
      summary: Whether the service takes requests now.
      security: []
      responses:
        "200": *health
        "503": *ill
  /info:
    get:
      operationId: info
      summary: Which service this is, and which version of it.
      security: []
      responses:
        "200":
          description: what it was built from
          content:
            application/json:
              schema:
                type: object
  /prometheus:
    get:
      operationId: metrics
      summary: Every metric, in the text form of Prometheus.
      security: []
      responses:
        "200":
          description: the metrics now
          content:
            text/plain:
              schema:
                type: string
  /loggers:
    get:
      operationId: loggers
      summary: What is logged, by logger.
      responses:
        "200":
          description: every logger with its level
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
                    description: those that can be set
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
      summary: What one logger logs.
      parameters: &logger
        - name: name
          in: path
          required: true
          description: which one, such as dev.warren; it need not have logged yet
          schema:
            type: string
      responses:
        "200":
          description: its level
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Logger"
    post:
      operationId: setLogger
      summary: Has a logger and those below it log more or less, until the instance ends.
      parameters: *logger
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - type: object
                  properties:
                    configuredLevel:
                      description: null takes back what was set
                      enum: [ALL, TRACE, DEBUG, INFO, WARN, ERROR, "OFF", NOT_SPECIFIED, null]
                - type: "null"
      responses:
        "200":
          description: it does from now on
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: Asked for wherever security is configured; without it a service listens on loopback only.
  parameters:
    id:
      name: id
      in: path
      required: true
      description: which one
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
      description: which one, as an order's timeline names it
      schema:
        type: string
        pattern: ^[0-9a-f]{32}$
        examples:
          - 4bf92f3577b34da6a3ce929d0e0e4736
    userId:
      name: userId
      in: query
      description: only those of this user
      schema: *id
    orderId:
      name: orderId
      in: query
      description: only those of this order
      schema: *id
    limit:
      name: limit
      in: query
      description: how many items at most
      schema:
        type: integer
        minimum: 1
        maximum: 200
        default: 50
    cursor:
      name: cursor
      in: query
      description: the `nextCursor` of the page before, unchanged; left out for the first page
      schema:
        type: string
        pattern: ^[A-Za-z0-9_-]{22}$
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: of the caller's making; the same request under the same key is done once and answered alike
      schema:
        type: string
        pattern: ^[!-~]{1,128}$
        examples:
          - cart-4711
    If-Match:
      name: If-Match
      in: header
      description: the ETag of the answer in which the caller saw it; nothing is changed if it is another by now
      schema:
        type: string
        pattern: ^(\*|(W/)?"[!#-~]*"( *, *(W/)?"[!#-~]*")*)$
        examples:
          - '"3"'
    If-None-Match:
      name: If-None-Match
      in: header
      description: the ETag of the answer that the caller has; if it is still that, it is not sent again
      schema:
        type: string
        pattern: ^(\*|(W/)?"[!#-~]*"( *, *(W/)?"[!#-~]*")*)$
        examples:
          - '"3"'
  responses:
    BadRequest:
      description: a part of the request is not as this document says, or is not in it; `field` and `errors` name it
    Unauthorized:
      description: no token, or one that is not valid
    Forbidden:
      description: the token does not allow this
    NotFound:
      description: there is none, or none that the caller may know of
    NotAcceptable:
      description: there is no answer in the form that Accept asks for
    BodyTooLarge:
      description: the body is larger than 64 KB
    UnsupportedMediaType:
      description: the body is not JSON, by its Content-Type
    TooManyRequests:
      description: the caller asks too much
      headers:
        Retry-After:
          description: seconds until it is worth trying again
          schema:
            type: integer
            minimum: 1
    HeadersTooLarge:
      description: the headers are larger than 8 KB
    Internal:
      description: the service failed; its operator finds the request by its X-Request-Id
    BadGateway:
      description: the service that answers this path failed while another passed the request on
    GatewayTimeout:
      description: the service that answers this path did not answer in time
    Unavailable:
      description: the service cannot take this request now and nothing was changed
      headers:
        Retry-After:
          description: seconds until it is worth trying again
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
          description: a plain decimal with at most the decimals of its currency; answers have all of them
          pattern: ^-?(0|[1-9][0-9]{0,14})(\.[0-9]{1,4})?$
        currency:
          type: string
          description: an ISO 4217 code
          pattern: ^[A-Z]{3}$
      examples:
        - amount: "12.50"
          currency: EUR
    TaxRate:
      type: string
      description: The share of a price that is tax, as a decimal such as 0.19.
      pattern: ^0(\.[0-9]{1,4})?$
      examples:
        - "0.19"
    Channel:
      type: string
      description: The way a notification takes; `record` is written down only.
      enum:
        - email
        - record
    Template:
      type: string
      description: What a notification tells.
      enum:
        - order-confirmed
        - order-cancelled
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
          description: its own; NOT_SPECIFIED if it has none
        effectiveLevel:
          <<: *level
          description: its own, or that of the next logger above it that has one
      examples:
        - configuredLevel: NOT_SPECIFIED
          effectiveLevel: INFO
    FieldError:
      type: object
      description: One field to blame.
      required:
        - field
        - code
        - message
      properties:
        field:
          type: string
          description: in JSON form, for example `items[0].quantity`
        value:
          description: what it held; left out for personal data
        code:
          $ref: "#/components/schemas/Code"
        message:
          type: string
    Code:
      type: string
      description: What is the matter, for programs. Stable.
      pattern: ^[A-Z][A-Z_]*$
      examples:
        - INVALID_VALUE
    Problem:
      type: object
      description: Why a request could not be answered (RFC 9457).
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
          description: always `about:blank`
        title:
          type: string
          description: the status, in words
        status:
          type: integer
          minimum: 400
          maximum: 599
        code:
          $ref: "#/components/schemas/Code"
        detail:
          type: string
          description: what, which one, the actual value, what next
        field:
          type: string
          description: the first field to blame
        value:
          description: what that field held; left out for personal data
        errors:
          type: array
          description: every field to blame, if several could be found at once
          items:
            $ref: "#/components/schemas/FieldError"
        instance:
          type: string
          description: the path that was asked for
      examples:
        - type: about:blank
          title: Bad Request
          status: 400
          code: INVALID_VALUE
          detail: limit must be a whole number between 1 and 200
          field: limit
          value: "201"
          instance: /orders
