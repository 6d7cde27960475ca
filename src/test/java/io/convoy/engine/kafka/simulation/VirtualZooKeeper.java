package io.convoy.engine.kafka.simulation;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The old ZooKeeper ensemble, and the one that new servers form if their files no longer name the old servers. A server that
 * reaches its leader is up to date. The brokers are assumed to write between any two events, so every other server is behind.
 */
final class VirtualZooKeeper implements MetadataService {

    static final String CHROOT = "/events";

    private static final String STRAY_PATH = "/stray";

    /** The content of a data directory. */
    record Snapshot(long zxid, Set<String> paths) {}

    /** The servers that elect one leader. */
    static final class Ensemble {
        /** The {@code server.N} entries of the voters. */
        final Map<Integer, String> voters = new TreeMap<>();

        long configVersion = 1;
        Optional<Machine> leader = Optional.empty();
    }

    final Ensemble original = new Ensemble();
    final Ensemble fork = new Ensemble();
    final VirtualKafka kafka;
    final String version;

    /** The znodes that their owners have created and not deleted. */
    final Set<String> ownedPaths = new TreeSet<>(List.of(CHROOT, CHROOT + "/cluster", CHROOT + "/cluster/id"));

    /** Whether another application uses the new servers. It creates a znode as soon as they have forked. */
    boolean hasStrayClient;

    private final Map<Machine, Snapshot> disks = new LinkedHashMap<>();
    private long acknowledgedZxid;
    private Optional<String> staleRead = Optional.empty();

    VirtualZooKeeper(VirtualKafka kafka, String version) {
        this.kafka = kafka;
        this.version = version;
    }

    void addOldServer(int id, String address) {
        Machine server =
                new Machine(id, address, false, Map.of("tickTime", "2000", "initLimit", "10", "syncLimit", "5"));
        original.voters.put(id, "%1$s:2888:3888:participant;%1$s:2181".formatted(address));
        disks.put(server, new Snapshot(0, new TreeSet<>(ownedPaths)));
        kafka.addMachine(server);
    }

    Stream<Machine> listServers() {
        return kafka.network.machines.values().stream().filter(Machine::isZooKeeper);
    }

    Ensemble getEnsemble(Machine server) {
        return !server.isNew || server.settings.containsKey("server.1") ? original : fork;
    }

    boolean hasLeader(Machine server) {
        return getEnsemble(server)
                .leader
                .filter(leader -> kafka.network.areConnected(leader, server))
                .isPresent();
    }

    Stream<Machine> listServing(Ensemble ensemble) {
        return listServers().filter(server -> getEnsemble(server).equals(ensemble) && hasLeader(server));
    }

    Snapshot read(Machine server) {
        return disks.getOrDefault(server, new Snapshot(0, Set.of()));
    }

    void write(Machine server, Consumer<Set<String>> change) {
        Set<String> paths = new TreeSet<>(read(server).paths());
        change.accept(paths);
        broadcast(getEnsemble(server), new Snapshot(read(server).zxid(), paths));
    }

    private void broadcast(Ensemble ensemble, Snapshot snapshot) {
        listServing(ensemble).forEach(server -> disks.put(server, snapshot));
    }

    @Override
    public void elect() {
        listServers()
                .filter(server -> getEnsemble(server).equals(fork))
                .forEach(server -> server.settings.forEach((key, entry) -> {
                    if (key.startsWith("server.")) {
                        fork.voters.put(Integer.valueOf(key.substring("server.".length())), entry);
                    }
                }));
        electIn(original);
        electIn(fork);
        if (hasStrayClient && fork.leader.isPresent() && ownedPaths.add(STRAY_PATH)) {
            write(fork.leader.get(), paths -> paths.add(STRAY_PATH));
        }
    }

    void removeStrayClient() {
        hasStrayClient = false;
        ownedPaths.remove(STRAY_PATH);
        fork.leader.ifPresent(leader -> write(leader, paths -> paths.remove(STRAY_PATH)));
    }

    private void electIn(Ensemble ensemble) {
        List<Machine> electable = kafka.network.listElectable(
                listServers()
                        .filter(server -> getEnsemble(server).equals(ensemble) && isVoter(server))
                        .toList(),
                ensemble.voters.size());
        ensemble.leader = ensemble.leader.filter(electable::contains).or(() -> electable.stream()
                .max(Comparator.comparingLong(server -> read(server).zxid())));
        ensemble.leader.map(this::read).ifPresent(latest -> {
            boolean isUsed = listServing(ensemble)
                    .anyMatch(server -> listClients(server).findAny().isPresent());
            if (isUsed && latest.zxid() < acknowledgedZxid) {
                staleRead = Optional.of(
                        "the brokers use " + listServing(ensemble).toList() + ", which lack their latest writes");
            }
            broadcast(ensemble, isUsed ? new Snapshot(++acknowledgedZxid, latest.paths()) : latest);
        });
    }

    Stream<Machine> listClients(Machine server) {
        return kafka.brokers.values().stream().filter(broker -> isClientOf(broker, server));
    }

    private boolean isClientOf(Machine broker, Machine server) {
        return kafka.network.areConnected(broker, server)
                && broker.settings.getOrDefault("zookeeper.connect", "").contains(server.address + ":");
    }

    @Override
    public boolean isServing(Machine broker) {
        return listServers().anyMatch(server -> hasLeader(server) && isClientOf(broker, server));
    }

    @Override
    public boolean isVoter(Machine machine) {
        return machine.isZooKeeper() && getEnsemble(machine).voters.containsKey(machine.id);
    }

    /** Describes metadata or another application's znode that is gone. */
    Optional<String> findLoss() {
        return staleRead.or(() -> ownedPaths.stream()
                .filter(path ->
                        listServers().noneMatch(server -> read(server).paths().contains(path)))
                .findFirst()
                .map(path -> "no server has " + path));
    }
}
