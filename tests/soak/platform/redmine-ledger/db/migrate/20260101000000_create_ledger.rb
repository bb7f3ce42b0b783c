class CreateLedger < ActiveRecord::Migration[6.1]
  def change
    create_table(:ledger) { |table| table.string :job }
  end
end
