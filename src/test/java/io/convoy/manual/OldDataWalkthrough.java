package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;

/** Follows {@code docs/guides/aftercare.md} after the move of {@code orders}, on the old nodes that were not lost. */
record OldDataWalkthrough(OperatorShell shell, SoftAssertions softly, List<String> oldNodes) {

    private static final String PAGE = "docs/guides/aftercare.md";

    void recoverTable(String nodeAndDatacenter, ShopRows expected) {
        String readRows = "recovered " + nodeAndDatacenter;
        softly.assertThat(ShopRows.read(shell, readRows).rows()).isEmpty();
        String evidence = shell.run("convoy evidence orders");
        shell.run("export PATH=$PATH:$TEST_SCRIPTS/cassandra");
        for (String node : oldNodes) {
            Matcher tag = Pattern.compile(Pattern.quote(node) + "; tag: (convoy-\\d{8}-\\d{6})")
                    .matcher(evidence);
            assertThat(tag.find()).as(evidence).isTrue();
            shell.replaceExampleValue("convoy-20270301-120000", tag.group(1));
            shell.replaceExampleValue(
                    "/etc/cassandra", host(node).resolve("conf").toString());
            shell.replaceExampleValue(
                    "/var/lib/cassandra", host(node).resolve("data").toString());
            shell.run("export CASSANDRA_CONF=" + host(node).resolve("conf"));
            shell.followPage(PAGE, "Recover a table").runToEnd();
        }
        softly.assertThat(expected.findAbsentFrom(ShopRows.read(shell, readRows)))
                .as("rows that were not recovered")
                .isEmpty();
    }

    /** Starts a node as a reboot would if its service were still enabled. It runs on a copy, because a start writes files. */
    void assertNodeCannotRejoin() {
        String node = oldNodes.get(0);
        String service = "\"$TEST_SCRIPTS/hosts\" on " + node + " \"$TEST_SCRIPTS/cassandra/service\" ";
        shell.run("(cd " + host(node) + " && mv data kept && cp -a kept data)");
        shell.run(service + "start " + node);
        await().atMost(Duration.ofMinutes(5))
                .until(() -> Files.readString(host(node).resolve("system.log"))
                        .contains("was decommissioned and will not rejoin"));
        shell.run(service + "stop " + node);
        shell.run("(cd " + host(node) + " && rm -r data && mv kept data)");
    }

    void deleteData() {
        softly.assertThat(shell.followPage(PAGE, "Delete the old data").runThrough("convoy aftercare", 1))
                .contains("is kept until");
        oldNodes.forEach(node -> softly.assertThat(host(node).resolve("data")).isNotEmptyDirectory());

        shell.run("convoy aftercare orders old-data --due $(date -u +%F)");
        shell.followPage(PAGE, "Delete the old data").runToEnd();

        oldNodes.forEach(node -> softly.assertThat(host(node).resolve("data")).isEmptyDirectory());
    }

    private Path host(String address) {
        return shell.root().resolve("hosts").resolve(address);
    }
}
