micronaut:
  application:
    name: edge-test
  server:
    netty:
      max-chunk-size: 4096
