# A sale of many lots, as one deterministic state machine.
add_library(gavel_sale_service STATIC
  billing.cpp catalogue.cpp desk.cpp lot.cpp notice_board.cpp office.cpp pictures.cpp privacy.cpp questions.cpp
  sale_book.cpp sale_room.cpp sale_service.cpp)
add_library(gavel::sale_service ALIAS gavel_sale_service)
target_link_libraries(gavel_sale_service PUBLIC gavel_sale gavel_services gavel_wire gavel_base)
gavel_unity(gavel_sale_service)
