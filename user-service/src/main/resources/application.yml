info:
  openapi: /openapi
  asyncapi: /asyncapi

micronaut:
  application:
    name: user-service
  server:
    port: 8081
