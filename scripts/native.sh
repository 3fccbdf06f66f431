# Builds the services as native programs and images, and tests them.

# The tests that start services as processes, and together use most of their features.
# QuorumDemoIT has sales and refunds on SQLite. ProductionIT has them on PostgreSQL, and a join.
NATIVE_TESTS=DemoIT,QuorumDemoIT,ProductionIT,ReleasedDataIT,FirstVisitIT,WalletPageIT,SharedExplorerIT,OpenApiIT,DiscoveryIT,StopWithoutNodeIT

# The configuration of native programs names only the libraries for Linux.
NATIVE_MACOS_LIBRARIES='fr/acinq/secp256k1/jni/native/darwin*/*.dylib,librocksdbjni-osx-*.jnilib'

native_command() {
    local service
    for service in "$@"; do
        case $service in
            node | wallet | explorer) ;;
            *) fail "Usage: ./rensa native [node] [wallet] [explorer]" ;;
        esac
    done
    [ -n "${GRAALVM_HOME:-}" ] || [ "$(uname -s)" = Linux ] \
        || fail "Set GRAALVM_HOME to GraalVM 25. A program that is built in a container runs only on Linux."
    [ $# -gt 0 ] || set -- node wallet explorer
    jdk_use
    build_prepare
    native_build "$@"
    for service in "$@"; do
        say "  $(build_native_artifact "$service")"
    done
}

# Builds the programs that are older than their sources: with the GraalVM of GRAALVM_HOME, or else in a container.
native_build() {
    local service program builder=-Dquarkus.native.container-build=false libraries=
    [ -z "${GRAALVM_HOME:-}" ] || [ "$(uname -s)" != Darwin ] \
        || libraries=-Dquarkus.native.resources.includes=$NATIVE_MACOS_LIBRARIES
    for service in "$@"; do
        program=$(build_native_artifact "$service")
        [ ! -x "$program" ] || [ -n "$(build_sources "$service-service" -newer "$program")" ] || continue
        if [ -z "${GRAALVM_HOME:-}" ]; then
            (images_program) >/dev/null 2>&1 \
                || fail "Native programs need GraalVM 25 in GRAALVM_HOME, or docker or podman to run it in a container."
            images_program
            builder=-Dquarkus.native.container-runtime=$container_program
        elif [ ! -x "$GRAALVM_HOME/bin/native-image" ]; then
            fail "GRAALVM_HOME is $GRAALVM_HOME, which has no bin/native-image."
        fi
        say "Building the native $service. This takes 5 to 15 minutes and 8 GB of memory …"
        rm -f "$root/$service-service"/target/*-{runner,cyclonedx.json}
        build_product -Dnative "$builder" ${libraries:+"$libraries"} -Pimages -pl "$service-service" -am \
            || fail "The native $service could not be built. The reason is above."
    done
}

native_images() {
    local service options=(--quiet)
    [ -z "${GRAALVM_HOME:-}" ] || [ "$(uname -s)" = Linux ] \
        || fail "Images need programs for Linux. Unset GRAALVM_HOME, so that they are built in a container."
    for service in "$@"; do
        # A program that was built for macOS must not be reused.
        head -c 4 "$(build_native_artifact "$service")" 2>/dev/null | grep -aq ELF \
            || rm -f "$(build_native_artifact "$service")"
    done
    native_build "$@"
    ! images_revision >/dev/null || options+=(--label "org.opencontainers.image.revision=$(images_revision)")
    if [ "$own_base" = yes ]; then
        base_image_make "$root"/*-service/target/*-runner
        "$container_program" load --quiet --input "$base_image" >/dev/null
        options+=(--pull=false --build-arg BASE=rensa/base:own)
    fi
    for service in "$@"; do
        # The image's user does not own the program. COPY --chmod would need BuildKit.
        chmod 755 "$(build_native_artifact "$service")"
        "$container_program" build "${options[@]}" --tag "rensa/$service:$(images_tag)" \
            --file "$root/$service-service/src/main/docker/Dockerfile.native-micro" "$root/$service-service" >/dev/null \
            || fail "The image could not be built. The reason is above. Without access to a registry, use --own-base."
    done
}

native_test() {
    native_command
    build_if_needed
    test_tools_install "$@"
    RENSA_PACKAGING=native test_packaged "$NATIVE_TESTS" "$@"
}
