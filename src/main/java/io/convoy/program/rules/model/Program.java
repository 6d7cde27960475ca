package io.convoy.program.rules.model;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.rules.windows.ChangeFreeze;
import io.convoy.program.rules.windows.Window;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The definition of a fleet's migration: which clusters migrate, in which order, when, and how many at once.
 *
 * @param windows when clusters may be worked on; a cluster that no window selects may be worked on at any time
 * @param freezes when clusters must not be worked on, even during a window
 * @param dependencies the ordering constraints between clusters
 * @param failures the failures tolerated across all waves before every wave is paused
 * @param pace what the program states about the durations of its moves
 * @param hooks the subscribers to the program's events
 * @param deadline the day (UTC) by the end of which all migrations should be complete; it is reported, not enforced
 * @param cutovers the cutover dates that were agreed with the owners of individual clusters
 * @param healthChecks the conditions that hold clusters while they fail
 */
public record Program(
        Limits limits,
        List<Window> windows,
        List<ChangeFreeze> freezes,
        List<Wave> waves,
        List<Dependency> dependencies,
        Optional<FailureLimit> failures,
        Optional<DurationModel> pace,
        List<Hook> hooks,
        Optional<LocalDate> deadline,
        List<AgreedCutover> cutovers,
        List<HealthCheck> healthChecks) {

    public static final Program EMPTY = of(Limits.ONE_AT_A_TIME, List.of());

    public Program {
        windows = List.copyOf(windows);
        freezes = List.copyOf(freezes);
        waves = List.copyOf(waves);
        dependencies = List.copyOf(dependencies);
        hooks = List.copyOf(hooks);
        cutovers = List.copyOf(cutovers);
        healthChecks = List.copyOf(healthChecks);
    }

    /** Creates a migration program that has only limits and waves. */
    public static Program of(Limits limits, List<Wave> waves) {
        return new Program(
                limits,
                List.of(),
                List.of(),
                waves,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    public Program withWindowsAndFreezes(List<Window> newWindows, List<ChangeFreeze> newFreezes) {
        return new Program(
                limits,
                newWindows,
                newFreezes,
                waves,
                dependencies,
                failures,
                pace,
                hooks,
                deadline,
                cutovers,
                healthChecks);
    }

    /** Returns a program that has only the windows and freezes of a calendar. */
    public Program extractCalendar(String name) {
        return EMPTY.withWindowsAndFreezes(
                windows.stream().filter(window -> isFromCalendar(name, window)).toList(),
                freezes.stream().filter(freeze -> isFromCalendar(name, freeze)).toList());
    }

    /** Returns a copy without the windows and freezes that were imported from a calendar. */
    public Program withoutCalendar(String name) {
        return withWindowsAndFreezes(
                windows.stream().filter(window -> !isFromCalendar(name, window)).toList(),
                freezes.stream().filter(freeze -> !isFromCalendar(name, freeze)).toList());
    }

    /**
     * Returns whether a maintenance window was imported from the named calendar. Windows stored by older Convoy
     * releases do not record their calendar; they match if they have the calendar's name and list explicit periods.
     */
    static boolean isFromCalendar(String calendar, Window window) {
        return window.calendar()
                .map(calendar::equals)
                .orElseGet(
                        () -> window.name().equals(calendar) && !window.spans().isEmpty());
    }

    /**
     * Returns whether a change freeze was imported from the named calendar. Freezes stored by older Convoy releases do
     * not record their calendar; they match if they are named after it with a numeric suffix, such as {@code
     * holidays-2}.
     */
    static boolean isFromCalendar(String calendar, ChangeFreeze freeze) {
        return freeze.calendar()
                .map(calendar::equals)
                .orElseGet(() -> freeze.name().startsWith(calendar + "-")
                        && freeze.name().substring(calendar.length() + 1).matches("\\d+"));
    }

    public Program withLimits(Limits newLimits) {
        return new Program(
                newLimits,
                windows,
                freezes,
                waves,
                dependencies,
                failures,
                pace,
                hooks,
                deadline,
                cutovers,
                healthChecks);
    }

    /** Returns a copy without dependencies between clusters. */
    public Program withoutDependencies() {
        return new Program(
                limits, windows, freezes, waves, List.of(), failures, pace, hooks, deadline, cutovers, healthChecks);
    }

    public Program withPace(DurationModel newPace) {
        return new Program(
                limits,
                windows,
                freezes,
                waves,
                dependencies,
                failures,
                Optional.of(newPace),
                hooks,
                deadline,
                cutovers,
                healthChecks);
    }

    public DurationModel durationModelOrDefault() {
        return pace.orElse(DurationModel.DEFAULT);
    }

    public Optional<Wave> findWave(String name) {
        return waves.stream().filter(wave -> wave.name().equals(name)).findFirst();
    }

    /** Returns a copy in which the clusters are appended to the given wave and removed from all other waves' lists. */
    public Program withClustersInWave(List<ClusterName> clusters, String waveName) {
        Set<ClusterName> movedClusters = Set.copyOf(clusters);
        return withWaves(waves.stream()
                .map(existing -> existing.withNamedClusters(Stream.concat(
                                existing.clusters().stream().filter(cluster -> !movedClusters.contains(cluster)),
                                existing.name().equals(waveName) ? clusters.stream() : Stream.empty())
                        .toList()))
                .toList());
    }

    public Program withWaves(List<Wave> newWaves) {
        return new Program(
                limits,
                windows,
                freezes,
                newWaves,
                dependencies,
                failures,
                pace,
                hooks,
                deadline,
                cutovers,
                healthChecks);
    }

    public Program withDeadline(Optional<LocalDate> newDeadline) {
        return new Program(
                limits,
                windows,
                freezes,
                waves,
                dependencies,
                failures,
                pace,
                hooks,
                newDeadline,
                cutovers,
                healthChecks);
    }

    /** Returns the instant at which the deadline's day ends. */
    public Optional<Instant> findDeadlineEnd() {
        return deadline.map(day -> day.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant());
    }

    /** Returns a copy with the given agreed cutover, which replaces an earlier one of the same cluster. */
    public Program withCutover(AgreedCutover cutover) {
        return withCutovers(Stream.concat(withoutCutover(cutover.cluster()).cutovers().stream(), Stream.of(cutover))
                .toList());
    }

    /** Returns a copy in which the cluster has no agreed cutover. */
    public Program withoutCutover(ClusterName cluster) {
        return withCutovers(cutovers.stream()
                .filter(cutover -> !cutover.cluster().equals(cluster))
                .toList());
    }

    public Program withCutovers(List<AgreedCutover> newCutovers) {
        return new Program(
                limits,
                windows,
                freezes,
                waves,
                dependencies,
                failures,
                pace,
                hooks,
                deadline,
                newCutovers,
                healthChecks);
    }
}
