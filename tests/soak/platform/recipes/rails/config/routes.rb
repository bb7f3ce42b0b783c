Rails.application.routes.draw do
  get "/up" => proc { [200, {}, []] }
  note = Rails.root.join("storage/note")
  put "/upload" => proc { |request| note.write(request["rack.input"].read); [200, {}, []] }
  get "/upload" => proc { [200, {}, [note.read]] }
  root to: proc { [200, {}, ["rows: #{ActiveRecord::Base.connection.select_value("SELECT count(*) FROM orders")}"]] }
end
