package dev.warren.local;

import dev.warren.local.management.ManagementApi;
import java.net.URI;

/** The management API of a test's broker. A request that fails throws {@link RabbitAdminException}. */
public final class RabbitAdmin extends ManagementApi {

    /** See {@link ManagementApi#ManagementApi(URI, String, String)}. */
    public RabbitAdmin(URI uri, String user, String password) {
        super(uri, user, password);
    }

    RabbitAdmin(ManagementApi api) {
        this(api.uri(), api.user(), api.password());
    }

    /** See {@link ManagementApi#of}. */
    public static RabbitAdmin of(URI uri) {
        return new RabbitAdmin(ManagementApi.of(uri));
    }

    @Override
    protected RabbitAdminException refused(String request, int status, String body) {
        return new RabbitAdminException(request, status, body);
    }

    @Override
    protected RabbitAdminException unreachable(String request, Throwable cause) {
        return new RabbitAdminException(request, cause);
    }
}
