package dev.warren.system.bench.contest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.launcher.Home;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the engine as a library beside other ways to do the same. */
@Command(
        name = "contest",
        description = "Benchmark the Warren library against a minimal hand-written outbox and other libraries.",
        footer = {
            "%nEach contestant is a process from tools/contest, with its own database and quorum queue, on"
                    + " the first rabbitmq-server on the PATH. It is warmed up until its rate is steady. If the report"
                    + " says that one had NOT settled, raise --warm-up.",
            "%nWhen publishing, eight threads share 16 connections. An event is a persistent, mandatory"
                    + " message, and is deleted after its confirm. The rate counts from the first commit to the last"
                    + " delivery. No contestant keeps the order of events, and the others keep polling during one's"
                    + " turn.",
            "%nby-hand is the least code, without crash recovery, and so the upper limit. warren and"
                    + " warren-starter have the defaults. warren-no-journal lets the broker write each event once, as"
                    + " for the other libraries. warren-polling must poll for the commit. The outbox of"
                    + " warren-full-outbox has had 10 million rows, and holds 100,000 delayed events.",
            "%nspring-modulith has completion-mode=delete, and republishes on restart. namastack has the"
                    + " lowest-latency profile of its tuning guide, because by default it relays only 10 keys every"
                    + " two seconds. Its application.properties explains each value. In these versions, the RabbitMQ"
                    + " modules of both do not wait for confirms, so a few lines of code with correlated confirms"
                    + " replace them. transaction-outbox publishes on eight threads, each with a channel.",
            "%nWhen consuming, each contestant has the same JVM flags, the log level WARN and 10"
                    + " connections, or 44 for the slow handler. It starts on a queue with 3,000 to 20,000"
                    + " CloudEvents, and is timed from the first tenth to the last commit. spring-amqp has Spring's"
                    + " defaults, and inserts the inbox row in a transactional method, or those of a batch with one"
                    + " statement. The ordered events have 1,000 subjects."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:The measurement completed and no event was lost.",
            "1:An event was lost or stored twice, or the measurement failed. The error message states which."
        })
public final class ContestCommand extends WritingCommand {

    private static final List<String> PUBLISHING_OPTIONS = List.of("--contestants", "--rates", "--seconds");

    @Option(
            names = "--consuming",
            description = "Measure consuming instead of publishing, against a Spring AMQP listener with an inbox table."
                    + " Can be combined with --rounds, --warm-up, --short and --json.")
    private boolean consuming;

    @Option(
            names = "--short",
            description = "With --consuming, run a quick check with fewer messages, a short warm-up and one round.")
    private boolean shortRun;

    @Option(
            names = "--contestants",
            split = ",",
            paramLabel = "NAME",
            defaultValue =
                    "by-hand,warren,warren-starter,warren-no-journal,spring-modulith,namastack,transaction-outbox",
            description = "Implementations to measure (default: ${DEFAULT-VALUE}). warren-polling and"
                    + " warren-full-outbox are also available.")
    private List<String> contestants = List.of();

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "Number of times to measure each implementation; the results are medians (default:"
                    + " ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--warm-up",
            defaultValue = "120",
            description = "Upper limit in seconds for warming each implementation until its rate is steady (default:"
                    + " ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "EVENTS/S",
            defaultValue = "1000,100,10",
            description = "Fixed event rates at which to measure latency (default: ${DEFAULT-VALUE}).")
    private List<Integer> rates = List.of();

    @Option(
            names = "--seconds",
            defaultValue = "10",
            description = "Seconds to measure at full speed and at each rate (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--json", description = "Also print the results as one line of JSON at the end.")
    private boolean json;

    @Override
    public Integer call() throws Exception {
        atLeast(1, "--rounds", rounds);
        atLeast(1, "--warm-up", warmUp);
        JsonNode figures = consuming ? measureConsuming() : measurePublishing();
        (consuming ? ConsumingTable.lines(figures) : PublishingContest.lines(figures)).forEach(out()::println);
        if (json) {
            out().println(figures);
        }
        return 0;
    }

    private JsonNode measureConsuming() throws Exception {
        for (String option : PUBLISHING_OPTIONS) {
            if (isGiven(option)) {
                throw new LocalException(
                        "BAD_OPTION", "%s applies only to publishing; remove it or --consuming".formatted(option));
            }
        }
        try (var servers = new ContestServers(Home.here())) {
            return new ConsumingContest(servers, shortRun, this::progress)
                    .run(
                            shortRun && !isGiven("--rounds") ? 1 : rounds,
                            Duration.ofSeconds(shortRun && !isGiven("--warm-up") ? 0 : warmUp));
        }
    }

    private JsonNode measurePublishing() throws Exception {
        if (shortRun) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--short requires --consuming. To shorten the publishing benchmark, use --rounds,"
                            + " --warm-up and --seconds");
        }
        atLeast(1, "--seconds", seconds);
        rates.forEach(rate -> atLeast(1, "--rates", rate));
        var entries =
                contestants.stream().distinct().map(ContestEntry::publishing).toList();
        try (var servers = new ContestServers(Home.here())) {
            return new PublishingContest(entries, rates, seconds, this::progress)
                    .run(servers, rounds, Duration.ofSeconds(warmUp));
        }
    }

    private boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private void progress(String line) {
        err().println(line);
        err().flush();
    }
}
