package io.convoy.inventory.store;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.database.Sql;
import io.convoy.inventory.document.FieldChange;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Records when each cluster's resolved target changed, and who is responsible for the change. */
@ApplicationScoped
public class TargetHistory {

    private final Sql sql;
    private final Clock clock;

    TargetHistory(DataSource database, Clock clock) {
        this.sql = new Sql(database);
        this.clock = clock;
    }

    public boolean hasChangedSince(ClusterName cluster, Instant time) {
        return sql.isTrue(
                "select exists (select from target_edit where cluster = ? and at > ?)",
                cluster.value(),
                time.atOffset(ZoneOffset.UTC));
    }

    public List<Actor> listEditors(ClusterName cluster) {
        return sql.query(
                "select distinct unnest(editors) from target_edit where cluster = ?",
                row -> new Actor(row.getString(1)),
                cluster.value());
    }

    /** Records a write in its transaction. Adding a cluster for the first time makes the actor an editor only if it waives checks. */
    void recordWrite(ImportResult result, List<ResolvedCluster> written, List<RuleSource> rules, Actor actor) {
        Set<ClusterName> added = Set.copyOf(result.added());
        Map<ClusterName, List<String>> changedPaths = result.changed().stream()
                .collect(Collectors.toMap(ImportResult.ChangedCluster::name, changed -> changed.facts().stream()
                        .map(FieldChange::fact)
                        .filter(TargetHistory::isInTarget)
                        .toList()));
        Object names = added.stream().map(ClusterName::value).toArray(String[]::new);
        Set<String> addedAgain = Set.copyOf(sql.query(
                "select distinct cluster from target_edit where cluster = any(?)", row -> row.getString(1), names));
        List<List<Object>> rows = new ArrayList<>();
        for (ResolvedCluster cluster : written) {
            boolean isEdited =
                    !changedPaths.getOrDefault(cluster.name(), List.of()).isEmpty();
            if (isEdited || added.contains(cluster.name())) {
                boolean isEditor = isEdited
                        || hasWaivers(cluster)
                        || addedAgain.contains(cluster.name().value());
                Stream<Actor> ruleAuthors = rules.stream()
                        .filter(rule -> rule.supplies(cluster, TargetHistory::isInTarget))
                        .flatMap(rule -> rule.author().stream())
                        .map(RuleSource.Author::actor);
                Object editors = Stream.concat(isEditor ? Stream.of(actor) : Stream.empty(), ruleAuthors)
                        .map(Actor::name)
                        .toArray(String[]::new);
                rows.add(List.of(
                        cluster.name().value(),
                        clock.instant().truncatedTo(ChronoUnit.MICROS).atOffset(ZoneOffset.UTC),
                        editors));
            }
        }
        sql.executeBatch("insert into target_edit values (?, ?, ?)", rows);
    }

    private static boolean hasWaivers(ResolvedCluster cluster) {
        return cluster.own()
                .target()
                .filter(target -> !target.waivers().isEmpty())
                .isPresent();
    }

    private static boolean isInTarget(String path) {
        return path.equals("target") || path.startsWith("target.");
    }
}
