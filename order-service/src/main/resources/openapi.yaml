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
servers:
  - url: "."
    description: where this document was read; it answers for all of them
  - url: services/order-service
    description: "order-service, by way of whoever is asked"
  - url: services/user-service
    description: "user-service, by way of whoever is asked"
  - url: services/payment-service
    description: "payment-service, by way of whoever is asked"
  - url: services/notification-service
    description: "notification-service, by way of whoever is asked"
security:
  - bearer: []
  - {}
tags:
  - name: Orders
    description: "Placed and cancelled without waiting for what follows, and read at any time. Answered by order-service."
  - name: Prices
    description: "What articles cost, and when. Answered by order-service."
  - name: Users
    description: "Who may order, and for how much. Answered by user-service."
  - name: Events
    description: "What happens, as it happens. Answered by order-service."
  - name: Payments
    description: What became of payments. Answered by payment-service.
  - name: Notifications
    description: Who was told what. Answered by notification-service.
  - name: Services
    description: "Who is alive, as heartbeats tell. Answered by every service."
  - name: Traces
    description: "Where the time of an order went. Answered by every service, for all of them; for operators."
  - name: Dead letters
    description: "What a service could not handle. Answered by every service, each for itself; for operators."
  - name: Simulated provider
    description: The switches of the payment provider that is none. Answered by payment-service; for operators.
  - name: Documents
    description: The contracts themselves. Answered by order-service.
  - name: Management
    description: "How a service is. Answered by every service, each for itself."
paths:
  /asyncapi:
    get:
      summary: What the services tell each other over RabbitMQ.
      operationId: asyncapi
      responses:
        "200":
          description: AsyncAPI 3.0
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
      tags:
        - Documents
  /dead-letters:
    get:
      summary: Dead letters without their bodies; `reason` is a part of it.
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
          description: as asked for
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
      tags:
        - Dead letters
  /dead-letters/forecast:
    get:
      summary: "What a redrive of all that are parked and match would do: they are handled in a transaction that is rolled back and speaks to nobody."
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
      responses:
        "200":
          description: as asked for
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
      tags:
        - Dead letters
  /dead-letters/redrive:
    post:
      summary: "All that are parked and match, canaries first."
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
          description: started; ask for it at Location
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
          description: "another one runs, or all that match are alike older than the inbox keeps"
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
      tags:
        - Dead letters
  /dead-letters/redrives/{id}:
    get:
      summary: How far a redrive of many is.
      operationId: redrive
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Dead letters
  /dead-letters/{id}:
    get:
      summary: "One dead letter, with its message and what was done about it."
      operationId: deadLetter
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Dead letters
    put:
      summary: Mends a parked message before it is sent back.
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
          description: as it is now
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
          description: "it is not parked, or was changed meanwhile"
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
      tags:
        - Dead letters
    delete:
      summary: "Gives a parked message up for good, for a reason that is kept."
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
          description: as it is now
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
          description: it is not parked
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
      tags:
        - Dead letters
  /dead-letters/{id}/redrive:
    post:
      summary: Sends a parked message back to its queue; `force` also if it is older than the inbox keeps.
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
          description: it is on its way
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
          description: "it is not parked, is older than the inbox keeps, or lacks a part of its body"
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
      tags:
        - Dead letters
  /events:
    get:
      summary: "The events of all services as they are said, personal data excepted, as server-sent events: `event` is the type, `data` the CloudEvent in structured JSON."
      description: "The events of all services as they are said, personal data excepted, as server-sent events: `event` is the type, `data` the CloudEvent in structured JSON. Customers are given the events of their own orders. Whoever comes back with `Last-Event-ID` is given what came in between. The feed speaks of itself in `reset` and `closing`, which have no id."
      operationId: events
      parameters:
        - name: types
          in: query
          description: "separated by commas: `order.placed.v1`, `order.placed` in every version, `order.*`"
          schema:
            type: string
        - name: subject
          in: query
          description: the id of what the event is about
          schema:
            type: string
        - name: order
          in: query
          description: the id of the order that the event belongs to
          schema:
            type: string
        - name: Last-Event-ID
          in: header
          description: of the last event that was received
          schema:
            type: string
      responses:
        "200":
          description: "until either side closes it, or the token expires"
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
      tags:
        - Events
  /health:
    get:
      operationId: health
      summary: "Whether the service is well, and each part that it needs."
      security: []
      responses:
        "200":
          description: it is
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "503":
          description: it is not; the answer says what is the matter
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
      tags:
        - Management
  /health/liveness:
    get:
      operationId: liveness
      summary: "Whether the process is alive; if not, start it again."
      security: []
      responses:
        "200":
          description: it is
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "503":
          description: it is not; the answer says what is the matter
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
      tags:
        - Management
  /health/readiness:
    get:
      operationId: readiness
      summary: Whether the service takes requests now.
      security: []
      responses:
        "200":
          description: it is
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "503":
          description: it is not; the answer says what is the matter
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Health"
      tags:
        - Management
  /info:
    get:
      operationId: info
      summary: "Which service this is, and which version of it."
      security: []
      responses:
        "200":
          description: what it was built from
          content:
            application/json:
              schema:
                type: object
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "503":
          $ref: "#/components/responses/Unavailable"
      tags:
        - Management
  /loggers:
    get:
      operationId: loggers
      summary: "What is logged, by logger."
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
      summary: What one logger logs.
      parameters:
        - name: name
          in: path
          required: true
          description: "which one, such as dev.warren; it need not have logged yet"
          schema:
            type: string
      responses:
        "200":
          description: its level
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
      summary: "Has a logger and those below it log more or less, until the instance ends."
      parameters:
        - name: name
          in: path
          required: true
          description: "which one, such as dev.warren; it need not have logged yet"
          schema:
            type: string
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
          description: it does from now on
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
      summary: "The caller's notifications, or those about an order."
      operationId: notifications
      parameters:
        - $ref: "#/components/parameters/orderId"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Notifications
  /notifications/{id}/resend:
    post:
      summary: "Sends a mail again, to today's address and as a notification of its own."
      operationId: resendMail
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "202":
          description: on its way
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
          description: "it is still on its way, holds no more, has no address, or was sent again 15 times"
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
      tags:
        - Notifications
  /notifications/{id}/text:
    get:
      summary: The words of a mail.
      description: "The words of a mail. They are not stored: this is today's template with today's name."
      operationId: mailText
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Notifications
  /openapi:
    get:
      summary: "What can be asked over HTTP, of any service: this document."
      operationId: openapi
      responses:
        "200":
          description: OpenAPI 3.1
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
      tags:
        - Documents
  /orders:
    get:
      summary: "The caller's orders, or those of them that are a user's, or in a status."
      operationId: orders
      parameters:
        - $ref: "#/components/parameters/userId"
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/OrderStatus"
        - name: q
          in: query
          description: "for support and operators, and audited: an address, a name, an amount, a day, a payment's reference, the id of an order, user, payment or mail, or either end of an order's id"
          schema:
            type: string
        - name: waiting
          in: query
          description: "only those that wait for this, longer than usual"
          schema:
            $ref: "#/components/schemas/Wait"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Orders
    post:
      summary: "Takes an order, which then goes its way without the caller; under an idempotency key at most once."
      operationId: placeOrder
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderRequest"
        required: true
      responses:
        "202":
          description: "taken, and safe from any crash"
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
          description: "the price list has another price, told as `price`, or none"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: the key was used for a request that asks for something else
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
      tags:
        - Orders
  /orders/searches:
    get:
      summary: "The audit log: who has searched, and which orders they were shown."
      operationId: searches
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Orders
  /orders/waiting:
    get:
      summary: "The orders that wait longer than usual, by cause, the longest wait first."
      operationId: waitingOrders
      responses:
        "200":
          description: as asked for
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
      tags:
        - Orders
  /orders/waiting/resend:
    post:
      summary: "Has up to 500 orders of a cause repeat their request, unless they have done so lately."
      operationId: resendRequests
      parameters:
        - name: cause
          in: query
          required: true
          schema:
            $ref: "#/components/schemas/Wait"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Orders
  /orders/{id}:
    get:
      summary: One order as it stands.
      operationId: order
      parameters:
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: as it is now; ETag is its version
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderView"
        "304":
          description: the caller has it already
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
        - Orders
  /orders/{id}/cancel:
    post:
      summary: Cancels an order; asked again it answers as before.
      operationId: cancelOrder
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "202":
          description: cancelled; credit and money follow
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
        - Orders
  /orders/{id}/events:
    get:
      summary: "What one order received and said so far, oldest first: a page of its timeline."
      operationId: orderEvents
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Orders
  /orders/{id}/resend:
    post:
      summary: "Repeats the request whose answer the order waits for, under a new id; 409 if it waits for none."
      operationId: resendRequest
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "202":
          description: asked again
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
          description: the order waits for no answer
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
      tags:
        - Orders
  /payments:
    get:
      summary: "The caller's payments, or the one of an order: none as long as the order has not asked for it."
      operationId: payments
      parameters:
        - $ref: "#/components/parameters/orderId"
        - name: needsSomebody
          in: query
          description: "only those that are UNRESOLVED, REFUND_FAILED or DISPUTED; not asked of an order's payment"
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Payments
  /payments/{id}:
    get:
      summary: One payment.
      operationId: payment
      parameters:
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: as it is now; ETag is its version
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentSummary"
        "304":
          description: the caller has it already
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
        - Payments
  /payments/{id}/method:
    put:
      summary: "Pays with another method, after one was declined; five in all."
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
          description: the provider will be asked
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
          description: it does not wait for another method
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
      tags:
        - Payments
  /payments/{id}/refunds:
    post:
      summary: Gives money back; under an idempotency key at most once.
      description: Gives money back; under an idempotency key at most once. The order and its credit stay as they are.
      operationId: refundPayment
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentController.NewRefund"
        required: true
      responses:
        "202":
          description: the provider will be asked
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
          description: "so much is not left, it is disputed, or the key was used for another amount"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: the key was used for a request that asks for something else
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
      tags:
        - Payments
  /payments/{id}/retry:
    post:
      summary: "Has the provider asked again, with the same key, about a payment that nothing here could bring to an end; 409 if it is not such a one."
      description: "Has the provider asked again, with the same key, about a payment that nothing here could bring to an end; 409 if it is not such a one. Whoever asks has made sure from the provider's books that it still knows the key, or has never done what it stands for: otherwise the money may move twice. A refund that has failed is made anew."
      operationId: retryPayment
      parameters:
        - $ref: "#/components/parameters/id"
      responses:
        "202":
          description: the provider will be asked; see Location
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
          description: it is not stuck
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
      tags:
        - Payments
  /prices:
    get:
      summary: "Past, present and future prices, in the order in which they were set."
      operationId: prices
      parameters:
        - name: sku
          in: query
          schema:
            pattern: "^(?:[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*)$"
            type: string
            minLength: 1
            maxLength: 64
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Prices
    post:
      summary: "Replaces all prices of the articles that it names; other articles, and orders that are placed, stay as they are."
      operationId: setPrices
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PriceController.NewPrices"
        required: true
      responses:
        "204":
          description: in force
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/Unauthorized"
        "403":
          $ref: "#/components/responses/Forbidden"
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "409":
          description: periods overlap or are empty; nothing is changed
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
      tags:
        - Prices
    delete:
      summary: Takes an article off the list.
      operationId: removePrices
      parameters:
        - name: sku
          in: query
          required: true
          schema:
            pattern: "^(?:[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*)$"
            type: string
            minLength: 1
            maxLength: 64
      responses:
        "204":
          description: it is not on the list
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
        - Prices
  /prometheus:
    get:
      operationId: metrics
      summary: "Every metric, in the text form of Prometheus."
      security: []
      responses:
        "200":
          description: the metrics now
          content:
            text/plain:
              schema:
                type: string
        "406":
          $ref: "#/components/responses/NotAcceptable"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "431":
          $ref: "#/components/responses/HeadersTooLarge"
        "500":
          $ref: "#/components/responses/Internal"
        "503":
          $ref: "#/components/responses/Unavailable"
      tags:
        - Management
  /registry:
    get:
      summary: "All live instances as server-sent events: each has the whole list, as `GET /services` has it."
      description: "All live instances as server-sent events: each has the whole list, as `GET /services` has it. One comes at once, one with each change, and one every 15 seconds."
      operationId: watchRegistry
      parameters:
        - name: name
          in: query
          description: of the one service to watch
          schema:
            type: string
        - name: healthy
          in: query
          description: whether to leave out those that are suspect or not ready
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: "until either side closes it, or the token expires"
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
      tags:
        - Management
  /registry/{name}:
    put:
      summary: "Registers an instance, or renews its lease."
      description: "Registers an instance, or renews its lease. Every edge then passes the path of that name, and all below it, on to the service."
      operationId: registerInstance
      parameters:
        - name: name
          in: path
          description: of the service; a registrant's token must have it as its subject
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
          description: the lease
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
          description: "NAME_TAKEN, TOO_MANY_INSTANCES"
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
      tags:
        - Management
  /registry/{name}/{id}:
    delete:
      summary: Ends a lease at once.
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
          description: it has left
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
  /schemas:
    get:
      summary: Every schema there is.
      operationId: schemas
      responses:
        "200":
          description: as asked for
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
      tags:
        - Documents
  /schemas/{type}:
    get:
      summary: The JSON Schema (2020-12) of one type of event; once released it never changes.
      operationId: schema
      parameters:
        - name: type
          in: path
          required: true
          schema:
            type: string
      responses:
        "200":
          description: the schema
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
      tags:
        - Documents
  /services:
    get:
      summary: "Every live instance of every service, as its heartbeats tell."
      operationId: services
      parameters:
        - name: healthy
          in: query
          description: whether to leave out those that are suspect or not ready
          schema:
            type: boolean
            default: false
      responses:
        "200":
          description: as asked for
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
      tags:
        - Services
  /services/{name}:
    get:
      summary: The live instances of one service.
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
          description: as asked for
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
      tags:
        - Services
  /simulated-provider:
    get:
      summary: The simulated provider's switches.
      operationId: switches
      responses:
        "200":
          description: as asked for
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
      tags:
        - Simulated provider
    put:
      summary: Sets all switches.
      operationId: setSwitches
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SimulatedProviderController.SwitchesBody"
        required: true
      responses:
        "200":
          description: as asked for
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
      tags:
        - Simulated provider
  /traces/{traceId}:
    get:
      summary: "The spans of one trace, from all live instances, as far as they keep them; with `local` of this instance alone."
      description: "The spans of one trace, from all live instances, as far as they keep them; with `local` of this instance alone. An unknown trace has none."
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
          description: what is kept of it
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
      tags:
        - Traces
  /users:
    get:
      summary: All users that the caller may see.
      operationId: users
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Users
    post:
      summary: Registers a user with a credit limit; under an idempotency key at most once for each caller.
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
          description: registered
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
          description: the key was used for a request that asks for something else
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
      tags:
        - Users
  /users/{id}:
    get:
      summary: "One user, with what is left of the credit."
      operationId: user
      parameters:
        - $ref: "#/components/parameters/If-None-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "200":
          description: as it is now; ETag is its version
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UserView"
        "304":
          description: the caller has it already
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
          description: the user was erased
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
      tags:
        - Users
    delete:
      summary: "Erases the personal data of a user, here and wherever it was told; the account stays without it."
      description: "Erases the personal data of a user, here and wherever it was told; the account stays without it. Asked again it answers as before."
      operationId: eraseUser
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/id"
      responses:
        "202":
          description: "erased here, and elsewhere as soon as it is heard"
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
        "412":
          description: it is not as If-Match says; read it again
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
      tags:
        - Users
    patch:
      summary: "Changes name, address or both; with `If-Match` only what the caller has seen."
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
          description: as it is now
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
          description: the user was erased
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: it is not as If-Match says; read it again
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
      tags:
        - Users
  /users/{id}/credit-limit:
    put:
      summary: Sets the credit limit.
      description: Sets the credit limit. A limit below what is reserved grants nothing more and takes nothing back.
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
          description: as it is now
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
          description: the user was erased
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          description: it is not as If-Match says; read it again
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
      tags:
        - Users
  /users/{id}/notes:
    get:
      summary: The notes on all of a user's orders.
      operationId: notes
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Users
    post:
      summary: Writes a note on an order.
      description: Writes a note on an order. It is erased with the user.
      operationId: addNote
      parameters:
        - $ref: "#/components/parameters/id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NoteController.NewNote"
        required: true
      responses:
        "201":
          description: written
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
        - Users
  /users/{id}/orders:
    get:
      summary: A page of a user's orders with the user; without the user when nobody says in time who that is.
      operationId: ordersOf
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: as asked for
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
      tags:
        - Users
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
      description: "which one, as an order's timeline names it"
      schema:
        type: string
        pattern: "^[0-9a-f]{32}$"
        examples:
          - 4bf92f3577b34da6a3ce929d0e0e4736
    userId:
      name: userId
      in: query
      description: only those of this user
      schema:
        type: string
        format: uuid
        pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        examples:
          - 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
    orderId:
      name: orderId
      in: query
      description: only those of this order
      schema:
        type: string
        format: uuid
        pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        examples:
          - 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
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
      description: "the `nextCursor` of the page before, unchanged; left out for the first page"
      schema:
        type: string
        pattern: "^[A-Za-z0-9_-]{22}$"
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: of the caller's making; the same request under the same key is done once and answered alike
      schema:
        type: string
        pattern: "^[!-~]{1,128}$"
        examples:
          - cart-4711
    If-Match:
      name: If-Match
      in: header
      description: the ETag of the answer in which the caller saw it; nothing is changed if it is another by now
      schema:
        type: string
        pattern: "^(\\*|(W/)?\"[!#-~]*\"( *, *(W/)?\"[!#-~]*\")*)$"
        examples:
          - '"3"'
    If-None-Match:
      name: If-None-Match
      in: header
      description: "the ETag of the answer that the caller has; if it is still that, it is not sent again"
      schema:
        type: string
        pattern: "^(\\*|(W/)?\"[!#-~]*\"( *, *(W/)?\"[!#-~]*\")*)$"
        examples:
          - '"3"'
  responses:
    BadRequest:
      description: "a part of the request is not as this document says, or is not in it; `field` and `errors` name it"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Unauthorized:
      description: "no token, or one that is not valid"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Forbidden:
      description: the token does not allow this
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NotFound:
      description: "there is none, or none that the caller may know of"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NotAcceptable:
      description: there is no answer in the form that Accept asks for
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    BodyTooLarge:
      description: the body is larger than 64 KB
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    UnsupportedMediaType:
      description: "the body is not JSON, by its Content-Type"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    TooManyRequests:
      description: the caller asks too much
      headers:
        Retry-After:
          description: seconds until it is worth trying again
          schema:
            type: integer
            minimum: 1
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    HeadersTooLarge:
      description: the headers are larger than 8 KB
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Internal:
      description: the service failed; its operator finds the request by its X-Request-Id
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    BadGateway:
      description: the service that answers this path failed while another passed the request on
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    GatewayTimeout:
      description: the service that answers this path did not answer in time
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Unavailable:
      description: the service cannot take this request now and nothing was changed
      headers:
        Retry-After:
          description: seconds until it is worth trying again
          schema:
            type: integer
            minimum: 1
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
  schemas:
    Audit.Action:
      type: string
      enum:
        - REDRIVEN
        - EDITED
        - DISCARDED
        - ERASED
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
    Channel:
      type: string
      description: The way a notification takes; `record` is written down only.
      enum:
        - email
        - record
    Code:
      type: string
      description: "What is the matter, for programs. Stable."
      pattern: "^[A-Z][A-Z_]*$"
      examples:
        - INVALID_VALUE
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
          description: of the dead letter as it was read
          format: int32
        body:
          type: string
          description: the message as text
        bodyBase64:
          type: string
          description: the message as bytes; instead of `body`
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
          type: object
          additionalProperties:
            type: string
          description: "to set, or to remove where the value is null"
      description: A correction as its sender writes it; what is left out stays as it is.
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
        - contentType
        - correlationId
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
          description: "as the message says, or null"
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
        contentType:
          type:
            - string
            - "null"
          description: "as the message says, or null"
        correlationId:
          type:
            - string
            - "null"
          description: "as the message says, or null"
        headers:
          type: object
          additionalProperties: true
          description: "as the message has them, names in order"
        body:
          type:
            - string
            - "null"
          description: "the message as text (CBOR and Protobuf as JSON), or null if it is none; of a large one the first 64 KiB"
        bodyBase64:
          type:
            - string
            - "null"
          description: "the message as bytes where it is no text, otherwise null; of a large one the first 64 KiB"
        bodySize:
          type: integer
          description: bytes of the message; more than are shown if it is a large one
          format: int64
        deeds:
          type: array
          description: "what was done about it, oldest first"
          items:
            $ref: "#/components/schemas/Audit.Entry"
      description: A dead letter with all that is known of it.
      examples:
        - id: 019b2f60-1f3a-7c06-b1d9-4a5e6f708192
          messageId: 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
          type: user.credit-reserved.v1
          reason: "there is no such order: nothing was sold that credit could be reserved for"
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
          description: "as the message says, or null"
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
          description: "as the message says, or null"
      description: A dead letter as lists show it.
      examples:
        - id: 019b2f60-1f3a-7c06-b1d9-4a5e6f708192
          messageId: 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
          type: user.credit-reserved.v1
          reason: "there is no such order: nothing was sold that credit could be reserved for"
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
          description: "how many would fail again, for each reason"
        summary:
          type: string
      examples:
        - matching: 415
          handled: 412
          failing:
            there is no such order: 3
          summary: "412 of 415 would be handled; 3 would fail again: there is no such order"
    Dispute:
      required:
        - reference
        - amount
        - until
        - outcome
      type: object
      properties:
        reference:
          type: string
        amount:
          $ref: "#/components/schemas/Money"
        until:
          type: string
          description: "when the shop may answer it, at the provider"
          format: date-time
        outcome:
          oneOf:
            - $ref: "#/components/schemas/PaymentStep.Outcome"
            - type: "null"
      description: The customer's complaint to their bank.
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
          description: "in JSON form, for example `items[0].quantity`"
        value:
          description: what it held; left out for personal data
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
    Lease:
      required:
        - id
        - address
        - renewSeconds
      type: object
      properties:
        id:
          type: string
          description: "of the instance, with which it leaves"
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        address:
          type: string
          description: at which it is called
        renewSeconds:
          type: integer
          format: int64
      description: "A place in the registry, for as long as it is renewed."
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
          description: its own; NOT_SPECIFIED if it has none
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
          description: "its own, or that of the next logger above it that has one"
      examples:
        - configuredLevel: NOT_SPECIFIED
          effectiveLevel: INFO
    Money:
      type: object
      description: "An amount in a currency, such as 12.50 EUR."
      required:
        - amount
        - currency
      properties:
        amount:
          type: string
          description: a plain decimal with at most the decimals of its currency; answers have all of them
          pattern: "^-?(0|[1-9][0-9]{0,14})(\\.[0-9]{1,4})?$"
        currency:
          type: string
          description: an ISO 4217 code
          pattern: "^[A-Z]{3}$"
      examples:
        - amount: "12.50"
          currency: EUR
      additionalProperties: false
    NewUser:
      required:
        - creditLimit
        - email
        - name
      type: object
      properties:
        name:
          pattern: "^(?:[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*)$"
          type: string
          minLength: 1
          maxLength: 200
        email:
          pattern: "^(?:[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\.]+(\\.[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\.]+)*@[\\p{L}\\p{M}\\p{N}]([\\p{L}\\p{M}\\p{N}-]*[\\p{L}\\p{M}\\p{N}])?(\\.[\\p{L}\\p{M}\\p{N}]([\\p{L}\\p{M}\\p{N}-]*[\\p{L}\\p{M}\\p{N}])?)*)$"
          type: string
          minLength: 1
          maxLength: 254
        creditLimit:
          $ref: "#/components/schemas/Money"
      description: "What is asked of somebody who registers. Whatever passes here also passes the contract, which words its own, wider rules."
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
          pattern: "^(?:[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*)$"
          type: string
          minLength: 1
          maxLength: 1000
      additionalProperties: false
      examples:
        - orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          text: Called; the mail was in the spam folder.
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
      description: "A note on an order, which its customer does not see."
      examples:
        - id: 019b2f71-40d2-7c19-8e6a-3b5f7d9c1e08
          orderId: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
          text: Called; the mail was in the spam folder.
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
      description: "What a notification has come to, in one word."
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
          description: "order-confirmed, order-cancelled, payment-settling, refund-succeeded or refund-failed"
        status:
          $ref: "#/components/schemas/NotificationStatus"
        reason:
          type:
            - string
            - "null"
          description: why it failed; otherwise null
        sentAt:
          type:
            - string
            - "null"
          description: null unless it was sent
          format: date-time
        updatedAt:
          type: string
          description: when it entered its status
          format: date-time
      description: "A notification as people read it: no name, no address."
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
          description: of the event
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        type:
          type: string
          description: "of the event, whose first part says who said it"
        direction:
          $ref: "#/components/schemas/Occurrence.Direction"
        sequence:
          type: integer
          description: "the version of what said it: of the order, of its credit or of its payment"
          format: int64
        happenedAt:
          type:
            - string
            - "null"
          description: "when it happened, as its speaker says; null if a foreign one does not"
          format: date-time
        handledAt:
          type: string
          description: when this service handled or said it
          format: date-time
        traceId:
          type: string
          description: 32 hexadecimal digits
      description: A line of an order's timeline.
      examples:
        - id: 019b2f51-091f-7c3e-a5d0-1b2c3d4e5f60
          type: user.credit-reserved.v1
          direction: RECEIVED
          sequence: 1
          happenedAt: "2026-01-31T12:00:00.127Z"
          handledAt: "2026-01-31T12:00:00.131Z"
          traceId: 4bf92f3577b34da6a3ce929d0e0e4736
    OrderItem:
      required:
        - sku
        - quantity
        - unitPrice
        - taxRate
      type: object
      properties:
        sku:
          type: string
        quantity:
          type: integer
          format: int32
        unitPrice:
          $ref: "#/components/schemas/Money"
        taxRate:
          $ref: "#/components/schemas/TaxRate"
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
          description: "whether further ones wait, which the next call is for"
      examples:
        - orders: 415
          more: false
    OrderRequest:
      required:
        - items
        - paymentMethod
        - userId
      type: object
      properties:
        userId:
          type: string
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
        deliveryCountry:
          pattern: ^(AD|AE|AF|AG|AI|AL|AM|AO|AQ|AR|AS|AT|AU|AW|AX|AZ|BA|BB|BD|BE|BF|BG|BH|BI|BJ|BL|BM|BN|BO|BQ|BR|BS|BT|BV|BW|BY|BZ|CA|CC|CD|CF|CG|CH|CI|CK|CL|CM|CN|CO|CR|CU|CV|CW|CX|CY|CZ|DE|DJ|DK|DM|DO|DZ|EC|EE|EG|EH|ER|ES|ET|FI|FJ|FK|FM|FO|FR|GA|GB|GD|GE|GF|GG|GH|GI|GL|GM|GN|GP|GQ|GR|GS|GT|GU|GW|GY|HK|HM|HN|HR|HT|HU|ID|IE|IL|IM|IN|IO|IQ|IR|IS|IT|JE|JM|JO|JP|KE|KG|KH|KI|KM|KN|KP|KR|KW|KY|KZ|LA|LB|LC|LI|LK|LR|LS|LT|LU|LV|LY|MA|MC|MD|ME|MF|MG|MH|MK|ML|MM|MN|MO|MP|MQ|MR|MS|MT|MU|MV|MW|MX|MY|MZ|NA|NC|NE|NF|NG|NI|NL|NO|NP|NR|NU|NZ|OM|PA|PE|PF|PG|PH|PK|PL|PM|PN|PR|PS|PT|PW|PY|QA|RE|RO|RS|RU|RW|SA|SB|SC|SD|SE|SG|SH|SI|SJ|SK|SL|SM|SN|SO|SR|SS|ST|SV|SX|SY|SZ|TC|TD|TF|TG|TH|TJ|TK|TL|TM|TN|TO|TR|TT|TV|TW|TZ|UA|UG|UM|US|UY|UZ|VA|VC|VE|VG|VI|VN|VU|WF|WS|XK|YE|YT|ZA|ZM|ZW|ZZ)$
          type: string
          description: "where it goes, an ISO 3166-1 alpha-2 code; `ZZ` if left out"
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
    OrderRequest.Item:
      required:
        - quantity
        - sku
      type: object
      properties:
        sku:
          pattern: "^(?:[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*)$"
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
          $ref: "#/components/schemas/TaxRate"
      additionalProperties: false
    OrderStatus:
      type: string
      description: "How far an order is, in the words of the contract."
      enum:
        - PLACED
        - CREDIT_RESERVED
        - CONFIRMED
        - CANCELLED
    OrderView:
      required:
        - id
        - userId
        - items
        - total
        - paymentMethod
        - deliveryCountry
        - status
        - reason
        - settled
        - waitingFor
        - deadline
        - placedAt
        - updatedAt
      type: object
      properties:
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
          items:
            $ref: "#/components/schemas/OrderItem"
        total:
          $ref: "#/components/schemas/Money"
        paymentMethod:
          type: string
        deliveryCountry:
          type: string
          description: an ISO 3166-1 alpha-2 code; `ZZ` if it is not known
        status:
          $ref: "#/components/schemas/OrderStatus"
        reason:
          oneOf:
            - $ref: "#/components/schemas/CancellationReason"
            - type: "null"
        settled:
          type: boolean
          description: whether it is at its end and nobody owes it an answer
        waitingFor:
          type:
            - string
            - "null"
          description: "`credit`, `payment`, `customer`, `bank`, `credit release`, `refund` (or word that nothing was taken), `credit release and refund`; null once it is settled"
        deadline:
          type:
            - string
            - "null"
          description: when it is given up; null once it is confirmed or cancelled
          format: date-time
        placedAt:
          type: string
          format: date-time
        updatedAt:
          type: string
          format: date-time
      description: An order as its answers show it.
      examples:
        - id: 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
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
          paymentMethod: pm_card_visa
          deliveryCountry: DE
          status: PLACED
          reason: null
          settled: false
          waitingFor: credit
          deadline: "2026-01-31T12:05:00.123Z"
          placedAt: "2026-01-31T12:00:00.123Z"
          updatedAt: "2026-01-31T12:00:00.123Z"
    Page_DeadLetterView.Summary_:
      required:
        - items
        - nextCursor
      type: object
      properties:
        items:
          type: array
          description: may be empty
          items:
            $ref: "#/components/schemas/DeadLetterView.Summary"
        nextCursor:
          type:
            - string
            - "null"
          description: "asks for the page after this one; null on the last page, and then still part of the answer"
      description: "One page of a list, newest first where the operation does not say otherwise."
      examples:
        - items:
            - id: 019b2f60-1f3a-7c06-b1d9-4a5e6f708192
              messageId: 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
              type: user.credit-reserved.v1
              reason: "there is no such order: nothing was sold that credit could be reserved for"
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
              text: Called; the mail was in the spam folder.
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
              paymentMethod: pm_card_visa
              deliveryCountry: DE
              status: PLACED
              reason: null
              settled: false
              waitingFor: credit
              deadline: "2026-01-31T12:05:00.123Z"
              placedAt: "2026-01-31T12:00:00.123Z"
              updatedAt: "2026-01-31T12:00:00.123Z"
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
          description: may be empty
          items:
            $ref: "#/components/schemas/ServicesController.LiveInstance"
        nextCursor:
          type:
            - string
            - "null"
          description: "asks for the page after this one; null on the last page, and then still part of the answer"
      description: "One page of a list, newest first where the operation does not say otherwise."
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
              waitsFor: "user-service, which does not run"
              since: "2026-01-31T12:00:00.123Z"
              end: cancelled at its deadline; nothing was paid
              firstEnd: "2026-01-31T12:05:00.123Z"
              step: "start it: ./warren up"
              resendHelps: false
          nextCursor: null
    PaymentController.NewRefund:
      type: object
      properties:
        amount:
          $ref: "#/components/schemas/Money"
      additionalProperties: false
      examples:
        - amount:
            amount: "12.50"
            currency: EUR
    PaymentController.OtherMethod:
      required:
        - paymentMethod
      type: object
      properties:
        paymentMethod:
          pattern: "^(?:[A-Za-z0-9_]{1,64})$"
          type: string
          description: in the provider's words
      additionalProperties: false
      examples:
        - paymentMethod: pm_card_visa
    PaymentStatus:
      type: string
      description: The states by the names that users and the database see.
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
          description: "of a payment that was declined (`DECLINED_BY_PROVIDER`, `ORDER_CANCELLED`) or needs somebody (`REFUND_REFUSED`, `CAPTURE_UNKNOWN`, `REFUND_UNKNOWN`); otherwise null"
        providerReference:
          type:
            - string
            - "null"
          description: "what the provider calls the refund or, without one, the capture; null without either"
        requestedAt:
          type: string
          format: date-time
        updatedAt:
          type: string
          description: "when it entered its status, or a refund or a dispute did"
          format: date-time
        action:
          oneOf:
            - $ref: "#/components/schemas/PaymentStep.Action"
            - type: "null"
        actionUrl:
          type:
            - string
            - "null"
          description: "where they authenticate: told to them alone, and only when they ask for this one payment; otherwise null"
        until:
          type:
            - string
            - "null"
          description: when the wait for customer or bank ends; otherwise null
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
          description: "what the provider calls the payment itself, also after a refund; null without one"
      description: A payment as people read it.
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
          description: the first moment at which it holds; null for ever since
          format: date-time
        until:
          type:
            - string
            - "null"
          description: the first moment at which it holds no more; null for good
          format: date-time
      description: "What one piece costs, tax included."
      examples:
        - sku: TEA-DARJEELING-250G
          price:
            amount: "12.50"
            currency: EUR
          from: "2026-01-01T00:00:00Z"
          until: "2027-01-01T00:00:00Z"
    PriceController.NewPrice:
      required:
        - price
        - sku
      type: object
      properties:
        sku:
          pattern: "^(?:[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*)$"
          type: string
          minLength: 1
          maxLength: 64
        price:
          $ref: "#/components/schemas/Money"
        from:
          type: string
          description: "the first moment at which it holds; ever since, if left out"
          format: date-time
        until:
          type: string
          description: "the first moment at which it holds no more; never, if left out"
          format: date-time
      additionalProperties: false
    PriceController.NewPrices:
      required:
        - prices
      type: object
      properties:
        prices:
          type: array
          items:
            $ref: "#/components/schemas/PriceController.NewPrice"
      additionalProperties: false
      examples:
        - prices:
            - sku: TEA-DARJEELING-250G
              price:
                amount: "12.50"
                currency: EUR
              from: "2026-01-01T00:00:00Z"
              until: "2027-01-01T00:00:00Z"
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
          description: "the status, in words"
        status:
          type: integer
          minimum: 400
          maximum: 599
        code:
          $ref: "#/components/schemas/Code"
        detail:
          type: string
          description: "what, which one, the actual value, what next"
        field:
          type: string
          description: the first field to blame
        value:
          description: what that field held; left out for personal data
        errors:
          type: array
          description: "every field to blame, if several could be found at once"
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
          description: "under which it was asked for; its reference, if somebody has made it at the provider"
        amount:
          $ref: "#/components/schemas/Money"
        status:
          $ref: "#/components/schemas/Refund.RefundStatus"
        reference:
          type:
            - string
            - "null"
          description: what the provider calls it; null as long as it calls it nothing
      description: Money on its way back.
    Refund.RefundStatus:
      type: string
      description: "It only goes forward: a refund that has succeeded can still fail. One that has failed is REPLACED once another makes up for it."
      enum:
        - ASKED
        - PENDING
        - SUCCEEDED
        - FAILED
        - REPLACED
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
          description: whether it wants to be called; true if left out
        renewSeconds:
          maximum: 20
          minimum: 1
          type: integer
          description: until it sends this again; 5 if left out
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
          description: "a URL, or a path at any edge"
        asyncapi:
          pattern: "^(?:(/|https?://)[!-~]{1,200})$"
          type: string
          description: "a URL, or a path at any edge"
      description: What an instance tells of itself. It is called at the address from which it has sent this.
      additionalProperties: false
      examples:
        - port: 8084
          version: 1.0.0
          ready: true
          renewSeconds: 5
          publishes:
            - stock.reserved.v1
          consumes:
            - order.placed.v2
          answers:
            - stock.count.v1
          openapi: /stock/openapi
          asyncapi: /stock/asyncapi
    SchemaController.EventSchema:
      required:
        - name
        - id
        - path
      type: object
      properties:
        name:
          type: string
          description: "the event's type, or `common` for what the schemas share"
        id:
          type: string
          description: "its `$id`, which is also the `dataschema` of the events"
          format: uri
        path:
          type: string
          description: where it is read
      description: Where a schema is.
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
          description: "by what: Id, PartOfId, Day, Amount, Reference or Person"
        shown:
          type: array
          description: the orders that they were shown
          items:
            type: string
            format: uuid
            pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
      description: Somebody has searched.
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
          description: whether it wants to be called
        foreign:
          type: boolean
          description: "whether it was registered by HTTP or found in Kubernetes, and is no edge"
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
          description: "links to its `openapi` and `asyncapi`, where it has them"
      description: An instance as callers see it.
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
    SimulatedProviderController.SwitchesBody:
      type: object
      properties:
        declineRate:
          maximum: 1
          minimum: 0
          type: number
          description: "share of the payments that are declined, 0 to 1"
          format: double
        failureRate:
          maximum: 1
          minimum: 0
          type: number
          description: "share of the calls that fail with nothing done, 0 to 1"
          format: double
        latency:
          pattern: "^(?:\\d{1,5}(ms|s))$"
          type: string
          description: "time that every call takes besides, such as 250ms or 2s"
        outage:
          type: boolean
          description: whether every call fails with nothing done
      description: The switches as they are asked for and answered. What is absent is off.
      additionalProperties: false
      examples:
        - declineRate: 0.1
          failureRate: 0.0
          latency: 250ms
          outage: false
    TaxRate:
      type: string
      description: "The share of a price that is tax, as a decimal such as 0.19."
      pattern: "^0(\\.[0-9]{1,4})?$"
      examples:
        - "0.19"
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
          description: in the order of their beginning
          items:
            $ref: "#/components/schemas/Trace.Step"
        missing:
          type: array
          description: "the instances that were asked and have not answered: they may know more"
          items:
            $ref: "#/components/schemas/Trace.Missing"
      description: What is known of a trace.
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
      description: As OpenTelemetry has them.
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
          description: why it has not answered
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
          description: another one for the commit of a batch that began with a message of that trace
        spanId:
          type: string
        parentSpanId:
          type:
            - string
            - "null"
          description: null for the first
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
          description: that recorded it; null if it had not met the broker yet
          format: uuid
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
        startedAt:
          type: string
          format: date-time
        micros:
          type: integer
          description: "how long it took, in microseconds"
          format: int64
        isError:
          type: boolean
        attributes:
          type: object
          additionalProperties:
            type: string
        links:
          type: array
          description: "other spans that it worked for: the messages of a batch"
          items:
            $ref: "#/components/schemas/Trace.Link"
      description: One span.
    UserLookup.Credit:
      required:
        - limit
        - reserved
        - available
      type: object
      properties:
        limit:
          $ref: "#/components/schemas/Money"
        reserved:
          $ref: "#/components/schemas/Money"
        available:
          $ref: "#/components/schemas/Money"
    UserLookup.Found:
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
          $ref: "#/components/schemas/UserLookup.Credit"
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
            - $ref: "#/components/schemas/UserLookup.Found"
            - type: "null"
        degraded:
          type: boolean
          description: whether the user is missing for that reason
        orders:
          type: array
          items:
            $ref: "#/components/schemas/OrderView"
        nextCursor:
          type:
            - string
            - "null"
          description: as in every list
      description: "A user with a page of the user's orders, newest first."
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
              paymentMethod: pm_card_visa
              deliveryCountry: DE
              status: PLACED
              reason: null
              settled: false
              waitingFor: credit
              deadline: "2026-01-31T12:05:00.123Z"
              placedAt: "2026-01-31T12:00:00.123Z"
              updatedAt: "2026-01-31T12:00:00.123Z"
          nextCursor: null
    UserPatch:
      minProperties: 1
      type: object
      properties:
        name:
          pattern: "^(?:[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*)$"
          type: string
          minLength: 1
          maxLength: 200
        email:
          pattern: "^(?:[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\.]+(\\.[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\.]+)*@[\\p{L}\\p{M}\\p{N}]([\\p{L}\\p{M}\\p{N}-]*[\\p{L}\\p{M}\\p{N}])?(\\.[\\p{L}\\p{M}\\p{N}]([\\p{L}\\p{M}\\p{N}-]*[\\p{L}\\p{M}\\p{N}])?)*)$"
          type: string
          minLength: 1
          maxLength: 254
      description: "What is to be another about a user; what is left out stays as it is, and null is refused: nobody is without a name."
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
      description: A user as people read it.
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
        - limit
        - reserved
        - available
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
      description: "What an order can wait for, and how that ends if nobody does anything."
      enum:
        - CREDIT
        - PAYMENT
        - CUSTOMER
        - BANK
        - RELEASE
        - REFUND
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
          description: "whom, in words"
        since:
          type: string
          description: when the oldest of them began to wait
          format: date-time
        end:
          type: string
          description: how each ends if nobody does anything
        firstEnd:
          type:
            - string
            - "null"
          description: when the first of them is given up; null if none is
          format: date-time
        step:
          type: string
          description: what helps
        resendHelps:
          type: boolean
          description: whether that is `POST /orders/waiting/resend`
      description: Orders that wait for the same; `GET /orders?waiting=` lists them.
      examples:
        - cause: CREDIT
          orders: 415
          waitsFor: "user-service, which does not run"
          since: "2026-01-31T12:00:00.123Z"
          end: cancelled at its deadline; nothing was paid
          firstEnd: "2026-01-31T12:05:00.123Z"
          step: "start it: ./warren up"
          resendHelps: false
