apiVersion: apps/v1
kind: Deployment
metadata:
  name: service
spec:
  # A release has not failed while "migrate" works on large tables.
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
      # Kubernetes would set RABBITMQ_PORT to tcp://…, and the service would take it for its own setting.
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
      # At most 5 s for the pause below, 15 s for requests under way and 18 s for messages.
      terminationGracePeriodSeconds: 45
      initContainers:
        # Brings the tables up to date, before an instance of a new version takes over from one of the old. Nothing else has their owner's login.
        # It takes as long as it takes: no probe asks before it has ended.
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
          # Of which 60 % are heap, and some 190 MB are taken by everything else.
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
            # It takes seconds, and minutes on a node that has no time.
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
                # Until everybody has heard that this instance is sent no more requests; nothing tells when.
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
