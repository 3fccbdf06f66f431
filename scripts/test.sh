# ./rensa test: selects tests, runs them, and reports the result.

# The share of each story's seeds that the check of every change plays. The quick tests play one seed.
TEST_CI_PERCENT=7
# One thread per service. They wait often enough to share two cores.
TEST_THREADS=3

test_command() {
    local what=quick argument
    case ${1:--} in
        -*)
            for argument in "$@"; do
                case $argument in
                    -*) ;;
                    changed | all | rest | ci | long | images | checks | scripts | cluster | native | upgrade | aged | *Test | *IT | *'#'*) fail "Name the tests before the options: ./rensa test $argument …" ;;
                esac
            done
            ;;
        *) what=$1 && shift ;;
    esac
    case $what in
        tools) clienttools_find && say "$clienttools" ;;
        java) other_java_find "$@" ;;
        cluster | native | upgrade) "${what}_test" "$@" ;;
        quick) test_quick "$@" ;;
        changed) test_changed "$@" ;;
        all) test_prepare && test_tools_install "$@" && test_checked && test_run 100 -Pbenchmarks,all verify "$@" ;;
        rest) test_prepare && test_tools_install "$@" && test_checked && test_run 100 -Pbenchmarks,rest verify "$(test_exclusions rest)" "$@" ;;
        ci) test_tier ci "$TEST_CI_PERCENT" "$@" ;;
        long) test_tier long 100 "$@" ;;
        images) test_tools_install -Dcontainers=true "$@" && test_named ImagesIT -Dcontainers=true "$@" ;;
        aged) test_aged "$@" ;;
        checks) test_checks "$@" ;;
        scripts) lint_scripts "$@" && say "The scripts have passed." ;;
        *) test_named "$what" "$@" ;;
    esac
}

test_quick() {
    local argument arguments=()
    for argument in "$@"; do
        [ "$argument" = --with-ci ] || arguments+=("$argument")
    done
    if [ ${#arguments[@]} = $# ]; then
        test_prepare
        test_run '' -Dunchecked -Dquarkus.package.jar.compress=false verify "$(test_exclusions quick)" "$@"
    else
        test_tier with-ci "$TEST_CI_PERCENT" ${arguments[@]+"${arguments[@]}"}
    fi
}

# Takes a profile of pom.xml, the percentage of seeds, and options.
test_tier() {
    local what=$1 percent=$2
    shift 2
    test_prepare
    test_tools_install "$@"
    test_run "$percent" -Dunchecked "-Pbenchmarks,$what" verify "$(test_exclusions "$what")" "$@"
}

# The samples of released data keep ageing, and their points expire. These tests show today what would fail next year.
test_aged() {
    [ "$(uname -s)" = Linux ] || fail "These tests need Linux."
    command -v faketime >/dev/null || test_tools_offer faketime || fail "These tests need faketime."
    test_prepare
    test_run 100 -Dunchecked -pl testing/network-tests -am verify -Dtest=none '-Dit.test=Released*IT' \
        -Dclock.daysAhead=400 "-Dclock.library=$(faketime -m now printenv LD_PRELOAD)" "$@"
}

test_prepare() {
    jdk_use
    build_prepare
}

# Quarkus builds an application for a @QuarkusTest before JUnit reads its tags. This option of Maven spares a run the
# classes that surely belong to another one. The tags still select among all others.
test_exclusions() (
    cd "$root" || exit
    # The option replaces Surefire's own exclusion of nested classes.
    printf '%s' '-Dsurefire.excludes=**/*$*'
    grep -rlx --include '*.java' @QuarkusTest {.,libs,testing}/*/src/test/java | while read -r file; do
        case $1 in
            quick) grep -qE '^@Tag\("(postgres|browser|system|slow|long)"\)|extends (PageTestBase|BrowserStories)' "$file" ;;
            rest | long) test_has_no_tag "$file" ;;
            ci) test_has_no_tag "$file" || grep -q '^@Tag("long")' "$file" ;;
            with-ci) grep -q '^@Tag("long")' "$file" ;;
        esac || continue
        printf ',%s' "${file#*/src/test/java/}"
    done
)

test_has_no_tag() {
    ! grep -qE '@Tag|@Nested|Test +(extends|implements)|^ *(extends|implements)' "$1"
}

# Checks scripts and pages, and prepares the checks of the Java code. Maven does not compile again when only the compiler's
# options change, so classes of an unchecked build would pass unseen.
test_checked() {
    lint_scripts || exit
    rm -rf "$root"/{.,libs,testing}/*/target/{classes,test-classes,maven-status}
}

test_checks() {
    if [ "${1:-}" = --strict ]; then
        shift
        command -v shellcheck >/dev/null || test_tools_offer shellcheck || fail "--strict needs ShellCheck."
        lint_has_node || fail "--strict needs Node.js 26 or later with npm."
        lint_has_python || fail "--strict needs Python 3.15 or later with venv."
    fi
    test_prepare
    test_checked
    build_maven --threads 1C -Pbenchmarks -DskipTests -Dquarkus.build.skip=true verify "$@" || fail "The static checks failed."
    say "The static checks have passed."
}

# Takes CLASS or CLASS#METHOD. The class may have the end of its package in front, as in explorer.app.ShutdownTest.
test_named() {
    local name=$1 class=${1%%#*} path files modules
    shift
    # A nested class is in the file of its outer class.
    path=$(printf '%s' "${class%%\$*}" | tr . /)
    files=$(cd "$root" && find {.,libs,testing}/*/src/test/java -path "*/$path.java")
    [ -n "$files" ] || fail "There is no test class '$class'. Usage: ./rensa test [changed | all | rest | checks | CLASS[#METHOD]]"
    modules=$(printf '%s\n' "$files" | sed 's|^\./||; s|/src/test/java/.*||' | sort -u | paste -s -d , -)
    name=$(printf '%s' "$name" | tr . /)
    test_prepare
    set -- -Dunchecked -Pbenchmarks -pl "testing/test-fixtures,$modules" -am "$@"
    case $class in
        *IT) test_run 100 "$@" verify -Dtest=none "-Dit.test=$name" ;;
        *) test_run 100 "$@" test "-Dtest=$name" ;;
    esac
}

# Runs the named tests of network-tests on services that are already built.
test_packaged() {
    local name
    # Maven ignores a name without a class, so a renamed test would disappear unnoticed.
    for name in $(printf '%s' "$1" | tr , '\n' | grep -x '[A-Za-z]*'); do
        [ -n "$(find "$root/testing/network-tests/src/test/java" -name "$name.java")" ] || fail "There is no test class '$name'."
    done
    test_run 100 -Dunchecked -pl testing/network-tests -am verify -Dquarkus.build.skip -Dservices.built \
        -Dtest=none "-Dit.test=$1" "${@:2}"
}

# Takes the percentage of seeds, or nothing for one seed. Then come the options of ./rensa test and Maven's arguments.
test_run() {
    local percent=$1 seed=$((RANDOM * 32768 + RANDOM)) strict=false arguments=() built=true
    shift
    while [ $# -gt 0 ]; do
        case $1 in
            --strict) strict=true ;;
            --seed) seed=${2:-} && { [ $# = 1 ] || shift; } ;;
            # A simulation then plays only this seed.
            -Dseed=*) seed=${1#*=} percent= ;;
            *) arguments+=("$1") ;;
        esac
        shift
    done
    case ${seed#-} in
        '' | *[!0-9]*) fail "The seed must be a whole number, not '$seed'." ;;
    esac
    build_hold
    say "Testing with seed $seed …"
    rm -rf "$root"/{.,libs,testing}/*/target/{surefire,failsafe}-reports
    # A failed test does not stop the other modules. The report sets the exit status.
    build_maven --threads "$TEST_THREADS" -Dmaven.test.failure.ignore "-Dseed=$seed" ${percent:+"-Dsimulation.percent=$percent"} \
        "${arguments[@]}" || built=false
    if [ "$built" = true ] || [ -e "$root/testing/test-fixtures/target/classes/dev/rensa/fixture/report/TestReport.class" ]; then
        test_report "$seed" "$strict" "$built" || exit 1
    else
        fail "The build failed."
    fi
}

test_report() {
    "$JAVA_HOME/bin/java" -cp "$root/testing/test-fixtures/target/classes" dev.rensa.fixture.report.TestReport "$root" "$@"
}
