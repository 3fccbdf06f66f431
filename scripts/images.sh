# Builds the images of the services, and hands them to a cluster.

# The tag is the chart's, so that what is built is what is installed, or the one that compose.yaml is given too.
# With the argument native, it is the tag of the native images.
images_tag() {
    if [ -n "${RENSA_TAG:-}" ]; then
        printf '%s' "$RENSA_TAG"
    elif [ "${1:-}" = native ]; then
        printf '%s-native' "$(images_tag)"
    else
        sed -n 's/^appVersion: *//p' "$root/helm/rensa/Chart.yaml"
    fi
}

# The name by which Kubernetes looks for rensa/node. Podman stores that image as localhost/rensa/node, which no cluster would find.
images_full_name() {
    printf 'docker.io/rensa/%s:%s' "$1" "$(images_tag)"
}

# Sets container_program to docker or podman, whichever answers.
images_program() {
    local program
    for program in ${RENSA_CONTAINERS:-docker podman}; do
        if command -v "$program" >/dev/null 2>&1 && "$program" info >/dev/null 2>&1; then
            container_program=$program
            # The package podman-docker installs a docker that only starts Podman, which needs other options.
            if [ "${program##*/}" = docker ] && [[ $("$program" -v 2>/dev/null) == podman* ]] && command -v podman >/dev/null; then
                container_program=podman
            fi
            return
        fi
    done
    fail "Images need docker or podman, and neither responds. Install or start one of them; docker info shows what is wrong."
}

images_build() {
    images_make -Pimages "$@"
    say "The contents of each image are listed in *-service/target/*-cyclonedx.json (CycloneDX)."
}

# For images that stay on this machine. Their SBOMs would take over half of the build.
images_build_for_trial() {
    images_make '' "$@"
}

# Takes Maven's option for SBOMs, which may be empty, and then the arguments of ./rensa images.
images_make() {
    local sbom=$1
    shift
    local services=() options=() own_base=no form=default service
    while [ $# -gt 0 ]; do
        case $form:$1 in
            *:node | *:wallet | *:explorer) services+=("$1") ;;
            *:--own-base) own_base=yes ;;
            default:--aot | default:--no-aot | default:--native) form=${1#--} ;;
            *:-D?*) options+=("$1") ;;
            *) fail "Usage: ./rensa images [--own-base] [--aot | --no-aot | --native] [-DSETTING=VALUE] [node] [wallet] [explorer]" ;;
        esac
        shift
    done
    # The recording needs all three images, with their usual names and entry points.
    [ "$form" != default ] || [ $((${#services[@]} + ${#options[@]})) = 0 ] || form=no-aot
    [ ${#services[@]} -gt 0 ] || services=(node wallet explorer)
    images_program
    jdk_use
    build_prepare
    say "Building images with $container_program …"
    case $form in
        no-aot) images_build_jvm "${services[@]/%/-service}" ;;
        aot | default)
            services=(node wallet explorer)
            images_build_jvm node-service wallet-service explorer-service cli
            images_add_caches "${services[@]}"
            ;;
        native)
            [ ${#options[@]} = 0 ] || fail "--native takes no -D options. Pass them in the variable MAVEN_ARGS."
            local RENSA_TAG=${RENSA_TAG:-$(images_tag native)}
            native_images "${services[@]}"
            ;;
    esac
    for service in "${services[@]}"; do
        "$container_program" tag "rensa/$service:$(images_tag)" "$(images_full_name "$service")" \
            || fail "The build succeeded, but $container_program has no image rensa/$service:$(images_tag)."
        say "  rensa/$service:$(images_tag)"
    done
}

# The default goes on after a failure, because an engine on another machine may be unable to record.
images_add_caches() {
    local status
    # After ||, the shell would ignore failed commands within the recording.
    set +e
    (
        set -e
        image_cache_add "$@"
    )
    status=$?
    set -e
    [ "$status" != 0 ] || return 0
    [ "$form" = default ] && [ "$status" -lt 128 ] || exit "$status"
    say "Some images have no AOT cache. They work, but start more slowly. --no-aot skips the recording." >&2
}

# The platform of the machine that runs the containers. Jib would choose x86-64 everywhere.
images_platform() {
    local field=.Architecture architecture
    [ "${container_program##*/}" != podman ] || field=.Host.Arch
    architecture=$("$container_program" info --format "{{$field}}" 2>/dev/null) || architecture=
    case ${architecture:-$(uname -m)} in
        *aarch64* | *arm64*) printf linux/arm64 ;;
        *x86_64* | *amd64*) printf linux/amd64 ;;
        *) fail "Images can be built for x86-64 and ARM64, but $container_program runs on ${architecture:-$(uname -m)}." ;;
    esac
}

# Takes Maven modules.
images_build_jvm() {
    local modules=$* module platform
    platform=$(images_platform) || exit 1
    # The SBOM of another version has another name, and would stay.
    for module in "$@"; do
        [ -z "$sbom" ] || rm -f "$root/$module"/target/*-cyclonedx.json
    done
    set -- -Dquarkus.container-image.build=true "-Dquarkus.container-image.tag=$(images_tag)" \
        "-Dquarkus.jib.docker-executable-name=$container_program" "-Dquarkus.jib.platforms=$platform"
    images_revision >/dev/null \
        && set -- "$@" "-Dquarkus.container-image.labels.\"org.opencontainers.image.revision\"=$(images_revision)"
    if [ "$own_base" = yes ]; then
        base_image_make
        set -- "$@" "-Dquarkus.jib.base-jvm-image=tar://$base_image"
    fi
    build_product ${sbom:+"$sbom"} -pl "${modules// /,}" -am "$@" ${options[@]+"${options[@]}"} \
        || fail "The images could not be built. The reason is above. Without access to a registry, use --own-base."
}

# The commit that is checked out; none where files differ from it.
images_revision() {
    [ -z "$(git -C "$root" status --porcelain 2>/dev/null)" ] && git -C "$root" rev-parse HEAD 2>/dev/null
}

# Takes a command that loads an archive into a cluster, then images. One archive holds all, so that their common layers
# are copied once. Loading by name is unreliable: kind asks only docker, and minikube may use an old copy.
images_load() {
    local load=$1 image archive=$home/images.tar save=(save) status=0
    shift
    [ "${container_program##*/}" != podman ] || save+=(--quiet --multi-image-archive)
    for image in "$@"; do
        "$container_program" tag "$image" "docker.io/$image"
    done
    mkdir -p "$home"
    # Podman refuses an archive that exists.
    rm -f "$archive"
    # The command may have arguments of its own.
    # shellcheck disable=SC2086
    with_progress "saving the images" "$container_program" "${save[@]}" --output "$archive" "${@/#/docker.io/}" \
        && with_progress "loading the images" $load "$archive" || status=$?
    rm -f "$archive"
    [ "$status" = 0 ] || images_fail_to_load
}

images_fail_to_load() {
    fail "The images could not be loaded into the cluster. Check that its disk has room for them."
}
