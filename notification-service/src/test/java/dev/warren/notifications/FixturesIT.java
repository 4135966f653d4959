package dev.warren.notifications;

import dev.warren.events.AddressLookup;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.fixtures.MailSink;
import dev.warren.internal.amqp.Definitions;
import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.Stage;
import dev.warren.messaging.database.Sql;
import io.micronaut.context.env.Environment;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

class FixturesIT extends FixtureTest {

    FixturesIT() {
        super(new NotificationStage());
    }

    /** Users with an address, unless the flow needs them to have none, and a mail server. */
    static final class NotificationStage extends Stage {

        NotificationStage() {
            super(
                    NotificationService.DESCRIPTION.participant().name(),
                    NotificationService.DESCRIPTION.participant().consumes(),
                    vhost -> Definitions.of(
                            vhost,
                            List.of(NotificationService.DESCRIPTION.participant(), FakeUserService.PARTICIPANT),
                            ShopEvents.names(),
                            Set.of()));
        }

        /** Its domain has no ASCII form, which fails a notification as a mail server's refusal does. */
        private static final String UNUSABLE_ADDRESS = "ada@ab--ü.example";

        private final MailSink mails = MailSink.start();
        private @Nullable FakeUserService userService;
        private volatile @Nullable DataSource database;

        /** The two emails of an order can be sent at once, and a cancellation skips a confirmation that is not yet sent. */
        @Override
        protected Flow arrange(Flow recorded) {
            Optional<FlowEvent> confirmation = first(recorded, it -> notifies(it, "order-confirmed"));
            Flow flow = recorded;
            if (confirmation.isPresent()) {
                flow = flow.delaying(
                                it -> causes(it, "order-cancelled") || notifies(it, "order-cancelled"),
                                confirmation.get())
                        .with(confirmation.get(), it -> it.with("time", Instant.EPOCH.toString()));
            } else {
                flow = first(flow, it -> causes(it, "order-cancelled"))
                        .map(cancelled -> recorded.delaying(it -> causes(it, "order-confirmed"), cancelled))
                        .orElse(flow);
            }
            return withContact(withContact(flow, "order-confirmed", 2), "order-cancelled", 3);
        }

        /** A recording has no personal events, so this adds the one that leads to a notification's outcome. */
        private static Flow withContact(Flow flow, String template, int sequence) {
            Optional<FlowEvent> cause = first(flow, it -> causes(it, template));
            Optional<FlowEvent> contact = first(flow, it -> notifies(it, template))
                    .map(outcome -> switch (outcome.reason()) {
                        case "" -> address(flow.user(), "user.updated.v1", sequence, "ada@example.org");
                        case "REFUSED_BY_MAIL_SERVER" ->
                            address(flow.user(), "user.updated.v1", sequence, UNUSABLE_ADDRESS);
                        case "ERASED_USER" ->
                            userEvent(
                                    flow.user(),
                                    "user.erased.v1",
                                    sequence,
                                    "{\"userId\":\"%s\"}".formatted(flow.user()));
                        default -> null;
                    });
            if (cause.isEmpty() || contact.isEmpty()) {
                return flow;
            }
            var events = new ArrayList<>(flow.events());
            events.add(events.indexOf(cause.get()), contact.get());
            return new Flow(flow.name(), events);
        }

        private static Optional<FlowEvent> first(Flow flow, Predicate<FlowEvent> which) {
            return flow.events().stream().filter(which).findFirst();
        }

        private static boolean notifies(FlowEvent event, String template) {
            return event.data().path("template").asText().equals(template);
        }

        private static boolean causes(FlowEvent event, String template) {
            return event.isA(template.replace("-", ".")) || event.isA(template.replace("-", ".free-"));
        }

        @Override
        protected Map<String, ?> configuration(Flow flow) {
            boolean onlyRecords = first(
                            flow, it -> it.data().path("channel").asText().equals("record"))
                    .isPresent();
            return Map.of(
                    "notifications.smtp.port",
                    mails.smtpPort(),
                    "notifications.channel",
                    onlyRecords ? "record" : "email");
        }

        @Override
        protected void prepare(Flow flow, Scene scene) {
            database = scene.bean(DataSource.class);
            if (userService == null) {
                Environment properties = scene.bean(Environment.class);
                userService = new FakeUserService(
                        name -> properties.getRequiredProperty(name, String.class),
                        this::lookUp,
                        request -> new AddressLookup.Found(Fixtures.DELIVERY_ADDRESS));
            }
            if (!flow.publishes("notification.failed", "UNKNOWN_USER")
                    && !flow.publishes("notification.failed", "NO_ADDRESS")) {
                scene.publish(address(scene.actual(flow.user()), "user.registered.v1", 1, "ada@example.org"));
            }
        }

        /** Replies with the data of the user events that were replayed so far. */
        private UserLookup.Found lookUp(UserLookup request) throws SQLException {
            UserId user = request.userId();
            return Sql.select(
                            Objects.requireNonNull(database),
                            "select name, email from recipients where user_id = ? and name is not null",
                            row -> FakeUserService.found(user, row.text("name"), row.text("email")),
                            user.value())
                    .stream()
                    .findFirst()
                    .orElseThrow(() -> FakeUserService.notFound(user));
        }

        private static FlowEvent address(String user, String type, int sequence, String email) {
            return userEvent(user, type, sequence, """
                    {"userId":"%s","name":"Ada","email":"%s"}""".formatted(user, email));
        }

        private static FlowEvent userEvent(String user, String type, int sequence, String data) {
            return FlowEvent.parse("""
                    {"specversion":"1.0","id":"%s","source":"/user-service","type":"%s","subject":"%s","time":"2026-05-04T08:00:00.000Z",
                    "datacontenttype":"application/json","dataschema":"urn:warren:schema:%2$s","sequence":"%s","data":%s}""".formatted(UUID.randomUUID(), type, user, sequence, data));
        }

        @Override
        protected void begin(FlowEvent event, Scene scene) {
            if (event.reason().equals("NO_ADDRESS")) {
                scene.change("""
                        update notifications set deadline = now() - interval '1 hour'
                        where order_id = '%s' and status = 'WAITING_FOR_ADDRESS'""".formatted(scene.actual(event.order())));
            }
        }

        @Override
        protected String unfinished() {
            return "select count(*) from notifications where status = 'SENDING'";
        }

        @Override
        public void close() {
            if (userService != null) {
                userService.close();
            }
            mails.close();
        }
    }
}
