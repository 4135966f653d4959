# Builds the image of any service: docker build --build-arg SERVICE=order-service -f deploy/docker/Dockerfile .
# ImagesIT runs this file without Docker, so it must stay plain: one RUN, and COPY without options or wildcards.
ARG TEMURIN=25
FROM eclipse-temurin:${TEMURIN}-jdk AS build
WORKDIR /src
COPY . .
# Skips tests, code checks and the modules of no image. No container runs the bundled PostgreSQL, so one platform will do.
RUN ./mvnw -B -ntp -q -T 1C -P 'images,without-tests,!format' -pl tools/launcher -am -Dmaven.test.skip=true \
    -Dwarren.platform=linux-amd64 package

# The operator's commands and jobs. A live shop runs it, so it must have nothing from the launcher or for tests.
FROM eclipse-temurin:${TEMURIN}-jre AS system
WORKDIR /app
COPY --from=build /src/tools/admin/target/image/third-party lib
COPY --from=build /src/tools/admin/target/image/warren lib
COPY --from=build /src/tools/admin/target/admin.jar app.jar
COPY deploy/docker/start /usr/local/bin/start
COPY deploy/rabbitmq/definitions.json deploy/rabbitmq/
# A command needs little memory outside its heap.
ENV JAVA_HEAP_PERCENT=60
USER 10001:10001
ENTRYPOINT ["start"]

# The same with the launcher, which has the command demo. Only compose.yaml uses it.
FROM eclipse-temurin:${TEMURIN}-jre AS trial
WORKDIR /app
COPY --from=build /src/tools/launcher/target/image/third-party lib
COPY --from=build /src/tools/launcher/target/image/warren lib
COPY --from=build /src/tools/launcher/target/launcher.jar app.jar
COPY deploy/docker/start /usr/local/bin/start
COPY deploy/rabbitmq/definitions.json deploy/rabbitmq/
# A command needs little memory outside its heap.
ENV JAVA_HEAP_PERCENT=60
USER 10001:10001
ENTRYPOINT ["start"]

FROM eclipse-temurin:${TEMURIN}-jre AS service
ARG SERVICE
WORKDIR /app
COPY --from=build /src/${SERVICE}/target/image/third-party lib
COPY --from=build /src/${SERVICE}/target/image/warren lib
COPY --from=build /src/${SERVICE}/target/${SERVICE}.jar app.jar
COPY deploy/docker/start deploy/docker/healthy /usr/local/bin/
# Log collectors for containers expect JSON.
ENV EDGE_LOG_FORMAT=json
USER 10001:10001
ENTRYPOINT ["start"]
