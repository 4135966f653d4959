package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.events.Message;
import dev.warren.internal.events.Traces;
import io.opentelemetry.api.baggage.Baggage;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TraceIT {

    @Test
    void a_trace_goes_on_in_what_is_said_even_through_the_table_and_names_its_cause() throws Exception {
        var tally = TallyWorld.aTally();
        var trace = Traces.read(Map.of(
                "traceparent",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-00",
                "tracestate",
                "a=1,b=2",
                "baggage",
                "number=7")::get);
        var setup = TallyService.Setup.usual()
                .with(effect -> new TallyInput.NumberFound(
                        effect.tally(), Integer.parseInt(Baggage.current().getEntryValue("number"))));
        try (var world = new TallyWorld();
                var service = world.service(setup).start().awaitWorking()) {
            world.unbindWitness();
            Message message = world.asked(tally, 3, trace);
            world.publish(message);
            await().until(() -> service.metered("warren.messages.returned") >= 1);
            world.importDefinitions();
            await().until(() -> world.witness.about(tally).size() == 1);
            var said = world.witness.about(tally).getFirst();
            var continued = Traces.parse(said.header("traceparent"));
            assertThat(continued.getTraceId()).isEqualTo(trace.getTraceId());
            assertThat(continued.getSpanId()).isNotEqualTo(trace.getSpanId());
            assertThat(said.header("cloudEvents:causationid"))
                    .isEqualTo(message.id().toString());

            try (var inTrace = Traces.span(trace).makeCurrent()) {
                service.command(new TallyInput.AddUnknown(tally));
            }
            await().until(() -> world.totals(tally).contains(3L + 7));
            assertThat(world.witness.about(tally)).allSatisfy(it -> {
                assertThat(it.header("baggage")).isEqualTo("number=7");
                assertThat(it.header("tracestate")).contains("a=1,b=2");
                assertThat(it.header("traceparent")).endsWith("-00");
            });
        }
    }
}
