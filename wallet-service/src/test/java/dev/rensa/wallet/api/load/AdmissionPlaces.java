package dev.rensa.wallet.api.load;

/** Lets a test overload the wallet without a thousand requests. */
public record AdmissionPlaces(Admission admission) {

    public boolean areAllFree() {
        return admission.places.availablePermits() == Admission.PLACES;
    }

    public void whileAllAreTaken(Runnable requests) {
        int taken = admission.places.drainPermits();
        try {
            requests.run();
        } finally {
            admission.places.release(taken);
        }
    }
}
