# What every service starts from. A service's application.yml, its environment and its command line override each line.

micronaut:
  application:
    default-charset: UTF-8
  server:
    host: 127.0.0.1
    # More is answered 413, before it is read to its end.
    max-request-size: 64KB
    max-request-buffer-size: 64KB
    # Once it is enabled there is HTTPS where there was HTTP, with the certificate that micronaut.certificate.file.server names.
    ssl:
      port: ${micronaut.server.port:8080}
      key-name: server
      protocols: [TLSv1.3, TLSv1.2]
    netty:
      # HTTP/2 is handled as HTTP/1 is, request by request: what dev.warren.edge.wire mends counts for both.
      legacy-multiplex-handlers: true
      # More is answered 431.
      max-header-size: 8192
      max-initial-line-length: 4096
      parent:
        threads: 1
  http:
    services:
      # How the gateway calls other services.
      gateway:
        connect-timeout: 1s
        # The longest silence within an answer, for streams too. Until an answer begins, warren.gateway.timeout counts.
        read-timeout: 5m
        connection-pool-idle-timeout: 30s
        follow-redirects: false
        decompression-enabled: false
        # Of several requests at once HTTP/2 would make one connection, which ends for all of them.
        alpn-modes: [http/1.1]
        max-header-size: 16384
  security:
    # Unsecured, a service listens on loopback only. See edge.security.
    enabled: false
    # A path that is not there is 404 to everybody.
    reject-not-found: false
    basic-auth:
      enabled: false
    endpoints:
      login:
        enabled: false
      logout:
        enabled: false
      introspection:
        enabled: false
  netty:
    event-loops:
      default:
        # One event loop a core: what blocks runs on virtual threads.
        thread-core-ratio: 1.0
  executors:
    scheduled:
      type: scheduled
      core-pool-size: 2
  lifecycle:
    graceful-shutdown:
      enabled: true
      grace-period: 15s
  metrics:
    enabled: true
    binders:
      # Replaced by a filter that sees every request.
      web:
        enabled: false
    export:
      prometheus:
        enabled: true
        descriptions: true
    tags:
      application: ${micronaut.application.name:service}

messaging:
  migrations:
    # Whoever can be reached from elsewhere works with a role that makes no tables.
    by-owner-only: ${micronaut.security.enabled}

# Answers: every field is there, times are RFC 3339. What requests may hold is stricter and not configurable.
jackson:
  serialization-inclusion: always
  # Its readers lose the names of missing fields, and fail on a bare number.
  bean-introspection-module: false
  serialization:
    write-dates-as-timestamps: false
    write-durations-as-timestamps: false

info:
  name: ${micronaut.application.name:service}
  version: "@project.version@"

endpoints:
  all:
    enabled: false
    path: /
  health:
    enabled: true
    sensitive: false
    details-visible: ANONYMOUS
    # Without its broker a service is ready all the same: messages wait in the outbox.
    rabbitmq:
      enabled: false
    # What is known of others says nothing about this service.
    discovery-client:
      enabled: false
    # Replaced by what messaging says of the database.
    jdbc:
      enabled: false
  # Once there is security these are the operators'.
  info:
    enabled: true
    sensitive: ${micronaut.security.enabled}
  prometheus:
    enabled: true
    sensitive: ${micronaut.security.enabled}
  loggers:
    enabled: true
    sensitive: ${micronaut.security.enabled}
    write-sensitive: ${micronaut.security.enabled}
