/**
 * Notices that the database and the broker have different histories, and recovers missing events from the journal.
 *
 * <p>{@link dev.warren.messaging.recovery.Recovery#recoverRestore} repairs a service after a restore. This page has the
 * rarer cases. The <em>snapshot</em> is the time to which a database was restored. The <em>restored types</em> are those
 * that a restored service publishes. Their events from after the snapshot are <em>undone</em>: they describe work that
 * the database no longer has. Run SQL as the tables' owner, with their schema in the {@code search_path}.
 *
 * <h2>The time of the snapshot</h2>
 *
 * <p>It is the end of a base backup, the recovery target, or a standby's {@code pg_last_xact_replay_timestamp()}. Each
 * dump has its own snapshot, also within {@code pg_dumpall}. This script records it, and fails if the dump does:
 *
 * <pre>{@code
 * rm -f billing.time
 * psql "$DATABASE" -v ON_ERROR_STOP=1 <<'SQL'
 * begin isolation level repeatable read;
 * select pg_export_snapshot() as id,
 *   to_char(clock_timestamp() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') as time \gset
 * \setenv SNAPSHOT :id
 * \setenv SNAPSHOT_TIME :time
 * \! pg_dump --snapshot "$SNAPSHOT" -Fc -f billing.dump "$DATABASE" && echo "$SNAPSHOT_TIME" > billing.time
 * commit;
 * SQL
 * test -s billing.time
 * }</pre>
 *
 * <h2>Before the recovery</h2>
 *
 * <ul>
 *   <li>Enter any lost data that the handlers' answers depend on, such as a delivery of stock.
 *   <li>A saga that sent no command after the snapshot is not listed, so find its cancellation in the old database or
 *       in your logs.
 *   <li>Recovered events are handled in the journal's order if one instance runs and its handlers have the default
 *       options. If a handler of compensations has a name or its own threads, pause it in the console first. Resume it
 *       when the other queues are empty. Do the same for the handler of another service's event that acts as a deadline.
 *   <li>Ordered events can wait for an earlier one during the recovery. Skip that only if it is lost or undone.
 *   <li>A restore loses the retries of types that the journal does not keep. If the old database is readable, copy them
 *       as below, and do not ask their publishers for them.
 * </ul>
 *
 * <pre>{@code
 * psql "$OLD_DATABASE" -c "\copy (select * from outbox where exchange = 'billing.own'
 *   and encode(properties, 'escape') like any (array['%shop.registered.v1%'])) to retries.tsv"
 * psql "$DATABASE" -c 'create temp table saved (like outbox)' -c '\copy saved from retries.tsv' \
 *   -c 'insert into outbox select * from saved on conflict do nothing'
 * }</pre>
 *
 * <h2>What to compare afterwards</h2>
 *
 * <ul>
 *   <li>Every listed saga can have gone another way. Compare its steps with its participants' data, not only its
 *       status.
 *   <li>For a saga that was cancelled, undo each step that is still in effect, but no compensation. Check its awaited
 *       step, which is compensated even if it was refused.
 *   <li>For another saga that was {@code NOT_STARTED}, repeat its lost request. If it has then started, undo the
 *       duplicates. Otherwise finish it by hand.
 *   <li>Sagas that use calls or a hand-written decider, or that ended without a compensation, are not listed. Compare
 *       them with the old database or their participants. Once those from the backup have ended, also compare those of
 *       {@code select saga, key from warren_sagas where history like '%a restore has undone%'}.
 *   <li>A restored participant can have answered differently. Compare its data with each saga that its owner lists.
 *   <li>A compensation can be handled before its command if that is retried or parked, or if its service was not
 *       stopped. Compare such subjects with the publisher's data.
 *   <li>A delayed event is parked only if the journal leads from it to a saga's command, within the service. If a
 *       recovered handler has scheduled such an event again, cancel the new one. Later occurrences of a recurring event
 *       that fell into the lost period are not repeated.
 *   <li>The seconds around the snapshot are uncertain, so compare the effects of the restored types there. If a result
 *       left out events whose work "seems undone", compare that whole period, and publish the missing ones again.
 *   <li>Other services have handled the undone events, and get new ones from the repeated work. Inform their owners.
 * </ul>
 *
 * <h2>Several restored services</h2>
 *
 * <p>{@code recoverRestore} takes the events of all other services as valid. If a service consumes those of another
 * restored service, recover periods instead, and finish each step in all services before you begin the next:
 *
 * <ol>
 *   <li>While all are stopped, purge the queues that {@link dev.warren.WarrenBuilder#inspectQueues} allows, and save the
 *       result of {@link dev.warren.WarrenBuilder#inspectSagas}.
 *   <li>Start them. They hold their work. Call {@code cancelOrPreventSaga} for each instance that must be cancelled.
 *   <li>Recover the periods, compare the sagas, and dismiss the gaps.
 * </ol>
 *
 * <p>Each type's period ends at its publisher's snapshot. It begins at least an hour before the earliest snapshot and the
 * oldest purged message. If {@code billing} and {@code shop} are restored, and {@code bank} is not, {@code billing} has
 * three periods:
 *
 * <pre>{@code
 * recovery.recover(new RecoveryPeriod(from, Instant.now()), Set.of("bank.paid.v1"), "alice");
 * recovery.recover(new RecoveryPeriod(from, shopSnapshot), Set.of("shop.ordered.v1"), "alice");
 * recovery.recover(new RecoveryPeriod(from, billingSnapshot), Set.of("billing.invoiced.v1"), "alice");
 * }</pre>
 *
 * <ul>
 *   <li>A consumer whose snapshot is later than its publisher's has handled the undone events in between. Remove their
 *       effects, unless the publisher has repeated that work.
 *   <li>An event outside the journal is lost if it was published before its publisher's snapshot, and handled or parked
 *       after its consumer's. Publish it again.
 *   <li>A restored publisher's new events can overtake the lost ones. They also reuse sequence numbers, so a decider
 *       ignores them. It reports {@code SEQUENCE_REUSED} only if the instance has recently seen the subject.
 *   <li>A delayed event that has already started a saga starts it again after the dismissal. Undo the duplicates.
 *   <li>A period cannot select a publisher. If a restored service and another one publish the same type, recover it
 *       until now, and correct the effects of its undone events by hand.
 * </ul>
 *
 * <h2>Another broker</h2>
 *
 * <p>Before a planned move, and before you roll one back, stop the publishers and let the queues empty. After a loss,
 * compare the data from the start of each consumer's backlog. Skip the lost events that ordered events await. A saga
 * whose command or reply was lost compensates at its timeout, so compare it with its participants.
 *
 * <p>Include a consumer's own events and delayed events in that comparison. An event outside the journal misses a queue
 * that is bound on the new broker after another consumer's. If an administrator declares the queues, import the
 * definitions before the services connect.
 */
@NullMarked
package dev.warren.messaging.recovery;

import org.jspecify.annotations.NullMarked;
