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
servers:
  - url: "."
    description: The service that serves this document. It forwards requests to the other services.
  - url: services/order-service
    description: "order-service, through the gateway of the service that serves this document"
  - url: services/user-service
    description: "user-service, through the gateway of the service that serves this document"
  - url: services/payment-service
    description: "payment-service, through the gateway of the service that serves this document"
  - url: services/notification-service
    description: "notification-service, through the gateway of the service that serves this document"
tags:
  - name: Orders
    description: "Place, cancel and read orders. Placing and cancelling return before processing finishes. Handled by order-service."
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
    description: "The service registry, which lists the running instances based on their heartbeats. Available on every service."
  - name: Traces
    description: Traces that show how long each step of an order took. Any service returns the spans of all services. For operators.
  - name: Dead letters
    description: Messages that a service could not handle. Each service manages only its own dead letters. For operators.
  - name: Simulated provider
    description: Controls for the simulated payment provider. Handled by payment-service. For operators.
  - name: Documents
    description: The OpenAPI and AsyncAPI documents and the event schemas. Handled by order-service.
  - name: Management
    description: "Health, version, metrics and log levels. Each instance reports only its own."
paths:
  /asyncapi:
    get:
      summary: "Returns the AsyncAPI document, which describes the messages that the services exchange over RabbitMQ."
      operationId: asyncapi
      responses:
        "200":
          description: The AsyncAPI 3.0 document.
          content:
            application/yaml:
              schema:
                type: object
            application/json:
              schema:
                type: object
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security: []
      tags:
        - Documents
  /dead-letters:
    get:
      summary: Lists dead letters without their bodies.
      description: Lists dead letters without their bodies. The `reason` filter matches any part of the failure reason.
      operationId: deadLetters
      parameters:
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/DeadLetter.Status"
        - name: type
          in: query
          schema:
            type: string
        - name: reason
          in: query
          schema:
            type: string
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_DeadLetterView.Summary_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
  /dead-letters/forecast:
    get:
      summary: Predicts the result of redriving all parked dead letters that match the filter.
      description: "Predicts the result of redriving all parked dead letters that match the filter. The messages are handled in transactions that are rolled back, and nothing is published. Anything that a handler does outside its transaction still takes effect."
      operationId: forecast
      parameters:
        - name: type
          in: query
          schema:
            type: string
        - name: reason
          in: query
          schema:
            type: string
        - name: force
          in: query
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLettersController.ForecastView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
  /dead-letters/redrive:
    post:
      summary: Redrives all parked dead letters that match the filter.
      description: "Redrives all parked dead letters that match the filter. The redrive runs in the background. It sends one message as a canary, then ten, then the rest at a limited rate. Once a message has failed again, it sends only those that a forecast does not expect to fail."
      operationId: redriveDeadLetters
      parameters:
        - name: type
          in: query
          schema:
            type: string
        - name: reason
          in: query
          schema:
            type: string
        - name: force
          in: query
          schema:
            type: boolean
            default: false
      responses:
        "202":
          description: The redrive has started. The URL in the Location header reports its progress.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Redrive"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: Another bulk redrive is running.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
  /dead-letters/redrives/{id}:
    get:
      summary: Returns the progress of a bulk redrive.
      operationId: redrive
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Redrive"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
  /dead-letters/{id}:
    get:
      summary: Returns one dead letter with its message and audit log.
      operationId: deadLetter
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
    put:
      summary: "Edits the message of a parked dead letter, to correct it before a redrive."
      operationId: editDeadLetter
      parameters:
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeadLetterEdit"
        required: true
      responses:
        "200":
          description: The updated dead letter.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The dead letter is not parked, has changed since it was read, or would become a duplicate of another dead letter."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
    delete:
      summary: Discards a parked dead letter permanently.
      description: Discards a parked dead letter permanently. The reason is recorded in the audit log.
      operationId: discardDeadLetter
      parameters:
        - $ref: "#/components/parameters/id"
        - name: reason
          in: query
          schema:
            maxLength: 1000
            minLength: 1
            type: string
      responses:
        "200":
          description: The updated dead letter.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: The dead letter is not parked.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
  /dead-letters/{id}/redrive:
    post:
      summary: Redrives a parked dead letter by sending its message back to its queue.
      description: "Redrives a parked dead letter by sending its message back to its queue. A dead letter that is older than the inbox retention period could be handled twice, so it requires `force`."
      operationId: redriveDeadLetter
      parameters:
        - $ref: "#/components/parameters/id"
        - name: force
          in: query
          schema:
            type: boolean
            default: false
      responses:
        "202":
          description: The message is being redriven.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The dead letter is not parked, is older than the inbox retention period, or has a truncated body."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Dead letters
  /events:
    get:
      summary: Streams the events of all services as server-sent events.
      description: "Streams the events of all services as server-sent events. Personal data is omitted. The `event` field is the event type, and `data` is the CloudEvent in structured JSON. Customers receive only the shop's own events about them. A client that reconnects with `Last-Event-ID` receives the events it missed. The feed also sends the control events `reset`, `closing` and `live`, which have no id, and `position`. After `reset`, it continues with the oldest event in the journal. The server closes the connection after `edge.feed.lifetime`, when the token expires, or if the client is too slow. An event must match all filters."
      operationId: events
      parameters:
        - name: types
          in: query
          description: "a comma-separated list of at most 50 event types: `order.placed.v2` for one version, `order.placed` for all versions, or a wildcard such as `order.*`, which does not include `order-approval.*`. An entry that can match no new event is refused"
          schema:
            type: string
        - name: subject
          in: query
          description: only events whose subject is this id
          schema:
            type: string
        - name: order
          in: query
          description: only events that belong to the order with this id
          schema:
            type: string
        - name: recent
          in: query
          description: "how many of the latest events to send first, 0 to 1,000. They come from the memory of the instance. If it is not 0, the control event `live` follows them. Ignored with `Last-Event-ID`"
          schema:
            maximum: 1000
            minimum: 0
            type: integer
            format: int32
            default: 0
        - name: Last-Event-ID
          in: header
          description: the id of the last event that the client received
          schema:
            type: string
        - name: positions
          in: query
          description: "whether to send the control event `position`, whose id is a place to resume from, at the start and as each heartbeat. With false, the id comes in a message without data, which some clients ignore"
          schema:
            type: boolean
            default: true
      responses:
        "200":
          description: The event stream. It stays open until either side closes it or the token expires.
          content:
            text/event-stream:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
        - bearer:
            - warren-listener
      tags:
        - Events
  /health:
    get:
      operationId: health
      summary: Returns the health of the service and of each of its dependencies.
      security: []
      responses:
        "200":
          description: The check passed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          description: The check failed. The body describes the cause.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
  /health/liveness:
    get:
      operationId: liveness
      summary: Checks whether the process is alive. Restart the process if this check fails.
      security: []
      responses:
        "200":
          description: The check passed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          description: The check failed. The body describes the cause.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
  /health/readiness:
    get:
      operationId: readiness
      summary: Checks whether the service is ready to accept requests.
      security: []
      responses:
        "200":
          description: The check passed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          description: The check failed. The body describes the cause.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
  /info:
    get:
      operationId: info
      security:
        - bearer:
            - operator
      summary: Returns the name and version of the service.
      responses:
        "200":
          description: The build information.
          content:
            application/json:
              schema:
                type: object
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
  /loggers:
    get:
      operationId: loggers
      security:
        - bearer:
            - operator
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
                    items:
                      type: string
                      enum:
                        - ALL
                        - TRACE
                        - DEBUG
                        - INFO
                        - WARN
                        - ERROR
                        - "OFF"
                        - NOT_SPECIFIED
                  loggers:
                    type: object
                    additionalProperties:
                      $ref: "#/components/schemas/Logger"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
  /loggers/{name}:
    get:
      operationId: logger
      security:
        - bearer:
            - operator
      summary: Returns the level of one logger.
      parameters:
        - name: name
          in: path
          required: true
          description: "The name of the logger, such as dev.warren. The logger does not have to have logged anything yet."
          schema:
            type: string
      responses:
        "200":
          description: The level of the logger.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Logger"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
    post:
      operationId: setLogger
      security:
        - bearer:
            - operator
      summary: Sets the level of a logger and its descendants until the instance stops.
      parameters:
        - name: name
          in: path
          required: true
          description: "The name of the logger, such as dev.warren. The logger does not have to have logged anything yet."
          schema:
            type: string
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
                      description: "The new level, or null to clear the configured level."
                      enum:
                        - ALL
                        - TRACE
                        - DEBUG
                        - INFO
                        - WARN
                        - ERROR
                        - "OFF"
                        - NOT_SPECIFIED
                        - null
                - type: "null"
      responses:
        "200":
          description: The level was changed.
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
  /notifications:
    get:
      summary: "Lists the notifications that the caller may see, optionally only those for one order or user."
      description: |-
        Lists the notifications that the caller may see, optionally only those for one order or user.

        A notification is `SENDING` while it is retried. It is `WAITING_FOR_ADDRESS` if user-service does
        not know the user, and then fails with `ERASED_USER`, or with `NO_ADDRESS` after
        `notifications.address-deadline`. It is `SKIPPED` if a later event has made it untrue. A refund that
        was cancelled at the provider is listed as a skipped `refund-failed`.

        With a webhook, the channel is still `email`, and a refusal has the reason
        `REFUSED_BY_MAIL_SERVER`.
      operationId: notifications
      parameters:
        - $ref: "#/components/parameters/orderId"
        - $ref: "#/components/parameters/userId"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_NotificationSummary_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Notifications
  /notifications/failed/resend:
    post:
      summary: Resends up to 100 emails that failed in a period.
      description: "Resends up to 100 emails that failed in a period. It leaves out an email of which a copy was sent or is being sent, one to an erased user, and one that no longer applies to its order."
      operationId: resendFailedEmails
      parameters:
        - name: from
          in: query
          description: the start of the period
          required: true
          schema:
            type: string
            format: date-time
        - name: to
          in: query
          description: "the end of the period, which is excluded; the default is now"
          schema:
            type: string
            format: date-time
        - name: dryRun
          in: query
          description: whether only to count the emails
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FailedEmailsController.ResentEmails"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Notifications
  /notifications/{id}/resend:
    post:
      summary: Resends an email to the user's current address.
      description: |-
        Resends an email to the user's current address. The copy is recorded as a new notification. If the caller has already resent this email with the same `Idempotency-Key`, nothing is sent.

        The original must be sent or have failed. Each request queues another copy, even while an earlier copy is
        being sent. A copy of a confirmation shows no delivery address, because that may have changed.
      operationId: resendMail
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/id"
      responses:
        "202":
          description: The email is queued for sending.
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The email is still being sent, no longer applies to the order or was already resent 15 times, or the user has no email address."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Notifications
  /notifications/{id}/text:
    get:
      summary: Returns the subject and text of a notification's email.
      description: "Returns the subject and text of a notification's email. The text is not stored. It is rendered from the current template and the user's current name, so it may differ from what was sent. The name is `...` if user-service does not return the user."
      operationId: mailText
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NotificationController.MailView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Notifications
  /openapi:
    get:
      summary: "Returns this OpenAPI document, which describes the HTTP API of all services."
      operationId: openapi
      responses:
        "200":
          description: The OpenAPI 3.1 document.
          content:
            application/yaml:
              schema:
                type: object
            application/json:
              schema:
                type: object
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security: []
      tags:
        - Documents
  /orders:
    get:
      summary: "Lists the orders that the caller may see, optionally filtered by user, status, days, fulfillment or reference."
      description: |-
        Lists the orders that the caller may see, optionally filtered by user, status, days, fulfillment or reference. The warehouse's role can list only the orders that are still to be shipped.

        A search with `q` takes the beginning of an email address, or the beginning of each word of a name.
        Punctuation can be left out, and so can accents if the database uses UTF-8. A name with more than 200 matching
        users finds only those with exactly that name, and returns 400 if they are none or still too many. A part of an
        order id needs four characters, or six if all are digits. Amounts and dates look like `64.40`, `64,40
        EUR`, `2026-12-24`, `24.12.2026` or `Dec 24, 2026`. A reference may follow a `#`.
        Without an exact match, it may have another case, or be the last four or more characters. Its
        matches come last, and only if the first page has room, so use the parameter `reference` to get them all.

        A search by name or email address needs user-service, and one by a payment's id or reference needs
        payment-service. The list of orders to ship needs payment-service too.
      operationId: orders
      parameters:
        - $ref: "#/components/parameters/userId"
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/OrderStatus"
        - name: q
          in: query
          description: "a search text, for the support and operator roles only: an email address, a name, an amount, a date, a payment reference, the id of an order, user, payment or notification, the start or end of an order id, or an order's reference. Every search is recorded in the audit log"
          schema:
            type: string
        - name: zone
          in: query
          description: "the time zone of `from`, `to` and a date in `q`, such as `Europe/Berlin`; UTC if omitted"
          schema:
            type: string
        - name: waiting
          in: query
          description: only orders that have been waiting longer than usual for this cause
          schema:
            $ref: "#/components/schemas/Wait"
        - name: from
          in: query
          description: only orders that were placed on this day or later
          schema:
            type: string
            format: date
        - name: to
          in: query
          description: only orders that were placed on this day or earlier
          schema:
            type: string
            format: date
        - name: fulfilled
          in: query
          description: "only orders that have a `fulfilledAt`, or only those without. The orders that are still to be shipped are `status=CONFIRMED&fulfilled=false`, which leaves out those with a `shippingHold`"
          schema:
            type: boolean
        - name: reference
          in: query
          description: only orders with exactly this reference
          schema:
            pattern: "^(?:[ -~]{1,64})$"
            type: string
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_OrderView_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
        - bearer:
            - warren-warehouse
      tags:
        - Orders
    post:
      summary: "Places an order, which is then processed asynchronously."
      description: |-
        Places an order, which is then processed asynchronously. Requests with the same idempotency key place at most one order. The example's `userId` is made up: first register a user with `POST /users`, and use that id. Otherwise the order is cancelled with the reason `UNKNOWN_USER`.

        An order with a delivery address or a total of zero needs user-service at once. It returns 400 if the user is
        unknown or erased, and 503 while user-service is unavailable.

        A request with a known key returns the first order, even if the price list or the order's address has changed
        since. Send it as you first did: another price, rate, charge, discount, locale or address returns 422. Names are
        not compared.

        While the shop's events are sent more slowly than they arise, the request is delayed by up to one second.
      operationId: placeOrder
      parameters:
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderRequest"
        required: true
      responses:
        "202":
          description: The order is stored durably and will be processed.
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
            Location:
              $ref: "#/components/headers/Location"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "An item's price differs from the price list (`price` holds the current price), or the item has no price."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - operator
      tags:
        - Orders
  /orders/approvers:
    get:
      summary: "Lists the services that must approve each order, sorted by name."
      operationId: approvers
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_ApprovalsController.Approver_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/events:
    get:
      summary: "Lists the events of all services that follow a position, oldest first."
      description: |-
        Lists the events of all services that follow a position, oldest first. It returns what the live feed would send to the caller. Repeat the request with the returned position while `more` is true, even if a page is empty.

        A page ends before its limit after 1 MB of events, or once up to 2,000 entries of the journal are read. It is
        empty if none of those entries matches.
      operationId: eventPage
      parameters:
        - name: after
          in: query
          description: "the position of the previous page, or the id of a server-sent event of the live feed, which is not the id of its CloudEvent. Omit it to begin with the oldest retained event"
          schema:
            type: string
        - name: types
          in: query
          description: "a comma-separated list of event types: `order.placed.v2` for one version, `order.placed` for all versions, or a wildcard such as `order.*`. An entry that can match no new event is refused"
          schema:
            type: string
        - name: subject
          in: query
          description: only events whose subject is this id
          schema:
            type: string
        - name: order
          in: query
          description: only events that belong to the order with this id
          schema:
            type: string
        - $ref: "#/components/parameters/limit"
      responses:
        "200":
          description: The next events.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EventPage"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "410":
          description: "The journal no longer has the position, so events may be missing."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
        - bearer:
            - warren-listener
      tags:
        - Orders
  /orders/searches:
    get:
      summary: "Lists the audit log of searches: who searched, and which orders were returned."
      description: |-
        Lists the audit log of searches: who searched, and which orders were returned.

        The log does not have the search text. Its entries are deleted after `orders.search-retention`.
      operationId: searches
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_Searches.Searched_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Orders
  /orders/waiting:
    get:
      summary: "Lists the orders that have been waiting longer than usual, grouped by cause, longest wait first."
      description: |-
        Lists the orders that have been waiting longer than usual, grouped by cause, longest wait first.

        An open order is listed once it is older than `orders.usual-wait`. A cancelled order is listed if it
        waits for its credit release or refund, and has not changed for that long.
      operationId: waitingOrders
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_WaitingOrders.Group_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/waiting/resend:
    post:
      summary: Resends the pending request of up to 500 orders that are waiting for the given cause.
      description: Resends the pending request of up to 500 orders that are waiting for the given cause. Orders that have changed within `orders.usual-wait` are skipped.
      operationId: resendRequests
      parameters:
        - name: cause
          in: query
          required: true
          schema:
            $ref: "#/components/schemas/Wait"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderListsController.Resent"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/{id}:
    get:
      summary: Returns the current state of an order.
      description: Returns the current state of an order. A warehouse's token finds only confirmed orders.
      operationId: order
      parameters:
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The current state of the resource. The ETag header holds its version.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "304":
          description: The resource has not changed since the version in If-None-Match.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
        - bearer:
            - warren-warehouse
      tags:
        - Orders
  /orders/{id}/address:
    get:
      summary: Returns the delivery address of an order.
      description: |-
        Returns the delivery address of an order. The warehouse's role gets only that of an order to ship.

        The response is 503 while user-service, which stores the addresses, is unavailable. If a restore has lost the
        address, the response is 410 as after an erasure, and the address can be entered again.
      operationId: deliveryAddress
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The current address.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Address"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          description: "There is no such order, or it has no address."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "410":
          description: The address has been erased with its customer.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-warehouse
      tags:
        - Orders
    put:
      summary: "Replaces the delivery address of an order, or adds one, until the first shipment."
      description: |-
        Replaces the delivery address of an order, or adds one, until the first shipment. The country must stay the order's `deliveryCountry`, so an order with `ZZ` cannot get one. Repeating the request has no further effect. A customer cannot change the region or the postal code of an order that the shop's backend placed, because its tax may depend on them.

        A change publishes `order.address-changed.v1`, raises the order's `version` and sends no email.
      operationId: changeDeliveryAddress
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddressChange"
        required: true
      responses:
        "202":
          description: The order has this address.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The order has another version (`ORDER_CHANGED`), a shipment or no country, or is fulfilled or cancelled."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/{id}/approval:
    get:
      summary: "Returns the approvers that an order is waiting for, or that refused it."
      operationId: orderApproval
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApprovalsController.ApprovalView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/{id}/cancel:
    post:
      summary: "Cancels a whole order, and refunds all that remains of its payment."
      description: |-
        Cancels a whole order, and refunds all that remains of its payment. Repeating the request has no further effect. A customer can cancel a confirmed order only until its `cancellableUntil`.

        The request is refused if it would refund a shipped unit that has not come back, or what a return has
        withheld, unless an operator asks for that. To cancel only the open units, enter a return. The order keeps its
        shipments, its returns and its `fulfilledAt`, and shipped units do not go back into stock.
      operationId: cancelOrder
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CancellationController.Cancellation"
      responses:
        "202":
          description: The order is cancelled. Its credit is released and any payment is refunded asynchronously.
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The order has another version (`ORDER_CHANGED`), shipped units (`UNITS_SHIPPED`) or a return that withheld money (`REFUND_WITHHELD`), or the customer can no longer cancel it."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/{id}/events:
    get:
      summary: "Lists the events that an order has consumed and published (its timeline), oldest first."
      description: "Lists the events that an order has consumed and published (its timeline), oldest first. A customer does not get the answers of approvers."
      operationId: orderEvents
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_OrderEventView_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
      tags:
        - Orders
  /orders/{id}/fulfill:
    post:
      summary: "Ships a confirmed order or some of its units, which ends the customer's right to cancel it."
      description: |-
        Ships a confirmed order or some of its units, which ends the customer's right to cancel it. Hand over the goods only after this request has succeeded. With any field, it records a shipment, and the customer gets an email. Without a body, or with an empty object, it ships all open units and sends no email. A request with items needs an idempotency key.

        Only its key makes a request a repetition, which has no further effect. A key belongs to one order, and never
        expires. A request without a body, a key or a version can also be repeated. To state a version without recording
        a shipment, use `If-Match`.

        An order can have 50 shipments, and a request without a body still ships the rest after that. While
        payment-service is unavailable, a paid order cannot be shipped, and the response is 503.
      operationId: fulfillOrder
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ShipmentsController.NewShipment"
      responses:
        "202":
          description: The units are marked as shipped. The order is fulfilled if none remain open.
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The order is not confirmed, is fulfilled already, has another version (`ORDER_CHANGED`), needs a version (`VERSION_REQUIRED`) or has fewer open units (`TOO_MANY_UNITS`), its payment has gone back or is disputed (`SHIPPING_HOLD`), or a service must be upgraded first (`CONSUMER_OUTDATED`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-warehouse
      tags:
        - Orders
  /orders/{id}/resend:
    post:
      summary: "Resends the request that the order is waiting on, with a new event id."
      operationId: resendRequest
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "202":
          description: The request will be published again.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: The order is not waiting for a reply.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/{id}/returns:
    post:
      summary: "Returns shipped units of a confirmed order, or cancels open ones."
      description: |-
        Returns shipped units of a confirmed order, or cancels open ones. What was paid for them is refunded asynchronously, as far as it remains of the payment. The request needs an idempotency key, and repeating it has no further effect.

        Shipping and fees are refunded only if their lines are named, and then in full and once. A tax line cannot be
        named, because it is refunded with the lines that it covers. An amount that the provider cannot represent is
        carried over to the next return, so returning every line refunds exactly the total.

        A key belongs to one order, and never expires. After 50 returns, each further one must take all remaining
        units of its lines. If nothing was shipped or withheld, the last open unit cannot be cancelled in this way: cancel
        the order instead.

        Support can only cancel open units of goods, and cannot set `refund`. While payment-service is
        unavailable, a paid order can have no return, and the response is 503.
      operationId: returnItems
      parameters:
        - name: Idempotency-Key
          in: header
          description: "A key that the client chooses so that it can retry safely. A repeated request with the same key is executed only once and returns the same resource. A refund with an amount, a return and a shipment with items require it."
          schema:
            type: string
            pattern: "^[!-~]{1,128}$"
            examples:
              - cart-4711
          required: true
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReturnsController.NewReturn"
        required: true
      responses:
        "202":
          description: "The return is recorded, and will be refunded."
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The order is not confirmed, has another version (`ORDER_CHANGED`) or has fewer such units (`TOO_MANY_UNITS`), the request needs `refund` (`REFUND_REQUIRED`), the payment has other unassigned money (`PAYMENT_CHANGED`), or a service must be upgraded first (`CONSUMER_OUTDATED`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/{id}/returns/preview:
    post:
      summary: "Calculates what a return would refund, and changes nothing."
      description: "Calculates what a return would refund, and changes nothing. It is 503 while payment-service is unavailable."
      operationId: previewReturn
      parameters:
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReturnsController.PlannedReturn"
        required: true
      responses:
        "200":
          description: The amounts.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReturnsController.ReturnPreview"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The order is not confirmed, or has fewer such units (`TOO_MANY_UNITS`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Orders
  /orders/{id}/shipments/{number}:
    put:
      summary: "Replaces the carrier, the tracking number and the tracking URL of a shipment."
      description: |-
        Replaces the carrier, the tracking number and the tracking URL of a shipment. The customer gets another email, unless the values are the same.

        A change publishes `order.shipment-corrected.v1`. The units of a shipment cannot be changed.
      operationId: correctShipment
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
        - name: number
          in: path
          required: true
          schema:
            type: integer
            format: int32
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ShipmentsController.NewTracking"
        required: true
      responses:
        "202":
          description: The shipment has the new values.
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The order has another version (`ORDER_CHANGED`), or a service must be upgraded first (`CONSUMER_OUTDATED`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-warehouse
      tags:
        - Orders
  /payments:
    get:
      summary: "Lists the payments that the caller may see, or the payment of one order."
      description: "Lists the payments that the caller may see, or the payment of one order. An order has no payment until it requests one."
      operationId: payments
      parameters:
        - $ref: "#/components/parameters/orderId"
        - name: needsSomebody
          in: query
          description: "only payments that need an operator: they are UNRESOLVED or DISPUTED, or their `owed` is not empty. Ignored if `orderId` is given"
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/userId"
        - name: from
          in: query
          description: "only payments that were captured on this day or later, the latest capture first"
          schema:
            type: string
            format: date
        - name: to
          in: query
          description: "only payments that were captured on this day or earlier, the latest capture first"
          schema:
            type: string
            format: date
        - name: zone
          in: query
          description: "the time zone of `from` and `to`, such as `Europe/Berlin`; UTC if omitted"
          schema:
            type: string
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_PaymentSummary_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
      tags:
        - Payments
  /payments/export:
    get:
      summary: "Exports the sales, refunds and chargebacks of a period as CSV, with one line for each tax rate."
      description: |-
        Exports the sales, refunds and chargebacks of a period as CSV, with one line for each tax rate. The file has every movement that was stored before the request. From an hour after the period's end, it never changes, except for what a restore has lost. It is streamed. If the export fails after it has begun, the connection is closed before the response is complete.

        The columns are `type`, `time`, `order_id`, `reference`, `country`,
        `payment_id`, `provider_reference`, `status`, `currency`, `tax_rate`, `net`,
        `tax` and `gross`. `provider_reference` is the provider's id of the payment, refund or dispute.
        An order that a restore has lost has no reference, country or tax, and a lost payment has no `payment_id`.
        Payments of Stripe's other mode are left out.

        Sales come first, then refunds and repayments, then chargebacks, and then reversals, each oldest first. A line
        has the time at which the shop learned of the movement, and the status that it had then. A `sale` is
        `CAPTURED`, even if its order was cancelled. A `refund` is `PENDING` or `SUCCEEDED`, and
        is not listed again when it succeeds. A `repayment` is `REPAID`, and a `chargeback` is
        `LOST`. A `reversal` undoes the line with the same `provider_reference`. It is `FAILED`
        or `CANCELLED` for a refund. It is `REVERSED` for a chargeback, and for the lines of a lost order
        whose payment a repeated checkout has adopted.

        A movement that a restore has lost returns with Stripe's time, if Stripe still has its event, which it keeps
        for 30 days. Refunds without a date are left out, and times are approximate for payments and chargebacks from
        before the shop recorded such times. Near midnight, the provider can show another day.

        The response is 503 with `Retry-After` while the instance runs four other exports, while the ledger is
        still being filled for the period after an upgrade or a restore, or while new entries wait for order-service.

        A reference that a spreadsheet would turn into a formula, a date or another number gets an apostrophe in
        front, as does one that begins with an apostrophe. So does a formula after a semicolon or a vertical bar. Amounts
        have a decimal point, so import the file with English number formats.
      operationId: exportPayments
      parameters:
        - name: from
          in: query
          description: the first day
          required: true
          schema:
            type: string
            format: date
        - name: to
          in: query
          description: the last day
          required: true
          schema:
            type: string
            format: date
        - name: zone
          in: query
          description: "the time zone of the days and of the file's times, such as `Europe/Berlin`; UTC if omitted"
          schema:
            type: string
      responses:
        "200":
          description: "The file, which begins with a header line."
          content:
            text/csv:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-reader
      tags:
        - Payments
  /payments/refunds:
    get:
      summary: "Lists refunds, including those of cancellations and those that were made at the provider."
      description: |-
        Lists refunds, including those of cancellations and those that were made at the provider. Refunds without a date come last, and belong to no range of days.

        To add up the money that went back through the provider, count `PENDING` and `SUCCEEDED`.
        `ASKED` is not confirmed by the provider yet, but may exist there. `REPAID` was paid outside the
        provider. `FAILED`, `REPLACED`, `WITHDRAWN` and `CANCELLED` moved no money. A status can
        change after weeks. A lost dispute is not a refund.

        The provider can show another day for a refund, so match its reports by `reference`.
      operationId: refunds
      parameters:
        - name: from
          in: query
          description: only refunds that were created on this day or later
          schema:
            type: string
            format: date
        - name: to
          in: query
          description: only refunds that were created on this day or earlier
          schema:
            type: string
            format: date
        - name: zone
          in: query
          description: "the time zone of `from` and `to`, such as `Europe/Berlin`; UTC if omitted"
          schema:
            type: string
        - name: undated
          in: query
          description: only refunds from before the shop recorded their dates
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_RefundSummary_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
      tags:
        - Payments
  /payments/{id}:
    get:
      summary: Returns a payment.
      operationId: payment
      parameters:
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The current state of the resource. The ETag header holds its version.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentSummary"
        "304":
          description: The resource has not changed since the version in If-None-Match.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
        - bearer:
            - warren-reader
      tags:
        - Payments
  /payments/{id}/decisions:
    post:
      summary: "Settles money that the payment owes, but that may have gone back already in another way."
      description: "Settles money that the payment owes, but that may have gone back already in another way. The refund is sent, and the rest of the item is no longer owed. A refund of zero closes the item without paying."
      operationId: decideOnOwedMoney
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentController.NewDecision"
        required: true
      responses:
        "202":
          description: "The decision is recorded, and its refund will be requested."
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentSummary"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The item needs no decision now, the refund exceeds it, the request has no version (`VERSION_REQUIRED`), or the payment has another one (`PAYMENT_CHANGED`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Payments
  /payments/{id}/method:
    put:
      summary: "Tries another payment method after one failed, or instead of completing an authentication."
      description: "Tries another payment method after one failed, or instead of completing an authentication. A payment allows five attempts in total, including the one with the order's method, and a declined method that is sent again counts as one. If the new method is unusable, the customer can still complete the earlier authentication. The order shows the method that paid. Link and bank debits need a mandate, so send them in a ConfirmationToken, or save them with a SetupIntent first."
      operationId: chooseMethod
      parameters:
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentController.OtherMethod"
        required: true
      responses:
        "202":
          description: The method will be charged.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentSummary"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: The payment is not waiting for another method.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - operator
      tags:
        - Payments
  /payments/{id}/refunds:
    post:
      summary: Refunds all or part of a payment without naming units.
      description: "Refunds all or part of a payment without naming units. Requests with the same idempotency key create at most one refund. The order is not cancelled, but it is held while such refunds cover its open units, and each later return must state its refund. The key of a partial refund cannot be used again without its amount. Once a payment has 50 refunds besides those of returns, this request can only refund all that remains."
      operationId: refundPayment
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentController.NewRefund"
        required: true
      responses:
        "202":
          description: The refund will be requested.
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentSummary"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The amount exceeds what remains, the payment cannot be refunded in its current status (for example, it is disputed), the idempotency key was used for a different amount, or the payment has another version or remaining amount than expected (`PAYMENT_CHANGED`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Payments
  /payments/{id}/repaid:
    post:
      summary: "Records that the customer received the money of the failed refunds another way, such as by bank transfer."
      description: "Records that the customer received the money of the failed refunds another way, such as by bank transfer. This also applies to what a cancelled order is owed, if that has the action `REPAID`. No money moves."
      operationId: recordRepayment
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentController.PaymentVersion"
          '*/*':
            schema:
              $ref: "#/components/schemas/PaymentController.PaymentVersion"
      responses:
        "202":
          description: The repayment is recorded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentSummary"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The payment owes the customer no failed or cancelled refund, or has another version (`PAYMENT_CHANGED`). The request needs a version unless the payment has only ever owed one whole refund (`VERSION_REQUIRED`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Payments
  /payments/{id}/retry:
    post:
      summary: Retries a payment that is UNRESOLVED or REFUND_FAILED.
      description: "Retries a payment that is UNRESOLVED or REFUND_FAILED. For an UNRESOLVED payment, the call to the provider is repeated with the same idempotency key. First check in the provider's records that the key has not expired or that the call was never carried out; otherwise the customer may be charged or refunded twice. With Stripe, a refund is sent only if Stripe does not have it. Stripe replays a 500 for 24 hours, so wait that long after the first one, which the log shows as `outcome unknown`. If the reason is EARLIER_PAYMENT_RETURNED or EARLIER_PAYMENT_MISMATCH, the retry accepts the earlier payment with its refunds, or charges a repeated checkout if nothing remains of that payment. For REFUND_FAILED, one new refund replaces all failed ones. If a dispute prevents it, it fails too, so retry once the dispute is won. Stripe cannot refund some payments, such as a Boleto or a SEPA debit after 180 days. Pay those another way, and record that with `repaid`."
      operationId: retryPayment
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentController.PaymentVersion"
          '*/*':
            schema:
              $ref: "#/components/schemas/PaymentController.PaymentVersion"
      responses:
        "202":
          description: The retry is accepted. Poll the URL in the Location header for the result.
          headers:
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The payment is not UNRESOLVED and has no failed refund, or has another version (`PAYMENT_CHANGED`). The retry needs a version if other money has gone back that may have paid for the failed refund (`VERSION_REQUIRED`)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Payments
  /prices:
    get:
      summary: Lists prices in the order in which they were set.
      description: Lists prices in the order in which they were set. Customers get the current prices; support and operators also get past and future ones.
      operationId: prices
      parameters:
        - name: sku
          in: query
          schema:
            pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
            type: string
            minLength: 1
            maxLength: 64
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_Price_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Prices
    post:
      summary: Sets the prices of the SKUs in the request.
      description: |-
        Sets the prices of the SKUs in the request. Other SKUs and existing orders do not change.

        A price without a name or a tax rate inherits it from the SKU's stored prices in the same currency, preferring
        those of the same period. In a new currency, it inherits only the name. To remove a name or a rate, delete the
        SKU and add it again.

        Changes apply to new orders at once. Only when the list gets its first price or loses its last can other
        instances take a second to notice.
      operationId: setPrices
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PriceController.NewPrices"
        required: true
      responses:
        "204":
          description: The prices are saved.
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "`PRICES_MISSING`: a stored price would be removed, so send `missing`. `TAX_RATE_REQUIRED`: a price has no tax rate, although others in its currency have one. `CONFLICT`: validity periods overlap, one does not end after it starts, or a price has no tax rate and replaces prices with different ones. No price was changed."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Prices
    delete:
      summary: Removes all prices of a SKU from the price list.
      operationId: removePrices
      parameters:
        - name: sku
          in: query
          required: true
          schema:
            pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
            type: string
            minLength: 1
            maxLength: 64
      responses:
        "204":
          description: The SKU is no longer in the price list.
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Prices
  /prometheus:
    get:
      operationId: metrics
      security:
        - bearer:
            - operator
      summary: Returns all metrics in the Prometheus text format.
      responses:
        "200":
          description: The current metrics.
          content:
            text/plain:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      tags:
        - Management
  /registry:
    get:
      summary: Streams the list of live instances as server-sent events.
      description: "Streams the list of live instances as server-sent events. Each event contains the whole list, in the format of `GET /services`. An event is sent on connection, after each change, and every 15 seconds."
      operationId: watchRegistry
      parameters:
        - name: name
          in: query
          description: Only instances of the service with this name.
          schema:
            type: string
        - name: healthy
          in: query
          description: Whether to omit instances that are not ready or are suspect (their heartbeat is overdue).
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: The event stream. It stays open until either side closes it or the token expires.
          content:
            text/event-stream:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-registrant
      tags:
        - Management
  /registry/{name}:
    put:
      summary: "Registers an instance, or renews its lease."
      description: "Registers an instance, or renews its lease. The gateway then forwards requests for the service's name as a path, and for every path below it, to the service. The lease expires after three missed renewals or after `messaging.registry.expiry`, whichever is longer. While the broker is unavailable, renewals return 503 and no lease expires. A proxy that passes the registration on must be trusted. If the gateways serve HTTPS, the instance must too, with a trusted certificate for the service's name or its address. The instance gets the `Authorization` header only on its own paths, and not below `/services`. Browsers run its scripts only if a routing rule forwards the request and the response has its own `Content-Security-Policy`."
      operationId: registerInstance
      parameters:
        - name: name
          in: path
          description: The service name. A token with the registrant role must have this name as its subject.
          required: true
          schema:
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Registration"
        required: true
      responses:
        "200":
          description: The instance is registered.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Lease"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The name is a built-in path or is used by another service (NAME_TAKEN), or the service has reached its limit of instances (TOO_MANY_INSTANCES)."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-registrant
      tags:
        - Management
  /registry/{name}/{id}:
    delete:
      summary: Deregisters an instance immediately.
      operationId: leaveRegistry
      parameters:
        - name: name
          in: path
          required: true
          schema:
            type: string
        - $ref: "#/components/parameters/id"
      responses:
        "204":
          description: The instance is deregistered.
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-registrant
      tags:
        - Management
  /schemas:
    get:
      summary: Lists all JSON Schemas.
      operationId: schemas
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_SchemaController.EventSchema_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security: []
      tags:
        - Documents
  /schemas/{type}:
    get:
      summary: Returns the JSON Schema (2020-12) of one event type.
      description: Returns the JSON Schema (2020-12) of one event type. It can only gain optional fields.
      operationId: schema
      parameters:
        - name: type
          in: path
          required: true
          schema:
            type: string
      responses:
        "200":
          description: The JSON Schema.
          content:
            application/schema+json:
              schema:
                type: object
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security: []
      tags:
        - Documents
  /services:
    get:
      summary: Lists the live instances of all services in the service registry.
      operationId: services
      parameters:
        - name: healthy
          in: query
          description: Whether to omit instances that are not ready or are suspect (their heartbeat is overdue).
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_ServicesController.LiveInstance_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-registrant
      tags:
        - Services
  /services/{name}:
    get:
      summary: Lists the live instances of one service.
      operationId: instances
      parameters:
        - name: name
          in: path
          required: true
          schema:
            type: string
        - name: healthy
          in: query
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_ServicesController.LiveInstance_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
        - bearer:
            - warren-registrant
      tags:
        - Services
  /simulated-provider:
    get:
      summary: Returns the fault injection settings of the simulated payment provider.
      operationId: switches
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SimulatedProviderController.SwitchesBody"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Simulated provider
    put:
      summary: Replaces all fault injection settings of the simulated payment provider.
      description: "Replaces all fault injection settings of the simulated payment provider. They apply to the instance that handles the request, until it stops."
      operationId: setSwitches
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SimulatedProviderController.SwitchesBody"
        required: true
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SimulatedProviderController.SwitchesBody"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Simulated provider
  /traces/{traceId}:
    get:
      summary: Returns the spans of one trace that the live instances still hold in memory.
      description: "Returns the spans of one trace that the live instances still hold in memory. With `local=true`, only this instance's spans are returned. An unknown trace has no spans. Instances that were registered over HTTP or discovered in Kubernetes are not asked. One that fails, is too slow or sends more than 10 MB is listed as missing."
      operationId: trace
      parameters:
        - $ref: "#/components/parameters/traceId"
        - name: local
          in: query
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: The spans that were found.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trace"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Traces
  /users:
    get:
      summary: Lists the users that the caller may see.
      operationId: users
      parameters:
        - name: email
          in: query
          description: "only the users with this whole email address, whatever its case. Several users can share one"
          schema:
            type: string
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_UserView_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - operator
      tags:
        - Users
    post:
      summary: "Registers a user, with or without a credit limit."
      description: "Registers a user, with or without a credit limit. Requests from one caller with the same idempotency key register at most one user."
      operationId: registerUser
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewUser"
        required: true
      responses:
        "201":
          description: The user is registered.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
            Location:
              $ref: "#/components/headers/Location"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Users
  /users/{id}:
    get:
      summary: Returns a user and the user's available credit.
      operationId: user
      parameters:
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The current state of the resource. The ETag header holds its version.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserView"
        "304":
          description: The resource has not changed since the version in If-None-Match.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "410":
          description: The user was erased.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Users
    delete:
      summary: Erases a user's personal data in all services.
      description: "Erases a user's personal data in all services. The account remains without personal data. Repeating the request has no further effect. It is refused while an order, a delivery, a refund or a dispute is open, and returns 503 if that cannot be checked. Afterwards, the user and the addresses of their orders return 410, and their list of orders returns 404. An order whose credit is not yet reserved is cancelled with UNKNOWN_USER. A new order with an address or a total of zero returns 400."
      operationId: eraseUser
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
        - name: force
          in: query
          description: "for operators: erases the user although something is open. Open orders then continue without an address, and their notifications fail"
          schema:
            type: boolean
      responses:
        "202":
          description: The data is erased in user-service. The other services erase their copies when they consume the event.
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: "The user has an open order, refund or dispute, or an order was placed or changed just now."
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - operator
      tags:
        - Users
    patch:
      summary: "Changes a user's name, email address or both."
      description: "Changes a user's name, email address or both. With `If-Match`, the change is applied only if the user still has that version."
      operationId: changeUser
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UserPatch"
        required: true
      responses:
        "200":
          description: The updated user.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "410":
          description: The user was erased.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - operator
      tags:
        - Users
  /users/{id}/credit-limit:
    put:
      summary: Sets a user's credit limit.
      description: |-
        Sets a user's credit limit. A limit below the reserved amount leaves existing reservations in place but allows no new ones. Orders that were placed without a limit do not count against it.

        A limit of zero allows only free orders. The currency can change only while nothing is reserved, and the user
        has no limit or one of zero.
      operationId: changeCreditLimit
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Money"
        required: true
      responses:
        "200":
          description: The updated user.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: The limit is not in the currency of the user's credit.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "410":
          description: The user was erased.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Users
    delete:
      summary: Removes a user's credit limit.
      description: Removes a user's credit limit. Existing reservations stay until their orders are paid or cancelled.
      operationId: removeCreditLimit
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The updated user.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserView"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "410":
          description: The user was erased.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: The resource has changed and no longer matches If-Match. Read it again.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - operator
      tags:
        - Users
  /users/{id}/export:
    get:
      summary: Returns the shop's data about a customer.
      description: |-
        Returns the shop's data about a customer. If a service is unavailable, the response is 503 and never a part.

        An instance builds one export at a time. Another request waits for up to 5 seconds, and then gets 503.
      operationId: exportUser
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: The customer's data.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CustomerData"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: One of the lists exceeds 8 MB. Read the lists in pages instead.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "410":
          description: The user was erased.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - operator
      tags:
        - Users
  /users/{id}/notes:
    get:
      summary: Lists the support notes on all of a user's orders.
      operationId: notes
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Page_Notes.Note_"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Users
    post:
      summary: Adds a support note to one of the user's orders.
      description: Adds a support note to one of the user's orders. The note is deleted when the user is erased. Requests from one caller with the same idempotency key add at most one note.
      operationId: addNote
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NoteController.NewNote"
        required: true
      responses:
        "201":
          description: The note is saved.
          headers:
            Idempotent-Replayed:
              $ref: "#/components/headers/Idempotent-Replayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Notes.Note"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: The idempotency key was already used for a different request.
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Users
  /users/{id}/orders:
    get:
      summary: Returns a user and one page of that user's orders.
      description: "Returns a user and one page of that user's orders. If user-service does not reply in time, `user` is null and `degraded` is true."
      operationId: ordersOf
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The request succeeded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserOrders"
            application/cbor:
              schema:
                $ref: "#/components/schemas/UserOrders"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "502":
          $ref: "#/components/responses/BadGateway"
        "503":
          $ref: "#/components/responses/Unavailable"
        "504":
          $ref: "#/components/responses/GatewayTimeout"
      security:
        - bearer:
            - customer
        - bearer:
            - warren-support
        - bearer:
            - operator
      tags:
        - Users
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: "Each operation lists the roles that may call it; one of them is sufficient. When security is disabled, no token is required, and a service listens only on the loopback interface."
  parameters:
    id:
      name: id
      in: path
      required: true
      description: The ID of the resource.
      schema:
        type: string
        format: uuid
        pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        examples:
          - 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
    traceId:
      name: traceId
      in: path
      required: true
      description: "The ID of the trace, as shown in an order's timeline."
      schema:
        type: string
        pattern: "^[0-9a-f]{32}$"
        examples:
          - 4bf92f3577b34da6a3ce929d0e0e4736
    userId:
      name: userId
      in: query
      description: Returns only the items that belong to this user.
      schema:
        type: string
        format: uuid
        pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        examples:
          - 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
    orderId:
      name: orderId
      in: query
      description: Returns only the items that belong to this order.
      schema:
        type: string
        format: uuid
        pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        examples:
          - 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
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
        pattern: "^[A-Za-z0-9_-]{22}$"
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: "A key that the client chooses so that it can retry safely. A repeated request with the same key is executed only once and returns the same resource. A refund with an amount, a return and a shipment with items require it."
      schema:
        type: string
        pattern: "^[!-~]{1,128}$"
        examples:
          - cart-4711
    Prefer:
      name: Prefer
      in: header
      description: "With `wait=N`, the response is sent when the order is confirmed, is cancelled or waits for its customer or bank, or after at most N seconds. N counts up to 30. Check `status`, because the order can still be open. Behind a gateway, the wait ends half a second before the timeout in `X-Envoy-Expected-Rq-Timeout-Ms`, which is after 9.5 seconds with Warren's own. If that gateway could retry the request on another instance, the wait ends after 2.5 seconds by default. An instance does not wait while it stops, or while 2,000 requests wait in it. Fewer can wait if their orders have 10,000 lines together."
      schema:
        type: string
        examples:
          - wait=10
    If-Match:
      name: If-Match
      in: header
      description: "The ETag of the version that the client last read. If the resource has changed since then, the request fails with 412 and changes nothing."
      schema:
        type: string
        pattern: "^(\\*|(W/)?\"[!#-~]*\"( *, *(W/)?\"[!#-~]*\")*)$"
        examples:
          - '"3"'
    If-None-Match:
      name: If-None-Match
      in: header
      description: "The ETag of the version that the client has. If the resource is unchanged, the response is 304 without a body."
      schema:
        type: string
        pattern: "^(\\*|(W/)?\"[!#-~]*\"( *, *(W/)?\"[!#-~]*\")*)$"
        examples:
          - '"3"'
  headers:
    ETag:
      description: "The version of the resource, for If-Match and If-None-Match."
      schema:
        type: string
    Idempotent-Replayed:
      description: Present if an earlier request with the same idempotency key has created the resource.
      schema:
        type: string
        enum:
          - "true"
    Location:
      description: The path of the resource.
      schema:
        type: string
  responses:
    BadRequest:
      description: The request has an invalid or unknown parameter or field. `field` and `errors` identify it.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Unauthorized:
      description: The token is missing or invalid.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Forbidden:
      description: "The token does not permit this operation or one of its fields. While security is disabled, a request from a foreign page or for a foreign host name is refused."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NotFound:
      description: "The resource does not exist, or the caller is not allowed to see it."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NotAcceptable:
      description: The response is not available in any media type that the `Accept` header lists.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    BodyTooLarge:
      description: The request body is larger than 64 KB.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    UnsupportedMediaType:
      description: The `Content-Type` of the request is not supported. Send JSON or CBOR.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    TooManyRequests:
      description: The caller has exceeded a rate or connection limit.
      headers:
        Retry-After:
          description: The number of seconds to wait before retrying.
          schema:
            type: integer
            minimum: 1
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    HeadersTooLarge:
      description: The request headers are larger than 8 KB.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Internal:
      description: The service failed unexpectedly. An operator can find the request by its `X-Request-Id`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    BadGateway:
      description: "The request was forwarded to the service that handles this path, and that service failed."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    GatewayTimeout:
      description: The service that handles this path did not respond in time.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Unavailable:
      description: The service is temporarily unable to handle the request. Nothing was changed.
      headers:
        Retry-After:
          description: The number of seconds to wait before retrying.
          schema:
            type: integer
            minimum: 1
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
  schemas:
    Address:
      required:
        - name
        - line1
        - city
        - country
      type: object
      properties:
        name:
          type: string
        company:
          type: string
        line1:
          type: string
        line2:
          type: string
        postalCode:
          type: string
        city:
          type: string
        region:
          type: string
        country:
          type: string
        phone:
          type: string
      examples:
        - name: Ada Lovelace
          line1: Lindenstraße 12
          postalCode: "10969"
          city: Berlin
          country: DE
    AddressChange:
      required:
        - city
        - country
        - line1
        - name
      type: object
      properties:
        name:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: the name of the recipient
          minLength: 1
          maxLength: 200
        company:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        line1:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: the street and number
          minLength: 1
          maxLength: 200
        line2:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        postalCode:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        city:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        region:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: the state or province
          minLength: 1
          maxLength: 200
        country:
          pattern: ^(AD|AE|AF|AG|AI|AL|AM|AO|AQ|AR|AS|AT|AU|AW|AX|AZ|BA|BB|BD|BE|BF|BG|BH|BI|BJ|BL|BM|BN|BO|BQ|BR|BS|BT|BV|BW|BY|BZ|CA|CC|CD|CF|CG|CH|CI|CK|CL|CM|CN|CO|CR|CU|CV|CW|CX|CY|CZ|DE|DJ|DK|DM|DO|DZ|EC|EE|EG|EH|ER|ES|ET|FI|FJ|FK|FM|FO|FR|GA|GB|GD|GE|GF|GG|GH|GI|GL|GM|GN|GP|GQ|GR|GS|GT|GU|GW|GY|HK|HM|HN|HR|HT|HU|ID|IE|IL|IM|IN|IO|IQ|IR|IS|IT|JE|JM|JO|JP|KE|KG|KH|KI|KM|KN|KP|KR|KW|KY|KZ|LA|LB|LC|LI|LK|LR|LS|LT|LU|LV|LY|MA|MC|MD|ME|MF|MG|MH|MK|ML|MM|MN|MO|MP|MQ|MR|MS|MT|MU|MV|MW|MX|MY|MZ|NA|NC|NE|NF|NG|NI|NL|NO|NP|NR|NU|NZ|OM|PA|PE|PF|PG|PH|PK|PL|PM|PN|PR|PS|PT|PW|PY|QA|RE|RO|RS|RU|RW|SA|SB|SC|SD|SE|SG|SH|SI|SJ|SK|SL|SM|SN|SO|SR|SS|ST|SV|SX|SY|SZ|TC|TD|TF|TG|TH|TJ|TK|TL|TM|TN|TO|TR|TT|TV|TW|TZ|UA|UG|UM|US|UY|UZ|VA|VC|VE|VG|VI|VN|VU|WF|WS|XK|YE|YT|ZA|ZM|ZW)$
          type: string
          description: an ISO 3166-1 alpha-2 code
        phone:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        expectedVersion:
          type: integer
          description: the `version` that the order must have
          format: int64
      description: The new delivery address of an order. Each text has 1 to 200 characters.
      additionalProperties: false
      examples:
        - name: Ada Lovelace
          line1: Lindenstraße 12
          postalCode: "10969"
          city: Berlin
          country: DE
    AddressRequest:
      required:
        - city
        - country
        - line1
        - name
      type: object
      properties:
        name:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: the name of the recipient
          minLength: 1
          maxLength: 200
        company:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        line1:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: the street and number
          minLength: 1
          maxLength: 200
        line2:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        postalCode:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        city:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        region:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: the state or province
          minLength: 1
          maxLength: 200
        country:
          pattern: ^(AD|AE|AF|AG|AI|AL|AM|AO|AQ|AR|AS|AT|AU|AW|AX|AZ|BA|BB|BD|BE|BF|BG|BH|BI|BJ|BL|BM|BN|BO|BQ|BR|BS|BT|BV|BW|BY|BZ|CA|CC|CD|CF|CG|CH|CI|CK|CL|CM|CN|CO|CR|CU|CV|CW|CX|CY|CZ|DE|DJ|DK|DM|DO|DZ|EC|EE|EG|EH|ER|ES|ET|FI|FJ|FK|FM|FO|FR|GA|GB|GD|GE|GF|GG|GH|GI|GL|GM|GN|GP|GQ|GR|GS|GT|GU|GW|GY|HK|HM|HN|HR|HT|HU|ID|IE|IL|IM|IN|IO|IQ|IR|IS|IT|JE|JM|JO|JP|KE|KG|KH|KI|KM|KN|KP|KR|KW|KY|KZ|LA|LB|LC|LI|LK|LR|LS|LT|LU|LV|LY|MA|MC|MD|ME|MF|MG|MH|MK|ML|MM|MN|MO|MP|MQ|MR|MS|MT|MU|MV|MW|MX|MY|MZ|NA|NC|NE|NF|NG|NI|NL|NO|NP|NR|NU|NZ|OM|PA|PE|PF|PG|PH|PK|PL|PM|PN|PR|PS|PT|PW|PY|QA|RE|RO|RS|RU|RW|SA|SB|SC|SD|SE|SG|SH|SI|SJ|SK|SL|SM|SN|SO|SR|SS|ST|SV|SX|SY|SZ|TC|TD|TF|TG|TH|TJ|TK|TL|TM|TN|TO|TR|TT|TV|TW|TZ|UA|UG|UM|US|UY|UZ|VA|VC|VE|VG|VI|VN|VU|WF|WS|XK|YE|YT|ZA|ZM|ZW)$
          type: string
          description: an ISO 3166-1 alpha-2 code
        phone:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
      description: A delivery address. Each text has 1 to 200 characters.
      additionalProperties: false
      examples:
        - name: Ada Lovelace
          line1: Lindenstraße 12
          postalCode: "10969"
          city: Berlin
          country: DE
    ApprovalsController.ApprovalView:
      required:
        - awaiting
        - refusedBy
        - refusalCode
      type: object
      properties:
        awaiting:
          type: array
          description: the approvers that the order is waiting for
          items:
            type: string
        refusedBy:
          type: array
          description: "the approver that refused the order, or those that had not answered at its deadline"
          items:
            type: string
        refusalCode:
          type:
            - string
            - "null"
          description: "the approver's code, or `timeout`; null unless the order was refused"
      description: The state of an order's approval.
      examples:
        - awaiting: []
          refusedBy:
            - stock
          refusalCode: out-of-stock
    ApprovalsController.Approver:
      required:
        - name
        - running
      type: object
      properties:
        name:
          type: string
        running:
          type: boolean
          description: whether the registry has an instance of it
      description: A service that must approve each order.
      examples:
        - name: stock
          running: true
    Audit.Action:
      type: string
      enum:
        - REDRIVEN
        - EDITED
        - DISCARDED
        - ERASED
        - RESTORED
    Audit.Entry:
      required:
        - action
        - byWhom
        - note
        - at
      type: object
      properties:
        action:
          $ref: "#/components/schemas/Audit.Action"
        byWhom:
          type: string
        note:
          type:
            - string
            - "null"
        at:
          type: string
          format: date-time
    CancellationController.Cancellation:
      type: object
      properties:
        expectedVersion:
          type: integer
          description: the `version` that the order must have
          format: int64
        refundShipped:
          type: boolean
          description: "true to refund the shipped units that have not come back, too; only for operators"
        refundWithheld:
          type: boolean
          description: "true to refund what the order's returns have withheld, too; only for operators"
      description: A cancellation.
      additionalProperties: false
      examples:
        - expectedVersion: 3
    CancellationReason:
      type: string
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
    Channel:
      type: string
      description: "How a notification is delivered. With `record`, it is only stored in the database and not sent."
      enum:
        - email
        - record
    ChargeView:
      required:
        - line
        - kind
        - amount
        - refunded
      type: object
      properties:
        line:
          type: integer
          description: the number of the line; the charges follow the goods
          format: int32
        kind:
          type: string
          description: "`SHIPPING`, `FEE` or `TAX`"
        name:
          type: string
        amount:
          $ref: "#/components/schemas/Money"
        discount:
          $ref: "#/components/schemas/Money"
        taxRate:
          $ref: "#/components/schemas/ExactRate"
        covers:
          type: array
          description: the numbers of the lines on which a tax is levied; omitted for the other kinds
          items:
            type: integer
            format: int32
        refunded:
          type: boolean
          description: "whether a return has included the shipping or fee. Always false for a tax, which is refunded with the lines that it covers"
      description: "A line for shipping, a fee or added tax."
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
          description: "The event type, such as `order.confirmed.v1`."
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
          description: "The event's fields, which `GET /schemas/{type}` describes."
    Code:
      type: string
      description: "A stable, machine-readable error code."
      pattern: "^[A-Z][A-Z_]*$"
      examples:
        - INVALID_VALUE
    CustomerData:
      required:
        - user
        - addresses
        - orders
        - payments
        - notifications
      type: object
      properties:
        user:
          $ref: "#/components/schemas/UserView"
        addresses:
          type: array
          description: "every delivery address, including those that were corrected"
          items:
            $ref: "#/components/schemas/Address"
        notes:
          type: array
          description: support's notes; returned only to operators
          items:
            $ref: "#/components/schemas/Notes.Note"
        orders:
          type: array
          description: all of the customer's items of `GET /orders`
          items:
            $ref: "#/components/schemas/OrderView"
        payments:
          type: array
          description: all of the customer's items of `GET /payments`
          items:
            $ref: "#/components/schemas/PaymentSummary"
        notifications:
          type: array
          description: all of the customer's items of `GET /notifications`
          items:
            $ref: "#/components/schemas/NotificationSummary"
      description: The shop's data about one customer.
      examples:
        - user:
            id: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            name: Ada Lovelace
            email: ada@example.org
            credit:
              limit:
                amount: "500.00"
                currency: EUR
              reserved:
                amount: "64.40"
                currency: EUR
              available:
                amount: "435.60"
                currency: EUR
          addresses:
            - name: Ada Lovelace
              line1: Lindenstraße 12
              postalCode: "10969"
              city: Berlin
              country: DE
          orders:
            - id: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
              version: 1
              items:
                - line: 1
                  sku: TEA-DARJEELING-250G
                  quantity: 3
                  unitPrice:
                    amount: "12.50"
                    currency: EUR
                  taxRate: "0.07"
                  amount:
                    amount: "37.50"
                    currency: EUR
                  shipped: 0
                  cancelled: 0
                  returned: 0
                - line: 2
                  sku: TEAPOT-CAST-IRON
                  quantity: 1
                  unitPrice:
                    amount: "26.90"
                    currency: EUR
                  taxRate: "0.19"
                  amount:
                    amount: "26.90"
                    currency: EUR
                  shipped: 0
                  cancelled: 0
                  returned: 0
              total:
                amount: "64.40"
                currency: EUR
              paymentMethod: pm_card_visa
              deliveryCountry: DE
              status: PLACED
              reason: null
              cancelledByStaff: false
              settled: false
              waitingFor: credit
              deadline: "2026-01-31T12:05:00.123Z"
              placedAt: "2026-01-31T12:00:00.123Z"
              updatedAt: "2026-01-31T12:00:00.123Z"
              fulfilledAt: null
          payments:
            - id: 019b2f51-0a1e-7b41-8f02-5d7c9e3a1b64
              orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
              amount:
                amount: "64.40"
                currency: EUR
              status: CAPTURED
              reason: null
              providerReference: sim_019b2f510a3f7c55
              requestedAt: "2026-01-31T12:00:00.151Z"
              updatedAt: "2026-01-31T12:00:00.163Z"
              action: null
              actionUrl: null
              until: null
              refunds: []
              disputes: []
              captureReference: sim_019b2f510a3f7c55
              declineReason: null
              actionType: null
              clientSecret: null
              capturedAt: "2026-01-31T12:00:00.163Z"
              version: 2
              remaining:
                amount: "64.40"
                currency: EUR
              unassigned:
                amount: "0.00"
                currency: EUR
              owed: []
              mode: TEST
          notifications: []
    DeadLetter.Status:
      type: string
      enum:
        - PARKED
        - REDRIVEN
        - HANDLED
        - DISCARDED
    DeadLetterEdit:
      required:
        - version
      type: object
      properties:
        version:
          type: integer
          description: The version of the dead letter that you read. The edit is rejected if the version has changed.
          format: int32
        body:
          type: string
          description: "The new message body, as text."
        bodyBase64:
          type: string
          description: "The new message body, in Base64. Use it instead of `body` for binary content."
        messageId:
          pattern: "^(?:[!-~]{1,255})$"
          type: string
        type:
          pattern: "^(?:[!-~]{1,255})$"
          type: string
        contentType:
          pattern: "^(?:[!-~]{1,255})$"
          type: string
        headers:
          maxProperties: 1000
          type: object
          additionalProperties:
            type: string
          description: The headers to set. A null value removes the header.
      description: Changes to the message of a dead letter. Omitted fields keep their values.
      additionalProperties: false
      examples:
        - version: 1
          type: user.credit-reserved.v1
    DeadLetterView:
      required:
        - id
        - messageId
        - type
        - reason
        - handler
        - attempts
        - firstFailedAt
        - lastFailedAt
        - status
        - version
        - correlationId
        - contentType
        - headers
        - body
        - bodyBase64
        - bodySize
        - deeds
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        messageId:
          type: string
        type:
          type:
            - string
            - "null"
          description: "The type of the message, or null if it has none."
        reason:
          type: string
        handler:
          type: string
        attempts:
          type: integer
          format: int64
        firstFailedAt:
          type: string
          format: date-time
        lastFailedAt:
          type: string
          format: date-time
        status:
          $ref: "#/components/schemas/DeadLetter.Status"
        version:
          type: integer
          format: int32
        correlationId:
          type:
            - string
            - "null"
          description: "The correlation ID of the message, or null if it has none."
        contentType:
          type:
            - string
            - "null"
          description: "The content type of the message, or null if it has none."
        headers:
          type: object
          additionalProperties: true
          description: "The message headers, sorted by name."
        body:
          type:
            - string
            - "null"
          description: "The message body as text, or null if it is not text. CBOR and Protobuf are shown as JSON. A large body is truncated to 64 KiB."
        bodyBase64:
          type:
            - string
            - "null"
          description: "The message body in Base64 if it is not text, otherwise null. A large body is truncated to 64 KiB."
        bodySize:
          type: integer
          description: "The size of the body in bytes, before it is truncated for this response."
          format: int64
        deeds:
          type: array
          description: "The audit log of actions on this dead letter, oldest first."
          items:
            $ref: "#/components/schemas/Audit.Entry"
      description: A dead letter with its message and audit log.
      examples:
        - id: 019b2f60-1f3a-7c06-b1d9-4a5e6f708192
          messageId: 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
          type: user.credit-reserved.v1
          reason: "'credit reserved' for order 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80 was rejected: there is no such order"
          handler: order-service
          attempts: 1
          firstFailedAt: "2026-01-31T12:16:41.530Z"
          lastFailedAt: "2026-01-31T12:16:41.530Z"
          status: PARKED
          version: 1
          contentType: application/json
          correlationId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          headers:
            cloudEvents:id: 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
            cloudEvents:type: user.credit-reserved.v1
          body: "{\"orderId\":\"019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80\",\"userId\":\"019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62\",\"amount\":{\"amount\":\"64.40\",\"currency\":\"EUR\"}}"
          bodyBase64: null
          bodySize: 143
          deeds: []
    DeadLetterView.Summary:
      required:
        - id
        - messageId
        - type
        - reason
        - handler
        - attempts
        - firstFailedAt
        - lastFailedAt
        - status
        - version
        - correlationId
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        messageId:
          type: string
        type:
          type:
            - string
            - "null"
          description: "The type of the message, or null if it has none."
        reason:
          type: string
        handler:
          type: string
        attempts:
          type: integer
          format: int64
        firstFailedAt:
          type: string
          format: date-time
        lastFailedAt:
          type: string
          format: date-time
        status:
          $ref: "#/components/schemas/DeadLetter.Status"
        version:
          type: integer
          format: int32
        correlationId:
          type:
            - string
            - "null"
          description: "The correlation ID of the message, or null if it has none."
      description: The summary of a dead letter that appears in lists.
      examples:
        - id: 019b2f60-1f3a-7c06-b1d9-4a5e6f708192
          messageId: 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
          type: user.credit-reserved.v1
          reason: "'credit reserved' for order 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80 was rejected: there is no such order"
          handler: order-service
          attempts: 1
          firstFailedAt: "2026-01-31T12:16:41.530Z"
          lastFailedAt: "2026-01-31T12:16:41.530Z"
          status: PARKED
          version: 1
          correlationId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
    DeadLettersController.ForecastView:
      required:
        - matching
        - handled
        - failing
        - summary
      type: object
      properties:
        matching:
          type: integer
          format: int64
        handled:
          type: integer
          format: int64
        failing:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: "The number of messages that would fail again, by failure reason."
        summary:
          type: string
      description: The predicted result of a redrive.
      examples:
        - matching: 415
          handled: 412
          failing:
            there is no such order: 3
          summary: "412 of 415 would be handled; 3 would fail again: there is no such order"
    DeclineReason:
      type: string
      description: "Why the last payment method failed. Every value is safe to show to the customer: a card that was reported as lost, stolen or fraudulent is just `DECLINED`. `INSUFFICIENT_FUNDS` includes an exceeded limit of the card. `INCORRECT_DETAILS` is a wrong number, expiry date, security code or postal code. After `PROCESSING_ERROR`, the same card may work. `METHOD_UNUSABLE` is a method that is unknown, used up, not enabled, saved for another user or without a mandate, or a card that does not support the purchase or currency."
      enum:
        - DECLINED
        - INSUFFICIENT_FUNDS
        - EXPIRED_CARD
        - INCORRECT_DETAILS
        - AUTHENTICATION_FAILED
        - PROCESSING_ERROR
        - METHOD_UNUSABLE
    Dispute:
      required:
        - reference
        - amount
        - until
        - outcome
        - status
        - readAt
        - refundable
      type: object
      properties:
        reference:
          type: string
        amount:
          $ref: "#/components/schemas/Money"
        until:
          type: string
          description: the deadline for responding to the dispute at the payment provider
          format: date-time
        outcome:
          oneOf:
            - $ref: "#/components/schemas/PaymentStep.Outcome"
            - type: "null"
        status:
          type:
            - string
            - "null"
          description: "the provider's name for the state of the dispute, such as `under_review`; null if it is unknown"
        readAt:
          type:
            - string
            - "null"
          description: when the dispute was last read from the provider; null if that is unknown
          format: date-time
        refundable:
          type: boolean
          description: "whether the provider still accepts refunds of the payment, as it does during an inquiry"
      description: A chargeback or an inquiry that the customer opened with their bank.
    EventPage:
      type: object
      description: "A page of events, oldest first."
      properties:
        items:
          type: array
          description: The events on this page. May be empty even if there are more.
          items:
            $ref: "#/components/schemas/CloudEvent"
        position:
          type: string
          description: "The value to store, and to pass as `after` for the next page."
        more:
          type: boolean
          description: Whether to request the next page at once.
      required:
        - items
        - position
        - more
      examples:
        - items:
            - specversion: "1.0"
              id: 019b2f51-0c3a-7d52-9b84-7e1f0a2c4d63
              source: /order-service
              type: order.confirmed.v1
              subject: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              time: "2026-01-31T12:00:00.154Z"
              sequence: "3"
              correlationid: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              data:
                orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
                userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
                total:
                  amount: "64.40"
                  currency: EUR
          position: 4711-019b2f51-0c3a-7d52-9b84-7e1f0a2c4d63
          more: false
    ExactRate:
      type: string
      description: "A tax rate, as a decimal with at most six places, such as 0.19 or 0.08875."
      pattern: "^0(\\.[0-9]{1,6})?$"
      examples:
        - "0.19"
    FailedEmailsController.ResentEmails:
      required:
        - emails
        - to
        - nextFrom
      type: object
      properties:
        emails:
          type: integer
          description: "how many were queued, or in a dry run how many the whole period has"
          format: int64
        to:
          type: string
          description: "the end of the period, which is never in the future"
          format: date-time
        nextFrom:
          type:
            - string
            - "null"
          description: "null if the period is done; otherwise repeat the request with this as `from`, and with `to`"
          format: date-time
      description: The result of resending failed emails.
      examples:
        - emails: 12
          to: "2026-01-31T12:00:00Z"
          nextFrom: null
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
          description: "The path of the field, for example `items[0].quantity`."
        value:
          description: The rejected value. Omitted if it is personal data.
        code:
          $ref: "#/components/schemas/Code"
        message:
          type: string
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
      examples:
        - name: order-service
          status: UP
          details:
            messaging:
              name: order-service
              status: UP
    Instance.State:
      type: string
      enum:
        - UP
        - SUSPECT
    ItemView:
      required:
        - line
        - sku
        - quantity
        - unitPrice
        - taxRate
        - amount
        - shipped
        - cancelled
        - returned
      type: object
      properties:
        line:
          type: integer
          description: "the number of the line, from 1"
          format: int32
        sku:
          type: string
        name:
          type: string
          description: omitted if it is unknown
        quantity:
          type: integer
          format: int32
        unitPrice:
          $ref: "#/components/schemas/Money"
        taxRate:
          $ref: "#/components/schemas/ExactRate"
        discount:
          $ref: "#/components/schemas/Money"
        amount:
          $ref: "#/components/schemas/Money"
        shipped:
          type: integer
          description: "how many units were shipped, including those that were returned later"
          format: int32
        cancelled:
          type: integer
          description: "how many units were cancelled singly, before they were shipped"
          format: int32
        returned:
          type: integer
          description: how many of the shipped units were returned
          format: int32
      description: One line of goods.
    Lease:
      required:
        - id
        - address
        - renewSeconds
      type: object
      properties:
        id:
          type: string
          description: The instance ID. Use it to deregister the instance.
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        address:
          type: string
          description: The address to which the gateway sends requests for the instance.
        renewSeconds:
          type: integer
          format: int64
      description: The registration of an instance. It expires unless the instance renews it.
      examples:
        - id: 019b2f40-5c3b-7f6e-a1b2-c3d4e5f60719
          address: 127.0.0.1
          renewSeconds: 5
    Logger:
      type: object
      required:
        - configuredLevel
        - effectiveLevel
      properties:
        configuredLevel:
          type: string
          enum:
            - ALL
            - TRACE
            - DEBUG
            - INFO
            - WARN
            - ERROR
            - "OFF"
            - NOT_SPECIFIED
          description: "The level that is set on this logger, or NOT_SPECIFIED if none is set."
        effectiveLevel:
          type: string
          enum:
            - ALL
            - TRACE
            - DEBUG
            - INFO
            - WARN
            - ERROR
            - "OFF"
            - NOT_SPECIFIED
          description: "The level in effect, which is inherited from the nearest ancestor if this logger has none."
      examples:
        - configuredLevel: NOT_SPECIFIED
          effectiveLevel: INFO
    Mode:
      type: string
      description: Whether a payment moved real money. Stripe's sandbox and the simulated provider are `TEST`.
      enum:
        - LIVE
        - TEST
    Money:
      type: object
      description: "An amount in a currency, such as 12.50 EUR."
      required:
        - amount
        - currency
      properties:
        amount:
          type: string
          description: A decimal number with at most as many decimals as the currency. Responses always include all decimals.
          pattern: "^-?(0|[1-9][0-9]{0,14})(\\.[0-9]{1,4})?$"
        currency:
          type: string
          description: An ISO 4217 currency code.
          pattern: "^[A-Z]{3}$"
      examples:
        - amount: "12.50"
          currency: EUR
      additionalProperties: false
    NewUser:
      required:
        - email
        - name
      type: object
      properties:
        name:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        email:
          pattern: "^(?:[^\\x00-\\x20\\x7f-\\xa0@<>,;:\"()\\[\\]\\\\.]+(\\.[^\\x00-\\x20\\x7f-\\xa0@<>,;:\"()\\[\\]\\\\.]+)*@[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]([^\\x00-\\x2c\\x2e\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]*[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0])?(\\.[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]([^\\x00-\\x2c\\x2e\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]*[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0])?)*)$"
          type: string
          minLength: 1
          maxLength: 254
        creditLimit:
          $ref: "#/components/schemas/Money"
      description: The details of a user to register.
      additionalProperties: false
      examples:
        - name: Ada Lovelace
          email: ada@example.org
          creditLimit:
            amount: "500"
            currency: EUR
    NoteController.NewNote:
      required:
        - orderId
        - text
      type: object
      properties:
        orderId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        text:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 1000
      additionalProperties: false
      examples:
        - orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          text: The customer called. The email was in their spam folder.
    Notes.Note:
      required:
        - id
        - orderId
        - text
        - byWhom
        - at
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        orderId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        text:
          type: string
        byWhom:
          type: string
        at:
          type: string
          format: date-time
      description: A support note on an order. The customer cannot see it.
      examples:
        - id: 019b2f71-40d2-7c19-8e6a-3b5f7d9c1e08
          orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          text: The customer called. The email was in their spam folder.
          byWhom: support
          at: "2026-01-31T12:35:10.866Z"
    NotificationController.MailView:
      required:
        - subject
        - text
      type: object
      properties:
        subject:
          type: string
        text:
          type: string
      examples:
        - subject: Your order is confirmed
          text: "Hello Ada Lovelace, …"
    NotificationStatus:
      type: string
      description: The delivery status of a notification.
      enum:
        - WAITING_FOR_ADDRESS
        - SENDING
        - SENT
        - FAILED
        - SKIPPED
    NotificationSummary:
      required:
        - id
        - orderId
        - userId
        - channel
        - template
        - status
        - reason
        - sentAt
        - updatedAt
        - resendable
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        orderId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        userId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        channel:
          $ref: "#/components/schemas/Channel"
        template:
          type: string
          description: "the email template: order-confirmed, order-cancelled, order-shipped, payment-settling, refund-succeeded or refund-failed"
        status:
          $ref: "#/components/schemas/NotificationStatus"
        reason:
          type:
            - string
            - "null"
          description: why the notification failed; null unless it failed
        sentAt:
          type:
            - string
            - "null"
          description: when the notification was sent; null if it was not sent
          format: date-time
        updatedAt:
          type: string
          description: when the notification entered its current status
          format: date-time
        resendable:
          type: boolean
          description: whether staff can resend the email now
      description: A notification to a customer. It contains no name or email address.
      examples:
        - id: 019b2f51-0b52-7d18-a6c4-2e8f0b7d5a91
          orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
          channel: email
          template: order-confirmed
          status: SENT
          reason: null
          sentAt: "2026-01-31T12:00:00.214Z"
          updatedAt: "2026-01-31T12:00:00.214Z"
          resendable: true
    Occurrence.Direction:
      type: string
      enum:
        - RECEIVED
        - SAID
    OrderEventView:
      required:
        - id
        - type
        - direction
        - sequence
        - happenedAt
        - handledAt
        - traceId
      type: object
      properties:
        id:
          type: string
          description: the event id
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        type:
          type: string
          description: "the event type, whose first part identifies the service that published it"
        direction:
          $ref: "#/components/schemas/Occurrence.Direction"
        sequence:
          type: integer
          description: "the version of the order, credit reservation or payment that the event is about"
          format: int64
        happenedAt:
          type:
            - string
            - "null"
          description: "when the event occurred, according to its publisher; null if an external publisher gave no time"
          format: date-time
        handledAt:
          type: string
          description: when order-service consumed or published the event
          format: date-time
        traceId:
          type: string
          description: "the trace id, 32 hexadecimal digits"
        author:
          type: string
          description: "who overrode a price, changed the address, shipped, corrected a shipment or entered a return; returned only to support and operators"
      description: An event in an order's timeline.
      examples:
        - id: 019b2f51-091f-7c3e-a5d0-1b2c3d4e5f60
          type: user.credit-reserved.v1
          direction: RECEIVED
          sequence: 1
          happenedAt: "2026-01-31T12:00:00.127Z"
          handledAt: "2026-01-31T12:00:00.131Z"
          traceId: 4bf92f3577b34da6a3ce929d0e0e4736
    OrderListsController.Resent:
      required:
        - orders
        - more
      type: object
      properties:
        orders:
          type: integer
          format: int32
        more:
          type: boolean
          description: whether more orders are waiting; repeat the call to resend their requests
      examples:
        - orders: 415
          more: false
    OrderRequest:
      required:
        - items
        - userId
      type: object
      properties:
        userId:
          type: string
          description: "the id of a registered user, as returned by `POST /users`; the example's id is made up"
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        items:
          maxItems: 100
          minItems: 1
          type: array
          items:
            $ref: "#/components/schemas/OrderRequest.Item"
        paymentMethod:
          pattern: "^(?:[A-Za-z0-9_]{1,64})$"
          type: string
          description: "the payment provider's token, such as the ID of a Stripe ConfirmationToken or PaymentMethod; required unless the total is zero"
        deliveryCountry:
          pattern: ^(AD|AE|AF|AG|AI|AL|AM|AO|AQ|AR|AS|AT|AU|AW|AX|AZ|BA|BB|BD|BE|BF|BG|BH|BI|BJ|BL|BM|BN|BO|BQ|BR|BS|BT|BV|BW|BY|BZ|CA|CC|CD|CF|CG|CH|CI|CK|CL|CM|CN|CO|CR|CU|CV|CW|CX|CY|CZ|DE|DJ|DK|DM|DO|DZ|EC|EE|EG|EH|ER|ES|ET|FI|FJ|FK|FM|FO|FR|GA|GB|GD|GE|GF|GG|GH|GI|GL|GM|GN|GP|GQ|GR|GS|GT|GU|GW|GY|HK|HM|HN|HR|HT|HU|ID|IE|IL|IM|IN|IO|IQ|IR|IS|IT|JE|JM|JO|JP|KE|KG|KH|KI|KM|KN|KP|KR|KW|KY|KZ|LA|LB|LC|LI|LK|LR|LS|LT|LU|LV|LY|MA|MC|MD|ME|MF|MG|MH|MK|ML|MM|MN|MO|MP|MQ|MR|MS|MT|MU|MV|MW|MX|MY|MZ|NA|NC|NE|NF|NG|NI|NL|NO|NP|NR|NU|NZ|OM|PA|PE|PF|PG|PH|PK|PL|PM|PN|PR|PS|PT|PW|PY|QA|RE|RO|RS|RU|RW|SA|SB|SC|SD|SE|SG|SH|SI|SJ|SK|SL|SM|SN|SO|SR|SS|ST|SV|SX|SY|SZ|TC|TD|TF|TG|TH|TJ|TK|TL|TM|TN|TO|TR|TT|TV|TW|TZ|UA|UG|UM|US|UY|UZ|VA|VC|VE|VG|VI|VN|VU|WF|WS|XK|YE|YT|ZA|ZM|ZW|ZZ)$
          type: string
          description: "the destination country as an ISO 3166-1 alpha-2 code. If omitted, it is the country of the address, or else `ZZ` (unknown)"
        returnUrl:
          maxLength: 2000
          type: string
          description: "the page to which the customer returns after authenticating the payment. It must be allowed by `orders.return-urls`, and it must not contain personal data; the shop's default if omitted"
        reference:
          pattern: "^(?:[ -~]{1,64})$"
          type: string
          description: "your own cart or order number. It need not be unique, and it must not contain personal data"
        locale:
          pattern: "^(?:[A-Za-z]{2,3}([-_][A-Za-z]{4})?([-_]([A-Za-z]{2}|[0-9]{3}))?)$"
          type: string
          description: "the customer's language for emails, such as `de` or `de-DE`, in any case and also with underscores; the shop's if omitted"
        deliveryAddress:
          $ref: "#/components/schemas/AddressRequest"
        charges:
          maxItems: 10
          type: array
          description: "shipping, fees and added tax. They are numbered after the items, and there can be 100 lines in all. A customer's token cannot set them"
          items:
            $ref: "#/components/schemas/OrderRequest.Charge"
        discounts:
          maxItems: 51
          type: array
          description: an order with a discount can have 50 lines. A customer's token cannot set them
          items:
            $ref: "#/components/schemas/OrderRequest.Discount"
      description: The body of `POST /orders`.
      additionalProperties: false
      examples:
        - userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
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
          paymentMethod: pm_card_visa
          deliveryCountry: DE
    OrderRequest.Charge:
      required:
        - amount
        - kind
      type: object
      properties:
        kind:
          pattern: ^(?:SHIPPING|FEE|TAX)$
          type: string
          description: "`TAX` is a tax that is added to the prices, such as a sales tax"
          enum:
            - SHIPPING
            - FEE
            - TAX
        amount:
          $ref: "#/components/schemas/Money"
        name:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        taxRate:
          $ref: "#/components/schemas/ExactRate"
        covers:
          maxItems: 100
          type: array
          description: "only for a tax: the numbers of the lines on which it is levied, from 1; all items if omitted. The tax is spread over these lines by their amounts. They must not include tax, and the rates that are added to one line must sum to less than 1"
          items:
            maximum: 100
            minimum: 1
            type: integer
            format: int32
      description: A line that is not goods.
      additionalProperties: false
    OrderRequest.Discount:
      required:
        - amount
      type: object
      properties:
        amount:
          $ref: "#/components/schemas/Money"
        line:
          maximum: 100
          minimum: 1
          type: integer
          description: "the number of the line, from 1. If omitted, the discount is spread over all items. That happens after the discounts for lines, in proportion to what remains of each item. Each share is rounded down, and the remaining cents go to the largest remainders"
          format: int32
      description: A discount for one line or for the whole order.
      additionalProperties: false
    OrderRequest.Item:
      required:
        - quantity
        - sku
      type: object
      properties:
        sku:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 64
        quantity:
          maximum: 10000
          minimum: 1
          type: integer
          format: int32
        unitPrice:
          $ref: "#/components/schemas/Money"
        taxRate:
          $ref: "#/components/schemas/ExactRate"
        overridePrice:
          type: boolean
          description: "whether `unitPrice` applies instead of the price list. It needs an operator's token, and is an unknown field unless `orders.price-overrides` is true. The item then needs no price in the list, but gets the list's name and rate if it has one. An unsecured shop returns 403"
        name:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: "the name of the article. If omitted, it is the price list's. A customer's token cannot set it"
          minLength: 1
          maxLength: 200
      additionalProperties: false
    OrderStatus:
      type: string
      description: The status of an order.
      enum:
        - PLACED
        - CREDIT_RESERVED
        - CONFIRMED
        - CANCELLED
    OrderView:
      required:
        - version
        - id
        - userId
        - items
        - total
        - paymentMethod
        - deliveryCountry
        - status
        - reason
        - cancelledByStaff
        - settled
        - waitingFor
        - deadline
        - placedAt
        - updatedAt
        - fulfilledAt
      type: object
      properties:
        version:
          type: integer
          description: rises with each event of the order. Send it as `expectedVersion` with every change
          format: int64
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        userId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        items:
          type: array
          description: the goods
          items:
            $ref: "#/components/schemas/ItemView"
        total:
          $ref: "#/components/schemas/Money"
        paymentMethod:
          type: string
          description: "the payment provider's token, of the method that paid if the customer chose another one; `none` if the total is zero"
        deliveryCountry:
          type: string
          description: an ISO 3166-1 alpha-2 code; `ZZ` if the country is unknown
        status:
          $ref: "#/components/schemas/OrderStatus"
        reason:
          oneOf:
            - $ref: "#/components/schemas/CancellationReason"
            - type: "null"
        cancelledByStaff:
          type: boolean
          description: "whether support, an operator, an approver or the approval deadline cancelled the order"
        settled:
          type: boolean
          description: whether the order is confirmed or cancelled and no credit release or refund is pending
        waitingFor:
          type:
            - string
            - "null"
          description: "what the order is waiting for: `credit`, `approval`, `payment`, `customer`, `bank`, `credit release`, `refund` (or confirmation that nothing was charged) or `credit release and refund`; null once the order is settled"
        deadline:
          type:
            - string
            - "null"
          description: when the order times out and is cancelled; null once it is confirmed or cancelled
          format: date-time
        placedAt:
          type: string
          format: date-time
        updatedAt:
          type: string
          format: date-time
        fulfilledAt:
          type:
            - string
            - "null"
          description: "when the last open unit was shipped or cancelled singly, also if the order was cancelled later; otherwise null"
          format: date-time
        reference:
          type: string
          description: the reference that the order was placed with; omitted if there is none
        refusalCode:
          type: string
          description: "why an approver refused the order, such as `out-of-stock`, or `timeout` if it was not approved in time; otherwise omitted"
        confirmedAt:
          type: string
          description: "when the order was confirmed, also if it was cancelled later; omitted if it was not, or if the time was not recorded"
          format: date-time
        cancellableUntil:
          type: string
          description: "the time until which the customer can cancel the confirmed order; omitted if the order is not confirmed, has a shipment, is fulfilled or has a return that withheld money, or if the shop has no cancellation window"
          format: date-time
        shippingHold:
          $ref: "#/components/schemas/ShippingHold"
        cancelledBy:
          type: string
          description: the member of staff who cancelled the order; returned only to support and operators
        locale:
          type: string
          description: the customer's language; omitted if the order has none
        hasAddress:
          type: boolean
          description: true if the order was given a delivery address; otherwise omitted
        refusedSku:
          type: string
          description: the article that an approver named in its refusal; otherwise omitted
        charges:
          type: array
          description: "shipping, fees and added tax; omitted if there are none"
          items:
            $ref: "#/components/schemas/ChargeView"
        taxes:
          type: array
          description: "net, tax and gross for each rate; omitted if no rate is known and no tax is added. Lines whose amount is zero are in no row. Several added taxes on one line have the sum of their rates, or no rate if one of them has none"
          items:
            $ref: "#/components/schemas/TaxAmount"
        shipments:
          type: array
          description: omitted if there are none
          items:
            $ref: "#/components/schemas/ShipmentView"
        returns:
          type: array
          description: omitted if there are none
          items:
            $ref: "#/components/schemas/ReturnView"
      description: An order.
      examples:
        - id: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
          version: 1
          items:
            - line: 1
              sku: TEA-DARJEELING-250G
              quantity: 3
              unitPrice:
                amount: "12.50"
                currency: EUR
              taxRate: "0.07"
              amount:
                amount: "37.50"
                currency: EUR
              shipped: 0
              cancelled: 0
              returned: 0
            - line: 2
              sku: TEAPOT-CAST-IRON
              quantity: 1
              unitPrice:
                amount: "26.90"
                currency: EUR
              taxRate: "0.19"
              amount:
                amount: "26.90"
                currency: EUR
              shipped: 0
              cancelled: 0
              returned: 0
          total:
            amount: "64.40"
            currency: EUR
          paymentMethod: pm_card_visa
          deliveryCountry: DE
          status: PLACED
          reason: null
          cancelledByStaff: false
          settled: false
          waitingFor: credit
          deadline: "2026-01-31T12:05:00.123Z"
          placedAt: "2026-01-31T12:00:00.123Z"
          updatedAt: "2026-01-31T12:00:00.123Z"
          fulfilledAt: null
    Owed:
      required:
        - id
        - amount
        - cause
        - actions
      type: object
      properties:
        id:
          type: string
          description: "`return-NUMBER`, `cancellation`, or the key of a refund"
        amount:
          $ref: "#/components/schemas/Money"
        cause:
          $ref: "#/components/schemas/Owed.OwedCause"
        actions:
          type: array
          description: what an operator can do about it now; empty while it waits for something else
          items:
            $ref: "#/components/schemas/Owed.OwedAction"
      description: "Money that the shop owes the customer, and that is not on its way."
    Owed.OwedAction:
      type: string
      description: "A request to the payment: POST to `retry`, `repaid`, `refunds` or `decisions`."
      enum:
        - RETRY
        - REPAID
        - REFUND
        - DECIDE
    Owed.OwedCause:
      type: string
      description: "Why money is not paid. REFUND_FAILED: its refund failed. REFUND_UNKNOWN: the payment is UNRESOLVED. BALANCE_TOO_LOW: the provider waits for funds. DISPUTE: it waits for a dispute. EARLIER_REFUND: it waits for a refund that failed or is unknown. UNASSIGNED_MONEY: money without units went back after its return was entered. REFUND_WITHDRAWN: a dispute or another refund overtook its refund. REFUND_CANCELLED: its refund was cancelled at the provider. EARLIER_RELEASE: an earlier release of Warren held it back, so it may have been paid by hand. CLOSED_EARLIER: an operator closed it without paying, and the order was cancelled afterwards."
      enum:
        - REFUND_FAILED
        - REFUND_UNKNOWN
        - BALANCE_TOO_LOW
        - DISPUTE
        - EARLIER_REFUND
        - UNASSIGNED_MONEY
        - REFUND_WITHDRAWN
        - REFUND_CANCELLED
        - EARLIER_RELEASE
        - CLOSED_EARLIER
    Page_ApprovalsController.Approver_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ApprovalsController.Approver"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - name: stock
              running: true
          nextCursor: null
    Page_DeadLetterView.Summary_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          description: The items on this page. May be empty.
          items:
            $ref: "#/components/schemas/DeadLetterView.Summary"
        nextCursor:
          type:
            - string
            - "null"
          description: "The value to pass as `cursor` to get the next page. Always present, and null on the last page."
      description: One page of a list. Items are ordered newest first unless the operation specifies another order.
      examples:
        - items:
            - id: 019b2f60-1f3a-7c06-b1d9-4a5e6f708192
              messageId: 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
              type: user.credit-reserved.v1
              reason: "'credit reserved' for order 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80 was rejected: there is no such order"
              handler: order-service
              attempts: 1
              firstFailedAt: "2026-01-31T12:16:41.530Z"
              lastFailedAt: "2026-01-31T12:16:41.530Z"
              status: PARKED
              version: 1
              correlationId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          nextCursor: null
    Page_Notes.Note_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Notes.Note"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - id: 019b2f71-40d2-7c19-8e6a-3b5f7d9c1e08
              orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              text: The customer called. The email was in their spam folder.
              byWhom: support
              at: "2026-01-31T12:35:10.866Z"
          nextCursor: null
    Page_NotificationSummary_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/NotificationSummary"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - id: 019b2f51-0b52-7d18-a6c4-2e8f0b7d5a91
              orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
              channel: email
              template: order-confirmed
              status: SENT
              reason: null
              sentAt: "2026-01-31T12:00:00.214Z"
              updatedAt: "2026-01-31T12:00:00.214Z"
              resendable: true
          nextCursor: null
    Page_OrderEventView_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/OrderEventView"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - id: 019b2f51-091f-7c3e-a5d0-1b2c3d4e5f60
              type: user.credit-reserved.v1
              direction: RECEIVED
              sequence: 1
              happenedAt: "2026-01-31T12:00:00.127Z"
              handledAt: "2026-01-31T12:00:00.131Z"
              traceId: 4bf92f3577b34da6a3ce929d0e0e4736
          nextCursor: null
    Page_OrderView_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/OrderView"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - id: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
              version: 1
              items:
                - line: 1
                  sku: TEA-DARJEELING-250G
                  quantity: 3
                  unitPrice:
                    amount: "12.50"
                    currency: EUR
                  taxRate: "0.07"
                  amount:
                    amount: "37.50"
                    currency: EUR
                  shipped: 0
                  cancelled: 0
                  returned: 0
                - line: 2
                  sku: TEAPOT-CAST-IRON
                  quantity: 1
                  unitPrice:
                    amount: "26.90"
                    currency: EUR
                  taxRate: "0.19"
                  amount:
                    amount: "26.90"
                    currency: EUR
                  shipped: 0
                  cancelled: 0
                  returned: 0
              total:
                amount: "64.40"
                currency: EUR
              paymentMethod: pm_card_visa
              deliveryCountry: DE
              status: PLACED
              reason: null
              cancelledByStaff: false
              settled: false
              waitingFor: credit
              deadline: "2026-01-31T12:05:00.123Z"
              placedAt: "2026-01-31T12:00:00.123Z"
              updatedAt: "2026-01-31T12:00:00.123Z"
              fulfilledAt: null
          nextCursor: null
    Page_PaymentSummary_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/PaymentSummary"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - id: 019b2f51-0a1e-7b41-8f02-5d7c9e3a1b64
              orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
              amount:
                amount: "64.40"
                currency: EUR
              status: CAPTURED
              reason: null
              providerReference: sim_019b2f510a3f7c55
              requestedAt: "2026-01-31T12:00:00.151Z"
              updatedAt: "2026-01-31T12:00:00.163Z"
              action: null
              actionUrl: null
              until: null
              refunds: []
              disputes: []
              captureReference: sim_019b2f510a3f7c55
              declineReason: null
              actionType: null
              clientSecret: null
              capturedAt: "2026-01-31T12:00:00.163Z"
              version: 2
              remaining:
                amount: "64.40"
                currency: EUR
              unassigned:
                amount: "0.00"
                currency: EUR
              owed: []
              mode: TEST
          nextCursor: null
    Page_Price_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Price"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - sku: TEA-DARJEELING-250G
              price:
                amount: "12.50"
                currency: EUR
              from: "2026-01-01T00:00:00Z"
              until: "2027-01-01T00:00:00Z"
              name: "Darjeeling, 250 g"
              taxRate: "0.07"
          nextCursor: null
    Page_RefundSummary_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RefundSummary"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - key: refund-019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80-5b0c8d1e-2f3a-3b4c-8d5e-6f7a8b9c0d1e
              paymentId: 019b2f51-0a1e-7b41-8f02-5d7c9e3a1b64
              orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              amount:
                amount: "12.50"
                currency: EUR
              status: SUCCEEDED
              reference: re_3Qx4711
              idempotencyKey: return-17
              createdAt: "2026-02-03T09:30:00.412Z"
              updatedAt: "2026-02-03T09:30:01.020Z"
              requestedBy: olga
          nextCursor: null
    Page_SchemaController.EventSchema_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SchemaController.EventSchema"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - name: order.placed.v1
              id: urn:warren:schema:order.placed.v1
              path: /schemas/order.placed.v1
          nextCursor: null
    Page_Searches.Searched_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Searches.Searched"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - id: 019b2f70-2c41-7a05-9b37-5e1d0c8f6a24
              at: "2026-01-31T12:34:00.065Z"
              byWhom: support
              kind: Person
              shown:
                - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          nextCursor: null
    Page_ServicesController.LiveInstance_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          description: The items on this page. May be empty.
          items:
            $ref: "#/components/schemas/ServicesController.LiveInstance"
        nextCursor:
          type:
            - string
            - "null"
          description: "The value to pass as `cursor` to get the next page. Always present, and null on the last page."
      description: One page of a list. Items are ordered newest first unless the operation specifies another order.
      examples:
        - items:
            - name: order-service
              id: 019b2f40-5c3b-7f6e-a1b2-c3d4e5f60718
              address: 127.0.0.1
              port: 8080
              version: 0.1.0
              startedAt: "2026-01-31T11:42:10.004Z"
              lastSeen: "2026-01-31T12:00:01.118Z"
              state: UP
              ready: true
              foreign: false
              routes:
                - /orders
                - "/orders/{id}"
              publishes:
                - order.placed.v2
              consumes:
                - payment.captured.v1
              answers: []
              documents:
                openapi: /openapi
          nextCursor: null
    Page_UserView_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/UserView"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - id: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
              name: Ada Lovelace
              email: ada@example.org
              credit:
                limit:
                  amount: "500.00"
                  currency: EUR
                reserved:
                  amount: "64.40"
                  currency: EUR
                available:
                  amount: "435.60"
                  currency: EUR
          nextCursor: null
    Page_WaitingOrders.Group_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/WaitingOrders.Group"
        nextCursor:
          type:
            - string
            - "null"
      examples:
        - items:
            - cause: CREDIT
              orders: 415
              waitsFor: "user-service, which is not running"
              since: "2026-01-31T12:00:00.123Z"
              end: the order is cancelled at its deadline; nothing has been charged
              firstEnd: "2026-01-31T12:05:00.123Z"
              step: start the service with ./warren up
              resendHelps: false
          nextCursor: null
    PaymentController.NewDecision:
      required:
        - owed
        - refund
      type: object
      properties:
        owed:
          pattern: "^(?:[A-Za-z0-9_-]{1,128})$"
          type: string
          description: the `id` of an item of the payment's `owed` that has the action `DECIDE`
        refund:
          $ref: "#/components/schemas/Money"
        expectedVersion:
          type: integer
          description: the payment's `version` as you read it; required unless you send `If-Match`
          format: int64
      additionalProperties: false
      examples:
        - owed: return-1
          refund:
            amount: "2.50"
            currency: EUR
          expectedVersion: 5
    PaymentController.NewRefund:
      type: object
      properties:
        amount:
          $ref: "#/components/schemas/Money"
        expectedRemaining:
          $ref: "#/components/schemas/Money"
        expectedVersion:
          type: integer
          description: "the payment's `version` as you read it. If it has another one, nothing is refunded"
          format: int64
      additionalProperties: false
      examples:
        - amount:
            amount: "12.50"
            currency: EUR
          expectedVersion: 2
    PaymentController.OtherMethod:
      required:
        - paymentMethod
      type: object
      properties:
        paymentMethod:
          pattern: "^(?:[A-Za-z0-9_]{1,64})$"
          type: string
          description: the provider's token for the payment method
      additionalProperties: false
      examples:
        - paymentMethod: pm_card_visa
    PaymentController.PaymentVersion:
      type: object
      properties:
        expectedVersion:
          type: integer
          description: "the payment's `version` as you read it. If it has another one, nothing changes"
          format: int64
      additionalProperties: false
      examples:
        - expectedVersion: 5
    PaymentStatus:
      type: string
      description: "The status of a payment. It begins as CAPTURING, can wait for the customer (AWAITING_CUSTOMER) or a bank (SETTLING), and becomes CAPTURED or DECLINED. It stays SETTLING until the bank responds, even if its order is cancelled. A captured payment shows the first of these that applies: DISPUTED (also for an inquiry), REFUND_FAILED, REFUNDING (the provider has not answered), REFUND_PENDING (the bank has not), and REFUNDED if nothing remains. An UNRESOLVED payment needs an operator. TOMBSTONE marks an order that was cancelled before it requested a payment."
      enum:
        - TOMBSTONE
        - CAPTURING
        - AWAITING_CUSTOMER
        - SETTLING
        - CAPTURED
        - DECLINED
        - REFUNDING
        - REFUND_PENDING
        - REFUNDED
        - REFUND_FAILED
        - DISPUTED
        - UNRESOLVED
    PaymentStep.Action:
      type: string
      enum:
        - AUTHENTICATE
        - CHOOSE_ANOTHER_METHOD
    PaymentStep.Outcome:
      type: string
      enum:
        - WON
        - LOST
    PaymentSummary:
      required:
        - id
        - orderId
        - userId
        - amount
        - status
        - reason
        - providerReference
        - requestedAt
        - updatedAt
        - action
        - actionUrl
        - until
        - refunds
        - disputes
        - captureReference
        - declineReason
        - actionType
        - clientSecret
        - version
        - remaining
        - unassigned
        - owed
        - mode
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        orderId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        userId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        amount:
          $ref: "#/components/schemas/Money"
        status:
          $ref: "#/components/schemas/PaymentStatus"
        reason:
          type:
            - string
            - "null"
          description: "why the payment was declined (`DECLINED_BY_PROVIDER`, `ORDER_CANCELLED`, or `ABANDONED` if the customer did not complete a step such as 3-D Secure) or needs an operator (`REFUND_REFUSED`, `CAPTURE_UNKNOWN`, `REFUND_UNKNOWN`, `EARLIER_PAYMENT_RETURNED`, `EARLIER_PAYMENT_MISMATCH`); otherwise null"
        providerReference:
          type:
            - string
            - "null"
          description: "the provider's id for the refund of a cancelled order, or else for the capture; null if there is neither"
        requestedAt:
          type: string
          format: date-time
        updatedAt:
          type: string
          description: "when the status of the payment, or of one of its refunds or disputes, last changed"
          format: date-time
        action:
          oneOf:
            - $ref: "#/components/schemas/PaymentStep.Action"
            - type: "null"
        actionUrl:
          type:
            - string
            - "null"
          description: "the URL at which the customer authenticates the payment, if the action has one. It is returned only to that customer and to operators, and only when this single payment is requested; otherwise null"
        until:
          type:
            - string
            - "null"
          description: when the wait for the customer or the bank times out; null if the payment is waiting for neither
          format: date-time
        refunds:
          type: array
          items:
            $ref: "#/components/schemas/Refund"
        disputes:
          type: array
          items:
            $ref: "#/components/schemas/Dispute"
        captureReference:
          type:
            - string
            - "null"
          description: "the provider's id for the payment itself, even after a refund; null if there is none"
        declineReason:
          oneOf:
            - $ref: "#/components/schemas/DeclineReason"
            - type: "null"
        actionType:
          type:
            - string
            - "null"
          description: "the provider's name for the authentication, such as `use_stripe_sdk`; returned like `actionUrl`"
        clientSecret:
          type:
            - string
            - "null"
          description: the secret with which Stripe.js performs the authentication; returned like `actionUrl`
        capturedAt:
          type: string
          description: when the shop learned that the customer had paid; omitted if the payment was never captured
          format: date-time
        version:
          type: integer
          description: rises with each change of the payment. Send it as `expectedVersion` with a command
          format: int64
        remaining:
          $ref: "#/components/schemas/Money"
        unassigned:
          $ref: "#/components/schemas/Money"
        owed:
          type: array
          description: what the shop owes the customer and is not on its way
          items:
            $ref: "#/components/schemas/Owed"
        mode:
          oneOf:
            - $ref: "#/components/schemas/Mode"
            - type: "null"
      description: The payment for an order.
      examples:
        - id: 019b2f51-0a1e-7b41-8f02-5d7c9e3a1b64
          orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
          amount:
            amount: "64.40"
            currency: EUR
          status: CAPTURED
          reason: null
          providerReference: sim_019b2f510a3f7c55
          requestedAt: "2026-01-31T12:00:00.151Z"
          updatedAt: "2026-01-31T12:00:00.163Z"
          action: null
          actionUrl: null
          until: null
          refunds: []
          disputes: []
          captureReference: sim_019b2f510a3f7c55
          declineReason: null
          actionType: null
          clientSecret: null
          capturedAt: "2026-01-31T12:00:00.163Z"
          version: 2
          remaining:
            amount: "64.40"
            currency: EUR
          unassigned:
            amount: "0.00"
            currency: EUR
          owed: []
          mode: TEST
    Price:
      required:
        - sku
        - price
        - from
        - until
      type: object
      properties:
        sku:
          type: string
        price:
          $ref: "#/components/schemas/Money"
        from:
          type:
            - string
            - "null"
          description: when the price takes effect (inclusive); null if it has no start
          format: date-time
        until:
          type:
            - string
            - "null"
          description: when the price expires (exclusive); null if it does not expire
          format: date-time
        name:
          type: string
          description: the name of the article; omitted if it is unknown
        taxRate:
          $ref: "#/components/schemas/ExactRate"
      description: "The price of one unit, including tax."
      examples:
        - sku: TEA-DARJEELING-250G
          price:
            amount: "12.50"
            currency: EUR
          from: "2026-01-01T00:00:00Z"
          until: "2027-01-01T00:00:00Z"
          name: "Darjeeling, 250 g"
          taxRate: "0.07"
    PriceController.NewPrice:
      required:
        - price
        - sku
      type: object
      properties:
        sku:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 64
        price:
          $ref: "#/components/schemas/Money"
        from:
          type: string
          description: "when the price takes effect (inclusive); if omitted, it has no start"
          format: date-time
        until:
          type: string
          description: "when the price expires (exclusive); if omitted, it does not expire"
          format: date-time
        name:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: "the name of the article; if omitted, the stored name is kept"
          minLength: 1
          maxLength: 200
        taxRate:
          $ref: "#/components/schemas/ExactRate"
      additionalProperties: false
    PriceController.NewPrices:
      required:
        - prices
      type: object
      properties:
        prices:
          maxItems: 2000
          type: array
          items:
            $ref: "#/components/schemas/PriceController.NewPrice"
        missing:
          pattern: ^(?:keep|remove)$
          type: string
          description: whether to `keep` or `remove` the stored prices of these SKUs in the currencies and periods that the request lacks. It is required if there are such prices
          enum:
            - keep
            - remove
      additionalProperties: false
      examples:
        - prices:
            - sku: TEA-DARJEELING-250G
              price:
                amount: "12.50"
                currency: EUR
              from: "2026-01-01T00:00:00Z"
              until: "2027-01-01T00:00:00Z"
              name: "Darjeeling, 250 g"
              taxRate: "0.07"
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
          description: "All invalid fields, if several were found."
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
    Redrive:
      required:
        - id
        - byWhom
        - matching
        - sent
        - handled
        - status
        - outcome
        - startedAt
        - updatedAt
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        byWhom:
          type: string
        matching:
          type: integer
          format: int64
        sent:
          type: integer
          format: int64
        handled:
          type: integer
          format: int64
        status:
          $ref: "#/components/schemas/Redrive.Status"
        outcome:
          type:
            - string
            - "null"
        startedAt:
          type: string
          format: date-time
        updatedAt:
          type: string
          format: date-time
      examples:
        - id: 019b2f6a-77c0-7e11-9d2b-0c1a2b3c4d5e
          byWhom: olga
          matching: 2
          sent: 2
          handled: 2
          status: DONE
          outcome: null
          startedAt: "2026-01-31T12:27:32.800Z"
          updatedAt: "2026-01-31T12:27:33.412Z"
    Redrive.Status:
      type: string
      enum:
        - RUNNING
        - DONE
        - STOPPED
    Refund:
      required:
        - key
        - amount
        - status
        - reference
      type: object
      properties:
        key:
          type: string
          description: "the idempotency key of the refund, or its reference if it was created directly at the provider. The refund of a return has the key `refund-ORDER-return-NUMBER-ATTEMPT`. If that refund is withdrawn, or gets only a part because too little remains, the next attempt pays the rest as far as money remains or returns"
        amount:
          $ref: "#/components/schemas/Money"
        status:
          $ref: "#/components/schemas/Refund.RefundStatus"
        reference:
          type:
            - string
            - "null"
          description: the provider's id for the refund; null until the provider has assigned one
        requestedBy:
          type: string
          description: "the operator who requested the refund, if that is known; returned only to support and operators"
        repaidBy:
          type: string
          description: the operator who recorded that it was paid another way; returned like `requestedBy`
      description: A refund of all or part of a payment.
    Refund.RefundStatus:
      type: string
      description: "The status of a refund. It never returns to an earlier value, but a SUCCEEDED refund can still become FAILED, or CANCELLED if the shop cancels it at the provider. A WITHDRAWN refund was not sent, because the provider showed a dispute, or other money that had gone back. A FAILED refund becomes REPLACED when another refund or an operator's decision takes its place, or REPAID when an operator records that the customer received the money another way."
      enum:
        - ASKED
        - PENDING
        - SUCCEEDED
        - FAILED
        - WITHDRAWN
        - CANCELLED
        - REPLACED
        - REPAID
    RefundSummary:
      required:
        - key
        - paymentId
        - orderId
        - amount
        - status
        - reference
        - idempotencyKey
        - createdAt
        - updatedAt
      type: object
      properties:
        key:
          type: string
          description: "identifies the refund, and is its `key` in the payment"
        paymentId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        orderId:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        amount:
          $ref: "#/components/schemas/Money"
        status:
          $ref: "#/components/schemas/Refund.RefundStatus"
        reference:
          type:
            - string
            - "null"
          description: the provider's id for the refund; null until the provider has assigned one
        idempotencyKey:
          type:
            - string
            - "null"
          description: "the `Idempotency-Key` of the request that created the refund; null if it had none, or if an earlier release handled it"
        createdAt:
          type:
            - string
            - "null"
          description: "when the shop requested the refund, or learned of one that was made at the provider; null if that was before the shop recorded such times"
          format: date-time
        updatedAt:
          type:
            - string
            - "null"
          description: when the refund entered its status; null if that was before the shop recorded such times
          format: date-time
        requestedBy:
          type: string
          description: "the operator who requested the refund, if that is known; returned only to support and operators"
        repaidBy:
          type: string
          description: the operator who recorded that it was paid another way; returned like `requestedBy`
      description: A refund with its order and its times.
      examples:
        - key: refund-019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80-5b0c8d1e-2f3a-3b4c-8d5e-6f7a8b9c0d1e
          paymentId: 019b2f51-0a1e-7b41-8f02-5d7c9e3a1b64
          orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          amount:
            amount: "12.50"
            currency: EUR
          status: SUCCEEDED
          reference: re_3Qx4711
          idempotencyKey: return-17
          createdAt: "2026-02-03T09:30:00.412Z"
          updatedAt: "2026-02-03T09:30:01.020Z"
          requestedBy: olga
    Registration:
      required:
        - port
      type: object
      properties:
        port:
          maximum: 65535
          minimum: 1
          type: integer
          format: int32
        version:
          pattern: "^(?:[!-~]{1,64})$"
          type: string
        ready:
          type: boolean
          description: Whether the instance is ready to receive requests. The default is true.
        checksTokens:
          type: boolean
          description: "Whether the instance verifies the token of each request that needs one. The default is false, so that a secured shop forwards only an operator's requests to it."
        renewSeconds:
          maximum: 20
          minimum: 1
          type: integer
          description: The number of seconds until the instance renews its registration. The default is 5.
          format: int32
        publishes:
          maxItems: 100
          type: array
          items:
            pattern: "^[a-z0-9.-]{1,100}$"
            type: string
        consumes:
          maxItems: 100
          type: array
          items:
            pattern: "^[a-z0-9.-]{1,100}$"
            type: string
        answers:
          maxItems: 100
          type: array
          items:
            pattern: "^[a-z0-9.-]{1,100}$"
            type: string
        openapi:
          pattern: "^(?:(/|https?://)[!-~]{1,200})$"
          type: string
          description: "The location of the service's OpenAPI document, as a URL or as a path on the gateway."
        asyncapi:
          pattern: "^(?:(/|https?://)[!-~]{1,200})$"
          type: string
          description: "The location of the service's AsyncAPI document, as a URL or as a path on the gateway."
      description: The details of an instance to register. Requests are forwarded to the address from which the registration was sent.
      additionalProperties: false
      examples:
        - port: 8084
          version: 1.0.0
          ready: true
          checksTokens: true
          renewSeconds: 5
          publishes:
            - stock.reserved.v1
          consumes:
            - order.placed.v2
          answers:
            - stock.count.v1
          openapi: /stock/openapi
          asyncapi: /stock/asyncapi
    ReturnView:
      required:
        - number
        - returnedAt
        - items
        - restock
        - worth
        - refund
      type: object
      properties:
        number:
          type: integer
          description: "the number of the return within its order, from 1"
          format: int32
        returnedAt:
          type: string
          format: date-time
        items:
          type: array
          items:
            $ref: "#/components/schemas/ReturnedUnits"
        restock:
          type: boolean
          description: whether the units went back into stock
        worth:
          $ref: "#/components/schemas/Money"
        refund:
          $ref: "#/components/schemas/Money"
        requestedBy:
          type: string
          description: the member of staff who entered it; returned only to support and operators
      description: "A return, or a cancellation of single units."
    ReturnedUnits:
      required:
        - line
        - quantity
        - shipped
        - amount
      type: object
      properties:
        line:
          type: integer
          format: int32
        sku:
          type: string
        quantity:
          type: integer
          format: int32
        shipped:
          type: boolean
        amount:
          $ref: "#/components/schemas/Money"
    ReturnsController.NewReturn:
      required:
        - items
        - restock
      type: object
      properties:
        items:
          maxItems: 100
          minItems: 1
          type: array
          description: "the units of goods, and any line for shipping or a fee that is refunded too"
          items:
            $ref: "#/components/schemas/UnitsRequest"
        restock:
          type: boolean
          description: whether the units can be sold again
        shipped:
          type: boolean
          description: "true to return shipped units, and false to cancel open ones; required if a line is partly shipped"
        refund:
          $ref: "#/components/schemas/Money"
        expectedUnassigned:
          $ref: "#/components/schemas/Money"
        expectedVersion:
          type: integer
          description: "the `version` that the order must have; required, unless `If-Match` has it"
          format: int64
      description: "A return, or a cancellation of single units."
      additionalProperties: false
      examples:
        - items:
            - line: 1
              quantity: 1
          restock: true
          shipped: true
          expectedVersion: 4
    ReturnsController.PlannedReturn:
      required:
        - items
      type: object
      properties:
        items:
          maxItems: 100
          minItems: 1
          type: array
          description: "the units of goods, and any line for shipping or a fee"
          items:
            $ref: "#/components/schemas/UnitsRequest"
        shipped:
          type: boolean
          description: "true for shipped units, and false for open ones; required if a line is partly shipped"
      description: The units of a return that is not entered yet.
      additionalProperties: false
      examples:
        - items:
            - line: 1
              quantity: 1
          shipped: true
    ReturnsController.ReturnPreview:
      required:
        - worth
        - unassigned
      type: object
      properties:
        worth:
          $ref: "#/components/schemas/Money"
        unassigned:
          $ref: "#/components/schemas/Money"
      description: What a return would refund.
      examples:
        - worth:
            amount: "12.50"
            currency: EUR
          unassigned:
            amount: "0.00"
            currency: EUR
    SchemaController.EventSchema:
      required:
        - name
        - id
        - path
      type: object
      properties:
        name:
          type: string
          description: "the event type, or `common` for the definitions that the schemas share"
        id:
          type: string
          description: "the schema's `$id`, which is also the `dataschema` attribute of the events"
          format: uri
        path:
          type: string
          description: the HTTP path that returns the schema
      description: The name and location of a JSON Schema.
      examples:
        - name: order.placed.v1
          id: urn:warren:schema:order.placed.v1
          path: /schemas/order.placed.v1
    Searches.Searched:
      required:
        - id
        - at
        - byWhom
        - kind
        - shown
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        at:
          type: string
          format: date-time
        byWhom:
          type: string
        kind:
          type: string
          description: "the type of search text: Id, PartOfId, Day, Amount, Reference (of a payment), Person or OrderReference"
        shown:
          type: array
          description: the ids of the orders that the search returned
          items:
            type: string
            format: uuid
            pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
      description: An entry in the audit log of searches.
      examples:
        - id: 019b2f70-2c41-7a05-9b37-5e1d0c8f6a24
          at: "2026-01-31T12:34:00.065Z"
          byWhom: support
          kind: Person
          shown:
            - 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
    ServicesController.LiveInstance:
      required:
        - name
        - id
        - address
        - port
        - version
        - startedAt
        - lastSeen
        - state
        - ready
        - foreign
        - routes
        - publishes
        - consumes
        - answers
        - documents
      type: object
      properties:
        name:
          type: string
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        address:
          type: string
        port:
          type: integer
          format: int32
        version:
          type: string
        startedAt:
          type: string
          format: date-time
        lastSeen:
          type: string
          format: date-time
        state:
          $ref: "#/components/schemas/Instance.State"
        ready:
          type: boolean
          description: Whether the instance is ready to receive requests.
        foreign:
          type: boolean
          description: Whether the instance was registered over HTTP or discovered in Kubernetes. Such an instance does not act as a gateway.
        routes:
          type: array
          items:
            type: string
        publishes:
          type: array
          items:
            type: string
        consumes:
          type: array
          items:
            type: string
        answers:
          type: array
          items:
            type: string
        documents:
          type: object
          additionalProperties:
            type: string
          description: "Links to the instance's `openapi` and `asyncapi` documents, if it has them."
      description: A running instance of a service.
      examples:
        - name: order-service
          id: 019b2f40-5c3b-7f6e-a1b2-c3d4e5f60718
          address: 127.0.0.1
          port: 8080
          version: 0.1.0
          startedAt: "2026-01-31T11:42:10.004Z"
          lastSeen: "2026-01-31T12:00:01.118Z"
          state: UP
          ready: true
          foreign: false
          routes:
            - /orders
            - "/orders/{id}"
          publishes:
            - order.placed.v2
          consumes:
            - payment.captured.v1
          answers: []
          documents:
            openapi: /openapi
    ShipmentView:
      required:
        - number
        - shippedAt
        - items
      type: object
      properties:
        number:
          type: integer
          description: "the number of the shipment within its order, from 1"
          format: int32
        shippedAt:
          type: string
          format: date-time
        items:
          type: array
          items:
            $ref: "#/components/schemas/ShippedUnits"
        carrier:
          type: string
        trackingNumber:
          type: string
        trackingUrl:
          type: string
      description: A shipment. The fields for tracking are omitted if it has none.
    ShipmentsController.NewShipment:
      type: object
      properties:
        carrier:
          maxLength: 64
          minLength: 1
          type: string
        trackingNumber:
          maxLength: 128
          minLength: 1
          type: string
        trackingUrl:
          maxLength: 2000
          minLength: 1
          type: string
          description: an absolute HTTP or HTTPS URL
        items:
          maxItems: 100
          minItems: 1
          type: array
          description: the units in the shipment; all open units if omitted
          items:
            $ref: "#/components/schemas/UnitsRequest"
        expectedVersion:
          type: integer
          description: "the `version` that the order must have; required with `items` or `despiteHold`, and once the order has a shipment, a return, a cancelled unit or a changed address"
          format: int64
        despiteHold:
          $ref: "#/components/schemas/ShippingHold"
      description: A shipment.
      additionalProperties: false
      examples:
        - carrier: DHL
          trackingNumber: "00340434"
          trackingUrl: https://example.org/track/00340434
          items:
            - line: 1
              quantity: 2
          expectedVersion: 3
    ShipmentsController.NewTracking:
      type: object
      properties:
        carrier:
          maxLength: 64
          minLength: 1
          type: string
        trackingNumber:
          maxLength: 128
          minLength: 1
          type: string
        trackingUrl:
          maxLength: 2000
          minLength: 1
          type: string
          description: an absolute HTTP or HTTPS URL
        expectedVersion:
          type: integer
          description: the `version` that the order must have
          format: int64
      description: "The tracking data of a shipment. A field that is omitted is removed, but one must remain."
      additionalProperties: false
      examples:
        - carrier: DHL
          trackingNumber: "00340435"
    ShippedUnits:
      required:
        - line
        - sku
        - quantity
      type: object
      properties:
        line:
          type: integer
          format: int32
        sku:
          type: string
        name:
          type: string
        quantity:
          type: integer
          format: int32
    ShippingHold:
      type: string
      description: Why a confirmed order cannot be fulfilled now.
      enum:
        - REFUNDED
        - DISPUTED
        - OTHER_MODE
        - UNKNOWN
    SimulatedProviderController.SwitchesBody:
      type: object
      properties:
        declineRate:
          maximum: 1
          minimum: 0
          type: number
          description: "the fraction of payments that are declined, 0 to 1"
          format: double
        failureRate:
          maximum: 1
          minimum: 0
          type: number
          description: "the fraction of calls that fail without any effect, 0 to 1"
          format: double
        latency:
          pattern: "^(?:\\d{1,5}(ms|s))$"
          type: string
          description: "the delay added to every call, such as 250ms or 2s. If it exceeds `payments.provider.call-timeout`, every call times out"
        outage:
          type: boolean
          description: whether every call fails without any effect
      description: The fault injection settings of the simulated payment provider. An omitted setting is turned off.
      additionalProperties: false
      examples:
        - declineRate: 0.1
          failureRate: 0.0
          latency: 250ms
          outage: false
    TaxAmount:
      required:
        - net
        - tax
        - gross
      type: object
      properties:
        rate:
          $ref: "#/components/schemas/ExactRate"
        net:
          $ref: "#/components/schemas/Money"
        tax:
          $ref: "#/components/schemas/Money"
        gross:
          $ref: "#/components/schemas/Money"
    Trace:
      required:
        - traceId
        - spans
        - missing
      type: object
      properties:
        traceId:
          type: string
        spans:
          type: array
          description: "The spans, ordered by start time."
          items:
            $ref: "#/components/schemas/Trace.Step"
        missing:
          type: array
          description: The instances whose spans could not be collected. They may hold more spans of this trace.
          items:
            $ref: "#/components/schemas/Trace.Missing"
      description: The spans that were collected for a trace.
      examples:
        - traceId: 4bf92f3577b34da6a3ce929d0e0e4736
          spans:
            - traceId: 4bf92f3577b34da6a3ce929d0e0e4736
              spanId: 00f067aa0ba902b7
              parentSpanId: null
              name: POST /orders
              kind: SERVER
              service: order-service
              instance: 019b2f40-5c3b-7f6e-a1b2-c3d4e5f60718
              startedAt: "2026-01-31T12:00:00.120417Z"
              micros: 4211
              isError: false
              attributes:
                http.request.method: POST
                http.route: /orders
                http.response.status_code: "202"
              links: []
          missing: []
    Trace.Kind:
      type: string
      description: The OpenTelemetry span kind.
      enum:
        - INTERNAL
        - SERVER
        - CLIENT
        - PRODUCER
        - CONSUMER
    Trace.Link:
      required:
        - traceId
        - spanId
      type: object
      properties:
        traceId:
          type: string
        spanId:
          type: string
    Trace.Missing:
      required:
        - service
        - instance
        - reason
      type: object
      properties:
        service:
          type: string
        instance:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        reason:
          type: string
          description: Why the request to the instance failed.
      description: An instance whose spans could not be collected.
    Trace.Step:
      required:
        - traceId
        - spanId
        - parentSpanId
        - name
        - kind
        - service
        - instance
        - startedAt
        - micros
        - isError
        - attributes
        - links
      type: object
      properties:
        traceId:
          type: string
          description: The trace ID. It differs from the requested ID for a batch commit that belongs to the trace of the batch's first message.
        spanId:
          type: string
        parentSpanId:
          type:
            - string
            - "null"
          description: "The ID of the parent span, or null for the root span."
        name:
          type: string
        kind:
          $ref: "#/components/schemas/Trace.Kind"
        service:
          type: string
        instance:
          type:
            - string
            - "null"
          description: "The instance that recorded the span, or null if that instance had not yet connected to the broker."
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        startedAt:
          type: string
          format: date-time
        micros:
          type: integer
          description: The duration in microseconds.
          format: int64
        isError:
          type: boolean
        attributes:
          type: object
          additionalProperties:
            type: string
        links:
          type: array
          description: "Related spans, such as those of the messages in a batch."
          items:
            $ref: "#/components/schemas/Trace.Link"
      description: One span.
    UnitsRequest:
      required:
        - quantity
      type: object
      properties:
        line:
          maximum: 100
          minimum: 1
          type: integer
          description: "the number of the line, as the order shows it"
          format: int32
        sku:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          description: "the SKU of the line, if no other line has it"
          minLength: 1
          maxLength: 64
        quantity:
          maximum: 10000
          minimum: 1
          type: integer
          format: int32
      description: Some units of one line of the order. Send either `line` or `sku`.
      additionalProperties: false
    UserOrders:
      required:
        - user
        - degraded
        - orders
        - nextCursor
      type: object
      properties:
        user:
          oneOf:
            - $ref: "#/components/schemas/UserOrders.User"
            - type: "null"
        degraded:
          type: boolean
          description: whether `user` is null because the lookup in user-service failed or timed out
        orders:
          type: array
          items:
            $ref: "#/components/schemas/OrderView"
        nextCursor:
          type:
            - string
            - "null"
          description: the cursor for the next page; null on the last page
      description: "A user and one page of that user's orders, newest first."
      examples:
        - user:
            id: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
            name: Ada Lovelace
            email: ada@example.org
            credit:
              limit:
                amount: "500.00"
                currency: EUR
              reserved:
                amount: "64.40"
                currency: EUR
              available:
                amount: "435.60"
                currency: EUR
          degraded: false
          orders:
            - id: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
              userId: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
              version: 1
              items:
                - line: 1
                  sku: TEA-DARJEELING-250G
                  quantity: 3
                  unitPrice:
                    amount: "12.50"
                    currency: EUR
                  taxRate: "0.07"
                  amount:
                    amount: "37.50"
                    currency: EUR
                  shipped: 0
                  cancelled: 0
                  returned: 0
                - line: 2
                  sku: TEAPOT-CAST-IRON
                  quantity: 1
                  unitPrice:
                    amount: "26.90"
                    currency: EUR
                  taxRate: "0.19"
                  amount:
                    amount: "26.90"
                    currency: EUR
                  shipped: 0
                  cancelled: 0
                  returned: 0
              total:
                amount: "64.40"
                currency: EUR
              paymentMethod: pm_card_visa
              deliveryCountry: DE
              status: PLACED
              reason: null
              cancelledByStaff: false
              settled: false
              waitingFor: credit
              deadline: "2026-01-31T12:05:00.123Z"
              placedAt: "2026-01-31T12:00:00.123Z"
              updatedAt: "2026-01-31T12:00:00.123Z"
              fulfilledAt: null
          nextCursor: null
    UserOrders.Credit:
      required:
        - reserved
      type: object
      properties:
        limit:
          $ref: "#/components/schemas/Money"
        reserved:
          $ref: "#/components/schemas/Money"
        available:
          $ref: "#/components/schemas/Money"
    UserOrders.User:
      required:
        - id
        - name
        - email
        - credit
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        name:
          type: string
        email:
          type: string
        credit:
          $ref: "#/components/schemas/UserOrders.Credit"
      description: "A user and the user's credit, as `GET /users/{id}` returns them."
    UserPatch:
      minProperties: 1
      type: object
      properties:
        name:
          pattern: "^(?:[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*)$"
          type: string
          minLength: 1
          maxLength: 200
        email:
          pattern: "^(?:[^\\x00-\\x20\\x7f-\\xa0@<>,;:\"()\\[\\]\\\\.]+(\\.[^\\x00-\\x20\\x7f-\\xa0@<>,;:\"()\\[\\]\\\\.]+)*@[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]([^\\x00-\\x2c\\x2e\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]*[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0])?(\\.[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]([^\\x00-\\x2c\\x2e\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]*[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0])?)*)$"
          type: string
          minLength: 1
          maxLength: 254
      description: The fields of a user to change. An omitted field keeps its value. A null value is refused.
      additionalProperties: false
      examples:
        - email: king@example.org
    UserView:
      required:
        - id
        - name
        - email
        - credit
      type: object
      properties:
        id:
          type: string
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        name:
          type: string
        email:
          type: string
        credit:
          $ref: "#/components/schemas/UserView.CreditView"
      description: A user and the user's credit.
      examples:
        - id: 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
          name: Ada Lovelace
          email: ada@example.org
          credit:
            limit:
              amount: "500.00"
              currency: EUR
            reserved:
              amount: "64.40"
              currency: EUR
            available:
              amount: "435.60"
              currency: EUR
    UserView.CreditView:
      required:
        - reserved
      type: object
      properties:
        limit:
          $ref: "#/components/schemas/Money"
        reserved:
          $ref: "#/components/schemas/Money"
        available:
          $ref: "#/components/schemas/Money"
    Wait:
      type: string
      description: What an order is waiting for.
      enum:
        - CREDIT
        - PAYMENT
        - CUSTOMER
        - BANK
        - RELEASE
        - REFUND
        - APPROVAL
    WaitingOrders.Group:
      required:
        - cause
        - orders
        - waitsFor
        - since
        - end
        - firstEnd
        - step
        - resendHelps
      type: object
      properties:
        cause:
          $ref: "#/components/schemas/Wait"
        orders:
          type: integer
          format: int64
        waitsFor:
          type: string
          description: "the service or party that the orders are waiting for, as readable text"
        since:
          type: string
          description: when the oldest order started waiting
          format: date-time
        end:
          type: string
          description: what happens to each order if no action is taken
        firstEnd:
          type:
            - string
            - "null"
          description: the earliest deadline of these orders; null if none has a deadline
          format: date-time
        step:
          type: string
          description: the recommended action
        resendHelps:
          type: boolean
          description: whether the recommended action is `POST /orders/waiting/resend`
      description: A group of orders that are waiting for the same cause. `GET /orders?waiting=` lists the orders.
      examples:
        - cause: CREDIT
          orders: 415
          waitsFor: "user-service, which is not running"
          since: "2026-01-31T12:00:00.123Z"
          end: the order is cancelled at its deadline; nothing has been charged
          firstEnd: "2026-01-31T12:05:00.123Z"
          step: start the service with ./warren up
          resendHelps: false
