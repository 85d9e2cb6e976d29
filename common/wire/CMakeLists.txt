add_library(gavel_wire STATIC
  archive.cpp archive_stream.cpp codec.cpp describe.cpp envelope.cpp fault.cpp frames.cpp introduction.cpp msgpack.cpp
  sale/messages.cpp shop/codecs.cpp
  services/auction.cpp services/auction_chain.cpp services/chat.cpp services/directory.cpp services/likes.cpp)
target_link_libraries(gavel_wire PUBLIC gavel_base)
add_library(gavel::wire ALIAS gavel_wire)
gavel_unity(gavel_wire)
