# Alerting rules for Warren. The "runbook" annotation of each alert points to the steps that resolve it.
# Instances that share a database report the same value for it, so those rules take the maximum instead of the sum.
groups:
  - name: warren
    rules:
      - alert: WarrenInstanceDown
        expr: up{job="warren"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}"
          description: >-
            The process has exited, is hung, or is unreachable from Prometheus. Check its log and restart it.
          runbook: docs/operations/runbooks.md#a-service-is-down

      - alert: WarrenServiceGone
        expr: max by (service) (warren_registry_instances{state="UP"}) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No instance of {{ $labels.service }} is running"
          description: >-
            No other instance receives heartbeats from this service, and its messages wait in its queue. Start the
            service.
          runbook: docs/operations/runbooks.md#a-service-is-down

      - alert: WarrenDatabaseAway
        expr: warren_database_available == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.application }} cannot use its database"
          description: >-
            The service returns 503 and leaves its messages in the queue. Read the cause under "database" in GET
            /health.
          runbook: docs/operations/runbooks.md#the-database-is-unavailable

      - alert: WarrenBrokerAway
        expr: warren_publishing == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.application }} cannot publish to RabbitMQ"
          description: >-
            The broker is unreachable or is blocking publishers. Orders are accepted until the outbox is full. Check the
            broker and its memory and disk alarms.
          runbook: docs/operations/runbooks.md#the-outbox-is-growing

      - alert: WarrenNotConsuming
        expr: warren_consuming == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.application }} is not consuming messages"
          description: >-
            Messages are accumulating in its queue. Read the cause under "broker" and "consuming" in GET /health of the
            instance.
          runbook: docs/operations/runbooks.md#a-service-is-not-consuming

      - alert: WarrenWorkStalled
        expr: warren_work_stalled == 1
        labels: { severity: warning }
        annotations:
          summary: "Work of kind {{ $labels.work }} has stalled in {{ $labels.application }}"
          description: >-
            Work that is due has stayed unfinished for longer than messaging.health.stall-threshold. Read "progress" in
            GET /health of the instance.
          runbook: docs/operations/runbooks.md#work-has-stalled

      - alert: WarrenOutboxOld
        expr: max by (application) (warren_outbox_oldest_age_seconds) > 30
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "A message has been in the outbox of {{ $labels.application }} for {{ $value | humanizeDuration }}"
          description: >-
            The broker is unavailable, or it rejects or returns this particular message. Check GET /health and the log
            of the service.
          runbook: docs/operations/runbooks.md#the-outbox-is-growing

      - alert: WarrenOutboxFillsUp
        expr: max by (application) (warren_outbox_pending / warren_outbox_capacity) > 0.5
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The outbox of {{ $labels.application }} is {{ $value | humanizePercentage }} full"
          description: >-
            When the outbox is full, the service rejects commands with 503. Check that the broker is reachable and
            accepts messages.
          runbook: docs/operations/runbooks.md#the-outbox-is-growing

      - alert: WarrenMessagesReturned
        expr: sum by (application) (increase(warren_messages_returned_total[5m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "RabbitMQ is returning messages from {{ $labels.application }} as unroutable"
          description: >-
            No queue is bound for these messages, so they stay in the outbox. Import deploy/rabbitmq/definitions.json.
          runbook: docs/operations/runbooks.md#the-outbox-is-growing

      - alert: WarrenDeadLetters
        expr: max by (application) (warren_dead_letters) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.application }} has {{ $value }} parked dead letters"
          description: >-
            The service could not handle these messages. Inspect them with the command dead-letters list, fix the cause,
            then redrive or discard them.
          runbook: docs/operations/runbooks.md#dead-letters

      - alert: WarrenListenerDeadLetters
        expr: max by (listener) (warren_listener_dead_letters) > 0
        labels: { severity: warning }
        annotations:
          summary: "The listener {{ $labels.listener }} has {{ $value }} dead letters"
          description: >-
            Its consumer failed to handle these events, or let its queue overflow. When the consumer works again, run
            the command listener redrive {{ $labels.listener }}.
          runbook: docs/operations/runbooks.md#a-listener-has-dead-letters

      - alert: WarrenMessagesFail
        expr: sum by (application) (increase(warren_messages_retried_total[5m])) > 20
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Messages are failing and being retried in {{ $labels.application }}"
          description: >-
            A message becomes a dead letter after ten attempts, which take about four minutes. Find the error in the log
            of the service and fix it.
          runbook: docs/operations/runbooks.md#dead-letters

      - alert: WarrenMessagesLate
        expr: >-
          histogram_quantile(0.99, sum by (le, queue) (rate(warren_critical_time_seconds_bucket[5m]))) > 2.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Messages in {{ $labels.queue }} are handled late"
          description: >-
            The 99th percentile of the time from publishing to handling is {{ $value | humanizeDuration }}. Check
            whether the consumer is paused, failing or overloaded.
          runbook: docs/operations/runbooks.md#messages-are-delayed

      - alert: WarrenQueueLong
        expr: max by (queue) (warren_queue_messages{queue=~"[a-z-]+\\.events"}) > 5000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} messages are waiting in {{ $labels.queue }}"
          description: >-
            Messages arrive faster than the service handles them, or it has stopped consuming. Check GET /health of the
            service, and add an instance if it is overloaded.
          runbook: docs/operations/runbooks.md#messages-are-delayed

      - alert: WarrenDeadlinesOverdue
        expr: max by (application) (warren_deadlines_overdue) > 100
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.application }} has not processed {{ $value }} expired deadlines"
          description: >-
            Deadlines are postponed while the service cannot publish or has a message backlog. Check its outbox and its
            queue.
          runbook: docs/operations/runbooks.md#deadlines-are-overdue

      - alert: WarrenOrdersGivenUp
        # APPROVAL_TIMEOUT has its own alert and runbook.
        expr: sum by (reason) (increase(warren_orders_cancelled_total{reason=~"(CREDIT|PAYMENT)_TIMEOUT"}[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Orders are being cancelled with {{ $labels.reason }}"
          description: >-
            The orders did not receive a reply before their deadline. Check that user-service and payment-service are
            running and consuming.
          runbook: docs/operations/runbooks.md#an-order-is-stuck

      - alert: WarrenApprovalsTimeOut
        expr: sum(increase(warren_orders_refused_total{cause="timeout"}[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Orders are being cancelled because an approver does not answer"
          description: "Check that every service in orders.approvals is running and answers under that name."
          runbook: docs/operations/runbooks.md#an-approver-does-not-answer

      - alert: WarrenOrdersWaiting
        expr: max by (cause) (warren_orders_waiting{cause!~"CUSTOMER|BANK|REFUND"}) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} orders are waiting longer than usual for {{ $labels.cause }}"
          description: "Run the command orders waiting to see which service they are waiting for and how to fix it."
          runbook: docs/operations/runbooks.md#an-order-is-stuck

      - alert: WarrenPaymentsStuck
        expr: max(warren_payments_stuck) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} payments need an operator"
          description: >-
            They owe money that is not on its way, are disputed, or have an unknown outcome. Run the command orders
            waiting to list them.
          runbook: docs/operations/runbooks.md#a-payment-needs-an-operator

      - alert: WarrenDependencyDown
        expr: min by (dependency) (warren_dependency_available) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.dependency }} is unavailable"
          description: >-
            The circuit breaker is open, so only probe calls are sent and messages wait in the queue. Restore the
            dependency; processing then resumes automatically.
          runbook: docs/operations/runbooks.md#the-payment-provider-or-mail-server-is-down

      - alert: WarrenDependencyFailing
        expr: >-
          sum by (dependency) (rate(warren_effects_seconds_count{outcome=~"unknown|failed"}[5m]))
          / sum by (dependency) (rate(warren_effects_seconds_count[5m])) > 0.2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.dependency }} fail or get no response"
          description: >-
            Each call is retried with the same idempotency key, which delays processing. Check the dependency and the
            log of the calling service.
          runbook: docs/operations/runbooks.md#the-payment-provider-or-mail-server-is-down

      - alert: WarrenEmailsFail
        # Mistyped addresses are normal: one user, or fewer than one in twenty emails.
        expr: >-
          sum(max by (reason) (warren_notifications_failed{reason=~"REFUSED_BY_MAIL_SERVER|NO_ADDRESS"})) >= 2
          unless sum(max by (reason) (warren_notifications_failed{reason=~"REFUSED_BY_MAIL_SERVER|NO_ADDRESS"}))
          < 0.05 * sum(increase(warren_effects_seconds_count{application="notification-service",outcome="accepted"}[1h]))
        labels: { severity: warning }
        annotations:
          summary: "The emails of {{ $value }} users have failed in the last hour"
          description: >-
            They are not retried. Find the cause in the log of notification-service, fix it, and run the command emails
            resend.
          runbook: docs/operations/runbooks.md#emails-fail

      - alert: WarrenEmailsOverdue
        # One user's emails can wait because of their address, so they count only if the server accepts nothing.
        expr: >-
          max by (cause) (warren_notifications_overdue) >= 3
          or (max by (cause) (warren_notifications_overdue{cause="server"}) > 0 unless on ()
          sum(increase(warren_effects_seconds_count{application="notification-service",outcome="accepted"}[1h])) > 0)
        labels: { severity: warning }
        annotations:
          summary: "The emails of {{ $value }} users have waited for the {{ $labels.cause }} for more than an hour"
          description: >-
            They are still being retried. The log of notification-service has the mail server's reply code.
          runbook: docs/operations/runbooks.md#emails-are-overdue

      - alert: WarrenBindingLost
        expr: sum by (application) (increase(warren_bindings_repaired_total[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "A queue binding of {{ $labels.application }} was missing and has been recreated"
          description: >-
            Events published while it was missing are in the journal but did not reach the queue. Run the command
            replay --missed from the time that the log of the service names.
          runbook: docs/operations/runbooks.md#a-queue-or-a-binding-was-deleted

      - alert: WarrenEventsMissing
        expr: max by (application) (warren_recovery_gap) == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.application }} may lack events"
          description: >-
            Its database and its broker have different histories, as after a restore or a deleted queue. Read the
            entry gap or suspectedGap in the health of the service.
          runbook: docs/operations/runbooks.md#a-queue-or-a-binding-was-deleted

      - alert: WarrenEdgeUnanswered
        expr: min by (service) (warren_gateway_available) == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} does not respond to requests forwarded by the gateway"
          description: >-
            The gateway rejects requests for this service with 503 and sends only probes. Check that its instances are
            running and reachable.
          runbook: docs/operations/runbooks.md#the-gateway-cannot-reach-a-service

      - alert: WarrenRequestsFail
        expr: >-
          sum by (application) (rate(http_server_requests_seconds_count{outcome="SERVER_ERROR"}[5m]))
          / sum by (application) (rate(http_server_requests_seconds_count[5m])) > 0.05
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the HTTP requests to {{ $labels.application }} fail with 5xx"
          description: >-
            Its database may be unavailable, its outbox may be full, or a service that it forwards requests to may not
            respond. Check GET /health and the log.
          runbook: docs/operations/runbooks.md#http-requests-fail

      - alert: WarrenReadersCutOff
        expr: sum by (application) (increase(warren_feed_cut_off_total{why="too_slow"}[10m])) > 10
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.application }} is disconnecting slow live feed clients"
          description: >-
            The clients can reconnect and receive the missed events. Let them filter the feed, or raise
            edge.feed.memory.
          runbook: docs/operations/runbooks.md#live-feed-clients-are-disconnected-or-reset

      - alert: WarrenConnectionsShort
        expr: max by (application, instance) (hikaricp_connections_pending) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.application }} is waiting for database connections"
          description: >-
            All connections in its pool are in use, or PostgreSQL has reached max_connections. Look in pg_stat_activity
            for transactions that hold locks.
          runbook: docs/operations/runbooks.md#database-connections-are-exhausted

      - alert: WarrenHeapFull
        expr: >-
          sum by (application, instance) (jvm_memory_used_bytes{area="heap"})
          / sum by (application, instance) (jvm_memory_max_bytes{area="heap"} > 0) > 0.95
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The heap of {{ $labels.application }} is {{ $value | humanizePercentage }} full"
          description: >-
            The process exits if it runs out of memory, and continues from its stored state after a restart. Give it
            more memory, or lower messaging.prefetch, messaging.outbox.memory or edge.feed.memory.
          runbook: docs/operations/runbooks.md#a-service-runs-out-of-memory
