package io.convoy.cli.commands;

import org.eclipse.microprofile.openapi.annotations.Operation;
import io.convoy.api.status.ClusterStatusBody;
import io.convoy.api.status.NodeStatusBody;
import io.convoy.audit.Unreadable;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Pages;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.ClusterOverview;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.HookWords;
import io.convoy.cli.output.Listing;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Watching;
import io.convoy.hooks.subscriptions.SubscriberReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code status} command, which shows the state of the whole fleet or of one cluster. */
@Command(
        name = "status",
        description = "Show every cluster with its run; or one cluster: its wave, plan, run, window, holds and nodes.",
        mixinStandardHelpOptions = true)
final class StatusCommand implements Callable<Integer> {

    private static final String WHY_NOT = "why not";

    static final List<Column> NODES = List.of(
            Column.at("node", "/name"),
            Column.at("address", "/address"),
            Column.at("datacenter", "/datacenter"),
            Column.at("rack", "/rack"),
            Column.at("lifecycle", "/lifecycle"),
            Column.by(
                    "operation",
                    node -> operation(Answers.read(node, NodeStatusBody.class).operation())),
            Column.by("available", node -> node.path("fullyAvailable").asBoolean() ? "yes" : "no"),
            Column.at(WHY_NOT, "/reason"),
            Column.at("since", "/since").onlyWide());

    @Parameters(paramLabel = "CLUSTER", arity = "0..1", defaultValue = "")
    String cluster;

    @Mixin
    Watching watching;

    @Mixin
    Session session;

    @Override
    public Integer call() {
        ConvoyClient convoy = session.convoy();
        if (cluster.isEmpty()) {
            fleet(convoy);
        } else {
            cluster(convoy);
        }
        return 0;
    }

    private void fleet(ConvoyClient convoy) {
        if (session.isForPeople()) {
            session.say(
                    setAside(convoy.getItems("/unreadable", Unreadable.class)).toList());
            session.say(
                    HookWords.ofSubscribers(Answers.readAll(Pages.all(convoy, "/subscribers"), SubscriberReport.class))
                            .toList());
        }
        watching.list(session, () -> Pages.all(convoy, Listing.CLUSTERS.path()), Listing.CLUSTERS.columns());
    }

    private void cluster(ConvoyClient convoy) {
        ClusterStatusBody status = convoy.get("/clusters/" + UrlText.of(cluster) + "/status", ClusterStatusBody.class);
        if (session.isForPeople()) {
            session.say(ClusterOverview.of(convoy, cluster));
            session.say(HookWords.ofCluster(convoy, cluster).toList());
            session.say(List.of(schemaChanges(status)));
        }
        Optional<String> shared = sharedReason(status.nodes());
        shared.ifPresent(reason -> session.say(List.of("No node is available: " + reason)));
        session.say(List.of(""));
        watching.list(
                session,
                () -> convoy.get("/clusters/" + UrlText.of(cluster) + "/status").path("nodes"),
                shared.isEmpty()
                        ? NODES
                        : NODES.stream()
                                .filter(column -> !column.title().equals(WHY_NOT))
                                .toList());
    }

    /**
     * Returns the reason why the nodes are unavailable if it is the same for all, so that it need not be repeated on
     * each line.
     */
    private static Optional<String> sharedReason(List<NodeStatusBody> nodes) {
        Set<String> reasons = nodes.stream().map(NodeStatusBody::reason).collect(Collectors.toSet());
        return reasons.size() == 1
                ? reasons.stream().filter(reason -> !reason.isEmpty()).findFirst()
                : Optional.empty();
    }

    private static Stream<String> setAside(List<Unreadable> unreadable) {
        return unreadable.stream()
                .map(one -> String.format(
                        "Convoy cannot read this and ignores it; everything else continues: %s %s: %s",
                        one.kind(), one.name(), one.reason()));
    }

    private static String schemaChanges(ClusterStatusBody status) {
        ClusterStatusBody.SchemaChanges changes = status.schemaChanges();
        return String.format(
                "Schema changes: %s (as of %s)",
                changes.allowed() ? "allowed" : "not allowed: " + changes.reason(), status.asOf());
    }

    private static String operation(NodeStatusBody.@Nullable Operation operation) {
        if (operation == null) {
            return "";
        }
        Double progress = operation.progress();
        return operation.kind() + (progress == null ? "" : String.format(" %.0f %%", progress * 100));
    }
}
