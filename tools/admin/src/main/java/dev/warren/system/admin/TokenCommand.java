package dev.warren.system.admin;

import dev.warren.edge.security.TokenSigner;
import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.Containers;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.shop.OperatorClient;
import dev.warren.system.shop.SecretFile;
import dev.warren.system.shop.ToolsContainer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints a token for the secured system. */
@Command(
        name = "token",
        description = "Print an access token for a secured system, such as one started with ./warren up --secure.")
public final class TokenCommand extends WritingCommand {

    private static final Pattern DURATION = Pattern.compile("[1-9][0-9]{0,5}[smhd]");

    @ArgGroup(multiplicity = "1")
    private Who who;

    /** Mutually exclusive options. */
    static final class Who {

        @Option(names = "--user", paramLabel = "ID", description = "Create a token for the customer with this user id.")
        private UUID user;

        @Option(
                names = "--support",
                paramLabel = "NAME",
                arity = "0..1",
                fallbackValue = "support",
                description = "Create a token for a support agent, who can read and cancel the orders of any customer."
                        + " The optional NAME identifies the agent in notes and audit logs (default: support).")
        private String support;

        @Option(
                names = "--listener",
                paramLabel = "NAME",
                description = "Create a token that can only read events, from the live feed or in pages.")
        private String listener;

        @Option(
                names = "--reader",
                paramLabel = "NAME",
                description = "Create a token that can only read orders, payments, refunds and events.")
        private @Nullable String reader;

        @Option(
                names = "--warehouse",
                paramLabel = "NAME",
                description = "Create a token that can only list confirmed orders, read their addresses and ship them.")
        private @Nullable String warehouse;

        @Option(
                names = "--registrant",
                paramLabel = "NAME",
                description = "Create a token that lets the named service register in the service registry over HTTP.")
        private String registrant;

        @Option(names = "--operator", description = "Create a token for an operator, who has all permissions.")
        private boolean operator;
    }

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "With --operator, the name that identifies the operator in notes and logs (default: operator).")
    private @Nullable String operatorName;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "1h",
            description = "Lifetime of the token: a number followed by s, m, h or d (default: ${DEFAULT-VALUE}).")
    private String time;

    @ArgGroup
    private Secret secret;

    /** Selects another signing secret than that of {@code up --secure}. */
    static final class Secret {

        @Option(names = "--compose", description = "Create the token for the Docker Compose system.")
        private boolean compose;

        @Option(
                names = "--secret-file",
                paramLabel = "FILE",
                description = "Sign the token with the secret in this file.")
        private Path file;

        private TokenSigner signer() {
            return compose ? Containers.here().tokens() : SecretFile.signer(file);
        }
    }

    @Override
    public Integer call() {
        if (operatorName != null && !who.operator) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--name needs --operator. The other roles take a name or an ID as their option's value");
        }
        Optional<OperatorClient> issuer = ToolsContainer.current().flatMap(ToolsContainer::operatorClient);
        if (issuer.isPresent()) {
            if (!who.operator
                    || spec.commandLine().getParseResult().matchedOptions().size() > 1) {
                throw new LocalException(
                        "BAD_OPTION",
                        "this shop's tokens come from its identity provider, so only token --operator works, without"
                                + " other options. Get any other token from the provider.");
            }
            out().println(issuer.get().token());
            return 0;
        }
        TokenSigner signer = secret == null ? ofThisSystem() : secret.signer();
        out().println(signedBy(signer));
        return 0;
    }

    private String signedBy(TokenSigner signer) {
        if (who.user != null) {
            return signer.customer(who.user, time());
        }
        if (who.registrant != null) {
            return signer.registrant(name("--registrant", who.registrant), time());
        }
        if (who.listener != null) {
            return signer.listener(name("--listener", who.listener), time());
        }
        if (who.reader != null) {
            return signer.reader(name("--reader", who.reader), time());
        }
        if (who.warehouse != null) {
            return signer.warehouse(name("--warehouse", who.warehouse), time());
        }
        if (who.support != null) {
            return signer.support(name("--support", who.support), time());
        }
        return signer.operator(operatorName == null ? "operator" : name("--name", operatorName), time());
    }

    private static String name(String option, String name) {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new LocalException(
                    "BAD_OPTION", "the NAME of %s must be one line of text but was \"%s\"".formatted(option, name));
        }
        return name;
    }

    private static TokenSigner ofThisSystem() {
        return ToolsContainer.current()
                .map(Containers::tokens)
                .orElseGet(() -> LocalShop.get().tokens());
    }

    private Duration time() {
        if (!DURATION.matcher(time).matches()) {
            throw new LocalException("BAD_OPTION", "--for must be a number followed by s, m, h or d but was " + time);
        }
        String unit = time.substring(time.length() - 1);
        return Duration.parse((unit.equals("d") ? "P" : "PT") + time);
    }
}
