/** The Java library for the API of a Rensa wallet. */
module dev.rensa.client {
    requires transitive java.net.http;
    requires transitive org.jspecify;
    requires com.fasterxml.jackson.core;
    requires static com.google.errorprone.annotations;
    requires static org.bouncycastle.provider;

    exports dev.rensa.client;
    exports dev.rensa.client.amount;
    exports dev.rensa.client.error;
    exports dev.rensa.client.event;
    exports dev.rensa.client.http;
    exports dev.rensa.client.joint;
    exports dev.rensa.client.json;
    exports dev.rensa.client.receipt;
    exports dev.rensa.client.request;
    exports dev.rensa.client.view;
}
