package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.ActiveGroups;
import io.convoy.engine.kafka.clients.BrokerMetricsReader;
import io.convoy.engine.kafka.clients.ClientNames;
import io.convoy.engine.kafka.clients.ClientSampler;
import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.migration.execution.gates.ClientArrivalProbe;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.KafkaStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Proves a shared cluster's clients: each has restarted and has sent nothing to an old broker, and no group or topic has lost its clients. */
@Singleton
final class BootstrapArrivalProbe implements ClientArrivalProbe {

    private static final NoteKey<WrittenTopics> KEY =
            new NoteKey<>("kafka-clients/written-topics", WrittenTopics.class);

    private final ClientSampler sampler;

    /** The run note with the topics of the producers that have written during the cutover, before and after their restarts. */
    record WrittenTopics(List<String> before, List<String> after) {}

    BootstrapArrivalProbe(KafkaConnections connections, BrokerMetricsReader metricsReader) {
        this.sampler = ClientSampler.of(connections, metricsReader);
    }

    @Override
    public boolean appliesTo(Position position) {
        return position.allSteps(KafkaStep.LeaveClients.class).findAny().isPresent();
    }

    /** The cutover's handler ends its step itself. The evidence only answers for applications that are proven. */
    @Override
    public Optional<String> observe(Position position, StepContext context) {
        Optional<ClientWatch> watch = position.findClientGate().flatMap(gate -> ClientWatch.find(context.notes()));
        watch.ifPresent(found -> context.notes().put(KEY, addTopics(found, context.notes())));
        return watch.filter(found -> found.listFailures().isEmpty()
                        && found.listRemaining(ClientNames.listWaived(context)).stream()
                                .noneMatch(ClientObservation::isNotRestarted))
                .map(found -> "No client from before the cutover is seen");
    }

    @Override
    public List<String> listUnproven(Position position, StepContext context) {
        KafkaStep.LeaveClients step =
                position.allSteps(KafkaStep.LeaveClients.class).findFirst().orElseThrow();
        Set<String> waived = ClientNames.listWaived(context);
        ClientWatch watch = ClientWatch.find(context.notes()).orElseThrow();
        List<ClientWatch> readings = new ArrayList<>(List.of(watch));
        if (position.currentSteps(GeneralStep.PointOfNoReturn.class).findAny().isPresent()) {
            // This reading is not stored, because the guard of the old brokers compares with the cutover's.
            watch = watch.update(
                    sampler.sampleClients(context.cluster(), step.brokers(), true),
                    waived,
                    Duration.ZERO,
                    context.now());
            readings.add(watch);
        }

        Set<String> unproven = new TreeSet<>();
        for (ClientWatch reading : readings) {
            ClientList.of(reading).statuses().forEach((name, status) -> {
                if (status != ClientList.Status.RESTARTED && !waived.contains(name)) {
                    unproven.add("client " + name
                            + (status == ClientList.Status.UNKNOWN
                                    ? " may have the old bootstrap list"
                                    : " has not restarted"));
                }
            });
            if (!reading.listFailures().isEmpty()) {
                unproven.add("the brokers do not show all clients");
            }
        }
        ActiveGroups.listVanished(
                        context.notes(), watch.members().present().stream().map(MemberWatch.TrackedMember::member))
                .stream()
                .filter(group -> !StepObjections.isOverruled(context, group))
                .forEach(group -> unproven.add(group.name() + " has no members"));
        WrittenTopics topics = addTopics(watch, context.notes());
        topics.before().stream()
                .filter(topic -> !topics.after().contains(topic))
                .forEach(topic -> unproven.add("no restarted producer writes to " + topic));
        if (topics.after().isEmpty() && watch.members().present().isEmpty()) {
            unproven.add("no client is seen working");
        }
        return List.copyOf(unproven);
    }

    private static WrittenTopics addTopics(ClientWatch watch, RunNotes notes) {
        WrittenTopics known = notes.find(KEY).orElse(new WrittenTopics(List.of(), List.of()));
        return new WrittenTopics(
                merge(known.before(), watch.producers().findNotRestarted()),
                merge(known.after(), watch.producers().findNew()));
    }

    private static List<String> merge(List<String> known, Stream<ProducerTrace> producers) {
        return Stream.concat(known.stream(), producers.flatMap(trace -> trace.topics().orElse(List.of()).stream()))
                .distinct()
                .sorted()
                .toList();
    }
}
