package io.convoy.lab.files;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to start a node's server. It is stored before the process exists, so that the process can be found even
 * if its launcher dies immediately.
 *
 * @param id a random id, which names the file into which the new process writes its pid
 * @param mark a unique marker on the process's command line
 * @param attempt the number of launches since the node was last ready
 * @param ready whether the server became ready after this launch
 * @param stopAsked whether a stop was requested, in which case a dead process is not a failure
 * @param process the server process, or null until its pid is known
 */
public record ServerLaunch(
        String id,
        String mark,
        int attempt,
        boolean ready,
        boolean stopAsked,
        @Nullable RecordedProcess process) {

    public static ServerLaunch prepare(String node, int attempt) {
        String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        return new ServerLaunch(id, "convoy.lab.node=" + node + "/" + id, attempt, false, false, null);
    }

    @JsonIgnore
    public Optional<RecordedProcess> knownProcess() {
        return Optional.ofNullable(process);
    }

    public ServerLaunch withProcess(RecordedProcess launchedProcess) {
        return new ServerLaunch(id, mark, attempt, ready, stopAsked, launchedProcess);
    }

    ServerLaunch markReady() {
        return new ServerLaunch(id, mark, attempt, true, stopAsked, process);
    }

    ServerLaunch markStopRequested() {
        return new ServerLaunch(id, mark, attempt, ready, true, process);
    }

    /**
     * Returns whether the server never became ready and no stop was requested. Call this once the process is known to
     * be dead.
     */
    @JsonIgnore
    public boolean failedDuringStartup() {
        return !ready && !stopAsked;
    }
}
