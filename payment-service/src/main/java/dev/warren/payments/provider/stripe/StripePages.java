package dev.warren.payments.provider.stripe;

import com.stripe.exception.StripeException;
import com.stripe.model.HasId;
import com.stripe.model.StripeCollection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads one of Stripe's lists page by page, newest first. Unlike the library's iterator, it keeps errors checked. */
public final class StripePages {
    /** The most that Stripe allows. */
    public static final long SIZE = 100;

    private StripePages() {}

    public interface Request<T extends HasId> {
        StripeCollection<T> page(@Nullable String startingAfter) throws StripeException;
    }

    /**
     * @param after the ID of the last object that was read earlier; null to begin
     * @param onPage receives each page that is not empty, and returns whether to continue
     * @return whether the list was read to its end
     */
    public static <T extends HasId> boolean read(@Nullable String after, Request<T> request, Predicate<List<T>> onPage)
            throws StripeException {
        StripeCollection<T> page = request.page(after);
        while (!page.getData().isEmpty()) {
            boolean continues = onPage.test(page.getData());
            if (!page.getHasMore()) {
                return true;
            }
            if (!continues) {
                return false;
            }
            page = request.page(page.getData().getLast().getId());
        }
        return true;
    }
}
