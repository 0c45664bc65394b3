package io.pgbaton.lab.check;

import io.pgbaton.lab.host.Commands;
import java.nio.file.Path;

/**
 * Creates certificates, keys and revocation lists with openssl, in the formats that users typically
 * have.
 */
final class OpensslFiles {

    static final String PASSPHRASE = "sesame";

    private static final String SCRIPT =
            """
            set -e; umask 077; mkdir -p "$1"; cd "$1"
            for name in ca other server ec; do openssl ecparam -name prime256v1 -genkey -out $name.key; done
            openssl genrsa -traditional -out rsa.key 2048
            for ca in ca other; do openssl req -x509 -key $ca.key -subj /CN=$ca -addext keyUsage=keyCertSign,cRLSign -days 90 -out $ca.crt; done
            sign() { openssl req -new -key $1.key -subj "/CN=$2" ${3:+-addext "$3"} |
                openssl x509 -req -CA ca.crt -CAkey ca.key -days 90 -copy_extensions copy -out $1.crt; }
            sign server 10.77.0.1 "$2"; sign ec certified; sign rsa certified
            openssl pkcs8 -topk8 -in rsa.key -passout pass:%s -out encrypted.key
            openssl rsa -in rsa.key -traditional -outform DER -out der.key
            cat rsa.key rsa.crt >both.pem
            printf '[ca]\\ndefault_ca=own\\n[own]\\ndatabase=index\\ndefault_md=sha256\\ndefault_crl_days=30\\n' >ca.cnf
            : >index
            authority() { openssl ca -config ca.cnf -cert $1.crt -keyfile $1.key "${@:2}"; }
            authority ca -gencrl -out empty.crl; authority other -gencrl -out other.crl
            authority ca -revoke server.crt; authority ca -gencrl -out revoked.crl
            mkdir revoked; cp revoked.crl revoked; openssl rehash revoked
            chown -R postgres .
            """
                    .formatted(PASSPHRASE);

    private OpensslFiles() {}

    /**
     * Creates the files in a directory and returns that directory. The server certificate has the
     * common name 10.77.0.1, and the client certificates are for the role {@code certified}.
     *
     * @param names the server's subject alternative names, in openssl's syntax
     */
    static Path create(Path directory, String names) {
        Commands.run("bash", "-c", SCRIPT, "-", directory.toString(), "subjectAltName=" + names);
        return directory;
    }
}
