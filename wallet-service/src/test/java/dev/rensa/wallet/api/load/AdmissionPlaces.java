package dev.rensa.wallet.api.load;

/** Lets a test overload the wallet without a thousand requests. */
public record AdmissionPlaces(RequestAdmission admission) {

    public boolean areAllFree() {
        return admission.places.availablePermits() == RequestAdmission.PLACES;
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
