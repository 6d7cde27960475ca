package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Lets the clients write and read at random times, wherever their owners have pointed them. */
final class Workload {

    private static final Duration MEAN_INTERVAL = Duration.ofMinutes(3);

    /** Plans say that Convoy cannot see a producer that stays silent for longer than {@code clientsQuiet}. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(9);

    /** A lagging group is further behind than the default quiet time. */
    private static final Duration LAG = Duration.ofMinutes(25);

    private static final Duration TRANSACTION_TIME = Duration.ofSeconds(2);
    private static final int INITIAL_RECORDS = 20;
    private static final int FIRST_RECORD_BYTES = 1_500_000;
    private static final int KEYS = 24;
    private static final Duration LONGEST_ADVANCE = Duration.ofSeconds(45);
    private static final int CALLS_PER_INTERLEAVING = 8;

    private final Estate estate;
    private final RecordInvariants invariants;
    private final ClientLibrary library;
    private final Random random;
    private final Random interleaving;
    private final Set<TopicPartition> initialPartitions;

    /** When each client works next. One that has worked early is absent until that time. */
    private final Map<Client, Instant> dueWork = new HashMap<>();

    Workload(Estate estate, RecordInvariants invariants, Random random, Random interleaving) {
        this.interleaving = interleaving;
        this.initialPartitions =
                estate.source.listLogs().stream().map(log -> log.id).collect(Collectors.toSet());
        this.estate = estate;
        this.invariants = invariants;
        this.library = estate.options.library();
        this.random = random;
        estate.clients.forEach(client -> client.nextRecordBytes = FIRST_RECORD_BYTES);
        estate.clients.forEach(client -> write(client, INITIAL_RECORDS));
        estate.source.endTransactions();
        estate.clients.forEach(this::read);
    }

    void begin() {
        estate.clients.forEach(this::scheduleWork);
    }

    private void scheduleWork(Client client) {
        long delay =
                Math.min(LONGEST_INTERVAL.toMillis(), (long) (MEAN_INTERVAL.toMillis() * random.nextExponential()));
        dueWork.put(client, VirtualTime.now().plusMillis(delay));
        VirtualTime.after(Duration.ofMillis(delay), () -> {
            work(client);
            scheduleWork(client);
        });
    }

    /** May let a client act between two calls of Convoy. It does its next work a little early, so that its rate stays the same. */
    void interleave() {
        if (interleaving.nextInt(CALLS_PER_INTERLEAVING) == 0) {
            Client client = estate.clients.get(interleaving.nextInt(estate.clients.size()));
            if (dueWork.getOrDefault(client, Instant.MAX)
                    .isBefore(VirtualTime.now().plus(LONGEST_ADVANCE))) {
                work(client);
            }
        }
    }

    private void work(Client client) {
        if (dueWork.remove(client) != null) {
            read(client);
            write(client, 1);
        }
    }

    /** Sends records to each of the client's topics. A send that fails is not acknowledged, and not repeated. */
    void write(Client client, int count) {
        client.writesTo.forEach((topic, cluster) -> {
            invariants.checkWriteAccess(client, cluster, topic);
            send(client, client.name, cluster, topic, count);
        });
        client.undeclaredOutput.ifPresent(topic -> client.readsFrom.stream()
                .findFirst()
                .ifPresent(cluster -> send(client, "the undeclared writer " + client, cluster, topic, count)));
    }

    private void send(Client client, String writer, RecordCluster cluster, String topic, int count) {
        List<RecordLog> logs = cluster.listLogs(topic);
        if (logs.isEmpty()
                || !canUse(client, cluster)
                || !cluster.isAvailable()
                || !(client.isSuperUser || cluster.authorizer.allows(Client.PRINCIPAL, AclOperation.WRITE, topic))) {
            return;
        }
        for (int sent = 0; sent < count; sent++) {
            int key = random.nextInt(KEYS);
            RecordLog log = logs.get(key % logs.size());
            Write write = new Write(
                    estate.writes.size(),
                    log.id,
                    "key-" + key,
                    log.topic.isCompacted() && random.nextInt(3) == 0,
                    writer,
                    cluster);
            write.bytes = client.nextRecordBytes;
            client.nextRecordBytes = 0;
            estate.writes.add(write);
            client.workedIn.add(cluster);
            if (client.isTransactional) {
                sendInTransaction(write, log, cluster.initTransactions(client.name));
            } else {
                log.append(
                        write.toPayload(),
                        library.isIdempotent()
                                ? client.producerIds.computeIfAbsent(cluster, RecordCluster::allocateId)
                                : RecordLog.NO_PRODUCER_ID);
            }
        }
        estate.worker.scheduleCopy();
    }

    /** Some transactions are aborted at the first attempt. */
    private void sendInTransaction(Write write, RecordLog log, long producerId) {
        if (random.nextInt(5) == 0) {
            log.endTransaction(producerId);
            log.appendInTransaction(Payload.of(write.key, "aborted-" + write.id), producerId, true);
            log.endTransaction(producerId);
        }
        log.appendInTransaction(write.toPayload(), producerId, false);
        VirtualTime.after(TRANSACTION_TIME, () -> {
            log.endTransaction(producerId);
            estate.worker.scheduleCopy();
        });
    }

    /** Stops the consumers that must not run, and polls the others. */
    void read(Client client) {
        // A partition that the client discovers in both clusters at once is new in both.
        Set<TopicPartition> known = Set.copyOf(client.receivedPartitions);
        for (RecordCluster cluster : List.of(estate.destination, estate.source)) {
            if (!client.readsFrom.contains(cluster) || !canUse(client, cluster)) {
                Optional.ofNullable(client.consumers.remove(cluster)).ifPresent(GroupConsumer::close);
            } else if (cluster.isAvailable()) {
                GroupConsumer consumer = client.consumers.computeIfAbsent(
                        cluster,
                        joined -> new GroupConsumer(
                                client.isCache ? new ConsumerGroup() : joined.getOrCreateGroup(client.name),
                                library,
                                client.checkpoints));
                for (String topic : client.reads) {
                    if (cluster.authorizer.allows(Client.PRINCIPAL, AclOperation.READ, topic)) {
                        cluster.listLogs(topic)
                                .forEach(log -> poll(client, cluster, consumer, log, !known.contains(log.id)));
                    }
                }
            }
        }
    }

    private void poll(Client client, RecordCluster cluster, GroupConsumer consumer, RecordLog log, boolean isNew) {
        if (!consumer.hasPositionIn(log)) {
            Optional<Long> committed = consumer.findCommittedOffset(log);
            long position = consumer.seek(log, startsAtEarliest(client, cluster, log, committed, isNew));
            invariants.checkStart(client, cluster, log.listWritesBefore(position), committed.isPresent());
        }
        if (cluster.equals(estate.source) || client.crashLoop.isOver()) {
            client.workedIn.add(cluster);
            consumer.poll(
                            log,
                            client.lag.isOver()
                                    ? Long.MAX_VALUE
                                    : VirtualTime.now().minus(LAG).toEpochMilli())
                    .forEach(entry -> invariants.receive(client, entry));
        }
    }

    /**
     * In a new partition and after retention, the default would skip records without any move, so clients start at the earliest there.
     */
    private boolean startsAtEarliest(
            Client client, RecordCluster cluster, RecordLog log, Optional<Long> committed, boolean isNew) {
        return client.isCache
                || (cluster.equals(estate.destination) && mayRelyOnReset(client, log))
                || (isNew && !client.keepsDefaults)
                || committed.filter(offset -> offset < log.start).isPresent();
    }

    /** The offered setting must not hide a start offset that Convoy could have committed before any client moved. */
    private boolean mayRelyOnReset(Client client, RecordLog log) {
        return client.resetsToEarliest
                && (!initialPartitions.contains(log.id) || log.groupsWithGivenOffset.contains(client.name));
    }

    private boolean canUse(Client client, RecordCluster cluster) {
        return client.idleness.isOver() && (cluster.equals(estate.source) || client.cutFromDestination.isOver());
    }
}
