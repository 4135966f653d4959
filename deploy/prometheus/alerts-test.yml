# Run with: promtool test rules alerts-test.yml
# Each test has five minutes of normal values, in which the alert must not fire, followed by values that trigger it.
rule_files: [alerts.yml]
evaluation_interval: 30s

tests:
  - name: WarrenInstanceDown
    interval: 30s
    input_series:
      - series: 'up{job="warren",instance="127.0.0.1:8080"}'
        values: '1+0x10 0+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenInstanceDown, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenInstanceDown
        exp_alerts:
          - exp_labels: { job: 'warren', instance: '127.0.0.1:8080', severity: 'critical' }
            exp_annotations:
              summary: "Prometheus cannot scrape 127.0.0.1:8080"
              description: >-
                The process has exited, is hung, or is unreachable from Prometheus. Check its log and restart it.
              runbook: 'docs/operations/runbooks.md#a-service-is-down'
  - name: WarrenServiceGone
    interval: 30s
    input_series:
      - series: 'warren_registry_instances{service="user-service",state="UP",instance="a"}'
        values: '1+0x10 0+0x60'
      - series: 'warren_registry_instances{service="user-service",state="UP",instance="b"}'
        values: '1+0x10 0+0x60'
      - series: 'warren_registry_instances{service="user-service",state="SUSPECT",instance="a"}'
        values: '0+0x10 1+0x60'
      - series: 'warren_registry_instances{service="order-service",state="UP",instance="a"}'
        values: '0+0x70'
      - series: 'warren_registry_instances{service="order-service",state="UP",instance="b"}'
        values: '1+0x70'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenServiceGone, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenServiceGone
        exp_alerts:
          - exp_labels: { service: 'user-service', severity: 'critical' }
            exp_annotations:
              summary: "No instance of user-service is running"
              description: >-
                No other instance receives heartbeats from this service, and its messages wait in its queue. Start the
                service.
              runbook: 'docs/operations/runbooks.md#a-service-is-down'
  - name: WarrenDatabaseAway
    interval: 30s
    input_series:
      - series: 'warren_database_available{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '1+0x10 0+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenDatabaseAway, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenDatabaseAway
        exp_alerts:
          - exp_labels: { application: 'order-service', instance: '127.0.0.1:8080', job: 'warren', severity: 'critical' }
            exp_annotations:
              summary: "order-service cannot use its database"
              description: >-
                The service returns 503 and leaves its messages in the queue. Read the cause under "database" in GET
                /health.
              runbook: 'docs/operations/runbooks.md#the-database-is-unavailable'
  - name: WarrenBrokerAway
    interval: 30s
    input_series:
      - series: 'warren_publishing{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '1+0x10 0+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenBrokerAway, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenBrokerAway
        exp_alerts:
          - exp_labels: { application: 'order-service', instance: '127.0.0.1:8080', job: 'warren', severity: 'critical' }
            exp_annotations:
              summary: "order-service cannot publish to RabbitMQ"
              description: >-
                The broker is unreachable or is blocking publishers. Orders are accepted until the outbox is full. Check
                the broker and its memory and disk alarms.
              runbook: 'docs/operations/runbooks.md#the-outbox-is-growing'
  - name: WarrenNotConsuming
    interval: 30s
    input_series:
      - series: 'warren_consuming{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '1+0x10 0+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenNotConsuming, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenNotConsuming
        exp_alerts:
          - exp_labels: { application: 'order-service', instance: '127.0.0.1:8080', job: 'warren', severity: 'critical' }
            exp_annotations:
              summary: "order-service is not consuming messages"
              description: >-
                Messages are accumulating in its queue. Read the cause under "broker" and "consuming" in GET /health of
                the instance.
              runbook: 'docs/operations/runbooks.md#a-service-is-not-consuming'
  - name: WarrenWorkStalled
    interval: 30s
    input_series:
      - series: 'warren_work_stalled{application="order-service",instance="127.0.0.1:8080",job="warren",work="backlog"}'
        values: '0+0x10 1+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenWorkStalled, exp_alerts: [] }
      - eval_time: 6m
        alertname: WarrenWorkStalled
        exp_alerts:
          - exp_labels: { application: 'order-service', instance: '127.0.0.1:8080', job: 'warren', severity: 'warning', work: 'backlog' }
            exp_annotations:
              summary: "Work of kind backlog has stalled in order-service"
              description: >-
                Work that is due has stayed unfinished for longer than messaging.health.stall-threshold. Read "progress"
                in GET /health of the instance.
              runbook: 'docs/operations/runbooks.md#work-has-stalled'
  - name: WarrenOutboxOld
    interval: 30s
    input_series:
      - series: 'warren_outbox_oldest_age_seconds{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '2+0x10 90+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenOutboxOld, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenOutboxOld
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "A message has been in the outbox of order-service for 1m 30s"
              description: >-
                The broker is unavailable, or it rejects or returns this particular message. Check GET /health and the
                log of the service.
              runbook: 'docs/operations/runbooks.md#the-outbox-is-growing'
  - name: WarrenOutboxFillsUp
    interval: 30s
    input_series:
      - series: 'warren_outbox_pending{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '100+0x10 60000+0x60'
      - series: 'warren_outbox_capacity{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '100000+0x70'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenOutboxFillsUp, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenOutboxFillsUp
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'critical' }
            exp_annotations:
              summary: "The outbox of order-service is 60% full"
              description: >-
                When the outbox is full, the service rejects commands with 503. Check that the broker is reachable and
                accepts messages.
              runbook: 'docs/operations/runbooks.md#the-outbox-is-growing'
  - name: WarrenMessagesReturned
    interval: 30s
    input_series:
      - series: 'warren_messages_returned_total{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 1+1x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenMessagesReturned, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenMessagesReturned
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "RabbitMQ is returning messages from order-service as unroutable"
              description: >-
                No queue is bound for these messages, so they stay in the outbox. Import
                deploy/rabbitmq/definitions.json.
              runbook: 'docs/operations/runbooks.md#the-outbox-is-growing'
  - name: WarrenDeadLetters
    interval: 30s
    input_series:
      - series: 'warren_dead_letters{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 3+0x60'
      - series: 'warren_dead_letters{application="order-service",instance="127.0.0.1:9000",job="warren"}'
        values: '0+0x10 3+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenDeadLetters, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenDeadLetters
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "order-service has 3 parked dead letters"
              description: >-
                The service could not handle these messages. Inspect them with the command dead-letters list, fix the
                cause, then redrive or discard them.
              runbook: 'docs/operations/runbooks.md#dead-letters'
  - name: WarrenListenerDeadLetters
    interval: 30s
    input_series:
      - series: 'warren_listener_dead_letters{application="order-service",instance="127.0.0.1:8080",listener="erp"}'
        values: '0+0x10 18+0x60'
      - series: 'warren_listener_dead_letters{application="order-service",instance="127.0.0.1:9000",listener="erp"}'
        values: '0+0x10 18+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenListenerDeadLetters, exp_alerts: [] }
      - eval_time: 6m
        alertname: WarrenListenerDeadLetters
        exp_alerts:
          - exp_labels: { listener: 'erp', severity: 'warning' }
            exp_annotations:
              summary: "The listener erp has 18 dead letters"
              description: >-
                Its consumer failed to handle these events, or let its queue overflow. When the consumer works again,
                run the command listener redrive erp.
              runbook: 'docs/operations/runbooks.md#a-listener-has-dead-letters'
  - name: WarrenEmailsFail
    interval: 1m
    input_series:
      - series: 'warren_notifications_failed{application="notification-service",instance="a",reason="REFUSED_BY_MAIL_SERVER"}'
        values: '1+0x9 3+0x20'
      - series: 'warren_notifications_failed{application="notification-service",instance="b",reason="REFUSED_BY_MAIL_SERVER"}'
        values: '1+0x9 3+0x20'
      - series: 'warren_notifications_failed{application="notification-service",instance="a",reason="ERASED_USER"}'
        values: '5+0x30'
      - series: 'warren_effects_seconds_count{application="notification-service",instance="a",outcome="accepted"}'
        values: '0+0x19 0+100x10'
    alert_rule_test:
      - { eval_time: 9m, alertname: WarrenEmailsFail, exp_alerts: [] }
      - eval_time: 10m
        alertname: WarrenEmailsFail
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "The emails of 3 users have failed in the last hour"
              description: >-
                They are not retried. Find the cause in the log of notification-service, fix it, and run the command
                emails resend.
              runbook: 'docs/operations/runbooks.md#emails-fail'
      - { eval_time: 25m, alertname: WarrenEmailsFail, exp_alerts: [] }
  - name: WarrenEmailsOverdue
    interval: 1m
    input_series:
      - series: 'warren_notifications_overdue{application="notification-service",instance="a",cause="server"}'
        values: '0+0x9 1+0x19'
      - series: 'warren_effects_seconds_count{application="notification-service",instance="a",outcome="accepted"}'
        values: '0+0x14 1+0x14'
      - series: 'warren_notifications_overdue{application="notification-service",instance="a",cause="recipient"}'
        values: '1+0x19 3+0x9'
    alert_rule_test:
      - { eval_time: 9m, alertname: WarrenEmailsOverdue, exp_alerts: [] }
      - eval_time: 10m
        alertname: WarrenEmailsOverdue
        exp_alerts:
          - exp_labels: { cause: 'server', severity: 'warning' }
            exp_annotations:
              summary: "The emails of 1 users have waited for the server for more than an hour"
              description: >-
                They are still being retried. The log of notification-service has the mail server's reply code.
              runbook: 'docs/operations/runbooks.md#emails-are-overdue'
      - { eval_time: 19m, alertname: WarrenEmailsOverdue, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenEmailsOverdue
        exp_alerts:
          - exp_labels: { cause: 'recipient', severity: 'warning' }
            exp_annotations:
              summary: "The emails of 3 users have waited for the recipient for more than an hour"
              description: >-
                They are still being retried. The log of notification-service has the mail server's reply code.
              runbook: 'docs/operations/runbooks.md#emails-are-overdue'
  - name: WarrenMessagesFail
    interval: 30s
    input_series:
      - series: 'warren_messages_retried_total{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+1x10 15+5x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenMessagesFail, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenMessagesFail
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "Messages are failing and being retried in order-service"
              description: >-
                A message becomes a dead letter after ten attempts, which take about four minutes. Find the error in the
                log of the service and fix it.
              runbook: 'docs/operations/runbooks.md#dead-letters'
  - name: WarrenMessagesLate
    interval: 30s
    input_series:
      - series: 'warren_critical_time_seconds_bucket{queue="order-service.events",le="0.5",type="a.b.v1"}'
        values: '0+30x10 300+0x60'
      - series: 'warren_critical_time_seconds_bucket{queue="order-service.events",le="2.5",type="a.b.v1"}'
        values: '0+30x10 300+0x60'
      - series: 'warren_critical_time_seconds_bucket{queue="order-service.events",le="10.0",type="a.b.v1"}'
        values: '0+30x10 330+30x60'
      - series: 'warren_critical_time_seconds_bucket{queue="order-service.events",le="+Inf",type="a.b.v1"}'
        values: '0+30x10 330+30x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenMessagesLate, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenMessagesLate
        exp_alerts:
          - exp_labels: { queue: 'order-service.events', severity: 'warning' }
            exp_annotations:
              summary: "Messages in order-service.events are handled late"
              description: >-
                The 99th percentile of the time from publishing to handling is 9.925s. Check whether the consumer is
                paused, failing or overloaded.
              runbook: 'docs/operations/runbooks.md#messages-are-delayed'
  - name: WarrenQueueLong
    interval: 30s
    input_series:
      - series: 'warren_queue_messages{queue="order-service.events",instance="a"}'
        values: '10+0x10 6000+0x60'
      - series: 'warren_queue_messages{queue="user-service.events.retry.60s",instance="b"}'
        values: '9000+0x70'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenQueueLong, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenQueueLong
        exp_alerts:
          - exp_labels: { queue: 'order-service.events', severity: 'warning' }
            exp_annotations:
              summary: "6000 messages are waiting in order-service.events"
              description: >-
                Messages arrive faster than the service handles them, or it has stopped consuming. Check GET /health of
                the service, and add an instance if it is overloaded.
              runbook: 'docs/operations/runbooks.md#messages-are-delayed'
  - name: WarrenDeadlinesOverdue
    interval: 30s
    input_series:
      - series: 'warren_deadlines_overdue{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '3+0x10 1000+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenDeadlinesOverdue, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenDeadlinesOverdue
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "order-service has not processed 1000 expired deadlines"
              description: >-
                Deadlines are postponed while the service cannot publish or has a message backlog. Check its outbox and
                its queue.
              runbook: 'docs/operations/runbooks.md#deadlines-are-overdue'
  - name: WarrenOrdersGivenUp
    interval: 30s
    input_series:
      - series: 'warren_orders_cancelled_total{reason="PAYMENT_TIMEOUT",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 1+1x60'
      - series: 'warren_orders_cancelled_total{reason="BY_CUSTOMER",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+5x70'
      - series: 'warren_orders_cancelled_total{reason="APPROVAL_TIMEOUT",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+5x70'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenOrdersGivenUp, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenOrdersGivenUp
        exp_alerts:
          - exp_labels: { reason: 'PAYMENT_TIMEOUT', severity: 'warning' }
            exp_annotations:
              summary: "Orders are being cancelled with PAYMENT_TIMEOUT"
              description: >-
                The orders did not receive a reply before their deadline. Check that user-service and payment-service
                are running and consuming.
              runbook: 'docs/operations/runbooks.md#an-order-is-stuck'
  - name: WarrenOrdersWaiting
    interval: 30s
    input_series:
      - series: 'warren_orders_waiting{cause="PAYMENT",instance="a"}'
        values: '0+0x10 415+0x60'
      - series: 'warren_orders_waiting{cause="BANK",instance="a"}'
        values: '7+0x70'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenOrdersWaiting, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenOrdersWaiting
        exp_alerts:
          - exp_labels: { severity: 'warning', cause: 'PAYMENT' }
            exp_annotations:
              summary: "415 orders are waiting longer than usual for PAYMENT"
              description: "Run the command orders waiting to see which service they are waiting for and how to fix it."
              runbook: 'docs/operations/runbooks.md#an-order-is-stuck'
  - name: An approver refuses orders, and then stops answering
    interval: 30s
    input_series:
      - series: 'warren_orders_refused_total{cause="approver",instance="a"}'
        values: '0+5x10 50+0x60'
      - series: 'warren_orders_refused_total{cause="timeout",instance="a"}'
        values: '0+0x20 1+1x50'
      - series: 'warren_orders_waiting{cause="APPROVAL",instance="a"}'
        values: '0+0x10 12+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenApprovalsTimeOut, exp_alerts: [] }
      - eval_time: 9m
        alertname: WarrenOrdersWaiting
        exp_alerts:
          - exp_labels: { severity: 'warning', cause: 'APPROVAL' }
            exp_annotations:
              summary: "12 orders are waiting longer than usual for APPROVAL"
              description: "Run the command orders waiting to see which service they are waiting for and how to fix it."
              runbook: 'docs/operations/runbooks.md#an-order-is-stuck'
      - eval_time: 20m
        alertname: WarrenApprovalsTimeOut
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "Orders are being cancelled because an approver does not answer"
              description: "Check that every service in orders.approvals is running and answers under that name."
              runbook: 'docs/operations/runbooks.md#an-approver-does-not-answer'
  - name: WarrenPaymentsStuck
    interval: 30s
    input_series:
      - series: 'warren_payments_stuck{instance="a"}'
        values: '0+0x10 2+0x60'
      - series: 'warren_payments_stuck{instance="b"}'
        values: '0+0x10 2+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenPaymentsStuck, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenPaymentsStuck
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "2 payments need an operator"
              description: >-
                They owe money that is not on its way, are disputed, or have an unknown outcome. Run the command orders
                waiting to list them.
              runbook: 'docs/operations/runbooks.md#a-payment-needs-an-operator'
  - name: WarrenDependencyDown
    interval: 30s
    input_series:
      - series: 'warren_dependency_available{dependency="mail-server",instance="a"}'
        values: '1+0x10 0+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenDependencyDown, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenDependencyDown
        exp_alerts:
          - exp_labels: { dependency: 'mail-server', severity: 'critical' }
            exp_annotations:
              summary: "mail-server is unavailable"
              description: >-
                The circuit breaker is open, so only probe calls are sent and messages wait in the queue. Restore the
                dependency; processing then resumes automatically.
              runbook: 'docs/operations/runbooks.md#the-payment-provider-or-mail-server-is-down'
  - name: WarrenDependencyFailing
    interval: 30s
    input_series:
      - series: 'warren_effects_seconds_count{dependency="payment-provider",outcome="captured"}'
        values: '0+10x70'
      - series: 'warren_effects_seconds_count{dependency="payment-provider",outcome="unknown"}'
        values: '0+1x10 20+10x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenDependencyFailing, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenDependencyFailing
        exp_alerts:
          - exp_labels: { dependency: 'payment-provider', severity: 'warning' }
            exp_annotations:
              summary: "50% of the calls to payment-provider fail or get no response"
              description: >-
                Each call is retried with the same idempotency key, which delays processing. Check the dependency and
                the log of the calling service.
              runbook: 'docs/operations/runbooks.md#the-payment-provider-or-mail-server-is-down'
  - name: WarrenBindingLost
    interval: 30s
    input_series:
      - series: 'warren_bindings_repaired_total{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 1+1x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenBindingLost, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenBindingLost
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "A queue binding of order-service was missing and has been recreated"
              description: >-
                Events published while it was missing are in the journal but did not reach the queue. Run the command
                replay --missed from the time that the log of the service names.
              runbook: 'docs/operations/runbooks.md#a-queue-or-a-binding-was-deleted'
  - name: WarrenEventsMissing
    interval: 30s
    input_series:
      - series: 'warren_recovery_gap{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 1+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenEventsMissing, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenEventsMissing
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "order-service may lack events"
              description: >-
                Its database and its broker have different histories, as after a restore or a deleted queue. Read the
                entry gap or suspectedGap in the health of the service.
              runbook: 'docs/operations/runbooks.md#a-queue-or-a-binding-was-deleted'
  - name: WarrenEdgeUnanswered
    interval: 30s
    input_series:
      - series: 'warren_gateway_available{service="user-service",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '1+0x10 0+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenEdgeUnanswered, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenEdgeUnanswered
        exp_alerts:
          - exp_labels: { service: 'user-service', severity: 'warning' }
            exp_annotations:
              summary: "user-service does not respond to requests forwarded by the gateway"
              description: >-
                The gateway rejects requests for this service with 503 and sends only probes. Check that its instances
                are running and reachable.
              runbook: 'docs/operations/runbooks.md#the-gateway-cannot-reach-a-service'
  - name: WarrenRequestsFail
    interval: 30s
    input_series:
      - series: 'http_server_requests_seconds_count{outcome="SUCCESS",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+90x70'
      - series: 'http_server_requests_seconds_count{outcome="SERVER_ERROR",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 10+10x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenRequestsFail, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenRequestsFail
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'warning' }
            exp_annotations:
              summary: "10% of the HTTP requests to order-service fail with 5xx"
              description: >-
                Its database may be unavailable, its outbox may be full, or a service that it forwards requests to may
                not respond. Check GET /health and the log.
              runbook: 'docs/operations/runbooks.md#http-requests-fail'
  - name: WarrenReadersCutOff
    interval: 30s
    input_series:
      - series: 'warren_feed_cut_off_total{why="too_slow",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 2+2x60'
      - series: 'warren_feed_cut_off_total{why="stopping",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+9x70'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenReadersCutOff, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenReadersCutOff
        exp_alerts:
          - exp_labels: { application: 'order-service', severity: 'info' }
            exp_annotations:
              summary: "order-service is disconnecting slow live feed clients"
              description: >-
                The clients can reconnect and receive the missed events. Let them filter the feed, or raise
                edge.feed.memory.
              runbook: 'docs/operations/runbooks.md#live-feed-clients-are-disconnected-or-reset'
  - name: WarrenConnectionsShort
    interval: 30s
    input_series:
      - series: 'hikaricp_connections_pending{application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '0+0x10 4+0x60'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenConnectionsShort, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenConnectionsShort
        exp_alerts:
          - exp_labels: { application: 'order-service', instance: '127.0.0.1:8080', severity: 'warning' }
            exp_annotations:
              summary: "order-service is waiting for database connections"
              description: >-
                All connections in its pool are in use, or PostgreSQL has reached max_connections. Look in
                pg_stat_activity for transactions that hold locks.
              runbook: 'docs/operations/runbooks.md#database-connections-are-exhausted'
  - name: WarrenHeapFull
    interval: 30s
    input_series:
      - series: 'jvm_memory_used_bytes{area="heap",id="Eden Space",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '20+0x10 39+0x60'
      - series: 'jvm_memory_used_bytes{area="heap",id="Tenured Gen",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '30+0x10 59+0x60'
      - series: 'jvm_memory_max_bytes{area="heap",id="Eden Space",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '40+0x70'
      - series: 'jvm_memory_max_bytes{area="heap",id="Tenured Gen",application="order-service",instance="127.0.0.1:8080",job="warren"}'
        values: '60+0x70'
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenHeapFull, exp_alerts: [] }
      - eval_time: 20m
        alertname: WarrenHeapFull
        exp_alerts:
          - exp_labels: { application: 'order-service', instance: '127.0.0.1:8080', severity: 'warning' }
            exp_annotations:
              summary: "The heap of order-service is 98% full"
              description: >-
                The process exits if it runs out of memory, and continues from its stored state after a restart.
                Give it more memory, or lower messaging.prefetch, messaging.outbox.memory or edge.feed.memory.
              runbook: 'docs/operations/runbooks.md#a-service-runs-out-of-memory'
