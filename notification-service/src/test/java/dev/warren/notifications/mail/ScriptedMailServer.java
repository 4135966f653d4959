package dev.warren.notifications.mail;

import dev.warren.fixtures.SocketListener;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ServerSocketFactory;

/**
 * An SMTP server that answers as a test tells it to: by the first word of a command, or {@code .} for the end of a mail. Without
 * an answer of the test's own it takes everything.
 */
final class ScriptedMailServer implements AutoCloseable {

    static final String HANGS_UP = "hangs up";
    static final String SAYS_NOTHING = "says nothing";

    private static final Map<String, String> KIND = Map.of(
            "EHLO",
            "250 hello",
            "DATA",
            "354 go on",
            "QUIT",
            "221 bye",
            "GREETING",
            "220 scripted ESMTP",
            "AUTH",
            "235 welcome");

    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final List<String> mails = new CopyOnWriteArrayList<>();
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final SocketListener door = new SocketListener(ServerSocketFactory.getDefault(), this::serve);

    int port() {
        return door.port();
    }

    /** From now on. */
    ScriptedMailServer answers(String command, String answer) {
        answers.put(command, answer);
        return this;
    }

    void answersKindly() {
        answers.clear();
    }

    /** Every line that was not part of a mail. */
    List<String> commands() {
        return List.copyOf(commands);
    }

    /** Those that were read to their end, taken or not. */
    List<String> mails() {
        return List.copyOf(mails);
    }

    int connections() {
        return open.size();
    }

    void hangUp() {
        for (Socket connection : open) {
            try {
                connection.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket connection) {
        open.add(connection);
        try (connection) {
            var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
            boolean goesOn = answer("GREETING", connection);
            while (goesOn) {
                String line = in.readLine();
                if (line == null) {
                    return;
                }
                commands.add(line);
                String command = line.split("[ :]")[0].toUpperCase(Locale.ROOT);
                goesOn = answer(command, connection);
                if (goesOn && command.equals("DATA") && !answers.containsKey("DATA")) {
                    mails.add(in.lines().takeWhile(it -> !it.equals(".")).collect(Collectors.joining("\r\n")));
                    goesOn = answer(".", connection);
                }
            }
        } catch (IOException e) {
            // The client or the test hung up.
        }
    }

    private boolean answer(String command, Socket connection) throws IOException {
        String answer = answers.getOrDefault(command, KIND.getOrDefault(command, "250 ok"));
        switch (answer) {
            case HANGS_UP -> {
                return false;
            }
            case SAYS_NOTHING -> {
                return true;
            }
            default -> {
                connection.getOutputStream().write((answer + "\r\n").getBytes(StandardCharsets.US_ASCII));
                return !command.equals("QUIT") && !answer.startsWith("421");
            }
        }
    }

    @Override
    public void close() {
        door.close();
        hangUp();
    }
}
