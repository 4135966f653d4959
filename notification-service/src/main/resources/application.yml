info:
  openapi: /openapi
  asyncapi: /asyncapi

micronaut:
  application:
    name: notification-service
  server:
    port: 8083
