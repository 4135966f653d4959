package dev.warren.system.documents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the error codes of the library and the services. Those of the tools explain themselves in a terminal. */
final class ErrorCodes {

    private static final List<Pattern> REPORTS = Stream.of(
                    // The start of a message
                    "\"\\s*CODE: ",
                    // An argument before a message, whichever method takes it
                    "\"(?=[A-Z]+_)CODE\",\\s*\\(?\"[A-Za-z%][^\"]* ",
                    // The first string argument of a constructor or method that takes a code
                    "(?:Exception|Problem|Problem\\.of|notice|until|readJson|findings\\.add|it\\.add| add|loss|problem"
                            + "|refused?|super)\\((?:[^;\"]*,)?\\s*\"CODE\"[,)]",
                    // The field of a JSON body, or its default
                    "\"code\"(?:,\\s*|:|\\)\\.asText\\()\"CODE\"",
                    // A constant, unless it is an environment variable, a role or a metric's tag
                    "String \\w+ = \"(?!WARREN_|JOBS_|EDGE_|ORDERS_|UNMATCHED)CODE\";")
            .map(it -> Pattern.compile(it.replace("CODE", "([A-Z]{2}[A-Z_0-9]+)")))
            .toList();

    private static final List<String> ENUMS = List.of(
            "dev.warren.edge.feed.Feed$CutOff",
            "dev.warren.messaging.deadletters.RefusedException$Reason",
            "dev.warren.messaging.recovery.Gap$Cause",
            "dev.warren.messaging.requests.RequestException$Reason");

    private static final List<Path> TOOLS = List.of(
            Path.of("../../tools"),
            Path.of("../../library/common"),
            Path.of("../../library/testkit"),
            Path.of("../../service-support/fake-stripe"));

    /** These report for the broker and the proxy of a running shop. */
    private static final List<Path> DEPLOYMENT =
            List.of(Path.of("../../deploy/docker/refuse-downgrade"), Path.of("../../deploy/production/Caddyfile"));

    private ErrorCodes() {}

    static Set<String> inSource() throws IOException, ClassNotFoundException {
        var codes = new TreeSet<String>();
        var files = new ArrayList<>(Sources.ofProduct());
        files.removeIf(file -> TOOLS.stream().anyMatch(tool -> file.startsWith(tool)));
        files.addAll(DEPLOYMENT);
        for (Path file : files) {
            String source = Files.readString(file);
            REPORTS.forEach(report -> report.matcher(source).results().forEach(it -> codes.add(it.group(1))));
        }
        for (String type : ENUMS) {
            for (Object constant : Class.forName(type).getEnumConstants()) {
                codes.add(((Enum<?>) constant).name());
            }
        }
        return codes;
    }
}
