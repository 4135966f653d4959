package dev.warren.simulation.generated;

/** An event for the sagas. It is public because its classes have another class loader; see {@link Family}. */
public interface Note {

    String key();

    String value();
}
