package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Json;
import io.convoy.common.database.Sql;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Stores the own entries of the clusters that rules have completed. A caller that writes holds the lock on the cluster table. */
@ApplicationScoped
public class OriginStore {

    private final Sql sql;

    OriginStore(DataSource database) {
        this.sql = new Sql(database);
    }

    public ResolvedCluster load(Cluster stored) {
        return loadAll(List.of(stored)).get(0);
    }

    /** Returns the stored clusters with their own entries, in the same order. */
    public List<ResolvedCluster> loadAll(Collection<Cluster> stored) {
        Map<String, ResolvedCluster> clusters = new LinkedHashMap<>();
        stored.forEach(cluster -> clusters.put(cluster.name().value(), ResolvedCluster.withoutRules(cluster)));
        Object names = clusters.keySet().toArray(String[]::new);
        sql.query(
                        "select o.* from cluster_origin o join cluster c on c.name = o.cluster and c.digest = o.digest where c.name = any(?)",
                        row -> read(
                                row,
                                Objects.requireNonNull(clusters.get(row.getString("cluster")))
                                        .effective()),
                        names)
                .forEach(cluster -> clusters.put(cluster.name().value(), cluster));
        return List.copyOf(clusters.values());
    }

    private static ResolvedCluster read(ResultSet row, Cluster effective) throws SQLException {
        Map<String, String> origins = new TreeMap<>();
        Json.parse(row.getString("origins"))
                .properties()
                .forEach(
                        origin -> origins.put(origin.getKey(), origin.getValue().asText()));
        return new ResolvedCluster(
                new ClusterDocument(row.getString("own")).toCluster(),
                effective,
                origins,
                List.of(Json.read(Json.MAPPER, row.getString("notes"), String[].class, "The notes of the rules")));
    }

    /** Returns a token that changes with every write. An own entry can change while the cluster's row stays the same. */
    String readRevision() {
        return sql.findFirst(
                        "select concat(count(*), ' ', sum(xmin::text::bigint)) from cluster_origin",
                        row -> row.getString(1))
                .orElseThrow();
    }

    void replace(List<ResolvedCluster> clusters, List<ClusterName> removed) {
        Object names = Stream.concat(clusters.stream().map(ResolvedCluster::name), removed.stream())
                .map(ClusterName::value)
                .toArray(String[]::new);
        sql.execute("delete from cluster_origin where cluster = any(?)", names);

        sql.executeBatch(
                "insert into cluster_origin values (?, ?, ?, ?, ?)",
                clusters.stream()
                        .filter(ResolvedCluster::isAffectedByRules)
                        .map(cluster -> List.<Object>of(
                                cluster.name().value(),
                                ClusterDocument.of(cluster.effective()).digest().value(),
                                ClusterDocument.of(cluster.own()).json(),
                                Json.write(cluster.origins()),
                                Json.write(cluster.notes())))
                        .toList());
    }
}
