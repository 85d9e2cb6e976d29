# Jobs with an effect outside their group, which the group's leader delivers.
gavel_library(gavel_outbox .)
target_link_libraries(gavel_outbox PUBLIC gavel_service)
target_link_libraries(gavel_outbox PRIVATE gavel_unicode)
