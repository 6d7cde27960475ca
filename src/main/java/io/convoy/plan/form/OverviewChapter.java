package io.convoy.plan.form;

import io.convoy.plan.model.Overview;
import io.convoy.plan.model.Overview.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders a plan's overview as Markdown: a Mermaid diagram of the cluster before and after the migration, and a summary
 * of its data.
 */
final class OverviewChapter {

    private OverviewChapter() {}

    /** Returns the overview as Markdown paragraphs. */
    static List<String> of(Overview overview) {
        List<String> lines = new ArrayList<>(List.of("```mermaid", "flowchart LR"));
        lines.addAll(part("before", "Before", overview.before()));
        lines.addAll(part("after", "After", overview.after()));
        lines.add("    before ==> after");
        lines.add("```");
        String picture = String.join("\n", lines);
        return overview.data().isEmpty() ? List.of(picture) : List.of(picture, data(overview));
    }

    private static List<String> part(String id, String title, List<Site> sites) {
        List<String> lines = new ArrayList<>(List.of("    subgraph " + id + "[\"" + title + "\"]"));
        for (int i = 0; i < sites.size(); i++) {
            lines.add("        " + id + i + "[\"" + words(sites.get(i)) + "\"]");
        }
        lines.add("    end");
        return lines;
    }

    private static String words(Site site) {
        String free = site.free()
                .map(size -> "<br/>at least " + size + " of disk free on each")
                .orElse("");
        return (site.name() + "<br/>" + site.place() + "<br/>" + site.machines()).replace("\"", "#quot;") + free;
    }

    private static String data(Overview overview) {
        return "Data, with all replicas, is at most: "
                + overview.data().stream()
                        .map(share -> "`" + share.name() + "` " + share.size())
                        .collect(Collectors.joining(", "))
                + ".";
    }
}
