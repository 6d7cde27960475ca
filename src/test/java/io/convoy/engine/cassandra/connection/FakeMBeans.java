package io.convoy.engine.cassandra.connection;

import io.convoy.Stubs;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.ObjectName;

/** The MBean server of one node of a {@link FakeRing}. */
record FakeMBeans(FakeRing ring, FakeRing.Node node) implements Stubs.Behavior {

    private static final String METRICS = "org.apache.cassandra.metrics:";

    @Override
    public Object answer(String method, Object[] arguments) throws ConnectException {
        if (!node.answersJmx) {
            throw new ConnectException("Connection refused");
        }
        ObjectName bean = (ObjectName) arguments[0];
        return switch (method) {
            case "getAttribute" -> readAttribute(bean, (String) arguments[1]);
            case "getAttributes" ->
                new AttributeList(Stream.of((String[]) arguments[1])
                        .map(name -> new Attribute(name, readAttribute(bean, name)))
                        .toList());
            case "setAttribute" -> {
                Attribute attribute = (Attribute) arguments[1];
                node.attributes.put(attribute.getName(), attribute.getValue().toString());
                yield true;
            }
            case "queryNames" ->
                listMetrics().keySet().stream().filter(bean::apply).collect(Collectors.toSet());
            case "isRegistered" -> listMetrics().containsKey(bean);
            case "invoke" -> invoke((String) arguments[1], (Object[]) arguments[2]);
            default -> throw new AssertionError("The fake has no method " + method);
        };
    }

    private Object readAttribute(ObjectName bean, String name) {
        if (name.endsWith("MebibytesPerSecAsDouble")) {
            return Double.valueOf(node.attributes.getOrDefault(name.replace("AsDouble", ""), "24"));
        }
        return switch (name) {
            case "Count", "Value", "99thPercentile" -> listMetrics().getOrDefault(bean, 0L);
            case "StartTime" -> node.startMillis;
            case "CurrentStreams" -> Set.of();
            case "LocalHostId" -> node.hostId().toString();
            case "ReleaseVersion" -> ring.version;
            case "OperationMode" -> "NORMAL";
            case "SchemaVersion" -> "v1";
            case "HintedHandoffEnabled", "NativeTransportRunning" -> true;
            case "PaxosVariant", "SkipPaxosRepairOnTopologyChangeKeyspaces" -> node.attributes.getOrDefault(name, "");
            case "RemovalStatus" -> "No token removals in process.";
            case "LiveNodes" ->
                listAddresses().stream()
                        .filter(address -> ring.getNode(address).isUp)
                        .toList();
            case "JoiningNodes", "LeavingNodes", "MovingNodes" -> List.of();
            case "LoadMap" -> Map.of(node.address, "1 MiB");
            case "TokenToEndpointMap" ->
                ring.nodes.stream()
                        .filter(member -> !node.unknownMembers.contains(member))
                        .collect(Collectors.toMap(FakeRing.Node::token, member -> member.address));
            default -> throw new AssertionError("The fake has no attribute " + name);
        };
    }

    /** Lists the metrics that Convoy finds by pattern, and those that are not zero. */
    private Map<ObjectName, Long> listMetrics() {
        Map<String, Long> metrics = new HashMap<>();
        metrics.put("type=Storage,name=TotalHints", node.pendingHints);
        metrics.put("type=Keyspace,keyspace=shop,name=CasPrepareLatency", (long) ring.transactionTables.size());
        ring.transactionTables.forEach(
                table -> metrics.put("type=Table,keyspace=shop,scope=" + table + ",name=CasPrepareLatency", 1L));
        if (node.bytesOfShop > 0) {
            metrics.put("type=Keyspace,keyspace=shop,name=LiveDiskSpaceUsed", node.bytesOfShop);
        }
        String target = "/" + ring.getHintTarget(node).address + ".7000";
        if (node.lostHints > 0) {
            metrics.put("type=HintsService,name=Hints_not_stored-" + target, node.lostHints);
        }
        if (node.pendingHints > 0) {
            metrics.put("type=HintsService,name=Hints_created-" + target, node.pendingHints);
        }
        return metrics.entrySet().stream()
                .collect(Collectors.toMap(
                        metric -> StorageService.toObjectName(METRICS + metric.getKey()), Map.Entry::getValue));
    }

    private Object invoke(String operation, Object[] arguments) {
        return switch (operation) {
            case "getDatacenter" -> ring.getNode(Objects.toString(arguments[0])).datacenter;
            case "getRangeToEndpointMap" ->
                Map.of(List.of(ring.oldNode.token(), ring.newNode.token()), listAddresses());
            case "repairAsync" -> {
                ring.repairs.add((Map<?, ?>) arguments[1]);
                yield 1;
            }
            case "getParentRepairStatus" -> ring.repairStatus;
            case "decommission", "removeNode" -> ring.changes.add(operation + " on " + node.address);
            default -> throw new AssertionError("The fake has no operation " + operation);
        };
    }

    private List<String> listAddresses() {
        return ring.nodes.stream().map(member -> member.address).toList();
    }
}
