/**
 * The workload of {@code ./warren chaos --handlers}: a service whose handlers misbehave, its faults and its checker.
 *
 * <p>Two instances run a default, a concurrent, a batched, a non-transactional and an ordered handler, and each has a
 * handler that the other lacks. They connect through PgBouncer to a primary with a synchronous standby. The seed makes
 * each attempt succeed, throw, time out, interrupt its thread or misuse its transaction. It also orders the faults,
 * among them four losses: an empty broker, deleted queues, a restored consumer and a promoted standby that lags. Timing
 * still varies. A run passes only if all of this holds:
 *
 * <ul>
 *   <li>Each message has exactly one effect, or one dead letter with the correct attempts and reason. The
 *       non-transactional handler may be called repeatedly, with the same message id.
 *   <li>Each event that a handler has committed is handled once, and no rolled-back event is handled.
 *   <li>The ordered handler has its effects for each subject in commit order.
 *   <li>Only the failures that the seed prescribed count as attempts.
 *   <li>Health reports a gap after each loss, until it is dismissed, and no known loss at any other time.
 *   <li>An event that the journal does not keep has one effect, or was missing while a gap was open.
 *   <li>A gap stays open after a last loss, in which the broker loses a backlog together with the journal.
 *   <li>The outbox, the held events and the queues are empty.
 * </ul>
 *
 * <p>The report also says how soon the handlers commit after the standby's promotion. The target is 15 seconds. The
 * logs and the violations are in {@code .warren/chaos/handlers-SEED}.
 */
@NullMarked
package dev.warren.system.chaos.handlers;

import org.jspecify.annotations.NullMarked;
