package io.convoy.engine.kafka.simulation;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The machine of a broker, a KRaft controller or a ZooKeeper server. */
final class Machine {

    final int id;
    final String address;
    final boolean isNew;

    /** The configuration file. */
    Map<String, String> settings;

    /** Whether the server starts with the machine. A provisioner's stop disables it. */
    boolean isEnabled = true;

    /** The number of overlapping faults that keep the machine switched off. */
    int outages;

    /** The number of overlapping faults that cut the machine off from everything else. */
    int isolations;

    /** The controller does not notice a crash before the broker's session has expired. */
    Instant sessionEnd = Instant.MIN;

    Machine(int id, String address, boolean isNew, Map<String, String> settings) {
        this.id = id;
        this.address = address;
        this.isNew = isNew;
        this.settings = new TreeMap<>(settings);
    }

    boolean isZooKeeper() {
        return settings.containsKey("tickTime");
    }

    boolean isBroker() {
        return !isZooKeeper() && !"controller".equals(settings.get("process.roles"));
    }

    boolean isReachable() {
        return outages == 0 && isolations == 0;
    }

    boolean isResponding() {
        return isEnabled && isReachable();
    }

    @Override
    public String toString() {
        return (isZooKeeper() ? "ZooKeeper " : isBroker() ? "broker " : "controller ") + id;
    }
}
