# What takes longest to compile begins first.
gavel_add_directories(cli web remote print office sheet core)
