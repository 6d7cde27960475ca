package io.convoy.history.rules;

import io.convoy.base.DurationText;
import io.convoy.history.past.Act;
import io.convoy.history.past.ClusterThen;
import io.convoy.history.past.Grace;
import io.convoy.history.past.WaveThen;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a wave's pilot clusters finish and soak before its other clusters start. It applies only if the wave
 * lists its pilots by name, because the audit log does not show how a selector ordered the clusters.
 */
final class PilotRule implements Rule {

    @Override
    public String name() {
        return "pilots";
    }

    @Override
    public List<String> broken(Act act, Past past) {
        if (!act.is(Act.ADMITTED)) {
            return List.of();
        }
        return past.program().wave(act.text("wave")).stream()
                .filter(wave -> wave.inOrder() && wave.pilots() > 0)
                .filter(wave -> wave.pilots() <= wave.clusters().size())
                .flatMap(wave -> broken(act, past, wave).stream())
                .toList();
    }

    private static List<String> broken(Act act, Past past, WaveThen wave) {
        List<String> pilots = wave.clusters().stream().limit(wave.pilots()).toList();
        if (pilots.contains(act.cluster())) {
            return List.of();
        }
        Instant latest = act.at().minus(wave.clusterSoak()).plus(Grace.OF_DECISIONS);
        return pilots.stream()
                .filter(pilot -> settledSince(past, pilot)
                        .filter(since -> !since.isAfter(latest))
                        .isEmpty())
                .map(pilot -> "starts although " + pilot + ", a pilot of wave " + wave.name() + ", "
                        + settledSince(past, pilot)
                                .map(since -> "soaks until " + DurationText.formatInstant(since.plus(wave.clusterSoak())))
                                .orElse("has not ended"))
                .toList();
    }

    private static Optional<Instant> settledSince(Past past, String pilot) {
        return past.known(pilot).flatMap(ClusterThen::settledSince);
    }
}
