/**
 * Fault injection. Each command gives a workload and a schedule to the {@code FaultRunner} in the package {@code runner}.
 *
 * <ul>
 *   <li>{@code ./warren chaos} applies a random {@link Schedule} to the {@link ShopWorkload}.
 *   <li>{@code ./warren crash-matrix} applies a {@link Crash} at each fail point to the same workload.
 *   <li>{@code ./warren chaos --handlers} uses the workload and the schedule in the package {@code handlers}.
 * </ul>
 */
@NullMarked
package dev.warren.system.chaos;

import org.jspecify.annotations.NullMarked;
