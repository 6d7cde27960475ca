package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Patience;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.Listing;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Times;
import io.convoy.cli.output.Watching;
import io.convoy.program.decide.WaveState;
import io.convoy.wave.people.ProgramProgress.WaveSummary;
import io.convoy.wave.people.WaveCounts;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code wave} command. It lists the waves or one wave's clusters, and starts, pauses, resumes or aborts a wave.
 */
@Command(
        name = "wave",
        description = "List the waves, or the clusters of one; start, pause, resume or abort a wave.",
        mixinStandardHelpOptions = true)
final class WaveCommand implements Callable<Integer> {

    enum Act {
        LIST,
        START,
        PAUSE,
        RESUME,
        ABORT;

        /** Returns the action as it is typed on the command line. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final List<Column> CLUSTERS = List.of(
            Column.at("cluster", "/cluster"),
            Column.at("progress", "/progress"),
            Column.at("waits for", "/waitsFor/reason"),
            Column.by("until", cluster -> Times.minute(cluster.at("/waitsFor/expectedRelease"))));

    private static final Duration EVERY = Duration.ofSeconds(2);

    @Parameters(index = "0", paramLabel = "ACT", description = "${COMPLETION-CANDIDATES}")
    Act act;

    @Parameters(index = "1", paramLabel = "NAME", arity = "0..1", defaultValue = "")
    String name;

    @Option(
            names = "--wait",
            description = "Wait until all of its clusters have ended, or the remaining ones need an operator.")
    boolean wait;

    @Mixin
    Watching watching;

    @Mixin
    Session session;

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() {
        ConvoyClient convoy = session.convoy();
        String path = "/waves/" + UrlText.of(name);
        if (act == Act.LIST) {
            list(convoy, path);
            return 0;
        }
        if (name.isBlank()) {
            throw new ParameterException(spec.commandLine(), "Name the wave: ./convoy wave list shows them");
        }
        convoy.post(path + "/" + act, Map.of());
        while (true) {
            JsonNode answer = summary(convoy);
            WaveSummary wave = Answers.read(answer, WaveSummary.class);
            if (!wait || !isUnderWay(wave)) {
                session.show(answer, Listing.WAVES.columns(), words(wave).toList());
                return !wait || hasMoved(wave.counts()) ? 0 : 1;
            }
            Patience.pause(EVERY);
        }
    }

    private JsonNode summary(ConvoyClient convoy) {
        return convoy.get(Listing.WAVES.path())
                .path("items")
                .valueStream()
                .filter(wave -> Answers.read(wave, WaveSummary.class).name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("Wave " + name + " was removed from the program meanwhile"));
    }

    private void list(ConvoyClient convoy, String path) {
        if (name.isBlank()) {
            watching.list(session, () -> convoy.get(Listing.WAVES.path()).path("items"), Listing.WAVES.columns());
        } else {
            watching.list(session, () -> convoy.get(path).path("clusters"), CLUSTERS);
        }
    }

    private static boolean isUnderWay(WaveSummary wave) {
        WaveCounts counts = wave.counts();
        return counts.moving() > counts.needAttention()
                || (wave.state() == WaveState.STARTED && counts.notStarted() > counts.notApproved());
    }

    private static boolean hasMoved(WaveCounts counts) {
        return counts.succeeded() + counts.skipped() == counts.clusters();
    }

    private static Stream<String> words(WaveSummary wave) {
        WaveCounts counts = wave.counts();
        String state = String.format(
                "Wave %s is %s: of %s clusters %s have moved, %s are moving, %s have not started",
                wave.name(), wave.state(), counts.clusters(), counts.succeeded(), counts.moving(), counts.notStarted());
        return Stream.concat(
                Stream.of(state),
                wave
                        .missing()
                        .map(missing -> missing + ": ./convoy wave list " + wave.name() + " shows what each waits for")
                        .stream());
    }
}
