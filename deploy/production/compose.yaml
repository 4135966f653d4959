# A live shop on one server. Run it with the script "shop" beside this file: see docs/operations/server.md.
# That script adds production/generated/compose.yaml, which has the services and each container's settings and secrets.
# The volumes have other names than those of the trial in the root folder, so the two share none under any project name.
# An official image is rebuilt only under its newest tags, so these name a series whose releases share their data format.
# The monitoring images are pinned, and change with Warren's releases.
#
# Put your changes into production/compose.override.yaml. Relative paths in it are resolved from this folder.
# Do not move the volumes there, because a restore writes to them. To use another disk, set data-root in Docker's
# daemon.json. A new installation of Docker 29 or newer keeps its images apart, under root in /etc/containerd/config.toml.
name: warren-production

x-logging: &logging
  driver: json-file
  options: { max-size: 20m, max-file: "5" }

x-server: &server
  restart: unless-stopped
  logging: *logging
  security_opt: ["no-new-privileges:true"]

# One-off containers run as root, because they read the operator's private folder.
x-job: &job
  image: warren-system:production
  pull_policy: never
  user: "0"
  mem_limit: 320m
  logging: *logging
  security_opt: ["no-new-privileges:true"]

x-health: &health
  interval: 5s
  timeout: 5s
  retries: 36

# The generated file starts each service, also an added one, from this entry.
x-service:
  <<: *server
  pull_policy: never
  mem_limit: 512m
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  stop_grace_period: 45s
  depends_on:
    setup: { condition: service_completed_successfully }
    databases: { condition: service_completed_successfully }
  healthcheck:
    <<: *health
    test: [CMD, healthy]

services:
  caddy:
    <<: *server
    image: caddy:2
    mem_limit: 160m
    # IPv4 only: Docker would show all IPv6 clients under one address, and they would share one rate limit.
    ports: ["0.0.0.0:80:80", "0.0.0.0:443:443"]
    environment:
      GOMEMLIMIT: 112MiB
    labels:
      # Compose replaces a container when a label changes, but not when a mounted file does.
      dev.warren.caddyfile: ${WARREN_CADDYFILE_CHECKSUM:?start the shop with deploy/production/shop up}
    volumes:
      - certificates:/data
      - ./Caddyfile:/etc/caddy/Caddyfile:ro,z
    healthcheck:
      <<: *health
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:2019/metrics"]

  rabbitmq:
    <<: *server
    # "shop up" chooses the series. A shop for which it has not done so yet is from a release that ran 4.2.
    image: rabbitmq:${WARREN_BROKER_SERIES:-4.2}-management
    hostname: rabbitmq
    # Docker's default can be as low as 1,024, and each connection and stream file takes one.
    ulimits: { nofile: 65536 }
    mem_limit: 512m
    entrypoint: [sh, -c, "refuse-downgrade && exec docker-entrypoint.sh rabbitmq-server"]
    environment:
      RABBITMQ_DEFAULT_USER: topology
      RABBITMQ_DEFAULT_VHOST: warren
      # The broker shares its cores, and at low rates one Erlang scheduler is cheaper than waking a second.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +stbt u +swt very_high
    stop_grace_period: 60s
    labels:
      dev.warren.broker: ${WARREN_BROKER_CHECKSUM:-}
    volumes:
      - broker:/var/lib/rabbitmq
      - ./rabbitmq.conf:/etc/rabbitmq/conf.d/20-warren.conf:ro,z
      - ../docker/refuse-downgrade:/usr/local/bin/refuse-downgrade:ro,z
    healthcheck:
      <<: *health
      # A RabbitMQ CLI tool that runs as root before the broker would create an Erlang cookie that the broker cannot read.
      test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/5672 && </dev/tcp/127.0.0.1/15672"]

  postgres:
    <<: *server
    image: &postgres warren-postgres:production
    pull_policy: never
    mem_limit: 512m
    shm_size: 128m
    # A backup to a folder fails if the write-ahead log from its start is gone at its end. An idle shop
    # begins a new 16 MB file every 30 seconds, so this allows two hours.
    command:
      [postgres, -c, "listen_addresses=*", -c, max_connections=150, -c, wal_keep_size=4GB, -c, archive_mode=on]
    # As process 1, PostgreSQL would take the failure of an orphaned upload for a crash, and restart.
    init: true
    stop_grace_period: 60s
    volumes:
      - database:/var/lib/postgresql/data
      - socket:/var/run/postgresql
      - destination:/var/lib/warren-backup
    healthcheck:
      <<: *health
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, postgres]

  # Makes the daily backups, saves the settings, and watches that the log reaches the destination.
  backup:
    <<: *server
    image: warren-backup:production
    pull_policy: never
    command: [serve]
    init: true
    mem_limit: 160m
    # A full backup must not slow down the orders.
    cpu_shares: 256
    depends_on:
      postgres: { condition: service_healthy }
    volumes: &backup-volumes
      - database:/var/lib/postgresql/data
      - socket:/var/run/postgresql
      - destination:/var/lib/warren-backup
      - passwords:/secrets
      - ../../production:/production:ro,z
      - ../../production/generated/metrics:/metrics:z

  # Applies the backup's settings at each start, and does the steps of a restore.
  backup-job:
    <<: *job
    image: warren-backup:production
    profiles: [jobs]
    init: true
    mem_limit: 1g
    volumes: *backup-volumes

  # These two run at every start, so that a service can be added to existing volumes.
  databases:
    <<: *job
    image: *postgres
    entrypoint:
      - sh
      - -c
      - >-
        printf %s "$$DATABASES" >/etc/warren/services &&
        PGPASSWORD="$$(cat /secrets/postgres/POSTGRES_PASSWORD)" exec sh /etc/warren/databases.sh
    environment: { PGHOST: postgres, POSTGRES_USER: postgres }
    depends_on:
      postgres: { condition: service_healthy }
    # Otherwise each run leaves an anonymous volume.
    tmpfs: [/var/lib/postgresql/data]
    volumes:
      - passwords:/secrets:ro
      - ../postgres/databases.sh:/etc/warren/databases.sh:ro,z
      - ../postgres/privileges.sql:/etc/warren/privileges.sql:ro,z

  setup:
    <<: *job
    environment: { SECRETS: /secrets/setup, WARREN_AMQP_ADMIN_USER: topology }
    depends_on:
      rabbitmq: { condition: service_healthy }
    volumes:
      - passwords:/secrets:ro
      - ../../production/services:/production/services:ro,z

  prometheus:
    <<: *server
    image: prom/prometheus:v3.5.5
    mem_limit: 192m
    entrypoint:
      - sh
      - -c
      - >-
        printf %s "$$CONFIGURATION" >/tmp/prometheus.yml && exec /bin/prometheus --config.file=/tmp/prometheus.yml
        --storage.tsdb.path=/prometheus --storage.tsdb.retention.time=30d --storage.tsdb.retention.size=2GB
    environment:
      GOMEMLIMIT: 144MiB
    labels:
      dev.warren.alerts: ${WARREN_ALERTS_CHECKSUM:-}
    volumes:
      - metrics:/prometheus
      - ../prometheus/alerts.yml:/etc/warren/shop-alerts.yml:ro,z
      - ./alerts.yml:/etc/warren/server-alerts.yml:ro,z
    healthcheck:
      <<: *health
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9090/-/ready"]

  alertmanager:
    <<: *server
    image: prom/alertmanager:v0.28.1
    mem_limit: 48m
    entrypoint:
      - sh
      - -c
      - >-
        printf %s "$$CONFIGURATION" >/tmp/alertmanager.yml && exec /bin/alertmanager
        --config.file=/tmp/alertmanager.yml --storage.path=/alertmanager --cluster.listen-address=
    volumes:
      - alerts:/alertmanager
    healthcheck:
      <<: *health
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9093/-/ready"]

  # Reports the free space of the server's disks, and the age of the backups.
  node-exporter:
    <<: *server
    image: prom/node-exporter:v1.9.1
    mem_limit: 24m
    pid: host
    # It sees all processes, so it must not share the user of Prometheus and Alertmanager, whose variables are secret.
    user: "65533:65533"
    command:
      - --path.rootfs=/host
      - --collector.disable-defaults
      - --collector.filesystem
      - --collector.textfile
      - --collector.textfile.directory=/metrics
    volumes:
      - /:/host:ro
      - ../../production/generated/metrics:/metrics:ro,z

  # Checks production/settings.conf, generates the missing passwords, and prints the generated file.
  configure:
    <<: *job
    profiles: [jobs]
    network_mode: none
    environment: { LC_ALL: C.UTF-8 }
    entrypoint: [java, -XX:TieredStopAtLevel=1, -cp, app.jar, dev.warren.system.production.Configure]
    volumes:
      - passwords:/secrets
      - ../../production:/production:ro,z
      - ./compose.yaml:/app/compose.yaml:ro,z

  # Refuses an upgrade or a restore that could stop the checkout. It reads the settings from standard input.
  upgrade-check:
    <<: *job
    profiles: [jobs]
    environment: { LC_ALL: C.UTF-8 }
    entrypoint:
      - java
      - -XX:TieredStopAtLevel=1
      - -Dlogback.configurationFile=launcher-logback.xml
      - -cp
      - app.jar
      - dev.warren.system.production.ServerUpgrade
      - /secrets
    volumes:
      - passwords:/secrets:ro

  tools:
    <<: *job
    profiles: [jobs]
    command: [help]
    # check uses its whole heap on a large shop, and about 120 MB beside it.
    mem_limit: 448m
    environment:
      WARREN_TOOLS_SECRETS: /secrets
      WARREN_TOOLS_ADDED_SERVICES: /production/services
    volumes:
      - passwords:/secrets:ro
      - ../../production/services:/production/services:ro,z
      - ../../production/files/tools:/files:ro,z
      - ../../production/files/payment-service:/payment-service:ro,z
      - ../../production/live-settings:/app/deploy/docker/settings:z

volumes:
  alerts:
  broker:
  certificates:
  database:
  destination:
  metrics:
  passwords:
  socket:
