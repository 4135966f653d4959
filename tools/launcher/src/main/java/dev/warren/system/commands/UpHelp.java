package dev.warren.system.commands;

/** The text that follows the options in the help of {@link Up}. */
final class UpHelp {
    static final String FOOTER = """

            The broker is the first of these that is available:

              1. The one in WARREN_AMQP_URI (amqp://host:5672), whose management API is
                 in WARREN_AMQP_ADMIN_URI (http://user:password@host:15672).
              2. The one that this command started last time, because it has the queues.
              3. One that runs on port 5672, and accepts the administrator in
                 WARREN_AMQP_ADMIN_URI, or guest if no other checkout has queues there.
              4. A new Docker container.
              5. The installed rabbitmq-server. For root, apt-get installs it.
              6. A download into ~/.cache/warren, from the packages of Debian or Ubuntu,
                 or else with micromamba or conda.

            If 1 or 2 applies but is unreachable, the command fails and tries no other.
            A download is not used for data whose queues are in another broker. Once it
            has the data, later starts keep it and its release series, even if you
            install another broker. --tls and --cluster use only 5 or 6, and cannot be
            combined. Warren uses the broker's virtual host warren.

            You cannot choose the version of a downloaded broker or of one in Docker. To
            move to a newer one, let all orders finish and the queues empty, run
            ./warren down, and name your own broker in WARREN_AMQP_URI. The journal and
            the listeners are not moved, and each service reports a gap, which you
            dismiss as in docs/operations/runbooks.md. Upgrade an installed broker with
            its package, after you have copied .warren/broker.

            If a node of --cluster stays partitioned, kill the process that its
            broker.pid below .warren/broker names, and repeat the command.

            PostgreSQL 18 is included. To use a server of version 14 or newer instead,
            set a variable such as WARREN_JDBC_URL_ORDERS for each service. Run
            ./warren down before you change the broker or a database. The database and
            the database user of an added service are named after its noun, ending in s.

            A setting is recognized by its prefix: ORDERS_ for order-service, POINTS_ for
            an added service points, or one for all services, such as MESSAGING_, EDGE_,
            MICRONAUT_ and OTEL_. It is stored until ./warren down, once every service
            that reads it has started. Any other variable is passed on, but is not
            stored and restarts nothing. If a running service rejects a value, it stays
            stopped until you repeat the command without the variable. order-service
            also reads PAYMENTS_PROVIDER, so restart it after you change that.

            With --secure, payments are simulated unless you set PAYMENTS_PROVIDER, a
            PAYMENTS_STRIPE_ variable or MICRONAUT_CONFIG_FILES, or name a provider in
            payment-service's application.yml. To end ORDERS_APPROVALS, set it to nothing.
            Only an operator's token places orders, unless ORDERS_BACKEND_ONLY is false.

            The shop's services run from copies of their jars, so you can build while
            they run. An added service with a run command runs from its own folder. A
            change of code takes effect with ./warren restart.

            A start fails if a component exits, is not ready after 30 minutes, or makes
            no progress for two minutes. Services start while the broker is booting, so
            their logs can begin with a refused connection. The logs are in .warren/logs,
            .warren/postgres/postgres.log and .warren/broker/logs.\
            """;

    private UpHelp() {}
}
