package io.convoy.program.scheduling.service;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Quoted;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The dates of the migration program, its waves and its clusters. Every page, REST endpoint and CLI command takes its
 * dates from here. They assume that each step takes its expected time, that none fails, and that operators act
 * promptly.
 *
 * @param neverBecause why the program cannot end; present only with {@link Status#NEVER_ENDS}
 * @param slip how much later the program ends than in the baseline; negative if it ends sooner
 * @param clusters the clusters, wave by wave
 */
public record ProgramSchedule(
        Instant computedAt,
        Status status,

        @Schema(implementation = String.class, nullable = true)
        Optional<Reason> neverBecause,

        Optional<Instant> end,
        Optional<Instant> baselineEnd,
        @JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Duration> slip,
        Optional<Deadline> deadline,
        Optional<SavedBaseline> baseline,
        List<WaveDates> waves,
        List<ClusterDates> clusters) {

    /** Whether the fleet's migration can finish, or already has. */
    @Schema(name = "ScheduleStatus")
    public enum Status {
        /** No cluster is in a wave. */
        EMPTY,
        SCHEDULED,
        /** At least one cluster cannot end until an operator changes something. */
        NEVER_ENDS,
        /** Every cluster has moved, was rolled back or is skipped. */
        ENDED
    }

    /**
     * The migration program's deadline, compared with its scheduled end.
     *
     * @param margin the time from the program's end to the end of the deadline's day (UTC); negative if the program is
     *     late
     */
    public record Deadline(
            LocalDate date,
            boolean met,
            @JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Duration> margin) {

        /** Returns the margin as every page shows it: in whole days, rounded towards zero, unless it is under a day. */
        public Optional<Duration> roundMargin() {
            return margin.map(time -> time.toDays() == 0 ? time : Duration.ofDays(time.toDays()));
        }
    }

    /** Who saved the baseline, and when. */
    public record SavedBaseline(Instant savedAt, String savedBy) {}

    /** One wave in the schedule. Its end is empty if it has no cluster to migrate, or if one of them never ends. */
    public record WaveDates(
            String name,
            Optional<Instant> start,
            Optional<Instant> end,
            Optional<Instant> baselineEnd,
            @JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Duration> slip) {

        static WaveDates of(String name, List<ClusterDates> clusters, Optional<Instant> baselineEnd) {
            Optional<Instant> start =
                    clusters.stream().flatMap(dates -> dates.start().stream()).min(Instant::compareTo);
            return new WaveDates(name, start, endOf(clusters), baselineEnd, between(baselineEnd, endOf(clusters)));
        }
    }

    public ProgramSchedule {
        waves = List.copyOf(waves);
        clusters = List.copyOf(clusters);
    }

    public Optional<ClusterDates> findCluster(ClusterName cluster) {
        return clusters.stream()
                .filter(dates -> dates.cluster().equals(cluster))
                .findFirst();
    }

    public Optional<WaveDates> findWave(String name) {
        return waves.stream().filter(wave -> wave.name().equals(name)).findFirst();
    }

    public void requireWave(String name) {
        if (findWave(name).isEmpty()) {
            throw Refusal.notFound("There is no wave " + Quoted.of(name) + ": convoy schedule lists them");
        }
    }

    public Map<ClusterName, ClusterDates> byCluster() {
        return clusters.stream().collect(Collectors.toMap(ClusterDates::cluster, Function.identity()));
    }

    /** Returns the clusters whose agreed cutover date cannot be met. */
    public List<ClusterDates> listMissedCutovers() {
        return clusters.stream()
                .filter(dates -> dates.agreed().flatMap(AgreedDate::problem).isPresent())
                .toList();
    }

    /**
     * Returns the schedule for a user who may see only some clusters, with every total computed from those clusters
     * alone. The deadline is dropped and each {@code neverBecause} is replaced with {@code redactedReason}, because
     * both can reveal facts about the rest of the fleet.
     */
    public ProgramSchedule restrictTo(Predicate<ClusterName> isVisible, String redactedReason) {
        List<ClusterDates> visible = clusters.stream()
                .filter(dates -> isVisible.test(dates.cluster()))
                .map(dates -> dates.withNeverBecause(dates.neverBecause().map(reason -> Reason.of(redactedReason))))
                .toList();
        List<WaveDates> visibleWaves = new ArrayList<>();
        groupByWave(visible)
                .forEach((wave, members) ->
                        visibleWaves.add(WaveDates.of(wave, members, latest(members, ClusterDates::baselineEnd))));
        Optional<Instant> visibleBaselineEnd = latest(visible, ClusterDates::baselineEnd);
        return new ProgramSchedule(
                computedAt,
                statusOf(visible),
                visible.stream().flatMap(dates -> dates.neverBecause().stream()).findFirst(),
                endOf(visible),
                visibleBaselineEnd,
                between(visibleBaselineEnd, endOf(visible)),
                Optional.empty(),
                baseline.filter(saved -> visibleBaselineEnd.isPresent()),
                visibleWaves,
                visible);
    }

    static Map<String, List<ClusterDates>> groupByWave(List<ClusterDates> clusters) {
        return clusters.stream()
                .collect(Collectors.groupingBy(ClusterDates::wave, LinkedHashMap::new, Collectors.toList()));
    }

    static Status statusOf(List<ClusterDates> clusters) {
        if (clusters.isEmpty()) {
            return Status.EMPTY;
        }
        if (clusters.stream().anyMatch(dates -> dates.neverBecause().isPresent())) {
            return Status.NEVER_ENDS;
        }
        return clusters.stream().allMatch(dates -> dates.phase().hasEnded()) ? Status.ENDED : Status.SCHEDULED;
    }

    static Optional<Instant> endOf(List<ClusterDates> clusters) {
        return statusOf(clusters) == Status.NEVER_ENDS ? Optional.empty() : latest(clusters, ClusterDates::end);
    }

    static Optional<Duration> between(Optional<Instant> from, Optional<Instant> to) {
        return from.flatMap(
                first -> to.map(second -> Duration.ofSeconds(second.getEpochSecond() - first.getEpochSecond())));
    }

    private static Optional<Instant> latest(
            List<ClusterDates> clusters, Function<ClusterDates, Optional<Instant>> timeOf) {
        return clusters.stream().flatMap(dates -> timeOf.apply(dates).stream()).max(Instant::compareTo);
    }
}
