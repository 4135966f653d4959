info:
  openapi: /openapi
  asyncapi: /asyncapi

warren:
  gateway:
    # Stripe's events about a dispute contain its evidence, of up to 150,000 characters.
    routes: path=/webhooks/stripe to=payment-service max-upload=1MB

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
