package io.convoy.reporting.customer;

import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.run.OperatorRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a run needs now from the reader's own applications.
 *
 * @param rows the rows of the board for which the reader may answer
 * @param request what the run's step asks of the operator
 */
public record OwnerTasks(List<Application> applications, List<ApplicationRow> rows, Optional<OperatorRequest> request) {

    private static final String GROUP = "group:";

    Optional<String> findStatus() {
        if (hasRow(ApplicationStatus.State.ASKED)) {
            return Optional.of(CustomerCluster.ANSWER_AWAITED);
        }
        if (!listTasks().isEmpty()) {
            return Optional.of("Waiting for your consumers");
        }
        return hasRow(ApplicationStatus.State.ANSWERED) ? Optional.of("Checking your application") : Optional.empty();
    }

    private boolean hasRow(ApplicationStatus.State state) {
        return rows.stream().anyMatch(row -> row.state() == state);
    }

    List<CustomerTask> listTasks() {
        return Stream.concat(
                        rows.stream()
                                .filter(row -> row.state() == ApplicationStatus.State.ASKED)
                                .map(OwnerTasks::toTask),
                        request.stream().flatMap(this::listGroupTasks))
                .toList();
    }

    private static CustomerTask toTask(ApplicationRow row) {
        return new CustomerTask(
                CustomerTask.TaskTiming.NOW,
                Optional.empty(),
                (row.rehearsal() ? "Rehearsal: change nothing, but answer for " : "Do this, then answer for ")
                        + row.application(),
                row.question().orElseThrow().text(),
                Optional.of("/ui/my-clusters?cluster=" + row.cluster() + "#board"));
    }

    /** A group can hold the run up without a question, for example while it lags or still reads the source. */
    private Stream<CustomerTask> listGroupTasks(OperatorRequest asked) {
        String title = asked.title()
                .filter(planned -> asked.need() == OperatorRequest.Need.ACTION)
                .orElse("Check the consumers for which the move waits");
        return asked.listObjections().stream()
                .filter(objection -> objection.name().startsWith(GROUP)
                        && applications.stream().anyMatch(application -> application
                                .clients()
                                .hasGroup(objection.name().substring(GROUP.length()))))
                .map(objection -> new CustomerTask(
                        CustomerTask.TaskTiming.NOW,
                        Optional.empty(),
                        title,
                        "Group " + objection.name().substring(GROUP.length()) + ": " + objection.detail(),
                        Optional.empty()));
    }
}
