package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestDatabase;
import io.micrometer.core.instrument.Metrics;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;

/**
 * Runs {@link ReleasedDepot} or a program on one release after another, all in one child JVM, because a JVM for each
 * would spend most of its time on loading the same dependencies. Each method blocks, and fails if the release has thrown
 * an exception.
 */
final class ReleaseJvm implements AutoCloseable {

    private final Process jvm;

    ReleaseJvm() throws IOException, URISyntaxException {
        jvm = ReleasedLibrary.LATEST
                .program(Host.class, ReleasedLibrary.LATEST.jar())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Calls the {@code main} method of a program, which must close what it opens and must not exit. */
    void run(ReleasedLibrary release, Class<?> program, String... arguments) throws IOException {
        assertThat(ask("run", release.jar(), program.getName(), String.join("\t", arguments)))
                .as("the library that the program has used")
                .contains(release.jar());
    }

    /** Returns the definitions that the release generates. */
    String definitions(ReleasedLibrary release, String vhost) throws IOException {
        return ask("definitions", release.jar(), vhost);
    }

    void start(ReleasedLibrary release, TestDatabase tables, String broker) throws IOException {
        ask("start", release.jar(), tables.jdbcUrl(), tables.owner(), tables.password(), broker);
    }

    /** Does nothing if no release is running. */
    void stop() throws IOException {
        ask("stop");
    }

    @Override
    public void close() throws InterruptedException {
        jvm.destroyForcibly().waitFor();
    }

    private String ask(String... words) throws IOException {
        jvm.outputWriter(UTF_8).append(String.join("\t", words)).append('\n').flush();
        String reply = jvm.inputReader(UTF_8).readLine();
        assertThat(reply)
                .as("the reply to %s; the cause is on standard error", words[0])
                .isNotNull();
        return reply;
    }

    /** Answers each line of its input with one line, and exits after an exception. */
    static final class Host {

        /** @param arguments the released jar on this JVM's class path */
        public static void main(String[] arguments) {
            var replies = new PrintStream(System.out, true, UTF_8);
            System.setOut(new PrintStream(OutputStream.nullOutputStream()));
            try {
                serve(arguments[0], replies);
                System.exit(0);
            } catch (Throwable e) {
                e.printStackTrace();
                System.exit(1);
            }
        }

        private static void serve(String ownJar, PrintStream replies) throws Exception {
            var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            var loaders = new HashMap<String, ClassLoader>();
            AutoCloseable running = () -> {};
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                String[] words = line.split("\t", -1);
                String reply = "";
                if (words[0].equals("stop")) {
                    running.close();
                    running = () -> {};
                } else {
                    ClassLoader release = loaders.computeIfAbsent(words[1], jar -> new ReleaseLoader(ownJar, jar));
                    // Flyway finds the migrations through this loader.
                    Thread.currentThread().setContextClassLoader(release);
                    Object result = words[0].equals("run")
                            ? callMain(release, words[2], Arrays.copyOfRange(words, 3, words.length))
                            : callDepot(release, words[0], Arrays.copyOfRange(words, 2, words.length));
                    if (result instanceof AutoCloseable service) {
                        running = service;
                    } else {
                        reply = result.toString().replace('\n', ' ');
                    }
                }
                replies.println(reply);
            }
        }

        /** Returns the location of the library that the program has used. */
        private static Object callMain(ClassLoader release, String program, String[] arguments) throws Exception {
            Method main = release.loadClass(program).getDeclaredMethod("main", String[].class);
            main.setAccessible(true);
            main.invoke(null, (Object) arguments);
            // Older releases leave their meters behind, and the next one may give a name to another kind of meter.
            Metrics.globalRegistry.clear();
            Class<?> library = release.loadClass("dev.warren.Warren");
            return library.getProtectionDomain().getCodeSource().getLocation();
        }

        private static Object callDepot(ClassLoader release, String name, String[] arguments) throws Exception {
            Class<?>[] types =
                    Collections.nCopies(arguments.length, String.class).toArray(Class<?>[]::new);
            Method method = release.loadClass(ReleasedDepot.class.getName()).getDeclaredMethod(name, types);
            method.setAccessible(true);
            return method.invoke(null, (Object[]) arguments);
        }
    }
}
