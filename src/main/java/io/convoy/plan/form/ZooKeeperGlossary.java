package io.convoy.plan.form;

import static io.convoy.plan.form.StepGlossary.code;
import static io.convoy.plan.form.StepGlossary.codes;
import static io.convoy.plan.form.StepGlossary.say;

import io.convoy.plan.model.KafkaStep.CleanMetadata;
import io.convoy.plan.model.KafkaStep.ForkMetadata;
import io.convoy.plan.model.KafkaStep.JoinObservers;
import io.convoy.plan.model.KafkaStep.LeaveServers;
import io.convoy.plan.model.KafkaStep.PromoteMetadata;
import io.convoy.plan.model.PlannedServer;
import java.util.List;

/** The glossary's words for steps that move metadata in ZooKeeper. */
final class ZooKeeperGlossary {

    private ZooKeeperGlossary() {}

    static void add() {
        fork();
        promotion();
    }

    private static void fork() {
        say(
                JoinObservers.class,
                s -> "The ZooKeeper servers " + servers(s.servers()) + " of " + code(s.datacenter())
                        + " are observers of the ensemble of " + codes(s.voters())
                        + " and have caught up with it. Their effective settings match the plan.");
        say(
                ForkMetadata.class,
                s -> "The ZooKeeper servers " + servers(s.servers()) + " form a separate ensemble, with "
                        + StepGlossary.settings(s.settings()) + ", and the brokers " + s.brokers() + " use "
                        + code(s.connect())
                        + ".",
                "Brokers lose ZooKeeper for some seconds, less than their session timeout: no partition changes its"
                        + " leader and clients notice nothing. Topics cannot be created during these seconds.",
                "A broker that fails during these seconds: its partitions get new leaders only when ZooKeeper is back.");
        say(
                CleanMetadata.class,
                s -> "The ZooKeeper servers " + servers(s.servers()) + " hold only the data under " + code(s.chroot())
                        + "; the data of " + codes(s.others()) + " is unchanged.");
    }

    private static void promotion() {
        say(
                PromoteMetadata.class,
                s -> "The ZooKeeper servers " + servers(s.servers()) + " vote in the ensemble, with "
                        + StepGlossary.settings(s.settings()) + ", and " + servers(s.leaving())
                        + " no longer do; the brokers " + s.brokers() + " use " + code(s.connect()) + ".",
                "Brokers reconnect to ZooKeeper each time a server gets its vote, and once more when the leader"
                        + " changes. This takes seconds; no session expires and clients notice nothing.",
                "A network link that fails while both sides have equally many votes: ZooKeeper stops serving until the"
                        + " link is back.");
        say(
                LeaveServers.class,
                s -> "None of the ZooKeeper servers " + servers(s.leaving()) + " answers, and only "
                        + servers(s.servers()) + " follow the leader of the ensemble.");
    }

    private static String servers(List<PlannedServer> servers) {
        return codes(servers.stream()
                .map(server -> server.id() + " " + server.endpoint())
                .toList());
    }
}
