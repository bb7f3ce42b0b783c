Rails.application.routes.draw do
  get "/up" => proc { [200, {}, []] }
  root to: proc { [200, {}, ["rows: #{ActiveRecord::Base.connection.select_value("SELECT count(*) FROM orders")}"]] }
end
