package dev.warren.notifications.domain;

/**
 * What the events of user-service have reported about a user. The name and address are never used to send, because a
 * restore can outdate them. They are stored for the instances of format 13, which run beside this one during an upgrade.
 */
public sealed interface Contact {

    /** The contact after this news; deliveries come in any order. */
    Contact hear(Known news);

    /** Returns the contact without its personal data. */
    default Contact forgotten() {
        return this instanceof Known ? new Unknown() : this;
    }

    /** No name and address are stored. */
    record Unknown() implements Contact {
        @Override
        public Contact hear(Known news) {
            return news;
        }
    }

    /**
     * Personal data, which the text form leaves out.
     *
     * @param sequence the version of the user that said so
     */
    record Known(String name, String email, long sequence) implements Contact {
        @Override
        public Contact hear(Known news) {
            return news.sequence > sequence ? news : this;
        }

        @Override
        public String toString() {
            return "Known[sequence=" + sequence + "]";
        }
    }

    /** For good: nothing that arrives late brings the personal data back. */
    record Erased() implements Contact {
        @Override
        public Contact hear(Known news) {
            return this;
        }
    }
}
