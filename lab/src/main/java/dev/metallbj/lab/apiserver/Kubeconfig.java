package dev.metallbj.lab.apiserver;

/** Generates a kubeconfig with one cluster and one user. */
final class Kubeconfig {
    private Kubeconfig() {}

    /**
     * Returns the kubeconfig as YAML.
     *
     * @param server the API server's URL
     * @param certificateAuthority the CA certificate as Base64-encoded PEM
     */
    static String text(String server, String certificateAuthority, TokenUser user) {
        return """
                apiVersion: v1
                kind: Config
                current-context: lab
                clusters:
                  - name: lab
                    cluster:
                      server: %s
                      certificate-authority-data: %s
                users:
                  - name: %s
                    user:
                      token: %s
                contexts:
                  - name: lab
                    context:
                      cluster: lab
                      user: %s
                """.formatted(server, certificateAuthority, user.name(), user.token(), user.name());
    }
}
