# Without resources, the operator requests 1 CPU and 2 GiB, which a small cluster cannot spare.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: rabbitmq
spec:
  resources:
    requests:
      cpu: 250m
      memory: 1Gi
    limits:
      memory: 1Gi
  rabbitmq:
    # The default of 512 MiB would reach the memory alarm under this limit.
    additionalConfig: |
      raft.wal_max_size_bytes = 67108864
