# Makes the Java library and its JUnit extension available to projects outside this checkout.

INSTALL_OPTIONS='[--maven-repository ID::URL]'

install_command() {
    if [ "${1:-}" = --maven-repository ]; then
        install_check_repository "${2:-}"
        [ $# -eq 2 ] || fail "install has no argument '$3'."
        install_deploy "$2"
        return
    fi
    [ $# -eq 0 ] || fail "install has no argument '$1'."
    jdk_use
    build_hold
    build_if_needed
    say "Installing …"
    build_maven -Dmaven.test.skip -Dunchecked -Pinstall -pl libs/client,libs/client-junit -am install \
        || fail "The library could not be installed."
    local version folder
    version=$(sed -n 's/^version=//p' "$root/libs/client-junit/target/maven-archiver/pom.properties")
    [ -n "$version" ] || fail "The build left no version. Delete libs/client-junit/target, then repeat the command."
    folder=$HOME/.local/share/rensa/$version
    install_services "$folder" || fail "The services could not be copied to $folder."
    say "dev.rensa:rensa-client and dev.rensa:rensa-client-junit $version are in your local Maven repository."
    say "The node and the wallet for tests are in $folder. They run with $JAVA_HOME."
    say "Try them with: cd examples/cafe && mvn test"
}

# The URL may have no password, because logs and the list of processes show it.
# Maven would take "srv" in file://srv/maven for a host, and write to /maven.
install_check_repository() {
    local form='^[A-Za-z0-9._-]+::(https?://[^/@[:space:]]+(/[^[:space:]]*)?|file:(/|//(localhost)?/+)[^/].*)$'
    [[ $1 =~ $form ]] || fail "--maven-repository takes ID::URL, such as team::https://maven.example.com/releases or team::file:///srv/maven. The credentials belong to the server with that ID in ~/.m2/settings.xml."
}

# Uploads the two artifacts, their sources, Javadoc and parent, after all of them are built.
install_deploy() {
    local advice=" Maven takes the credentials from the server '${1%%::*}' in ~/.m2/settings.xml."
    case ${1#*::} in file:*) advice= ;; esac
    jdk_use
    say "Deploying …"
    build_maven -Dmaven.test.skip -Dunchecked -Pinstall -pl libs/client,libs/client-junit -am deploy \
        -Dmaven.install.skip -DdeployAtEnd "-DaltDeploymentRepository=$1" \
        || fail "The library could not be deployed.$advice"
    say "dev.rensa:rensa-client and dev.rensa:rensa-client-junit $(RENSA_TAG='' images_tag) are in ${1#*::}."
    say "The extension also needs the archive of this version. See docs/build/client.md."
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
