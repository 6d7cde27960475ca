package io.convoy.engine.kafka.simulation.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.inventory.applications.ClientPatterns;
import io.convoy.inventory.model.Owner;
import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.runner.Runner;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.triggers.FiredTrigger;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Chosen;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Prints the CPU time of the runner's whole poll, with proofs, handler, watchers and the notes' JSON, for 20,000 written partitions, 500 groups
 * and 150 applications. The simulated clusters' work counts instead of Kafka's clients, and there is no database.
 */
@ExtendWith(OnVirtualTime.class)
class WholePollBenchmark {
    private static final int TOPICS = 2_000;
    private static final int PARTITIONS_PER_TOPIC = 10;
    private static final int GROUPS = 500;
    private static final int READERS = 100;
    private static final int WRITERS = 50;
    private static final int POLLS = 6;

    @Test
    void twentyThousandPartitions() {
        TwoKafkaWorld world = new TwoKafkaWorld(
                new MoveOptions(MirrorMakerPlanBuilder.STRATEGY, new Chosen(Map.of("target", "new"))), 1);
        List<Application> applications = listApplications();
        world.beans().put(ApplicationCatalog.class, name -> applications);
        world.estate.source.topics.clear();
        world.estate.source.createTopic(nameTopic(0), PARTITIONS_PER_TOPIC, 1, Map.of());
        LongMove move = new LongMove(world.beans(), world, LongMove.ALWAYS, Duration.ofMinutes(1));
        SimulatedConvoy convoy = move.convoy();
        world.listFaults(convoy);
        while (convoy.position()
                .currentSteps(TwoClusterStep.MoveApplications.class)
                .findAny()
                .isEmpty()) {
            move.pollAndWait(attempt -> assertThat(VirtualTime.since(VirtualTime.START))
                    .as(convoy.state().reason())
                    .isLessThan(Duration.ofHours(6)));
        }
        grow(world.estate.source);
        measure("warm-up", world.estate, convoy, poll -> {});
        measure("readers are asked to stop", world.estate, convoy, poll -> {});
        measure(
                "each poll releases a reader",
                world.estate,
                convoy,
                poll -> stop("reader" + poll, world.estate.source, convoy));
    }

    private static List<Application> listApplications() {
        return Stream.concat(
                        IntStream.range(0, READERS)
                                .mapToObj(index ->
                                        declare("reader" + index, List.of("reader" + index + ".*"), List.of())),
                        IntStream.range(0, WRITERS)
                                .mapToObj(index ->
                                        declare("writer" + index, List.of(), List.of("writer" + index + ".*"))))
                .toList();
    }

    private static Application declare(String name, List<String> groups, List<String> writes) {
        return new Application(
                name,
                Owner.UNKNOWN,
                Optional.empty(),
                List.of("*"),
                new ClientPatterns(groups, List.of(), List.of(), List.of(), writes, List.of(), List.of()));
    }

    private static String nameTopic(int index) {
        return "writer" + index % WRITERS + "." + index;
    }

    /** The cluster grows only at the cutover, which saves the earlier steps' time. */
    private static void grow(RecordCluster source) {
        IntStream.range(1, TOPICS)
                .forEach(index -> source.createTopic(nameTopic(index), PARTITIONS_PER_TOPIC, 1, Map.of()));
        for (int index = 0; index < TOPICS; index++) {
            ConsumerGroup group = source.getOrCreateGroup("reader" + index % READERS + "." + index % GROUPS);
            source.listLogs(nameTopic(index)).forEach(log -> group.commit(log.id, 0));
            group.assignment = Optional.of(group.commits.keySet());
        }
    }

    private static void stop(String reader, RecordCluster source, SimulatedConvoy convoy) {
        source.groups.forEach((name, group) -> {
            if (name.startsWith(reader + ".")) {
                List.copyOf(group.commits.keySet())
                        .forEach(partition -> group.commit(partition, source.getLog(partition).end));
                group.leave();
            }
        });
        JsonNotes notes = convoy.get(NoteStore.class).open(convoy.id());
        ApplicationAnswer.submit(
                notes, reader, ApplicationAnswer.Kind.DONE, "", SimulatedConvoy.OPERATOR, VirtualTime.now());
        convoy.get(NoteStore.class).save(convoy.id(), notes);
    }

    private static void measure(String situation, Estate estate, SimulatedConvoy convoy, IntConsumer beforePoll) {
        List<Long> millis = new ArrayList<>();
        for (int poll = 0; poll < POLLS; poll++) {
            estate.source
                    .listLogs()
                    .forEach(log -> log.append(Payload.of("key", String.valueOf(log.end)), RecordLog.NO_PRODUCER_ID));
            estate.worker.scheduleCopy();
            Instant next = VirtualTime.now().plusSeconds(10);
            VirtualTime.advanceTo(() -> next);
            beforePoll.accept(poll);
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            convoy.get(Runner.class).poll(new FiredTrigger(convoy.id(), "benchmark"));
            millis.add((ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1_000_000);
        }
        System.out.println(
                "BENCH " + situation + ": " + millis + " ms; " + convoy.state().reason());
    }
}
