info:
  openapi: /openapi
  asyncapi: /asyncapi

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
