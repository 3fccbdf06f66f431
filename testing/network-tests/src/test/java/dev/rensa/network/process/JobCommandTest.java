package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./rensa job} with a stand-in for kubectl. */
class JobCommandTest {

    private static final String KUBECTL = """
        kubectl() {
            case $* in
                *"pods --selector job-name=rensa-"*"--sort-by .metadata.creationTimestamp"*) printf 'pod/first\\npod/last\\n' ;;
                *creationTimestamp*) echo "${since:-}" ;;
                *"get jobs"*) echo "${left:-}" ;;
                *configmap* | *cronjob*) echo "${stored-$*}" ;;
                *--filename*) echo "CREATED $(cat)" ;;
                *conditions*) echo "${end:-SuccessCriteriaMet Complete}" ;;
                *status.ready*) echo "${ready:-0}" ;;
                *logs*) ${logs:-echo} "LOG $*" ;;
                *delete*) echo "DELETED $*" >&2 ;;
            esac
        }
        """;

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        job_command wallet-restore              | 0 | rensa-wallet-backup --output jsonpath={.data.restore} | failed
        job_command backup --name=shop          | 0 | --from=cronjob/shop-backup     | failed
        job_command backup                      | 0 | LOG logs pod/last              | pod/first
        job_command restore-agreed -n bank      | 0 | DELETED -n bank delete job     | rensa-restore-agreed
        since=today job_command import-4        | 0 | rensa-import-4 has succeeded   | CREATED
        since=today job_command backup          | 0 | CREATED                        | failed
        since=today job_command verify          | 0 | CREATED                        | failed
        since=today job_command wallet-restore  | 1 | has restored nothing           | CREATED
        end=Failed job_command verify           | 1 | kubectl delete job             | DELETED
        logs=false job_command restore          | 1 | log could not be read          | DELETED
        stored='["/backup/wallet"]' job_command wallet-restore --file a.backup | 0 | CREATED ["/backup/wallet/a.backup"] | failed
        job_command wallet-restore --file a     | 1 | --file cannot change it        | CREATED
        job_command wallet-restore --file ../a  | 1 | needs the name of a file       | CREATED
        job_command restore --file a            | 1 | Only wallet-restore            | CREATED
        job_command restore --check; echo ready | 0 | ready                          | CREATED
        stored= job_command restore --check     | 1 | has no Job restore             | CREATED
        since=today job_command restore --check | 1 | still exists                   | DELETED
        JOB_START_SECONDS=0 end=Pending job_command restore | 1 | has had no running pod | DELETED
        JOB_START_SECONDS=0 end=Running ready=1 job_command restore --timeout 1 | 1 | has not ended within 1 s | DELETED
        job_command restore --timeout soon      | 1 | needs a number of seconds      | CREATED
        left=job.batch/rensa-import-4 job_command restore --check | 1 | delete job rensa-import-4 | DELETED
        left=job.batch/other-import-4 job_command restore --check; echo ready | 0 | ready | still exists
        """)
    void shouldCreateOnlyAMissingJobAndDeleteItOnlyAfterSuccess(String command, int status, String said, String unsaid)
            throws IOException {
        var outcome = ScriptParts.run(home, "console job", KUBECTL + command);

        assertThat(outcome.output()).contains(said).doesNotContain(unsaid);
        assertThat(outcome.exitCode()).isEqualTo(status);
    }
}
