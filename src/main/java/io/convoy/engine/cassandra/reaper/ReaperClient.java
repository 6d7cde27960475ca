package io.convoy.engine.cassandra.reaper;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.UrlForm;
import io.convoy.common.http.HttpCallException;
import io.convoy.engine.cassandra.connection.CassandraLogins;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.inventory.model.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The operations of Cassandra Reaper's REST API that a migration and its aftercare need. */
final class ReaperClient {

    private final ReaperHttpClient http;

    ReaperClient(ReaperHttpClient http) {
        this.http = http;
    }

    static ReaperClient connect(Access.Reaper access, CassandraLogins logins) {

        return new ReaperClient(
                new ReaperHttpClient(access.url(), access.credentials().map(reference -> logins.credentials()
                        .resolveLogin(reference))));
    }

    /** The kinds of job that Reaper runs for a cluster. */
    enum JobKind {
        /** A repair schedule, which starts repair runs periodically. */
        SCHEDULE("/repair_schedule/", "ACTIVE"),
        /** A repair run, which repairs the ring segment by segment. */
        REPAIR("/repair_run/", "RUNNING");

        private final String path;
        private final String activeState;

        JobKind(String path, String activeState) {
            this.path = path;
            this.activeState = activeState;
        }
    }

    /** A repair schedule or a repair run in Reaper. */
    record ReaperJob(JobKind kind, String id) {

        /** Parses the format that {@link #toString} writes. */
        static ReaperJob parse(String text) {
            int slash = text.indexOf('/');
            return new ReaperJob(
                    JobKind.valueOf(text.substring(0, slash).toUpperCase(Locale.ROOT)), text.substring(slash + 1));
        }

        @Override
        public String toString() {
            return kind.name().toLowerCase(Locale.ROOT) + "/" + id;
        }
    }

    /**
     * Returns Reaper's name for a cluster, or empty if Reaper does not know it. The name can differ from Cassandra's,
     * because Reaper removes some characters.
     */
    Optional<String> findClusterName(String clusterName) {
        return toStrings(http.getJson("/cluster")).stream()
                .filter(name -> normalizeName(name).equals(normalizeName(clusterName)))
                .findFirst();
    }

    /** Follows Reaper's {@code Cluster.toSymbolicName}. */
    private static String normalizeName(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_.-]", "");
    }

    /** Returns the cluster's active schedules and running repairs. */
    List<ReaperJob> listActiveJobs(String cluster) {
        return listActiveJobs(cluster, keyspace -> true);
    }

    List<ReaperJob> listActiveJobs(String cluster, Predicate<String> isKeyspaceIncluded) {
        List<ReaperJob> activeJobs = new ArrayList<>();
        for (JobKind kind : JobKind.values()) {
            for (JsonNode job : listJobs(kind, cluster)) {
                if (kind.activeState.equals(job.path("state").asText())
                        && isKeyspaceIncluded.test(job.path("keyspace_name").asText())) {
                    activeJobs.add(new ReaperJob(kind, job.path("id").asText()));
                }
            }
        }
        return activeJobs;
    }

    private JsonNode listJobs(JobKind kind, String cluster) {
        return http.getJson(kind.path + "cluster/" + UrlForm.encodeComponent(cluster));
    }

    /** Returns a warning for each schedule that is limited to datacenters or nodes that are not in the ring. */
    List<String> describeOutdatedSchedules(String cluster, Predicate<String> hasDatacenter, Predicate<String> hasNode) {
        List<String> warnings = new ArrayList<>();
        for (JsonNode schedule : listJobs(JobKind.SCHEDULE, cluster)) {
            List<String> gone = Stream.concat(
                            toStrings(schedule.path("datacenters")).stream().filter(hasDatacenter.negate()),
                            toStrings(schedule.path("nodes")).stream().filter(hasNode.negate()))
                    .toList();
            if (!gone.isEmpty()) {
                warnings.add(
                        "Warning: Reaper's schedule " + schedule.path("id").asText() + " of the keyspace "
                                + schedule.path("keyspace_name").asText() + " is limited to " + String.join(", ", gone)
                                + ", which the cluster no longer has. Replace the schedule, or it does not repair the new nodes");
            }
        }
        return warnings;
    }

    /**
     * A repair run as Reaper reports it.
     *
     * @param tables the tables that the run repairs; all if it is empty. Reaper may leave out those with time-window compaction.
     */
    record RepairRun(
            ReaperJob job,
            String cluster,
            String keyspace,
            String state,
            int segments,
            int segmentsDone,
            String lastEvent,
            boolean isIncremental,
            List<String> tables,
            List<String> excludedTables) {

        boolean covers(String table) {
            return (tables.isEmpty() || tables.contains(table)) && !excludedTables.contains(table);
        }

        static RepairRun parse(JsonNode run) {
            return new RepairRun(
                    new ReaperJob(JobKind.REPAIR, run.path("id").asText()),
                    run.path("cluster_name").asText(),
                    run.path("keyspace_name").asText(),
                    run.path("state").asText(),
                    run.path("total_segments").asInt(),
                    run.path("segments_repaired").asInt(),
                    run.path("last_event").asText(),
                    run.path("incremental_repair").asBoolean()
                            || run.path("subrange_incremental_repair").asBoolean(),
                    toStrings(run.path("column_families")),
                    toStrings(run.path("blacklisted_tables")));
        }
    }

    /**
     * Creates a full repair, and does not start it. Returns empty if Reaper refuses. Without {@code force}, which Reaper 2
     * ignores, it refuses a run that overlaps a schedule with other settings.
     *
     * @param tables empty to let Reaper choose
     */
    Optional<RepairRun> createRepair(
            String cluster, String keyspace, List<String> tables, Set<String> datacenters, String cause) {
        String path = "/repair_run?clusterName=" + UrlForm.encodeComponent(cluster) + "&keyspace="
                + UrlForm.encodeComponent(keyspace)
                + (tables.isEmpty() ? "" : "&tables=" + UrlForm.encodeComponent(String.join(",", tables)))
                + (datacenters.isEmpty()
                        ? ""
                        : "&datacenters=" + UrlForm.encodeComponent(String.join(",", datacenters)))
                + "&owner=convoy&incrementalRepair=false&subrangeIncrementalRepair=false&force=true&cause="
                + UrlForm.encodeComponent(cause);
        return http.findJson("POST", path, Set.of(409, 500)).map(RepairRun::parse);
    }

    Optional<RepairRun> findRepair(String id) {
        return findJob(new ReaperJob(JobKind.REPAIR, id)).map(RepairRun::parse);
    }

    boolean hasJob(ReaperJob job) {
        return findJob(job).isPresent();
    }

    private Optional<JsonNode> findJob(ReaperJob job) {
        return http.findJson("GET", job.kind().path + UrlForm.encodeComponent(job.id()), Set.of(404));
    }

    Optional<RepairRun> findRepairByCause(String cluster, String cause) {
        return listJobs(JobKind.REPAIR, cluster)
                .valueStream()
                .filter(run -> run.path("cause").asText().equals(cause))
                .findFirst()
                .map(RepairRun::parse);
    }

    /** Replaces the run if it is still paused, and returns what was done. See {@link RepairReplacement#replace}. */
    Optional<String> replacePausedRepair(ReaperJob job, Predicate<String> isInRing) {
        return findPausedJob(job).map(run -> new RepairReplacement(this, http).replace(run, isInRing));
    }

    private Optional<JsonNode> findPausedJob(ReaperJob job) {
        return findJob(job).filter(run -> run.path("state").asText().equals("PAUSED"));
    }

    void abortRepair(ReaperJob job) {
        setJobState(job, "ABORTED", Set.of());
    }

    /** Does nothing if the job has just ended or has been deleted. */
    void pauseJob(ReaperJob job) {
        setJobState(job, "PAUSED", Set.of(404, 409));
    }

    void resumeJob(ReaperJob job) {
        setJobState(job, job.kind().activeState, Set.of());
    }

    /**
     * Resumes those of the jobs that are still paused, and returns their number. A failure is thrown only after all jobs have been tried.
     *
     * @param onSettled gets each job that has been resumed, has ended or has been deleted
     */
    int resumePausedJobs(List<ReaperJob> jobs, Consumer<ReaperJob> onSettled) {
        int resumedCount = 0;
        UnreachableException failure = null;
        for (ReaperJob job : jobs) {
            try {
                if (findPausedJob(job).isPresent()) {
                    resumeJob(job);
                    resumedCount++;
                }
                onSettled.accept(job);
            } catch (UnreachableException e) {
                if (e.getCause() instanceof HttpCallException) {
                    // Reaper does not answer, so each further job would only add a timeout.
                    throw e;
                }
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return resumedCount;
    }

    private void setJobState(ReaperJob job, String state, Set<Integer> expectedErrors) {
        String id = UrlForm.encodeComponent(job.id());
        http.put(
                job.kind() == JobKind.SCHEDULE
                        ? job.kind().path + id + "?state=" + state
                        : job.kind().path + id + "/state/" + state,
                expectedErrors);
    }

    /**
     * Sets the seed host from which Reaper discovers the nodes. Returns false if Reaper cannot log in there, or cannot
     * reach its old seeds. The suffix selects the cluster's JMX login in Reaper's configuration; Reaper does not try
     * a login that is stored with the cluster.
     */
    boolean updateSeedHost(String cluster, String address, int jmxPort) {
        return http.put(
                "/cluster/" + UrlForm.encodeComponent(cluster) + "?seedHost="
                        + UrlForm.encodeComponent(address + "@" + cluster) + "&jmxPort=" + jmxPort,
                Set.of(400, 500));
    }

    /** Returns the hosts through which Reaper reaches the cluster. Reaper does not reveal them if none responds. */
    List<String> listSeedHosts(String cluster) {
        return http.findJson("GET", "/cluster/" + UrlForm.encodeComponent(cluster) + "?limit=1", Set.of(500))
                .map(status -> toStrings(status.path("seed_hosts")))
                .orElse(List.of());
    }

    private static List<String> toStrings(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
