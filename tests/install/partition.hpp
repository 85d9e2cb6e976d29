// Lets a test cut a library member off from its peers, while its clients still reach it.
#pragma once

/// From now on, SIGUSR1 breaks each connection of this process that is not to `client_port`, and SIGUSR2 ends that.
void allow_partitions(int client_port);
