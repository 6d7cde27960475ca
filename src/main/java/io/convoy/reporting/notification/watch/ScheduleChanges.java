package io.convoy.reporting.notification.watch;

import io.convoy.migration.webhook.delivery.EventType;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.scheduling.service.AgreedDate;
import io.convoy.program.scheduling.service.ClusterDates;
import io.convoy.program.scheduling.service.ProgramSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of comparing the current schedule with the dates that were last announced.
 *
 * @param announced the dates to store for the next comparison, keyed by audit subject, such as {@code cluster:orders}
 * @param events the audit entries to write
 */
record ScheduleChanges(Map<String, Instant> announced, List<Event> events) {

    private static final String PROGRAM = "program";

    /** An announced cutover is announced again when it has moved by this much. */
    private static final Duration CUTOVER_TOLERANCE = Duration.ofDays(1);

    /** Suffixes of the keys under which an agreed cutover's further dates are stored. */
    private static final String START = "/start";

    private static final String EXPECTED = "/expected";

    record Event(EventType type, String subject, Map<String, String> details) {}

    /** Creates an event for each cutover that is at most {@code lead} away and has not been announced for that date. */
    static ScheduleChanges ofCutovers(
            ProgramSchedule schedule,
            Predicate<ClusterDates> canAnnounce,
            Map<String, Instant> previous,
            Duration lead) {
        ScheduleChanges changes = new ScheduleChanges(new HashMap<>(), new ArrayList<>());
        for (ClusterDates dates : schedule.clusters()) {
            String subject = subjectOf(dates);
            Optional<Instant> told = Optional.ofNullable(previous.get(subject))
                    .filter(time -> !dates.phase().hasEnded());
            // Changes of an agreed date have their own event, so its reminder is repeated only after a long delay.
            Duration tolerance = dates.agreed().isPresent() ? lead.plus(CUTOVER_TOLERANCE) : CUTOVER_TOLERANCE;
            Optional<Instant> toAnnounce = dates.cutover()
                    .filter(cutover -> canAnnounce.test(dates))
                    .filter(cutover -> !cutover.isAfter(schedule.computedAt().plus(lead)))
                    .filter(cutover -> told.filter(time -> isWithin(time, cutover, tolerance))
                            .isEmpty());
            toAnnounce.ifPresent(cutover -> changes.events.add(
                    new Event(EventType.CUTOVER_UPCOMING, subject, Map.of("cutover", cutover.toString()))));
            toAnnounce.or(() -> told).ifPresent(time -> changes.announced.put(subject, time));
        }
        return changes;
    }

    /** Creates an event when an agreed date is set, changed or withdrawn, and when its cutover moves by a day. */
    static ScheduleChanges ofAgreedDates(
            ProgramSchedule schedule, Predicate<ClusterDates> canAnnounce, Map<String, Instant> previous) {
        ScheduleChanges changes = new ScheduleChanges(new HashMap<>(), new ArrayList<>());
        for (ClusterDates dates : schedule.clusters()) {
            String subject = subjectOf(dates);
            Instant told = previous.get(subject);
            boolean isAhead = dates.cutover().isPresent() || dates.phase() == Phase.NOT_STARTED;
            if (dates.agreed().isPresent() && !dates.phase().hasEnded()) {
                Stream.of(subject, subject + START, subject + EXPECTED)
                        .filter(previous::containsKey)
                        .forEach(key -> changes.announced.put(key, previous.get(key)));
                dates.cutover()
                        .filter(cutover -> canAnnounce.test(dates))
                        .ifPresent(cutover ->
                                changes.compareAgreed(dates, dates.agreed().orElseThrow(), cutover));
            } else if (told != null && (isAhead || dates.phase() == Phase.SKIPPED)) {
                changes.events.add(new Event(
                        EventType.DATES_CHANGED, subject, Map.of("change", "withdrawn", "previous", told.toString())));
            }
        }
        return changes;
    }

    private void compareAgreed(ClusterDates dates, AgreedDate agreed, Instant cutover) {
        String subject = subjectOf(dates);
        Instant told = announced.put(subject, agreed.from());
        Instant expected = announced.getOrDefault(subject + EXPECTED, cutover);
        // A commitment to a delay that has already been announced is no further change.
        boolean isNewDate = told == null
                || !(told.equals(agreed.from()) || isWithin(expected, agreed.from(), Duration.ofMinutes(1)));
        boolean startsEarlier = dates.phase() == Phase.NOT_STARTED
                && agreed.earliestStart().isBefore(announced.getOrDefault(subject + START, Instant.MIN));
        if (isNewDate || startsEarlier || !isWithin(expected, cutover, CUTOVER_TOLERANCE)) {
            Instant start =
                    dates.start().filter(agreed.earliestStart()::isAfter).orElse(agreed.earliestStart());
            announced.put(subject + START, start);
            announced.put(subject + EXPECTED, cutover);
            events.add(new Event(
                    EventType.DATES_CHANGED,
                    subject,
                    Map.of(
                            "change",
                            isNewDate || startsEarlier ? "committed" : "cutover",
                            "start",
                            start.toString(),
                            "notBefore",
                            agreed.from().toString(),
                            "cutover",
                            cutover.toString(),
                            "previous",
                            expected.toString())));
        }
    }

    /**
     * Creates an event for each expected end date, of the migration program or of an unfinished cluster, that has
     * moved by at least {@code threshold}. The slip is measured from the date in {@code previous}. If there is none,
     * it is measured from the end date in the baseline schedule or, without a baseline, from the first end date that
     * this method saw.
     */
    static ScheduleChanges ofEnds(
            ProgramSchedule schedule,
            Predicate<ClusterDates> canAnnounce,
            Map<String, Instant> previous,
            Duration threshold) {
        ScheduleChanges changes = new ScheduleChanges(new HashMap<>(), new ArrayList<>());
        if (schedule.status() == ProgramSchedule.Status.SCHEDULED
                || schedule.status() == ProgramSchedule.Status.NEVER_ENDS) {
            changes.compareEnd(PROGRAM, schedule.end(), schedule.baselineEnd(), previous, threshold);
        }
        schedule.clusters().stream().filter(dates -> !dates.phase().hasEnded()).forEach(dates -> {
            if (dates.agreed().isPresent() && dates.cutover().isPresent()) {
                // The same change is announced as one of the agreed cutover.
                dates.end().ifPresent(end -> changes.announced.put(subjectOf(dates), end));
            } else {
                changes.compareEnd(
                        subjectOf(dates),
                        dates.end().filter(end -> canAnnounce.test(dates)),
                        dates.baselineEnd(),
                        previous,
                        threshold);
            }
        });
        return changes;
    }

    private void compareEnd(
            String subject,
            Optional<Instant> end,
            Optional<Instant> baselineEnd,
            Map<String, Instant> previous,
            Duration threshold) {
        Optional<Instant> reference =
                Optional.ofNullable(previous.get(subject)).or(() -> baselineEnd).or(() -> end);
        if (end.isEmpty() || isWithin(reference.orElseThrow(), end.get(), threshold)) {
            reference.ifPresent(time -> announced.put(subject, time));
            return;
        }
        announced.put(subject, end.get());
        String before = reference.orElseThrow().toString();
        events.add(
                end.get().isAfter(reference.orElseThrow())
                        ? new Event(
                                EventType.FORECAST_SLIPPED,
                                subject,
                                Map.of("end", end.get().toString(), "previous", before))
                        : new Event(
                                EventType.DATES_CHANGED,
                                subject,
                                Map.of("change", "end", "end", end.get().toString(), "previous", before)));
    }

    private static boolean isWithin(Instant first, Instant second, Duration tolerance) {
        return Duration.between(first, second).abs().compareTo(tolerance) < 0;
    }

    private static String subjectOf(ClusterDates dates) {
        return "cluster:" + dates.cluster();
    }
}
