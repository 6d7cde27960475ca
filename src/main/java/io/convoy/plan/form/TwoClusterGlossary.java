package io.convoy.plan.form;

import static io.convoy.plan.form.StepGlossary.code;
import static io.convoy.plan.form.StepGlossary.say;

import io.convoy.base.DurationWords;
import io.convoy.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.plan.model.TwoClusterStep.AwaitWrites;
import io.convoy.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.plan.model.TwoClusterStep.DrainTopics;
import io.convoy.plan.model.TwoClusterStep.DropTopics;
import io.convoy.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.plan.model.TwoClusterStep.ReadBoth;
import io.convoy.plan.model.TwoClusterStep.ReadThere;
import io.convoy.plan.model.TwoClusterStep.TranslateGroups;

/** The glossary's words for steps between two Kafka clusters. */
final class TwoClusterGlossary {

    private TwoClusterGlossary() {}

    static void add() {
        topics();
        clients();
        mirror();
    }

    private static void topics() {
        say(
                FoundCluster.class,
                s -> "The brokers " + StepGlossary.brokers(s.brokers()) + " of " + code(s.datacenter())
                        + " form a separate cluster, " + code(s.clusterId())
                        + ", each in its rack, and their effective settings"
                        + " match those of the source and of this plan.");
        say(
                MakeTopics.class,
                s -> "Every topic of " + code(s.source()) + " except internal ones exists in " + code(s.destination())
                        + " too, with the same partitions and configuration"
                        + s.forCopies()
                                .map(settings -> ", except that MirrorMaker's copies"
                                        + s.prefix()
                                                .map(prefix -> ", named " + code(prefix + "…") + ",")
                                                .orElse("") + " have " + code(settings.toString()) + ".")
                                .orElse("."),
                "",
                "The settings of the brokers themselves.");
        say(
                CopyAccess.class,
                s -> "The ACLs, quotas and SCRAM users of " + code(s.source()) + " are in " + code(s.destination())
                        + " too, or a person has confirmed that those which are missing are not needed.",
                "",
                "Passwords: Kafka does not reveal them, so people create the users.");
        say(
                DropTopics.class,
                s -> "No topic of " + code(s.source()) + " is in " + code(s.destination())
                        + "; their records had been read, or an override had named them as lost.");
    }

    private static void clients() {
        say(
                ReadBoth.class,
                s -> "Every consumer group with members in " + code(s.source()) + " has members in "
                        + code(s.destination()) + " that read the same topics.",
                "Consumers read from two clusters for a while, with a group in each.",
                "Consumers that do not commit offsets to Kafka: Convoy cannot see how far they have read.");
        say(
                AwaitQuiet.class,
                s -> "No record was written to " + code(s.datacenter()) + " between two checks, "
                        + DurationWords.of(s.apart()) + " apart.",
                "",
                "A producer that is idle for longer than the time between the checks and then writes to the old"
                        + " addresses.");
        say(
                AwaitWrites.class,
                s -> "Producers write records to " + code(s.datacenter())
                        + ", or a person has confirmed that there is nothing to write.");
        say(
                DrainTopics.class,
                s -> "Every consumer group of " + code(s.datacenter())
                        + " has committed the end offset of every partition that it reads, and nothing is written"
                        + " there any more.",
                "Records of one key written before and after the switch may be processed out of order.",
                "");
        say(LeaveGroups.class, s -> "No consumer group has a live member in " + code(s.datacenter()) + ".");
    }

    private static void mirror() {
        say(
                MirrorTopics.class,
                s -> "A MirrorMaker has copied every partition of " + code(s.source()) + " to " + code(s.destination())
                        + (s.behind() == 0
                                ? ", up to the last record."
                                : ", except for at most " + s.behind() + " records."),
                "The source brokers send all their data once.",
                "Transactions: their records arrive one by one.");
        say(
                TranslateGroups.class,
                s -> "Every consumer group of " + code(s.source()) + " has offsets in " + code(s.destination())
                        + " to continue from"
                        + (s.apart().isZero()
                                ? "."
                                : ", unchanged between two checks " + DurationWords.of(s.apart()) + " apart."),
                "Consumers are stopped from here until they start in the new cluster, for at least a minute.",
                "Duplicates: offsets are translated to the last record known on both sides, so a group may read some"
                        + " records twice.");
        say(
                ReadThere.class,
                s -> "The groups " + StepGlossary.codes(s.groups()) + " read from " + code(s.destination())
                        + " the topics that they read from " + code(s.source()) + ".");
    }
}
