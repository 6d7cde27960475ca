package io.convoy.cli.aftercare;

import io.convoy.cli.output.CommandSession;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code repair} command, a short form of {@link AftercareCommand} for the item {@code repair}. */
@Command(
        name = "repair",
        description = "Show, start or pause the full repair of a moved Cassandra cluster.",
        mixinStandardHelpOptions = true)
public final class RepairCommand implements Callable<Integer> {

    @Parameters(paramLabel = "CLUSTER", description = "A Cassandra cluster that has moved.")
    String cluster;

    @Option(
            names = {"--start", "--resume"},
            description = "Start the repair, or continue it after a pause or a failure.")
    boolean starts;

    @Option(names = "--pause", description = "Start no further commands; the running ones end by themselves.")
    boolean pauses;

    @Option(
            names = "--wait",
            description = "Print the progress until the repair ends, and exit with 1 unless it is done.")
    boolean waits;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() throws InterruptedException {
        if (starts && pauses) {
            throw session.usageError("Give either --start or --pause");
        }
        AftercareClient client = new AftercareClient(session, cluster, "repair");
        return client.report(
                starts || pauses ? client.post(starts ? "start" : "pause", Map.of()) : client.read(), waits);
    }
}
