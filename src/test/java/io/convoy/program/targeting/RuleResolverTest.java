package io.convoy.program.targeting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.document.ProposedTargets;
import io.convoy.inventory.document.TargetEdits;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Overview;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.program.cost.estimate.ClusterCost;
import io.convoy.program.cost.prices.Catalogue;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.prices.PriceTable;
import io.convoy.program.cost.prices.Rates;
import io.convoy.program.cost.sizing.ClusterSizer;
import io.convoy.program.cost.sizing.SizedTargets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleResolverTest {

    private static final String HEADER = "Cluster,Kind,Version,Provider,Region,Nodes";
    private static final String ROW = "orders-db,cassandra,4.1.10,aws,us-east-1,6";
    private static final String SECOND_ROW = "orders-db,cassandra,4.1.10,aws,eu-west-1,3";
    private static final String MAP =
            "{name: map, regions: {us-east-1: {provider: gcp, region: us-east1, zones: [b, c, d]}, aws/eu-west-1: {provider: gcp, region: europe-west1, zones: [x, y, z]}}}";
    private static final String AUTO = "{name: size, nodeSize: auto}";
    private static final PriceList PRICES = new PriceList(
            Catalogue.parse(PriceTable.CATALOGUE.readBuiltIn()), Rates.parse(PriceTable.RATES.readBuiltIn()));

    private static Cluster table(String... lines) {
        return read(String.join("\n", lines), ImportFormat.CSV);
    }

    private static Cluster read(String text, ImportFormat format) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(text.getBytes(UTF_8), format, "shop")
                .clusters()
                .get(0);
    }

    private static RuleResolver resolver(String... rules) {
        return new RuleResolver(
                RulesReader.read("rules: [\n" + String.join(",\n", rules) + "]"), List.of(), PRICES, Map.of());
    }

    private static ResolvedCluster resolve(Cluster own, String... rules) {
        return resolver(rules).resolve(own, false);
    }

    private static List<String> values(Cluster own, String... rules) {
        return TargetValues.of(resolve(own, rules)).values().stream()
                .map(value -> value.key() + " = " + value.value() + " (" + value.origin() + ")")
                .toList();
    }

    private static String problems(Runnable action) {
        return catchThrowableOfType(Refusal.class, action::run).problems().toString();
    }

    @Test
    void everyDatacenterGetsASuccessorInItsMappedRegionAndZones() {
        assertThat(values(table(HEADER, ROW, SECOND_ROW), MAP))
                .contains(
                        "target.region/us-east-1 = us-east1 (rule map)",
                        "target.zones/us-east-1 = b, c, d (rule map)",
                        "target.nodes/us-east-1 = 6 (default)",
                        "target.region/eu-west-1 = europe-west1 (rule map)",
                        "target.nodes/eu-west-1 = 3 (default)",
                        "target.strategy = cassandra-add-datacenter (default)");
    }

    @Test
    void anExistingTargetIsNeitherAddressedNorSizedNorPriced() {
        Cluster cluster = resolve(
                        table(HEADER, "clicks,kafka,3.9.2,aws,us-east-1,3"),
                        MAP,
                        "{name: all, nodeSize: n2-standard-4, address: 'n${node.number}.invalid'}",
                        "{name: platform, select: kind=kafka, target: {existing: true, access: {contactPoints: ['platform.invalid:9092']}, workers: [{name: mirror, address: '${cluster.name}-mirror.invalid'}]}}")
                .effective();

        assertThat(ExistingTarget.of(cluster).orElseThrow().workers().get(0).address())
                .contains("clicks-mirror.invalid");
        assertThat(cluster.newDatacenters().get(0).nodes(cluster.name()))
                .allMatch(node -> node.address().isEmpty() && node.nodeSize().isEmpty());
        assertThat(new ClusterSizer(PRICES, 0)
                        .size(cluster)
                        .datacenters()
                        .get(0)
                        .notes()
                        .toString())
                .contains("existing cluster");
        assertThat(ClusterCost.estimate(cluster, Optional.empty(), PRICES, Instant.EPOCH)
                        .costs()
                        .after()
                        .unknown())
                .contains("price of the existing target of clicks");
    }

    @Test
    void aDatacenterIsLeftBehindOnlyDeliberately() {
        Cluster own = table(HEADER, ROW, SECOND_ROW);
        ResolvedCluster forgotten = resolve(own, "{name: a, regions: {us-east-1: gcp/us-east1}}");
        ResolvedCluster deliberate = resolve(own, "{name: a, regions: {us-east-1: gcp/us-east1, '*': stay}}");

        assertThat(forgotten.effective().target()).isEmpty();
        assertThat(forgotten.notes()).singleElement().asString().contains("aws/eu-west-1");
        assertThat(deliberate.effective().replacedDatacenters())
                .extracting(Datacenter::name)
                .containsExactly("us-east-1");
        assertThat(deliberate.notes()).singleElement().asString().contains("one zone");
    }

    @Test
    void theClustersOwnValueWinsAndThenTheFirstRule() {
        Cluster own = table(
                HEADER + ",Contact Points,Target Region,Target Provisioner", ROW + ",127.0.0.9:9042,europe-west1,mine");

        assertThat(values(
                        own,
                        "{name: other, select: kind=kafka, access: {jmx: {port: 1}}}",
                        "{name: first, access: {jmx: {port: 7299}}}",
                        "{name: all, access: {contactPoints: ['a.invalid:1'], credentials: 'env:${cluster.NAME}_CQL', jmx: {port: 2, credentials: 'env:A_JMX'}}, target: {provisioner: shell, throttle: 5MiB}}",
                        MAP))
                .contains(
                        "access.contactPoints = 127.0.0.9:9042 (cluster)",
                        "access.jmx.port = 7299 (rule first)",
                        "access.jmx.credentials = env:A_JMX (rule all)",
                        "access.credentials = env:ORDERS_DB_CQL (rule all)",
                        "target.provisioner = mine (cluster)",
                        "target.throttle = 5MiB (rule all)",
                        "target.region/us-east-1 = europe-west1 (cluster)",
                        "target.zones/us-east-1 = x, y, z (rule map)");
    }

    @Test
    void hostsBecomeContactPointsAndRacksKeepTheirSizesInTheirMappedZones() {
        Cluster own = table(
                "Cluster,Kind,Version,Provider,Region,Address,Rack",
                "bus,kafka,3.9.2,aws,r,127.0.0.1,b",
                "bus,kafka,3.9.2,aws,r,127.0.0.2,b",
                "bus,kafka,3.9.2,aws,r,127.0.0.3,a");

        assertThat(
                        values(
                                own,
                                "{name: a, regions: {r: {zones: {a: x, b: y}}}, address: '${cluster.name}-${node.number}.${node.rack}.invalid', access: {port: 9094}}"))
                .contains(
                        "access.contactPoints = 127.0.0.1:9094, 127.0.0.2:9094, 127.0.0.3:9094 (rule a)",
                        "target.addresses/r = bus-1.y.invalid, bus-2.y.invalid, bus-3.x.invalid (rule a)");
    }

    @Test
    void settingsMergeWithTheClustersAndKeepTheVariablesOfOrders() {
        Cluster own = read(
                "{apiVersion: convoy/v1, kind: Inventory, fleet: f, clusters: [{name: a, kind: cassandra, version: 4.1.10, target: {strategy: cassandra-add-datacenter, settings: {tls: {x: mine}}}, datacenters: [{name: d, provider: aws, region: us-east-1, racks: [{name: r, nodes: 3}]}]}]}",
                ImportFormat.YAML);

        assertThat(Provisioning.of(resolve(
                                        own,
                                        MAP,
                                        "{name: s, target: {settings: {tls: {x: theirs, store: '/${cluster.name}/${node.name}', password: '${env:P}'}}}}")
                                .effective())
                        .settings())
                .isEqualTo(Map.of("tls.x", "mine", "tls.store", "/a/${node.name}", "tls.password", "${env:P}"));
    }

    @Test
    void automaticSizesAreThoseOfTheSizingAndNeedAKnownMachine() {
        String header = HEADER + ",Node Size,Data Size,Peak CPU (%)";
        Cluster sized = resolve(table(header, ROW + ",i3.2xlarge,20TiB,50"), MAP, "{name: size, nodeSize: auto}")
                .effective();
        ResolvedCluster unknown =
                resolve(table(header, ROW + ",home-made,2TiB,50"), MAP, "{name: size, nodeSize: auto}");

        assertThat(sized.labels()).containsEntry("peak-cpu", "50%");
        assertThat(sized).isEqualTo(SizedTargets.apply(sized, new ClusterSizer(PRICES, 20).size(sized)));
        assertThat(unknown.effective().newDatacenters().get(0).nodeSizes()).isEmpty();
        assertThat(unknown.notes()).singleElement().asString().contains("No size");
    }

    @Test
    void columnsAloneGiveEachDatacenterItsTarget() {
        Cluster own = table(
                HEADER + ",AZs,Customer,Wave,Credentials,Target Cloud,New Region,Target Instance Type",
                ROW + ",3.0,acme,2.0,env:NEW_CQL,Google Cloud,us-east1,n2-highmem-8",
                SECOND_ROW + ",3,acme,2,admin:hunter2,gcp,europe-west1,");

        assertThat(own.labels()).containsEntry("customer", "acme").containsEntry("wave", "2");
        assertThat(own.toString()).doesNotContain("hunter2");
        assertThat(values(own))
                .contains(
                        "access.credentials = env:NEW_CQL (cluster)",
                        "target.provider/us-east-1 = gcp (cluster)",
                        "target.node-size/us-east-1 = n2-highmem-8 (cluster)",
                        "target.zones/us-east-1 = rack1, rack2, rack3 (default)",
                        "target.region/eu-west-1 = europe-west1 (cluster)");
        assertThat(resolver(MAP).resolve(own, true).effective().target())
                .as("after its move")
                .isEmpty();
    }

    @Test
    void aTargetColumnWithFreeTextIsReportedAndStaysALabel() {
        Cluster own = table(HEADER + ",Target Nodes,Target Version", ROW + ",many,to be decided");

        assertThat(own.labels()).containsEntry("target-nodes", "many");
        assertThat(resolve(own).effective().target()).isEmpty();
        assertThat(resolve(own, MAP).notes().toString()).contains("Target nodes: 'many'", "Target version");
        assertThat(resolve(own, MAP).effective().target()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "europe-west3 (Frankfurt)",
                "do not move",
                "No",
                "TBD",
                "TBC",
                "?",
                "#REF!",
                "eu-central-1",
                "frankfurt",
                "us-east1/us-east4"
            })
    void anUnreadableRegionGivesNoTargetAndOneQuestion(String cell) {
        Cluster own = table(HEADER + ",Target Region", ROW + "," + cell);
        ResolvedCluster resolved = resolve(own, MAP);
        String proposed = ProposedTargets.parse("gcp/us-east1", "")
                .addToInventory(InventoryExport.toYaml(new Fleet("shop", List.of(own))));

        assertThat(resolved.effective().target()).isEmpty();
        assertThat(resolved.notes()).singleElement().asString().contains("'" + cell + "'", "no target");
        assertThat(read(proposed, ImportFormat.YAML).target()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "gcp/europe-west3,gcp/europe-west3",
        "AWS / eu-central-1,aws/eu-central-1",
        "gcp/private,gcp/private",
        "acme/no,acme/no",
        "n/a,gcp/us-east1",
        "Stay,''"
    })
    void aRegionMayNameItsProviderAndBePrivate(String cell, String place) {
        assertThat(
                        resolve(table(HEADER + ",Target Region", ROW + "," + cell), MAP)
                                .effective()
                                .newDatacenters()
                                .stream()
                                .map(planned -> planned.provider() + "/" + planned.region())
                                .collect(Collectors.joining()))
                .isEqualTo(place);
    }

    @ParameterizedTest
    @CsvSource({"Target Zones,to be decided", "Target Addresses,TBC", "Target Node Size,TBD", "Target Provider,later"})
    void aRemarkInAnyTargetColumnIsNoValue(String column, String cell) {
        assertThat(resolve(table(HEADER + "," + column, ROW + "," + cell), MAP)
                        .effective()
                        .target())
                .isEmpty();
    }

    @Test
    void anUnreadableRegionLeavesTheClustersOwnTargetAlone() {
        Cluster own = resolve(table(HEADER, ROW), MAP).effective();
        ResolvedCluster resolved =
                resolve(TargetEdits.applyChangedLabels(own, own.withLabels(Map.of("target-region", "frankfurt"))));

        assertThat(resolved.effective().target()).isEqualTo(own.target());
        assertThat(resolved.notes()).singleElement().asString().contains("'frankfurt'");
    }

    @Test
    void aTypeThatTheCatalogueLacksIsUsedAndQuestioned() {
        ResolvedCluster resolved = resolve(table(HEADER, ROW), MAP, "{name: size, nodeSize: n2-standrad-8}");

        assertThat(resolved.effective().newDatacenters().get(0).nodeSizes()).containsOnly("n2-standrad-8");
        assertThat(resolved.notes()).singleElement().asString().contains("'n2-standrad-8'");
    }

    @ParameterizedTest
    @CsvSource({"6,1TiB,6,293GiB", "5,1TiB,5,586GiB", "6,50TiB,9,9753GiB"})
    void automaticSizingAddsNodesOnlyIfTheDataNeedsThem(int today, String data, int nodes, String disk) {
        ResolvedCluster resolved = resolve(brokers(today, data), MAP, AUTO);

        assertThat(resolved.effective().newDatacenters().get(0).nodeCount()).isEqualTo(nodes);
        assertThat(values(resolved.own(), MAP, AUTO)).contains("target.disk-size/us-east-1 = " + disk + " (rule size)");
        assertThat(resolved.notes()).hasSize(nodes > today ? 1 : 0);
    }

    @Test
    void theDiskReachesThePlanAndTheOrdersOfDataNodes() {
        ResolvedCluster resolved =
                resolve(table(HEADER + ",Node Size,Data Size", ROW + ",i4i.2xlarge,1500GiB"), MAP, AUTO);
        Cluster cluster = resolved.effective();
        Datacenter planned = cluster.newDatacenters().get(0);
        PlannedNode node = PlannedNode.of(planned.nodes(cluster.name()).get(0));
        Function<String, Optional<Long>> order = software -> NodeOrder.of(
                        cluster,
                        new GeneralStep.ProvisionNodes(planned.name(), software, "4.1.10", List.of(node), Map.of()),
                        node)
                .placement()
                .diskBytes();

        assertThat(resolved.notes()).singleElement().asString().contains("from local to attached disks");
        assertThat(Overview.of(cluster, Map.of(), Map.of()).after().get(0).machines())
                .contains("600GiB");
        assertThat(order.apply("cassandra")).contains(600L << 30);
        assertThat(order.apply("zookeeper")).isEmpty();
        assertThat(values(TargetEdits.setValues(cluster, Map.of("nodes", "3"))))
                .contains("target.disk-size/us-east-1 = 1200GiB (cluster)");
    }

    @Test
    void anApprovedPlanKeepsItsMachinesWhileTheySuffice() {
        Cluster approved = resolve(brokers(6, "1TiB"), MAP, "{name: old, nodes: 33, nodeSize: n2-standard-2}")
                .effective();

        assertThat(resolveBeside(approved, brokers(6, "1TiB")).effective()).isEqualTo(approved);
        assertThat(resolveBeside(approved, brokers(6, "300TiB")).effective().target())
                .isNotEqualTo(approved.target());
    }

    @Test
    void anApprovedTargetOutlastsAnOldRemarkButNotANewOne() {
        Cluster own = table(HEADER + ",Target Nodes", ROW + ",many");
        Cluster approved = resolve(table(HEADER, ROW), MAP).effective().withLabels(own.labels());

        assertThat(resolveBeside(approved, own).effective()).isEqualTo(approved);
        assertThat(resolveBeside(approved, own).notes())
                .singleElement()
                .asString()
                .contains("'many'");
        assertThat(resolveBeside(approved, table(HEADER + ",Target Region", ROW + ",do not move"))
                        .effective()
                        .target())
                .isEmpty();
    }

    private static Cluster brokers(int count, String data) {
        return table(
                HEADER + ",Node Size,Peak CPU,Data Size",
                "bus,kafka,3.9.2,aws,us-east-1," + count + ",m6i.2xlarge,60%," + data);
    }

    private static ResolvedCluster resolveBeside(Cluster approved, Cluster own) {
        return new RuleResolver(resolver(MAP, AUTO).rules(), List.of(), PRICES, Map.of(approved.name(), approved))
                .resolve(own, false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vault:db/${cluster.name}#login",
                "env:CONVOY_${cluster.NAME}",
                "file:/var/elsewhere",
                "file:/etc/convoy/../elsewhere",
                "kubernetes:a/b"
            })
    void aReferenceOutsideTheAllowListsIsRefused(String reference) {
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("convoy.secrets.directories", "/etc/convoy");
        try {
            assertThat(problems(() -> resolve(
                            table(HEADER, ROW),
                            "{name: a, access: {contactPoints: ['a.invalid:1'], credentials: '" + reference + "'}}")))
                    .contains("orders-db", "line 2", "convoy.secrets");
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void aLabelMustExistAndCannotRedirectAReference() {
        String rule =
                "{name: a, access: {contactPoints: ['a.invalid:1'], credentials: 'file:/etc/convoy/db/${label.app}'}}";

        assertThat(values(table(HEADER + ",app", ROW + ",shop"), rule))
                .contains("access.credentials = file:/etc/convoy/db/shop (rule a)");
        assertThat(problems(() -> resolve(table(HEADER + ",app", ROW + ",../other"), rule)))
                .contains("may have only");
        assertThat(problems(() -> resolve(table(HEADER, ROW), rule))).contains("no value for ${label.app}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            acess: {}                                        | did you mean 'access'
            access: {jmxx: {port: 1}}                        | did you mean 'jmx'
            access: {credentials: 'admin:hunter2'}           | not a reference
            access: {credentials: '${cluster.name}:hunter2'} | not a reference
            metadata: {credentials: 'admin:hunter2'}         | not a reference
            target: {settings: {a.password: hunter2}}        | holds a secret
            access: {credentials: 'env:${cluster.nme}'}      | not a variable
            datacenter: '${node.number}'                     | not a variable
            target: {datacenters: []}                        | 'regions'
            target: {throttle: fast}                         | fast
            regions: {a: {provider: gcp}}                    | 'region' is missing
            regions: [a]                                     | keys and values
            select: tier==gold                               | not a valid selector
            access: {port: 70000}                            | not a port
            """)
    void aMistakeIsRefusedWithItsLineEvenIfNoClusterMatches(String keys, String message) {
        assertThat(problems(() -> resolver("{name: a, " + keys + "}")))
                .contains("line 2", message)
                .doesNotContain("hunter2");
    }
}
