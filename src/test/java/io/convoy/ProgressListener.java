package io.convoy;

import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Shows that the tests are running while Maven sends their output to files. Each test JVM reports its own tests. */
public final class ProgressListener implements TestExecutionListener {

    private static final long INTERVAL_MILLIS = 20_000;

    // Surefire may create a listener for each class, so the state belongs to the JVM.
    private static final AtomicInteger FINISHED_TESTS = new AtomicInteger();
    private static final AtomicReference<String> CURRENT_CLASS = new AtomicReference<>("the search for tests");

    static {
        if (Boolean.getBoolean("convoy.tests.progress")) {
            new Timer("test-progress", true)
                    .schedule(
                            new TimerTask() {
                                @Override
                                public void run() {
                                    BuildConsole.println("Test JVM %d has finished %d tests, and is running %s"
                                            .formatted(
                                                    ProcessHandle.current().pid(),
                                                    FINISHED_TESTS.get(),
                                                    CURRENT_CLASS.get()));
                                }
                            },
                            INTERVAL_MILLIS,
                            INTERVAL_MILLIS);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().filter(ClassSource.class::isInstance).isPresent()) {
            CURRENT_CLASS.set(test.getDisplayName());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest()) {
            FINISHED_TESTS.incrementAndGet();
        }
    }
}
