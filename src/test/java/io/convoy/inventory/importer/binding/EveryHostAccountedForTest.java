package io.convoy.inventory.importer.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.model.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Writes random sets of servers in each format. Every broker or Cassandra node must be imported as one, every dedicated
 * controller as one, and every other server must be listed as left out.
 */
@Tag("slow")
class EveryHostAccountedForTest {

    private static final int INPUTS_PER_FORMAT = 60;

    enum Role {
        BROKER("kafka", "kafka"),
        CONTROLLER("kafka-controller", "Kafka controller"),
        CASSANDRA("cassandra", "cassandra"),
        ZOOKEEPER("kafka-zookeeper", "zookeeper"),
        CONNECT("kafka-connect", "Kafka Connect"),
        OTHER("postgres", "postgres");

        private final String prefix;
        private final String product;

        Role(String prefix, String product) {
            this.prefix = prefix;
            this.product = product;
        }
    }

    /** @param number a number that no other server, version or line has */
    record Server(Role role, int number) {

        String fill(String template) {
            return template.replace("IMAGE", role == Role.CONTROLLER ? "kafka" : role.prefix)
                    .replace("CLUSTER", role == Role.CASSANDRA ? "a" : "b")
                    .replace("UPPER", role.name())
                    .replace("PREFIX", role.prefix)
                    .replace("PRODUCT", role.product)
                    .replace("NUMBER", Integer.toString(number))
                    .replace("VERSION", role == Role.CASSANDRA ? "4.1.10" : "3.9.2")
                    .replace("DUTY", role.name().toLowerCase(Locale.ROOT));
        }
    }

    /** A way to write servers. The template is repeated for each server of a role that the format can describe. */
    record Format(String name, Set<Role> roles, String head, String template, String separator, String tail) {

        String write(List<Server> servers) {
            return servers.stream()
                    .map(server -> server.fill(template))
                    .collect(joining(separator, head, tail))
                    .replace('\'', '"');
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Format> formats() {
        Set<Role> all = EnumSet.allOf(Role.class);
        Set<Role> kafka = EnumSet.of(Role.BROKER, Role.CONTROLLER);
        Set<Role> brokers = EnumSet.of(Role.BROKER);
        Set<Role> cassandra = EnumSet.of(Role.CASSANDRA);
        return Stream.of(
                new Format(
                        "Ansible INI",
                        all,
                        "",
                        "[PREFIX]\nhNUMBER",
                        "\n",
                        "\n[all:vars]\nkafka_version=3.9.2\ncassandra_version=4.1.10\n"),
                new Format(
                        "Ansible YAML",
                        all,
                        "all:\n  vars: {kafka_version: 3.9.2, cassandra_version: 4.1.10}\n  children:\n",
                        "    gNUMBER: {children: {PREFIX: {hosts: {hNUMBER: {}}}}}",
                        "\n",
                        "\n"),
                new Format(
                        "Ansible inventory script",
                        all,
                        "{'_meta': {'hostvars': {}}, 'all': {'vars': {'kafka_version': '3.9.2', 'cassandra_version': '4.1.10', 'cluster': 'c'}},\n",
                        "'PREFIX_NUMBER': ['hNUMBER']",
                        ",\n",
                        "}"),
                new Format(
                        "Ansible children",
                        all,
                        "[all:vars]\nkafka_version=3.9.2\ncassandra_version=4.1.10\ncluster=c\n",
                        "[PREFIX:children]\ngNUMBER\n[gNUMBER]\nhNUMBER:22 rack=a # role=web",
                        "\n",
                        "\n"),
                new Format(
                        "EC2 query",
                        all,
                        "[",
                        "[{'InstanceId': 'i', 'Tags': {'Name': 'PREFIX-NUMBER', 'Project': 'kafka', 'Version': 'VERSION'}}]",
                        ",\n",
                        "]"),
                new Format(
                        "terraform show",
                        all,
                        "{'format_version': '1.0', 'values': {'root_module': {'child_modules': [",
                        "{'resources': [{'type': 'aws_instance', 'name': 'PREFIX', 'values': {'private_ip': 'hNUMBER', 'tags': {'Version': 'VERSION'}}}]}",
                        ",\n",
                        "]}}}"),
                new Format(
                        "EC2",
                        all,
                        "{'Reservations': [{'Instances': [",
                        "{'InstanceId': 'i', 'Tags': [{'Key': 'Name', 'Value': 'PREFIX-NUMBER'}, {'Key': 'Version', 'Value': 'VERSION'}]}",
                        ",\n",
                        "]}]}"),
                new Format(
                        "Terraform",
                        all,
                        "{'terraform_version': '1.9', 'resources': [",
                        "{'type': 'aws_instance', 'instances': [{'attributes': {'tags': {'Name': 'hNUMBER', 'Role': 'PREFIX', 'Cluster': 'c', 'Version': 'VERSION'}}}]}",
                        ",\n",
                        "]}"),
                new Format(
                        "Compose",
                        all,
                        "services:\n",
                        "  hNUMBER: {image: 'example/IMAGE:VERSION', environment: {KAFKA_PROCESS_ROLES: DUTY}}",
                        "\n",
                        "\n"),
                new Format(
                        "Compose with variables and extends",
                        all,
                        "services:\n  base: {environment: {KAFKA_BROKER_RACK: r}}\n",
                        "  hNUMBER: {extends: base, image: '${REGISTRY}/IMAGE:${TAG:-VERSION}',  environment: ['KAFKA_CFG_PROCESS_ROLES=${ROLE:-DUTY}']}",
                        "\n",
                        "\n"),
                new Format(
                        "cass-operator",
                        cassandra,
                        "kind: List\nitems:\n",
                        "- {kind: CassandraDatacenter, metadata: {name: dNUMBER, namespace: n, uid: uNUMBER}, spec: {clusterName: c, serverVersion: 4.1.10, size: 1}}",
                        "\n",
                        "\n"),
                new Format(
                        "table",
                        all,
                        "cluster,kind,version,datacenter,provider,region,rack,host\n",
                        "CLUSTER,PRODUCT,VERSION,d,aws,r,a,hNUMBER",
                        "\n",
                        "\n"),
                new Format(
                        "table with roles",
                        EnumSet.of(Role.BROKER, Role.CONTROLLER, Role.ZOOKEEPER, Role.CONNECT),
                        "cluster;kind;version;provider;region;rack;nodes;Node Type\n",
                        "c;kafka;3.9.2;aws;r;rNUMBER;1;DUTY",
                        "\n",
                        "\n"),
                new Format(
                        "workbook",
                        all,
                        "cluster,kind,version,datacenter,provider,region,rack,host\n",
                        "CLUSTER,PRODUCT,VERSION,d,aws,r,a,hNUMBER",
                        "\n",
                        "\n"),
                new Format(
                        "properties",
                        kafka,
                        "",
                        "> ==> NUMBER <==\n> node.id = NUMBER\n>\n> process.roles=\\\n>   DUTY",
                        "\n",
                        "\n"),
                new Format(
                        "properties",
                        kafka,
                        "",
                        "process.roles=DUTY\nnode.id=NUMBER\ninter.broker.protocol.version=3.9",
                        "\n",
                        "\n"),
                new Format(
                        "Strimzi",
                        kafka,
                        "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: c}\nspec: {kafka: {version: 3.9.2}}\n",
                        "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nmetadata: {name: pNUMBER, labels: {strimzi.io/cluster: c}}\nspec: {replicas: 1, roles: [DUTY]}",
                        "\n",
                        "\n"),
                new Format(
                        "Instaclustr",
                        EnumSet.of(Role.BROKER, Role.CONTROLLER, Role.ZOOKEEPER),
                        "{'name': 'c', 'kafkaVersion': '3.9.2', 'dataCentres': [{'name': 'd', 'nodes': [",
                        "{'privateAddress': 'hNUMBER', 'nodeRoles': ['KAFKA_UPPER']}",
                        ",\n",
                        "]}]}"),
                new Format(
                        "MSK",
                        brokers,
                        "{'ClusterInfoList': [",
                        "{'ClusterName': 'cNUMBER', 'ClusterArn': 'arn:aws:kafka:r:1:NUMBER', 'NumberOfBrokerNodes': 1, 'CurrentBrokerSoftwareInfo': {'KafkaVersion': '3.6.0'}}",
                        ",\n",
                        "]}"),
                new Format("capacity", brokers, "{'brokerCapacities': [", "{'brokerId': 'NUMBER'}", ",\n", "]}"),
                new Format(
                        "topics",
                        brokers,
                        "Topic: t\tPartitionCount: 9\n",
                        "\tTopic: t\tPartition: 1\tLeader: NUMBER\tReplicas: NUMBER\tIsr: NUMBER",
                        "\n",
                        "\n"),
                new Format(
                        "K8ssandra",
                        cassandra,
                        "kind: K8ssandraCluster\nmetadata: {name: c}\nspec:\n  cassandra:\n    serverVersion: 4.1.10\n    datacenters:\n",
                        "      - {metadata: {name: dNUMBER}, size: 1}",
                        "\n",
                        "\n"),
                new Format(
                        "nodetool",
                        cassandra,
                        "Cluster Information:\n Name: c\nReleaseVersion: 4.1.10\nDatacenter: d\nStatus=Up/Down\n",
                        "  DN  hNUMBER  ?  16  ?  11111111-2222-3333-4444-55555555NUMBER  rack 1",
                        "\n",
                        "\n"));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void everyServerIsImportedInItsRoleOrListedAsLeftOut(Format format) {
        for (int seed = 0; seed < INPUTS_PER_FORMAT; seed++) {
            List<Server> servers = drawServers(format, new Random(seed));
            String text = format.write(servers);
            InventoryReader.ReadResult result = read(format, text);

            List<String> nodes = listNames(result, false);
            List<String> controllers = listNames(result, true);
            for (Server server : servers) {
                String number = Integer.toString(server.number());
                switch (server.role()) {
                    case BROKER, CASSANDRA -> assertThat(nodes).as(text).anyMatch(name -> name.contains(number));
                    case CONTROLLER -> assertThat(controllers).as(text).anyMatch(name -> name.contains(number));
                    default ->
                        assertThat(result.report().ignored())
                                .as(text)
                                .anyMatch(note -> note.contains(number)
                                        || note.startsWith("line " + findLine(text, number) + ":"));
                }
            }
            assertThat(nodes.size() + controllers.size())
                    .as(text)
                    .isEqualTo(servers.stream()
                            .filter(server -> server.role().compareTo(Role.CASSANDRA) <= 0)
                            .count());
        }
    }

    /** Draws up to twelve servers in any order. The first role of the format is always present, so that controllers have brokers. */
    private static List<Server> drawServers(Format format, Random random) {
        List<Role> roles = List.copyOf(format.roles());
        List<Server> servers = new ArrayList<>();
        int count = 1 + random.nextInt(12);
        for (int index = 0; index < count; index++) {
            servers.add(new Server(roles.get(index == 0 ? 0 : random.nextInt(roles.size())), 7000 + index));
        }
        Collections.shuffle(servers, random);
        return servers;
    }

    private static long findLine(String text, String number) {
        return text.lines().takeWhile(line -> !line.contains(number)).count() + 1;
    }

    private static InventoryReader.ReadResult read(Format format, String text) {
        Optional<SourceFile> mapping = Optional.of(
                        new SourceFile("mapping", "values: {cluster: c, version: 3.9.2}".getBytes(UTF_8)))
                .filter(file -> List.of("properties", "capacity", "topics").contains(format.name()));
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(
                        new ImportSources(
                                List.of(new SourceFile(
                                        "",
                                        format.name().equals("workbook")
                                                ? TestWorkbooks.fromCsv(text)
                                                : text.getBytes(UTF_8))),
                                Optional.empty(),
                                mapping),
                        "fleet");
    }

    private static List<String> listNames(InventoryReader.ReadResult result, boolean areControllers) {
        return result.fleet().clusters().stream()
                .flatMap(cluster -> cluster.datacenters().stream().flatMap(datacenter -> (areControllers
                                ? datacenter.controllerNodes(cluster.name())
                                : datacenter.nodes(cluster.name()))
                        .stream()))
                .map(Node::name)
                .toList();
    }
}
