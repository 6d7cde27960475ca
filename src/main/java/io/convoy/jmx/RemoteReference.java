package io.convoy.jmx;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.Socket;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.ObjID;
import java.rmi.server.RMIClientSocketFactory;
import java.rmi.server.RemoteObject;
import java.rmi.server.RemoteRef;

/**
 * A remote object of a foreign machine: the port on which it listens, and its number there.
 *
 * @param address only for messages
 */
record RemoteReference(String address, int port, ObjID id) {

    /** What follows the host and the port of a reference that has sockets of its own. */
    private static final byte WITH_SOCKETS = 1;

    /** Two clusters may use the same addresses: RMI shares connections only where the sockets are the same. */
    private record Sockets(String address, ForeignSockets sockets) implements RMIClientSocketFactory {
        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return sockets.open(port);
        }
    }

    /** Stands in the written form for sockets that cannot be written. */
    private static final class Placeholder implements Serializable {
        private static final long serialVersionUID = 1;
    }

    /** By which stubs reach the object through these sockets. */
    RemoteRef through(ForeignSockets sockets) throws IOException {
        RMIClientSocketFactory own = new Sockets(address, sockets);
        // The JDK gives sockets of one's own to references to registries only; such a
        // one can read itself anew as any other.
        RemoteRef reference = ((RemoteObject) LocateRegistry.getRegistry(address, port, own)).getRef();
        try (ObjectInputStream form = new Form(own)) {
            reference.readExternal(form);
            return reference;
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }

    /** As the Javadoc of {@link RemoteObject} specifies it for {@code UnicastRef2}. */
    private byte[] written() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream form = new ObjectOutputStream(bytes)) {
            form.writeByte(WITH_SOCKETS);
            form.writeUTF(address);
            form.writeInt(port);
            form.writeObject(new Placeholder());
            id.write(form);
            form.writeBoolean(false);
        }
        return bytes.toByteArray();
    }

    private final class Form extends ObjectInputStream {

        private final RMIClientSocketFactory sockets;

        Form(RMIClientSocketFactory sockets) throws IOException {
            super(new ByteArrayInputStream(written()));
            this.sockets = sockets;
            setObjectInputFilter(info -> ObjectInputFilter.Status.ALLOWED);
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(Object read) {
            return read instanceof Placeholder ? sockets : read;
        }
    }
}
