# What takes longest to compile begins first.
gavel_add_directories(cli web staff remote files print office documents pdf photo sheet core)
