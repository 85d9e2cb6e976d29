# What takes longest to compile begins first.
gavel_add_directories(cli remote print sheet core)
