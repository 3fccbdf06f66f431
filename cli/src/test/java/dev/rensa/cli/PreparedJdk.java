package dev.rensa.cli;

import dev.rensa.transport.ServiceRoute;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Does what the main method does first, before any test uses an HTTP client. */
public final class PreparedJdk implements LauncherSessionListener {

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        ServiceRoute.prepareJdk();
    }
}
