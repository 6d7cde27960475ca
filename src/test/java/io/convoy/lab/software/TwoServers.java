package io.convoy.lab.software;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** The child process of {@link PortMappingTest}. It prints where two connections have really arrived. */
final class TwoServers {

    private TwoServers() {}

    public static void main(String... arguments) throws IOException {
        InetSocketAddress first = new InetSocketAddress("127.95.1.1", 9092);
        InetSocketAddress second = new InetSocketAddress("127.95.1.2", 9092);
        try (ServerSocketChannel firstServer = ServerSocketChannel.open().bind(first);
                ServerSocketChannel secondServer = ServerSocketChannel.open().bind(second);
                SocketChannel channel = SocketChannel.open();
                Socket socket = new Socket()) {
            channel.connect(first);
            socket.connect(second);
            System.out.println("channel: " + firstServer.accept().getLocalAddress());
            System.out.println("socket: " + secondServer.accept().getLocalAddress());
        }
    }
}
