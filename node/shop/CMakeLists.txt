# The marketplace's services, whose state is a database.
find_package(SQLiteCpp REQUIRED GLOBAL)
add_library(gavel_shop STATIC
  carts.cpp customers.cpp products.cpp profiles.cpp purchase_book.cpp purchasing.cpp ratings.cpp rejoined.cpp sessions.cpp shelf.cpp
  table.cpp text.cpp word_index.cpp)
add_library(gavel::shop ALIAS gavel_shop)
target_link_libraries(gavel_shop PUBLIC gavel_services gavel_wire gavel_base SQLiteCpp)
gavel_unity(gavel_shop)
# Their messages have the same names.
set_source_files_properties(customers.cpp products.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
