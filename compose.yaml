# Runs the whole system in containers: docker compose up --build. Ports are published only on the loopback interface.
# Passwords are generated at the first start and stored in the volume "secrets".
# Put settings into the file .env. The files in deploy/docker/environment list those that each service receives.
# Any other setting there stops the start, and "docker compose logs settings" shows the remedy.
# The lists lack the addresses and passwords of the broker, the databases and the mail server, and the secret that signs
# tokens, because this file sets those itself.
# --profile scale adds a second instance of each service, and a load balancer for order-service on port 8090.
# --profile observability adds Prometheus (9090), Grafana (3000), Jaeger (16686) and Loki. A service looks for Jaeger
# and Loki only when it starts, so restart those that were already running.
# To upgrade, run "docker compose build" and "docker compose run --rm setup", and then start the system again.
# To keep serving, replace the instances one at a time with "docker compose up -d --no-deps SERVICE", order-service
# last. Prometheus loads the new alerting rules only when you restart it.
# The mount option z lets containers read files of the checkout under SELinux. Z would reserve them for one container.
# To move a port, change its first number under "ports".
# With a JDK, most commands also run on the host, as in ./warren demo --compose. They need the default ports.
# deploy/docker/backup backs up this system, and deploy/docker/restore FOLDER restores it.
# Debian's package docker-compose may lack the command "docker compose". Write docker-compose instead.

x-service: &service
  restart: unless-stopped
  depends_on:
    setup:
      condition: service_completed_successfully
    postgres:
      condition: service_healthy
    mailpit:
      condition: service_started
  volumes:
    - secrets:/secrets:ro
    - ./deploy/docker/settings:/etc/warren/settings:ro,z
  read_only: true
  tmpfs:
    - /tmp
  healthcheck:
    test: ["CMD", "healthy"]
    interval: 5s
    timeout: 3s
    retries: 30
  stop_grace_period: 45s

# A second instance publishes no port. It is reached through a gateway or, for order-service, the load balancer.
# It uses the image of the first, because two builds of one tag fail on Docker's containerd store.
x-second: &second
  pull_policy: never
  profiles: [scale]
  ports: []

x-environment: &environment
  MICRONAUT_SERVER_HOST: 0.0.0.0
  MICRONAUT_SERVER_PORT: "8080"
  MICRONAUT_SECURITY_ENABLED: "true"
  RABBITMQ_HOST: rabbitmq
  RABBITMQ_PORT: "5672"
  RABBITMQ_VIRTUAL_HOST: warren
  MESSAGING_MANAGEMENT_URI: http://rabbitmq:15672
  WARREN_SETTINGS_FILE: /etc/warren/settings/settings.jsonl
  NOTIFICATIONS_SMTP_HOST: mailpit
  NOTIFICATIONS_SMTP_PORT: "1025"
  NOTIFICATIONS_SMTP_TLS: none
  # Payments are simulated unless PAYMENTS_PROVIDER or a key of Stripe is set.
  SHOP_STAGE: trial
  # Unless OTEL_* variables choose others, traces and logs go to these when --profile observability is running.
  COLLECTOR: jaeger
  LOKI: loki

services:
  secrets:
    image: eclipse-temurin:25-jre
    entrypoint: ["/usr/local/bin/secrets", "/secrets"]
    volumes:
      - secrets:/secrets
      - ./deploy/docker/secrets:/usr/local/bin/secrets:ro,z
      - ./deploy/postgres/services:/etc/warren/services:ro,z

  rabbitmq:
    # RabbitMQ cannot be downgraded, so this default never moves existing data. A new installation sets a newer image in
    # .env, as in docs/getting-started/run.md. To move an existing broker, see docs/operations/upgrades.md.
    image: ${WARREN_RABBITMQ_IMAGE:-rabbitmq:4.2-management}
    hostname: rabbitmq
    # Docker's default can be as low as 1,024, and each connection and stream file takes one.
    ulimits:
      nofile: 65536
    restart: unless-stopped
    depends_on:
      secrets:
        condition: service_completed_successfully
    entrypoint:
      - sh
      - -c
      - >-
        refuse-downgrade &&
        RABBITMQ_DEFAULT_PASS="$$(cat /secrets/setup/WARREN_AMQP_ADMIN_PASSWORD)" exec docker-entrypoint.sh rabbitmq-server
    environment:
      RABBITMQ_DEFAULT_USER: topology
      RABBITMQ_DEFAULT_VHOST: warren
      # The broker shares its cores, and at low rates one Erlang scheduler is cheaper than waking a second.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +stbt u +swt very_high
    ports:
      - 127.0.0.1:5672:5672
      - 127.0.0.1:15672:15672
    volumes:
      - secrets:/secrets:ro
      - rabbitmq:/var/lib/rabbitmq
      - ./deploy/docker/refuse-downgrade:/usr/local/bin/refuse-downgrade:ro,z
    healthcheck:
      # Checks only the ports. A RabbitMQ CLI tool that runs as root before the broker is up would create an Erlang
      # cookie that the broker cannot read.
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/5672 && </dev/tcp/127.0.0.1/15672"]
      interval: 5s
      timeout: 5s
      retries: 30

  postgres:
    # A newer major version cannot open the data in an existing volume.
    image: postgres:17
    restart: unless-stopped
    depends_on:
      secrets:
        condition: service_completed_successfully
    entrypoint:
      - sh
      - -c
      - POSTGRES_PASSWORD="$$(cat /secrets/postgres/POSTGRES_PASSWORD)" exec docker-entrypoint.sh postgres -c listen_addresses='*' -c max_connections=300
    ports:
      - 127.0.0.1:5432:5432
    volumes:
      - secrets:/secrets:ro
      - postgres:/var/lib/postgresql/data
      - ./deploy/postgres/databases.sh:/docker-entrypoint-initdb.d/10-databases.sh:ro,z
      - ./deploy/postgres/privileges.sql:/etc/warren/privileges.sql:ro,z
      - ./deploy/postgres/services:/etc/warren/services:ro,z
    healthcheck:
      test: ["CMD-SHELL", "pg_isready -h 127.0.0.1 -U notifications -d notifications"]
      interval: 3s
      timeout: 5s
      retries: 40

  mailpit:
    image: axllent/mailpit
    restart: unless-stopped
    environment:
      # With some name servers, the reverse lookup of the client delays each connection by ten seconds.
      MP_SMTP_DISABLE_RDNS: "true"
    ports:
      - 127.0.0.1:1025:1025
      - 127.0.0.1:8025:8025

  # Refuses a setting in .env that would reach no service. It mounts the folder, because .env may be missing.
  # It also builds the image of the other jobs. The stage "trial" has the command demo, unlike that of a live shop.
  settings:
    image: warren-system
    build:
      context: .
      dockerfile: deploy/docker/Dockerfile
      target: trial
    entrypoint: ["java", "-XX:TieredStopAtLevel=1", "-cp", "app.jar", "dev.warren.system.production.DotEnvCheck", "/checkout"]
    network_mode: none
    # Only its owner may be able to read .env. The option z would relabel the whole checkout.
    user: "0"
    security_opt: ["label=disable"]
    volumes:
      - .:/checkout:ro

  setup:
    image: warren-system
    pull_policy: never
    command: ["topology", "--import", "http://rabbitmq:15672", "--passwords", "/secrets"]
    environment:
      SECRETS: /secrets/setup
      WARREN_AMQP_ADMIN_USER: topology
    depends_on:
      settings:
        condition: service_completed_successfully
      rabbitmq:
        condition: service_healthy
    volumes:
      - secrets:/secrets:ro

  # Runs one command of ./warren against these containers: docker compose run --rm tools demo
  # Add -T when you redirect its output. To give a command a file, mount it, and run the command as the file's owner:
  # docker compose run --rm --user "$(id -u)" -v "$PWD/prices.csv:/prices.csv:ro,z" tools prices import /prices.csv
  tools:
    image: warren-system
    pull_policy: never
    profiles: [tools]
    command: ["help"]
    # reconcile and check read Stripe's records.
    env_file:
      - deploy/docker/environment/payment-service.env
    environment:
      LC_ALL: C.UTF-8
      PAYMENTS_PROVIDER:
      WARREN_TOOLS_SECRETS: /secrets
      WARREN_TOOLS_SHOP_URL: http://localhost:8080
    volumes:
      - secrets:/secrets:ro
      - ./deploy/docker/settings:/app/deploy/docker/settings:ro,z

  # Edit only the first service. ./warren documents copies its entries for the others.
  order-service:
    <<: &order-service
      <<: *service
      image: warren-order-service
      env_file:
        - deploy/docker/environment/all.env
        - deploy/docker/environment/order-service.env
      environment:
        <<: *environment
        SECRETS: /secrets/order-service
        RABBITMQ_USERNAME: order-service
        DATASOURCES_DEFAULT_URL: jdbc:postgresql://postgres:5432/orders
        DATASOURCES_DEFAULT_USERNAME: orders
        MESSAGING_MIGRATIONS_USERNAME: orders_owner
      networks:
        default:
          aliases: [orders]
      ports:
        - 127.0.0.1:8080:8080
    build:
      context: .
      dockerfile: deploy/docker/Dockerfile
      target: service
      args:
        SERVICE: order-service

  order-service-2:
    <<: [*second, *order-service]

  user-service:
    <<: &user-service
      <<: *service
      image: warren-user-service
      env_file:
        - deploy/docker/environment/all.env
        - deploy/docker/environment/user-service.env
      environment:
        <<: *environment
        SECRETS: /secrets/user-service
        RABBITMQ_USERNAME: user-service
        DATASOURCES_DEFAULT_URL: jdbc:postgresql://postgres:5432/users
        DATASOURCES_DEFAULT_USERNAME: users
        MESSAGING_MIGRATIONS_USERNAME: users_owner
      networks:
        default:
          aliases: [users]
      ports:
        - 127.0.0.1:8081:8080
    build:
      context: .
      dockerfile: deploy/docker/Dockerfile
      target: service
      args:
        SERVICE: user-service

  user-service-2:
    <<: [*second, *user-service]

  payment-service:
    <<: &payment-service
      <<: *service
      image: warren-payment-service
      env_file:
        - deploy/docker/environment/all.env
        - deploy/docker/environment/payment-service.env
      environment:
        <<: *environment
        SECRETS: /secrets/payment-service
        RABBITMQ_USERNAME: payment-service
        DATASOURCES_DEFAULT_URL: jdbc:postgresql://postgres:5432/payments
        DATASOURCES_DEFAULT_USERNAME: payments
        MESSAGING_MIGRATIONS_USERNAME: payments_owner
      networks:
        default:
          aliases: [payments]
      ports:
        - 127.0.0.1:8082:8080
    build:
      context: .
      dockerfile: deploy/docker/Dockerfile
      target: service
      args:
        SERVICE: payment-service

  payment-service-2:
    <<: [*second, *payment-service]

  notification-service:
    <<: &notification-service
      <<: *service
      image: warren-notification-service
      env_file:
        - deploy/docker/environment/all.env
        - deploy/docker/environment/notification-service.env
      environment:
        <<: *environment
        SECRETS: /secrets/notification-service
        RABBITMQ_USERNAME: notification-service
        DATASOURCES_DEFAULT_URL: jdbc:postgresql://postgres:5432/notifications
        DATASOURCES_DEFAULT_USERNAME: notifications
        MESSAGING_MIGRATIONS_USERNAME: notifications_owner
      networks:
        default:
          aliases: [notifications]
      ports:
        - 127.0.0.1:8083:8080
    build:
      context: .
      dockerfile: deploy/docker/Dockerfile
      target: service
      args:
        SERVICE: notification-service

  notification-service-2:
    <<: [*second, *notification-service]

  # End of generated entries.

  balancer:
    image: nginx:1.28
    profiles: [scale]
    restart: unless-stopped
    ports:
      - 127.0.0.1:8090:8080
    volumes:
      - ./deploy/docker/balancer.conf:/etc/nginx/nginx.conf:ro,z

  # Reading metrics requires an operator token, so this job creates one for Prometheus.
  prometheus-token:
    image: warren-system
    pull_policy: never
    profiles: [observability]
    user: "0"
    entrypoint:
      - sh
      - -c
      - start token --operator --for 365d --secret-file /secrets/setup/EDGE_SECURITY_SECRET >/secrets/prometheus-token
    depends_on:
      secrets:
        condition: service_completed_successfully
    volumes:
      - secrets:/secrets

  prometheus:
    image: prom/prometheus:v3.5.5
    profiles: [observability]
    restart: unless-stopped
    depends_on:
      prometheus-token:
        condition: service_completed_successfully
    ports:
      - 127.0.0.1:9090:9090
    volumes:
      - secrets:/secrets:ro
      - ./deploy/docker/prometheus.yml:/etc/prometheus/prometheus.yml:ro,z
      - ./deploy/prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro,z

  # Any user of this machine can view Grafana without logging in.
  grafana:
    image: grafana/grafana:12.1.0
    profiles: [observability]
    restart: unless-stopped
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_ADMIN_PASSWORD__FILE: /secrets/grafana/GF_SECURITY_ADMIN_PASSWORD
      PROMETHEUS_URL: http://prometheus:9090
      JAEGER_URL: http://jaeger:16686
      LOKI_URL: http://loki:3100
      # Gives viewers access to Explore, which shows logs and traces. They still cannot save changes.
      GF_USERS_VIEWERS_CAN_EDIT: "true"
    depends_on:
      secrets:
        condition: service_completed_successfully
    ports:
      - 127.0.0.1:3000:3000
    volumes:
      - secrets:/secrets:ro
      - ./deploy/grafana/dashboards:/etc/grafana/dashboards:ro,z
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro,z

  jaeger:
    image: jaegertracing/jaeger:2.5.0
    profiles: [observability]
    restart: unless-stopped
    ports:
      - 127.0.0.1:16686:16686

  # The services push their logs to Loki, so no container needs the Docker socket. View the logs in Grafana.
  # Query them at http://localhost:3000/explore, as in {service_name=~".+"} | order_id="ID". A service looks for Loki
  # and Jaeger only when it starts. The logs of the broker and the database are only in "docker compose logs".
  loki:
    image: grafana/loki:3.5.3
    profiles: [observability]
    restart: unless-stopped
    command: ["-config.file=/etc/loki/warren.yml"]
    volumes:
      - ./deploy/docker/loki.yml:/etc/loki/warren.yml:ro,z
      - loki:/loki

volumes:
  loki:
  secrets:
  rabbitmq:
  postgres:
