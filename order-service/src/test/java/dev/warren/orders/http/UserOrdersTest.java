package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class UserOrdersTest {

    @Test
    void a_user_without_a_limit_is_not_shown_with_a_limit_of_zero() {
        var zero = Money.parse("EUR 0.00");
        var found = new UserLookup.Found(
                new UserId(UUID.randomUUID()), "Ada", "ada@example.org", new UserLookup.Credit(zero, zero, zero, true));
        var mapper = JsonMapper.builder().addModule(ContractModule.forHttp()).build();

        assertThat(mapper.valueToTree(UserOrders.User.of(found)).get("credit").fieldNames())
                .toIterable()
                .containsExactly("reserved");
    }
}
