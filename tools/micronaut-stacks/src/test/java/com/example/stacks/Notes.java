package com.example.stacks;

/** The application's table, whose texts are unique. Each method needs a transaction. */
interface Notes {

    void add(String text);

    /** Adds a draft and then changes it, which JPA writes only at the next flush. */
    void addAndChange(String text);
}
