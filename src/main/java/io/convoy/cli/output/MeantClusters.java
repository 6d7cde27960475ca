package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.api.inventory.ClusterSummary;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ApiRefusal;
import io.convoy.cli.client.Pages;
import io.convoy.cli.client.UrlText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that choose the clusters of a command, by name or with a selector. */
public final class MeantClusters {

    private static final int FAILED = 1;

    @Parameters(paramLabel = "CLUSTER", arity = "0..*", description = "Cluster names.")
    List<String> named = new ArrayList<>();

    @Option(
            names = {"-l", "--select"},
            paramLabel = "SELECTOR",
            description = "Select clusters, such as tier=gold, 'region=aws/*; nodes<=12' or label:app=shop.")
    @Nullable
    String select;

    /** Returns whether the clusters were given only by name, without a selector. */
    public boolean isNamed() {
        return select == null;
    }

    public List<String> names(Session session) {
        List<String> names = new ArrayList<>(named);
        if (select != null) {
            Answers.readAll(Pages.all(session.convoy(), "/clusters?select=" + UrlText.of(select)), ClusterSummary.class)
                    .forEach(cluster -> names.add(cluster.name()));
        }
        if (names.isEmpty()) {
            throw select == null
                    ? session.misused("Name a cluster, or select some with -l: ./convoy status lists them")
                    : new IllegalStateException("'" + select + "' selects 0 clusters");
        }
        return names;
    }

    /**
     * The result of a command for one cluster.
     *
     * @param json the result for machine-readable output
     * @param lines the result for human-readable output
     */
    public record Outcome(int exitCode, JsonNode thing, List<String> words) {}

    /**
     * Applies the action to each cluster, even if it fails for some. Human-readable output is printed after each
     * cluster; machine-readable output is printed as one list at the end.
     *
     * @return 1 if the action failed for any cluster, otherwise the highest exit code
     */
    public static int each(Session session, List<String> names, List<Column> columns, Function<String, Outcome> act) {
        int worst = 0;
        ArrayNode things = JsonNodeFactory.instance.arrayNode();
        for (String name : names) {
            Optional<Outcome> outcome = attempt(session, name, act);
            outcome.ifPresent(done -> {
                session.say(done.words());
                things.add(done.thing());
            });
            int code = outcome.map(Outcome::exitCode).orElse(FAILED);
            worst = code == FAILED || worst == FAILED ? FAILED : Math.max(worst, code);
        }
        if (names.size() == 1 && things.size() == 1) {
            session.show(things.get(0), columns, List.of());
        } else if (!session.isForPeople()) {
            session.list(things, columns);
        }
        return worst;
    }

    private static Optional<Outcome> attempt(Session session, String name, Function<String, Outcome> act) {
        try {
            return Optional.of(act.apply(name));
        } catch (ApiRefusal refusal) {
            PrintWriter err = session.err();
            err.println(name + ": " + refusal.getMessage());
            err.flush();
            return Optional.empty();
        }
    }
}
