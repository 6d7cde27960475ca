package io.convoy.inventory.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Json;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.store.RuleSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NewLoginsTest {

    private static final String LOGIN = "env:LEDGER_CQL";
    private static final LoginDestination PAIR = new LoginDestination(LOGIN, "127.66.0.2");
    private static final Cluster LEDGER = createCluster("ledger", createAccess("127.66.0.1"));
    private static final Cluster NEXT = createCluster("next", createAccess(PAIR.host()));
    private static final Optional<RuleSource.Author> PLANNER =
            Optional.of(new RuleSource.Author(new Actor("eve"), false));
    private static final Optional<RuleSource.Author> ADMINISTRATOR =
            Optional.of(new RuleSource.Author(new Actor("ann"), true));

    private final NewLogins logins = new NewLogins(List.of(LEDGER), ResolvedCluster::withoutRules);

    @Test
    void onlyNewPairsAreListed() {
        assertThat(logins.listFor(LEDGER, cluster -> false)).isEmpty();
        assertThat(logins.describe(NEXT.name(), logins.listFor(NEXT, cluster -> false)))
                .singleElement()
                .asString()
                .contains(LOGIN, "ledger", PAIR.host());
    }

    @Test
    void aRuleIsJudgedByItsAuthor() {
        assertThat(judge(logins, LOGIN, PLANNER)).get().asString().contains("eve");
        assertThat(judge(logins, LOGIN, ADMINISTRATOR)).isEmpty();
    }

    @Test
    void aLabelCannotChooseAnotherClustersLogin() {
        assertThat(judge(logins, "env:${label.app}_CQL", ADMINISTRATOR))
                .get()
                .asString()
                .contains("ledger");
    }

    @Test
    void aRuleWithoutAKnownAuthorSharesOnlyTheLoginsOfItsOwnClusters() {
        assertThat(judge(logins, LOGIN, Optional.empty())).isPresent();
        assertThat(judge(new NewLogins(List.of(LEDGER), NewLoginsTest::attributeToRule), LOGIN, Optional.empty()))
                .isEmpty();
    }

    private static Optional<String> judge(NewLogins logins, String credentials, Optional<RuleSource.Author> author) {
        return logins.findObjection(
                attributeToRule(NEXT),
                PAIR,
                List.of(new RuleSource(
                        "rule r", Json.write(Map.of("access", Map.of("credentials", credentials))), author)));
    }

    private static ResolvedCluster attributeToRule(Cluster cluster) {
        return new ResolvedCluster(
                createCluster(cluster.name().value(), ""), cluster, Map.of("access.credentials", "rule r"), List.of());
    }

    private static String createAccess(String host) {
        return "'access': {'contactPoints': ['" + host + ":9042'], 'credentials': '" + LOGIN + "'},";
    }

    private static Cluster createCluster(String name, String access) {
        return new ClusterDocument("""
                {'name': '%s', 'kind': 'cassandra', 'version': '5.0.9', %s
                 'datacenters': [{'name': 'old', 'provider': 'lab', 'region': 'a', 'nodes': [{'name': 'o', 'rack': 'a'}]}]}
                """.formatted(name, access).replace('\'', '"')).toCluster();
    }
}
