package io.convoy.reporting.export.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.convoy.migration.webhook.delivery.RestrictedDnsResolver;
import io.convoy.reporting.export.MinioServer;
import io.convoy.reporting.export.format.StoredCopy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** Writes to locked, versioned buckets of a real MinIO. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class S3DestinationIT {

    private static final String PATH = "acme-1/000000000001.jsonl.gz";
    private static final byte[] CONTENT = {1, 2, 3};
    private static final RestrictedDnsResolver LOOPBACK = new RestrictedDnsResolver(List.of(), true);
    private static final AwsClients CLIENTS = new AwsClients(MinioServer.CREDENTIALS, LOOPBACK);

    private MinioServer minio;
    private S3Location location;

    @BeforeAll
    void startMinio(@TempDir Path directory) throws IOException {
        minio = new MinioServer(directory);
    }

    @BeforeEach
    void createBucket() {
        location = S3Location.parse(UUID.randomUUID() + "/convoy", "us-east-1");
        minio.createBucket(location.bucket());
    }

    @AfterAll
    void stopMinio() {
        if (minio != null) {
            minio.close();
        }
    }

    @Test
    void concurrentAndRepeatedWritesLeaveOneVersion() {
        ExecutorService threads = Executors.newCachedThreadPool();
        IntStream.range(0, 6)
                .mapToObj(i -> CompletableFuture.runAsync(() -> put(CONTENT), threads))
                .toList()
                .forEach(CompletableFuture::join);
        threads.shutdown();

        assertThatThrownBy(() -> put(new byte[1])).hasMessageContaining("already exists with other content");
        assertThat(listVersions()).hasSize(1);
    }

    @Test
    void aDeleteMarkerCausesNoDuplicateAndHidesNothingFromVerification() {
        put(CONTENT);
        minio.client().deleteObject(request -> request.bucket(location.bucket()).key(location.prefix() + PATH));

        put(CONTENT);

        assertThat(readAll())
                .singleElement()
                .returns(true, StoredCopy::isHidden)
                .returns(CONTENT, StoredCopy::content);
    }

    @Test
    void verificationSeesAnOverwriteAndTheOriginal() {
        put(CONTENT);
        minio.client()
                .putObject(
                        request -> request.bucket(location.bucket()).key(location.prefix() + PATH),
                        RequestBody.fromBytes(new byte[1]));

        assertThat(readAll()).map(StoredCopy::content).containsExactlyInAnyOrder(CONTENT, new byte[1]);
    }

    @Test
    void aBucketWithoutVersioningWorksToo() {
        location = S3Location.parse(UUID.randomUUID().toString(), "us-east-1");
        minio.client().createBucket(request -> request.bucket(location.bucket()));

        put(CONTENT);
        put(CONTENT);

        assertThat(readAll()).singleElement().returns(CONTENT, StoredCopy::content);
    }

    @Test
    void aKilledStoreIsReportedAndKeepsWhatItAcknowledged() throws IOException {
        put(CONTENT);
        minio.kill();
        assertThatThrownBy(() -> put(CONTENT))
                .isInstanceOf(DestinationException.class)
                .hasMessageContaining("refused");

        minio.restart();
        put(CONTENT);

        assertThat(listVersions()).hasSize(1);
    }

    /** MinIO enforces the session policy, which is the printed policy, but ignores the role and the external id. */
    @Test
    void thePrintedPolicySufficesAndConfinesTheRole() {
        Store store = createStore(minio.endpoint());
        try (Destination destination = CLIENTS.open(store, createTarget(), location)) {
            List<String> passed = new ArrayList<>();
            destination.check(passed::add);
            destination.check(passed::add);
            destination.putOnce(PATH, CONTENT, Instant.EPOCH);
            destination.putOnce(PATH, CONTENT, Instant.EPOCH);
            assertThat(passed).hasSize(6);
        }
        assertThat(listVersions())
                .map(ObjectVersion::key)
                .containsExactly("convoy/" + PATH, "convoy/" + Destination.PROBE_PATH);
        try (Destination outside = CLIENTS.open(
                store.endpoint(),
                S3Location.parse(location.bucket() + "/other", "us-east-1"),
                CLIENTS.assumeRole(store, createTarget(), location))) {
            assertThatThrownBy(() -> outside.check(passed -> {})).hasMessageContaining("403 AccessDenied");
        }
        assertThat(CLIENTS.ignoresExternalId(store, createTarget(), location)).isTrue();
    }

    @Test
    void aRoleThatIgnoresTheExternalIdOpensNoOtherLocation() {
        assertThatThrownBy(() -> CLIENTS.open(
                        createStore(minio.endpoint(), List.of("{tenant}-audit")), createTarget(), location))
                .isInstanceOf(DestinationException.class)
                .hasMessageContaining("without an external id");
    }

    /** A stub stands in for AWS's STS, and refuses every request. */
    @Test
    void theRoleIsAssumedWithTheTenantsExternalId() throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer sts = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sts.createContext("/", exchange -> {
            requests.add(URLDecoder.decode(
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                    StandardCharsets.UTF_8));
            byte[] answer = "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>"
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(403, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        sts.start();
        try {
            Store store = createStore("http://127.0.0.1:" + sts.getAddress().getPort());
            ExportTarget target = createTarget();

            assertThatThrownBy(() -> CLIENTS.open(store, target, location))
                    .hasMessageContainingAll(target.externalId(), "403 AccessDenied");
            assertThat(requests.get(0))
                    .contains("RoleArn=" + target.role().orElseThrow(), "ExternalId=" + target.externalId());
            assertThat(CLIENTS.ignoresExternalId(store, target, location)).isFalse();
        } finally {
            sts.stop(0);
        }
    }

    @Test
    void aCheckNamesWhatIsWrong() {
        AwsClients wrongKey = new AwsClients(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("labuser", "wrong")), LOOPBACK);
        AwsClients withoutLoopback =
                new AwsClients(MinioServer.CREDENTIALS, new RestrictedDnsResolver(List.of(), false));

        assertThatThrownBy(() -> check(wrongKey, location)).hasMessageContaining("403 SignatureDoesNotMatch");
        assertThatThrownBy(() -> check(CLIENTS, S3Location.parse("missing", "us-east-1")))
                .hasMessageContaining("404 NoSuchBucket");
        assertThatThrownBy(() -> check(withoutLoopback, location))
                .isInstanceOf(DestinationException.class)
                .hasMessageContaining("convoy.hooks.loopback");
        assertThat(listVersions()).isEmpty();
    }

    private void check(AwsClients clients, S3Location checked) {
        try (Destination destination = clients.open(Optional.of(minio.endpoint()), checked)) {
            destination.check(passed -> {});
        }
    }

    private Store createStore(String sts) {
        return createStore(sts, List.of("*"));
    }

    private Store createStore(String sts, List<String> locations) {
        return new Store(
                "minio",
                Store.Type.S3,
                Optional.of(minio.endpoint()),
                locations,
                List.of(),
                List.of("*"),
                "us-east-1",
                Optional.of(sts),
                Optional.empty());
    }

    private ExportTarget createTarget() {
        return new ExportTarget(
                Optional.of("acme"),
                "minio",
                location.bucket() + "/convoy",
                Optional.of("arn:aws:iam::123456789012:role/convoy-export"),
                Optional.empty());
    }

    private void put(byte[] content) {
        try (Destination destination = CLIENTS.open(Optional.of(minio.endpoint()), location)) {
            destination.putOnce(PATH, content, Instant.EPOCH);
        }
    }

    private List<StoredCopy> readAll() {
        List<StoredCopy> copies = new ArrayList<>();
        try (Destination destination = CLIENTS.open(Optional.of(minio.endpoint()), location)) {
            destination.readAll(copies::add);
        }
        return copies;
    }

    private List<ObjectVersion> listVersions() {
        return minio.client()
                .listObjectVersions(request -> request.bucket(location.bucket()))
                .versions();
    }
}
