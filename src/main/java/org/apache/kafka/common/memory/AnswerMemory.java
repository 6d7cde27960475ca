package org.apache.kafka.common.memory;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.network.InvalidReceiveException;
import org.jboss.logging.Logger;

/**
 * Memory for the answers that a client has not read to their end, up to a limit. Each client reads on a thread of its own, so a
 * cluster uses up only its own limit, however many brokers it claims to have.
 */
final class AnswerMemory implements MemoryPool {

    private static final Logger LOG = Logger.getLogger("io.convoy.kafka.client");

    /** Weakly, since clients give a buffer back only when its connection fails. */
    private static final ThreadLocal<List<WeakReference<ByteBuffer>>> UNREAD = ThreadLocal.withInitial(ArrayList::new);

    private final long limitBytes;
    private final AtomicBoolean told = new AtomicBoolean();

    AnswerMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Beyond the limit it throws what makes the client close that one connection. */
    @Override
    public ByteBuffer tryAllocate(int bytes) {
        if (bytes > availableMemory()) {
            if (!told.getAndSet(true)) {
                LOG.warnf(
                        "A Kafka broker announced an answer of %d bytes, and Convoy reads at most %d of a cluster at a time."
                                + " Check its port and security protocol; if the cluster is that large, give Convoy more memory",
                        bytes, limitBytes);
            }
            throw new InvalidReceiveException("No memory for an answer of " + bytes + " bytes");
        }
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        UNREAD.get().add(new WeakReference<>(buffer));
        return buffer;
    }

    @Override
    public void release(ByteBuffer buffer) {
        UNREAD.get().removeIf(one -> one.refersTo(buffer));
    }

    @Override
    public long size() {
        return limitBytes;
    }

    @Override
    public long availableMemory() {
        UNREAD.get().removeIf(one -> held(one) == 0);
        return limitBytes - UNREAD.get().stream().mapToLong(AnswerMemory::held).sum();
    }

    private static long held(WeakReference<ByteBuffer> reference) {
        ByteBuffer buffer = reference.get();
        return buffer != null && buffer.hasRemaining() ? buffer.capacity() : 0;
    }

    /** Never: a client would stop reading, and wait for memory that only reading sets free. */
    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
