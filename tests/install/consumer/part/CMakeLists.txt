# A subdirectory can find the package again. It asks for version 1, as the manual does, which later versions satisfy.
find_package(Gavel 1 REQUIRED)
