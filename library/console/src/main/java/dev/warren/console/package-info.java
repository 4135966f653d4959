/**
 * Serves a web page and a JSON API on which operators inspect and repair a service.
 *
 * <h2>The API</h2>
 *
 * <p>The routes are below {@code /warren/api/} in the application's server, and below {@code /api/} on the console's
 * own port. In Spring MVC, the Actuator endpoint {@code warren} serves them below {@code /actuator/warren/}, with the
 * same login and roles. Expose it with {@code management.endpoints.web.exposure.include=warren}.
 *
 * <p>Pass parameters in the query or, except with Actuator, in the JSON body of a POST. A POST needs the header
 * {@code X-Warren-Console}, and the {@code csrfHeaders} that {@code GET session} returns. An error has a {@code code}
 * and a {@code detail}. A paged list returns {@code items} and a {@code nextCursor}, which you pass as {@code cursor}.
 * Its {@code limit} is 1 to 200, by default 25.
 *
 * <p>A {@code selection} route returns a {@code count} and a {@code token}. If a bulk action gets that token as
 * {@code selection}, it applies to exactly those items or is refused. Without it, the action applies to everything that
 * matches.
 *
 * <h3>The service</h3>
 *
 * <ul>
 *   <li>{@code GET overview}, {@code activity}, {@code session}
 *   <li>{@code GET search}, {@code dead-letters/search}: {@code q}. They return up to 100 results of each kind. Of a
 *       message whose body exceeds 256 KiB, only the ids and headers are searched
 *   <li>{@code POST handlers/pause}, {@code handlers/resume}: {@code name}, {@code scope}, and for a pause
 *       {@code reason}. Without {@code scope=service}, they affect only the instance that answers. A decider with its
 *       own table has the service's name
 * </ul>
 *
 * <h3>Dead letters</h3>
 *
 * <p>A filter is a group's {@code key} as {@code group}, or else {@code status}, {@code type} and {@code reason}. The
 * last two have no index, and can take seconds among a million dead letters. While new messages are being indexed,
 * results have a warning, and actions on a group are refused.
 *
 * <ul>
 *   <li>{@code GET dead-letters}, {@code dead-letters/selection}: a filter
 *   <li>{@code GET dead-letters/groups}, {@code dead-letters/ID}
 *   <li>{@code POST dead-letters/forecast}: a filter, {@code force}. For a group, it covers the oldest 1,000
 *   <li>{@code POST dead-letters/redrive}: a filter, {@code force}, {@code selection}
 *   <li>{@code GET dead-letters/redrives}, {@code dead-letters/redrives/ID}; {@code POST dead-letters/redrives/ID/stop}
 *   <li>{@code POST dead-letters/discard}: {@code group}, {@code reason}, {@code selection}
 *   <li>{@code POST dead-letters/ID/forecast}, {@code dead-letters/ID/redrive}: {@code force}
 *   <li>{@code POST dead-letters/ID/edit}: {@code version}, and any of {@code body}, {@code messageId}, {@code type},
 *       {@code contentType} and {@code headers}
 *   <li>{@code POST dead-letters/ID/discard}: {@code reason}
 *   <li>{@code POST dead-letters/ID/restore}, {@code dead-letters/ID/revert}
 * </ul>
 *
 * <h3>Waiting and missing events</h3>
 *
 * <ul>
 *   <li>{@code GET scheduled}: {@code kind}, which is {@code DELAYED}, {@code RECURRING}, {@code RETRY} or
 *       {@code UNSENT}
 *   <li>{@code GET scheduled/ID}, {@code held}, {@code held/ID}
 *   <li>{@code POST scheduled/ID/cancel}, {@code scheduled/ID/send}, {@code scheduled/ID/retry}
 *   <li>{@code POST held/ID/skip}, with the id of the missing event
 *   <li>{@code GET gap}; {@code POST gap/forecast}, {@code gap/ID/recover}, {@code gap/ID/dismiss},
 *       {@code gap/lost-broker}
 *   <li>{@code POST restore/plan}, {@code restore/recover}: {@code snapshot}, the time of the backup
 *   <li>{@code POST period/forecast}, {@code period/recover}: {@code from} and {@code to} as in
 *       {@code 2026-11-21T08:00:00Z}, and optionally {@code handler} and comma-separated {@code types}
 * </ul>
 *
 * <h3>Sagas</h3>
 *
 * <p>For parked instances, {@code sagas/waiting} and the routes below {@code sagas/parked/} also take
 * {@code compensating}. True selects the instances that are parked in the step's compensation, and false the others.
 *
 * <ul>
 *   <li>{@code GET sagas}
 *   <li>{@code GET sagas/waiting}, {@code sagas/forecast}: {@code saga}, {@code status}, {@code step}
 *   <li>{@code GET sagas/instance}: {@code saga}, {@code key}
 *   <li>{@code POST sagas/retry}, {@code sagas/cancel}, {@code sagas/skip}, {@code sagas/mark-compensated}:
 *       {@code saga}, {@code key}, {@code step} except for a cancellation, and {@code reason} except for a retry
 *   <li>{@code GET sagas/parked/selection}: {@code saga}, {@code step}
 *   <li>{@code POST sagas/parked/} with the same four actions: {@code saga}, {@code step}, {@code selection}, and
 *       {@code reason} except for a retry
 * </ul>
 *
 * <h2>Browsers and proxies</h2>
 *
 * <p>The API refuses requests from other origins. The page cannot be framed, and shows message content only as text,
 * without direction controls. A proxy can serve the application's console under any prefix. If users reach the proxy by
 * plain HTTP, it must pass the {@code Host} header on.
 *
 * <p>The console's own port refuses a request whose {@code Host} is not a loopback name, or that has a proxy's header
 * such as {@code X-Forwarded-For}. Its user is audited as {@code localhost}.
 *
 * <h2>Figures on the page</h2>
 *
 * <p>Rates are computed only while the page is open. A queue's count omits the messages that other instances have
 * taken, and is unknown while the broker cannot be asked.
 *
 * <p>A count that ends in {@code +} is a lower bound, for example while new messages are being indexed.
 */
@NullMarked
package dev.warren.console;

import org.jspecify.annotations.NullMarked;
