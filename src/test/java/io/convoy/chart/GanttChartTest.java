package io.convoy.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.WaveState;
import io.convoy.program.times.Span;
import io.convoy.wave.timeline.Timeline;
import io.convoy.wave.timeline.Timeline.Bar;
import io.convoy.wave.timeline.Timeline.Lane;
import io.convoy.wave.timeline.Timeline.Outcome;
import io.convoy.wave.timeline.Timeline.Progress;
import io.convoy.wave.timeline.Timeline.Wave;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

class GanttChartTest {

    private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");

    @Test
    void everyProgressIsDrawnInAWayOfItsOwnAndTheChartIsXml() throws Exception {
        Timeline timeline = timeline(
                "first",
                bar("moved", Progress.MOVED, -48, -24),
                bar("moving", Progress.MOVING, -2, 10),
                bar("stuck", Progress.NEEDS_ATTENTION, -5, 20),
                bar("next", Progress.EXPECTED, 12, 40));

        String svg = chart(timeline, Duration.ofDays(3));

        assertThat(svg).contains("g-moved", "g-moving", "g-needs-attention", "g-expected", "g-whisker", "g-now");
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(svg)));
    }

    @Test
    void namesAndReasonsOfPeopleAreEscaped() {
        Lane freeze = new Lane(
                "<script>alert(1)</script>",
                Optional.of("team=\"a\""),
                Optional.of("</title><img src=x onerror='alert(2)'>"),
                List.of(new Span(NOW, NOW.plusSeconds(80_000))));
        Timeline timeline = new Timeline(
                NOW,
                Optional.of(NOW),
                Outcome.UNKNOWN,
                List.of(wave("<b>one</b>", List.of())),
                List.of(freeze),
                List.of(freeze),
                List.of());

        assertThat(chart(timeline, Duration.ofDays(3)))
                .doesNotContain("<script", "<img", "<b>")
                .contains("&lt;script&gt;", "&lt;b&gt;one");
    }

    @Test
    void aWaveThatIsNotOpenIsOneLine() {
        Timeline timeline = timeline("first", bar("moving", Progress.MOVING, -2, 10));

        String svg = GanttChart.render(
                timeline,
                new GanttView(new Span(NOW, NOW.plusSeconds(9_000)), ZoneOffset.UTC, name -> false, name -> name));

        assertThat(svg).contains("0/1").doesNotContain(">moving<");
    }

    @ParameterizedTest
    @CsvSource({
        "PT10H, 17:00, Friday 18 December 2026",
        "P3D, 12:00, Fri 18 Dec",
        "P20D, Sat 19, December 2026",
        "P120D, 21 Dec, December 2026",
        "P700D, Jan, 2027",
        "P9000D, 2030, 2030"
    })
    void marksAreAsCloseAsTheirLabelsAllow(String length, String label, String above) {
        TimeAxis axis = new TimeAxis(span(length), ZoneId.of("Europe/Berlin"), 200, 980);

        assertThat(axis.ticks()).hasSizeBetween(5, 30).anySatisfy(mark -> assertThat(mark.label())
                .isEqualTo(label));
        assertThat(axis.ticks()).extracting(TimeAxis.Tick::heading).contains(above);
    }

    private static Span span(String length) {
        return new Span(NOW, NOW.plus(Duration.parse(length)));
    }

    private static String chart(Timeline timeline, Duration around) {
        Span span = new Span(NOW.minus(around), NOW.plus(around));
        return GanttChart.render(timeline, new GanttView(span, ZoneOffset.UTC, name -> true, name -> "/ui/" + name));
    }

    private static Timeline timeline(String wave, Bar... bars) {
        return new Timeline(
                NOW,
                Optional.of(NOW),
                Outcome.UNKNOWN,
                List.of(wave(wave, List.of(bars))),
                List.of(),
                List.of(),
                List.of());
    }

    private static Wave wave(String name, List<Bar> bars) {
        Outcome end = new Outcome(Optional.of(NOW.plusSeconds(90_000)), Optional.of(NOW.plusSeconds(120_000)));
        return new Wave(name, WaveState.STARTED, end, bars);
    }

    private static Bar bar(String name, Progress progress, int from, int to) {
        Instant end = NOW.plus(Duration.ofHours(to));
        return new Bar(
                new ClusterName(name),
                progress,
                Optional.of(NOW.plus(Duration.ofHours(from))),
                new Outcome(Optional.of(end), Optional.of(end.plusSeconds(to > 0 ? 7_200 : 0))),
                Optional.empty(),
                Optional.of(end.minusSeconds(3_600)),
                true,
                false,
                Optional.empty());
    }
}
