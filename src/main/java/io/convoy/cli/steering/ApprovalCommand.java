package io.convoy.cli.steering;

import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.CommandSession;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code approval} command, which withdraws the approval of a plan. */
@Command(name = "approval", description = "Withdraw the approval of a plan.", mixinStandardHelpOptions = true)
final class ApprovalCommand {

    @Command(
            name = "withdraw",
            description = "Withdraw an approval: the cluster will not start. A migration in progress continues.",
            mixinStandardHelpOptions = true)
    int withdraw(
            @Parameters(paramLabel = "CLUSTER") String cluster,
            @Option(
                            names = "--revision",
                            description = "The plan's revision (default: ${DEFAULT-VALUE}).",
                            defaultValue = "latest")
                    String revision,
            @Mixin CommandSession session) {
        session.client()
                .delete("/clusters/" + UrlText.encode(cluster) + "/plans/" + UrlText.encode(revision) + "/approval");
        session.printActionResult(
                cluster, "withdrawn", "Withdrawn: " + cluster + " will not start until one of its plans is approved");
        return 0;
    }
}
