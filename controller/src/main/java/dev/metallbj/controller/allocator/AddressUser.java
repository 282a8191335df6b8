package dev.metallbj.controller.allocator;

import java.util.List;

/** A reason for which a Service occupies an IP: its status lists the IP, or a plan has reserved it. */
sealed interface AddressUser permits Assignment, StoredAddresses {
    ServiceKey service();

    List<ServicePort> ports();

    SharingKey sharing();
}
