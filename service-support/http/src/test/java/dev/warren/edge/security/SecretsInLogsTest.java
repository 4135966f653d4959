package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.local.TestClient;
import io.micronaut.context.annotation.Property;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Isolated, because every application that starts resets the log configuration. */
@Isolated
@MicronautTest(transactional = false)
@Property(name = "micronaut.security.enabled", value = "true")
@Property(name = "edge.security.secret", value = TestTokens.SECRET)
class SecretsInLogsTest {

    private static final String PERSON = "grace.hopper";

    @Inject
    TestClient caller;

    @Inject
    Announced announced;

    private final LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final Map<Logger, Optional<Level>> levels = new HashMap<>();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> recorder = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getLoggerName() + " " + event.getFormattedMessage() + " "
                    + ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    };

    @BeforeEach
    void traceEverything() {
        for (Logger logger : loggers.getLoggerList()) {
            levels.put(logger, Optional.ofNullable(logger.getLevel()));
            logger.setLevel(Level.TRACE);
        }
        recorder.start();
        loggers.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(recorder);
    }

    @AfterEach
    void restoreTheLevels() {
        loggers.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(recorder);
        levels.forEach((logger, level) -> logger.setLevel(level.orElse(null)));
    }

    @Test
    void no_logger_repeats_a_token_or_the_content_of_a_request() {
        String token = TestTokens.operator();
        try (var carrier = new Owner("carrier", "/vans")) {
            announced.all().add(carrier.instance());
            for (String bearer : List.of(token, token + "x")) {
                String[] headers = {"Authorization", "Bearer " + bearer, "Cookie", "user=" + PERSON};
                for (String path : List.of("/safe/mine", "/vans", "/services", "/traces/" + PERSON, "/" + PERSON)) {
                    caller.get(path, headers);
                    caller.get(path + "?q=" + PERSON, headers);
                    caller.post(path, "{\"name\":\"" + PERSON + "\"}", headers);
                }
                caller.post("/loggers/a", "{\"configuredLevel\":" + PERSON + "}", headers);
            }
        }

        assertThat(lines)
                .anyMatch(line -> line.contains("TOKEN_INVALID: GET /safe/mine was refused"))
                .noneMatch(line -> line.contains(PERSON) || line.contains(token.split("\\.")[2]));
    }

    @Test
    void drivers_log_no_details_and_applications_do() {
        for (String name : List.of("org.postgresql.core.v3.QueryExecutorImpl", "com.rabbitmq.client.impl.AMQChannel")) {
            assertThat(loggers.getLogger(name).isDebugEnabled()).isFalse();
            assertThat(loggers.getLogger(name).isInfoEnabled()).isTrue();
        }
        assertThat(loggers.getLogger("com.example.Stock").isTraceEnabled()).isTrue();
    }
}
