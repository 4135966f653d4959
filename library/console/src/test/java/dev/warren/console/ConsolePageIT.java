package dev.warren.console;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpServer;
import dev.warren.console.Bakery.LoafCounted;
import dev.warren.fixtures.TestTool;
import dev.warren.local.Await;
import dev.warren.local.internal.system.Command;
import dev.warren.messaging.recovery.Gap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the page in a browser, under a path prefix and behind the application's authentication. */
@Tag("slow")
class ConsolePageIT {

    private static final String MARKUP = "<img src=x onerror=alert()><b id=injected>";

    private static final List<String> problems = new ArrayList<>();
    private static Bakery bakery;
    private static HttpServer server;
    private static Playwright playwright;
    private static Browser browser;
    private static String axe;

    private Page page;

    @BeforeAll
    static void start() throws Exception {
        Path chromium = TestTool.CHROMIUM.orLeaveOut();
        axe = installAxe();
        bakery = new Bakery();
        var handler = WarrenConsole.of(bakery.warren)
                .roles("reader", "baker")
                .handler((user, role) -> user.getName().endsWith(":" + role));
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/ops/console", handler).setAuthenticator(new BasicAuthenticator("bakery") {
            @Override
            public boolean checkCredentials(String user, String password) {
                return password.equals("secret");
            }
        });
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(chromium));
    }

    private static String installAxe() throws IOException {
        Path folder = Files.createDirectories(Path.of("target/node").toAbsolutePath());
        for (String file : List.of("package.json", "package-lock.json")) {
            Files.copy(Path.of("src/test/node", file), folder.resolve(file), REPLACE_EXISTING);
        }
        String npm = TestTool.NPM.orLeaveOut().toString();
        var outcome = Command.of(
                        npm, "ci", "--prefix", folder.toString(), "--ignore-scripts", "--no-audit", "--prefer-offline")
                .run();
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
        return Files.readString(folder.resolve("node_modules/axe-core/axe.min.js"));
    }

    @AfterAll
    static void stop() throws Exception {
        if (playwright != null) {
            playwright.close();
            server.stop(0);
            bakery.close();
        }
    }

    @AfterEach
    void leave() {
        page.context().close();
        assertThat(problems).isEmpty();
    }

    @Test
    void an_operator_repairs_dead_letters_and_a_reader_only_sees_them() throws Exception {
        for (String flour : List.of(MARKUP, "rye", "rye", "rye", "chalk", "chalk")) {
            bakery.order(flour);
        }
        await().until(() -> bakery.texts("select id from dead_letters where handler like '%oven'")
                        .size()
                == 6);

        signIn("reader", true);
        check();
        click("main a:text('dead letters')");
        click("a:has-text('injected')");
        click("tbody a[href*='id=']");
        see("pre:has-text('Bakery.java')");
        see("pre:has-text('\"batch\": 9223372036854775807')");
        assertThat(page.locator("main button").count()).isZero();
        check();
        assertThat(Client.of(port())
                        .as("reader")
                        .changing()
                        .post("/ops/console/api/dead-letters/redrive", "")
                        .body())
                .contains("A change requires the role baker");
        String letter = page.url();
        page.context().close();

        signIn("baker", false);
        page.navigate(letter);
        act("Forecast");
        see("dialog li:has-text('1 would fail again')");
        check();
        click("dialog button:text('Close')");
        click("main button:text('Edit')");
        String body = page.inputValue("[name=body]");
        page.fill("[name=body]", "");
        click("dialog button:text('Save')");
        see("dialog :text('The edit was not saved')");
        page.fill("[name=body]", body.replace(MARKUP, "wheat"));
        page.fill("[name=headers]", "note=" + MARKUP);
        click("dialog button:text('Save')");
        see("dd:has-text('injected')");
        see("section:has(button:text('Revert')) pre:has-text('injected')");
        check();
        bakery.stock.add("wheat");
        act("Redrive");
        see(".badge:text('Handled')");
        see("pre:has-text('wheat'):has-text('9223372036854775807')");
        see("li:has-text('Edited by baker')");
        check();

        open("dead-letters");
        see("a:has-text('no chalk')");
        check();
        click("a:has-text('no rye')");
        click("tbody a[href*='id='] >> nth=0");
        see("pre >> nth=0");
        act("Discard");
        see(".badge:text('Discarded')");
        act("Restore");
        see("li:has-text('Restored by baker')");
        act("Discard");
        see(".badge:text('Discarded')");
        click("a:has-text('Same cause')");
        see("h1:text('one cause')");
        see(":text('2 messages of type loaf.ordered.v1')");
        bakery.stock.add("rye");
        click("main button:text-is('Forecast')");
        see("dialog p:has-text('calls the handler of all 2 messages')");
        confirm();
        see("dialog :text('2 of 2 would be handled')");
        click("dialog button:text('Close')");
        act("Redrive all");
        see("dialog strong:text('2 of 2 handled')");
        open("dead-letters");
        click("a:has-text('no chalk')");
        see("h1:text('one cause')");
        page.navigate(page.url() + "&cursor=" + new UUID(0, 0));
        see(":text('This page is now empty')");
        click("a:text('First page')");
        bakery.warren.pause("oven");
        act("Redrive all");
        see("dialog p:has-text('handler oven is paused')");
        page.context().setOffline(true);
        see("dialog :text('Out of date')");
        page.context().setOffline(false);
        click("dialog button:text-is('Stop')");
        see("dialog p:has-text('stopped by baker')");
        click("dialog button:text('Close')");
        act("Redrive all");
        see("dialog p:has-text('running')");
        page.reload();
        see("main button:text('Stop redrive')");
        check();
        act("Stop redrive");
        see("main:not(:has(button:text('Stop redrive')))");
        bakery.warren.resume("oven");
        see("tbody tr >> nth=1");
        page.locator("main button:text-is('Discard')").dblclick();
        confirm();
        see("dialog :text('Discarded 2 messages')");
        assertThat(page.locator("dialog").count()).isOne();
        bakery.texts("delete from warren_console_audit where action = 'STOPPED' returning id");
    }

    @Test
    void an_operator_controls_handlers_sagas_and_waiting_events() throws Exception {
        UUID cake = bakery.startCake(MARKUP);
        UUID reminder = bakery.remindTomorrow();
        UUID shelf = UUID.randomUUID();
        bakery.publish(new LoafCounted(shelf, false), new LoafCounted(shelf, true));

        signIn("baker", false);
        open("handlers");
        click("tr:has-text('oven') button");
        confirm();
        see(".badge:text('Paused')");
        see("small:has-text('Paused in all instances by baker'):has-text('injected')");
        check();
        open("overview");
        see("a:text('Handler oven is paused')");
        see("li:has-text('Progress has a problem'):has-text('an ordered event has waited')");
        see("li:has-text('Held events'):has-text(' s')");
        check();
        open("handlers");
        act("Resume");
        see("tr:has-text('oven') .badge:text('Running')");
        bakery.warren.pause("loaf.counted.v1");
        bakery.publish(new LoafCounted(UUID.randomUUID(), true), new LoafCounted(UUID.randomUUID(), true));
        await().until(() -> bakery.texts("select id from outbox where position('warren-postponed' in properties) > 0")
                        .size()
                == 2);
        see("tr:has-text('loaf.counted') td[data-label='In queue']:text-is('2')");
        bakery.warren.resume("loaf.counted.v1");

        open("sagas");
        see(".node:has-text('bake') .badge:text('1')");
        check();
        click("tbody a:text('bake')");
        see("dt:text('Will be compensated')");
        click("a:has-text('%s')".formatted(cake));
        act("Retry");
        see("li:has-text('Retried by baker')");
        act("Cancel instance");
        see(".title .badge:text('Parked')");
        check();
        bakery.startCake("");
        open("sagas");
        see("ol[aria-label^=Steps] .node:has-text('1 parked')");
        see(".node:has-text('undo pay'):has-text('1 parked')");
        click("tbody a[href*=PARKED]:text-is('pay')");
        see("td:has-text('no price')");
        act("Cancel all");
        see("dialog strong:text('Applied to 1 of 1 instance')");
        open("sagas");
        click("tbody a[href*=PARKED]:text-is('undo pay')");
        see("td:has-text('the till refuses')");
        assertThat(page.locator("main button").allTextContents()).containsExactly("Mark all compensated", "Retry all");
        click("main button:text('Retry all')");
        see("dialog li:has-text('1 ×'):has-text('the till refuses')");
        check();
        see("dialog h2:text('Retry 1 instance?')");
        confirm();
        see("dialog strong:text('Applied to 1 of 1 instance')");
        search(cake.toString());
        see(".badge:text('Parked')");
        click("tbody a:has-text('cake')");
        act("Mark compensated");
        see(".title .badge:text('Compensated')");

        search("once");
        click("a:text('loaf.reminder.v1')");
        see("pre:has-text('once')");
        check();
        act("Cancel event");
        see(":text('Nothing is waiting')");
        bakery.remindTomorrow();
        act("Send now");
        see(":text('Nothing is waiting')");
        click("a:text('Recurring')");
        see("td:text('daily-reminder')");
        check();
        click("a:text('Held')");
        act("Skip event");
        see(":text('Nothing is waiting')");

        assertThat(bakery.texts("select id from outbox")).doesNotContain(reminder.toString());
        assertThat(
                        bakery.texts(
                                "select action || ' ' || actor from warren_console_audit where action <> 'FORECAST' order by at"))
                .containsExactly(
                        "PAUSED baker", "RESUMED baker", "CANCELLED baker", "SENT_EARLY baker", "SKIPPED baker");
    }

    @Test
    void an_operator_sees_a_forecast_and_recovers_or_dismisses_missing_events() throws Exception {
        bakery.stock.add("spelt");
        String loaf = loseLoaf();
        signIn("reader", true);
        see("h2:text('Events may be missing')");
        assertThat(page.locator("main button").count()).isZero();
        check();
        page.context().close();

        signIn("baker", false);
        see("main small:has-text('A forecast calls the handler')");
        click("main button:text('Forecast and recover')");
        see("dialog dt:text('bakery/oven')");
        see("dialog strong:text('1 of the first 1 would be handled')");
        check();
        confirm();
        see("li:has-text('Recovered by baker')");
        await().until(() -> bakery.texts("select message_id from inbox").contains(loaf)
                && bakery.warren
                        .recovery()
                        .gap()
                        .map(it -> it.approvedBy() == null)
                        .orElse(true));

        Instant from = Instant.now();
        String other = loseLoaf();
        act("Dismiss");
        see("li:has-text('Dismissed by baker')");
        await().until(() -> !bakery.warren.health().containsKey("gap"));
        assertThat(bakery.texts("select message_id from inbox")).doesNotContain(other);

        click("main button:text('Recover a period')");
        page.fill("dialog input[name=from]", from.toString());
        page.fill("dialog input[name=types]", "bakery.mistyped.v1");
        click("dialog button:text('Forecast')");
        see("dialog :text('types must be among the consumed types')");
        page.fill("dialog input[name=types]", "");
        click("dialog button:text('Forecast')");
        see("dialog li:text('Events that bakery/oven would get: 1')");
        check();
        click("dialog button:text('Recover')");
        see("dialog .notice:has-text('Delivered')");
        await().until(() -> bakery.texts("select message_id from inbox").contains(other));
        // Another test expects only its own actions.
        bakery.texts("delete from warren_console_audit where target ~ '^(gap|period|missing) ' returning id");
    }

    @Test
    void an_operator_sees_the_plan_for_a_restore_and_carries_it_out() throws Exception {
        bakery.stock.add("spelt");
        String loaf = loseLoaf();
        Gap gap = bakery.warren.recovery().gap().orElseThrow();
        signIn("baker", false);

        click("main button:text('Recover after a restore')");
        // The bakery has published the lost event itself, so it must be from before the backup.
        page.fill(
                "dialog input[name=snapshot]", gap.noticedAt().minusNanos(1000).toString());
        click("dialog button:text('Show the plan')");
        see("dialog li:has-text('Deliver the missing events to bakery/oven')");
        check();
        assertThat(bakery.texts("select message_id from inbox")).doesNotContain(loaf);
        click("dialog button:text('Recover')");
        see("dialog strong:text('Warren has done this')");

        assertThat(bakery.texts("select message_id from inbox")).contains(loaf);
        // Other tests expect no gap, and only their own actions.
        bakery.warren.recovery().dismiss(gap.id(), "baker");
        await().until(() -> !bakery.warren.health().containsKey("gap"));
        String audit = "delete from warren_console_audit where target ~ '^gap ' returning action || ' ' || actor";
        assertThat(bakery.texts(audit)).contains("RECOVERED baker");
    }

    @Test
    void a_refresh_keeps_the_focus_on_the_same_control_wherever_it_moves() {
        signIn("reader", false);

        assertThat(page.evaluate("""
                async () => {
                  const {h, patch} = await import("./dom.js");
                  const root = document.body.appendChild(h("div", {tabindex: -1}));
                  const show = (notices, keys) => patch(root, [
                    notices.map((it) => h("div", null, h("a", {href: "#" + it}, it))),
                    h("div", null, h("ul", null, keys.map((key) => h("li", {"data-key": key}, h("button", null, "Open")))))]);
                  show([], ["a", "b", "c"]);
                  const focused = root.querySelector("[data-key=b] button");
                  focused.focus();
                  const seen = [[[], ["new", "a", "b", "c"]], [["x"], ["b", "c", "a"]], [["y", "x"], ["c", "a", "b"]], [[], ["b"]]]
                    .map(([notices, keys]) => {
                      show(notices, keys);
                      return [...root.querySelectorAll("li")].map((it) => it.dataset.key).join("") + " " + (document.activeElement === focused);
                    });
                  show(["x"], []);
                  seen.push(document.activeElement === root);
                  root.querySelector("a").focus();
                  show(["y", "x"], []);
                  return [...seen, document.activeElement.textContent].join();
                }""")).isEqualTo("newabc true,bca true,cab true,b true,true,x");
    }

    /** Returns the inbox id of an event whose handling is undone. */
    private static String loseLoaf() throws Exception {
        bakery.warren.awaitIdle(Await.LIMIT);
        Instant since = Instant.now();
        bakery.order("spelt");
        bakery.warren.awaitIdle(Await.LIMIT);
        String lost = bakery.texts(
                        "delete from inbox where handled_at = (select max(handled_at) from inbox) returning message_id")
                .getFirst();
        bakery.warren.recovery().suspect(since);
        return lost;
    }

    private static int port() {
        return server.getAddress().getPort();
    }

    private void signIn(String user, boolean isOnPhoneAtNight) {
        String console = "http://127.0.0.1:" + port() + "/ops/console";
        var options = new Browser.NewContextOptions().setHttpCredentials(user, "secret");
        if (isOnPhoneAtNight) {
            options.setViewportSize(390, 844).setColorScheme(ColorScheme.DARK);
        }
        page = browser.newContext(options).newPage();
        page.setDefaultTimeout(Await.LIMIT.toMillis());
        page.onPageError(problems::add);
        page.onRequest(request -> {
            if (!request.url().startsWith(console)) {
                problems.add("a request to " + request.url());
            }
        });
        page.navigate(console);
        see("h2:text('Needs attention')");
    }

    private void open(String view) {
        page.keyboard().press("Escape");
        click("#navigation a[href='#/%s']".formatted(view));
    }

    private void search(String text) {
        page.keyboard().press("Escape");
        page.fill("#search input", text);
        page.press("#search input", "Enter");
        see("h2:text-matches('Saga instances|Waiting messages')");
        check();
    }

    private void click(String selector) {
        page.locator(selector).click();
    }

    private void see(String selector) {
        page.locator(selector).waitFor();
    }

    private void act(String button) {
        click("main button:text-is('%s')".formatted(button));
        confirm();
    }

    private void confirm() {
        // A bulk action counts its items before it opens the dialog.
        see("dialog[open]");
        page.locator("dialog [name=reason]").all().forEach(reason -> reason.fill(MARKUP));
        click("dialog .actions button:last-child");
    }

    /** Checks that the view is accessible and fits the screen, and that no user-supplied markup became an element. */
    private void check() {
        assertThat(page.locator("#injected, main img").count()).isZero();
        assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
        if (page.evaluate("typeof axe").equals("undefined")) {
            page.evaluate(axe);
        }
        assertThat((List<?>) page.evaluate("""
                async () => (await axe.run({resultTypes: ["violations"]})).violations.map(({id, nodes}) => `${id}: ${nodes[0].html}`)""")).isEmpty();
    }
}
