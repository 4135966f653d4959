package dev.warren.local;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** A role that logs in to a database. */
@API(status = INTERNAL)
public record DatabaseRole(String name, String password) {

    /** Its password is not for logs. */
    @Override
    public String toString() {
        return name;
    }
}
