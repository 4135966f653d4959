info:
  openapi: /openapi
  asyncapi: /asyncapi

warren:
  gateway:
    # Stripe's events about a dispute contain its evidence, of up to 150,000 characters.
    routes: path=/webhooks/stripe to=payment-service max-upload=1MB

messaging:
  # An order with 100 lines and long names takes about 0.7 MB of the heap while its batch is committed.
  batch-size: 64

micronaut:
  application:
    name: order-service
  server:
    port: 8080
  router:
    static-resources:
      viewer:
        mapping: /openapi/view/**
        paths:
          - classpath:openapi-view
          - classpath:META-INF/resources/webjars/swagger-ui/@swagger-ui.version@
