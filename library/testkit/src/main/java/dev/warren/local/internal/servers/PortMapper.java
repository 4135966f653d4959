package dev.warren.local.internal.servers;

import dev.warren.local.internal.system.Polling;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * Erlang's port mapper daemon (epmd) of one private node, or of the nodes of a private cluster. It daemonizes itself, so its port is all we
 * know of it.
 */
public final class PortMapper {
    private static final char NAMES = 'n';

    /** It is obeyed once no node is registered any more. */
    private static final char END = 'k';

    /** How it lists a node of ours; programs that talk to one for a moment are listed, too. */
    private static final String OURS = "name warren-";

    private PortMapper() {}

    /**
     * Asks it to end and waits up to five seconds until its port is free. Nobody there is fine, and so are other nodes: the last one to go asks
     * again.
     *
     * @param ended nodes that have ended, and may be listed for a moment yet
     */
    public static boolean stop(int port, Collection<RabbitNode> ended) {
        List<String> listed = ended.stream()
                .map(node -> "name " + node.name().substring(0, node.name().indexOf('@')) + " ")
                .toList();
        return Polling.until(Duration.ofSeconds(5), () -> {
            try {
                if (ask(port, NAMES)
                        .lines()
                        .anyMatch(
                                line -> line.startsWith(OURS) && listed.stream().noneMatch(line::startsWith))) {
                    return true;
                }
                ask(port, END);
                return !Ports.answers(port);
            } catch (IOException e) {
                return !Ports.answers(port);
            }
        });
    }

    /** A request is its length in two bytes, then what is wanted. */
    private static String ask(int port, char request) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), 500);
            socket.setSoTimeout(500);
            socket.getOutputStream().write(new byte[] {0, 1, (byte) request});
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
