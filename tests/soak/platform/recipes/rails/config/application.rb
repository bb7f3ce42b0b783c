require "bundler/setup"
%w[rails active_record/railtie action_controller/railtie sprockets/railtie].each { |name| require name }

module Shop
  class Application < Rails::Application
    config.eager_load = false
    config.logger = Logger.new($stdout)
    config.active_record.dump_schema_after_migration = false
  end
end
