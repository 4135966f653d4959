package dev.warren.users;

import static dev.warren.users.Fixtures.ADA;
import static dev.warren.users.Fixtures.LIMIT;
import static dev.warren.users.Fixtures.NOTHING;
import static dev.warren.users.Fixtures.TOTAL;
import static dev.warren.users.Fixtures.euros;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import dev.warren.Warren;
import dev.warren.events.Catalogue;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.internal.events.Message;
import dev.warren.local.Await;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.Requests;
import dev.warren.users.domain.UserInput.RegisterUser;
import dev.warren.users.storage.Users;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The running service between a broker and its database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class UserServiceIT {

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService();
    private final Warren warren = service.bean(Warren.class);
    private final Users users = service.bean(Users.class);
    private final Requests requests = service.bean(Requests.class);
    private UserId user;

    @BeforeAll
    void awaitRequests() {
        await().until(requests::isOpen);
    }

    @BeforeEach
    void register() {
        user = new UserId(Generators.timeBasedEpochGenerator().generate());
        service.bean(Registering.class)
                .register(new RegisterUser(user, ADA, LIMIT))
                .join();
    }

    @Test
    void of_many_orders_at_once_no_more_is_granted_than_the_limit() throws Exception {
        var orders = new ArrayList<OrderId>();
        for (int i = 0; i < 30; i++) {
            orders.add(Infrastructure.newOrder());
            surroundings.place(orders.getLast(), user, euros("7.00"));
        }

        for (OrderId order : orders) {
            await().until(() -> !surroundings.eventsAbout(order.value()).isEmpty());
        }
        assertThat(reserved()).isEqualTo(euros("98.00"));
    }

    @Test
    void orders_of_both_versions_are_heard_side_by_side() throws Exception {
        OrderId first = Infrastructure.newOrder();
        OrderId second = Infrastructure.newOrder();

        surroundings.publish(surroundings.placedInVersion1(first, user, euros("10.00")));
        surroundings.place(second, user, euros("20.00"));

        surroundings.awaitEvents(first.value(), "user.credit-reserved.v1 1");
        surroundings.awaitEvents(second.value(), "user.credit-reserved.v1 1");
        assertThat(reserved()).isEqualTo(euros("30.00"));
    }

    @Test
    void a_dead_letter_of_the_older_version_is_mended_sent_back_and_handled() throws Exception {
        OrderId order = Infrastructure.newOrder();
        Message good = surroundings.placedInVersion1(order, user, euros("10.00"));
        byte[] bad = new String(good.body(), UTF_8)
                .replace("\"quantity\":1", "\"quantity\":0")
                .getBytes(UTF_8);
        surroundings.publish(new Message(good.id(), good.exchange(), good.routingKey(), good.properties(), bad));

        DeadLetters letters = warren.deadLetters();
        var onlyV1 = new Filter(Optional.empty(), Optional.of("order.placed.v1"), Optional.empty());
        var letter = await().until(() -> letters.list(onlyV1, Optional.empty(), 1), page -> !page.isEmpty())
                .getFirst();
        assertThat(letter.reason()).contains("order.placed.v1 $.items[0].quantity");
        var body = Optional.of(good.body());
        letters.edit(
                letter.id(),
                new Edit(letter.version(), body, Optional.empty(), Optional.empty(), Optional.empty(), Map.of()),
                "ann");
        letters.redrive(letter.id(), false, "ann");

        surroundings.awaitEvents(order.value(), "user.credit-reserved.v1 1");
    }

    @Test
    void an_order_that_names_somebody_else_later_is_put_aside() throws Exception {
        OrderId order = Infrastructure.newOrder();
        long before = surroundings.count("dead_letters");

        surroundings.place(order, user, TOTAL);
        surroundings.cancel(order, new UserId(UUID.randomUUID()), TOTAL);

        await().until(() -> surroundings.count("dead_letters") == before + 1);
        assertThat(reserved()).isEqualTo(TOTAL);
    }

    @Test
    void who_a_user_is_can_be_asked_within_a_deadline() throws Exception {
        assertThat(ask(user).get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isEqualTo(new UserLookup.Found(
                        user, ADA.name(), ADA.email(), new UserLookup.Credit(LIMIT, NOTHING, LIMIT)));
    }

    @Test
    void the_lookup_of_a_user_without_a_limit_keeps_its_required_amounts() throws Exception {
        var unlimited = new UserId(UUID.randomUUID());
        service.bean(Registering.class)
                .register(new RegisterUser(unlimited, ADA, null))
                .join();

        assertThat(ask(unlimited).get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS).credit())
                .isEqualTo(new UserLookup.Credit(NOTHING, NOTHING, NOTHING, true));
    }

    @Test
    void a_paid_order_makes_room_for_the_next_and_its_cancellation_does_not() throws Exception {
        OrderId paid = Infrastructure.newOrder();
        OrderId next = Infrastructure.newOrder();
        surroundings.place(paid, user, LIMIT);
        surroundings.awaitEvents(paid.value(), "user.credit-reserved.v1 1");

        surroundings.confirm(paid, user, LIMIT);
        await().until(() -> reserved().isZero());
        surroundings.place(next, user, LIMIT);
        surroundings.awaitEvents(next.value(), "user.credit-reserved.v1 1");
        surroundings.cancel(paid, user, LIMIT);

        surroundings.awaitEvents(paid.value(), "user.credit-reserved.v1 1", "user.credit-released.v1 2");
        assertThat(reserved()).isEqualTo(LIMIT);
    }

    @Test
    void who_asks_for_somebody_unknown_learns_that_there_is_nobody() {
        assertThatThrownBy(() -> ask(new UserId(UUID.randomUUID())).get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .hasMessageContaining("NOT_FOUND");
    }

    private CompletableFuture<UserLookup.Found> ask(UserId id) {
        var type = Catalogue.USER_LOOKUP;
        return requests.ask(
                new Request<>(type.name(), type.question(), type.answer()), new UserLookup(id), Await.LIMIT);
    }

    private Money reserved() throws Exception {
        return users.find(user.value()).orElseThrow().credit().reserved();
    }
}
