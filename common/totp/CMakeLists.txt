# Time-based one-time passwords. Authenticator apps need SHA-1, which libsodium does not have, so only the library that
# checks codes links OpenSSL, and `gavel` does not have to load it.
find_package(OpenSSL REQUIRED)
gavel_library(gavel_totp)
target_sources(gavel_totp PRIVATE totp.cpp)
target_link_libraries(gavel_totp PUBLIC gavel_base PRIVATE sodium)
gavel_library(gavel_totp_codes)
target_sources(gavel_totp_codes PRIVATE codes.cpp)
target_link_libraries(gavel_totp_codes PUBLIC gavel_base PRIVATE OpenSSL::Crypto)
