# Managed by the RabbitMQ Cluster Operator. The Job "setup" creates the queues, users and policies.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: rabbitmq
spec:
  # RabbitMQ cannot be downgraded, so this default never moves existing data. A new installation sets a newer image in
  # its overlay, as in docs/operations/deployment.md. To move an existing cluster, see docs/operations/upgrades.md.
  image: rabbitmq:4.2-management
  replicas: 1
  rabbitmq:
    # The default of containerd 2 can be as low as 1,024, and each connection and stream file takes one.
    envConfig: RABBITMQ_MAX_OPEN_FILES=65536
  persistence:
    # The journal, a stream of published events, uses up to 5 GB. The broker blocks publishers when less than 2 GB is
    # free.
    storage: 10Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rabbitmq
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rabbitmq
