package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.internal.amqp.Delivery;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class AcknowledgementsTest {

    /** The broker's view: the tags that are not settled yet. */
    private final NavigableSet<Long> unsettled = new TreeSet<>();

    private final Channel channel = (Channel) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Channel.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "isOpen" -> true;
                case "hashCode" -> 1;
                case "equals" -> proxy == arguments[0];
                default -> settle((long) arguments[0], (boolean) arguments[1]);
            });

    private Object settle(long tag, boolean multiple) {
        assertThat(unsettled)
                .as("RabbitMQ closes a channel that settles an unknown tag")
                .contains(tag);
        unsettled.subSet(multiple ? 0 : tag, true, tag, true).clear();
        return null;
    }

    @Property(tries = 50, seed = "1")
    void exactly_the_finished_deliveries_are_acknowledged_in_whatever_order_they_finish(
            @ForAll long seed, @ForAll boolean stream) {
        var random = new Random(seed);
        var acknowledgements = new Acknowledgements(new ManualBackground(), 512);
        var open = new ArrayList<Delivery>();
        for (long tag = 1; tag <= 30; tag++) {
            open.add(new Delivery(channel, new Envelope(tag, false, "", ""), new BasicProperties(), new byte[0]));
            unsettled.add(tag);
            acknowledgements.expect(open.getLast(), stream);
        }

        while (!open.isEmpty()) {
            Delivery next = open.remove(random.nextInt(open.size()));
            if (!stream && random.nextInt(5) == 0) {
                acknowledgements.requeue(next);
            } else {
                acknowledgements.finish(next);
            }
            if (open.isEmpty() || random.nextInt(3) == 0) {
                acknowledgements.send();
                var expected = stream && !open.isEmpty()
                        ? Stream.iterate(open.getFirst().tag(), tag -> tag <= 30, tag -> tag + 1)
                        : open.stream().map(Delivery::tag);
                assertThat(unsettled).containsExactlyElementsOf(expected.toList());
            }
        }
    }
}
