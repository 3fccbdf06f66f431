package dev.rensa.node.discovery;

import dev.rensa.node.peer.message.PeerAddress;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** A blocking, uncached DNS query. It falls back to TCP if the response is too long for UDP. */
final class DnsQuery {

    private static final String QUERY_MILLIS = "1500";
    private static final String QUERY_ATTEMPTS = "2";

    /** Records taken of one answer. */
    private static final int MAX_RECORDS = 1_024;

    private DnsQuery() {}

    /**
     * Records of a full name in the text form of zone files, none if there is no such name. Each type is asked for by
     * itself: for several at once the JDK sends one query of type ANY, which many servers do not answer (RFC 8482).
     *
     * @param server a literal address and port; empty: the system's servers
     * @throws NamingException if no server answers; not if one stops responding after it has returned records
     */
    static List<String> records(Optional<PeerAddress> server, String name, String... types) throws NamingException {
        List<String> records = new ArrayList<>();
        for (String type : types) {
            try {
                records.addAll(recordsOfType(server, name, type));
            } catch (NamingException e) {
                if (records.isEmpty()) {
                    throw e;
                }
            }
        }
        return records;
    }

    // JNDI is banned because it can deserialise objects, but the JDK's DNS client reads records only as text. The
    // environment of every JNDI provider is a Hashtable.
    @SuppressWarnings({"BanJNDI", "JdkObsolete"})
    private static List<String> recordsOfType(Optional<PeerAddress> server, String name, String type)
            throws NamingException {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(
                Context.PROVIDER_URL, server.map(address -> "dns://" + address).orElse("dns:"));
        environment.put("com.sun.jndi.dns.timeout.initial", QUERY_MILLIS);
        environment.put("com.sun.jndi.dns.timeout.retries", QUERY_ATTEMPTS);
        List<String> records = new ArrayList<>();
        DirContext dns = new InitialDirContext(environment);
        try {
            // A trailing dot prevents the context from appending its own domain.
            NamingEnumeration<? extends Attribute> answer =
                    dns.getAttributes(name + ".", new String[] {type}).getAll();
            while (answer.hasMore()) {
                Attribute attribute = answer.next();
                for (int i = 0; i < attribute.size() && records.size() < MAX_RECORDS; i++) {
                    records.add(attribute.get(i).toString());
                }
            }
        } catch (NameNotFoundException e) {
            return List.of();
        } finally {
            dns.close();
        }
        return records;
    }
}
