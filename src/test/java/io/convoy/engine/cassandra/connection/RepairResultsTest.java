package io.convoy.engine.cassandra.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import javax.management.Notification;
import org.junit.jupiter.api.Test;

class RepairResultsTest {
    private static final List<String> STARTED = List.of("IN_PROGRESS");

    @Test
    void aCommandRunsUntilItReportsItsSuccess() {
        List<String> status = RepairResults.advanceStatus(STARTED, event(7, 1, "Repair session finished"), 7);
        assertThat(status).containsExactly("IN_PROGRESS");

        assertThat(RepairResults.advanceStatus(status, event(7, 4, "Repair completed successfully"), 7))
                .containsExactly("COMPLETED", "Repair completed successfully");
    }

    @Test
    void aFailureIsFinalAndOtherCommandsAreIgnored() {
        List<String> failed = RepairResults.advanceStatus(STARTED, event(7, 2, "Some repair failed"), 7);

        assertThat(RepairResults.advanceStatus(failed, event(7, 4, "done"), 7))
                .containsExactly("FAILED", "Some repair failed");
        assertThat(RepairResults.advanceStatus(STARTED, event(70, 4, "done"), 7))
                .isEqualTo(STARTED);
    }

    private static Notification event(int command, int type, String message) {
        Notification notification = new Notification("progress", "repair:" + command, 0, message);
        notification.setUserData(Map.of("type", type));
        return notification;
    }
}
