package dev.warren.payments.provider.stripe;

import com.stripe.exception.StripeException;
import com.stripe.param.DisputeListParams;
import com.stripe.param.EventListParams;
import com.stripe.param.PaymentIntentUpdateParams;
import com.stripe.param.RefundUpdateParams;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at startup that the API key has every permission that the service uses. Write access is probed by updating an
 * object that does not exist, which changes nothing: Stripe returns 403 without the permission and 404 with it.
 */
final class StripePermissions {
    private static final Logger log = LoggerFactory.getLogger(StripePermissions.class);
    private static final String NO_OBJECT = "_WarrenPermissionCheck";

    private interface Request {
        void send() throws StripeException;
    }

    private record Probe(String permission, Request request) {}

    private StripePermissions() {}

    /** Throws if Stripe rejects the key or a permission is missing. An outage of Stripe does not prevent the start. */
    static void require(StripeApi api) {
        var missing = new ArrayList<String>();
        for (Probe probe : probes(api)) {
            try {
                probe.request().send();
            } catch (StripeException e) {
                if (StripeApi.isAboutKey(e)) {
                    StripeSettings.require(
                            !isInvalidKey(e), "key must be a valid Stripe key, but " + StripeApi.describe(e));
                    missing.add(probe.permission());
                } else if (!StripeApi.isRefusal(e)) {
                    log.warn(
                            "Could not verify payments.stripe.key at startup; the service starts anyway: {}",
                            StripeApi.describe(e));
                    break;
                }
            }
        }
        StripeSettings.require(
                missing.isEmpty(),
                "key must have more permissions. In the Stripe Dashboard, grant it " + String.join(", ", missing));
    }

    private static boolean isInvalidKey(StripeException e) {
        return Integer.valueOf(401).equals(e.getStatusCode());
    }

    private static List<Probe> probes(StripeApi api) {
        var v1 = api.v1();
        return List.of(
                new Probe(
                        "write access to PaymentIntents",
                        () -> v1.paymentIntents()
                                .update(
                                        "pi" + NO_OBJECT,
                                        PaymentIntentUpdateParams.builder().build())),
                new Probe(
                        "write access to Charges and Refunds",
                        () -> v1.refunds()
                                .update(
                                        "re" + NO_OBJECT,
                                        RefundUpdateParams.builder().build())),
                new Probe(
                        "read access to PaymentMethods",
                        () -> v1.paymentMethods().retrieve("pm" + NO_OBJECT)),
                new Probe(
                        "read access to Disputes",
                        () -> v1.disputes()
                                .list(DisputeListParams.builder().setLimit(1L).build())),
                new Probe(
                        "read access to Events",
                        () -> v1.events()
                                .list(EventListParams.builder().setLimit(1L).build())));
    }
}
