package io.convoy.web.api.applications;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.tokens.DeniedCallAuditor;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationList;
import io.convoy.inventory.applications.ApplicationStore;
import io.convoy.inventory.applications.ApplicationsWriter;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.ApplicationBoard;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.http.MissingPermissionException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows applications and takes answers on behalf of the caller, for the API and the console. A role applies to an
 * application if it is granted for that application or for the cluster concerned.
 */
@ApplicationScoped
public class CallerApplications {

    private static final int MAX_COMMENT_LENGTH = 500;

    private final ApplicationStore store;
    private final ApplicationBoard board;
    private final InventoryStore inventory;
    private final RunService runs;
    private final CallerIdentity caller;
    private final CallerPermissions permissions;
    private final DeniedCallAuditor denials;

    CallerApplications(
            ApplicationStore store,
            ApplicationBoard board,
            InventoryStore inventory,
            RunService runs,
            CallerIdentity caller,
            CallerPermissions permissions,
            DeniedCallAuditor denials) {
        this.store = store;
        this.board = board;
        this.inventory = inventory;
        this.runs = runs;
        this.caller = caller;
        this.permissions = permissions;
        this.denials = denials;
    }

    /** Returns the caller's applications, and those that use only clusters of the caller. */
    public ApplicationList loadVisible() {
        ApplicationList list = store.loadLatest();
        if (caller.grants().allows(Permission.APPLICATION_READ, FleetLocation.FLEET)) {
            return list;
        }
        List<ClusterName> clusters =
                inventory.listClusters().stream().map(Cluster::name).toList();
        List<Application> visible = list.applications().stream()
                .filter(application -> isGrantedFor(Permission.APPLICATION_READ, application.name())
                        || canSeeAll(clusters.stream()
                                .filter(application::usesCluster)
                                .toList()))
                .toList();
        return new ApplicationList(list.version(), ApplicationsWriter.toYaml(visible), visible);
    }

    /** Returns the applications for which the caller has a role. */
    public List<Application> listOwn() {
        return store.loadLatest().applications().stream()
                .filter(application -> isGrantedFor(Permission.APPLICATION_READ, application.name()))
                .toList();
    }

    private boolean canSeeAll(List<ClusterName> clusters) {
        return !clusters.isEmpty()
                && clusters.stream()
                        .allMatch(cluster -> permissions.hasPermission(Permission.APPLICATION_READ, cluster));
    }

    public List<ApplicationRow> listActiveRows() {
        return runs.listActive().stream()
                .sorted(Comparator.comparing(run -> run.cluster().value()))
                .flatMap(run -> listRows(run).stream())
                .toList();
    }

    public List<ApplicationRow> listRows(Run run) {
        return board.listRows(run).stream()
                .filter(row -> isAllowed(Permission.APPLICATION_READ, run.cluster(), row.application()))
                .map(row -> row.redact(permissions::redactReason))
                .toList();
    }

    public boolean canAnswer(ClusterName cluster, String application) {
        // The answer for unclaimed clients is the answer to the gate itself.
        return isAllowed(
                Application.isReserved(application) ? Permission.GATE_ANSWER : Permission.APPLICATION_ANSWER,
                cluster,
                application);
    }

    public ApplicationRow answer(RunId id, String application, AnswerRequest request) {
        if (!canAnswer(requireRun(id).cluster(), application)) {
            denials.recordDenial(
                    caller.actor(),
                    Permission.APPLICATION_ANSWER,
                    "POST /api/v1/runs/" + id + "/applications/" + application + "/answers");
            throw new MissingPermissionException(
                    Permission.APPLICATION_ANSWER, "You may answer only for your own applications");
        }
        String word = Objects.requireNonNullElse(request.answer(), ApplicationAnswer.Kind.DONE.word());
        ApplicationAnswer.Kind kind = Stream.of(ApplicationAnswer.Kind.values())
                .filter(candidate -> candidate.word().equals(word))
                .findFirst()
                .orElseThrow(() ->
                        Refusal.invalidAt("/answer", Quoted.of(word) + " is not an answer: write done or go-back"));
        String comment = Objects.requireNonNullElse(request.comment(), "").strip();
        if (comment.length() > MAX_COMMENT_LENGTH) {
            throw Refusal.invalidAt("/comment", "A comment has at most " + MAX_COMMENT_LENGTH + " characters");
        }
        return board.answer(
                        id,
                        new ApplicationBoard.Reply(application, kind, Optional.ofNullable(request.question()), comment),
                        caller.actor())
                .redact(permissions::redactReason);
    }

    Run requireRun(RunId id) {
        return runs.find(id).orElseThrow(() -> Refusal.notFound("There is no run " + id));
    }

    private boolean isAllowed(Permission permission, ClusterName cluster, String application) {
        return isGrantedFor(permission, application) || permissions.hasPermission(permission, cluster);
    }

    private boolean isGrantedFor(Permission permission, String application) {
        return !Application.isReserved(application)
                && caller.grants().allows(permission, FleetLocation.ofApplication(application));
    }
}
