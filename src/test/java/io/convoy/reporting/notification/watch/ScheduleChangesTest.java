package io.convoy.reporting.notification.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.webhook.delivery.EventType;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.scheduling.service.AgreedDate;
import io.convoy.program.scheduling.service.ClusterDates;
import io.convoy.program.scheduling.service.ProgramSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScheduleChangesTest {

    private static final Duration THREE_DAYS = Duration.ofDays(3);

    private Map<String, Instant> announced = Map.of();
    private boolean canAnnounce = true;
    private Optional<AgreedDate> agreed = Optional.empty();

    private static Instant day(int number) {
        return Instant.parse("2027-01-01T09:00:00Z").plus(Duration.ofDays(number));
    }

    /** Returns a schedule of one cluster. A negative day stands for no date. */
    private ProgramSchedule schedule(int today, Phase phase, int cutover, int end, int baselineEnd) {
        ClusterDates dates = new ClusterDates(
                new ClusterName("orders"),
                "wave",
                phase,
                Optional.empty(),
                findDay(cutover),
                Optional.empty(),
                findDay(end),
                Optional.empty(),
                findDay(baselineEnd),
                Optional.empty(),
                agreed,
                Optional.empty());
        return new ProgramSchedule(
                day(today),
                ProgramSchedule.Status.SCHEDULED,
                Optional.empty(),
                findDay(end),
                findDay(baselineEnd),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(dates));
    }

    private static Optional<Instant> findDay(int number) {
        return number < 0 ? Optional.empty() : Optional.of(day(number));
    }

    private List<ScheduleChanges.Event> checkCutover(int today, Phase phase, int cutover) {
        return remember(ScheduleChanges.ofCutovers(
                schedule(today, phase, cutover, 50, -1), dates -> canAnnounce, announced, THREE_DAYS));
    }

    private List<ScheduleChanges.Event> checkEnd(int end, int baselineEnd) {
        return remember(ScheduleChanges.ofEnds(
                schedule(0, Phase.MOVING, -1, end, baselineEnd), dates -> canAnnounce, announced, THREE_DAYS));
    }

    private List<ScheduleChanges.Event> remember(ScheduleChanges changes) {
        announced = changes.announced();
        return changes.events();
    }

    @Test
    void aCutoverIsAnnouncedOnceAndAgainWhenItMovesOrIsRetried() {
        assertThat(checkCutover(6, Phase.MOVING, 10)).isEmpty();
        assertThat(checkCutover(7, Phase.MOVING, 10))
                .containsExactly(new ScheduleChanges.Event(
                        EventType.CUTOVER_UPCOMING, "cluster:orders", Map.of("cutover", day(10).toString())));
        assertThat(checkCutover(8, Phase.MOVING, 10)).isEmpty();
        assertThat(checkCutover(8, Phase.MOVING, -1)).as("while it cannot end").isEmpty();
        assertThat(checkCutover(8, Phase.MOVING, 10)).isEmpty();
        assertThat(checkCutover(9, Phase.MOVING, 11)).hasSize(1);
        assertThat(checkCutover(10, Phase.ROLLED_BACK, -1)).isEmpty();
        assertThat(checkCutover(10, Phase.NOT_STARTED, 11)).hasSize(1);
    }

    @Test
    void aClustersDatesAreAnnouncedOnlyOnceTheyCanHappen() {
        canAnnounce = false;
        assertThat(checkEnd(30, 20)).extracting(ScheduleChanges.Event::subject).containsExactly("program");
        announced = Map.of();
        assertThat(checkCutover(9, Phase.NOT_STARTED, 10)).isEmpty();
        assertThat(checkAgreed(10, 10)).isEmpty();
        assertThat(checkAgreed(-1, 10)).as("the withdrawal of an unknown date").isEmpty();

        canAnnounce = true;
        assertThat(checkAgreed(10, 10)).containsExactly("committed");
    }

    @Test
    void smallSlipsAddUpToOneAnnouncement() {
        assertThat(checkEnd(20, -1)).isEmpty();
        assertThat(checkEnd(22, -1)).isEmpty();
        assertThat(checkEnd(-1, -1)).as("while it cannot end").isEmpty();
        assertThat(checkEnd(23, -1))
                .allMatch(event ->
                        event.details().equals(Map.of("end", day(23).toString(), "previous", day(20).toString())))
                .extracting(ScheduleChanges.Event::subject)
                .containsExactly("program", "cluster:orders");
        assertThat(checkEnd(25, -1)).isEmpty();
    }

    @Test
    void theFirstSlipIsMeasuredFromTheBaselineAndALaterOneFromAnImprovedEnd() {
        assertThat(checkEnd(30, 20)).hasSize(2);
        assertThat(checkEnd(10, 20)).hasSize(2).allMatch(event -> event.type() == EventType.DATES_CHANGED);
        assertThat(checkEnd(10, 20)).isEmpty();
        assertThat(checkEnd(13, 20)).hasSize(2);
    }

    @Test
    void eachChangeOfAnAgreedDateIsAnnouncedOnce() {
        assertThat(checkAgreed(-1, 10)).isEmpty();
        assertThat(checkAgreed(10, 10)).containsExactly("committed");
        assertThat(checkAgreed(10, -1)).as("while it cannot end").isEmpty();
        assertThat(checkAgreed(10, 10)).isEmpty();
        assertThat(checkAgreed(10, 15)).containsExactly("cutover");
        assertThat(checkAgreed(10, 15)).isEmpty();
        assertThat(checkAgreed(10, 12)).containsExactly("cutover");
        assertThat(checkAgreed(12, 12)).as("the announced delay is committed").isEmpty();
        assertThat(checkAgreed(8, 8)).containsExactly("committed");
        assertThat(checkAgreed(-1, 5)).containsExactly("withdrawn");
        assertThat(checkAgreed(-1, 5)).isEmpty();
    }

    @Test
    void theDelayOfAnAgreedCutoverIsNotAnnouncedAgainAsASlip() {
        checkAgreed(10, 15);

        assertThat(ScheduleChanges.ofEnds(schedule(0, Phase.MOVING, 15, 25, 20), dates -> true, Map.of(), THREE_DAYS)
                        .events())
                .extracting(ScheduleChanges.Event::subject)
                .containsExactly("program");
    }

    private List<String> checkAgreed(int agreedDay, int cutover) {
        agreed = findDay(agreedDay)
                .map(from ->
                        new AgreedDate(day(1), from, day(agreedDay + 1), AgreedDate.Status.ON_TIME, Optional.empty()));
        return remember(ScheduleChanges.ofAgreedDates(
                        schedule(0, Phase.NOT_STARTED, cutover, 50, -1), dates -> canAnnounce, announced))
                .stream()
                .map(event -> event.details().getOrDefault("change", ""))
                .toList();
    }
}
