package dev.metallbj.controller.doctor;

import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Observed;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes all checks. */
public final class Doctor {
    private static final List<Consumer<Patient>> CHECKS = List.of(
            InstallationCheck::look,
            SpeakerCheck::look,
            VersionCheck::look,
            ReportCheck::look,
            PoolCheck::look,
            BgpCheck::look);

    private static final Comparator<Finding> WORST_FIRST =
            Comparator.comparing(Finding::level).reversed().thenComparing(Finding::id);

    private final Supplier<Examination> examination;

    /** @param examination what is known at present; returns at once */
    public Doctor(Supplier<Examination> examination) {
        this.examination = examination;
    }

    /** All that is wrong now, the worst first. */
    public List<Finding> findings(Observed seen) {
        Patient patient = new Patient(seen, examination.get());
        CHECKS.forEach(check -> check.accept(patient));
        return patient.findings().stream().sorted(WORST_FIRST).toList();
    }
}
