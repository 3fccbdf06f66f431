# ./rensa test changed: runs the quick tests of the modules that a change can affect.

test_changed() {
    local since='' options=() files modules
    while [ $# -gt 0 ]; do
        case $1 in
            --since) since=${2:-} && { [ -n "$since" ] || fail "--since needs a commit."; } && shift ;;
            --since=?*) since=${1#*=} ;;
            --seed) options+=("$1" "${2:-}") && { [ $# = 1 ] || shift; } ;;
            --strict | --with-ci | -[!-]*) options+=("$1") ;;
            *) fail "'$1' is not an option. Usage: ./rensa test changed [--since COMMIT] [--with-ci] [--seed N] [--strict] [-DNAME=VALUE]" ;;
        esac
        shift
    done
    since=$(changed_base "$since") || exit 1
    files=$(changed_files "$since") || fail "Git cannot list the changes. The reason is above."
    if [ -z "$files" ]; then
        say "Nothing has changed since commit ${since:0:8}. --since COMMIT compares with an earlier one."
        return
    fi
    modules=$(cd "$root" && printf '%s\n' "$files" | changed_modules | sort -u | paste -s -d , -)
    say "The changes since commit ${since:0:8} can affect: ${modules//,/, }"
    set -- -Pbenchmarks -pl "testing/test-fixtures,$modules" -am "-Dsurefire.includes=$(changed_test_patterns "$modules")"
    # Documents and the tests of other modules cannot change what the packaged services do.
    if ! printf '%s\n' "$files" | sed 's|^testing/network-tests/src/test/||' \
        | grep -vE '\.md$|^docs/.*\.png$|^(libs/|testing/)?[^/]*/src/test/' >/dev/null; then
        set -- "$@" -DskipITs -Dquarkus.build.skip
    fi
    test_quick "$@" ${options[@]+"${options[@]}"}
}

# Takes a commit or nothing, and prints the last commit that HEAD shares with it. The default is what has been pushed.
changed_base() {
    local candidate
    git -C "$root" rev-parse --verify --quiet HEAD >/dev/null 2>&1 \
        || fail "This command needs a Git checkout. ./rensa test runs the tests of all modules."
    for candidate in ${1:-'@{upstream}' origin/HEAD main HEAD}; do
        ! git -C "$root" merge-base HEAD "$candidate" 2>/dev/null || return 0
    done
    fail "'$1' is not a commit of this checkout."
}

# A moved file counts in both places.
changed_files() {
    git -C "$root" -c core.quotePath=false diff --name-only --no-renames --relative "$1" -- \
        && git -C "$root" -c core.quotePath=false ls-files --others --exclude-standard
}

# Reads paths, and prints the modules that they can affect. A module may appear several times. It runs in the root.
changed_modules() {
    local file folder module all_modules visited=' '
    all_modules=$(printf '%s\n' {*,libs/*,testing/*}/pom.xml | sed 's|/pom.xml$||')
    while IFS= read -r file; do
        module=
        for folder in $all_modules; do
            case $file in "$folder"/*) module=$folder ;; esac
        done
        case $file in
            pom.xml | mvnw | .mvn/*) say "$all_modules" ;;
            "$module"/src/test/resources/*) say "$module" && changed_readers "$module/src/test/resources" ;;
            "$module"/src/test/java/*)
                say "$module"
                # DocumentLinksTest checks the documents that any source names.
                ! grep -qs docs/ "$file" || say testing/network-tests
                ;;
            "$module"/pom.xml | "$module"/src/*) changed_dependents "$module" && say testing/network-tests ;;
            # That module tests the scripts, the chart and the documents.
            *) say testing/network-tests ;;
        esac
        case $file in *.java | *pom.xml) ;; *) changed_readers "${file##*/}" ;; esac
    done
}

# Prints a module, and those that depend on it directly or indirectly.
changed_dependents() {
    local folder name=${1##*/}
    case $visited in *" $1 "*) return 0 ;; esac
    visited="$visited$1 "
    say "$1"
    for folder in $all_modules; do
        ! grep -qF "<artifactId>rensa-${name%-service}</artifactId>" "$folder/pom.xml" || changed_dependents "$folder"
    done
}

# Prints the modules whose tests have this part of a path in a string, because some tests read files of other modules.
changed_readers() {
    grep -rlF --include '*.java' -e "\"$1\"" -e "/$1\"" -e "\"$1/" -e "../$1/" {.,libs,testing}/*/src/test/java \
        | sed 's|^\./||; s|/src/test/java/.*||'
}

# Takes modules, separated by commas. Maven also builds the modules that they need, and these patterns skip their tests.
changed_test_patterns() {
    local module package
    for module in ${1//,/ }; do
        for package in "$root/$module"/src/test/java/dev/rensa/*; do
            printf 'dev/rensa/%s/**/*Test.java\n' "${package##*/}"
        done
    done | paste -s -d , -
}
