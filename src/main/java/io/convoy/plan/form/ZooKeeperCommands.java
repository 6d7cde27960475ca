package io.convoy.plan.form;

import static io.convoy.plan.form.HandCommands.say;

import io.convoy.plan.model.KafkaStep.CleanMetadata;
import io.convoy.plan.model.KafkaStep.ForkMetadata;
import io.convoy.plan.model.KafkaStep.JoinObservers;
import io.convoy.plan.model.KafkaStep.LeaveServers;
import io.convoy.plan.model.KafkaStep.PromoteMetadata;
import io.convoy.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands for steps that move metadata in ZooKeeper. */
final class ZooKeeperCommands {

    private ZooKeeperCommands() {}

    static void add() {
        say(JoinObservers.class, s -> modes(s.servers()) + ": Mode: observer");
        say(ForkMetadata.class, ZooKeeperCommands::fork);
        say(
                CleanMetadata.class,
                s -> "zookeeper-shell.sh " + first(s.servers()) + " deleteall PATH, for each path outside "
                        + s.chroot());
        say(
                PromoteMetadata.class,
                s -> "zookeeper-shell.sh " + first(s.servers()) + " reconfig -add 'server.N=…:participant;…' | -remove "
                        + s.leaving().stream()
                                .map(server -> String.valueOf(server.id()))
                                .collect(Collectors.joining(",")));
        say(LeaveServers.class, s -> modes(s.leaving()) + ": no answer");
    }

    private static String fork(ForkMetadata step) {
        List<String> names = step.servers().stream().map(PlannedServer::node).toList();
        int majority = Math.min(names.size(), names.size() / 2 + 1);
        List<String> actions = new ArrayList<>();
        actions.add(
                "replace each zoo.cfg as a whole with the settings above (convoy orders --write writes the files; the old"
                        + " server lines, peerType and zoo.cfg.dynamic* go; the data stays)");
        addAction(actions, "stop", names.stream().skip(1));
        addAction(actions, "start", names.stream().limit(majority).skip(1));
        addAction(actions, "restart", names.stream().limit(1));
        addAction(actions, "once srvr shows a leader, start", names.stream().skip(majority));
        return String.join("; ", actions) + ". The brokers need no restart";
    }

    private static void addAction(List<String> actions, String verb, Stream<String> servers) {
        String names = servers.collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            actions.add(verb + " " + names);
        }
    }

    private static String modes(List<PlannedServer> servers) {
        return servers.stream()
                .map(server -> "echo srvr | nc " + server.endpoint().replace(':', ' '))
                .collect(Collectors.joining("; "));
    }

    private static String first(List<PlannedServer> servers) {
        return servers.isEmpty() ? "SERVER" : servers.get(0).endpoint();
    }
}
