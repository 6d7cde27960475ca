package io.convoy.migration.plan.document;

import static io.convoy.migration.plan.document.StepDescription.noCommand;
import static io.convoy.migration.plan.document.StepPhrases.brokers;
import static io.convoy.migration.plan.document.StepPhrases.code;
import static io.convoy.migration.plan.document.StepPhrases.codes;

import io.convoy.common.base.DurationText;
import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.plan.document.StepDescription.ClientImpact;
import io.convoy.migration.plan.document.StepDescription.ResidualRisk;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitWrites;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.migration.plan.model.TwoClusterStep.DrainTopics;
import io.convoy.migration.plan.model.TwoClusterStep.DropMirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveSource;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.ReadBoth;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import io.convoy.migration.plan.model.TwoClusterStep.StopService;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import java.util.List;

/**
 * The texts that describe to a plan's reviewer each kind of step that migrates from one Kafka cluster to another.
 *
 * <p>Each entry gives the step's class, the state that the step establishes, the equivalent manual command, the effect
 * on clients and the remaining risk. Each cluster is named after its datacenter; in commands, {@code $} plus that name
 * stands for its bootstrap servers. {@code FoundCluster} is the step that waits for the new brokers to form a cluster.
 */
final class TwoClusterStepDescriptions {

    static final List<StepDescription<?>> ALL = List.of(
            new StepDescription<>(
                    FoundCluster.class,
                    s -> "The brokers " + brokers(s.brokers()) + " of " + code(s.datacenter())
                            + " form a separate cluster, " + code(s.clusterId())
                            + ", each in its rack, and their effective settings"
                            + " match those of the source and of this plan.",
                    s -> "kafka-cluster.sh cluster-id" + bootstrapOption(s.datacenter()),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    CheckExistingCluster.class,
                    s -> "The existing cluster " + code(s.clusterId()) + " answers in " + code(s.datacenter())
                            + ". It would accept every topic, and uses none of the names of the moved topics and groups"
                            + s.adoptedTopics()
                                    .map(ids ->
                                            ", except for the empty topics " + String.join(", ", ids.keySet()) + ".")
                                    .orElse("."),
                    s -> "kafka-cluster.sh cluster-id" + bootstrapOption(s.datacenter()),
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "Its free disk space, its quotas and its brokers' settings: Convoy does not read them.")),
            new StepDescription<>(
                    ClearDestination.class,
                    s -> "The topics and ACLs that this run has created in " + code(s.datacenter())
                            + " are deleted, and nothing else.",
                    s -> "kafka-topics.sh" + bootstrapOption(s.datacenter())
                            + " --delete --topic NAME, and kafka-acls.sh --remove, only for what this run has created;"
                            + " the other topics and ACLs belong to other tenants",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    LeaveSource.class,
                    s -> "The moved topics have stopped growing in " + code(s.datacenter())
                            + ", and their last records are copied or read. Its brokers, topics and groups stay.",
                    s -> "kafka-get-offsets.sh" + bootstrapOption(s.datacenter()),
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "A forgotten producer that writes later. It gets no error, and its records stay behind.")),
            new StepDescription<>(
                    DropMirrorTopics.class,
                    s -> "The topics that this run has created in " + code(s.datacenter())
                            + " for MirrorMaker's own state are deleted.",
                    s -> "kafka-topics.sh" + bootstrapOption(s.datacenter())
                            + " --delete --topic NAME, for each topic in which this run's MirrorMaker kept its state",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    MakeTopics.class,
                    s -> "Every topic of " + code(s.source()) + " except internal ones exists in "
                            + code(s.destination())
                            + " too, with the same partitions and configuration"
                            + s.forCopies()
                                    .map(settings -> ", except that MirrorMaker's copies"
                                            + s.prefix()
                                                    .map(prefix -> ", named " + code(prefix + "…") + ",")
                                                    .orElse("") + " have " + code(settings.toString()) + ".")
                                    .orElse("."),
                    s -> "kafka-topics.sh" + bootstrapOption(s.source()) + " --describe; kafka-topics.sh"
                            + bootstrapOption(s.destination())
                            + " --create --topic NAME --partitions N --replication-factor N, for each topic",
                    ClientImpact.NONE,
                    new ResidualRisk("The settings of the brokers themselves.")),
            new StepDescription<>(
                    CopyAccess.class,
                    s -> s.export().isPresent()
                            ? "The owner of " + code(s.destination())
                                    + " has granted the rights that Convoy lists. Convoy creates no ACL."
                            : "The ACLs, quotas and SCRAM users of " + code(s.source()) + " are in "
                                    + code(s.destination())
                                    + " too, or a person has confirmed that those which are missing are not needed.",
                    noCommand(),
                    ClientImpact.NONE,
                    new ResidualRisk("Passwords: Kafka does not reveal them, so people create the users.")),
            new StepDescription<>(
                    DropTopics.class,
                    s -> "No topic of " + code(s.source()) + " is in " + code(s.destination())
                            + "; their records had been read, or an override had named them as lost.",
                    s -> "kafka-topics.sh" + bootstrapOption(s.destination())
                            + " --delete --topic NAME, for each topic of " + s.source(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ReadBoth.class,
                    s -> "Every consumer group with members in " + code(s.source()) + " has members in "
                            + code(s.destination()) + " that read the same topics.",
                    s -> listMembersCommand(s.source()) + "; " + listMembersCommand(s.destination()),
                    new ClientImpact("Consumers read from two clusters for a while, with a group in each."),
                    new ResidualRisk(
                            "Consumers that do not commit offsets to Kafka: Convoy cannot see how far they have read.")),
            new StepDescription<>(
                    AwaitQuiet.class,
                    s -> "No record was written to " + code(s.datacenter()) + " between two checks, "
                            + DurationText.format(s.apart()) + " apart.",
                    s -> "kafka-get-offsets.sh" + bootstrapOption(s.datacenter())
                            + ", twice: the offsets stay the same",
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "A producer that is idle for longer than the time between the checks and then writes to the old"
                                    + " addresses.")),
            new StepDescription<>(
                    AwaitWrites.class,
                    s -> "Producers write records to " + code(s.datacenter())
                            + ", or a person has confirmed that there is nothing to write.",
                    noCommand(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    DrainTopics.class,
                    s -> "Every consumer group of " + code(s.datacenter())
                            + " has committed the end offset of every partition that it reads, and nothing is written"
                            + " there any more.",
                    s -> listGroupsCommand(s.datacenter()) + ", until every LAG is 0",
                    new ClientImpact(
                            "Records of one key written before and after the switch may be processed out of order."),
                    ResidualRisk.NONE),
            new StepDescription<>(
                    LeaveGroups.class,
                    s -> "No consumer group has a live member in " + code(s.datacenter()) + ".",
                    s -> listMembersCommand(s.datacenter()) + ": there is none",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    MirrorTopics.class,
                    s -> "A MirrorMaker has copied every partition of " + code(s.source()) + " to "
                            + code(s.destination())
                            + (s.behind() == 0
                                    ? ", up to the last record."
                                    : s.behind() == MirrorTopics.NOTED_ENDS
                                            ? ", up to end offsets that were noted shortly before."
                                            : ", except for at most " + s.behind() + " records."),
                    s -> "kafka-get-offsets.sh" + bootstrapOption(s.source()) + "; kafka-get-offsets.sh"
                            + bootstrapOption(s.destination()),
                    new ClientImpact("The source brokers send all their data once."),
                    new ResidualRisk("Transactions: their records arrive one by one.")),
            new StepDescription<>(
                    TranslateGroups.class,
                    s -> "Every consumer group"
                            + s.groupPrefix()
                                    .map(prefix -> " named " + code(prefix + "…"))
                                    .orElse("") + (s.apart().isZero() ? " can be given" : " has")
                            + " the offset of its next record in both " + code(s.source()) + " and "
                            + code(s.destination()) + ".",
                    s -> listGroupsCommand(s.source()) + "; " + listGroupsCommand(s.destination()),
                    new ClientImpact(
                            "Consumers that have stopped wait until their offsets are set, usually for seconds."),
                    new ResidualRisk(
                            "Duplicates: in a compacted topic a group may read some records twice. The next gate shows how many.")),
            new StepDescription<>(
                    ReadThere.class,
                    s -> "The groups " + codes(s.groups()) + " read from " + code(s.destination())
                            + " the topics that they read from " + code(s.source()) + ".",
                    s -> listMembersCommand(s.destination()),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    AwaitLastRecords.class,
                    s -> "In " + code(s.from()) + ", " + s.topics().describe()
                            + " have stopped growing, and their last records "
                            + (s.mirrored() ? "are in " + code(s.to()) + "." : "have been read by every group."),
                    s -> "kafka-get-offsets.sh" + bootstrapOption(s.from()) + ", twice: the offsets stay the same",
                    new ClientImpact("The producers of these topics stay stopped."),
                    new ResidualRisk(
                            "A forgotten producer that is idle during this step can still write out of order.")),
            new StepDescription<>(
                    MoveApplications.class,
                    s -> switch (s.scope()) {
                        case READERS ->
                            "Each application that only reads uses " + code(s.destination())
                                    + ", or a person has left it for later.";
                        case ALL -> "Each application uses " + code(s.destination()) + ".";
                        case BACK -> "Each application uses only " + code(s.source()) + ".";
                    },
                    s -> listMembersCommand(s.source()) + "; " + listMembersCommand(s.destination()),
                    new ClientImpact(
                            "Each application's owner is asked separately. The plan's findings say which applications stop."),
                    new ResidualRisk(
                            "Topics that an application writes without declaring them, and consumers that commit no offsets to Kafka.")),
            new StepDescription<>(
                    StopService.class,
                    s -> "The " + describe(s.service()) + " has stopped in " + code(s.datacenter())
                            + s.copiedTo()
                                    .map(destination ->
                                            ", and its last records have been copied to " + code(destination))
                                    .orElse("")
                            + ".",
                    s -> readServiceCommand(s.service()) + ", before it stops",
                    new ClientImpact(
                            "Stopped connectors move no records. While a registry is stopped, clients can use only the schemas that they have cached."),
                    ResidualRisk.NONE),
            new StepDescription<>(
                    StartService.class,
                    s -> "The " + describe(s.service()) + " runs in " + code(s.datacenter())
                            + (s.service().kind() == KafkaService.Kind.CONNECT
                                    ? ", with its connectors."
                                    : ", and every schema has its old id."),
                    s -> readServiceCommand(s.service()) + ": the answers are those from before it stopped",
                    ClientImpact.NONE,
                    new ResidualRisk(
                            "The connectors' own settings and offsets, and a registry's compatibility rules: Convoy does not compare them.")));

    private TwoClusterStepDescriptions() {}

    private static String readServiceCommand(PlannedService service) {
        return service.kind() == KafkaService.Kind.CONNECT
                ? "curl 'URL/connectors?expand=status'"
                : "curl URL/subjects/SUBJECT/versions/VERSION, for each version";
    }

    private static String describe(PlannedService service) {
        return service.kind().displayName() + " " + code(service.name()) + " of " + code(service.owner());
    }

    private static String listMembersCommand(String datacenter) {
        return listGroupsCommand(datacenter) + " --members";
    }

    private static String listGroupsCommand(String datacenter) {
        return "kafka-consumer-groups.sh" + bootstrapOption(datacenter) + " --describe --all-groups";
    }

    private static String bootstrapOption(String datacenter) {
        return " --bootstrap-server $" + datacenter;
    }
}
