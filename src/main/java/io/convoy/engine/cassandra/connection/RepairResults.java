package io.convoy.engine.cassandra.connection;

import io.convoy.common.jmx.NotificationReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import javax.management.JMException;
import javax.management.Notification;
import org.jboss.logging.Logger;

/**
 * Keeps the results of the repairs that this process has started on one node, where the node announces them only as JMX
 * notifications. Cassandra 3.11 does so.
 */
final class RepairResults {
    private static final Logger LOG = Logger.getLogger(RepairResults.class);
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);
    private static final String IN_PROGRESS = "IN_PROGRESS";
    private static final int MAX_KEPT_COMMANDS = 1_000;

    // These are the ordinals of Cassandra's ProgressEventType.
    private static final int ERROR = 2;
    private static final int ABORT = 3;
    private static final int SUCCESS = 4;

    private final Map<Command, List<String>> statuses = new ConcurrentHashMap<>();

    /** Identifies a repair. A node numbers its commands from one again after a restart. */
    private record Command(long nodeStartMillis, int number) {}

    /** Starts a repair, follows it in the background, and returns its command number. */
    int startAndFollow(JmxNode jmx, IntSupplier start) {
        long nodeStartMillis = RequestMetrics.readStartMillis(jmx);
        NotificationReader reader = jmx.subscribe(StorageService.STORAGE_SERVICE);
        int number = 0;
        try {
            number = start.getAsInt();
            return number;
        } finally {
            Command command = new Command(nodeStartMillis, number);
            if (number != 0) {
                statuses.keySet()
                        .removeIf(old -> old.nodeStartMillis() != nodeStartMillis
                                || old.number() < command.number() - MAX_KEPT_COMMANDS);
                statuses.put(command, List.of(IN_PROGRESS));
            }
            jmx.runInBackground(() -> follow(reader, command));
        }
    }

    /** Returns a status in the format of {@link NodeCapabilities#readRepairStatus}. */
    List<String> findStatus(long nodeStartMillis, int number) {
        return statuses.getOrDefault(new Command(nodeStartMillis, number), List.of());
    }

    private void follow(NotificationReader reader, Command command) {
        try (reader) {
            while (isInProgress(command)) {
                for (Notification notification : reader.fetch(FETCH_TIMEOUT)) {
                    statuses.computeIfPresent(
                            command, (ignored, status) -> advanceStatus(status, notification, command.number()));
                }
            }
        } catch (IOException | JMException e) {
            LOG.debugf("Convoy no longer receives notifications about repair %s: %s", command, e.toString());
        } finally {
            if (isInProgress(command)) {
                statuses.remove(command);
            }
        }
    }

    private boolean isInProgress(Command command) {
        List<String> status = statuses.get(command);
        return status != null && status.get(0).equals(IN_PROGRESS);
    }

    /** Returns the status of a command after a notification, which may be about another command. */
    static List<String> advanceStatus(List<String> status, Notification notification, int number) {
        if (!status.get(0).equals(IN_PROGRESS)
                || !("repair:" + number).equals(notification.getSource())
                || !(notification.getUserData() instanceof Map<?, ?> progress)
                || !(progress.get("type") instanceof Integer type)) {
            return status;
        }
        String message = String.valueOf(notification.getMessage());
        return switch (type) {
            case SUCCESS -> List.of("COMPLETED", message);
            case ERROR, ABORT -> List.of("FAILED", message);
            default -> status;
        };
    }
}
