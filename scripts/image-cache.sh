# Adds an AOT cache to images: loaded and linked classes (JEP 483) and method profiles (JEP 515).
# A cache is valid only for the JVM, flags and files that it was recorded with, so it is recorded inside its image.

IMAGE_CACHE_PREFIX=rensa-recording-$$
IMAGE_CACHE_START_SECONDS=300
# The cache is written when the recorded process ends.
IMAGE_CACHE_END_SECONDS=300

# Runs a small network of the three images under load. Then each named service gets a layer with its cache.
image_cache_add() {
    local service status work=$home/image-cache prefix=$IMAGE_CACHE_PREFIX recorded=" $* "
    rm -rf "$work"
    (
        trap image_cache_remove_containers EXIT
        trap 'exit 130' INT TERM
        image_cache_train
        for service in "$@"; do
            "$container_program" stop --time "$IMAGE_CACHE_END_SECONDS" "$prefix-$service" >/dev/null 2>&1 &
        done
        wait
        for service in "$@"; do
            [ -s "$work/$service/app.aot" ] || image_cache_give_up "$service" "wrote no cache"
        done
    )
    # In bash 3.2 a failed subshell does not end the script.
    status=$?
    [ "$status" = 0 ] || exit "$status"
    for service in "$@"; do
        image_cache_arguments "$service" -XX:AOTCache=app.aot >"$work/$service/app.args"
        printf 'FROM rensa/%s:%s\nCOPY app.args app.aot /home/jboss/\nENTRYPOINT ["java", "@app.args"]\n' \
            "$service" "$(images_tag)" >"$work/$service/Dockerfile"
        "$container_program" build --quiet --pull=false --tag "rensa/$service:$(images_tag)" "$work/$service" >/dev/null \
            || fail "The cache could not be added to the image of the $service. The reason is above."
    done
    rm -rf "$work"
}

# Podman 4 removes nothing if one of several names is missing. The peer goes last, because the others use its network.
image_cache_remove_containers() {
    local name
    for name in load explorer wallet node peer; do
        "$container_program" rm --force "$IMAGE_CACHE_PREFIX-$name" >/dev/null 2>&1 || true
    done
}

# The containers share one loopback interface and have no other network.
image_cache_train() {
    local network=--network=container:$prefix-peer url=http://127.0.0.1
    local node="-Drensa.data-dir=/tmp/data -Drensa.genesis-file=/load/genesis.json -Drensa.peer.host=127.0.0.1"
    say "Recording AOT caches under load …"
    mkdir -p "$work/load"
    cp -R "$root/cli/target/rensa-cli/lib" "$work/load"
    chmod -R a+rX "$work/load"
    # The image's user writes the genesis and the keys there.
    chmod 777 "$work/load"
    image_cache_java --network=none TrainingGenesis /load
    image_cache_start peer node --network=none \
        "$node -Drensa.key-file=/load/peer.key -Dquarkus.http.port=8081 -Dquarkus.management.port=9001 -Drensa.peer.port=7401"
    image_cache_start node node "$network" "$node -Drensa.key-file=/load/node.key -Drensa.discovery.static=127.0.0.1:7401"
    image_cache_start wallet wallet "$network" "-Drensa.wallet.data-dir=/tmp/data -Drensa.wallet.nodes=$url:8080"
    image_cache_start explorer explorer "$network" \
        "-Drensa.explorer.data-dir=/tmp/data -Drensa.explorer.nodes=$url:8080,$url:8081"
    image_cache_await peer 9001
    image_cache_await node 9000
    image_cache_await wallet 9010
    image_cache_await explorer 9020
    image_cache_java "$network" TrainingLoad "$url":{8080,8081,8090,8070}
}

# Takes a network option, a program of the training, and its arguments.
image_cache_java() {
    with_progress recording "$container_program" run --rm --name "$prefix-load" --pull=never "$1" --volume "$work/load:/load:z" \
        --entrypoint java "rensa/node:$(images_tag)" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \
        -cp '/load/lib/*' "dev.rensa.cli.training.$2" "${@:3}" \
        || fail "The training for the AOT caches failed. The reason is above."
}

# Takes the container's name, its service, its network option and its settings.
image_cache_start() {
    local mode=-XX:TieredStopAtLevel=1
    case $recorded in *" $1 "*) mode=-XX:AOTCacheOutput=/recorded/app.aot ;; esac
    mkdir -p "$work/$1"
    # The image's user writes there. This machine does not know that user.
    chmod 777 "$work/$1"
    image_cache_arguments "$2" "$mode $4" >"$work/$1/app.args"
    chmod a+r "$work/$1/app.args"
    # Native libraries are unpacked to /tmp and loaded there, which Docker forbids without exec.
    "$container_program" run --detach --name "$prefix-$1" --pull=never "$3" --read-only --tmpfs /tmp:exec \
        --volume "$work/$1:/recorded:z" --volume "$work/load:/load:ro,z" \
        --env JAVA_TOOL_OPTIONS="$(image_cache_chart_flags "$2") -Xmx1g" \
        --entrypoint java "rensa/$2:$(images_tag)" @/recorded/app.args >/dev/null \
        || fail "The $1 that records the caches could not be started."
}

image_cache_await() {
    local began=$SECONDS
    until image_cache_ask "$prefix-$1" "$2" /q/health/ready; do
        [ "$("$container_program" inspect --format '{{.State.Running}}' "$prefix-$1")" = true ] \
            && [ $((SECONDS - began)) -lt "$IMAGE_CACHE_START_SECONDS" ] || image_cache_give_up "$1" "did not start"
        sleep 1
    done
    image_cache_ask "$prefix-$1" "$2" /q/metrics || true
}

# The arguments of java. A cache contains linked classes only of the JVM's own loader, so all jars are on its class
# path. Transformed classes come before their originals.
image_cache_arguments() {
    local app=$root/$1-service/target/quarkus-app main
    case $1 in
        node) main=dev.rensa.node.app.NodeMain ;;
        wallet) main=dev.rensa.wallet.app.WalletMain ;;
        explorer) main=dev.rensa.explorer.app.ExplorerMain ;;
    esac
    # Cached machine code would tie the image to the processor that recorded it.
    printf '%s\n' "$2" -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching
    sed -n 's/^quarkus\.jib\.jvm-entrypoint=java,\(.*\),-jar,.*$/\1/p' "$root/$1-service/src/main/resources/application.properties" | tr ',' '\n'
    printf -- '--add-opens=java.base/%s=ALL-UNNAMED\n' java.lang java.nio jdk.internal.misc
    printf -- '-cp\n'
    (cd "$app" && printf '%s:' quarkus/transformed-bytecode.jar quarkus/generated-bytecode.jar app/*.jar lib/boot/*.jar lib/main/*.jar) \
        | sed 's/:$//'
    printf '\n%s\n' "$main"
}

image_cache_give_up() {
    "$container_program" logs --tail 20 "$prefix-$1" >&2 || true
    fail "The $1 $2. The end of its log is above."
}

# One request from inside of the container; true if the answer is 200. The images have a shell, and no program that speaks HTTP.
image_cache_ask() {
    # shellcheck disable=SC2016
    "$container_program" exec "$1" bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" && printf "GET %s HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n" "$1" >&3 \
        && read -r _ status _ <&3 && cat <&3 >/dev/null && [ "$status" = 200 ]' "$2" "$3" >/dev/null 2>&1
}

image_cache_chart_flags() {
    awk -v part="$1:" '/^[a-z]/ { at = $1 } at == part && $1 == "jvmOptions:" { sub(/^ *jvmOptions: */, ""); print }' \
        "$root/helm/rensa/values.yaml"
}
