package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import dev.warren.Warren;
import dev.warren.fixtures.TestTool;
import dev.warren.local.Await;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.BiFunction;

/** What every adapter must do in a browser, behind its framework's login. */
public final class BothRoles {

    /** Makes the call without the page's button, which a reader does not have. */
    private static final String DISCARD = """
            async () => {
              const {consoleApi} = await import("./api.js");
              const letters = consoleApi("api/").deadLetters;
              const {items} = await letters.list({});
              return letters.discard(items[0].id, "stale").then(() => "discarded", (refusal) => refusal.message);
            }""";

    private BothRoles() {}

    /**
     * @param event is parked at once, with a reason that contains "spoiled"
     * @param signIn opens the console as the user who is named after a role
     */
    public static void assertOnlyTheOperatorDiscards(
            Warren warren, Object event, BiFunction<Browser, String, Page> signIn) throws SQLException {
        Path chromium = TestTool.CHROMIUM.orLeaveOut();
        warren.transact(transaction -> {
            warren.publish(transaction, event);
            return null;
        });
        try (var playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")))) {
            Browser browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(chromium));
            await().until(() -> warren.deadLetters().parked() == 1);

            Page reader = openTheLetter(signIn.apply(browser, WarrenConsole.READ_ROLE));
            assertThat(reader.locator("main button:text-is('Discard')").count()).isZero();
            assertThat(reader.evaluate(DISCARD)).isEqualTo("A change requires the role WARREN_CHANGE");

            Page operator = openTheLetter(signIn.apply(browser, WarrenConsole.CHANGE_ROLE));
            operator.click("main button:text-is('Discard')");
            operator.fill("dialog [name=reason]", "stale");
            operator.click("dialog .actions button:last-child");
            operator.locator("li:has-text('Discarded by WARREN_CHANGE')").waitFor();
        }
    }

    private static Page openTheLetter(Page page) {
        page.setDefaultTimeout(Await.LIMIT.toMillis());
        page.click("#navigation a[href='#/dead-letters']");
        page.click("main a:has-text('spoiled')");
        page.click("tbody a[href*='id=']");
        page.locator("h2:text-is('Stack trace')").waitFor();
        return page;
    }
}
