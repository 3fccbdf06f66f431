# The images of ./rensa kind and ./rensa minikube: builds and loads those whose sources have changed.
# Each image has a second name, with a checksum of its sources. The caller sets program, form, base and RENSA_TAG.

# Sets source_images to the second names of all images, and unbuilt to the services that the engine has no such image of.
local_images_find() {
    local image
    [ -z "$base" ] || jdk_use
    source_images=$(local_images_names) unbuilt=''
    for image in $source_images; do
        case $image in *-) fail "The images need sha256sum or shasum. Install one of them." ;; esac
        "$container_program" image inspect "$image" >/dev/null 2>&1 || unbuilt="$unbuilt $(local_images_service "$image")"
    done
}

local_images_names() {
    local service
    for service in node wallet explorer; do
        say "rensa/$service:sources-$(local_images_inputs "$service" | LC_ALL=C sort | jdk_sha256 - | cut -c 1-16)"
    done
}

# Takes a service. The dates of files do not count, so every checkout of the same sources finds the same image.
local_images_inputs() (
    cd "$root" || exit
    find pom.xml {libs/{protocol,host,client,service-base,transport},"$1-service"}/{pom.xml,src/main} \
        libs/service-base/src/pages scripts/{images,image-cache,base-image,native}.sh -type f -exec cksum {} +
    say "$form $base ${MAVEN_ARGS:-}"
    env | sed -n '/^QUARKUS_/p'
    [ -z "$base" ] || cksum <"$JAVA_HOME/release"
)

# Takes the second name of an image.
local_images_service() {
    local name=${1%:*}
    printf '%s' "${name#rensa/}"
}

local_images_build() {
    local image older service
    [ -n "$unbuilt" ] || return 0
    # The native build compares only dates, so it would keep a program that has other settings.
    for service in $unbuilt; do
        [ "$form" != --native ] || rm -f "$root/$service-service"/target/*-runner
    done
    # shellcheck disable=SC2086
    images_build_for_trial "$form" $base $unbuilt
    [ "$(local_images_names)" = "$source_images" ] || fail "The sources have changed during the build. Repeat the command."
    for image in $source_images; do
        case $unbuilt in *"$(local_images_service "$image")"*) ;; *) continue ;; esac
        # Each change of the sources would otherwise leave an image on the disk.
        for older in $("$container_program" images --format '{{.Repository}}:{{.Tag}}' | grep -F "${image%-*}-"); do
            "$container_program" rmi "$older" >/dev/null 2>&1 || true
        done
        "$container_program" tag "${image%:*}:$RENSA_TAG" "$image"
    done
    unbuilt=''
}

# Takes the command that loads an archive.
local_images_load() {
    local image names=()
    for image in $(local_images_unloaded); do
        # Another build may have taken the tag.
        "$container_program" tag "$image" "${image%:*}:$RENSA_TAG"
        names+=("$image" "${image%:*}:$RENSA_TAG")
    done
    [ ${#names[@]} -gt 0 ] || return 0
    say "Loading the images into the cluster …"
    images_load "$1" "${names[@]}"
    # minikube reports success even if it has loaded nothing.
    [ -z "$(local_images_unloaded)" ] || images_fail_to_load
}

# Pods ask for the tag. So an image counts as loaded only while the tag and the second name belong together.
local_images_unloaded() {
    local image
    for image in $source_images; do
        "${program}_has_image" "docker.io/$image" "docker.io/${image%:*}:$RENSA_TAG" || say "$image"
    done
}

# A new build has the same tag. The annotations restart the pods whose sources have changed.
# Without an AOT cache, the optimising compilers of all pods would compete with their start on this one computer.
local_images_values() {
    local image service
    for image in $source_images; do
        service=$(local_images_service "$image")
        printf '%s:\n  podAnnotations:\n    checksum/image: "%s"\n' "$service" "${image#*:}"
        [ "$form" != --no-aot ] || printf '  jvmOptions: %s -XX:TieredStopAtLevel=1\n' "$(image_cache_chart_flags "$service")"
    done
}
