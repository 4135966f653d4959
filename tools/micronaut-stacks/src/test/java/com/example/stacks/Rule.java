package com.example.stacks;

/** How a listener uses transactions. */
enum Rule {
    STORES,
    CHANGES_AN_ENTITY,
    FAILS,
    STORES_SEPARATELY_AND_FAILS,
    CATCHES_A_REFUSAL,
    CATCHES_AN_SQL_ERROR,
    FAILS_AT_THE_FLUSH,
    /** Shows that the messages before it have ended. */
    LAST;

    void apply(Services services, Notes notes, String listener) {
        String text = listener + " " + this;
        Runnable store = () -> notes.add(text);
        switch (this) {
            case STORES, LAST -> services.run(store);
            case CHANGES_AN_ENTITY -> services.run(() -> notes.addAndChange(text));
            case FAILS -> {
                services.run(store);
                refuse();
            }
            case STORES_SEPARATELY_AND_FAILS -> {
                services.runSeparately(store);
                refuse();
            }
            case CATCHES_A_REFUSAL -> {
                services.run(store);
                ignoreFailure(() -> services.run(Rule::refuse));
            }
            case CATCHES_AN_SQL_ERROR -> services.run(() -> {
                store.run();
                ignoreFailure(store);
            });
            case FAILS_AT_THE_FLUSH -> services.run(() -> {
                store.run();
                notes.addAndChange(text);
            });
        }
    }

    private static void refuse() {
        throw new IllegalStateException("refused");
    }

    static void ignoreFailure(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException ignoredAsAnApplicationMay) {
            return;
        }
        throw new AssertionError("The work was expected to fail");
    }
}
