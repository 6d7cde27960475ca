package io.convoy;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.NeedsNoProof;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds code that could destroy data on a cluster or machine without a {@link DeletionProof}. */
final class DestructiveCallRules {

    /** The checks that may issue a proof. Each must have read the cluster or the machines in the same poll. */
    private static final Set<String> ISSUERS = Set.of(
            "DeletionGuards",
            "NodeDeletionGuard",
            "LostNodeRemoval",
            "KeyspaceResetCheck",
            "FullDiskCheck",
            "SettingAlignment",
            "UnusedCopyCheck",
            "KeptNodeDeleter",
            "KeptVolumeDeleter");

    /**
     * The calls that can destroy data, as {@code type#method}: those of the libraries, and Convoy's own that pass any
     * request on. For Kafka and ZooKeeper the harmless calls are listed instead, so that a new one counts as destructive.
     */
    private static final Pattern DESTRUCTIVE_CALL = Pattern.compile("""
            org.apache.kafka.clients.admin.\\w*Admin(Client)?#(?!describe|list|create|close|addRaftVoter).*
            org.apache.kafka.clients.producer.\\w*Producer#send.*
            org.apache.kafka.clients.consumer.\\w*Consumer#commit.*
            org.apache.zookeeper.*(ZooKeeper|ZooKeeperAdmin|ZKUtil)#(?!get|list|exists|sync|create|close|addAuth).*
            javax.management.*#(invoke|setAttributes?|newMX?BeanProxy|newProxyInstance)
            com.datastax.oss.driver.*Session#execute.*
            io.fabric8.*#(delete|patch|edit|replace|update|scale|evict|exec|raw|serverSideApply|createOr).*
            io.convoy.*CqlNode#executeSchemaChange
            io.convoy.*StorageService#invokeOperation
            io.convoy.*KubernetesApi#(delete.*|patch|apply)
            io.convoy.*#retireUnchecked
            io.convoy.*ProvisionerProgram#(call|run)
            """.strip().replace('\n', '|'));

    /** The query methods take any text, so the constants of the classes that use the driver are searched too. */
    private static final Pattern DESTRUCTIVE_CQL =
            Pattern.compile("(TRUNCATE|DELETE FROM|(DROP|ALTER) (KEYSPACE|TABLE|MATERIALIZED VIEW)) ");

    private static final Set<String> KNOWN_CQL = Set.of(
            "CqlNode contains ALTER KEYSPACE",
            // This is only a message.
            "SetReplicationHandler contains ALTER KEYSPACE",
            // It deletes a node's list of streamed ranges, so that they are copied again.
            "Cassandra41Node contains DELETE FROM");

    private DestructiveCallRules() {}

    static List<String> findViolations(Stream<JavaClass> classes) {
        return classes.flatMap(type -> Stream.concat(
                        type.getCodeUnits().stream().flatMap(DestructiveCallRules::checkMethod), checkCql(type)))
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<String> checkMethod(JavaCodeUnit method) {
        String name = method.getOwner().getSimpleName() + "." + method.getName();
        List<String> calls = Stream.<JavaAccess<?>>concat(
                        method.getMethodCallsFromSelf().stream(), method.getMethodReferencesFromSelf().stream())
                .map(call -> call.getTargetOwner().getName() + "#" + call.getName())
                .toList();
        if (calls.contains(DeletionProof.class.getName() + "#issue")
                && !ISSUERS.contains(method.getOwner().getSimpleName())) {
            return Stream.of(name + " issues a proof");
        }
        boolean requiresProof = calls.contains(DeletionProof.class.getName() + "#require")
                && method.getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(DeletionProof.class));
        boolean passesRequestOn = isDestructive(method.getOwner().getName() + "#" + method.getName());
        return requiresProof || passesRequestOn || method.isAnnotatedWith(NeedsNoProof.class)
                ? Stream.empty()
                : calls.stream()
                        .filter(DestructiveCallRules::isDestructive)
                        .map(call -> name + " calls " + call.substring(call.lastIndexOf('.') + 1));
    }

    private static boolean isDestructive(String call) {
        return DESTRUCTIVE_CALL.matcher(call).matches();
    }

    private static Stream<String> checkCql(JavaClass type) {
        if (type.getMethodCallsFromSelf().stream()
                .map(call -> call.getTargetOwner().getName())
                .noneMatch(owner -> owner.startsWith("com.datastax.") || owner.endsWith(".CqlNode"))) {
            return Stream.empty();
        }
        try (InputStream file = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return DESTRUCTIVE_CQL
                    .matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(statement -> type.getSimpleName() + " contains " + statement.group(1))
                    .filter(finding -> !KNOWN_CQL.contains(finding));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
