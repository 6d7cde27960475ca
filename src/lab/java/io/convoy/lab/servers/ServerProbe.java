package io.convoy.lab.servers;

import java.util.Optional;

/** Checks the state of a lab server over the network. Every check times out after a few seconds. */
public interface ServerProbe {

    /** Returns whether the server serves clients and is a full member of its cluster. */
    boolean isReady();

    /** Describes what the server is still doing during startup, or returns empty once there is nothing to wait for. */
    Optional<String> describeStartup();
}
