# Prepares restored databases and the broker for the start of the services. It is part of no overlay.
# Before you run it, read docs/operations/backup.md#restore-on-kubernetes.
apiVersion: batch/v1
kind: Job
metadata:
  name: after-restore
  namespace: warren
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        # The network policies let these pods reach the database and the broker.
        app.kubernetes.io/name: setup
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: after-restore
          image: warren/system:local
          args: [after-restore, --restored-to, TIME]
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef: { name: postgres-superuser, key: password }
            - name: BROKER_USER
              valueFrom:
                secretKeyRef: { name: rabbitmq-default-user, key: username }
            - name: BROKER_PASSWORD
              valueFrom:
                secretKeyRef: { name: rabbitmq-default-user, key: password }
            - name: WARREN_AMQP_URI
              value: amqp://rabbitmq:5672
            - name: WARREN_AMQP_ADMIN_URI
              value: http://$(BROKER_USER):$(BROKER_PASSWORD)@rabbitmq:15672
            # As the superuser, the command also finds the databases of added services on this server.
            - name: WARREN_JDBC_URL_ORDERS
              value: jdbc:postgresql://postgres-rw/orders?user=postgres&password=$(DATABASE_PASSWORD)
            - name: WARREN_JDBC_URL_USERS
              value: jdbc:postgresql://postgres-rw/users?user=postgres&password=$(DATABASE_PASSWORD)
            - name: WARREN_JDBC_URL_PAYMENTS
              value: jdbc:postgresql://postgres-rw/payments?user=postgres&password=$(DATABASE_PASSWORD)
            - name: WARREN_JDBC_URL_NOTIFICATIONS
              value: jdbc:postgresql://postgres-rw/notifications?user=postgres&password=$(DATABASE_PASSWORD)
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
