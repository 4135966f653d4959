apiVersion: apps/v1
kind: Deployment
metadata:
  name: service
spec:
  # Allows four hours, so that a rollout does not fail while "migrate" works on large tables.
  progressDeadlineSeconds: 14400
  selector:
    matchLabels:
      app.kubernetes.io/part-of: warren
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: warren
    spec:
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets RABBITMQ_PORT to tcp://…, and the service reads that as its port setting.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/part-of: warren
      # Covers 5 s for the preStop pause, up to 15 s for requests in progress and up to 18 s for messages.
      terminationGracePeriodSeconds: 45
      initContainers:
        # Migrates the database before an instance of a new version replaces an old one. This is the only container in
        # the pod that has the credentials of the tables' owner.
        # No probe runs until it has finished, so a long migration is not interrupted.
        - name: migrate
          image: service
          env:
            - name: MESSAGING_MIGRATIONS_ONLY
              value: "true"
          envFrom: &environment
            - configMapRef:
                name: service
            - configMapRef:
                name: settings
            - secretRef:
                name: tokens
          # The heap can use 40% of the memory limit.
          resources: &resources
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts: &mounts
            - name: tmp
              mountPath: /tmp
            - name: live-settings
              mountPath: /etc/warren/settings
              readOnly: true
      containers:
        - name: service
          image: service
          envFrom: *environment
          ports:
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /health/liveness
              port: http
            periodSeconds: 1
            # Startup usually takes seconds, but can take minutes on an overloaded node.
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /health/liveness
              port: http
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /health/readiness
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                # Gives the cluster time to stop routing requests to this instance. There is no signal for when it has.
                command: [sleep, "5"]
          resources: *resources
          securityContext: *confined
          volumeMounts: *mounts
      volumes:
        - name: tmp
          emptyDir: {}
        - name: live-settings
          configMap:
            name: live-settings
            optional: true
---
apiVersion: v1
kind: Service
metadata:
  name: service
spec:
  selector:
    app.kubernetes.io/part-of: warren
  ports:
    - name: http
      port: 8080
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: service
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/part-of: warren
