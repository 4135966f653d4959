/**
 * Resolves everything that Warren needs on the module path. {@code dev.warren.messaging} is an automatic module, so it
 * cannot require the explicit modules that it uses.
 */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module dev.warren.minimal {
    requires transitive dev.warren.messaging;
    requires transitive java.sql;
    requires transitive com.fasterxml.jackson.databind;
    requires com.fasterxml.jackson.dataformat.cbor;
    requires com.fasterxml.jackson.datatype.jdk8;
    requires com.fasterxml.jackson.datatype.jsr310;
    requires com.fasterxml.uuid;
    requires com.zaxxer.hikari;
    requires java.net.http;
    requires jdk.net;
    requires org.slf4j;
}
