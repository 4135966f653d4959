# Creates the databases, roles, queues, broker users and policies. It keeps what already exists, so it can run with
# every deployment.
# It fails and is retried until the database and the broker are available. CreateContainerConfigError means that one of
# them does not exist yet: check with "kubectl -n warren get rabbitmqclusters,clusters".
# If "kubectl apply" reports an immutable field, run "kubectl -n warren delete job setup", and apply the overlay again.
apiVersion: batch/v1
kind: Job
metadata:
  name: setup
spec:
  backoffLimit: 100
  # A Job cannot be modified, so the finished Job is deleted to let the next deployment create a new one.
  ttlSecondsAfterFinished: 60
  template:
    metadata:
      labels:
        app.kubernetes.io/name: setup
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: databases
          image: postgres:17
          command: [sh, /etc/warren/databases.sh]
          env:
            - name: PGHOST
              value: postgres-rw
            - name: POSTGRES_USER
              valueFrom:
                secretKeyRef:
                  name: postgres-superuser
                  key: username
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: postgres-superuser
                  key: password
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts: &mounts
            - name: scripts
              mountPath: /etc/warren
            # Edit only the first service. ./warren documents copies its entries for the others.
            - name: order-service
              mountPath: /secrets/order-service
            - name: user-service
              mountPath: /secrets/user-service
            - name: payment-service
              mountPath: /secrets/payment-service
            - name: notification-service
              mountPath: /secrets/notification-service
            # End of generated entries.
        - name: topology
          image: warren/system:local
          args: [topology, --import, "http://rabbitmq:15672", --passwords, /secrets]
          env:
            - name: WARREN_AMQP_ADMIN_USER
              valueFrom:
                secretKeyRef:
                  name: rabbitmq-default-user
                  key: username
            - name: WARREN_AMQP_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: rabbitmq-default-user
                  key: password
          securityContext: *confined
          volumeMounts: *mounts
      volumes:
        - name: scripts
          configMap:
            name: postgres-scripts
        # Edit only the first service. ./warren documents copies its entries for the others.
        - name: order-service
          projected:
            sources:
              - secret:
                  name: order-service
              - secret:
                  name: order-service-owner
        - name: user-service
          projected:
            sources:
              - secret:
                  name: user-service
              - secret:
                  name: user-service-owner
        - name: payment-service
          projected:
            sources:
              - secret:
                  name: payment-service
              - secret:
                  name: payment-service-owner
        - name: notification-service
          projected:
            sources:
              - secret:
                  name: notification-service
              - secret:
                  name: notification-service-owner
        # End of generated entries.
