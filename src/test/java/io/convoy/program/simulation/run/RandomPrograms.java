package io.convoy.program.simulation.run;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.windows.AgreedCutover;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Generates small random programs with all kinds of limits, windows and holds. The same seed gives the same program.
 */
public final class RandomPrograms {

    static final Instant START_TIME = Instant.parse("2026-03-20T07:00:00Z");
    private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "America/New_York", "Australia/Sydney");

    private final SplittableRandom random;

    private RandomPrograms(long seed) {
        random = new SplittableRandom(seed);
    }

    public static Scenario of(long seed) {
        return new RandomPrograms(seed).randomScenario();
    }

    private Scenario randomScenario() {
        List<SchedulingSubject> fleet = new ArrayList<>();
        int clusters = 5 + random.nextInt(21);
        for (int number = 0; number < clusters; number++) {
            fleet.add(randomCluster(number));
        }
        Program program = ProgramSerializer.parse(randomProgramYaml()).withCutovers(randomCutovers());
        FailureModel failureModel = new FailureModel(
                random.nextInt(3) * 0.24, random.nextDouble(), Duration.ofHours(2), Duration.ofHours(20));
        RandomnessModel randomness = new RandomnessModel(
                random.nextInt(4) > 0,
                new DurationCalibration(Map.of(), List.of(), 1 + 2 * random.nextDouble()),
                failureModel);
        Scenario start = Scenario.fromStart(ProgramRoster.of(program, fleet), START_TIME, randomness);
        return new Scenario(
                start.roster(), start.schedules(), start.initialSituation(), randomInterventions(), randomness);
    }

    private SchedulingSubject randomCluster(int number) {
        Map<Dimension, Set<String>> traits = new HashMap<>();
        traits.put(Dimension.FLEET, Set.of("fleet"));
        traits.put(Dimension.KIND, Set.of(random.nextBoolean() ? "kafka" : "cassandra"));
        traits.put(
                Dimension.REGION,
                random.nextInt(4) == 0 ? Set.of("aws/r1", "aws/r2") : Set.of("aws/r" + random.nextInt(3)));
        traits.put(Dimension.TEAM, Set.of("team" + random.nextInt(5)));
        traits.put(Dimension.ZOOKEEPER, Set.of("zk" + random.nextInt(6)));
        int nodes = 3 + random.nextInt(20);
        long bytes = (1L << 30) * random.nextInt(4000);
        return TestSubjects.of(
                new ClusterName("c" + number),
                new ClusterTraits(traits),
                nodes,
                bytes,
                new GateWaits(false, number % 2 == 0));
    }

    private String randomProgramYaml() {
        StringBuilder yaml = new StringBuilder("limits: {clusters: " + (1 + random.nextInt(6)) + ", rules: [");
        maybeAppendRule(yaml, "{by: region, clusters: " + (1 + random.nextInt(3)) + "}, ");
        maybeAppendRule(yaml, "{by: team, nodes: " + (15 + random.nextInt(30)) + "}, ");
        maybeAppendRule(yaml, "{by: fleet, pastReturn: " + (1 + random.nextInt(2)) + "}, ");
        maybeAppendRule(yaml, "{by: zookeeper, clusters: 1}, ");
        maybeAppendRule(yaml, "{by: kind, only: kafka, bytesPerSecond: " + (300 + random.nextInt(900)) + "MiB}, ");
        yaml.append("{by: fleet, nodes: ").append(40 + random.nextInt(60)).append("}]}\n");
        appendWindows(yaml);
        appendWaves(yaml);
        if (random.nextInt(3) == 0) {
            yaml.append("dependencies: [{clusters: kind=cassandra, after: kind=kafka, sharing: team}]\n");
        }
        if (random.nextInt(3) == 0) {
            yaml.append("failures: {count: ").append(random.nextInt(3)).append("}\n");
        }
        yaml.append("pace: {preparation: PT1H, completion: PT")
                .append(1 + random.nextInt(5))
                .append("H}\n");
        return yaml.toString();
    }

    private void maybeAppendRule(StringBuilder yaml, String rule) {
        if (random.nextInt(3) == 0) {
            yaml.append(rule);
        }
    }

    private void appendWindows(StringBuilder yaml) {
        if (random.nextBoolean()) {
            String kind = random.nextBoolean() ? "kafka" : "cassandra";
            yaml.append("windows: [{name: w, select: 'kind=")
                    .append(kind)
                    .append("', timeZone: ")
                    .append(ZONES.get(random.nextInt(ZONES.size())))
                    .append(", from: '")
                    .append(18 + random.nextInt(5))
                    .append(":00', to: '0")
                    .append(random.nextInt(9))
                    .append(":00'}")
                    .append(
                            random.nextBoolean()
                                    ? ", {name: c, work: copy, from: '06:00', to: '17:00', select: 'kind=" + kind + "'}"
                                    : "")
                    .append("]\n");
        }
        if (random.nextInt(3) == 0) {
            yaml.append("freezes: [{name: f, timeZone: Europe/Berlin, from: 2026-03-2")
                    .append(1 + random.nextInt(5))
                    .append(", to: 2026-03-2")
                    .append(6 + random.nextInt(3))
                    .append("}]\n");
        }
    }

    private void appendWaves(StringBuilder yaml) {
        yaml.append("waves:\n- {name: one, select: 'nodes<=9', order: SMALLEST_FIRST, pilots: ")
                .append(random.nextInt(3))
                .append(", clusterSoak: PT")
                .append(random.nextInt(12))
                .append("H, soak: PT")
                .append(random.nextInt(30))
                .append("H")
                .append(random.nextInt(3) == 0 ? ", failures: {count: " + random.nextInt(2) + "}" : "")
                .append("}\n- {name: two, select: '', order: ")
                .append(random.nextBoolean() ? "LONGEST_FIRST" : "LISTED")
                .append(random.nextBoolean() ? ", after: [one]" : ", notBefore: '2026-03-21T00:00:00Z'")
                .append("}\n");
    }

    private List<Intervention> randomInterventions() {
        List<Intervention> interventions = new ArrayList<>();
        for (int number = random.nextInt(3); number > 0; number--) {
            Instant startTime = START_TIME.plusSeconds(random.nextInt(400_000));
            HoldScope scope = HoldScope.parse(List.of("program", "wave:one", "cluster:c1", "region:aws/r1")
                    .get(random.nextInt(4)));
            Instant endTime = startTime.plusSeconds(3600 + random.nextInt(200_000));
            boolean expires = random.nextBoolean();
            interventions.add(new Intervention.SetHold(
                    new Hold(scope, "simulated", expires ? Optional.of(endTime) : Optional.empty(), "ada", startTime)));
            if (!expires) {
                interventions.add(new Intervention.RemoveHold(endTime, scope));
            }
        }
        if (random.nextInt(4) == 0) {
            Instant startTime = START_TIME.plusSeconds(random.nextInt(200_000));
            interventions.add(new Intervention.PauseWave(startTime, "two"));
            interventions.add(new Intervention.ResumeWave(startTime.plusSeconds(40_000), "two"));
        }
        return interventions;
    }

    /** Half of the programs have agreed dates, some of which have passed or leave too little lead. */
    private List<AgreedCutover> randomCutovers() {
        return IntStream.range(0, random.nextBoolean() ? 0 : 1 + random.nextInt(5))
                .mapToObj(number -> new AgreedCutover(
                        new ClusterName("c" + number),
                        LocalDate.of(2026, 3, 19).plusDays(random.nextInt(14)) + (random.nextBoolean() ? "" : "T21:30"),
                        Optional.of(ZoneId.of(ZONES.get(random.nextInt(ZONES.size())))),
                        random.nextBoolean() ? Optional.empty() : Optional.of(Duration.ofHours(random.nextInt(48)))))
                .toList();
    }
}
