package io.convoy.simulation.search;

/** The true state of a node that runs. A node without one is down, starting, isolated from everything, or gone. */
public enum NodeHealth {
    HEALTHY,
    /** It lacks the link to another running node, or to its controller. */
    CUT_OFF
}
