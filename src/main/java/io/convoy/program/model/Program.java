package io.convoy.program.model;

import io.convoy.base.ClusterName;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.times.Freeze;
import io.convoy.program.times.Window;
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
 * @param pace the duration model for migrations that have no better estimate
 * @param hooks the subscribers to the program's events
 */
public record Program(
        Limits limits,
        List<Window> windows,
        List<Freeze> freezes,
        List<Wave> waves,
        List<Dependency> dependencies,
        Optional<Failures> failures,
        Optional<DurationModel> pace,
        List<Hook> hooks) {

    public static final Program EMPTY = of(Limits.ONE_AT_A_TIME, List.of());

    public Program {
        windows = List.copyOf(windows);
        freezes = List.copyOf(freezes);
        waves = List.copyOf(waves);
        dependencies = List.copyOf(dependencies);
        hooks = List.copyOf(hooks);
    }

    /** Creates a program that has only limits and waves. */
    public static Program of(Limits limits, List<Wave> waves) {
        return new Program(
                limits, List.of(), List.of(), waves, List.of(), Optional.empty(), Optional.empty(), List.of());
    }

    /** Returns a copy with the given windows and freezes. */
    public Program with(List<Window> otherWindows, List<Freeze> otherFreezes) {
        return new Program(limits, otherWindows, otherFreezes, waves, dependencies, failures, pace, hooks);
    }

    /** Returns a copy without the windows and freezes that were imported from a calendar. */
    public Program withoutCalendar(String name) {
        return with(
                windows.stream().filter(window -> !isOf(name, window)).toList(),
                freezes.stream().filter(freeze -> !isOf(name, freeze)).toList());
    }

    /**
     * Returns whether a window was imported from the calendar. Older windows do not record their calendar and are
     * recognised by their name and spans.
     */
    static boolean isOf(String calendar, Window window) {
        return window.calendar()
                .map(calendar::equals)
                .orElseGet(
                        () -> window.name().equals(calendar) && !window.spans().isEmpty());
    }

    /**
     * Returns whether a freeze was imported from the calendar. Older freezes do not record their calendar and are
     * recognised by their numbered names.
     */
    static boolean isOf(String calendar, Freeze freeze) {
        return freeze.calendar()
                .map(calendar::equals)
                .orElseGet(() -> freeze.name().startsWith(calendar + "-")
                        && freeze.name().substring(calendar.length() + 1).matches("\\d+"));
    }

    /** Returns a copy with the given limits. */
    public Program with(Limits others) {
        return new Program(others, windows, freezes, waves, dependencies, failures, pace, hooks);
    }

    /** Returns a copy without dependencies between clusters. */
    public Program withoutDependencies() {
        return new Program(limits, windows, freezes, waves, List.of(), failures, pace, hooks);
    }

    public DurationModel paceOrUsual() {
        return pace.orElse(DurationModel.USUAL);
    }

    public Optional<Wave> wave(String name) {
        return waves.stream().filter(wave -> wave.name().equals(name)).findFirst();
    }

    /** Returns a copy in which the clusters are appended to the given wave and removed from all other waves' lists. */
    public Program placing(List<ClusterName> placed, String wave) {
        Set<ClusterName> moved = Set.copyOf(placed);
        return withWaves(waves.stream()
                .map(one -> one.naming(Stream.concat(
                                one.clusters().stream().filter(cluster -> !moved.contains(cluster)),
                                one.name().equals(wave) ? placed.stream() : Stream.empty())
                        .toList()))
                .toList());
    }

    /** Returns a copy with the given waves. */
    public Program withWaves(List<Wave> others) {
        return new Program(limits, windows, freezes, others, dependencies, failures, pace, hooks);
    }
}
