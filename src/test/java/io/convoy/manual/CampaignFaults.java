package io.convoy.manual;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Injects and heals the faults of a campaign.
 *
 * @param endedAt when each injected fault was healed, or the end of time
 */
record CampaignFaults(OperatorShell shell, LabHosts hosts, CampaignCluster cluster, Map<Fault, Instant> endedAt) {

    CampaignFaults(OperatorShell shell, LabHosts hosts, CampaignCluster cluster) {
        this(shell, hosts, cluster, new ConcurrentHashMap<>());
    }

    /** The old machine that may be lost for good. No other fault touches it. */
    static final String EXPENDABLE_HOST = "old-3";

    /** The kinds of fault, each with its longest duration in seconds. */
    enum Kind {
        CLOSED_PORT(120),
        CUT_LINK(120),
        DELAY(15),
        ISOLATED_CONVOY(180),
        KILLED_CONVOY(0),
        CRASHED_MACHINE(75),
        LOST_MACHINE(75),
        SCHEMA_CHANGE(0);

        final Duration duration;

        Kind(int seconds) {
            duration = Duration.ofSeconds(seconds);
        }
    }

    /**
     * One fault.
     *
     * @param position the number of steps and undos after which it is due
     * @param address the machine that it hits, if it hits one
     */
    record Fault(Kind kind, int position, String address) {}

    void inject(Fault fault, int number) throws Exception {
        endedAt.put(fault, Instant.MAX);
        switch (fault.kind) {
            case CLOSED_PORT -> hosts.closePort(fault.address, cluster.replicationPort());
            case CUT_LINK -> hosts.cut(CampaignCluster.OLD_NETWORK, CampaignCluster.NEW_NETWORK);
            case DELAY -> hosts.delay(CampaignCluster.OLD_NETWORK, CampaignCluster.NEW_NETWORK);
            case ISOLATED_CONVOY -> hosts.cut("10.0.0.2", "10.2.0.0/16");
            case KILLED_CONVOY -> {
                shell.run("pid=$(cat ../pids/convoy); kill -9 $pid; while [ -e /proc/$pid/exe ]; do sleep 0.1; done");
                startConvoy();
            }
            case CRASHED_MACHINE -> hosts.crash(fault.address);
            case LOST_MACHINE -> hosts.crash(EXPENDABLE_HOST);
            case SCHEMA_CHANGE -> cluster.changeSchema(number);
        }
    }

    void heal(Fault fault, boolean hasRunEnded) {
        hosts.heal();
        endedAt.put(fault, fault.kind == Kind.LOST_MACHINE ? Instant.MAX : Instant.now());
        if (fault.kind == Kind.CRASHED_MACHINE) {
            hosts.boot(fault.address);
            cluster.restartServers(fault.address);
        } else if (fault.kind == Kind.LOST_MACHINE && !hasRunEnded) {
            shell.run("convoy node lost " + CampaignCluster.NAME + " " + EXPENDABLE_HOST);
        }
    }

    boolean wasDown(String address, Duration within) {
        return listRecent(within)
                .anyMatch(fault -> (fault.kind == Kind.CRASHED_MACHINE && fault.address.equals(address))
                        || (fault.kind == Kind.LOST_MACHINE && address.equals(CampaignCluster.OLD_NODES.get(2))));
    }

    boolean wereServersCutOff(Duration within) {
        return listRecent(within).anyMatch(fault -> fault.kind == Kind.CLOSED_PORT || fault.kind == Kind.CUT_LINK);
    }

    private Stream<Fault> listRecent(Duration within) {
        return endedAt.entrySet().stream()
                .filter(fault -> fault.getValue().isAfter(Instant.now().minus(within)))
                .map(Map.Entry::getKey);
    }

    void startConvoy() {
        shell.run(
                "convoy up >> convoy.log 2>&1 & curl --silent --fail --retry 400 --retry-delay 1 --retry-all-errors $CONVOY_URL/q/health/ready");
    }
}
