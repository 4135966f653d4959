# One file for all services: docker build --build-arg SERVICE=order-service -f deploy/docker/Dockerfile .
FROM eclipse-temurin:25-jdk AS build
WORKDIR /src
COPY . .
# Without what checks code, and without what no container runs.
RUN ./mvnw -B -ntp -q -P '!format' -pl '!library/spring-boot' package -Dmaven.test.skip=true
# Our own libraries change with every build, those of others seldom: a layer for each.
RUN for target in */target tools/*/target; do \
      mkdir -p "$target/own" && \
      find "$target/lib" \( -name "warren-*.jar" -o -name "messaging-[0-9]*.jar" \) -exec mv {} "$target/own/" \; ; \
      for module in */target tools/*/target; do \
        find "$target/lib" -name "$(basename "${module%/target}")-[0-9]*.jar" -exec mv {} "$target/own/" \; ; \
      done; \
    done

# The launcher, for what is done once: importing the broker's definitions.
FROM eclipse-temurin:25-jre AS system
WORKDIR /app
COPY --from=build /src/tools/proof/target/lib lib
COPY --from=build /src/tools/proof/target/own lib
COPY --from=build /src/tools/proof/target/proof.jar app.jar
COPY deploy/docker/start /usr/local/bin/start
COPY deploy/rabbitmq/definitions.json deploy/rabbitmq/
USER 10001:10001
ENTRYPOINT ["start"]

FROM eclipse-temurin:25-jre AS service
ARG SERVICE
WORKDIR /app
COPY --from=build /src/${SERVICE}/target/lib lib
COPY --from=build /src/${SERVICE}/target/own lib
COPY --from=build /src/${SERVICE}/target/${SERVICE}.jar app.jar
COPY deploy/docker/start deploy/docker/healthy /usr/local/bin/
# What collects the logs of containers reads JSON.
ENV EDGE_LOG_FORMAT=json
USER 10001:10001
ENTRYPOINT ["start"]
