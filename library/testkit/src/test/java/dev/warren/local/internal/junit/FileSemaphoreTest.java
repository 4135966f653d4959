package dev.warren.local.internal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSemaphoreTest {
    /** Holds one permit until it is killed. */
    public static void main(String[] arguments) throws IOException {
        var semaphore = new FileSemaphore(Path.of(arguments[0]));
        semaphore.acquire();
        System.out.println("acquired");
        System.in.read();
        semaphore.release();
    }

    @Test
    void processes_share_the_permits_and_one_that_dies_returns_its_own(@TempDir Path folder) throws Exception {
        Path file = Files.write(folder.resolve("permits"), new byte[2]);
        var semaphore = new FileSemaphore(file);
        Process other = new ProcessBuilder(Jvm.brief(
                        "-cp", System.getProperty("java.class.path"), getClass().getName(), file.toString()))
                .start();
        try {
            assertThat(other.inputReader().lines().anyMatch("acquired"::equals)).isTrue();
            assertThat(semaphore.tryAcquire()).isTrue();
            assertThat(semaphore.tryAcquire()).isFalse();

            semaphore.release();
            assertThat(semaphore.tryAcquire()).isTrue();
        } finally {
            other.destroyForcibly().waitFor();
        }
        assertThat(semaphore.tryAcquire()).isTrue();
        assertThat(semaphore.tryAcquire()).isFalse();
    }
}
