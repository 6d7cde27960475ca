package io.convoy.engine.kafka.simulation;

import io.convoy.engine.kafka.zookeeper.SubstitutedZooKeeper;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooKeeper;

/** The client ports of a {@link VirtualZooKeeper}, as Convoy reaches them. */
record ZooKeeperPorts(VirtualZooKeeper zooKeeper, ConvoyLink link) implements SubstitutedZooKeeper.Servers {

    @Override
    public Optional<ZooKeeper> openSession(String host) {
        return reach(host).filter(zooKeeper::hasLeader).map(server -> VirtualZooKeeperClient.open(this, server));
    }

    @Override
    public String answerCommand(String host, String command) throws IOException {
        Machine server = reach(host).orElseThrow(() -> new IOException(host + " does not answer"));
        if (!zooKeeper.hasLeader(server)) {
            return "This ZooKeeper instance is not currently serving requests\n";
        }
        return switch (command) {
            case "srvr" -> "Zookeeper version: " + zooKeeper.version + "-0\nMode: " + describeMode(server);
            case "conf" -> describeSettings(server);
            case "mntr" -> describeLearners(server);
            case "cons" ->
                " /127.0.0.1:1[0](queued=0)\n"
                        + zooKeeper
                                .listClients(server)
                                .map(broker -> " /" + broker.address + ":1[1](queued=0,sid=0x1)\n")
                                .collect(Collectors.joining());
            default -> throw new AssertionError("The simulation has no command " + command);
        };
    }

    private Optional<Machine> reach(String host) {
        VirtualTime.spend(VirtualAdmin.ROUND_TRIP);
        return Optional.ofNullable(zooKeeper.kafka.network.machines.get(host))
                .filter(server -> link.isOpen() && server.isResponding());
    }

    /** A server that has lost its vote goes on following. */
    private String describeMode(Machine server) {
        if (zooKeeper.getEnsemble(server).leader.equals(Optional.of(server))) {
            return "leader";
        }
        return zooKeeper.isVoter(server) || !server.isNew ? "follower" : "observer";
    }

    private String describeSettings(Machine server) {
        return server.settings.entrySet().stream()
                        .filter(setting -> !setting.getKey().startsWith("server.")
                                && !setting.getKey().equals("peerType"))
                        .map(setting -> setting + "\n")
                        .collect(Collectors.joining())
                + "serverId=" + server.id + "\nelectionPort=3888\nquorumPort=2888\npeerType="
                + (zooKeeper.isVoter(server) ? 0 : 1) + "\n"
                + describeMembers(server).orElse("");
    }

    /** Returns the ensemble's configuration, which ZooKeeper 3.4 does not report. */
    Optional<String> describeMembers(Machine server) {
        VirtualZooKeeper.Ensemble ensemble = zooKeeper.getEnsemble(server);
        return zooKeeper.version.startsWith("3.4")
                ? Optional.empty()
                : Optional.of(ensemble.voters.entrySet().stream()
                                .map(voter -> "server." + voter + "\n")
                                .collect(Collectors.joining())
                        + "version=" + Long.toHexString(ensemble.configVersion));
    }

    private String describeLearners(Machine leader) {
        List<Machine> serving =
                zooKeeper.listServing(zooKeeper.getEnsemble(leader)).toList();
        return "zk_followers\t" + (serving.size() - 1) + "\nzk_synced_followers\t"
                + (serving.stream().filter(zooKeeper::isVoter).count() - 1);
    }
}
