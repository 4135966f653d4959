info:
  openapi: /openapi
  asyncapi: /asyncapi

micronaut:
  application:
    name: payment-service
  server:
    port: 8082

messaging:
  # Calls mostly wait for the provider, each on a virtual thread.
  effect-concurrency: 256
