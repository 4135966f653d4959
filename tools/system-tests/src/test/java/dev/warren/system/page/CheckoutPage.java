package dev.warren.system.page;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SelectOption;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Serves {@code examples/checkout} from its own origin, and operates it as a customer would. */
final class CheckoutPage implements AutoCloseable {
    private final HttpServer server = SimpleFileServer.createFileServer(
            new InetSocketAddress("127.0.0.1", 0),
            Path.of("../../examples/checkout").toAbsolutePath().normalize(),
            SimpleFileServer.OutputLevel.NONE);

    private volatile byte[] config = {};

    CheckoutPage() {
        // Not Playwright's routing, which would answer the CORS preflight requests itself.
        server.createContext("/config.js", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "text/javascript");
                exchange.sendResponseHeaders(200, config.length);
                exchange.getResponseBody().write(config);
            }
        });
        server.start();
    }

    String origin() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Opens the page with a {@code config.js} for these servers, and signs in. */
    Page open(BrowserContext browser, URI api, URI stripe, String user) {
        config = """
                export const API = "http://%s", STRIPE_JS = "%s/stripe.js", PUBLISHABLE_KEY = "pk_test_standin";""".formatted(api.getAuthority(), stripe).getBytes(StandardCharsets.UTF_8);
        Page page = browser.newPage();
        page.navigate(origin());
        page.getByLabel("User ID").fill(user);
        click(page, "Continue");
        return page;
    }

    static void pay(Page page, String method) {
        page.getByLabel("Payment method").selectOption(new SelectOption().setLabel(method));
        click(page, "Pay");
    }

    static void click(Page page, String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    /** Waits for the confirmation, and returns the ID of the order. */
    static String confirmedOrder(Page page) {
        return page.getByText("is confirmed").textContent().split(" ")[1];
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
