# Other releases of Java, on which OtherJavaIT runs the library and the command line.

# Takes a release, such as 17, and prints its home. Fails, having said why, where there is none.
other_java_find() {
    local places place candidate
    case ${1:-} in
        '' | *[!0-9]*) fail "Usage: ./rensa test java RELEASE" ;;
    esac
    places=$(jdk_places):$home/tools
    local IFS=:
    for place in $places; do
        for candidate in "$place"/* "$place"/*/Contents/Home; do
            [ -x "$candidate/bin/java" ] || continue
            case $(jdk_version_of "$candidate") in
                "$1" | "$1"[.+-]*) say "$candidate" && return ;;
            esac
        done
    done
    unset IFS
    if ! other_java_fetch "$1" >&2; then
        say "Java $1 is missing. Install it, for example from https://adoptium.net, in a folder that RENSA_JDK_SEARCH names or in a usual one." >&2
        return 1
    fi
    say "$home/tools/java-$1"
}

# On Debian, the suite "unstable" has every current release. Its packages are only unpacked into RENSA_HOME, which needs no
# root and changes nothing in the system.
other_java_fetch() {
    local mirror work=$home/tools/partial.$$
    # shellcheck disable=SC2016 # apt-get fills in the field.
    mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 2>/dev/null | grep -m 1 '/debian/$') || return 1
    say "Downloading Java $1 from Debian's packages …"
    rm -rf "$work"
    mkdir -p "$work/lists/partial" "$work/none" "$work/root"
    : >"$work/status"
    say "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror sid main" >"$work/sources.list"
    if other_java_apt "$work" update \
        && other_java_apt "$work" download "openjdk-$1-jre-headless" libc6 libstdc++6 libgcc-s1 zlib1g \
        && other_java_unpack "$work" "$1"; then
        # Of two that fetch at once, the second one's copy is deleted.
        mv -T "$work/java" "$home/tools/java-$1" 2>/dev/null || true
    fi
    rm -rf "$work"
    [ -x "$home/tools/java-$1/bin/java" ]
}

other_java_apt() {
    local work=$1
    shift
    (cd "$work" && clienttools_run "$work" apt-get -o "Dir::Etc::SourceList=$work/sources.list" \
        -o "Dir::Etc::SourceParts=$work/none" -o "Dir::State::Lists=$work/lists" -o "Dir::State::status=$work/status" \
        -o "Dir::Cache=$work" "$@")
}

# Makes WORK/java a home that needs nothing outside itself.
other_java_unpack() {
    local java=$1/java package link
    for package in "$1"/*.deb; do
        dpkg-deb -x "$package" "$1/root" || return 1
    done
    mv "$1/root/usr/lib/jvm/java-$2-openjdk-$(dpkg --print-architecture)" "$java" || return 1
    mv "$1"/root/usr/lib/*-linux-gnu "$java/system" || return 1
    find "$java" -type l -lname "/etc/java-$2-openjdk/*" | while read -r link; do
        cp --remove-destination "$1/root$(readlink "$link")" "$link" 2>/dev/null || true
    done
    # The packages need a newer C library than a stable system has, so its own loader starts Java. Java takes the folder of
    # that loader for its own.
    cp "$java"/system/ld-linux* "$java/bin/loader" && mv "$java/bin/java" "$java/bin/java.bin" || return 1
    cat >"$java/bin/java" <<'SCRIPT'
#!/bin/sh
bin=$(dirname "$0")
exec "$bin/loader" --library-path "$bin/../system" "$bin/java.bin" "$@"
SCRIPT
    chmod +x "$java/bin/java" && "$java/bin/java" -version 2>/dev/null
}
