# Makes the Java library and its JUnit extension available to projects outside this checkout.

install_command() {
    [ $# -eq 0 ] || fail "install has no argument '$1'."
    jdk_use
    build_if_needed
    say "Installing …"
    build_maven -Dmaven.test.skip -Dunchecked -Pinstall -pl client,client-junit -am install \
        || fail "The library could not be installed."
    local version folder
    version=$(sed -n 's/^version=//p' "$root/client-junit/target/maven-archiver/pom.properties")
    [ -n "$version" ] || fail "The build left no version. Delete client-junit/target, then repeat the command."
    folder=$HOME/.local/share/rensa/$version
    install_services "$folder" || fail "The services could not be copied to $folder."
    say "dev.rensa:rensa-client and dev.rensa:rensa-client-junit $version are in your local Maven repository."
    say "The node and the wallet for tests are in $folder. They run with $JAVA_HOME."
    say "Try them with: cd examples/cafe && mvn test"
}

# The extension expects the layout of a checkout. It never sees half a copy, because the folder is renamed at the end.
install_services() {
    local service partial=$1.partial
    rm -rf "$partial" || return 1
    for service in node-service wallet-service; do
        mkdir -p "$partial/$service/target" && cp -R "$root/$service/target/quarkus-app" "$partial/$service/target/" \
            || return 1
    done
    printf '%s\n' "$JAVA_HOME" >"$partial/java-home" && rm -rf "$1" && mv "$partial" "$1"
}
