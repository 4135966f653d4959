package dev.warren.system.rig;

import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.system.shop.Variables;
import dev.warren.system.topology.SystemTopology;
import java.util.Map;

/**
 * A temporary virtual host on the tests' shared broker. Users belong to the whole broker, so it creates none, and the
 * services log in as the administrator. They bypass the proxies, because the broker can be on another machine.
 */
final class BorrowedBroker implements RigBroker {

    private final TestVhost vhost = TestBroker.freshVhost();

    @Override
    public void start() {
        vhost.admin().importDefinitions(TestInfrastructure.withoutUsers(SystemTopology.definitions(vhost.name())));
    }

    @Override
    public int port() {
        return vhost.port();
    }

    @Override
    public Map<String, String> environment(String service, int proxyPort) {
        return Variables.ofBroker(
                vhost.host() + ":" + vhost.port(),
                vhost.admin().uri().toString(),
                vhost.name(),
                vhost.user(),
                vhost.password());
    }

    @Override
    public void close() {
        vhost.close();
    }
}
