package io.convoy.lab.kubernetes;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.UncheckedIOException;
import org.jboss.logging.Logger;

/** Repeats a reconciliation pass on its own thread. A failed pass is logged, and the next one tries again. */
public final class ControlLoop implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(ControlLoop.class);
    private static final long PAUSE_MILLIS = 300;

    private final Thread thread;
    private volatile boolean closed;

    private ControlLoop(String name, Runnable pass) {
        this.thread = new Thread(() -> repeat(name, pass), "lab-" + name);
        thread.setDaemon(true);
    }

    public static ControlLoop start(String name, Runnable pass) {
        ControlLoop loop = new ControlLoop(name, pass);
        loop.thread.start();
        return loop;
    }

    /** Runs one part of a pass, so that its failure does not keep the other parts from running. */
    public static void attempt(String subject, Runnable action) {
        try {
            action.run();
        } catch (KubernetesClientException | LabException | UncheckedIOException e) {
            // Conflicts with other writers, and servers that are not ready yet, are routine.
            LOG.infof("%s: %s", subject, e.getMessage());
        } catch (RuntimeException e) {
            LOG.warnf(e, "%s failed", subject);
        }
    }

    private void repeat(String name, Runnable pass) {
        while (!closed) {
            attempt(name, pass);
            LabWaits.sleepMillis(PAUSE_MILLIS);
        }
    }

    /** Waits until the current pass has ended. */
    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }
}
