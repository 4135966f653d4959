package dev.warren.system.page;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Playwright.CreateOptions;
import com.microsoft.playwright.options.ReducedMotion;
import dev.warren.fixtures.TestTool;
import dev.warren.system.rig.ServiceProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The machine's own Chromium, without a window, driven by the Node.js that comes with Playwright: none of the machine's is needed, and
 * no browser is fetched. It starts with the first visit and ends with this JVM. For one thread at a time.
 */
final class Chromium {

    /** A host name that the services do not take for local, and that this browser resolves to 127.0.0.1. */
    static final String FOREIGN_HOST = "stranger.test";

    /** Without a graphics card, an emulated one costs more than drawing directly. */
    private static final List<String> ARGUMENTS = List.of(
            "--host-resolver-rules=MAP " + FOREIGN_HOST + " 127.0.0.1",
            "--disable-gpu",
            "--disable-software-rasterizer");

    private static @Nullable Browser browser;

    private Chromium() {}

    /** A desktop on which the dots stand still: they take a third of a processor while they move. */
    static NewContextOptions calmDesktop() {
        return new NewContextOptions().setViewportSize(1440, 900).setReducedMotion(ReducedMotion.REDUCE);
    }

    /** Somebody opens the page of a front door. Without a browser the test is left out. */
    static synchronized Visit visit(ServiceProcess door, NewContextOptions options) {
        if (browser == null) {
            Path program = TestTool.CHROMIUM.orLeaveOut();
            var driver = Playwright.create(new CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
            Runtime.getRuntime().addShutdownHook(new Thread(driver::close));
            browser = driver.chromium()
                    .launch(new LaunchOptions().setExecutablePath(program).setArgs(ARGUMENTS));
        }
        return new Visit(browser.newContext(options), "http://127.0.0.1:" + door.port() + "/");
    }
}
