# The page /enqueue queues a job and returns its ID. The page /performed lists the jobs that have run.
class LedgerJob < ActiveJob::Base
  def perform
    ActiveRecord::Base.connection.execute("INSERT INTO ledger (job) VALUES ('#{job_id}')")
  end
end

Rails.application.routes.prepend do
  page = ->(lines) { [200, {"Content-Type" => "text/plain"}, lines.map { |line| "#{line}\n" }] }
  get "/enqueue", to: ->(_) { page.call([LedgerJob.perform_later.job_id]) }
  get "/performed", to: ->(_) { page.call(ActiveRecord::Base.connection.select_values("SELECT job FROM ledger")) }
end
