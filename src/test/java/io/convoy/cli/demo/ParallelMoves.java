package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cli.client.ConvoyClient;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs the scripts of several clusters side by side through one Convoy, so that they share its starts and kills. Every script must call {@link #startWave} and {@link #killConvoy} in the same order.
 * A script that fails does not stop the others.
 */
final class ParallelMoves {

    private final TestConvoy convoy;
    private final Map<String, String> waveByCluster = new ConcurrentHashMap<>();
    private volatile Runnable sharedAction = () -> {};

    private final Phaser scripts = new Phaser() {
        @Override
        protected boolean onAdvance(int phase, int parties) {
            if (parties > 0) {
                sharedAction.run();
            }
            return parties == 0;
        }
    };

    ParallelMoves(TestConvoy convoy) {
        this.convoy = convoy;
    }

    ConvoyClient client() {
        return convoy.client();
    }

    /** Runs each cluster's script on its own thread, and reports all failures. */
    @SuppressWarnings({"CatchAndPrintStackTrace", "SystemOut"})
    void runAll(Map<String, Executable> scriptsByCluster) {
        scripts.bulkRegister(scriptsByCluster.size());
        List<CompletableFuture<Void>> results = scriptsByCluster.entrySet().stream()
                .map(script -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                script.getValue().execute();
                                System.out.println(script.getKey() + " passed");
                            } catch (Throwable e) {
                                // The other scripts may take minutes longer, so the log shows the failure at once.
                                e.printStackTrace();
                                throw new AssertionError(script.getKey() + ": " + e.getMessage(), e);
                            } finally {
                                scripts.arriveAndDeregister();
                            }
                        },
                        task -> new Thread(task, script.getKey()).start()))
                .toList();
        Assertions.assertAll(results.stream().<Executable>map(result -> result::join));
        assertThat(convoy.isAuditIntact()).isTrue();
    }

    /** Waits until every script has an approved plan, and starts them as one wave. */
    void startWave(String name, String cluster) {
        waveByCluster.put(cluster, name);
        runTogether(() -> {
            // The cluster of a failed script may still be moving, so it must stay in its earlier wave.
            List<Map<String, Object>> waves = waveByCluster.values().stream()
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .map(wave -> Map.<String, Object>of(
                            "name",
                            wave,
                            "clusters",
                            waveByCluster.keySet().stream()
                                    .filter(member -> wave.equals(waveByCluster.get(member)))
                                    .toList()))
                    .toList();
            client().put("/program", Map.of("limits", Map.of("clusters", 10), "waves", waves));
            client().post("/waves/" + name + "/start", Map.of());
        });
    }

    /** Waits for all scripts, lets each set its run in motion, and then kills and restarts Convoy. */
    void killConvoy(Runnable setInMotion) {
        runTogether(() -> {});
        setInMotion.run();
        runTogether(() -> {
            convoy.kill();
            convoy.restart();
        });
    }

    private void runTogether(Runnable action) {
        sharedAction = action;
        try {
            assertThat(scripts.arriveAndAwaitAdvance())
                    .as("an action that all scripts share has failed")
                    .isNotNegative();
        } catch (RuntimeException e) {
            scripts.forceTermination();
            throw e;
        }
    }
}
