package io.convoy.engine.kafka.simulation;

import com.google.common.collect.Streams;
import io.convoy.engine.kafka.model.EnsembleConfig;
import io.convoy.simulation.StandIns;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** A session with a server of a {@link VirtualZooKeeper}. It has the methods that Convoy calls. */
@SuppressWarnings({"try", "UnsynchronizedOverridesSynchronized"})
final class VirtualZooKeeperClient extends ZooKeeperAdmin {

    private ZooKeeperPorts ports;
    private Machine server;
    private Set<String> ephemeralPaths;

    @SuppressWarnings("NullAway") // It is never called.
    private VirtualZooKeeperClient() throws IOException {
        super("", 0, event -> {});
    }

    /** Creates a client without a constructor, because each of ZooKeeper's starts threads and connects. */
    static ZooKeeper open(ZooKeeperPorts ports, Machine server) {
        try {
            Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
            unsafe.setAccessible(true);
            VirtualZooKeeperClient client = (VirtualZooKeeperClient)
                    StandIns.call(unsafe.get(null), "allocateInstance", VirtualZooKeeperClient.class);
            client.ports = ports;
            client.server = server;
            client.ephemeralPaths = new TreeSet<>();
            return client;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The JVM cannot allocate a client", e);
        }
    }

    @Override
    public void sync(String path, AsyncCallback.VoidCallback callback, Object context) {
        callback.processResult(KeeperException.Code.OK.intValue(), path, context);
    }

    @Override
    public byte[] getData(String path, boolean watch, Stat stat) throws KeeperException {
        Optional<String> text = path.equals(ZooDefs.CONFIG_NODE)
                ? ports.describeMembers(server)
                : Optional.of("{\"id\":\"" + VirtualKafka.CLUSTER_ID + "\"}")
                        .filter(id -> listPaths().anyMatch(path::equals));
        return text.orElseThrow(KeeperException.NoNodeException::new).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public @Nullable Stat exists(String path, boolean watch) {
        return listPaths().anyMatch(path::equals) ? new Stat() : null;
    }

    @Override
    public List<String> getChildren(String path, boolean watch) {
        String prefix = path.equals("/") ? path : path + "/";
        return listPaths()
                .filter(other -> other.startsWith(prefix))
                .map(other -> other.substring(prefix.length()))
                .filter(name -> !name.contains("/"))
                .toList();
    }

    private Stream<String> listPaths() {
        return Streams.concat(
                Stream.of("/zookeeper"),
                ports.zooKeeper().read(server).paths().stream(),
                ports.zooKeeper().kafka.live.stream().map(id -> VirtualZooKeeper.CHROOT + "/brokers/ids/" + id));
    }

    @Override
    public List<ACL> getACL(String path, Stat stat) {
        return ZooDefs.Ids.OPEN_ACL_UNSAFE;
    }

    /** Convoy sets data only with an impossible version, to test its rights. */
    @Override
    public Stat setData(String path, byte[] data, int version) throws KeeperException {
        throw new KeeperException.BadVersionException();
    }

    @Override
    public String create(String path, byte[] data, List<ACL> acl, CreateMode mode) throws KeeperException {
        if (mode.isEphemeral()) {
            ephemeralPaths.add(path);
        }
        send("creates " + path, () -> ports.zooKeeper().write(server, paths -> paths.add(path)));
        return path;
    }

    @Override
    public void delete(String path, int version) throws KeeperException {
        send("deletes " + path, () -> ports.zooKeeper().write(server, paths -> paths.remove(path)));
    }

    /** Convoy's batches consist of deletions. */
    @Override
    public void multi(Iterable<Op> operations, AsyncCallback.MultiCallback callback, Object context) {
        KeeperException.Code code = KeeperException.Code.OK;
        try {
            for (Op operation : operations) {
                delete(operation.getPath(), -1);
            }
        } catch (KeeperException e) {
            code = e.code();
        }
        callback.processResult(code.intValue(), null, context, List.of());
    }

    @Override
    public byte[] reconfigure(
            @Nullable String joining, @Nullable String leaving, String members, long fromConfig, Stat stat)
            throws KeeperException {
        VirtualZooKeeper.Ensemble ensemble = ports.zooKeeper().getEnsemble(server);
        if (fromConfig != ensemble.configVersion) {
            throw new KeeperException.BadVersionException();
        }
        Map<Integer, String> voters = new TreeMap<>(ensemble.voters);
        voters.putAll(
                EnsembleConfig.parse(Objects.requireNonNullElse(joining, "")).servers());
        voters.keySet().removeIf(id -> id.toString().equals(leaving));
        if (2
                        * ports.zooKeeper()
                                .listServing(ensemble)
                                .filter(member -> voters.containsKey(member.id))
                                .count()
                <= voters.size()) {
            throw new KeeperException.NewConfigNoQuorum();
        }
        send(
                "gives the votes to " + voters.keySet(),
                () -> ports.zooKeeper().kafka.change(() -> {
                    ensemble.voters.clear();
                    ensemble.voters.putAll(voters);
                    ensemble.configVersion++;
                }));
        return new byte[0];
    }

    private void send(String description, Runnable change) throws KeeperException {
        if (ports.link().isOpen()) {
            change.run();
            if (ports.link().acknowledge(description + " at " + server)) {
                return;
            }
        }
        throw new KeeperException.ConnectionLossException();
    }

    @Override
    public void close() {
        if (!ephemeralPaths.isEmpty()) {
            ports.zooKeeper().write(server, paths -> paths.removeAll(ephemeralPaths));
        }
    }
}
