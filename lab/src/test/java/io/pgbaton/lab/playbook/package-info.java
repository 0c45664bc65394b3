/** Tests how the Ansible collection writes files. hosts-test.sh tests the whole collection. */
@NullMarked
package io.pgbaton.lab.playbook;

import org.jspecify.annotations.NullMarked;
