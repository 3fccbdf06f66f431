/** An application that is a module, and names nothing but the library. */
module shop {
    requires dev.rensa.client;
}
