package io.convoy.cli.output;

import io.convoy.cli.client.ConvoyClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes a cluster's latest plan to a directory as YAML and as Markdown. */
public final class PlanFiles {

    private PlanFiles() {}

    public static List<Path> writeLatestPlan(ConvoyClient client, String cluster, String fleet, Path directory)
            throws IOException {
        Path folder = Files.createDirectories(directory.resolve(fleet));
        String latestPlanPath = "/clusters/" + cluster + "/plans/latest";
        Path yaml = folder.resolve(cluster + ".yaml");
        Path markdown = folder.resolve(cluster + ".md");
        Files.writeString(yaml, client.getAs(latestPlanPath, "application/yaml"));
        Files.writeString(markdown, client.getAs(latestPlanPath, "text/markdown"));
        return List.of(yaml, markdown);
    }
}
