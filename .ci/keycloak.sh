# What .ci/rehearsal and .ci/sign-in share.

KEYCLOAK=26.7.3

maven() {
    build_alone env MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" ./mvnw --batch-mode "$@" >"$home/maven.log" 2>&1 \
        || fail "Maven failed. Its log is $home/maven.log."
}

# Takes a folder. Keycloak builds itself and its database here, because that would take minutes in a busy test.
add_keycloak() {
    maven --non-recursive dependency:unpack "-Dartifact=org.keycloak:keycloak-quarkus-dist:$KEYCLOAK:zip" "-DoutputDirectory=$1" \
        -Dmdep.overWriteReleases
    mv "$1/keycloak-$KEYCLOAK" "$1/keycloak"
    {
        JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 "$1/keycloak/bin/kc.sh" build --db=dev-file \
            && JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 "$1/keycloak/bin/kc.sh" export --optimized --file /dev/null
    } >"$home/keycloak.log" 2>&1 || fail "Keycloak could not be built. Its log is $home/keycloak.log."
}
