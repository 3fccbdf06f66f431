# Builds the images that the tests on a Kubernetes cluster need, loads them into it, and runs these tests.

# The version that ClusterUpgradeIT upgrades from and rolls back to.
CLUSTER_RELEASED=4eac4c9
CLUSTER_TAG=cluster-test

cluster_test() {
    [ -n "${KUBECONFIG:-}" ] || fail "Set KUBECONFIG to the cluster that the tests may use."
    [ -n "${RENSA_CLUSTER_LOAD:-}" ] \
        || fail "Set RENSA_CLUSTER_LOAD to a command that loads an image archive, such as 'kind load image-archive'."
    ! kubetools_find || export PATH=$PATH:$kubetools
    kubectl get nodes >/dev/null || fail "The cluster of $KUBECONFIG does not respond."
    local service released=$home/released/$CLUSTER_RELEASED
    jdk_use
    images_program
    RENSA_TAG=$CLUSTER_TAG images_build --own-base --aot
    cluster_build_released "$released"
    cluster_build_postgresql
    for service in node wallet explorer; do
        cluster_load "rensa/$service:$CLUSTER_TAG"
        cluster_load "rensa/$service:$CLUSTER_RELEASED"
    done
    cluster_load "rensa/test-postgresql:$CLUSTER_TAG"
    build_maven --batch-mode --no-transfer-progress -pl network-tests -am verify -Dquarkus.build.skip -Dspotless.check.skip \
        -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false '-Dit.test=Cluster*IT' -Dfailsafe.failIfNoSpecifiedTests=false \
        "-Dcluster.tag=$CLUSTER_TAG" "-Dcluster.released.tag=$CLUSTER_RELEASED" \
        "-Dcluster.released.chart=$released/helm/rensa" "$@"
}

# The released version builds its images with its own script, once.
cluster_build_released() {
    [ -d "$1/helm" ] || { mkdir -p "$1" && git -C "$root" archive "$CLUSTER_RELEASED" | tar --extract --directory "$1"; } \
        || fail "This checkout lacks the released commit $CLUSTER_RELEASED. Fetch it with git fetch --unshallow."
    "$container_program" image inspect "rensa/explorer:$CLUSTER_RELEASED" >/dev/null 2>&1 \
        || RENSA_HOME=$1/.rensa RENSA_TAG=$CLUSTER_RELEASED MAVEN_ARGS="-Dmaven.test.skip -Derrorprone.main=-parameters" \
            "$1/rensa" images --own-base
}

# Adds this machine's PostgreSQL server to the wallet's image, so that no registry is needed.
cluster_build_postgresql() {
    local work=$home/postgresql-image programs
    programs=$(pg_config --bindir 2>/dev/null) && [ -x "$programs/initdb" ] \
        || fail "The tests need the programs of a PostgreSQL server (Debian: apt install postgresql)."
    rm -rf "$work"
    mkdir -p "$work/root/etc" "$work/root/bin"
    {
        printf '%s\n' "$programs/initdb" "$programs/postgres" "$(pg_config --sharedir)" "$(pg_config --pkglibdir)"/*.so
        printf '%s\n' /bin/sh /usr/bin/locale /usr/share/zoneinfo/Etc /usr/share/zoneinfo/UTC
        ldd "$programs/initdb" "$programs/postgres" | grep -o '/[^ ():]*'
    } | sort -u | xargs cp --recursive --dereference --parents --target-directory "$work/root"
    printf 'postgres:x:10001:0::/tmp:/bin/sh\n' >"$work/root/etc/passwd"
    printf 'FROM rensa/wallet:%s\nCOPY root /\nENV PATH=%s:/usr/bin:/bin\n' "$CLUSTER_TAG" "$programs" >"$work/Dockerfile"
    "$container_program" build --quiet --pull=false --tag "rensa/test-postgresql:$CLUSTER_TAG" "$work" >/dev/null
    rm -rf "$work"
}

cluster_load() {
    local archive=$home/images.tar
    rm -f "$archive"
    # The command has arguments of its own.
    # shellcheck disable=SC2086
    "$container_program" tag "$1" "docker.io/$1" && "$container_program" save --output "$archive" "docker.io/$1" \
        && $RENSA_CLUSTER_LOAD "$archive" || fail "$1 could not be loaded into the cluster."
    rm -f "$archive"
}
