package io.convoy.cli.demo;

import io.convoy.cli.output.Terminal;
import io.convoy.common.base.DaemonThreads;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Texts;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prints progress messages and the current status. A terminal shows the status on a last line that is redrawn. In a pipe
 * and in verbose output, the status is printed after a period of silence.
 */
public final class Narrator implements AutoCloseable {

    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);
    private static final Duration MAX_VERBOSE_SILENCE = Duration.ofSeconds(8);
    private static final String ERASE_LINE = "\r\u001b[K";

    private final PrintWriter out;
    private final boolean verbose;
    private final boolean redrawsStatus;
    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("narrator"));
    private volatile long lastOutputNanos = System.nanoTime();
    private volatile Supplier<String> idleStatus = () -> "Starting";

    public Narrator(Writer out, boolean verbose) {
        this.verbose = verbose;
        this.redrawsStatus = !verbose && Terminal.isInteractive();
        this.out = new PrintWriter(new ActivityTrackingWriter(out));
        var unused = scheduler.scheduleWithFixedDelay(
                redrawsStatus ? this::redrawStatus : this::printStatusIfIdle, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Returns a writer for direct output. Writing to it postpones the status line that is printed after a few seconds
     * without output.
     */
    public PrintWriter out() {
        return out;
    }

    public void printLine(@Nullable String line) {
        synchronized (out) {
            out.println(redrawsStatus ? ERASE_LINE + line : line);
            out.flush();
        }
    }

    /** Prints a line only with {@code --verbose}. */
    void printDetail(String line) {
        if (verbose) {
            printLine(line);
        }
    }

    boolean isVerbose() {
        return verbose;
    }

    /**
     * Prints the start of an activity. While there is no other output, the activity is printed again periodically with
     * its elapsed time.
     */
    public void beginActivity(String activity) {
        printLine(activity + " …");
        long startNanos = System.nanoTime();
        setIdleStatus(
                () -> activity + ", since " + DurationText.format(Duration.ofNanos(System.nanoTime() - startNanos)));
    }

    /** Sets the status that is printed from now on when there is no other output. */
    public void setIdleStatus(Supplier<String> status) {
        idleStatus = status;
    }

    private void redrawStatus() {
        synchronized (out) {
            String status =
                    scheduler.isShutdown() ? "" : "  … " + idleStatus.get().replace('\n', ' ');
            out.print(ERASE_LINE + Texts.fitWidth(status, Terminal.width() - 1));
            out.flush();
        }
    }

    private void printStatusIfIdle() {
        if (System.nanoTime() - lastOutputNanos > (verbose ? MAX_VERBOSE_SILENCE : MAX_SILENCE).toNanos()) {
            printLine("  … " + idleStatus.get());
        }
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
        if (redrawsStatus) {
            redrawStatus();
        }
    }

    /** A writer that records the time of the last output. */
    private final class ActivityTrackingWriter extends Writer {

        private final Writer delegate;

        ActivityTrackingWriter(Writer delegate) {
            this.delegate = delegate;
        }

        @Override
        public void write(char[] text, int offset, int length) throws java.io.IOException {
            if (length > 0) {
                lastOutputNanos = System.nanoTime();
            }
            delegate.write(text, offset, length);
        }

        @Override
        public void flush() throws java.io.IOException {
            delegate.flush();
        }

        @Override
        public void close() throws java.io.IOException {
            delegate.close();
        }
    }
}
