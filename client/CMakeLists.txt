# What takes longest to compile begins first.
gavel_add_directories(cli web house/serve house/staff remote house/files print screen house/office house/documents house/pdf
                      house/photo house/sheet)
