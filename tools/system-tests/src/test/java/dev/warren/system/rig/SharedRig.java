package dev.warren.system.rig;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.local.Await;
import dev.warren.system.rig.Site.Extras;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Gives tests a shared shop, which starts with the first class that asks for it and stops after the last one. It has
 * the data of earlier classes. A test that injects a fault reverts it, and leaves every instance running and idle.
 * Classes that are marked with {@link BesideTheSharedRig} share a second shop.
 *
 * <p>The classes pass in any order. One that needs an empty shop, or leaves damage such as parked messages, states that
 * with {@link Order} and a constant of this class. If a class runs after one with a higher value, it gets a new shop.
 * So the default order only saves starts.
 *
 * <p>Few tests start another shop. The browser tests pause and reconfigure services. {@code ChaosIT} needs a shop
 * without orders and with other settings. {@code RestoreIT} leaves lost orders and no journal. {@code ClusterIT} needs
 * three broker nodes. {@code EncryptedIT} and {@code ReleasedDataIT} run {@code ./warren up} on their own data.
 *
 * <p>These tests run last, because their shops need all processors. The oldest broker is stopped before them, so they
 * cannot have the tag {@code broker-version}.
 */
public final class SharedRig implements ExecutionCondition, ParameterResolver, TestWatcher, AfterAllCallback {

    /** For the class that needs a shop without orders. */
    public static final int FIRST = 0;

    /** For the class that needs nearly empty tables. */
    public static final int SECOND = 1;

    /** For the class that stops every service gracefully, which writes the CDS archives. It needs no new shop. */
    public static final int EARLY = 2;

    /** For the class after which every audit must allow more duplicate emails. */
    public static final int LAST_AUDITED = Integer.MAX_VALUE - 4;

    /** For the class that leaves events unhandled, so that later audits fail. */
    public static final int AFTER_AUDITS = Integer.MAX_VALUE - 3;

    /** For classes that send messages which no service has published. */
    public static final int NEAR_THE_END = Integer.MAX_VALUE - 2;

    /** For classes that leave dead letters or erased users. */
    public static final int LAST_BUT_ONE = Integer.MAX_VALUE - 1;

    /** For classes that call every route, and so leave the shop in an unknown state. */
    public static final int LAST = Integer.MAX_VALUE;

    /** For most of their long lives these services do nothing else. */
    public static final Map<String, String> SLOWER_HEARTBEATS =
            Map.of("MESSAGING_REGISTRY_INTERVAL", "1500ms", "MESSAGING_REGISTRY_EXPIRY", "4500ms");

    /** The first shared rig writes the CDS archives. A rig that starts beside it would write the same files again. */
    public static final Map<String, String> NO_CDS_DUMP = Map.of("_JAVA_OPTIONS", "-XX:-AutoCreateSharedArchive");

    /**
     * ShopRowsReadIT counts the rows that the cleanup reads, so it must run during that test. No service is restarted
     * before it, so only the first processes have this setting.
     */
    private static final Map<String, String> FREQUENT_CLEANUP = Map.of("MESSAGING_RETENTION_INTERVAL", "3s");

    /** Tests remove a binding and expect it to stay removed, but a service restores its bindings once per interval. */
    private static final Map<String, String> RARE_REBINDING = Map.of("MESSAGING_BINDINGS_INTERVAL", "1h");

    /** NginxIT needs this. The browser tests use a shop that trusts no proxy. */
    private static final Map<String, String> TRUSTED_PROXY = Map.of("EDGE_PROXIES_TRUSTED", "127.0.0.1");

    /** Whether only the main tests run. They keep their logs apart, because a full run has both kinds. */
    private static final boolean QUICK = Boolean.getBoolean("warren.test.quick");

    /** In {@code ./warren test} the services start once and handle one order, so C2 and a CDS archive only cost time. */
    private static final Map<String, String> JVM_FLAGS =
            QUICK ? Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:-AutoCreateSharedArchive") : Map.of();

    /** How long a running service may take to become ready again after a failed test. */
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    /** The slow tests inspect and stop the broker. The others can run on a shared one. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return context.getTags().contains("slow")
                ? new NeedsLocalNode().evaluateExecutionCondition(context)
                : ConditionEvaluationResult.enabled("any broker will do");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Rig.class;
    }

    @Override
    public Rig resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return of(context);
    }

    /** A test that fails has not mended what it hurt, and all after it would fail, too. */
    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        Rig rig = of(context);
        if (rig.hasOwnBroker()) {
            rig.broker().start();
        }
        rig.database().start();
        rig.services().forEach(SharedRig::recover);
        rig.awaitReady();
    }

    /**
     * Stops the rig after the last class that uses it, because an idle rig takes a fifth of a processor. Before that, it
     * removes the instances that a failed class has left, because later classes expect one of each service.
     */
    @Override
    public void afterAll(ExtensionContext context) {
        Rig rig = store(context).get(name(context), Rig.class);
        boolean isLastUser = RigUsers.finish(context.getRequiredTestClass());
        if (rig != null && isLastUser) {
            store(context).remove(name(context));
            // JUnit closes the class's store after its @AutoClose fields, which may still need the rig.
            context.getStore(Namespace.create(SharedRig.class)).put(name(context), rig);
        } else if (rig != null) {
            rig.names().forEach(name -> rig.instances(name).stream().skip(1).forEach(rig::remove));
        }
    }

    /** A process that is not ready may be suspended or about to exit, so it is replaced. */
    private static void recover(ServiceProcess service) {
        service.toBroker().heal();
        service.toDatabase().heal();
        if (service.isAlive() && !Await.until(RECOVERY, () -> !service.isAlive() || service.isReady())) {
            service.kill();
        }
        if (!service.isAlive()) {
            service.launch();
        }
    }

    private static Rig of(ExtensionContext context) {
        discardIfUnfit(context);
        return store(context).getOrComputeIfAbsent(name(context), SharedRig::start, Rig.class);
    }

    private static Rig start(String name) {
        boolean isSecond = name.equals("second");
        Rig rig = create(Site.ofTest(name)
                .with(SLOWER_HEARTBEATS)
                .with(RARE_REBINDING)
                .with(isSecond ? NO_CDS_DUMP : TRUSTED_PROXY)
                .with(JVM_FLAGS));
        Extras extras = isSecond ? Extras.NONE : new Extras(List.of(), FREQUENT_CLEANUP);
        rig.services().forEach(service -> service.launch(extras));
        rig.awaitReady();
        return rig;
    }

    private static void discardIfUnfit(ExtensionContext context) {
        int position = AnnotationSupport.findAnnotation(context.getRequiredTestClass(), Order.class)
                .map(Order::value)
                .filter(it -> it != EARLY)
                .orElse(Order.DEFAULT);
        String key = "position of the last user of " + name(context);
        Integer previous = store(context).get(key, Integer.class);
        store(context).put(key, position);
        if (previous != null && previous > position) {
            Optional.ofNullable(store(context).remove(name(context), Rig.class)).ifPresent(Rig::close);
        }
    }

    private static Rig create(Site site) {
        return NeedsLocalNode.isAvailable() ? Rig.at(site) : new Rig(site, new BorrowedBroker());
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(Namespace.create(SharedRig.class));
    }

    private static String name(ExtensionContext context) {
        return name(context.getRequiredTestClass());
    }

    static String name(Class<?> tests) {
        boolean second = AnnotationSupport.isAnnotated(tests, BesideTheSharedRig.class);
        return second ? "second" : QUICK ? "quick" : "shared";
    }
}
