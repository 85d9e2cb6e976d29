# What takes longest to compile begins first.
gavel_add_directories(cli web serve staff remote files print screen office documents pdf photo sheet)
