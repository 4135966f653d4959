package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.ScreenshotOptions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import dev.warren.system.node.NodePrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Somebody who looks at the page in a browser of their own. Whatever the browser complains of is noted.
 *
 * <p>With {@code -Dwarren.screenshots=true}, it saves screenshots in {@code target/screenshots}. No test reads them.
 */
final class Visit implements AutoCloseable {

    /** User-supplied text that {@link #isAccessible} would find if it became an element. */
    static final String MARKUP = "<b id=injected>Ada</b>";

    private static final Path SCREENSHOTS = Path.of("target", "screenshots");
    private static final double PATIENCE_MILLIS = 60_000;

    static {
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
    }

    /** What the browser says of every answer that is no success; the page says it in words. */
    private static final String NO_SUCCESS = "Failed to load resource";

    private final BrowserContext context;
    private final Page page;
    private final List<String> complaints = new ArrayList<>();

    Visit(BrowserContext context, String url) {
        this.context = context;
        context.setDefaultTimeout(PATIENCE_MILLIS);
        page = context.newPage();
        page.onConsoleMessage(message -> {
            if (List.of("error", "warning").contains(message.type())
                    && !message.text().startsWith(NO_SUCCESS)) {
                complaints.add(message.text());
            }
        });
        page.onResponse(response -> {
            if (response.status() == 429) {
                complaints.add("Rate limited: " + response.url());
            }
        });
        page.onPageError(complaints::add);
        page.navigate(url);
    }

    Page page() {
        return page;
    }

    /** Console errors and warnings, violations of the policy among them, and exceptions that nobody caught. */
    List<String> complaints() {
        return List.copyOf(complaints);
    }

    Locator section(String id) {
        return page.locator("#" + id);
    }

    Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /** The dialog on top. */
    Locator dialog() {
        return page.locator("dialog").last();
    }

    /** The button of that name in it. */
    Locator inDialog(String button) {
        return dialog().getByRole(
                        AriaRole.BUTTON,
                        new Locator.GetByRoleOptions().setName(button).setExact(true));
    }

    void press(String key) {
        page.keyboard().press(key);
    }

    /** Follows a link such as {@code #/orders}, and waits until its view has loaded. */
    void open(String hash) {
        page.locator("#navigation a").first().waitFor();
        page.evaluate("""
                hash => location.hash === hash || new Promise(resolve => {
                  addEventListener("hashchange", () => resolve(true), {once: true});
                  location.hash = hash;
                })""", hash);
        page.locator("#view > .stack:not([aria-busy])").waitFor();
    }

    /** Selects an action, types into its dialog, confirms it and waits until it has succeeded. */
    void act(String action, String... typed) {
        button(action).click();
        for (String text : typed) {
            dialog().locator("input").fill(text);
        }
        inDialog(action).click();
        assertThat(page.locator("dialog")).hasCount(0);
    }

    /** Lets the next POST to a path with that ending take effect, but fails it as a cut connection does. */
    static void loseNextResponse(Page page, String pathEnding) {
        // Not Playwright's routing, which mangles the name Idempotency-Key in a Turkish locale.
        page.evaluate("""
                ending => {
                  const real = fetch;
                  window.fetch = async (url, options) => {
                    if (options.method !== "POST" || !String(url).endsWith(ending)) return real(url, options);
                    window.fetch = real;
                    await real(url, options);
                    throw new TypeError("Failed to fetch");
                  };
                }""", pathEnding);
    }

    /** Returns a node of the saga map. */
    Locator stage(String name) {
        return page.locator("[data-stage=%s]".formatted(name));
    }

    Locator row(String text) {
        return page.locator("tbody tr").filter(new Locator.FilterOptions().setHasText(text));
    }

    void sees(String text) {
        sees("view", text);
    }

    void sees(Pattern text) {
        sees("view", text);
    }

    void sees(String id, String text) {
        assertThat(section(id)).containsText(text);
    }

    void sees(String id, Pattern text) {
        assertThat(section(id)).containsText(text);
    }

    /** What is in sight, kept as what the test has put out. */
    void screenshot(String name) {
        save(name, false);
    }

    private void save(String name, boolean isFullPage) {
        if (Boolean.getBoolean("warren.screenshots")) {
            page.screenshot(
                    new ScreenshotOptions().setFullPage(isFullPage).setPath(SCREENSHOTS.resolve(name + ".png")));
        }
    }

    /** Checks and keeps the whole view at a phone's width and at the current one. */
    void screenshots(String name) {
        var size = page.viewportSize();
        page.setViewportSize(390, 844);
        isAccessible();
        boolean isFullPage = page.locator("dialog").count() == 0;
        save("phone-" + name, isFullPage);
        page.setViewportSize(size.width, size.height);
        save("desktop-" + name, isFullPage);
    }

    /** Checks that axe-core finds nothing, that nothing is cut off, and that no {@link #MARKUP} became an element. */
    void isAccessible() {
        if (page.evaluate("typeof axe").equals("undefined")) {
            try {
                page.evaluate(Files.readString(NodePrograms.file("axe-core/axe.min.js")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        assertThat((List<?>) page.evaluate("""
                async () => [
                  ...(await axe.run({resultTypes: ["violations"]})).violations
                    .map(({id, nodes}) => `${id}: ${nodes[0].html}: ${nodes[0].failureSummary}`),
                  ...[...document.querySelectorAll("html, .card")].filter(it => it.scrollWidth > it.clientWidth + 1)
                    .map(it => `cut off: ${it.textContent.slice(0, 80)}`),
                  ...[...document.querySelectorAll("#injected")].map(it => `markup: ${it.parentElement.outerHTML}`),
                ]""")).isEmpty();
    }

    @Override
    public void close() {
        context.close();
    }
}
