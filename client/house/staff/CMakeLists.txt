# Staff tasks that take several requests, and the health check. The CLI and the web server share them.
gavel_library(gavel_staff . ../../health)
target_link_libraries(gavel_staff PUBLIC gavel_remote gavel_file_client gavel_documents gavel_books gavel_bank_statements gavel_people_office gavel_unicode)
