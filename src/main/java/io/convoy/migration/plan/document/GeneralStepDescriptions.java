package io.convoy.migration.plan.document;

import static io.convoy.migration.plan.document.StepDescription.noCommand;
import static io.convoy.migration.plan.document.StepPhrases.code;
import static io.convoy.migration.plan.document.StepPhrases.codes;
import static io.convoy.migration.plan.document.StepPhrases.settings;

import io.convoy.common.base.DurationText;
import io.convoy.migration.plan.document.StepDescription.ClientImpact;
import io.convoy.migration.plan.document.StepDescription.ResidualRisk;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.Pretend;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.GeneralStep.Webhook;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts that describe to a plan's reviewer the steps that are not specific to one kind of cluster.
 *
 * <p>Each entry gives the step's class, the state that the step establishes, the equivalent manual command, the effect
 * on clients and the remaining risk. A {@code Pretend} step stands in for work on a simulated cluster.
 */
final class GeneralStepDescriptions {

    static final List<StepDescription<?>> ALL = List.of(
            new StepDescription<>(
                    Gate.class,
                    s -> "A person has answered yes to: " + StepPhrases.emphasis(s.question()),
                    noCommand(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    Webhook.class,
                    s -> "The webhook of " + code(s.url()) + " was asked to " + StepPhrases.literal(s.purpose())
                            + " and reported success.",
                    noCommand(),
                    new ClientImpact("Whatever the webhook does to them; Convoy does not know it."),
                    ResidualRisk.NONE),
            new StepDescription<>(
                    GeneralStep.JoinNetworks.class,
                    s -> "The move needs these TCP connections: "
                            + s.flows().stream()
                                    .map(flow -> code(flow.from()) + " to " + code(flow.to()) + " on port "
                                            + flow.port() + " (" + StepPhrases.literal(flow.purpose()) + ")")
                                    .collect(Collectors.joining("; "))
                            + ".",
                    s -> "nc -z -w 5 HOST PORT, from each source to each destination",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    PointOfNoReturn.class,
                    s -> "A person has confirmed: " + StepPhrases.emphasis(s.statement()),
                    noCommand(),
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "Going back after the point of no return. Mistakes of people and programs, which reach both"
                                    + " datacenters: keep your backups.")),
            new StepDescription<>(
                    ProvisionNodes.class,
                    s -> describeNodes(s.nodes()) + " run " + StepPhrases.literal(s.software()) + " "
                            + StepPhrases.literal(s.version()) + " in "
                            + code(s.datacenter())
                            + ", with " + settings(s.settings()) + "."
                            + s.nodeSettings().orElse(Map.of()).entrySet().stream()
                                    .map(nodeSettings -> " " + code(nodeSettings.getKey()) + " also has "
                                            + settings(nodeSettings.getValue()) + ".")
                                    .collect(Collectors.joining()),
                    noCommand(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    GeneralStep.Placeholder.class,
                    s -> "Unknown until Convoy can read " + StepPhrases.literal(s.needs()) + ".",
                    noCommand(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    Pretend.class,
                    s -> "Nothing is changed: Convoy waits for " + DurationText.format(s.lasting()) + " instead of "
                            + StepPhrases.literal(s.work()) + ".",
                    noCommand(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    RetireNodes.class,
                    s -> describeNodes(s.nodes()) + " of " + code(s.datacenter())
                            + s.keepData()
                                    .map(kept -> " are stopped, and keep their data for at least "
                                            + DurationText.format(kept) + ".")
                                    .orElse(" are deleted, with their data."),
                    noCommand(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE));

    private GeneralStepDescriptions() {}

    private static String describeNodes(List<PlannedNode> nodes) {
        return codes(nodes.stream()
                .map(node -> Stream.of(Optional.of(node.name()), node.address(), node.nodeSize())
                        .flatMap(Optional::stream)
                        .distinct()
                        .collect(Collectors.joining(" ")))
                .toList());
    }
}
