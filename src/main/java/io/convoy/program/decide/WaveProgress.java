package io.convoy.program.decide;

import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import io.convoy.program.model.Wave;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Summarises the progress of each wave, and determines the wave-level reasons for withholding its clusters. */
final class WaveProgress {

    private final Situation situation;
    private final Map<String, Count> counts = new HashMap<>();
    private final Count all = new Count();
    private Count last = all;
    private final Program program;

    /** The counts of finished, unfinished and failed clusters in one wave or in the whole program. */
    private static final class Count {
        int clusters;
        int left;
        int failed;
        int pilotsLeft;
        Instant lastEnd = Instant.MIN;
        Instant pilotsSoaked = Instant.MIN;
    }

    private WaveProgress(Program program, Situation situation) {
        this.program = program;
        this.situation = situation;
        program.waves().forEach(wave -> counts.put(wave.name(), new Count()));
    }

    static WaveProgress of(Roster roster, Situation situation) {
        WaveProgress course = new WaveProgress(roster.program(), situation);
        roster.members().forEach(course::count);
        return course;
    }

    private void count(Member member) {
        ClusterProgress standing = situation.of(member);
        // A wave's members are consecutive in the roster, so only the first needs a map lookup.
        Count wave = member.placeInWave() > 0 ? last : count(member.wave().name());
        last = wave;
        boolean pilot = member.isPilot();
        boolean ended = standing.phase().isEnded();
        wave.clusters++;
        all.clusters++;
        if (ended) {
            wave.lastEnd = later(wave.lastEnd, standing.since());
        } else {
            wave.left++;
        }
        if (standing.hasFailed()) {
            wave.failed++;
            all.failed++;
        }
        if (pilot && ended) {
            wave.pilotsSoaked =
                    later(wave.pilotsSoaked, standing.since().plus(member.wave().clusterSoaking()));
        } else if (pilot) {
            wave.pilotsLeft++;
        }
    }

    /** Returns why a whole wave is withheld: its state, its start time, a preceding wave, or too many failures. */
    Optional<WithholdReason> keeps(Wave wave) {
        WaveState state = situation.wave(wave.name()).state();
        if (state != WaveState.STARTED) {
            return Optional.of(new WithholdReason.WaveStands(wave, state));
        }
        if (wave.notBefore().filter(situation.now()::isBefore).isPresent()) {
            return Optional.of(
                    new WithholdReason.WaveBegins(wave, wave.notBefore().get()));
        }
        return wave.after().stream()
                .flatMap(first -> keepsBack(wave, first).stream())
                .findFirst()
                .or(() -> failures(wave));
    }

    private Optional<WithholdReason> keepsBack(Wave wave, String first) {
        Count before = count(first);
        if (before.left > 0) {
            return Optional.of(new WithholdReason.WaveAfter(wave, first, before.left));
        }
        Optional<Instant> soaked = program.wave(first)
                .filter(soaking -> !before.lastEnd.equals(Instant.MIN))
                .map(soaking -> before.lastEnd.plus(soaking.soaking()));
        return soaked.filter(situation.now()::isBefore)
                .map(until -> new WithholdReason.Soaking("Wave " + first, until));
    }

    /** Returns a withhold reason if the failure limit of the wave or the program is exceeded. */
    Optional<WithholdReason> failures(Wave wave) {
        Count count = count(wave.name());
        int seen = situation.wave(wave.name()).failuresBorne();
        Optional<WithholdReason> ofWave = wave.failures()
                .filter(failures -> count.failed - seen > failures.borne(count.clusters))
                .map(failures -> tooMany(count, "wave " + wave.name()));
        return ofWave.or(() -> program.failures()
                .filter(failures -> all.failed - seenInAll() > failures.borne(all.clusters))
                .map(failures -> tooMany(all, "the program")));
    }

    private int seenInAll() {
        return program.waves().stream()
                .mapToInt(wave -> situation.wave(wave.name()).failuresBorne())
                .sum();
    }

    int failed(Wave wave) {
        return count(wave.name()).failed;
    }

    private static WithholdReason tooMany(Count count, String where) {
        return new WithholdReason.TooManyFailures(count.failed + " of " + count.clusters + " clusters of " + where
                + " have failed, more than the failure limit allows: check them, then resume the wave");
    }

    /** Returns a withhold reason if the member must wait for its wave's pilots to migrate or soak. */
    Optional<WithholdReason> pilots(Member member) {
        if (member.wave().pilotCount() == 0 || member.isPilot()) {
            return Optional.empty();
        }
        Count wave = count(member.wave().name());
        if (wave.pilotsLeft > 0) {
            return Optional.of(new WithholdReason.Pilots(member.wave(), wave.pilotsLeft));
        }
        return situation.now().isBefore(wave.pilotsSoaked)
                ? Optional.of(new WithholdReason.Soaking(
                        "The last pilot of wave " + member.wave().name(), wave.pilotsSoaked))
                : Optional.empty();
    }

    private Count count(String wave) {
        return counts.computeIfAbsent(wave, name -> new Count());
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
