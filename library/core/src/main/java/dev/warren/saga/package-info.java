/**
 * Defines sagas, and describes their instances. Nothing in this package needs a database or a broker.
 *
 * <h2>Changing a saga</h2>
 *
 * <p>Active instances continue under the definition of a new release. These changes need no instruction:
 *
 * <ul>
 *   <li>A new timeout applies from the next attempt.
 *   <li>Pending reminders follow a change, and added ones apply from the next wait.
 *   <li>Replaced compensations run, in the new order of the steps. A step that moves before an instance's position
 *       counts as added.
 *   <li>An added field of the data is null, 0 or false.
 *   <li>An added step runs for the instances that have not passed its place. The others skip it if its {@code when} is
 *       false for them, and otherwise need {@code skipIfPassed} or {@code runIfPassed}. For a rolling release, add that
 *       call even if no instance is past the place yet, because old processes move instances past it.
 *   <li>Kept updates and replies are read by event name and through upcasts, so their classes can be renamed.
 *   <li>A loop that replaces a removed one continues its numbering, so no idempotency key is used twice.
 * </ul>
 *
 * <p>These changes are refused while an instance depends on the old form, and the error names the remedy:
 *
 * <ul>
 *   <li>removing the pivot or the last alternative, or moving a step to another loop;
 *   <li>changing which event or effect a waiting step requests, or removing one of its replies;
 *   <li>removing the compensation of a step that has begun;
 *   <li>changing the function of the key, or of a list's items, so that it gives another key or lacks an item;
 *   <li>removing an event, or a field of an event or result, that an instance keeps, or adding a version of that event
 *       without an upcast.
 * </ul>
 *
 * <h2>Rolling releases</h2>
 *
 * <p>An old process leaves an instance alone once a newer definition has written it, and postpones its messages without
 * counting an attempt. There, {@code cancelSaga} and an operator's actions throw for that instance. So does
 * {@code startSaga}, if a release with further steps has stored an early reply for the key. Health reports such
 * instances if no new process has run for 30 seconds.
 *
 * <p>Warren recognizes a new definition by its steps, events, effects, timeouts, retries and data fields. It cannot see
 * the code of a function, or a new version of an event whose class keeps its name. If an old process must leave the
 * instances alone after such a change, add a {@code migrateData} with the next version that changes nothing.
 *
 * <h2>Rolling back</h2>
 *
 * <p>Deploy the old release again, or restart its processes. They take over the newer instances about a minute after
 * the last new process has stopped. In the following cases, the old release would lose work or data, so it starts only
 * while a new process still runs. {@link dev.warren.WarrenBuilder#checkSagas} reports them.
 *
 * <ul>
 *   <li>If the newer release added a step, add {@code removedStep} to the old code, or run the {@code delete} statement
 *       in the error.
 *   <li>If it added a field with a value or a data migration, add a {@code migrateData} of a higher version that
 *       converts the data back.
 *   <li>If it added a compensation or a reply that an instance depends on, keep that in the old code.
 *   <li>If it removed a step whose place an instance has passed since, add {@code skipIfPassed} to the old code.
 * </ul>
 */
@NullMarked
package dev.warren.saga;

import org.jspecify.annotations.NullMarked;
