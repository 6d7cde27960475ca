package io.convoy.cassandra.access;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A socket whose streams are the standard input and output of a child process. The socket is closed when the process
 * exits, and closing the socket ends the process.
 */
final class CommandSocket extends Socket {

    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "convoy-jump-timer");
        thread.setDaemon(true);
        return thread;
    });
    private static final int LONGEST_COMPLAINT = 500;

    private final String name;
    private final Process process;
    private final InputStream answers;
    private final OutputStream questions;
    private volatile int patienceMillis;

    CommandSocket(String name, Process process) {
        this.name = name;
        this.process = process;
        this.answers = new Answers(process.getInputStream());
        this.questions = new Questions(process.getOutputStream());
    }

    @Override
    public InputStream getInputStream() {
        return answers;
    }

    @Override
    public OutputStream getOutputStream() {
        return questions;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public boolean isClosed() {
        return !process.isAlive();
    }

    @Override
    public synchronized void close() {
        end();
    }

    /**
     * Ends the process and its descendants. A surviving descendant would hold the pipes open and block their readers.
     */
    private void end() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }

    @Override
    public synchronized void setSoTimeout(int millis) {
        patienceMillis = millis;
    }

    @Override
    public synchronized int getSoTimeout() {
        return patienceMillis;
    }

    @Override
    public void setTcpNoDelay(boolean on) {
        // A pipe has no TCP options.
    }

    @Override
    public void setKeepAlive(boolean on) {
        // Keep-alive is the responsibility of the child process.
    }

    /** Reads the process's output. A pipe has no read timeout, so the timeout is enforced by ending the process. */
    private final class Answers extends FilterInputStream {

        Answers(InputStream pipe) {
            super(pipe);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int patience = patienceMillis;
            if (patience == 0 || available() > 0) {
                return checked(super.read(bytes, from, length));
            }
            AtomicBoolean late = new AtomicBoolean();
            Runnable giveUp = () -> {
                late.set(true);
                end();
            };
            Future<?> end = TIMER.schedule(giveUp, patience, TimeUnit.MILLISECONDS);
            int read = super.read(bytes, from, length);
            if (read < 0 && late.get()) {
                throw new SocketTimeoutException(
                        "Nothing came through the command '" + name + "' for " + patience + " ms");
            }
            end.cancel(false);
            return checked(read);
        }

        private int checked(int read) throws IOException {
            if (read < 0) {
                complain();
            }
            return read;
        }
    }

    private final class Questions extends FilterOutputStream {

        Questions(OutputStream pipe) {
            super(pipe);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                out.write(bytes, from, length);
                out.flush();
            } catch (IOException e) {
                complain();
                throw e;
            }
        }
    }

    /**
     * Throws the process's error output as an exception, if there is any. Only the available bytes are read, because a
     * background descendant may keep the stream open forever.
     */
    private void complain() throws IOException {
        try {
            boolean unused = process.waitFor(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        InputStream errors = process.getErrorStream();
        int said = Math.min(LONGEST_COMPLAINT, errors.available());
        String complaint = new String(errors.readNBytes(said), StandardCharsets.UTF_8).strip();
        if (!complaint.isEmpty()) {
            throw new CommandEndedException("The command '" + name + "' ended: " + complaint);
        }
    }
}
