package io.convoy.engine.kafka.simulation.twoclusters;

import java.util.Map;
import java.util.Optional;

/** The machine of a broker or of a MirrorMaker worker. */
final class Machine {

    final String address;
    final String rack;
    final Outage outage = new Outage();
    final Outage startup = new Outage();

    Map<String, String> settings;
    Optional<String> mark = Optional.empty();
    boolean isStopped;

    /** Whether Convoy has deleted it, or stopped it for good. */
    boolean isRetired;

    Machine(String address, String rack, Map<String, String> settings) {
        this.address = address;
        this.rack = rack;
        this.settings = settings;
    }

    boolean isRunning() {
        return !isStopped && outage.isOver() && startup.isOver();
    }
}
