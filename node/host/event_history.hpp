// Moved.
#pragma once
#include "common/hosting/event_history.hpp"
