# Renders, stores and fetches the PDF files of the ledger's documents. It starts gavel-pdf, and does not link Pango.
find_package(Threads REQUIRED)
gavel_library(gavel_documents .)
target_link_libraries(gavel_documents PUBLIC gavel_office gavel_remote gavel_file_client PRIVATE Threads::Threads)
