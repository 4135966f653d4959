# "deploy/production/shop up" in Warren's folder builds this image. warren-library has a JDK, Maven and Warren's library.
FROM warren-library:production AS build
COPY . /service
RUN ./mvnw -B -ntp -q -f /service package -Dmaven.test.skip=true -Dwarren.platform=linux-amd64

FROM eclipse-temurin:25-jre
COPY --from=build /service/target/stock-1.0-SNAPSHOT.jar /app.jar
USER 10001:10001
HEALTHCHECK --interval=5s --retries=36 CMD bash -c 'exec 3<>/dev/tcp/$MICRONAUT_SERVER_HOST/$MICRONAUT_SERVER_PORT && \
  printf "GET /health/readiness HTTP/1.0\r\n\r\n" >&3 && head -n 1 <&3 | grep -q " 200 "'
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=40", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-jar", "/app.jar"]
