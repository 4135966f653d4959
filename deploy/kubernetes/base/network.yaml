# The selected pods accept only the incoming connections that are listed here. The services are also limited to the
# listed outgoing connections.
#
# Add a policy for each further connection. One from a service needs an egress rule for the service's pods. One from a
# pod of your own needs an ingress rule for the pods that receive it. docs/operations/deployment.md has an example.
#
#   From                   To                                                 Usual port
#   every service          the identity provider                              443
#   every service          an OTLP collector                                  4318
#   every service          an external broker, database or connection pooler  its own
#   every service          a registered or discovered service                 its own
#   notification-service   a webhook receiver                                 443
#   order-service          the Kubernetes API server, for discovery           443 or 6443
#   Prometheus             every service                                      8080
#   a listener             the broker                                         5672 or 5671
#   an approver            the broker, and its database                       5672 or 5671, and 5432
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services
spec:
  podSelector: &services
    matchLabels:
      app.kubernetes.io/part-of: warren
  policyTypes: [Ingress, Egress]
  ingress:
    # Any service can forward HTTP requests to any other, at the address in that service's heartbeats.
    - from:
        - podSelector: *services
      ports:
        - port: 8080
  egress:
    - to:
        - podSelector: *services
      ports:
        - port: 8080
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rabbitmq
      ports:
        - port: 5672
        - port: 15672
        # The same with TLS.
        - port: 5671
        - port: 15671
    - to:
        - podSelector:
            matchLabels:
              cnpg.io/cluster: postgres
      ports:
        - port: 5432
    # DNS.
    - ports:
        - port: 53
        - port: 53
          protocol: UDP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: front-door
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order-service
  ingress:
    - ports:
        - port: 8080
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mail
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification-service
  policyTypes: [Egress]
  egress:
    - ports:
        - port: 25
        - port: 465
        - port: 587
        - port: 1025
---
# A policy cannot name a host, so this one allows HTTPS to public addresses. You can replace the blocks with Stripe's API
# addresses (https://docs.stripe.com/ips). Stripe's webhooks arrive through order-service.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: stripe
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: payment-service
  policyTypes: [Egress]
  egress:
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
        - ipBlock:
            cidr: 2000::/3
      ports:
        - port: 443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: broker
spec:
  podSelector: &broker
    matchLabels:
      app.kubernetes.io/name: rabbitmq
  ingress:
    - from:
        - podSelector: *broker
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: warren
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: setup
      ports:
        - port: 5672
        - port: 15672
        # The same with TLS.
        - port: 5671
        - port: 15671
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: rabbitmq-cluster-operator
      ports:
        - port: 15672
        - port: 15671
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: database
spec:
  podSelector: &database
    matchLabels:
      cnpg.io/cluster: postgres
  ingress:
    - from:
        - podSelector: *database
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: warren
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: setup
      ports:
        - port: 5432
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: cloudnative-pg
      ports:
        - port: 5432
        - port: 8000
