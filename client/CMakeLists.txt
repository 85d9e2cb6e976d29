# What takes longest to compile begins first.
gavel_add_directories(cli web remote files print office documents pdf photo sheet core)
