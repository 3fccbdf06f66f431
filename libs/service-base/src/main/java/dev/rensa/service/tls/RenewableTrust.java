package dev.rensa.service.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts the current authorities, and replaced ones for a while. The JDK adds the check of the host name, because this
 * is no {@code X509ExtendedTrustManager}. Thread-safe.
 */
final class RenewableTrust implements X509TrustManager {

    /** Servers get their new certificates at different times, so a replaced authority stays valid for this long. */
    static final Duration OVERLAP = Duration.ofHours(1);

    private record Replaced(X509TrustManager trust, Instant until) {}

    private final InstantSource clock;
    private final List<Replaced> replaced = new CopyOnWriteArrayList<>();
    private volatile X509TrustManager current;

    RenewableTrust(X509TrustManager first, InstantSource clock) {
        this.current = first;
        this.clock = clock;
    }

    synchronized void replace(X509TrustManager next) {
        replaced.removeIf(this::hasEnded);
        replaced.add(new Replaced(current, clock.instant().plus(OVERLAP)));
        current = next;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        try {
            current.checkServerTrusted(chain, authType);
        } catch (CertificateException refusal) {
            if (replaced.stream().noneMatch(former -> !hasEnded(former) && accepts(former, chain, authType))) {
                throw refusal;
            }
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current.checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current.getAcceptedIssuers();
    }

    private boolean hasEnded(Replaced former) {
        return !clock.instant().isBefore(former.until());
    }

    private static boolean accepts(Replaced former, X509Certificate[] chain, String authType) {
        try {
            former.trust().checkServerTrusted(chain, authType);
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }
}
