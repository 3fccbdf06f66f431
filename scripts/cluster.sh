# Builds the images that the tests on a Kubernetes cluster need, loads them into it, and runs these tests.

# The last release, 0.8. The tests of upgrades, the rehearsal and the benchmarks' comparisons start from it.
CLUSTER_RELEASED=241367f3
CLUSTER_TAG=cluster-test

cluster_test() {
    [ -n "${KUBECONFIG:-}" ] || fail "Set KUBECONFIG to the cluster that the tests may use."
    [ -n "${RENSA_CLUSTER_LOAD:-}" ] \
        || fail "Set RENSA_CLUSTER_LOAD to a command that loads an image archive, such as 'kind load image-archive'."
    ! kubetools_find || export PATH=$PATH:$kubetools
    kubectl get nodes >/dev/null || fail "The cluster of $KUBECONFIG does not respond."
    local released=$home/released/$CLUSTER_RELEASED
    jdk_use
    images_program
    if [ "${1:-}" = --native ]; then
        cluster_test_native "${@:2}"
        return
    fi
    if [ "${1:-}" = --short ]; then
        cluster_test_short "${@:2}"
        return
    fi
    RENSA_TAG=$CLUSTER_TAG images_build_for_trial --own-base --aot
    cluster_build_postgresql
    local tests='Cluster*IT' images=(rensa/{node,wallet,explorer,test-postgresql}:"$CLUSTER_TAG")
    if git -C "$root" cat-file -e "$CLUSTER_RELEASED^{commit}" 2>/dev/null; then
        cluster_build_released
        images+=(rensa/{node,wallet,explorer}:"$CLUSTER_RELEASED")
    else
        say "The tests of upgrades are skipped: this checkout lacks commit $CLUSTER_RELEASED. Use git fetch --unshallow."
        tests='Cluster*IT,!ClusterUpgradeIT'
    fi
    images_load "$RENSA_CLUSTER_LOAD" "${images[@]}"
    cluster_run "$tests" \
        "-Dcluster.tag=$CLUSTER_TAG" "-Dcluster.released.tag=$CLUSTER_RELEASED" \
        "-Dcluster.released.chart=$released/helm/rensa" "$@"
}

# Runs the shared part of ./rensa kind and ./rensa minikube, and both kinds of discovery.
cluster_test_short() {
    RENSA_TAG=$CLUSTER_TAG images_build_for_trial --own-base --no-aot
    images_load "$RENSA_CLUSTER_LOAD" rensa/{node,wallet,explorer}:"$CLUSTER_TAG"
    test_packaged ClusterQuickStartIT,ClusterDiscoveryIT -Dit.tags=cluster "-Dcluster.tag=$CLUSTER_TAG" "$@"
}

# One class runs at a time, because some tests disturb the whole cluster.
cluster_run() {
    test_packaged "$@" -Dit.tags=cluster -Dnetwork.forks=1
}

# Writes the sources of the last release into its folder, once.
cluster_unpack() {
    local folder=$home/released/$CLUSTER_RELEASED
    [ -d "$folder/helm" ] || { git -C "$root" cat-file -e "$CLUSTER_RELEASED^{commit}" && mkdir -p "$folder" \
        && git -C "$root" archive "$CLUSTER_RELEASED" | tar --extract --directory "$folder"; } \
        || fail "The released commit $CLUSTER_RELEASED could not be unpacked. A shallow checkout needs git fetch --unshallow."
}

# Runs released programs beside those of this checkout. That needs neither images nor a cluster.
upgrade_test() {
    test_prepare
    upgrade_build node-service
    upgrade_build wallet-service
    set -- -Dit.tags=cluster "-Dreleased.checkout=$home/released/$CLUSTER_RELEASED" "$@"
    test_named MixedReleasesIT "$@"
    test_named MixedReplicasIT "$@"
    test_named WalletStoryIT "$@"
}

# Takes a module of the last release, and builds it once.
upgrade_build() {
    local folder=$home/released/$CLUSTER_RELEASED
    cluster_unpack
    [ -f "$(root=$folder build_artifact "$1")" ] \
        || root=$folder build_maven -Dunchecked -Dmaven.test.skip -pl "$1" -am package \
        || fail "The release $CLUSTER_RELEASED could not be built."
}

# The last release builds its programs and images with its own script, once.
cluster_build_released() {
    local folder=$home/released/$CLUSTER_RELEASED
    cluster_unpack
    { [ -d "$folder/explorer-service/target" ] && "$container_program" image inspect "rensa/explorer:$CLUSTER_RELEASED" >/dev/null 2>&1; } \
        || RENSA_HOME=$folder/.rensa RENSA_TAG=$CLUSTER_RELEASED "$folder/rensa" images --own-base --no-aot
}

# Adds this machine's PostgreSQL server to the wallet's image, so that no registry is needed.
cluster_build_postgresql() {
    local work=$home/postgresql-image
    rm -rf "$work"
    cluster_add_postgresql "$work"
    cluster_build_on "rensa/wallet:$CLUSTER_TAG" "$work" "rensa/test-postgresql:$CLUSTER_TAG"
}

# Takes the folder of a new image.
cluster_add_postgresql() {
    local programs
    programs=$(pg_config --bindir 2>/dev/null) && [ -x "$programs/initdb" ] \
        || fail "The tests need the programs of a PostgreSQL server (Debian: apt install postgresql)."
    cluster_add_files "$1" "$programs"/{initdb,postgres,pg_basebackup,pg_isready,psql} "$(pg_config --sharedir)" \
        "$(pg_config --pkglibdir)"/*.so /bin/sh /usr/bin/locale /usr/share/zoneinfo/{Etc,UTC}
    mkdir -p "$1/root/etc"
    printf 'postgres:x:10001:0::/tmp:/bin/sh\n' >"$1/root/etc/passwd"
}

# Takes the folder of a new image, and files of this machine. Programs come with their libraries.
cluster_add_files() {
    local work=$1 file
    shift
    mkdir -p "$work/root"
    for file in "$@"; do
        printf '%s\n' "$file"
        [ ! -f "$file" ] || [ ! -x "$file" ] || ldd "$file" | grep -o '/[^ ():]*' || true
    done | sort -u | xargs cp --recursive --dereference --parents --target-directory "$work/root"
}

# Takes a base image, the folder of a new image, and its name.
cluster_build_on() {
    printf 'FROM %s\nCOPY --chown=10001:0 root /\nENV PATH=%s:/usr/bin:/bin:/usr/sbin\n' "$1" "$(pg_config --bindir)" >"$2/Dockerfile"
    "$container_program" build --quiet --pull=false --tag "$3" "$2" >/dev/null || fail "The image $3 could not be built."
    rm -rf "$2"
}

# Runs the tests on native images, except for the upgrade.
cluster_test_native() {
    local CLUSTER_TAG=$CLUSTER_TAG-native
    RENSA_TAG=$CLUSTER_TAG images_build --own-base --native
    cluster_build_postgresql
    images_load "$RENSA_CLUSTER_LOAD" rensa/{node,wallet,explorer,test-postgresql}:"$CLUSTER_TAG"
    cluster_run ClusterIT,ClusterExamplesIT "-Dcluster.tag=$CLUSTER_TAG" -Dcluster.values=native "$@"
}
