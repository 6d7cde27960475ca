package io.convoy.program.targeting;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.database.Sql;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.ClusterResolver;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.RuleSource;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.program.cost.service.PriceStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** Stores the versions of the rules. A caller that writes has locked the inventory. */
@ApplicationScoped
class RuleStore implements ClusterResolver.Source {

    private final Sql sql;
    private final PriceStore prices;
    private final PlanService plans;
    private final InventoryStore inventory;

    RuleStore(DataSource database, PriceStore prices, PlanService plans, InventoryStore inventory) {
        this.sql = new Sql(database);
        this.prices = prices;
        this.plans = plans;
        this.inventory = inventory;
    }

    RuleDocument loadLatest() {
        return sql.findFirst(
                        "select version, document from inventory_rules order by version desc limit 1",
                        row -> new RuleDocument(row.getLong(1), row.getString(2)))
                .orElse(RuleDocument.EMPTY);
    }

    void insert(RuleDocument document, List<RuleSource> sources) {
        sql.execute("delete from rule_author");
        sources.forEach(rule -> rule.author()
                .ifPresent(author -> sql.execute(
                        "insert into rule_author values (?, ?, ?)",
                        Digest.of(rule.definition()).value(),
                        author.actor().name(),
                        author.isAdministrator())));
        sql.execute("insert into inventory_rules values (?, ?)", document.version(), document.text());
    }

    @Override
    public ClusterResolver loadResolver() {
        RuleDocument document = loadLatest();
        List<Rule> rules = RulesReader.read(document.text());
        return toResolver(rules, loadSources(document, rules));
    }

    @Override
    public String readRevision() {
        return loadLatest().version() + " "
                + new TreeSet<>(plans.findActiveApprovals().keySet());
    }

    /** Creates the resolver of a document that is about to replace the stored one. Its new and changed rules are the author's. */
    ClusterResolver createResolver(RuleDocument document, List<Rule> rules, RuleSource.Author author) {
        List<String> stored = loadLatest().listDefinitions();
        List<RuleSource> sources = loadSources(document, rules).stream()
                .map(rule -> stored.contains(rule.definition())
                        ? rule
                        : new RuleSource(rule.origin(), rule.definition(), Optional.of(author)))
                .toList();
        return toResolver(rules, sources);
    }

    private ClusterResolver toResolver(List<Rule> rules, List<RuleSource> sources) {
        Set<ClusterName> approved = plans.findActiveApprovals().keySet();
        return new RuleResolver(
                rules,
                sources,
                prices.readPrices(),
                approved.isEmpty()
                        ? Map.of()
                        : inventory.listClusters().stream()
                                .filter(cluster -> approved.contains(cluster.name()))
                                .collect(Collectors.toMap(Cluster::name, cluster -> cluster)));
    }

    private List<RuleSource> loadSources(RuleDocument document, List<Rule> rules) {
        List<String> definitions = document.listDefinitions();
        return IntStream.range(0, rules.size())
                .mapToObj(index -> new RuleSource(
                        rules.get(index).origin(), definitions.get(index), findAuthor(definitions.get(index))))
                .toList();
    }

    private Optional<RuleSource.Author> findAuthor(String definition) {
        return sql.findFirst(
                "select actor, administrator from rule_author where digest = ?",
                row -> new RuleSource.Author(new Actor(row.getString(1)), row.getBoolean(2)),
                Digest.of(definition).value());
    }
}
