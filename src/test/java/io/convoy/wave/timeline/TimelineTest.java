package io.convoy.wave.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import biweekly.Biweekly;
import biweekly.ICalendar;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.times.Span;
import io.convoy.simulation.run.Program2023;
import io.convoy.simulation.run.RandomnessModel;
import io.convoy.wave.service.SimulationStart;
import io.convoy.wave.timeline.CalendarEntry.Kind;
import io.convoy.wave.timeline.Timeline.Progress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private static final Instant NOW = Instant.parse("2023-06-14T09:00:00Z");

    @Test
    void halfwayThroughSomeHaveMovedAndTheOthersAreExpected() {
        Timeline timeline = MidwayTimeline.buildAt(NOW, 10);

        assertThat(timeline.clusters().map(Timeline.Bar::progress))
                .contains(Progress.MOVED, Progress.MOVING, Progress.EXPECTED);
        assertThat(timeline.clusters()).allSatisfy(bar -> {
            assertThat(bar.start()).isPresent();
            assertThat(bar.progress() == Progress.MOVED)
                    .isEqualTo(bar.end().latest().orElseThrow().isBefore(NOW));
        });
        assertThat(timeline.clusters().filter(Timeline.Bar::critical)).isNotEmpty();
        assertThat(timeline.end().likely())
                .hasValueSatisfying(end -> assertThat(end).isAfter(NOW));
    }

    @Test
    void expectedDaysAreACalendarThatOthersCanRead() {
        Span view = new Span(NOW, NOW.plus(Duration.ofDays(30)));

        List<CalendarEntry> entries = CalendarEntry.listInRange(MidwayTimeline.buildAt(NOW, 1), view);
        ICalendar calendar = Biweekly.parse(CalendarFeed.render(entries, NOW)).first();

        assertThat(entries)
                .extracting(CalendarEntry::kind)
                .contains(Kind.START, Kind.CUTOVER, Kind.NO_RETURN, Kind.END);
        assertThat(calendar.getEvents()).hasSameSizeAs(entries);
        assertThat(calendar.getEvents().stream().map(event -> event.getUid().getValue()))
                .doesNotHaveDuplicates();
    }

    @Test
    void theTextOfAUserCannotAddPropertiesToTheCalendar() {
        String reason = "a; b, c\\d\r\nEND:VEVENT\u0007" + "\u00e4\ud83d\ude00".repeat(60);
        CalendarEntry hold = new CalendarEntry(
                Kind.HOLD, "all", Optional.empty(), Optional.empty(), new Span(NOW, NOW.plusSeconds(60)), reason);

        byte[] feed = CalendarFeed.render(List.of(hold), NOW).getBytes(StandardCharsets.UTF_8);
        String text = new String(feed, StandardCharsets.UTF_8);

        assertThat(text).contains("REFRESH-INTERVAL;VALUE=DURATION:PT1H\r\n");
        assertThat(Biweekly.parse(text).first().getEvents()).singleElement().satisfies(event -> assertThat(
                        event.getDescription().getValue())
                .isEqualTo(reason.replace("\r", "").replace('\u0007', ' ')));
    }

    @Test
    void moreClustersAtOnceEndSoonerAndTheProgramsLinesSayWhatHasChanged() {
        var program = Program2023.program();
        SimulationStart now = new SimulationStart(
                Program2023.scenario(program, RandomnessModel.DETERMINISTIC),
                Program2023.fleet(program.durationModelOrDefault()));
        var other = ProgramSerializer.parse(
                ProgramSerializer.toYaml(program).replaceFirst("clusters: \\d+", "clusters: 3"));

        Trial trial = Trial.compare(now.forecast(1), now.withProgram(other).forecast(1));

        assertThat(trial.end().later())
                .hasValueSatisfying(later -> assertThat(later).isPositive());
        assertThat(trial.changes()).extracting(change -> change.text().strip()).contains("clusters: 3");
        assertThat(trial.later()).isGreaterThan(trial.sooner());
    }
}
