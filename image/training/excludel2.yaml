# The speakers of the training run use no real interface. They need no NET_RAW, and send no frames on the machine's network.
announcedInterfacesToExclude: ["^docker.*", "^(cali|lxc)[0-9a-f]+$", ".*"]
