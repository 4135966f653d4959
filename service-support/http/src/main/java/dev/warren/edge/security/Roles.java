package dev.warren.edge.security;

/**
 * The roles that a caller may have, for {@code @Secured}. A route that names none is refused to everybody. What the tokens' issuer calls them,
 * and where it names them, is up to {@code edge.security.claims}.
 */
public final class Roles {

    /** Sees and does what is its own; the token names the user's id. */
    public static final String CUSTOMER = "customer";

    /** Sees everybody's, and does only what names this role. */
    public static final String SUPPORT = "warren-support";

    /** Reads everybody's events at {@code GET /events}, and nothing else. */
    public static final String LISTENER = "warren-listener";

    /** Registers instances of the one service that its subject names, and sees who is alive. */
    public static final String REGISTRANT = "warren-registrant";

    /** Reads all orders, payments, refunds and events: the routes that name this role, and no others. */
    public static final String READER = "warren-reader";

    /** Lists the orders that are to be shipped, and ships them: the routes that name this role, and no others. */
    public static final String WAREHOUSE = "warren-warehouse";

    /** Sees and does everything. */
    public static final String OPERATOR = "operator";

    private Roles() {}
}
