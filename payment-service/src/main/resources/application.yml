info:
  openapi: /openapi
  asyncapi: /asyncapi

micronaut:
  application:
    name: payment-service
  server:
    port: 8082
    # For Stripe's events about a dispute, which contain its evidence. SmallBodies limits all other requests.
    max-request-size: 1MB
    max-request-buffer-size: 1MB

messaging:
  # Calls mostly wait for the provider, each on a virtual thread.
  effect-concurrency: 256
