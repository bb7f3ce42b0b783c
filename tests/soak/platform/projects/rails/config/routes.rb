Rails.application.routes.draw do
  get "up" => "notes#count"
  get "me" => "notes#me"
  post "login" => "notes#login"
  post "files/:name" => "notes#upload"
end
