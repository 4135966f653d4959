package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the examples of the manual's page "Integrate the shop" against a whole system. */
@ExtendWith(SharedRig.class)
@Tag("slow")
class IntegrationPageIT {

    /** It skips the events of other tests, some of which are malformed on purpose. */
    private static final String USE = """
            import time, uuid
            from datetime import datetime, timezone

            def until(condition):
                deadline = time.monotonic() + 100
                while not condition():
                    assert time.monotonic() < deadline, "timed out"
                    time.sleep(0.2)

            def refunded_on(day, zone="Europe/Berlin"):
                totals, query = {}, {"from": day, "to": day, "zone": zone, "limit": 200}
                while True:
                    page = call("/payments/refunds?" + urlencode(query))
                    for refund in page["items"]:
                        if refund["status"] in ("PENDING", "SUCCEEDED"):
                            money = refund["amount"]
                            totals[money["currency"]] = totals.get(money["currency"], 0) + Decimal(money["amount"])
                    if page["nextCursor"] is None:
                        return totals
                    query["cursor"] = page["nextCursor"]

            nothing = "/orders/events?subject=" + str(uuid.uuid4())
            page = call(nothing)
            while page["more"]:
                page = call(nothing + "&after=" + page["position"])
            ledger = sqlite3.connect(":memory:")
            ledger.execute("create table progress as select ? as position", (page["position"],))

            user = register("customer-7", "Ida", "ida.integrated@example.com")
            until(lambda: check_out(user, "cart-7", "pm_card_visa")["status"] == "CONFIRMED")
            order = check_out(user, "cart-7", "pm_card_visa")["id"]
            row = lambda: copy_orders(ledger) or ledger.execute("select * from orders where id = ?", (order,)).fetchone()
            until(row)
            print(row()[2:])

            days = {datetime.now(timezone.utc).date().isoformat()}
            total = lambda: sum(refunded_on(day, "UTC").get("EUR", 0) for day in days)
            before = total()
            urlopen(Request(os.environ["SHOP"] + "/orders/" + order + "/cancel", method="POST"))
            until(lambda: call("/orders/" + order)["settled"] and row()[2] == "order.cancelled.v1")
            days.add(datetime.now(timezone.utc).date().isoformat())
            print(total() - before >= Decimal("25.00"))

            period = {"from": min(days), "to": max(days)}
            lines = csv.DictReader(io.StringIO(send("/payments/export?" + urlencode(period)).read().decode()))
            print([(line["type"], line["reference"], line["gross"]) for line in lines if line["order_id"] == order])

            tax = lambda: tax_between(min(days), "2999-12-31", "UTC").get(("EUR", "0.055"), 0)
            before = tax()
            price = {"amount": "10.55", "currency": "EUR"}
            items = [{"sku": "book", "quantity": 1, "unitPrice": price, "taxRate": "0.055"}]
            call("/orders", {"userId": user, "paymentMethod": "pm_card_visa", "items": items})
            until(lambda: tax() - before == Decimal("0.55"))

            until(lambda: call("/users/" + user + "/export")["notifications"])
            data = call("/users/" + user + "/export")
            print(data["user"]["name"], len(data["orders"]), len(data["payments"]))
            """;

    @Test
    void an_order_is_placed_copied_to_a_ledger_refunded_and_exported(Rig rig) throws Exception {
        String examples = Pattern.compile("(?s)```python\n(.*?)```")
                .matcher(Files.readString(Path.of("../../docs/shop/integration.md")))
                .results()
                .map(it -> it.group(1))
                .collect(Collectors.joining("\n"));
        String shop = "SHOP=http://127.0.0.1:" + rig.service("order-service").port();

        var outcome = Command.of("env", shop, "no_proxy=*", "python3", "-c", examples + USE)
                .run();

        assertThat(outcome.lines())
                .containsExactly(
                        "('order.confirmed.v1', '25.00')",
                        "True",
                        "[('sale', 'cart-7', '25.00'), ('refund', 'cart-7', '-25.00')]",
                        "Ida 2 2");
    }
}
