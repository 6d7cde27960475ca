package io.convoy.cli.demo;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.lab.cassandraclients.BankClient;
import io.convoy.lab.cassandraclients.BankTables;
import io.convoy.lab.cassandraclients.ClientRoute;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.LabKey;
import io.convoy.lab.cassandraclients.LoadOrder;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.Lab;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Cassandra cluster of {@code inventory/demo-bank.yaml}, which has mutual TLS, lightweight transactions, a view, an
 * index and stale replicas.
 */
public final class DemoBank implements DemoCluster {

    public static final ClusterName CLUSTER = new ClusterName("bank");

    private static final DatacenterLayout OLD = DatacenterLayout.first(CLUSTER.value(), "dc_old", "127.2.1", 3);
    private static final DatacenterLayout NEW = OLD.beside("dc_new", "127.2.2", 3);

    private final Lab lab;
    private final Path keys;
    private final LabKey key;

    DemoBank(Lab lab, DemoPlace place) {
        this.lab = lab;
        this.keys = place.directory().resolve("keys").toAbsolutePath();
        this.key = new LabKey(keys.resolve("bank.p12"));
    }

    @Override
    public String name() {
        return CLUSTER.value();
    }

    @Override
    public String story() {
        return "3 real Cassandra nodes with mutual TLS, transactions, a view, an index and stale replicas → 3 new ones";
    }

    @Override
    public Map<String, String> secrets() {
        return Map.of(
                "BANK_CQL",
                DemoSource.operatorSecret(),
                "BANK_KEYS",
                LabKey.PASSWORD,
                "CONVOY_SECRETS_DIRECTORIES",
                keys.toString(),
                "CONVOY_CASSANDRA_PASSWORD",
                DemoSource.randomPassword());
    }

    @Override
    public String completed(String inventory) {
        return inventory.replace("/etc/convoy/bank.p12", key.store().toString());
    }

    @Override
    public void start() {
        key.make(Stream.concat(OLD.addresses().stream(), NEW.addresses().stream())
                .toList());
        Map<String, String> settings = new TreeMap<>(key.nodeSettings());
        settings.put("materialized_views_enabled", "true");
        lab.directory().configure(CLUSTER, key.nodeSecrets());
        lab.cassandra(CLUSTER, OLD.withSettings(settings).orders()).start();
        LabAccounts.create(operator());
    }

    @Override
    public void fill(ByteSize data) {
        DataLoader.load(
                operator(),
                new LoadOrder(List.of(KeyspaceLayout.inDatacenter("statements", OLD.datacenter(), 3)), data),
                progress -> {});
        BankTables.create(operator());
    }

    @Override
    public DemoUsers use(ConvoyClient convoy) {
        Tellers tellers = new Tellers(new BankClient(), application(OLD), application(NEW));
        tellers.client().start(tellers.before());
        return tellers;
    }

    private ClientRoute operator() {
        return LabAccounts.operator(OLD.addresses(), OLD.datacenter()).with(key);
    }

    private ClientRoute application(DatacenterLayout side) {
        return LabAccounts.application(side.addresses(), side.datacenter()).with(key);
    }

    /**
     * The bank's clients. They use lightweight transactions, so they stop in one datacenter before they start in the
     * other.
     */
    private record Tellers(BankClient client, ClientRoute before, ClientRoute after) implements DemoUsers {

        @Override
        public void phase(String name) {}

        @Override
        public void cutOver() {
            client.start(after);
        }

        @Override
        public void cutBack() {
            client.start(before);
        }

        @Override
        public Verdict verdict(boolean rolledBack) {
            ClientRoute present = rolledBack ? before : after;
            Optional<String> fault = client.fault(present)
                    .or(() -> BankTables.objections(present).stream().findFirst());
            List<String> evidence = List.of(
                    "All " + client.acknowledged() + " acknowledged transactions are there, and none was won twice",
                    "The view and the index have the rows of their table, which changed all the while",
                    "A quorum finds all " + BankTables.STALE_ROWS + " rows that one old replica lacked");
            return new Verdict(fault.isEmpty() ? evidence : List.of(), "", fault);
        }

        @Override
        public void close() {
            client.stop();
        }
    }
}
