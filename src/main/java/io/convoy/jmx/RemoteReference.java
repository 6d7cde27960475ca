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
 * The port and object id of a remote object on another machine.
 *
 * @param address the machine's address, used only in messages
 */
record RemoteReference(String address, int port, ObjID id) {

    /** The format byte of a serialized reference whose host and port are followed by a socket factory. */
    private static final byte WITH_SOCKETS = 1;

    /**
     * Adapts the sockets to RMI, which shares connections only between equal factories. That keeps apart two clusters
     * that use the same addresses.
     */
    private record Sockets(String address, ForeignSockets sockets) implements RMIClientSocketFactory {
        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return sockets.open(port);
        }
    }

    /** Takes the place of the socket factory, which is not serializable, in the serialized reference. */
    private static final class Placeholder implements Serializable {
        private static final long serialVersionUID = 1;
    }

    /** Builds the RMI reference by which a stub reaches the object through the given sockets. */
    RemoteRef through(ForeignSockets sockets) throws IOException {
        RMIClientSocketFactory own = new Sockets(address, sockets);
        // The JDK's public API accepts a custom socket factory only for registry references. Such a reference can then
        // be overwritten with any other through readExternal.
        RemoteRef reference = ((RemoteObject) LocateRegistry.getRegistry(address, port, own)).getRef();
        try (ObjectInputStream form = new Form(own)) {
            reference.readExternal(form);
            return reference;
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }

    /** Serializes this reference as the Javadoc of {@link RemoteObject} specifies for {@code UnicastRef2}. */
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
