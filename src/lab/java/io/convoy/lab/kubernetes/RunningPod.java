package io.convoy.lab.kubernetes;

import java.util.Optional;

/** The local processes or threads that the {@link Kubelet} runs in place of one pod's containers. */
public interface RunningPod {

    /** A pod is pending until its containers run, and ready once it passes its readiness probe. */
    enum PodState {
        PENDING,
        RUNNING,
        READY
    }

    /** Starts whatever should run and does not, and returns the pod's state. The kubelet calls this on every pass. */
    PodState sync();

    /** Begins or continues to stop the pod, and returns true once it has stopped. */
    boolean stop();

    default Optional<String> address() {
        return Optional.empty();
    }

    /** Returns a pod that is always ready and runs nothing. */
    static RunningPod idle() {
        return new RunningPod() {
            @Override
            public PodState sync() {
                return PodState.READY;
            }

            @Override
            public boolean stop() {
                return true;
            }
        };
    }
}
