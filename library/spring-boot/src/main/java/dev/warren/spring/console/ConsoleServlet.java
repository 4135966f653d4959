package dev.warren.spring.console;

import dev.warren.console.internal.Console;
import dev.warren.console.internal.ConsoleResponse;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;

/** Serves the console behind the application's filters, which include Spring Security. */
final class ConsoleServlet extends HttpServlet {

    private final transient Console console;

    ConsoleServlet(Console console) {
        this.console = console;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = Objects.requireNonNullElse(request.getPathInfo(), "");
        ConsoleResponse answer = console.handle(new ServletConsoleRequest(request, path));
        response.setStatus(answer.status());
        answer.headers().forEach(response::setHeader);
        response.setContentLength(answer.body().length);
        response.getOutputStream().write(answer.body());
    }
}
