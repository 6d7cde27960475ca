package io.convoy.reporting.notification;

import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import com.icegreen.greenmail.Managers;
import com.icegreen.greenmail.server.AbstractServer;
import com.icegreen.greenmail.server.ProtocolHandler;
import com.icegreen.greenmail.smtp.SmtpServer;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A real SMTP server on a free port of 127.0.0.1. */
public final class MailServerForTests implements AutoCloseable {

    private final GreenMail server;

    /** An e-mail as it arrived. The header names are in lower case. */
    public record ReceivedMail(String subject, String body, String contentType, Map<String, List<String>> headers) {

        public List<String> header(String name) {
            return headers.getOrDefault(name, List.of());
        }
    }

    public MailServerForTests() {
        ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp").dynamicPort();
        setup.setServerStartupTimeout(Duration.ofMinutes(1).toMillis());
        server = new GreenMail(setup) {
            @Override
            protected Map<String, AbstractServer> createServices(ServerSetup[] setups, Managers shared) {
                return Map.of(ServerSetup.PROTOCOL_SMTP, new DistantSmtpServer(setups[0], shared));
            }
        };
        server.start();
    }

    /** Delays its greeting. The Vert.x mail client sets its socket's handler only after connecting, and can miss an earlier one. */
    private static final class DistantSmtpServer extends SmtpServer {

        DistantSmtpServer(ServerSetup setup, Managers managers) {
            super(setup, managers);
        }

        @Override
        protected ProtocolHandler createProtocolHandler(Socket socket) {
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(500));
            return super.createProtocolHandler(socket);
        }
    }

    /** Returns the settings with which Convoy sends its e-mails here. */
    public Map<String, String> settings() {
        return Map.of(
                "quarkus.mailer.host", "127.0.0.1",
                "quarkus.mailer.port", String.valueOf(server.getSmtp().getPort()),
                "quarkus.mailer.from", "convoy@example.com",
                "quarkus.mailer.mock", "false");
    }

    /** Returns what was delivered to the address's mailbox, oldest first. */
    public List<ReceivedMail> listMails(String address) {
        // GreenMail streams over lists to which its threads add new messages.
        return await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreException(ConcurrentModificationException.class)
                .until(
                        () -> server.findReceivedMessages(
                                        user -> user.getEmail().equalsIgnoreCase(address), message -> true)
                                .map(MailServerForTests::read)
                                .toList(),
                        mails -> true);
    }

    public ReceivedMail awaitMail(String address, Predicate<ReceivedMail> condition) {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> listMails(address).stream().filter(condition).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private static ReceivedMail read(MimeMessage message) {
        try {
            Map<String, List<String>> headers = new TreeMap<>();
            Collections.list(message.getAllHeaders()).forEach(header -> headers.computeIfAbsent(
                            header.getName().toLowerCase(Locale.ROOT), name -> new ArrayList<>())
                    .add(header.getValue()));
            return new ReceivedMail(
                    message.getSubject(), readText(message).replace("\r\n", "\n"), message.getContentType(), headers);
        } catch (MessagingException | IOException e) {
            throw new IllegalStateException("A received e-mail cannot be read", e);
        }
    }

    @Override
    public void close() {
        server.stop();
    }

    /** Returns the text of a plain e-mail, or that of all its parts. */
    private static String readText(Part part) throws MessagingException, IOException {
        if (!(part.getContent() instanceof Multipart multipart)) {
            return part.getContent() instanceof String text
                    ? text
                    : new String(part.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < multipart.getCount(); index++) {
            text.append(readText(multipart.getBodyPart(index)));
        }
        return text.toString();
    }
}
