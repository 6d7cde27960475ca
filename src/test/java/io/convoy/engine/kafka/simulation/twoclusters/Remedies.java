package io.convoy.engine.kafka.simulation.twoclusters;

import com.google.common.base.Splitter;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.RecordSizeLimit;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunOverrides;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Trace;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/** What the operator does about Convoy's objections. A loss is accepted only where Convoy names no other way. */
record Remedies(Estate estate, Workload workload, SimulatedConvoy convoy) {

    boolean follow(String message) {
        if (message.contains("no longer renews the offsets")) {
            protectMovedOffsets();
            return true;
        }
        boolean hasActed = stopUndeclaredWriters(message);
        hasActed |= raiseSizeLimit(message);
        if (message.contains("If producers still write to " + estate.destination)
                && !convoy.get(NoteStore.class).open(convoy.id()).isComplete()) {
            estate.clients.forEach(client -> client.startProducers(estate.source, topic -> true));
            convoy.get(Trace.class).record("the operator moves the producers back");
            hasActed = true;
        }
        for (StepObjection objection : listObjections()) {
            if (resolve(objection, message)) {
                convoy.get(Trace.class)
                        .record("the operator attends to " + objection.name() + ": " + objection.detail());
                hasActed = true;
            }
        }
        if (hasActed) {
            convoy.wakeUp();
        }
        return hasActed;
    }

    private boolean raiseSizeLimit(String message) {
        Matcher advice = Pattern.compile("Raise max.message.bytes of (\\S+) to at least ([0-9]+)")
                .matcher(message);
        if (!advice.find()) {
            return false;
        }
        convoy.get(Trace.class).record("the operator follows: " + advice.group());
        List.of(estate.source, estate.destination)
                .forEach(side -> side.getTopic(advice.group(1)).overrides.put(RecordSizeLimit.KEY, advice.group(2)));
        return true;
    }

    private List<StepObjection> listObjections() {
        RunService runs = convoy.get(RunService.class);
        return runs.findRequest(runs.find(convoy.id()).orElseThrow())
                .flatMap(OperatorRequest::objections)
                .orElse(List.of());
    }

    private boolean resolve(StepObjection objection, String message) {
        int colon = objection.name().indexOf(':');
        String subject = objection.name().substring(colon + 1);
        return switch (objection.name().substring(0, colon)) {
            case "acl" -> {
                boolean hasChanged = alignAcl(subject, objection.detail());
                yield objection.detail().contains("policies") ? waive(objection) : hasChanged;
            }
            case "application" -> estate.declared.add(estate.findClient(subject).orElseThrow());
            // The topic's owner ends a purge without being asked.
            case "retention" -> !objection.detail().contains("as during a purge") && waive(objection);
            case "existing-topic" -> waive(objection);
            case "order" -> objection.detail().contains("may be out of order") && accept(objection);
            case "group" ->
                estate.findClient(subject)
                        .filter(client -> helpGroup(client, objection))
                        .isPresent();
            case "progress" -> tellOwner(subject, objection);
            case "topic" -> helpTopic(subject, objection, message);
            default -> false;
        };
    }

    private void protectMovedOffsets() {
        RecordCluster destination = estate.destination;
        destination.offsetsRetention = estate.source.offsetsRetention;
        convoy.get(Trace.class).record("the operator gives the destination the source's offsets retention");
        for (Client client : estate.clients) {
            if (client.hasGroup()
                    && client.readsFrom.contains(destination)
                    && !client.consumers.containsKey(destination)) {
                ConsumerGroup group = destination.getOrCreateGroup(client.name);
                client.reads.stream()
                        .flatMap(topic -> destination.listLogs(topic).stream())
                        .filter(log -> !group.commits.containsKey(log.id))
                        .forEach(log -> group.commit(log.id, log.start));
            }
        }
    }

    /** The operator finds such a writer only when Convoy says that its topic keeps growing. */
    private boolean stopUndeclaredWriters(String message) {
        List<Client> writers = estate.clients.stream()
                .filter(client -> client.undeclaredOutput
                        .filter(topic -> Pattern.compile("(order:|topic:|Producers still write.*)" + topic)
                                .matcher(message)
                                .find())
                        .isPresent())
                .toList();
        writers.forEach(client -> client.undeclaredOutput = Optional.empty());
        return !writers.isEmpty();
    }

    /** A broken client recovers by itself when its fault ends. */
    private boolean tellOwner(String application, StepObjection objection) {
        convoy.get(Trace.class).record("the operator tells the owner of " + application + ": " + objection.detail());
        return true;
    }

    private boolean alignAcl(String name, String detail) {
        List<String> parts = Splitter.on('/').splitToList(name);
        AclBinding acl = Authorizer.createAcl(
                parts.get(0),
                AclPermissionType.valueOf(parts.get(1)),
                AclOperation.valueOf(parts.get(2)),
                parts.get(5) + (parts.get(4).equals("PREFIXED") ? "*" : ""));
        Set<AclBinding> acls = estate.destination.authorizer.acls;
        return detail.contains("Remove it") ? acls.remove(acl) : detail.contains("Add it") && acls.add(acl);
    }

    private boolean helpGroup(Client client, StepObjection objection) {
        if (objection.detail().startsWith("has committed in " + estate.source)) {
            return estate.source.groups.remove(client.name) != null;
        }
        if (objection.detail().contains("start its consumers")) {
            return client.readsFrom.add(findClusterToLeave());
        }
        if (objection.detail().contains("stop it there")) {
            client.readsFrom.remove(
                    estate.getCluster(objection.detail().replaceFirst(".*(?:has started|members?) in (\\w+).*", "$1")));
            workload.read(client);
            return true;
        }
        if (objection.detail().contains("would skip records")
                || objection.detail().contains("check its offsets")) {
            // The manual has the operator set the offsets by hand, which a waiver keeps. The earliest skip nothing.
            client.reads.stream()
                    .flatMap(topic -> estate.destination.listLogs(topic).stream())
                    .forEach(log ->
                            estate.destination.getOrCreateGroup(client.name).commit(log.id, log.start));
            return waive(objection);
        }
        return false;
    }

    /** The owner looks the keys up in the copy, and deletes those that it has deleted before. */
    private boolean deleteKeysAgain(TopicPartition partition, String offsets) {
        boolean areDeleted = true;
        RecordLog original = estate.source.getLog(partition);
        for (long offset :
                Splitter.on(", ").splitToStream(offsets).map(Long::valueOf).toList()) {
            for (RecordLog.Entry entry :
                    estate.destination.getLog(partition).read(offset, offset + 1, IsolationLevel.READ_COMMITTED)) {
                Optional<Write> deletion = estate.writes.stream()
                        .filter(write -> write.partition.equals(partition)
                                && write.key.equals(entry.payload().key()))
                        .reduce((earlier, later) -> later)
                        .filter(write -> write.isTombstone);
                deletion.filter(write -> !original.listWrites().contains(write))
                        .ifPresent(write -> original.append(write.toPayload(), RecordLog.NO_PRODUCER_ID));
                areDeleted &= deletion.isPresent();
            }
        }
        return areDeleted;
    }

    private boolean helpTopic(String topic, StepObjection objection, String message) {
        Matcher keys = Pattern.compile("partition ([0-9]+) keeps .* at offsets ([0-9]+(, [0-9]+)*)")
                .matcher(objection.detail());
        if (keys.find() && deleteKeysAgain(new TopicPartition(topic, Integer.parseInt(keys.group(1))), keys.group(2))) {
            return true;
        }

        if (message.contains(MirrorHistory.REMEDY) && !objection.detail().startsWith("It holds records")) {
            if (convoy.state() instanceof RunState.Active active
                    && RollbackPolicy.canRollBack(convoy.position().plan(), active)) {
                convoy.submit(() -> convoy.get(RunService.class).rollBack(convoy.id(), SimulatedConvoy.OPERATOR));
                return true;
            }
            return accept(objection);
        }
        if (message.contains("copy their records there")) {
            copyBack(topic);
            return true;
        }
        if (message.contains("move the producers away") && objection.detail().contains("was written")) {
            List<Client> writers = estate.clients.stream()
                    .filter(client -> findClusterToLeave().equals(client.writesTo.get(topic)))
                    .toList();
            writers.forEach(client -> client.writesTo.put(topic, estate.getOther(findClusterToLeave())));
            return !writers.isEmpty();
        }
        return false;
    }

    /** The copies follow newer records, which the operator knows. */
    private void copyBack(String topic) {
        estate.acceptedLosses.add("order:" + topic);
        estate.clients.forEach(client -> client.startProducers(estate.source, topic::equals));
        for (RecordLog log : estate.destination.listLogs(topic)) {
            log.listWrites().stream()
                    .filter(write -> write.cluster.equals(estate.destination))
                    .forEach(write -> estate.source.getLog(log.id).append(write.toPayload(), RecordLog.NO_PRODUCER_ID));
        }
        estate.destination.deleteTopic(topic);
    }

    private RecordCluster findClusterToLeave() {
        return convoy.position().direction() == RunState.Direction.BACK ? estate.destination : estate.source;
    }

    private boolean accept(StepObjection objection) {
        estate.acceptedLosses.add(objection.name());
        if (!objection.isLoss()) {
            return waive(objection);
        }
        Position position = convoy.position();
        // The command names only the losses that are still open, and is refused until the operator has accepted them
        // all.
        Set<String> topics = new TreeSet<>();
        listObjections().stream()
                .filter(StepObjection::isLoss)
                .map(StepObjection::name)
                .filter(estate.acceptedLosses::contains)
                .forEach(topics::add);
        convoy.submit(() -> convoy.get(RunOverrides.class)
                .overrideStep(
                        convoy.id(),
                        position.plan().steps().get(position.step()).id(),
                        topics,
                        "accepted",
                        SimulatedConvoy.OPERATOR));
        return true;
    }

    private boolean waive(StepObjection objection) {
        convoy.submit(() -> convoy.get(RunOverrides.class)
                .waiveObjections(convoy.id(), Set.of(objection.name()), "checked", SimulatedConvoy.OPERATOR));
        return true;
    }
}
