class NotesController < ApplicationController
  skip_forgery_protection

  def count = render(plain: ActiveStorage::Blob.count)
  def me = render(plain: session[:name])

  def login
    session[:name] = params[:name] if params[:password] == "Lovelace-1815"
    head :ok
  end

  def upload
    return head :forbidden unless session[:name]
    blob = ActiveStorage::Blob.create_and_upload!(io: StringIO.new(request.raw_post), filename: params[:name])
    render plain: rails_storage_proxy_path(blob, only_path: true)
  end
end
