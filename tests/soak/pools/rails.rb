# STOP: runs requests with Active Record's pool until the file STOP exists. See DatabasePoolsSoak.
require "logger"
require "active_record"

$stdout.sync = true
ActiveRecord::Base.establish_connection(adapter: "mysql2", host: "127.0.0.1", port: 6432, database: "app", username: "app", password: "app")
class Visit < ActiveRecord::Base; end

until File.exist?(ARGV[0])
  begin
    # Rails checks a connection out for each request in the same way.
    ActiveRecord::Base.connection_pool.with_connection { Visit.transaction { Visit.create! && Visit.maximum(:id) } }
    puts "ok"
  rescue ActiveRecord::ActiveRecordError, Mysql2::Error => failure
    puts "failed: #{failure}"
  end
  sleep rand(0.0..0.3)
end
