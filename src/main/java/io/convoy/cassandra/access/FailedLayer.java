package io.convoy.cassandra.access;

import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Diagnoses at which layer a connection to a node failed (DNS, route, port, TLS, certificate or login), and advises how
 * to fix it.
 */
public final class FailedLayer {

    private static final List<FailedLayer> ALL = List.of(
            certain(
                    is(UnknownHostException.class).or(is(UnresolvedAddressException.class)),
                    at -> "the name " + at.endpoint().host()
                            + " does not resolve. Correct it in the inventory, or in the DNS of Convoy's machine"),
            certain(
                    is(NoRouteToHostException.class).or(says("(?i)network is unreachable|no route to host")),
                    at -> "Convoy's machine has no route to it. Check its network, VPN and routes"),
            certain(
                    says("(?i)connect(ion)? timed out"),
                    at ->
                            "its port does not answer. Start the node, or open the port to Convoy's machine in the firewalls and"
                                    + " security groups between them"),
            certain(
                    is(ConnectException.class).and(says("(?i)refused")),
                    at -> "connection refused, nothing listens there. Start the node, or correct the port"
                            + (at.service().equals("JMX")
                                    ? "; if JMX listens on the node's loopback only, Cassandra's default, set "
                                            + at.place() + ".command"
                                    : "")),
            certain(is(CertificateExpiredException.class), at -> "its certificate has expired. Renew it on the node"),
            certain(
                    is(CertificateException.class).and(says("(?i)no (subject alternative|name matching|subject)")),
                    at -> "its certificate is for another name than "
                            + at.endpoint().host() + ". Correct the certificate or the address, or set " + at.place()
                            + ".hostnameValidation: false"),
            certain(
                    is(CertPathBuilderException.class)
                            .or(says("(?i)unable to find valid certification path|path does not chain")),
                    at -> "its certificate is not trusted. Add the certificate of its issuer to " + at.place()
                            + ".trustStore"
                            + at.tls()
                                    .flatMap(tls -> tls.trustStore())
                                    .map(store -> " (" + store.file() + ")")
                                    .orElse("")),
            certain(is(SSLException.class).and(says("bad_certificate|certificate_|unknown_ca")), at -> at.tls()
                    .flatMap(tls -> tls.keyStore())
                    .map(store -> "it does not accept the certificate in " + at.place() + ".keyStore (" + store.file()
                            + "). Add it, or its issuer, to the node's trust store")
                    .orElse("it wants a certificate of Convoy's (mutual TLS). Set " + at.place() + ".keyStore")),
            certain(
                    is(SSLException.class).and(says("(?i)unsupported or unrecognized|not an SSL/TLS record")),
                    at -> "it does not encrypt this port. Remove " + at.place()
                            + ".securityProtocol, or switch encryption on in the node's configuration"),
            certain(
                    TlsExpectedException.class::isInstance,
                    at -> "it expects TLS. Set " + at.place() + ".securityProtocol: SSL"),
            doubtful(
                    is(SSLException.class).and(says("(?i)terminated the handshake|handshake_failure|protocol_version")),
                    at ->
                            "it ended the TLS handshake. Check that it encrypts this port, and that it and Convoy's Java have a"
                                    + " TLS version and a cipher suite in common"),
            certain(
                    is(AuthenticationException.class)
                            .or(is(SecurityException.class).and(says("(?i)authentication failed"))),
                    at -> "it refuses the login. Correct the user and the password behind " + at.place()
                            + ".credentials"),
            certain(
                    is(SecurityException.class).and(says("(?i)access denied")),
                    at -> "the user may not do this. Give the user of " + at.place()
                            + ".credentials readwrite access on the node"),
            doubtful(
                    is(SocketTimeoutException.class),
                    at ->
                            "it accepts connections, but does not answer. Look at the node's log: it may be starting, overloaded or"
                                    + " frozen"));

    /** Whether the symptom identifies the cause without doubt. If it does not, the connection is probed once more. */
    private final boolean isCertain;

    private final Predicate<Throwable> sign;
    private final Function<Listener, String> words;

    private FailedLayer(boolean isCertain, Predicate<Throwable> sign, Function<Listener, String> words) {
        this.isCertain = isCertain;
        this.sign = sign;
        this.words = words;
    }

    private static FailedLayer certain(Predicate<Throwable> sign, Function<Listener, String> words) {
        return new FailedLayer(true, sign, words);
    }

    private static FailedLayer doubtful(Predicate<Throwable> sign, Function<Listener, String> words) {
        return new FailedLayer(false, sign, words);
    }

    private static Predicate<Throwable> is(Class<? extends Throwable> type) {
        return type::isInstance;
    }

    private static Predicate<Throwable> says(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return thrown -> pattern.matcher(String.valueOf(thrown.getMessage())).find();
    }

    /**
     * Returns the diagnosis that matches the exception, starting with its innermost cause. Returns empty if a jump
     * command has reported its own error.
     */
    static Optional<FailedLayer> of(Throwable thrown) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable cause = thrown; cause != null && !causes.contains(cause); cause = cause.getCause()) {
            causes.add(cause);
        }
        if (causes.stream().anyMatch(CommandEndedException.class::isInstance)) {
            return Optional.empty();
        }
        Collections.reverse(causes);
        return causes.stream()
                .flatMap(cause -> ALL.stream().filter(layer -> layer.sign.test(cause)))
                .findFirst();
    }

    /**
     * Returns what failed and how to fix it. Drivers often report only a closed connection, in which case the port is
     * probed again layer by layer, without logging in.
     */
    public static Optional<String> explain(Throwable thrown, NodeSockets sockets) {
        return of(thrown)
                .filter(layer -> layer.isCertain)
                .or(() -> tryAgain(sockets))
                .or(() -> of(thrown))
                .map(layer -> layer.words.apply(sockets.listener()));
    }

    private static Optional<FailedLayer> tryAgain(NodeSockets sockets) {
        try {
            TlsCheck.of(sockets);
            return Optional.empty();
        } catch (IOException e) {
            return of(e);
        }
    }
}
