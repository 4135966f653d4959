package dev.warren.system.commands;

import dev.warren.edge.security.TokenSigner;
import dev.warren.local.LocalException;
import dev.warren.system.launcher.ComposeProject;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LocalTokens;
import dev.warren.system.launcher.StateFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.regex.Pattern;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints a token for the secured system. */
@Command(name = "token", description = "Print a token for services that were started with up --secure.")
public final class TokenCommand extends WritingCommand {

    private static final Pattern DURATION = Pattern.compile("[1-9][0-9]{0,5}[smhd]");

    @ArgGroup(multiplicity = "1")
    private Who who;

    /** One of them. */
    static final class Who {

        @Option(names = "--user", paramLabel = "ID", description = "For a customer: the id of its user.")
        private UUID user;

        @Option(names = "--support", description = "For somebody in support, who may read and cancel.")
        private boolean support;

        @Option(
                names = "--listener",
                paramLabel = "NAME",
                description = "For another team, which may only read GET /events.")
        private String listener;

        @Option(
                names = "--registrant",
                paramLabel = "NAME",
                description = "For a service that registers by HTTP under that name.")
        private String registrant;

        @Option(names = "--operator", description = "For an operator.")
        @SuppressWarnings("unused") // only picocli looks at it: whoever is no user is an operator
        private boolean operator;
    }

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "1h",
            description = "How long it is good: a number with s, m, h or d (default: ${DEFAULT-VALUE}).")
    private String time;

    @ArgGroup
    private Secret secret;

    /** Whose, if not that of {@code up --secure}. */
    static final class Secret {

        @Option(names = "--compose", description = "For the services that docker compose has started.")
        private boolean compose;

        @Option(names = "--secret-file", paramLabel = "FILE", description = "Sign with the secret in it.")
        private Path file;

        private TokenSigner signer() {
            return compose ? ComposeProject.in(Home.here().project()).tokens() : LocalTokens.signer(file);
        }
    }

    @Override
    public Integer call() {
        TokenSigner signer = secret == null ? ofThisSystem() : secret.signer();
        out().println(signedBy(signer));
        return 0;
    }

    private String signedBy(TokenSigner signer) {
        if (who.user != null) {
            return signer.customer(who.user, time());
        }
        if (who.registrant != null) {
            return signer.registrant(who.registrant, time());
        }
        if (who.listener != null) {
            return signer.listener(who.listener, time());
        }
        return who.support ? signer.support("support", time()) : signer.operator("operator", time());
    }

    private static TokenSigner ofThisSystem() {
        Home home = Home.here();
        if (!StateFile.of(home).read().secured()) {
            throw new LocalException(
                    "NOT_SECURED",
                    "no service here asks for tokens. Start them so: ./warren down, ./warren up --secure");
        }
        return LocalTokens.signer(new LocalTokens(home).secretFile());
    }

    private Duration time() {
        if (!DURATION.matcher(time).matches()) {
            throw new LocalException("BAD_OPTION", "--for must be a number with s, m, h or d but was " + time);
        }
        String unit = time.substring(time.length() - 1);
        return Duration.parse((unit.equals("d") ? "P" : "PT") + time);
    }
}
