package io.convoy.cassandra.reaper;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** The operations of Cassandra Reaper's REST API that a migration needs. */
final class Reaper {

    private final ReaperCalls calls;

    Reaper(ReaperCalls calls) {
        this.calls = calls;
    }

    /** The kinds of job that Reaper runs for a cluster. */
    enum Kind {
        /** A repair schedule, which starts repair runs periodically. */
        SCHEDULE("/repair_schedule/", "ACTIVE"),
        /** A repair run, which repairs the ring segment by segment. */
        REPAIR("/repair_run/", "RUNNING");

        private final String path;
        private final String atWork;

        Kind(String path, String atWork) {
            this.path = path;
            this.atWork = atWork;
        }
    }

    /** A repair schedule or a repair run in Reaper. */
    record Work(Kind kind, String id) {

        /** Parses the format that {@link #toString} writes. */
        static Work parse(String text) {
            int slash = text.indexOf('/');
            return new Work(Kind.valueOf(text.substring(0, slash).toUpperCase(Locale.ROOT)), text.substring(slash + 1));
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
    Optional<String> cluster(String clusterName) {
        return texts(calls.read("/cluster")).stream()
                .filter(name -> plain(name).equals(plain(clusterName)))
                .findFirst();
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** Returns the cluster's active schedules and running repairs. */
    List<Work> atWork(String cluster) {
        List<Work> atWork = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (JsonNode work : calls.read(kind.path + "cluster/" + ReaperCalls.encoded(cluster))) {
                if (kind.atWork.equals(work.path("state").asText())) {
                    atWork.add(new Work(kind, work.path("id").asText()));
                }
            }
        }
        return atWork;
    }

    void pause(Work work) {
        set(work, "PAUSED");
    }

    void resume(Work work) {
        set(work, work.kind().atWork);
    }

    private void set(Work work, String state) {
        String id = ReaperCalls.encoded(work.id());
        calls.put(
                work.kind() == Kind.SCHEDULE
                        ? work.kind().path + id + "?state=" + state
                        : work.kind().path + id + "/state/" + state);
    }

    /** Sets the seed host through which Reaper reaches the cluster. Reaper discovers the other nodes from that host. */
    void find(String cluster, String address, int jmxPort) {
        calls.put("/cluster/" + ReaperCalls.encoded(cluster) + "?seedHost=" + ReaperCalls.encoded(address) + "&jmxPort="
                + jmxPort);
    }

    private static List<String> texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
