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
 * What shall be moved, in which order, when, and how much of it at once.
 *
 * @param windows when clusters may be worked on; one for which there is none may be at any time
 * @param freezes when they may not be, in spite of their windows
 * @param dependencies between clusters
 * @param failures of all waves together that are borne before every wave is paused
 * @param pace of moves that nothing else tells
 * @param hooks who is told what happens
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

    /** One of limits and waves only. */
    public static Program of(Limits limits, List<Wave> waves) {
        return new Program(
                limits, List.of(), List.of(), waves, List.of(), Optional.empty(), Optional.empty(), List.of());
    }

    /** The same program with other times at which clusters may be worked on. */
    public Program with(List<Window> otherWindows, List<Freeze> otherFreezes) {
        return new Program(limits, otherWindows, otherFreezes, waves, dependencies, failures, pace, hooks);
    }

    /** The same program without what was made of a calendar. */
    public Program withoutCalendar(String name) {
        return with(
                windows.stream().filter(window -> !isOf(name, window)).toList(),
                freezes.stream().filter(freeze -> !isOf(name, freeze)).toList());
    }

    /** Windows that were written before they named their calendar are known by their spans. */
    static boolean isOf(String calendar, Window window) {
        return window.calendar()
                .map(calendar::equals)
                .orElseGet(
                        () -> window.name().equals(calendar) && !window.spans().isEmpty());
    }

    /** Freezes that were written before they named their calendar are known by their numbers. */
    static boolean isOf(String calendar, Freeze freeze) {
        return freeze.calendar()
                .map(calendar::equals)
                .orElseGet(() -> freeze.name().startsWith(calendar + "-")
                        && freeze.name().substring(calendar.length() + 1).matches("\\d+"));
    }

    /** The same program with other limits. */
    public Program with(Limits others) {
        return new Program(others, windows, freezes, waves, dependencies, failures, pace, hooks);
    }

    /** The same program with clusters that wait for no other. */
    public Program withoutDependencies() {
        return new Program(limits, windows, freezes, waves, List.of(), failures, pace, hooks);
    }

    public DurationModel paceOrUsual() {
        return pace.orElse(DurationModel.USUAL);
    }

    public Optional<Wave> wave(String name) {
        return waves.stream().filter(wave -> wave.name().equals(name)).findFirst();
    }

    /** The same program with these clusters in this wave, after those that it names already. No other wave names them. */
    public Program placing(List<ClusterName> placed, String wave) {
        Set<ClusterName> moved = Set.copyOf(placed);
        return withWaves(waves.stream()
                .map(one -> one.naming(Stream.concat(
                                one.clusters().stream().filter(cluster -> !moved.contains(cluster)),
                                one.name().equals(wave) ? placed.stream() : Stream.empty())
                        .toList()))
                .toList());
    }

    /** The same program with other waves. */
    public Program withWaves(List<Wave> others) {
        return new Program(limits, windows, freezes, others, dependencies, failures, pace, hooks);
    }
}
