# The tag names the Debian release, because another C library can sort text differently and so corrupt indexes.
FROM postgres:17-trixie AS database
# The watchdog of pgBackRest reads its traffic with ss, from iproute2.
RUN apt-get update && apt-get install -y --no-install-recommends pgbackrest ca-certificates iproute2 \
    && rm -rf /var/lib/apt/lists/*
# Without them, a backup would copy a damaged page unnoticed. This applies only to a new database.
ENV POSTGRES_INITDB_ARGS=--data-checksums

# A separate image, so that a new release of Warren does not restart PostgreSQL.
FROM database AS backup
COPY --from=warren-system:production /opt/java/openjdk /opt/java/openjdk
COPY --from=warren-system:production /app /app
ENV LC_ALL=C.UTF-8
STOPSIGNAL SIGTERM
ENTRYPOINT ["/opt/java/openjdk/bin/java", "-Xmx48m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", \
    "-XX:+ExitOnOutOfMemoryError", "-cp", "/app/app.jar", "dev.warren.system.production.Backups"]
