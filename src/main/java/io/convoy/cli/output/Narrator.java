package io.convoy.cli.output;

import io.convoy.base.DurationText;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prints progress messages, and repeats the current status whenever nothing has been printed for a few seconds. */
public final class Narrator implements AutoCloseable {

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(8);

    private final PrintWriter out;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(Narrator::daemon);
    private volatile long lastWord = System.nanoTime();
    private volatile Supplier<String> present = () -> "Starting";

    public Narrator(Writer out) {
        this.out = new PrintWriter(new Listened(out));
        var unused = clock.scheduleWithFixedDelay(this::breakSilence, 1, 1, TimeUnit.SECONDS);
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "narrator");
        thread.setDaemon(true);
        return thread;
    }

    /** Returns the writer for callers that print directly. Their output also resets the silence timer. */
    public PrintWriter out() {
        return out;
    }

    public void say(@Nullable String line) {
        synchronized (out) {
            out.println(line);
            out.flush();
        }
    }

    /** Announces an activity and repeats it, with the elapsed time, for as long as it lasts. */
    public void begin(String what) {
        say(what + " …");
        long since = System.nanoTime();
        goesOn(() -> what + ", since " + DurationText.format(Duration.ofNanos(System.nanoTime() - since)));
    }

    /** Sets the status that is printed from now on when there is no other output. */
    public void goesOn(Supplier<String> what) {
        present = what;
    }

    private void breakSilence() {
        if (System.nanoTime() - lastWord > LONGEST_SILENCE.toNanos()) {
            say("  … " + present.get());
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }

    /** A writer that records the time of the last output. */
    private final class Listened extends Writer {

        private final Writer to;

        Listened(Writer to) {
            this.to = to;
        }

        @Override
        public void write(char[] text, int from, int length) throws java.io.IOException {
            if (length > 0) {
                lastWord = System.nanoTime();
            }
            to.write(text, from, length);
        }

        @Override
        public void flush() throws java.io.IOException {
            to.flush();
        }

        @Override
        public void close() throws java.io.IOException {
            to.close();
        }
    }
}
