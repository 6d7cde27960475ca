package io.convoy.cli.commands;

import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.RunFollower;
import io.convoy.cli.output.RunView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code watch} command, which follows a run until it ends or needs an operator's attention. */
@Command(
        name = "watch",
        description = "Follow a cluster's run with live progress bars until it ends or needs attention.",
        mixinStandardHelpOptions = true)
final class WatchCommand implements Callable<Integer> {

    @Parameters(paramLabel = "CLUSTER")
    String cluster;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() {
        String id = RunView.find(session.client(), cluster).summary().id();
        return RunFollower.follow(session, id).equals("SUCCEEDED") ? 0 : 1;
    }
}
