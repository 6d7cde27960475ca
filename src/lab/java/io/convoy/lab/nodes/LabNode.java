package io.convoy.lab.nodes;

import io.convoy.lab.files.FileGuard;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.files.Pause;
import io.convoy.lab.files.StoredFile;
import io.convoy.lab.servers.ServerKind;
import io.convoy.lab.servers.ServerLook;
import io.convoy.lab.software.ServerSoftware;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * A handle to one node of a lab. All state is on disk, so any process can hold a handle, regardless of which process
 * started the node.
 */
public final class LabNode {

    private static final Logger LOG = Logger.getLogger(LabNode.class);
    private static final Duration POLITE_END = Duration.ofSeconds(10);
    private static final long LOOK_AGAIN_MILLIS = 250;

    private final NodeDescription description;
    private final NodeDirectory directory;
    private final ServerProcess process;
    private final ServerKind kind;
    private final ServerLook look;

    LabNode(NodeDescription description, NodeDirectory directory) {
        this.description = description;
        this.directory = directory;
        this.process = new ServerProcess(directory);
        this.kind = ServerKind.of(description);
        this.look = kind.look(description);
    }

    public String name() {
        return description.node();
    }

    public String address() {
        return description.address();
    }

    public NodeDescription description() {
        return description;
    }

    NodeDirectory directory() {
        return directory;
    }

    ServerProcess process() {
        return process;
    }

    /** Returns the process id while the process is running or suspended. */
    public Optional<Long> pid() {
        return process.find().map(ProcessHandle::pid);
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    /** Returns whether the node serves clients and is a full member of its cluster. */
    public boolean isReady() {
        return isRunning() && look.isReady();
    }

    /** Describes what the node is still doing during startup, or returns empty once there is nothing to wait for. */
    Optional<String> comingUp() {
        return look.comingUp();
    }

    /** Launches the node with its existing data unless it is running. The method returns before the node is ready. */
    public void start(ServerSoftware software) {
        FileGuard.holding(directory.path(), () -> start(software, 1));
    }

    /**
     * Launches the node like {@link #start(ServerSoftware)}, for a caller that already holds the lock on the node's
     * directory.
     */
    void start(ServerSoftware software, int attempt) {
        if (process.isAlive()) {
            return;
        }
        LoopbackAddresses.requireFree(name(), address(), kind.ports());
        directory.create();
        StoredFile.replace(directory.description(), description);
        ProcessHandle started =
                process.start(kind.command(description, directory, software, software.sharing()), attempt);
        LOG.infof("Started %s on %s as process %s", directory.label(), address(), started.pid());
    }

    /**
     * Waits until the node is ready. If the node dies or the timeout expires, the exception includes the end of its
     * log.
     */
    public void awaitReady(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!look.isReady()) {
            if (!process.isAlive()) {
                throw new LabException(
                        "%s ended before it was ready:%n%s".formatted(directory.label(), directory.lastWords()));
            }
            if (System.nanoTime() > deadline) {
                throw new LabException("%s was not ready after %ds (%s):%n%s"
                        .formatted(
                                directory.label(),
                                limit.toSeconds(),
                                look.comingUp().orElse("it is up"),
                                directory.lastWords()));
            }
            Pause.millis(LOOK_AGAIN_MILLIS);
        }
        process.noteReady();
    }

    /**
     * Shuts the node down gracefully, so that its peers are notified, and kills it after ten seconds. Its data is kept.
     */
    public void stop() {
        process.terminate();
        if (!process.endsWithin(POLITE_END)) {
            process.kill();
        }
    }

    /** Kills the node, as a machine failure would. Its data is kept. */
    public void kill() {
        process.crash();
    }

    /** Suspends the process. Its connections stay open, but it does not respond. */
    public void freeze() {
        process.freeze();
    }

    public void thaw() {
        process.thaw();
    }

    /** Kills the node and deletes its files. */
    public void retire() {
        FileGuard.holding(directory.path(), this::endAndDelete);
    }

    private void endAndDelete() {
        process.kill();
        directory.delete();
    }

    @Override
    public String toString() {
        return directory.label() + " on " + address();
    }
}
