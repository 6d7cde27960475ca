package io.convoy.lab.nodes;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.PathLocks;
import io.convoy.lab.files.ServerLaunch;
import io.convoy.lab.servers.ServerKind;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerSoftware;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;

/**
 * Provisions nodes as local processes on loopback addresses, for tests and the demo (the lab). A {@code NodeOrder}
 * specifies one node. Callers repeat a call while it returns {@code Underway}.
 *
 * <p>The state is in the lab's directory, so another process can continue the work, for example after a crash.
 */
public final class LabProvisioner implements Provisioner {

    private static final int MAX_START_ATTEMPTS = 5;
    private static final Duration SOFTWARE_WAIT = Duration.ofMillis(500);
    private static final Duration GRACEFUL_STOP_TIMEOUT = Duration.ofSeconds(5);

    private final LabHome home;
    private final LabDirectory directory;
    private final ConcurrentMap<ServerRelease, CompletableFuture<ServerSoftware>> softwareByRelease =
            new ConcurrentHashMap<>();
    private final ConcurrentMap<Path, Long> stopRequestedAtNanos = new ConcurrentHashMap<>();

    public LabProvisioner(LabHome home, Path labDirectory) {
        this.home = home;
        this.directory = new LabDirectory(labDirectory);
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        Optional<LabNode> node = directory.findNode(order.cluster().value(), order.node());
        return node.isEmpty() ? new ProvisionState.Absent() : stateOf(node.get());
    }

    /** Creates and starts the node unless it is running, after fetching its software in the background if necessary. */
    @Override
    public ProvisionState provide(NodeOrder order) {
        return ServerKind.find(order.software())
                .map(kind -> provideRelease(order, new ServerRelease(kind, order.version())))
                .orElseGet(() -> new ProvisionState.Failed(
                        "This lab runs " + ServerKind.describeSupportedSoftware() + ", not " + order.software()));
    }

    private ProvisionState provideRelease(NodeOrder order, ServerRelease release) {
        Optional<LabNode> runningNode =
                directory.findNode(order.cluster().value(), order.node()).filter(LabNode::isRunning);
        if (runningNode.isPresent()) {
            // Like a service manager, the lab ends a shutdown that hangs, so that the node can start again.
            runningNode.filter(LabProvisioner::isStopRequested).ifPresent(this::stopGracefully);
            return stateOf(runningNode.get());
        }
        CompletableFuture<ServerSoftware> preparedSoftware = softwareByRelease.computeIfAbsent(
                release,
                missingRelease -> CompletableFuture.supplyAsync(
                        () -> missingRelease.prepareSoftware(home), LabProvisioner::runInBackground));
        if (!completesQuickly(preparedSoftware)) {
            return new ProvisionState.Underway("Fetching " + release);
        }
        try {
            return startWithLock(directory.registerNode(order), preparedSoftware.join());
        } catch (CompletionException e) {
            // Forget the failure, so that the next call tries again.
            softwareByRelease.remove(release, preparedSoftware);
            return new ProvisionState.Failed(release + " could not be fetched: " + e.getMessage());
        } catch (LabException e) {
            return new ProvisionState.Failed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Waits briefly for the server's jars to be prepared, and returns whether the preparation has ended. Cached jars
     * are ready almost at once, so this wait saves the seconds until the caller's next poll.
     */
    private static boolean completesQuickly(CompletableFuture<ServerSoftware> preparedSoftware) {
        return preparedSoftware
                .handle((result, failure) -> true)
                .completeOnTimeout(false, SOFTWARE_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private static boolean isStopRequested(LabNode node) {
        return node.process().lastLaunch().filter(ServerLaunch::stopAsked).isPresent();
    }

    private static void runInBackground(Runnable task) {
        Thread thread = new Thread(task, "lab-software");
        thread.setDaemon(true);
        thread.start();
    }

    private ProvisionState startWithLock(LabNode node, ServerSoftware preparedSoftware) {
        return PathLocks.withLock(node.directory().path(), () -> startUnlessRunning(node, preparedSoftware));
    }

    private ProvisionState startUnlessRunning(LabNode node, ServerSoftware preparedSoftware) {
        Optional<ServerLaunch> failedLaunch = node.process().lastLaunch().filter(ServerLaunch::failedDuringStartup);
        int attempt = failedLaunch.map(ServerLaunch::attempt).orElse(0) + 1;
        if (node.isRunning() || attempt > MAX_START_ATTEMPTS) {
            return stateOf(node);
        }
        node.start(preparedSoftware, attempt);
        return new ProvisionState.Underway("Process started on " + node.address());
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        Optional<LabNode> node = directory.findNode(order.cluster().value(), order.node());
        node.filter(LabNode::isRunning).ifPresent(this::stopGracefully);
        node.ifPresent(found -> order.mark().ifPresent(found.directory()::writeMark));
        return readState(order);
    }

    /**
     * Requests a graceful shutdown, so that the node's peers notice at once, and kills the node if that takes too long.
     */
    private void stopGracefully(LabNode node) {
        long now = System.nanoTime();
        Path key = node.directory().path();
        long requestedAt = stopRequestedAtNanos.computeIfAbsent(key, ignored -> now);
        if (now - requestedAt > GRACEFUL_STOP_TIMEOUT.toNanos()) {
            node.process().kill();
            stopRequestedAtNanos.remove(key);
        } else {
            node.process().terminate();
        }
    }

    /** Deletes a node. A running node is first stopped gracefully, so that its peers notice at once. */
    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        Optional<LabNode> node = directory.findNode(order.cluster().value(), order.node());
        if (node.filter(LabNode::isRunning).isPresent()) {
            stopGracefully(node.get());
            return new ProvisionState.Underway("Ending");
        }
        node.ifPresent(LabNode::retire);
        return new ProvisionState.Absent();
    }

    private ProvisionState stateOf(LabNode node) {
        Optional<ServerLaunch> launch = node.process().lastLaunch();
        if (node.isRunning()) {
            return stateOfRunning(node, isStopRequested(node));
        }
        Optional<Integer> failures =
                launch.filter(ServerLaunch::failedDuringStartup).map(ServerLaunch::attempt);
        if (failures.isPresent()) {
            return stateAfterStartupFailure(node, failures.get());
        }
        stopRequestedAtNanos.remove(node.directory().path());
        return new ProvisionState.Stopped(node.address(), "", node.directory().readMark());
    }

    private static ProvisionState stateAfterStartupFailure(LabNode node, int attempts) {
        if (attempts < MAX_START_ATTEMPTS) {
            return new ProvisionState.Underway(
                    "Died before it was ready; attempt %d of %d is next".formatted(attempts + 1, MAX_START_ATTEMPTS));
        }
        return new ProvisionState.Failed("%s died %d times before it was ready; its logs are in %s. Last log lines: %s"
                .formatted(
                        node,
                        MAX_START_ATTEMPTS,
                        node.directory().logs(),
                        node.directory().readLastLogLines()));
    }

    private static ProvisionState stateOfRunning(LabNode node, boolean stopAsked) {
        if (stopAsked) {
            return new ProvisionState.Underway("Ending");
        }
        Optional<String> startupStatus = node.describeStartup();
        if (startupStatus.isPresent()) {
            return new ProvisionState.Underway(startupStatus.get());
        }
        node.process().recordReady();
        return new ProvisionState.Present(node.address());
    }
}
