// What the files of this folder share of Asio and Beast.
#pragma once

#include <utility>
// Asio 1.74 uses std::exchange without its header.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <boost/beast/websocket.hpp>

#include "client/web/http/loop.hpp"

namespace gavel::web {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using Tcp = asio::ip::tcp;
using Socket = asio::basic_stream_socket<Tcp, asio::io_context::executor_type>;
using IoError = boost::system::error_code;

struct Loop::Asio {
  asio::io_context io{1};
};

}  // namespace gavel::web
