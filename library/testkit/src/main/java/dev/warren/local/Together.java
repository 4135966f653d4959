package dev.warren.local;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What need not wait for each other. */
public final class Together {
    private Together() {}

    /**
     * Runs all at the same time and blocks until the last has ended; fails with the first that failed. Not a parallel stream: in a fork-join
     * pool its caller may take up other work meanwhile, such as the next test.
     */
    public static void run(Stream<Runnable> all) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var done = all.map(it -> CompletableFuture.runAsync(it, threads)).toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(done).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof LocalException failed ? failed : e;
        }
    }

    /** What so many are answered who ask at the same time. */
    public static <T> List<T> ask(int times, IntFunction<T> question) {
        var answers = new CopyOnWriteArrayList<T>();
        run(IntStream.range(0, times).mapToObj(number -> () -> answers.add(question.apply(number))));
        return answers;
    }
}
