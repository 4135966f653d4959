/** A model test of a paid order, in which people act on stale readings. {@code PeopleTest} runs it. */
package dev.warren.system.people;
